package io.holdfast.host.session;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Remembers the calls of one session that make or drop objects, because no object can remember these. A repeat gets the
 * first answer, or waits for it. A failed call had no effect and may run again, unless it failed with {@code Unknown}.
 * Thread-safe.
 */
final class OnceCalls {
  /** The most answers kept for a session that does not confirm them. */
  static final int MOST_KEPT = 10_000;

  /** @param run the call that gives the answer */
  private record Answer(Future<Value> future, Call run) {
  }

  private final TreeMap<Long, Answer> answers = new TreeMap<>();

  /**
   * @param floor the session has all answers below this number
   * @param route runs a call in place of a new one
   */
  Future<Value> call(Call call, long floor, Consumer<Call> route) {
    long callId = call.caller().callId();
    PromisedCall run;
    synchronized (this) {
      answers.headMap(floor).clear();
      if (callId < floor) {
        throw new BadArguments("call " + callId + " did not run: it is below the floor " + floor
            + ", so its session has the answer already");
      }
      Answer there = answers.get(callId);
      if (there != null && there.run != call) { // else it has come back from a leader that is lost, and must go on
        return there.future;
      }
      if (there == null && answers.size() >= MOST_KEPT) {
        throw new Unavailable(call.operation() + " did not run: the session has " + MOST_KEPT + " unacknowledged "
            + "answers of making and dropping objects, the limit; send a higher floor with the next call");
      }
      run = PromisedCall.inPlaceOf(call, call.data());
      answers.put(callId, new Answer(run.answer(), run));
    }
    run.answer().onFailure(failed -> {
      if (!(failed instanceof Unknown || call.mayHaveCopies() && failed instanceof NoSuchObject)) {
        forget(callId);
      }
    });
    route.accept(run);
    return run.answer();
  }

  private synchronized void forget(long callId) {
    answers.remove(callId);
  }
}
