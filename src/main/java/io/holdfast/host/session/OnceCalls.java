package io.holdfast.host.session;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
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

  private final TreeMap<Long, Future<Value>> answers = new TreeMap<>();

  /**
   * @param operation the name of the operation
   * @param floor the session has all answers below this number
   * @param mayHaveCopies see {@link Call#mayHaveCopies}
   * @param start runs a new call, and completes the promise with its answer
   */
  Future<Value> call(long callId, String operation, long floor, boolean mayHaveCopies,
      Consumer<Promise<Value>> start) {
    Promise<Value> mine = Promise.promise();
    synchronized (this) {
      answers.headMap(floor).clear();
      if (callId < floor) {
        throw new BadArguments("call " + callId + " did not run: it is below the floor " + floor
            + ", so its session has the answer already");
      }
      Future<Value> there = answers.get(callId);
      if (there != null) {
        return there;
      }
      if (answers.size() >= MOST_KEPT) {
        throw new Unavailable(operation + " did not run: the session has " + MOST_KEPT + " unacknowledged answers "
            + "of making and dropping objects, the limit; send a higher floor with the next call");
      }
      answers.put(callId, mine.future());
    }
    mine.future().onFailure(failed -> {
      if (!(failed instanceof Unknown || mayHaveCopies && failed instanceof NoSuchObject)) {
        forget(callId);
      }
    });
    start.accept(mine);
    return mine.future();
  }

  /** A call succeeded without a result, before this host was started or elected. */
  synchronized void restore(long callId) {
    answers.put(callId, Future.succeededFuture(Value.none()));
  }

  private synchronized void forget(long callId) {
    answers.remove(callId);
  }
}
