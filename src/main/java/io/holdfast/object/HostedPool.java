package io.holdfast.object;

import io.holdfast.model.Arguments;
import io.holdfast.model.Names;
import io.holdfast.model.Origin;
import io.holdfast.model.Wait;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Gives a pool its {@link PoolHost}, which the types of users must not have.
 *
 * @param <F> the type of its facts
 */
@ApiStatus.Internal
public abstract class HostedPool<F> extends SharedObject<F> {
  /** The operation that has led to the running call; null for none. */
  protected final Origin originOfCall() {
    return turn().current().origin();
  }

  /** An argument of the running call as it was sent, with the keys that its parameter's record does not have. */
  protected final Value argumentOfCall(int position, String name) {
    Arguments given = turn().current().arguments();
    return IntStream.range(0, given.size())
        .filter(i -> given.name(i) == null ? i == position : name.equals(given.name(i)))
        .mapToObj(given::value).findFirst().orElse(Value.none());
  }

  /** Parks the caller until the host has done something. Other calls run meanwhile. */
  protected final <T, R> Future<R> awaitHost(Function<PoolHost, Future<T>> request,
      Function<AsyncResult<T>, R> result) {
    ObjectEnvironment host = turn().live().host;
    Promise<T> done = Promise.promise();
    WaitLine line = openOnLook();
    Future<R> answer = line.park(Wait.forever(), done.future()::isComplete, () -> null,
        () -> result.apply(done.future()), () -> { });
    host.run(() -> Future.succeededFuture().compose(now -> request.apply(host.client().poolHost()))
        .onComplete(outcome -> host.run(() -> turn().next(() -> {
          done.handle(outcome);
          line.look();
        }))));
    return answer;
  }

  /** Runs the body in a turn of its own. Callable from any thread. */
  protected final <T> Future<T> inLaterTurn(Supplier<T> body) {
    ObjectEnvironment host = turn().live().host;
    return Future.future(done -> host.run(() -> turn().next(() -> Future.succeededFuture().map(now -> body.get())
        .onComplete(outcome -> host.run(() -> done.handle(outcome))))));
  }

  /** See {@link PoolHost#isRollingBack}. */
  protected final boolean isRollingBack(String type) {
    return runsActors() && turn().live().host.client().poolHost().isRollingBack(type);
  }

  /** Throws if the host would keep actors of this type in memory, although its program has not said so. */
  protected final void checkStorage(String type) {
    if (runsActors()) {
      turn().live().host.checkStorage(type);
    }
  }

  /** See {@link PoolHost#pausesTask}. */
  protected final boolean pausesTask(String type, String function) {
    return runsActors() && turn().live().host.client().poolHost().pausesTask(type, function);
  }

  /** Whether this is the pool that runs the actors of the host. */
  protected final boolean runsActors() {
    return turn().live().name.equals(Names.WORKERS);
  }
}
