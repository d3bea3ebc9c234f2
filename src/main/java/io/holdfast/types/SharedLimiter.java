package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.OutsideTransactions;
import io.vertx.core.Future;

/** Limits how often all callers together do something. */
@OutsideTransactions
@SharedType(value = "limiter", doc = "Limits how often all callers together do something: however a window of per_ms "
    + "milliseconds is placed, at most limit permits are given in it. Options: limit, 1 to 1,000,000,000, and per_ms, "
    + "1 ms to 30 days. Nobody gives a permit back: it counts for per_ms and up to one hundredth longer, also through "
    + "restarts of the host. Waiting callers are served in order of arrival.")
public interface SharedLimiter {

  /**
   * The answer of {@link #tryAcquire}.
   *
   * @param acquired whether the caller has the permits
   * @param retryAfterMs 0 if it has
   */
  record Attempt(boolean acquired, long retryAfterMs) {
  }

  @Operation("Takes permits, all or none. Waits until there are enough. Returns true, or false if the wait ends first. "
      + "Fails with BadArguments for more permits than limit.")
  Future<Boolean> acquire(@Default("1") long permits, Wait wait);

  @Operation("Takes permits without waiting, all or none. Returns whether they were acquired, and if not, after how "
      + "many milliseconds there may be enough. Callers that wait in acquire come first.")
  Future<Attempt> tryAcquire(@Default("1") long permits);

  @Operation(value = "Returns how many permits there are now.", reads = true)
  Future<Long> available();

  /** Takes one permit, waiting as long as it takes. */
  default Future<Boolean> acquire() {
    return acquire(1, Wait.forever());
  }

  /** Takes one permit if there is one. */
  default Future<Attempt> tryAcquire() {
    return tryAcquire(1);
  }
}
