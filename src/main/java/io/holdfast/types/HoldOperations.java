package io.holdfast.types;

import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.Wait;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * What the holder of a lock, of permits or of a read-write lock does with its hold. A hold belongs to one holder of one
 * session; each Java proxy is a holder of its own, however many threads share it. The locks of
 * {@code objects.blocking()} belong to threads.
 *
 * <p>A hold without a lease lasts until it is released or its session ends. A hold with a lease also ends when the
 * lease runs out; it can be renewed any number of times. Acquiring again and renewing never shorten a hold: the lease
 * that ends last counts.
 *
 * <p>The host measures leases on its own clock, from when it gives or renews a hold. The Java client measures them from
 * when it sent the call, and 1 % and up to 100 ms shorter, because clocks drift and timers are late. So {@link
 * #whenEnded(Grant)} completes before anybody else can have the lock, even if the network is silent. A host that takes
 * over an object starts all leases again, in full.
 */
public interface HoldOperations {
  /** The default lease of {@code lease} and {@code renew}, in milliseconds. */
  long DEFAULT_LEASE_MS = 30_000;

  /** The longest lease, in milliseconds: 30 days. */
  long LONGEST_LEASE_MS = 30L * 24 * 60 * 60 * 1000;

  /** How many holders one object can have at the same time: readers, or owners of permits. */
  int MOST_HOLDERS = 100_000;

  /** How many lost holds an object remembers, to say how they ended. */
  int LOST_REMEMBERED = 16;

  @Operation("Extends the caller's hold to lease_ms from now: 1 ms to 30 days, or 0 for as long as the session lives. "
      + "Never shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller "
      + "holds nothing; the message says how a hold was lost.")
  Future<Grant> renew(@Default("30000") long leaseMs);

  @Operation(value = "Returns the fencing token of the caller's hold, or null if it holds nothing.", reads = true)
  Future<Optional<Long>> token();

  @Operation(value = "Waits until the hold with this token has ended. Returns how it ended: released, expired (the "
      + "lease ran out) or session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; "
      + "an older one counts as released.", reads = true)
  Future<Optional<HoldEnd>> lost(long token, Wait wait);

  /** Extends the caller's hold to {@link #DEFAULT_LEASE_MS} from now. */
  default Future<Grant> renew() {
    return renew(DEFAULT_LEASE_MS);
  }

  /**
   * Completes when the hold has ended, or may have ended because the host is silent. Fails if the lock itself is gone,
   * so prefer {@link #whenEnded(Grant)}, which never fails.
   */
  default Future<HoldEnd> lost(Grant grant) {
    return lost(grant.token(), Wait.forever()).map(Optional::orElseThrow);
  }

  /**
   * Completes as soon as you may not have the hold any more, whatever the cause, and never fails: {@code
   * lock.whenEnded(grant).onSuccess(how -> stopWork())}. Release the lock afterwards, in case you still have it.
   *
   * @return "released", "expired", "session_ended", "dropped" if the lock itself is gone, as when its node has died, or
   *     "unknown" if the host could not be asked
   */
  default Future<String> whenEnded(Grant grant) {
    return whenEnded(grant.token());
  }

  /** As {@link #whenEnded(Grant)}, for the hold with this token. */
  default Future<String> whenEnded(long token) {
    return lost(token, Wait.forever()).map(how -> how.orElseThrow().name().toLowerCase(Locale.ROOT))
        .otherwise(why -> why instanceof ObjectGone || why instanceof NoSuchObject ? "dropped" : "unknown");
  }

  /** As {@link #renew(long)}. */
  default Future<Grant> renew(Duration lease) {
    return renew(lease.toMillis());
  }
}
