package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.Wait;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * What a lock, a reentrant lock and a condition have in common: holding the lock, and waiting for its conditions. A
 * lock has any number of conditions, told apart by name; Python's condition is the one without a name.
 *
 * <p>The names {@code await}, {@code signal} and {@code signalAll} are those of {@code java.util.concurrent}. Python
 * programs call the same operations {@code wait}, {@code notify} and {@code notify_all}.
 */
public interface LockOperations extends HoldOperations {
  /** The longest name of a condition, in characters. */
  int LONGEST_CONDITION = 100;

  @Operation(value = "Acquires the lock and holds it until it is released or the session ends. Waits while somebody "
      + "else holds it. Returns true once acquired, false if the wait ends first. Fails with Denied for callers "
      + "without a session, unless owned=false.", python = {"acquire", "acquire_lock", "__enter__"})
  Future<Boolean> acquire(Wait wait);

  @Operation("Acquires the lock for lease_ms: 1 ms to 30 days, or 0 for as long as the session lives. The host "
      + "releases it when the lease runs out, unless it is renewed. Waits while somebody else holds it. Returns the "
      + "fencing token, the lease, and how long the call waited, in ms; null if the wait ends first. Count the lease "
      + "from when you sent the call, plus waited_ms. Fails with Denied for callers without a session, BadArguments if "
      + "owned=false.")
  Future<Optional<Grant>> lease(@Default("30000") long leaseMs, Wait wait);

  @Operation(value = "Releases the lock; the caller that has waited longest gets it at once. Fails with NotOwner if "
      + "the caller does not hold it or has lost it, with RuntimeError if owned=false and it is not locked.",
      python = {"release", "release_lock", "__exit__"}, shrinks = true)
  Future<Void> release();

  @Operation(value = "Returns true if somebody holds the lock.", reads = true, python = {"locked", "locked_lock"})
  Future<Boolean> locked();

  @Operation(value = "Releases the lock completely, waits for a signal, and acquires the lock again as often as it was "
      + "held before. Returns true after a signal, false if the wait ends first; both only once the caller has the "
      + "lock again, which can take longer than the wait. The token is then a new one and the lease starts again in "
      + "full; renew returns both. A call that is cancelled or times out returns without the lock and passes its "
      + "signal on. Fails with NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock.",
      python = "wait", formerly = "wait")
  Future<Boolean> await(Wait wait, @Default("\"\"") String condition);

  @Operation(value = "Wakes up to n callers that wait for the condition, the longest waiting first. Each goes on once "
      + "it has the lock. Fails with NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock.",
      python = "notify", formerly = "notify")
  Future<Void> signal(@Default("1") long n, @Default("\"\"") String condition);

  @Operation(value = "Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if "
      + "owned=false, when the caller does not hold the lock.", python = {"notify_all", "notifyAll"},
      formerly = "notify_all")
  Future<Void> signalAll(@Default("\"\"") String condition);

  /** Acquires the lock, waiting as long as it takes. */
  default Future<Boolean> acquire() {
    return acquire(Wait.forever());
  }

  /** Acquires the lock for {@link #DEFAULT_LEASE_MS}, waiting as long as it takes. */
  default Future<Grant> lease() {
    return lease(DEFAULT_LEASE_MS, Wait.forever()).map(Optional::orElseThrow);
  }

  /** Waits for the condition without a name, as long as it takes. */
  default Future<Boolean> await() {
    return await(Wait.forever());
  }

  /** Waits for the condition without a name. */
  default Future<Boolean> await(Wait wait) {
    return await(wait, "");
  }

  /** Wakes the caller that has waited longest for the condition without a name. */
  default Future<Void> signal() {
    return signal(1);
  }

  /** Wakes up to {@code n} callers that wait for the condition without a name. */
  default Future<Void> signal(long n) {
    return signal(n, "");
  }

  /** Wakes all callers that wait for the condition without a name. */
  default Future<Void> signalAll() {
    return signalAll("");
  }

  /**
   * Waits until a predicate is true. Calls it while the caller holds the lock: at once, and after each signal.
   *
   * @param wait the limit for all of it, measured on this process's clock
   * @return the predicate's last result: false if the wait ended first
   */
  default Future<Boolean> waitFor(Supplier<Future<Boolean>> predicate, Wait wait, String condition) {
    return waitFor(predicate, wait, condition, System.nanoTime());
  }

  private Future<Boolean> waitFor(Supplier<Future<Boolean>> predicate, Wait wait, String condition, long beganNanos) {
    return predicate.get().compose(holds -> {
      long passedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
      Wait left = wait.isForever() ? wait : Wait.ofMillis(Math.max(0, wait.millis() - passedMs));
      return holds || left.isNone() ? Future.succeededFuture(holds)
          : await(left, condition).compose(notified -> waitFor(predicate, wait, condition, beganNanos));
    });
  }

  /** As above, for the condition without a name. */
  default Future<Boolean> waitFor(Supplier<Future<Boolean>> predicate, Wait wait) {
    return waitFor(predicate, wait, "");
  }

  /** As {@link #lease(long, Wait)}. */
  default Future<Optional<Grant>> lease(Duration lease, Wait wait) {
    return lease(lease.toMillis(), wait);
  }
}
