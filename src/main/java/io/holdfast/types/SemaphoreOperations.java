package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.Wait;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;

/**
 * What both kinds of semaphore have in common. All permits of one holder are one hold, with one token and one lease.
 * The tokens of a semaphore with one permit fence as those of a lock do. With more permits several holders act at the
 * same time, and a guard accepts only the one with the latest token.
 */
public interface SemaphoreOperations extends HoldOperations {

  @Operation(value = "Acquires permits, all of them or none, and holds them until they are released or the session "
      + "ends. Waits while there are too few. Returns true once acquired, false if the wait ends first. Fails with "
      + "ValueError for fewer than 1 permit. Unless owned=false, fails with BadArguments for more permits than the "
      + "semaphore has in all, and with Denied for callers without a session.", python = {"acquire", "__enter__"})
  Future<Boolean> acquire(@Default("1") long permits, Wait wait);

  @Operation("Acquires permits for lease_ms: 1 ms to 30 days, or 0 for as long as the session lives. The host takes "
      + "all permits of the caller back when the lease runs out, unless it is renewed. Waits while there are too few. "
      + "Returns the fencing token, the lease, and how long the call waited, in ms; null if the wait ends first. Count "
      + "the lease from when you sent the call, plus waited_ms. Fails as acquire does, and with BadArguments if "
      + "owned=false.")
  Future<Optional<Grant>> lease(@Default("1") long permits, @Default("30000") long leaseMs, Wait wait);

  @Operation(value = "Releases permits. Fails with ValueError for fewer than 1, with NotOwner for more than the caller "
      + "holds; then none is released. If owned=false anybody may release any number: fails with OverflowError above "
      + "64 bits, and a bounded semaphore fails with ValueError above its initial number.",
      python = {"release", "__exit__"}, shrinks = true)
  Future<Void> release(@Default("1") long permits);

  @Operation(value = "Returns how many permits are free.", reads = true)
  Future<Long> available();

  /** Acquires one permit, waiting as long as it takes. */
  default Future<Boolean> acquire() {
    return acquire(1, Wait.forever());
  }

  /** Acquires one permit. */
  default Future<Boolean> acquire(Wait wait) {
    return acquire(1, wait);
  }

  /** Acquires one permit for {@link #DEFAULT_LEASE_MS}, waiting as long as it takes. */
  default Future<Grant> lease() {
    return lease(1, DEFAULT_LEASE_MS, Wait.forever()).map(Optional::orElseThrow);
  }

  /** Releases one permit. */
  default Future<Void> release() {
    return release(1);
  }

  /** As {@link #lease(long, long, Wait)}. */
  default Future<Optional<Grant>> lease(long permits, Duration lease, Wait wait) {
    return lease(permits, lease.toMillis(), wait);
  }
}
