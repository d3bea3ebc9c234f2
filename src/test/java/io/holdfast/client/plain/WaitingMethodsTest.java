package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.RateLimiter;
import io.holdfast.bridge.CuttingProxy;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.kit.Await;
import io.holdfast.kit.LogLines;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Methods of plain classes that wait. The host has one event loop, so any other answer proves that it is free. */
class WaitingMethodsTest extends WithHost {
  public interface Inbox {
    String take() throws InterruptedException;

    void put(String item) throws InterruptedException;
  }

  public static class MonitorInbox implements Inbox {
    private final Deque<String> items = new ArrayDeque<>();

    @Override
    public synchronized String take() throws InterruptedException {
      while (items.isEmpty()) {
        wait();
      }
      return items.remove();
    }

    @Override
    public synchronized void put(String item) {
      items.add(item);
      notifyAll();
    }
  }

  /** Declares no exception, as Kotlin's classes do not. */
  public static class QuietInbox {
    private final BlockingQueue<String> items = new LinkedBlockingQueue<>();

    public String take() {
      try {
        return items.take();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    public QuietInbox put(String item) {
      items.add(item);
      return this;
    }

    public Stream<String> all() {
      return items.stream();
    }
  }

  static Stream<Named<Object>> inboxes() {
    return Stream.of(new LinkedBlockingQueue<>(), new ArrayBlockingQueue<>(1), new SynchronousQueue<>(),
        new MonitorInbox(), new QuietInbox()).map(each -> Named.of(each.getClass().getSimpleName(), each));
  }

  private void awaitWaiting(String name, long calls) {
    until(calls + " waiting calls", () -> detail(name, "waiting").equals(calls));
  }

  private void assertNextItemArrives(String name) {
    objects.call(name, "put", "next");
    assertThat(call(name, "take")).isEqualTo("next");
  }

  @ParameterizedTest
  @MethodSource("inboxes")
  void moreCallersWaitThanVertxHasWorkersAndAllAreServed(Object inbox) {
    String name = share(inbox);
    List<String> items = IntStream.range(0, 30).mapToObj(Integer::toString).toList();
    List<Future<Value>> takers = items.stream().map(each -> objects.call(name, "take")).toList();
    awaitWaiting(name, items.size());
    items.forEach(each -> objects.call(name, "put", each));
    assertThat(takers.stream().map(Await::await).map(JavaValues::toJava)).containsExactlyInAnyOrderElementsOf(items);
  }

  @ParameterizedTest
  @MethodSource("inboxes")
  void aCallerThatHasGivenUpTakesNothing(Object inbox) {
    String name = share(inbox);
    Inbox view = objects.blocking().existing(Inbox.class, name);
    FutureTask<String> taker = new FutureTask<>(view::take);
    Thread thread = new Thread(taker);
    thread.start();
    awaitWaiting(name, 1);
    thread.interrupt();
    assertThatThrownBy(taker::get).hasStackTraceContaining("InterruptedException");
    assertNextItemArrives(name);

    assertThatThrownBy(() -> await(objects.call(name, "take", Arguments.none(), Duration.ofMillis(50))))
        .hasMessageContaining("deadline");
    assertNextItemArrives(name);

    SharedObjects leaving = connect(port);
    leaving.call(name, "take");
    awaitWaiting(name, 1);
    await(leaving.close());
    awaitWaiting(name, 0);
    assertNextItemArrives(name);
  }

  /** As on a busy machine, its thread needs a moment to act on an interrupt. Its put runs on the event loop. */
  public static class DrowsyInbox extends MonitorInbox {
    @Override
    public synchronized String take() throws InterruptedException {
      try {
        return super.take();
      } catch (InterruptedException e) {
        wait(20);
        Thread.currentThread().interrupt();
        return super.take();
      }
    }
  }

  @Test
  void aTakeThatIsSlowToLeaveGetsNoItem() {
    String name = share(new DrowsyInbox());
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> await(objects.call(name, "take", Arguments.none(), Duration.ofMillis(50))))
          .hasMessageContaining("deadline");
      assertNextItemArrives(name);
    }
  }

  interface Takes {
    Future<Object> take();

    Future<Object> acquire();

    Future<Object> get();
  }

  @Test
  void aFutureThatTimesOutTakesNothingUntilItIsAwaitedAgain() {
    Stream.of(new LinkedBlockingQueue<>(), new LinkedBlockingDeque<>(), new ArrayBlockingQueue<>(1), new Semaphore(0))
        .forEach(instance -> {
          String name = share(instance);
          boolean isQueue = instance instanceof BlockingQueue;
          Takes view = objects.existing(Takes.class, name);
          Future<Object> taken = isQueue ? view.take() : view.acquire();
          awaitWaiting(name, 1);
          assertThatThrownBy(taken.timeout(1, TimeUnit.MILLISECONDS)::await).isInstanceOf(TimeoutException.class);
          awaitWaiting(name, 0);
          call(name, isQueue ? "put" : "release", 1);
          assertThat(call(name, isQueue ? "size" : "available_permits")).isEqualTo(1L);
          await(taken);
          assertThat(call(name, isQueue ? "size" : "available_permits")).isEqualTo(0L);
        });
  }

  @Test
  void anItemThatRacesWithTheTimeoutIsReceivedOrStays() {
    String name = share(new LinkedBlockingQueue<>());
    for (long job = 0; job < 100; job++) {
      call(name, "put", job);
      Future<Value> raced = objects.call(name, "take").timeout(job * 5, TimeUnit.MICROSECONDS);
      assertThat(await(raced.recover(late -> objects.call(name, "take")))).isEqualTo(Value.of(job));
    }
  }

