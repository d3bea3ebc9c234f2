package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.OutsideTransactions;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;

/**
 * A lock that many holders can read under at the same time, or one can write under.
 *
 * <p>It works as {@code java.util.concurrent.locks.ReentrantReadWriteLock} does in fair mode: reading and writing are
 * reentrant, and the writer may read too, so it becomes a reader by releasing the write. Unlike there, a reader can
 * become the writer while it is the only reader. While there are others, waiting for that fails, because the reader
 * would wait for itself.
 *
 * <p>Readers that read at the same time share one token, so none makes another's stale. Each writer's token is greater
 * than those of all earlier holders.
 */
@OutsideTransactions
@SharedType(value = "rwlock", doc = "A lock that many holders can read under at the same time, or one can write under. "
    + "Waiting callers get it in order of arrival: a reader that comes after a waiting writer waits behind it, so "
    + "writers do not starve. It is reentrant and belongs to one holder of one session; it is released when the "
    + "session ends. The writer may read too, and a reader that is the only holder may become the writer. At most "
    + "100,000 holders at the same time; one more fails with TooLarge.")
public interface SharedRwLock extends HoldOperations {

  @Operation("Acquires the lock for reading and holds it until it is released or the session ends. Waits while "
      + "somebody writes or a writer waits; a caller that holds the lock already gets it at once. Returns true once "
      + "acquired, false if the wait ends first. Fails with Denied for callers without a session.")
  Future<Boolean> acquireRead(Wait wait);

  @Operation("Acquires the lock for writing and holds it until it is released or the session ends. Waits while "
      + "somebody else holds it. Returns true once acquired, false if the wait ends first. A reader that is the only "
      + "holder becomes the writer at once and gets a new token. Fails with RuntimeError if the caller reads while "
      + "others do and wants to wait: it would wait for itself. Fails with Denied for callers without a session.")
  Future<Boolean> acquireWrite(Wait wait);

  @Operation("Acquires the lock for reading, as acquire_read does, for lease_ms: 1 ms to 30 days, or 0 for as long as "
      + "the session lives. The host releases everything the caller holds when the lease runs out, unless it is "
      + "renewed. Returns the fencing token, the lease, and how long the call waited, in ms; null if the wait ends "
      + "first. Count the lease from when you sent the call, plus waited_ms.")
  Future<Optional<Grant>> leaseRead(@Default("30000") long leaseMs, Wait wait);

  @Operation("Acquires the lock for writing, as acquire_write does, for lease_ms. Lease and result are those of "
      + "lease_read.")
  Future<Optional<Grant>> leaseWrite(@Default("30000") long leaseMs, Wait wait);

  @Operation(value = "Releases one level of reading. Fails with NotOwner if the caller does not read or has lost the "
      + "lock.", shrinks = true)
  Future<Void> releaseRead();

  @Operation(value = "Releases one level of writing. Fails with NotOwner if the caller does not write or has lost the "
      + "lock.", shrinks = true)
  Future<Void> releaseWrite();

  @Operation("Turns one level of writing into one of reading, in one step: no other writer can come between. The token "
      + "stays the same. Fails with NotOwner if the caller does not write or has lost the lock.")
  Future<Void> downgrade();

  @Operation(value = "Returns how many holders read.", reads = true)
  Future<Integer> readers();

  @Operation(value = "Returns true if somebody writes.", reads = true)
  Future<Boolean> writing();

  /** Acquires the lock for reading, waiting as long as it takes. */
  default Future<Boolean> acquireRead() {
    return acquireRead(Wait.forever());
  }

  /** Acquires the lock for writing, waiting as long as it takes. */
  default Future<Boolean> acquireWrite() {
    return acquireWrite(Wait.forever());
  }

  /** As {@link #leaseRead(long, Wait)}. */
  default Future<Optional<Grant>> leaseRead(Duration lease, Wait wait) {
    return leaseRead(lease.toMillis(), wait);
  }

  /** As {@link #leaseWrite(long, Wait)}. */
  default Future<Optional<Grant>> leaseWrite(Duration lease, Wait wait) {
    return leaseWrite(lease.toMillis(), wait);
  }
}
