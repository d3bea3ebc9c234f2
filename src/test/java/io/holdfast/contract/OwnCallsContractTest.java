package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.model.Wait;
import io.holdfast.types.LockOperations;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedRwLock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How the calls of one Java client affect each other. */
class OwnCallsContractTest extends ContractHost {
  private record Reentrant(Supplier<Future<?>> enter, Supplier<Future<?>> leave, Supplier<Future<Boolean>> isHeld) {
  }

  private static List<Reentrant> reentrantLocks(SharedObjects objects, String name) {
    LockOperations rlock = objects.rlock("rlock-" + name);
    LockOperations condition = objects.condition("condition-" + name);
    SharedRwLock rwlock = objects.rwlock("rwlock-" + name);
    return List.of(new Reentrant(rlock::acquire, rlock::release, rlock::locked),
        new Reentrant(condition::lease, condition::release, condition::locked),
        new Reentrant(rwlock::acquireWrite, rwlock::releaseWrite, rwlock::writing));
  }

  private static Future<Object> inThread(Supplier<Future<?>> calls) {
    return Future.future(done -> new Thread(() -> calls.get().onComplete(done)).start());
  }

  private static Future<Object> on(ContextInternal context, Supplier<Future<?>> calls) {
    Promise<Object> done = Promise.promise();
    context.runOnContext(there -> calls.get().onComplete(done));
    return done.future();
  }

  @ParameterizedTest
  @EnumSource
  void aSecondThreadNeitherEntersNorReleasesThroughTheSameProxy(Entrance entrance) {
    for (Reentrant lock : reentrantLocks(connect(entrance), "threads-" + entrance)) {
      await(lock.enter.get());
      assertThat(failureOf(inThread(() -> lock.enter.get().eventually(lock.leave::get)))).isInstanceOf(NotOwner.class);
      assertThat(await(lock.isHeld.get())).isTrue();
      await(lock.enter.get());
      await(lock.leave.get());
      await(lock.leave.get());
      await(inThread(() -> lock.enter.get().compose(held -> lock.enter.get())));
    }
  }

  @ParameterizedTest
  @EnumSource
  void norDoesASecondRequestOnTheSameEventLoop(Entrance entrance) {
    ContextInternal loop = ((VertxInternal) vertx()).createEventLoopContext();
    for (Reentrant lock : reentrantLocks(connect(entrance), "requests-" + entrance)) {
      await(on(loop.duplicate(), () -> lock.enter.get().compose(held -> lock.isHeld.get())
          .compose(held -> lock.enter.get())));
      assertThat(failureOf(on(loop.duplicate(), lock.enter))).isInstanceOf(NotOwner.class);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aWorkersChainEntersAgainOnWhicheverThreadItRuns(Entrance entrance) {
    ContextInternal worker = ((VertxInternal) vertx()).createWorkerContext();
    for (Reentrant lock : reentrantLocks(connect(entrance), "worker-" + entrance)) {
      for (int level = 0; level < 5; level++) {
        await(on(worker, lock.enter));
      }
      assertThat(failureOf(on(worker.duplicate(), lock.enter))).isInstanceOf(NotOwner.class);
    }
  }

  @ParameterizedTest
  @EnumSource
  void readersShareAProxyButNoWriterJoinsThem(Entrance entrance) {
    SharedRwLock lock = connect(entrance).rwlock("readers-" + entrance);
    await(lock.acquireRead());
    await(inThread(lock::acquireRead));
    assertThat(failureOf(inThread(() -> lock.acquireWrite(Wait.none())))).isInstanceOf(NotOwner.class);
  }

  @ParameterizedTest
  @EnumSource
  void noCallOvertakesABatch(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    String name = "b-" + entrance;
    SharedCounter first = objects.counter("a-" + entrance);
    SharedCounter second = objects.counter(name);
    SharedCounter third = objects.counter("c-" + entrance);
    await(second.get());
    for (long round = 1; round <= 20; round++) {
      objects.together(calls -> List.of(calls.of(first).add(1), calls.of(second).add(1)).size());
      Future<?> typed = second.get();
      Future<?> byName = objects.call(name, "get").map(Object::toString);
      Future<List<Object>> next = objects.together(calls -> List.of(calls.of(second).get(), calls.of(third).add(1))
          .size());
      assertThat(List.of(await(typed), await(byName), await(next).get(0))).containsExactly(round, "" + round, round);
    }
  }
}