  @Test
  void aMethodOfAnotherClassIsNotWithdrawnForItsName() {
    String name = share(new CompletableFuture<>());
    List<Future<?>> calls = List.of(objects.call(name, "get"), objects.existing(Takes.class, name).get());
    calls.forEach(each -> assertThatThrownBy(each.timeout(1, TimeUnit.MILLISECONDS)::await)
        .isInstanceOf(TimeoutException.class));
    awaitWaiting(name, 2);
    call(name, "complete", 7);
    calls.forEach(each -> assertThat(await(each).toString()).isEqualTo("7"));
  }

  @Test
  void aCallThatIsRepeatedAfterABrokenConnectionTakesOneItemAtMost() {
    String name = share(new LinkedBlockingQueue<>());
    CuttingProxy network = await(new CuttingProxy(vertx(), port).open());
    SharedObjects far = connect(network.port());
    Future<Value> taken = far.call(name, "take");
    awaitWaiting(name, 1);
    network.cut();
    await(far.call(name, "add_all", List.of("one", "two")));
    assertThat(call(name, "size")).isIn(1L, 2L);
    assertThat(await(taken.map(1L).otherwise(0L)) + (Long) call(name, "size")).isEqualTo(2);
  }

  @Test
  void tooManyWaitingCallsAreInterruptedAndTheEndOfTheObjectEndsTheRest() {
    String name = share(new Semaphore(0));
    List<Future<Value>> waiting = IntStream.range(0, 1_000).mapToObj(i -> objects.call(name, "acquire")).toList();
    assertThatThrownBy(() -> call(name, "acquire")).hasMessageContaining("1000 other calls wait");
    call(name, "release");
    await(waiting.get(0));
    await(objects.drop(name));
    assertThatThrownBy(() -> await(waiting.get(1))).isInstanceOf(Unknown.class);
  }

  public static class Downloader {
    private final CompletableFuture<Void> response = new CompletableFuture<>();
    private int steps;

    public int fetch() {
      int before = steps;
      response.join();
      steps = before + 1;
      return steps;
    }

    public int fetch(int more) {
      steps += more;
      return steps;
    }
  }

  @Test
  void aMethodThatWaitsForSomethingElseKeepsItsTurn() {
    Downloader downloader = new Downloader();
    String name = share(downloader);
    Future<Value> first = objects.call(name, "fetch");
    assertThatThrownBy(() -> await(objects.call(name, "fetch", Arguments.positional(Value.of(10)),
        Duration.ofMillis(200)))).isInstanceOf(HoldfastException.Timeout.class);
    downloader.response.complete(null);
    assertThat(await(first)).isEqualTo(Value.of(1));
  }

  public static class Mover {
    private final CompletableFuture<Void> bank = new CompletableFuture<>();
    private int balance;

    public void move() throws InterruptedException, ExecutionException {
      balance--;
      bank.get();
      balance += Thread.interrupted() ? 0 : 1;
    }

    public int balance() {
      return balance;
    }
  }

  @Test
  void aDeadlineDoesNotStopSuchAMethodHalfway() {
    Mover mover = new Mover();
    String name = share(mover);
    assertThatThrownBy(() -> await(objects.call(name, "move", Arguments.none(), Duration.ofMillis(200))))
        .hasMessageContaining("deadline");
    mover.bank.complete(null);
    assertThat(call(name, "balance")).isEqualTo(0L);
  }

  public static class CountingInbox {
    private final BlockingQueue<String> items = new LinkedBlockingQueue<>();
    private long puts;

    public String take() throws InterruptedException {
      return items.take();
    }

    public long put(String item) {
      items.add(item);
      return ++puts;
    }
  }

  private List<Stuck> findingsOf(String name) {
    return await(host().overview()).stuck().stream().filter(one -> one.objects().contains(name)).toList();
  }

  @Test
  void callersBehindAMethodThatKeepsItsTurnAreReportedWithTheRemedy() {
    CountingInbox inbox = new CountingInbox();
    String name = share(inbox);
    try (LogLines log = new LogLines("io.holdfast").quiet()) {
      objects.call(name, "take");
      Future<Value> put = objects.call(name, "put", "tea");
      until("a finding", () -> !findingsOf(name).isEmpty());
      Stuck stuck = findingsOf(name).get(0);
      assertThat(Finding.of(stuck).label()).isEqualTo("method waits");
      assertThat(stuck.waits()).isOne();
      assertThat(stuck.text()).contains("take", "'puts'", "\"*\"");
      until("a warning", () -> log.messages().stream().anyMatch(line -> line.contains(name)
          && line.endsWith(stuck.text())));

      inbox.items.add("from its own thread");
      await(put);
      assertThat(findingsOf(name)).isEmpty();
    }
  }

  @Test
  void anotherCallerCompletesASharedFuture() {
    String name = share(new CompletableFuture<>());
    Future<Value> result = objects.call(name, "get");
    await(objects.call(name, "complete", Arguments.positional(Value.of(7)), Duration.ofSeconds(10)));
    assertThat(await(result)).isEqualTo(Value.of(7));
  }

  @Test
  void onlyClassesThatMayBlockLeaveTheEventLoop() {
    Predicate<Object> blocks = each -> new PlainClass(each.getClass(), each, Set.of()).callable().get(0).blocking()
        .blocks();
    assertThat(List.of(RateLimiter.create(1), new CompletableFuture<>(), new CountDownLatch(1))).allMatch(blocks);
    assertThat(List.of(new ArrayList<>(), new ConcurrentHashMap<>(), new StringBuilder(), new AtomicLong(),
        new JsonObject())).noneMatch(blocks);
  }
}
