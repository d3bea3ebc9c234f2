package io.holdfast.bench;

import static io.holdfast.kit.Await.await;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.host.PlainNodes;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.slow.Grinder;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.types.SharedDict;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Calls a dict while the same client floods a slow object on the dict's event loop.
 *
 * <pre>java … io.holdfast.bench.Neighbours SECONDS</pre>
 */
public final class Neighbours {
  private static final VertxOptions ONE_LOOP = new VertxOptions().setEventLoopPoolSize(1);
  private static final byte[] KEY = {1, 2, 3};
  private static final int CALLS_A_SECOND = 2_000;
  private static final int TICK_MS = 10;

  private Neighbours() {
  }

  public static void main(String[] arguments) {
    int seconds = Integer.parseInt(arguments[0]);
    try (PlainNodes nodes = new PlainNodes()) {
      Host host = await(Host.start(nodes.add(ONE_LOOP), new HostOptions().setJournal(new MemoryJournal())));
      Vertx other = nodes.add(ONE_LOOP);
      measure("in memory", host, other, await(SharedObjects.connect(other)), seconds);
      int port = await(Bridge.start(host, new BridgeOptions(KEY).setAddress("127.0.0.1", 0))).port();
      measure("over the bridge", host, other,
          await(SharedObjects.connect(other, BridgeAddress.of("127.0.0.1", port, KEY))), seconds);
    }
    try (LocalCluster voters = new LocalCluster(ONE_LOOP)) {
      Host host = voters.host(new HostOptions());
      Vertx other = voters.voter(new HostOptions()).vertx();
      measure("on voters", host, other, await(SharedObjects.connect(other)), seconds);
    }
    System.exit(0);
  }

  private static void measure(String way, Host host, Vertx caller, SharedObjects objects, int seconds) {
    String deployment = await(host.vertx().deployVerticle(SharedVerticle.ofPlain("slow", new Grinder())));
    await(host.create("dict", "neighbour", DictValue.of()));
    SharedDict<String, Integer> dict = objects.dict("neighbour", String.class, Integer.class);
    Grinder.Calls slow = objects.within(objects.existing(Grinder.Calls.class, "slow"),
        Duration.ofSeconds(Math.max(1, seconds * 2 / 5)));
    String atRest = latencies(dict, Math.max(1, seconds / 5));
    Queue<Future<Integer>> calls = new ConcurrentLinkedQueue<>();
    long flood = caller.setPeriodic(TICK_MS, tick -> IntStream.range(0, CALLS_A_SECOND * TICK_MS / 1_000)
        .forEach(i -> calls.add(slow.grind(0, ""))));
    String beside = latencies(dict, seconds);
    caller.cancelTimer(flood);
    Map<String, Long> outcomes = calls.stream().collect(Collectors.groupingBy(call ->
        await(call.map("answered").otherwise(why -> why.getClass().getSimpleName())), Collectors.counting()));
    System.out.printf("%s: beside the flood %s (target: p99 under 50); at rest %s; slow calls %s%n", way, beside,
        atRest, outcomes);
    await(host.vertx().undeploy(deployment));
  }

  /** Sends at a fixed rate, so that a stall counts for every call that it delays. */
  private static String latencies(SharedDict<String, Integer> dict, int seconds) {
    List<Future<Long>> all = new ArrayList<>();
    for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds); System.nanoTime() < end;) {
      long began = System.nanoTime();
      all.add(dict.set("key", all.size()).map(done -> System.nanoTime() - began));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TICK_MS));
    }
    double[] ms = all.stream().mapToDouble(each -> await(each) / 1e6).sorted().toArray();
    return String.format(Locale.ROOT, "p50 %.1f ms, p99 %.1f ms", ms[ms.length / 2], ms[ms.length * 99 / 100]);
  }
}
