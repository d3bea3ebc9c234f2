package io.holdfast.client;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.holdfast.client.future.CallFuture;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.kit.Closing;
import io.holdfast.model.Arguments;
import io.holdfast.model.Wait;
import io.holdfast.types.LockOperations;
import io.holdfast.types.QueueOptions;
import io.holdfast.types.SemaphoreOperations;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.SharedRwLock;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Each operation that takes, with each way to give up that the client can see. A subclass is a path. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class GivingUpContract {
  private static final long PATIENCE_MS = Long.getLong("holdfast.patience", 20_000);
  private static final Wait FOREVER = Wait.forever();
  private static final Wait LONG = Wait.of(Duration.ofHours(1));

  @Closing
  Vertx vertx;
  SharedObjects objects;
  private final AtomicInteger names = new AtomicInteger();

  /**
   * An object that has nothing to take at first.
   *
   * @param supply provides enough for one call of {@code take}
   * @param takeAll takes all of that as another caller
   */
  record Scarce(String name, Supplier<Future<?>> take, Supplier<Future<?>> supply, Supplier<Future<?>> takeAll) {
  }

  Map<String, Supplier<Scarce>> operations() {
    DictValue two = DictValue.of("value", 2);
    Map<String, Supplier<Scarce>> all = new LinkedHashMap<>();
    all.put("queue.get", () -> queue(SharedQueue::get));
    all.put("queue.getMany", () -> queue(jobs -> jobs.getMany(5, LONG)));
    all.put("queue.lease", () -> queue(SharedQueue::lease));
    all.put("queue.leaseMany", () -> queue(jobs -> jobs.leaseMany(5, 60_000, LONG)));
    all.put("lock.acquire", () -> lock(objects::lock, LockOperations::acquire));
    all.put("rlock.lease", () -> lock(objects::rlock, LockOperations::lease));
    all.put("condition.acquire", () -> lock(objects::condition, lock -> lock.acquire(LONG)));
    all.put("semaphore.acquire", () -> permits(name -> objects.semaphore(name, two), some -> some.acquire(2, LONG)));
    all.put("boundedSemaphore.lease",
        () -> permits(name -> objects.boundedSemaphore(name, two), some -> some.lease(2, 0, FOREVER)));
    all.put("rwlock.acquireRead", () -> rwlock(lock -> lock.acquireRead(FOREVER)));
    all.put("rwlock.acquireWrite", () -> rwlock(lock -> lock.acquireWrite(LONG)));
    all.put("rwlock.leaseRead", () -> rwlock(lock -> lock.leaseRead(60_000, LONG)));
    all.put("rwlock.leaseWrite", () -> rwlock(lock -> lock.leaseWrite(60_000, FOREVER)));
    all.put("get by name", () -> queue(jobs -> objects.call(nameOf(jobs), "get")));
    all.put("get of a view", () -> throughView(queue(SharedQueue::get), OwnView::get));
    all.put("acquire by name", () -> lock(objects::lock, lock -> objects.call(nameOf(lock), "acquire")));
    all.put("acquire of a view", () -> throughView(all.get("semaphore.acquire").get(), OwnView::acquire));
    all.put("permits by name", () -> permits(name -> objects.semaphore(name, two),
        some -> objects.call(nameOf(some), "acquire", Arguments.named(DictValue.of("permits", 2)))));
    return all;
  }

  interface OwnView {
    Future<String> get();

    Future<Boolean> acquire();
  }

  private Scarce throughView(Scarce object, Function<OwnView, Future<?>> take) {
    OwnView view = objects.existing(OwnView.class, object.name);
    await(objects.reference(view));
    return new Scarce(object.name, () -> take.apply(view), object.supply, object.takeAll);
  }

  private static String nameOf(Object proxy) {
    return ObjectProxy.behind(proxy).reference().name();
  }

  private Scarce queue(Function<SharedQueue<String>, Future<?>> take) {
    String name = newName();
    SharedQueue<String> jobs = objects.queue(name, String.class);
    await(jobs.size());
    return new Scarce(name, () -> take.apply(jobs), () -> jobs.put("job"),
        () -> jobs.lease().expecting(first -> first.item().equals("job") && first.count() == 1));
  }

  private Scarce lock(Function<String, LockOperations> proxy, Function<LockOperations, Future<?>> take) {
    return held(proxy, take, LockOperations::acquire, LockOperations::release);
  }

  private Scarce permits(Function<String, SemaphoreOperations> proxy, Function<SemaphoreOperations, Future<?>> take) {
    return held(proxy, take, other -> other.acquire(2, FOREVER), other -> other.release(2));
  }

  private Scarce rwlock(Function<SharedRwLock, Future<?>> take) {
    return held(objects::rwlock, take, other -> other.acquireWrite(FOREVER), SharedRwLock::releaseWrite);
  }

  private <P> Scarce held(Function<String, P> proxy, Function<P, Future<?>> take, Function<P, Future<?>> acquire,
      Function<P, Future<?>> release) {
    String name = newName();
    P other = proxy.apply(name);
    P own = proxy.apply(name);
    await(acquire.apply(other));
    await(objects.reference(own));
    return new Scarce(name, () -> take.apply(own), () -> release.apply(other), () -> acquire.apply(other));
  }

  /** The ways of a thread, which need no help from the Future's context. */
  private static Map<String, ThrowingConsumer<Future<?>>> waysOfThreads() {
    Map<String, ThrowingConsumer<Future<?>>> all = new LinkedHashMap<>();
    all.put("await with a time", GivingUpContract::awaitInVain);
    all.put("interrupted await", call -> interrupted(call::await));
    all.put("stage.get with a time", call -> timesOut(() -> stage(call).get(1, MILLISECONDS)));
    all.put("interrupted stage.get", call -> interrupted(stage(call)::get));
    all.put("stage.cancel", call -> assertThat(stage(call).cancel(true)).isTrue());
    all.put("stage.thenApply.orTimeout",
        call -> timesOut(stage(call).thenApply(String::valueOf).orTimeout(1, MILLISECONDS)::join));
    all.put("stage.completeOnTimeout", call -> stage(call).completeOnTimeout(null, 1, MILLISECONDS).join());
    all.put("Future.any", call -> await(Future.any(call, Future.succeededFuture())));
    return all;
  }

  private Map<String, ThrowingConsumer<Future<?>>> ways() {
    Map<String, ThrowingConsumer<Future<?>>> all = waysOfThreads();
    all.put("a promise that fails", call -> Future.<Object>future(promise -> {
      call.onComplete(promise);
      promise.fail("too late");
    }));
    all.put("timeout", GivingUpContract::timeOut);
    all.put("map.compose.timeout", call -> timeOut(call.map(String::valueOf).compose(Future::succeededFuture)));
    all.put("other steps and timeout", call -> timeOut(call.onFailure(why -> { }).expecting(result -> true).mapEmpty()
        .recover(Future::failedFuture).otherwiseEmpty().eventually(Future::succeededFuture).timeout(1_000, SECONDS)));
    all.put("stage.thenCompose.orTimeout", call -> {
      CompletableFuture<?> first = stage(objects.counter("steps").add(1));
      first.join();
      timesOut(first.thenApply(String::valueOf).thenCompose(sum -> stage(call)).orTimeout(1, MILLISECONDS)::join);
    });
    all.put("stage.thenComposeAsync.get", call -> timesOut(() -> stage(objects.counter("steps").add(1))
        .thenComposeAsync(sum -> stage(call)).get(1, MILLISECONDS)));
    all.put("timeout of an outer chain", call -> timeOut(objects.counter("steps").add(1).compose(sum -> call)));
    return all;
  }

  private static Map<String, ThrowingConsumer<Future<?>>> waysToReturn() {
    Map<String, ThrowingConsumer<Future<?>>> all = new LinkedHashMap<>();
    all.put("awaits again", GivingUpContract::await);
    all.put("awaits in a loop", call -> until(() -> catchThrowable(() -> call.await(0, SECONDS)) == null));
    all.put("polls isComplete", call -> until(call::isComplete));
    all.put("polls result", call -> until(() -> call.result() != null));
    all.put("adds a listener", call -> await(Future.future(heard -> call.onSuccess(heard::complete))));
    return all;
  }

  private interface Scenario {
    void run(Scarce object, ThrowingConsumer<Future<?>> way) throws Throwable;
  }

  private Stream<DynamicTest> forEach(Map<String, ThrowingConsumer<Future<?>>> ways, Scenario scenario) {
    return operations().entrySet().stream().flatMap(operation -> ways.entrySet().stream().map(way -> dynamicTest(
        operation.getKey() + ", " + way.getKey(), () -> scenario.run(operation.getValue().get(), way.getValue()))));
  }

  @TestFactory
  Stream<DynamicTest> aWaitThatIsGivenUpTakesNothing() {
    return forEach(ways(), (object, giveUp) -> {
      Future<?> call = object.take.get();
      awaitWaiting(object.name, 1);
      giveUp.accept(call);
      assertTakesNothing(object);
    });
  }

  @TestFactory
  Stream<DynamicTest> anAnswerThatIsOnItsWayGoesBack() {
    return forEach(waysOfThreads(), (object, giveUp) -> {
      withDelayedAnswer(object, giveUp);
      await(object.takeAll.get());
    });
  }

  @TestFactory
  Stream<DynamicTest> aProgramThatReturnsGetsItsResult() {
    return forEach(waysToReturn(), (object, comeBack) -> {
      Future<?> call = object.take.get();
      awaitInVain(call);
      await(object.supply.get());
      comeBack.accept(call);
      assertThat(call.succeeded()).isTrue();
      object.takeAll.get();
      awaitWaiting(object.name, 1);
    });
  }

  @TestFactory
  Stream<DynamicTest> aConditionPassesOnItsSignalAndItsLockUntilTheProgramReturns() {
    return ways().entrySet().stream().map(way -> dynamicTest(way.getKey(), () -> {
      String name = newName();
      LockOperations own = objects.rlock(name);
      LockOperations next = objects.rlock(name);
      await(own.lease().compose(held -> own.acquire()));
      AtomicInteger checks = new AtomicInteger();
      Future<Boolean> call = way.getKey().equals("timeout")
          ? own.waitFor(() -> Future.succeededFuture(checks.getAndIncrement() > 0), LONG, "c") : own.await(LONG, "c");
      await(next.acquire());
      Future<Boolean> signalled = next.await(LONG, "c");
      way.getValue().accept(call);
      until(() -> !((CallFuture<?>) call).interest.isWanted()); // some ways reach the call through a later step
      await(own.acquire().compose(held -> own.signal(1, "c")).compose(done -> own.release()));
      assertThat(await(signalled)).isTrue();
      await(next.release());
      assertThat(await(call)).isTrue();
      assertThat(await(objects.describe(name)).get("levels")).isEqualTo(Value.of(2));
    }));
  }

  @TestFactory
  Stream<DynamicTest> aReleaseEndsAWaitWhoseChainWouldRunToItsEnd() {
    Map<String, Function<LockOperations, Future<?>>> waits = Map.of(
        "waitFor", own -> own.waitFor(() -> Future.succeededFuture(false), FOREVER),
        "await and a step", own -> own.await().compose(signalled -> own.locked()));
    return waits.entrySet().stream().map(wait -> dynamicTest(wait.getKey(), () -> {
      LockOperations own = objects.condition(newName());
      Future<?> chain = own.acquire().compose(held -> wait.getValue().apply(own));
      until(() -> Value.of(1).equals(await(objects.describe(nameOf(own))).get("condition_waits")));
      timeOut(chain);
      await(Future.all(own.acquire(), own.release()));
      assertThat(chain.isComplete()).as("ended by the release of another hold").isFalse();
      await(own.release().otherwiseEmpty());
      assertThatThrownBy(() -> await(chain)).isInstanceOf(Cancelled.class);
      LockOperations next = objects.condition(nameOf(own));
      await(next.acquire().compose(held -> next.signal()).compose(done -> next.await())); // both come back
    }));
  }

  @TestFactory
  Stream<DynamicTest> aLatePredicateLeavesTheNextHoldAlone() {
    return Stream.of(false, true).map(result -> dynamicTest("it returns " + result, () -> {
      LockOperations own = objects.condition(newName());
      Promise<Boolean> slow = Promise.promise();
      await(own.acquire());
      Future<Boolean> call = own.waitFor(slow::future, FOREVER);
      timeOut(call);
      await(own.release().compose(done -> own.acquire()));
      slow.complete(result);
      await(own.release());
      assertThatThrownBy(() -> await(call)).isInstanceOf(Cancelled.class);
    }));
  }

  @Test
  void aReleaseAfterTheTimeoutSwallowsNoSignal() {
    String name = newName();
    LockOperations own = objects.condition(name);
    LockOperations next = objects.condition(name);
    await(own.acquire());
    timeOut(own.await());
    await(next.acquire());
    await(on(((VertxInternal) vertx).createEventLoopContext(), () -> {
      next.signal();
      Future<Boolean> signalled = next.await();
      own.release();
      return signalled;
    }));
  }

  @TestFactory
  Stream<DynamicTest> aSecondListenerGetsTheResult() {
    return ways().entrySet().stream().map(way -> dynamicTest(way.getKey(), () -> {
      Scarce jobs = queue(SharedQueue::get);
      Future<?> call = jobs.take.get();
      Future<Object> heard = Future.future(second -> call.onSuccess(second::complete));
      way.getValue().accept(call);
      await(jobs.supply.get());
      assertThat(await(heard)).isEqualTo("job");
    }));
  }

  @TestFactory
  Stream<DynamicTest> anUndeployedVerticleTakesNothingAlthoughItRetries() {
    return operations().entrySet().stream().map(operation -> dynamicTest(operation.getKey(), () -> {
      for (ThreadingModel model : List.of(ThreadingModel.EVENT_LOOP, ThreadingModel.WORKER)) {
        Scarce object = operation.getValue().get();
        Promise<Throwable> failure = Promise.promise();
        String id = await(vertx.deployVerticle(context -> Future.succeededFuture(object.take.get().onComplete(done -> {
          object.take.get();
          failure.complete(done.cause());
        })), new DeploymentOptions().setThreadingModel(model)));
        awaitWaiting(object.name, 1);
        await(vertx.undeploy(id));
        assertTakesNothing(object);
        if (model == ThreadingModel.EVENT_LOOP) { // Vert.x may drop the last tasks of a worker
          assertThat(await(failure.future())).isInstanceOf(Cancelled.class);
        }
      }
    }));
  }

  @Test
  void aListenerOutsideTheVerticleOutlivesIt() throws Exception {
    Scarce jobs = queue(SharedQueue::get);
    CompletableFuture<Future<?>> call = new CompletableFuture<>();
    String id = await(vertx.deployVerticle(context -> Future.succeededFuture(call.complete(jobs.take.get()))));
    Future<Object> heard = Future.future(outside -> call.join().onComplete(outside));
    await(vertx.undeploy(id));
    await(jobs.supply.get());
    assertThat(await(heard)).isEqualTo("job");
  }

  @Test
  void aJobThatRacesWithTheTimeoutIsReceivedOrStays() {
    SharedQueue<Integer> jobs = objects.queue(newName(), Integer.class);
    Context loop = ((VertxInternal) vertx).createEventLoopContext();
    for (int i = 0; i < Integer.getInteger("holdfast.races", 200); i++) {
      int job = i;
      long micros = i % 200 * 5L;
      Supplier<Future<Integer>> race = () -> {
        Future<Integer> call = jobs.get().map(Function.identity());
        jobs.put(job);
        return call;
      };
      Integer received;
      try {
        received = switch (i % 4) {
          case 0 -> race.get().await(micros, MICROSECONDS);
          case 1 -> await(race.get().timeout(micros, MICROSECONDS));
          case 2 -> stage(race.get()).completeOnTimeout(null, micros, MICROSECONDS).join();
          default -> await(on(loop, () -> race.get().timeout(micros, MICROSECONDS)));
        };
      } catch (TimeoutException gaveUp) {
        received = null;
      }
      assertThat(received != null ? received : await(jobs.get())).isEqualTo(job);
    }
    assertThat(await(jobs.size())).isZero();
  }

  @Test
  void ofTwoQueuesThatAnswerTogetherAnyTakesFromOne() {
    Scarce first = queue(SharedQueue::get);
    Scarce second = queue(SharedQueue::get);
    Future<Boolean> firstWins = on(((VertxInternal) vertx).createEventLoopContext(), () -> {
      Future<Boolean> any = Future.any(first.take.get(), second.take.get()).map(both -> both.succeeded(0));
      first.supply.get();
      second.supply.get();
      return any;
    });
    await((await(firstWins) ? second : first).takeAll.get());
  }

  @Test
  void aLoopKeepsItsPlaceInTheLineAndTakesNothingAfterItsEnd() {
    Scarce jobs = queue(SharedQueue::get);
    Future<?> call = jobs.take.get();
    awaitInVain(call);
    awaitWaiting(jobs.name, 0);
    CompletableFuture<?> round = stage(call);
    awaitWaiting(jobs.name, 1);
    Future<?> later = jobs.take.get();
    round.cancel(true);
    CompletableFuture<?> nextRound = stage(call);
    await(jobs.supply.get());
    until(nextRound::isDone);

    awaitInVain(later);
    awaitInVain(later);
    await(jobs.supply.get());
    await(jobs.takeAll.get());
  }

  @Test
  void closingTheClientGivesBackWhatWasKeptForALoop() {
    Scarce jobs = queue(SharedQueue::get);
    SharedObjects other = await(objects.openAnother(10_000));
    Future<?> call = other.queue(jobs.name).get();
    awaitInVain(call);
    CompletableFuture<?> round = stage(call);
    awaitWaiting(jobs.name, 1);
    round.cancel(true);
    await(jobs.supply.get());
    await(other.close());
    await(jobs.takeAll.get());
  }

  @Test
  void aStageThatHasTimedOutStillCompletesAllOf() {
    Scarce jobs = queue(SharedQueue::get);
    CompletableFuture<?> stage = stage(jobs.take.get());
    timesOut(() -> stage.get(1, MILLISECONDS));
    await(jobs.supply.get());
    until(CompletableFuture.allOf(stage)::isDone);
    assertThat(stage.join()).isEqualTo("job");
  }

  @Test
  void theWaitOfTheCallEndsAlsoInALoop() {
    Future<?> call = objects.queue(newName()).get(Wait.ofMillis(30));
    until(() -> catchThrowable(() -> call.await(1, MILLISECONDS)) instanceof Empty);
  }

  @Test
  void aPutStillRunsAndTheGetBehindItTakesNothing() {
    SharedQueue<String> narrow = objects.queue(newName(), String.class, new QueueOptions().setMaxsize(1));
    Scarce replies = queue(SharedQueue::get);
    await(replies.supply.get());
    await(narrow.put("first"));
    Promise<Void> asked = Promise.promise();
    timeOut(narrow.put("second").compose(done -> {
      Future<?> reply = replies.take.get();
      asked.complete();
      return reply;
    }));
    assertThat(List.of(await(narrow.get()), await(narrow.get()))).containsExactly("first", "second");
    await(asked.future());
    await(replies.takeAll.get());
  }

  @Test
  void aChainThatHasAJobOrCleansUpAfterItsWorkFinishes() {
    Scarce jobs = queue(SharedQueue::get);
    Scarce lock = lock(objects::lock, LockOperations::acquire);
    await(jobs.supply.get());
    Promise<Object> worked = Promise.promise();
    Future<?> chain = jobs.take.get().compose(job -> lock.take.get().map(held -> worked.tryComplete(job)));
    awaitWaiting(lock.name, 1);
    timeOut(chain);
    await(lock.supply.get());
    assertThat(await(worked.future())).isEqualTo("job");

    Promise<Void> cleaned = Promise.promise();
    timeOut(jobs.take.get().compose(Future::succeededFuture)
        .eventually(() -> Future.succeededFuture(cleaned.tryComplete())));
    await(jobs.supply.get());
    await(cleaned.future());
  }

  @Test
  void aReleaseAfterTheTimeoutDoesNotEndTheNextHold() throws Throwable {
    CompletableFuture<SharedLock> proxy = new CompletableFuture<>();
    withDelayedAnswer(lock(objects::lock, own -> {
      proxy.complete((SharedLock) own);
      return own.lease();
    }), call -> {
      awaitInVain(call);
      Future<Void> release = proxy.join().release();
      assertThat(await(proxy.join().acquire(Wait.none()))).isTrue();
      assertThatThrownBy(() -> await(release)).isInstanceOf(NotOwner.class);
    });
    assertThat(await(proxy.join().token())).isPresent();
  }

  @Test
  void aWaitForALimiterLeavesTheLine() {
    String name = newName();
    await(objects.limiter(name, 1, Duration.ofHours(1)).acquire());
    Future<?> call = objects.limiter(name, 1, Duration.ofHours(1)).acquire();
    awaitWaiting(name, 1);
    timeOut(call);
    awaitWaiting(name, 0);
  }

  /** The object serves the call while the caller's context is busy. */
  private void withDelayedAnswer(Scarce object, ThrowingConsumer<Future<?>> meanwhile) throws Throwable {
    CompletableFuture<Future<?>> call = new CompletableFuture<>();
    CompletableFuture<Void> free = new CompletableFuture<>();
    ((VertxInternal) vertx).createWorkerContext().runOnContext(busy -> {
      call.complete(object.take.get());
      free.join();
    });
    try {
      awaitWaiting(object.name, 1);
      await(object.supply.get());
      meanwhile.accept(call.join());
    } finally {
      free.complete(null);
    }
  }

  private void assertTakesNothing(Scarce object) {
    awaitWaiting(object.name, 0);
    await(object.supply.get());
    await(object.takeAll.get());
  }

  private String newName() {
    return "scarce-" + names.incrementAndGet();
  }

  private void awaitWaiting(String name, int callers) {
    until(() -> Value.of(callers).equals(await(objects.describe(name)).get("waiting")));
  }

  private static <T> Future<T> on(Context context, Supplier<Future<T>> code) {
    return Future.future(done -> context.runOnContext(there -> code.get().onComplete(done)));
  }

  private static <T> CompletableFuture<T> stage(Future<T> call) {
    return call.toCompletionStage().toCompletableFuture();
  }

  static void timeOut(Future<?> call) {
    timesOut(call.timeout(1, MILLISECONDS)::await);
  }

  private static void awaitInVain(Future<?> call) {
    timesOut(() -> call.await(1, MILLISECONDS));
  }

  private static void timesOut(Callable<?> wait) {
    Throwable thrown = catchThrowable(wait::call);
    assertThat(thrown == null || thrown.getCause() == null ? thrown : thrown.getCause())
        .isInstanceOf(TimeoutException.class);
  }

  private static void interrupted(Callable<?> wait) {
    Thread.currentThread().interrupt();
    assertThatThrownBy(wait::call).isInstanceOf(InterruptedException.class);
  }

  static void until(Supplier<Boolean> condition) {
    long began = System.nanoTime();
    while (!condition.get()) {
      assertThat(System.nanoTime() - began).as("nanoseconds waited").isLessThan(MILLISECONDS.toNanos(PATIENCE_MS));
      LockSupport.parkNanos(200_000);
    }
  }

  static <T> T await(Future<T> future) {
    return future.timeout(PATIENCE_MS, MILLISECONDS).await();
  }
}
