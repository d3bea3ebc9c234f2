package io.holdfast.client;

import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.CallTerms;
import io.holdfast.client.call.ClientCall;
import io.holdfast.client.call.TakingCall;
import io.holdfast.client.call.Takings;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.Wait;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The attempts of a condition's {@code await}. The call is never cancelled, or a program that returns to its Future
 * could have missed the signal. An answer that nobody wants passes its signal on and releases the lock. A later attempt
 * then only acquires the lock again.
 */
final class ConditionWait implements TakingCall.Attempts {
  private final CallMaker calls;
  private final ObjectProxy lock;
  private final Caller holder;
  private final TakingCall.Attempts await;
  private final long leaseMs;
  private volatile int levels;
  private volatile Boolean wasSignalled; // null until the lock has gone back

  ConditionWait(CallMaker calls, ObjectProxy lock, Caller holder, TakingCall.Attempts await) {
    this.calls = calls;
    this.lock = lock;
    this.holder = holder;
    this.await = await;
    leaseMs = lock.hold().leaseMs();
    int counted = lock.hold().layDown();
    levels = lock.model().name().equals("lock") ? 1 : Math.max(1, counted);
  }

  @Override
  public Future<Object> send(Object[] arguments, CallTerms terms) {
    Supplier<Future<Object>> attempt = () -> wasSignalled == null ? await.send(arguments, terms) : acquireAgain(terms);
    return lock.hold().await(terms.taker(), attempt).map(result -> {
      lock.hold().resumed(levels, leaseMs);
      return result;
    });
  }

  private Future<Object> acquireAgain(CallTerms terms) {
    Future<Object> held = leaseMs == 0 ? call(holder, "acquire", Arguments.none(), terms)
        : call(holder, "lease", Arguments.positional(Value.of(leaseMs)), terms);
    for (int level = 1; level < levels; level++) {
      held = held.compose(outer -> call(holder, "acquire", Arguments.none(), CallTerms.OFF_CONTEXT));
    }
    return held.map(all -> wasSignalled);
  }

  /** Sends all calls at once, so that none comes after the program's next {@code acquire}. */
  @Override
  public Future<Boolean> giveBack(Takings takings, CallMaker maker, ClientCall call, Value result) {
    if (takings != Takings.SIGNAL) {
      return takings.giveBack(calls, call, result);
    }
    wasSignalled = result.truth();
    if (!calls.isSessionOf(call)) {
      return Future.succeededFuture(true);
    }
    if (wasSignalled) {
      Arguments one = Arguments.positional(Value.of(1), call.arguments().value(1));
      calls.followUp(call, "signal", one).onFailure(notHeld -> signalAsAnother(one));
    }
    List<Future<Object>> releases = Stream.generate(() -> calls.followUp(call, "release", Arguments.none()))
        .limit(levels).toList();
    return Future.join(releases).otherwiseEmpty().map(all -> {
      levels = (int) Math.max(1, releases.stream().filter(Future::succeeded).count());
      return true;
    });
  }

  /** The program's own release after its timeout has ended the hold first. */
  private void signalAsAnother(Arguments signal) {
    Caller other = new Caller(holder.session(), holder.holder() + ".signal", Call.NOT_REPEATED, 0);
    call(other, "acquire", Arguments.none(), CallTerms.OFF_CONTEXT).onSuccess(held ->
        call(other, "signal", signal, CallTerms.OFF_CONTEXT)
            .eventually(() -> call(other, "release", Arguments.none(), CallTerms.OFF_CONTEXT)));
  }

  private Future<Object> call(Caller as, String operation, Arguments arguments, CallTerms terms) {
    return calls.call(lock.reference(), lock.model().name(), operation, arguments, as, terms, Wait.forever(),
        operation.equals("release"), null);
  }
}
