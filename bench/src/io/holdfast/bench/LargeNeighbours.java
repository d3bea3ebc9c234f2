package io.holdfast.bench;

import static io.holdfast.kit.Await.await;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.host.SharedVerticle;
import io.holdfast.types.SharedDict;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Calls a small dict while 500 callers flood durable objects that share its log and its event loop. Each of their calls
 * changes all bytes of its object.
 *
 * <pre>java … io.holdfast.bench.LargeNeighbours SECONDS DIRECTORY</pre>
 */
public final class LargeNeighbours {
  private static final VertxOptions ONE_LOOP = new VertxOptions().setEventLoopPoolSize(1);
  private static final int CALLERS = 500;
  private static final int SMALL = 10;
  private static final int LARGE = 490_000;
  private static final int TICK_MS = 20;
  private static volatile boolean isOver; // then the calls that still wait write little, which ends a flood quickly

  private final SharedObjects objects;
  private final Host host;
  private final int seconds;
  private int made;

  /** The object that is flooded. */
  public static final class Page {
    private String text = "";
    private int writes;

    public void rewrite(int bytes) {
      text = String.valueOf((char) ('a' + ++writes % 26)).repeat(isOver ? 0 : bytes);
    }
  }

  /** Its calls. */
  public interface PageCalls {
    Future<Void> rewrite(int bytes);
  }

  /** The calls that keep some objects busy. */
  private final class Flood {
    private final List<Promise<Void>> callers = new ArrayList<>();
    private final AtomicLong answered = new AtomicLong();
    private final int bytes;

    Flood(int count, int bytes) {
      this.bytes = bytes;
      isOver = false;
      List<PageCalls> pages = IntStream.range(0, count).mapToObj(i -> "page-" + made++).map(name -> {
        await(host.vertx().deployVerticle(SharedVerticle.durable(name, Page.class, Page::new)));
        return objects.existing(PageCalls.class, name);
      }).toList();
      for (int i = 0; i < CALLERS; i++) {
        callers.add(Promise.promise());
        call(pages.get(i % count), callers.get(i));
      }
    }

    private void call(PageCalls page, Promise<Void> caller) {
      page.rewrite(bytes).onComplete(done -> {
        answered.addAndGet(done.succeeded() ? 1 : 0);
        if (isOver) {
          caller.complete();
        } else if (done.succeeded()) {
          call(page, caller);
        } else {
          host.vertx().setTimer(TICK_MS, again -> call(page, caller));
        }
      });
    }

    void end() {
      isOver = true;
      callers.forEach(caller -> await(caller.future()));
    }
  }

  private LargeNeighbours(Host host, int seconds) {
    this.host = host;
    this.seconds = seconds;
    objects = await(SharedObjects.connect(host.vertx()));
  }

  public static void main(String[] arguments) {
    int seconds = Integer.parseInt(arguments[0]);
    Vertx vertx = Vertx.vertx(ONE_LOOP);
    Host single = await(Host.start(vertx, new HostOptions().setData(Path.of(arguments[1]))));
    new LargeNeighbours(single, seconds).compare("a single host");
    await(vertx.close());
    try (LocalCluster voters = new LocalCluster(ONE_LOOP)) {
      Host leader = voters.host(new HostOptions());
      voters.voter(new HostOptions());
      voters.voter(new HostOptions());
      new LargeNeighbours(leader, seconds).compare("three voters");
    }
    System.exit(0);
  }

  private void compare(String where) {
    Flood alone = new Flood(1, LARGE);
    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
    long before = alone.answered.get();
    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(seconds));
    System.out.printf("%s, one object of 490 KB alone: %d calls a second%n", where,
        (alone.answered.get() - before) / seconds);
    alone.end();
    Flood warmUp = new Flood(1, SMALL);
    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(seconds));
    warmUp.end();
    double small = measure(where + ", beside one small object", 1, SMALL);
    double large = measure(where + ", beside one object of 490 KB", 1, LARGE);
    double several = measure(where + ", beside eight objects of 490 KB", 8, LARGE);
    System.out.printf(Locale.ROOT, "%s: the dict waits %.1f times as long beside a large object, and %.1f times beside "
        + "eight (target: at most 2)%n", where, large / small, several / small);
  }

  /** Sends at a fixed rate, so that a stall counts for every call that it delays. Returns the median. */
  private double measure(String row, int count, int bytes) {
    SharedDict<String, Integer> dict = objects.dict("neighbour", String.class, Integer.class);
    await(dict.set("key", 0));
    Flood flood = new Flood(count, bytes);
    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
    long before = flood.answered.get();
    AtomicLong refused = new AtomicLong();
    List<Future<Long>> all = new ArrayList<>();
    for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds); System.nanoTime() < end;) {
      long began = System.nanoTime();
      all.add(dict.set("key", all.size()).onFailure(why -> refused.incrementAndGet())
          .transform(done -> Future.succeededFuture(System.nanoTime() - began)));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TICK_MS));
    }
    long rate = (flood.answered.get() - before) / seconds;
    flood.end();
    double[] ms = all.stream().mapToDouble(each -> await(each) / 1e6).sorted().toArray();
    System.out.printf(Locale.ROOT, "%s: p50 %.1f ms, p99 %.1f ms, %d of %d refused; the flood made %d calls a second%n",
        row, ms[ms.length / 2], ms[ms.length * 99 / 100], refused.get(), ms.length, rate);
    return ms[ms.length / 2];
  }
}
