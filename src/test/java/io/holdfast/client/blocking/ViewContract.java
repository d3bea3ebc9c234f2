package io.holdfast.client.blocking;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.kit.Closing;
import io.holdfast.model.Wait;
import io.holdfast.types.QueueOptions;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the blocking views promise, wherever the host is. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ViewContract {
  private static final int RACES = 150;

  @Closing
  Vertx vertx;
  SharedObjects objects;

  void awaitWaiting(String name, int callers) {
    while (!await(objects.describe(name).map(details -> Value.of(callers).equals(details.entries()
        .get(Value.of("waiting")))).otherwise(false))) {
      Thread.onSpinWait();
    }
  }

  private static void inEightThreads(Callable<?> work) {
    IntStream.range(0, 8).mapToObj(i -> new OtherThread<>(work)).toList().forEach(OtherThread::result);
  }

  @Test
  void aWaitThatIsGivenUpSwallowsNoJob() throws Exception {
    BlockingQueue<String> jobs = objects.blocking().queue("given-up", String.class);
    assertThat(jobs.poll(5, TimeUnit.MILLISECONDS)).isNull();
    OtherThread<String> taker = new OtherThread<>(jobs::take);
    awaitWaiting("given-up", 1);
    taker.interrupt();
    assertThat(taker.wasInterrupted()).isTrue();
    awaitWaiting("given-up", 0);
    jobs.put("job");
    assertThat(jobs).containsExactly("job");
  }

  @Test
  void aJobThatRacesWithTheInterruptIsTakenOrStays() throws Exception {
    BlockingQueue<Integer> jobs = objects.blocking().queue("raced", Integer.class);
    for (int i = 0; i < RACES; i++) {
      OtherThread<Integer> taker = new OtherThread<>(jobs::take);
      awaitWaiting("raced", 1);
      Future<Void> put = objects.queue("raced", Integer.class).put(i);
      taker.interruptAfterSpins(i * i);
      await(put);
      assertThat(taker.wasInterrupted() ? jobs.poll(10, TimeUnit.SECONDS) : taker.result()).isEqualTo(i);
      assertThat(jobs.poll()).isNull();
    }
  }

  @Test
  void aPutThatRacesWithTheInterruptSaysWhetherItAdded() throws Exception {
    BlockingQueue<String> jobs = objects.blocking().queue("narrow", String.class, new QueueOptions().setMaxsize(1));
    for (int i = 0; i < RACES; i++) {
      jobs.put("first");
      OtherThread<Boolean> putter = new OtherThread<>(() -> jobs.offer("second", 1, TimeUnit.HOURS));
      awaitWaiting("narrow", 1);
      Future<String> first = objects.queue("narrow", String.class, new QueueOptions().setMaxsize(1)).get();
      putter.interruptAfterSpins(i * i);
      await(first);
      String expected = putter.wasInterrupted() ? null : "second";
      assertThat(jobs.poll()).isEqualTo(expected);
    }
  }

  @Test
  void jobsThatACollectionHasNoRoomForStay() {
    SharedQueue<Integer> proxy = objects.queue("drained", Integer.class);
    await(proxy.putMany(IntStream.range(0, 100).boxed().toList()));
    BlockingQueue<Integer> jobs = objects.blocking().queue("drained", Integer.class);
    BlockingQueue<Integer> few = new ArrayBlockingQueue<>(10);
    assertThat(jobs.drainTo(few, 4)).isEqualTo(4);
    assertThatThrownBy(() -> jobs.drainTo(few, 50)).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> jobs.drainTo(few)).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> jobs.drainTo(List.of())).isInstanceOf(UnsupportedOperationException.class);
    assertThat(few).containsExactlyElementsOf(IntStream.range(0, 10).boxed().toList());
    assertThat(jobs).containsExactlyElementsOf(IntStream.range(10, 100).boxed().toList());

    await(proxy.shutdown());
    assertThat(jobs.drainTo(new HashSet<>(), 1_000)).isEqualTo(90);
    assertThat(await(proxy.leased())).isZero();
    await(Future.all(IntStream.range(0, 99).mapToObj(i -> proxy.taskDone()).toList()));
    assertThat(await(proxy.join(Wait.none()))).as("a job that is drained is not yet done").isFalse();
  }

  @Test
  void aLockThatRacesWithTheInterruptIsNotKept() throws Exception {
    Lock lock = objects.blocking().lock("raced-lock");
    for (int i = 0; i < RACES; i++) {
      assertThat(lock.tryLock(10, TimeUnit.SECONDS)).isTrue();
      OtherThread<Boolean> waiter = new OtherThread<>(() -> {
        lock.lockInterruptibly();
        lock.unlock();
        return true;
      });
      awaitWaiting("raced-lock", 1);
      int spins = i * i;
      OtherThread<Boolean> interrupter = new OtherThread<>(() -> {
        waiter.interruptAfterSpins(spins);
        return waiter.wasInterrupted();
      });
      lock.unlock();
      interrupter.result();
    }
    assertThat(lock.tryLock(10, TimeUnit.SECONDS)).isTrue();
    lock.unlock();
  }

  @Test
  void ofEightThreadsThatShareALockOneIsInside() {
    Lock lock = objects.blocking().lock("shared");
    SharedCounter counter = objects.counter("under-lock");
    AtomicInteger inside = new AtomicInteger();
    inEightThreads(() -> {
      for (int i = 0; i < 10; i++) {
        lock.lock();
        assertThat(inside.incrementAndGet()).isEqualTo(1);
        await(counter.add());
        inside.decrementAndGet();
        lock.unlock();
      }
      return null;
    });
    assertThat(await(counter.get())).isEqualTo(80);
  }

  @Test
  void theTokenFencesAnEarlierHolder() {
    FencedLock lock = objects.blocking().lock("fence");
    SharedCounter stock = objects.counter("fenced");
    lock.lock();
    long earlier = lock.token();
    lock.unlock();
    lock.lock();
    await(objects.guarded(stock, "fence", lock.token()).add());
    assertThatThrownBy(() -> await(objects.guarded(stock, "fence", earlier).add())).isInstanceOf(StaleToken.class);
    lock.unlock();
  }

  @Test
  void changesOfOneKeyAreAtomic() {
    ConcurrentMap<String, Integer> map = objects.blocking().map("atomic", String.class, Integer.class);
    AtomicInteger winners = new AtomicInteger();
    map.put("replaced", 0);
    map.put("removed", 0);
    inEightThreads(() -> {
      winners.addAndGet((map.putIfAbsent("first", 1) == null ? 1 : 0) + (map.replace("replaced", 0, 1) ? 1 : 0)
          + (map.remove("removed", 0) ? 1 : 0));
      for (int i = 0; i < 15; i++) {
        map.merge("merged", 1, Integer::sum);
        map.compute("computed", (key, value) -> value == null ? 1 : value + 1);
      }
      return null;
    });
    assertThat(winners).hasValue(3);
    assertThat(map).containsEntry("merged", 120).containsEntry("computed", 120);
  }

  @Test
  void aFailedAwaitShowsItsCaller() {
    Future<String> call = objects.queue("nothing", String.class).getNowait();
    for (Future<?> each : List.of(call, call.map(String::length), call.compose(Future::succeededFuture))) {
      assertThatThrownBy(each::await).isInstanceOf(Empty.class).hasStackTraceContaining("aFailedAwaitShowsItsCaller");
      assertThatThrownBy(() -> each.await(1, TimeUnit.MINUTES)).hasStackTraceContaining("aFailedAwaitShowsItsCaller");
    }
    assertThat(call.cause().getStackTrace()).as("the stack of the error that all callers share").isEmpty();
  }

  static Stream<ThreadingModel> modelsThatMayBlock() {
    return Stream.of(ThreadingModel.WORKER, ThreadingModel.VIRTUAL_THREAD);
  }

  /** The verticle is the first to use the objects, and its context can run nothing else meanwhile. */
  @ParameterizedTest
  @MethodSource("modelsThatMayBlock")
  void theViewsWorkInAVerticleThatMayBlock(ThreadingModel model) {
    await(vertx.deployVerticle(context -> {
      useEachView(model.name());
      return Future.succeededFuture();
    }, new DeploymentOptions().setThreadingModel(model)));
  }

  @Test
  void theViewsWorkInExecuteBlocking() {
    await(vertx.executeBlocking(() -> useEachView("pooled")));
  }

  private Void useEachView(String prefix) throws InterruptedException {
    BlockingViews views = objects.blocking();
    for (FencedLock lock : List.of(views.lock(prefix + "-lock"), views.readWriteLock(prefix + "-rw").readLock())) {
      lock.lock();
      assertThat(lock.token()).isPositive();
      lock.unlock();
    }
    BlockingQueue<String> queue = views.queue(prefix + "-queue", String.class);
    queue.put("job");
    assertThat(queue.remainingCapacity()).isEqualTo(Integer.MAX_VALUE);
    assertThat(queue.take()).isEqualTo("job");
    queue.put("another");
    assertThat(queue.drainTo(new HashSet<>())).isEqualTo(1);
    assertThat(views.map(prefix + "-map", String.class, Long.class).merge("n", 1L, Long::sum)).isEqualTo(1);
    return null;
  }

  @Test
  void theViewsRefuseAnEventLoopBeforeTheyCall() {
    BlockingViews views = objects.blocking();
    BlockingQueue<String> queue = views.queue("loop-queue", String.class);
    ConcurrentMap<String, String> map = views.map("loop-map", String.class, String.class);
    List<Callable<?>> uses = List.of(() -> queue.offer("x"), queue::take, queue::poll, () -> map.put("k", "v"),
        () -> views.lock("loop-lock").tryLock(), () -> views.readWriteLock("loop-rw").writeLock().tryLock());
    List<Future<Object>> outcomes = new ArrayList<>();
    for (Callable<?> use : uses) {
      Promise<Object> outcome = Promise.promise();
      vertx.setTimer(1, onLoop -> {
        try {
          outcome.complete(use.call());
        } catch (Exception refused) {
          outcome.complete(refused);
        }
      });
      outcomes.add(outcome.future());
    }
    assertThat(outcomes).allSatisfy(outcome -> assertThat((Throwable) await(outcome))
        .isInstanceOf(IllegalStateException.class).hasMessageContaining("event loop"));
    assertThat(queue).isEmpty();
    assertThat(map).isEmpty();
  }
}
