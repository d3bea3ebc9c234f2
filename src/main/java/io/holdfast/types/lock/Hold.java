package io.holdfast.types.lock;

import io.holdfast.object.Holder;

/**
 * What one holder holds of an object.
 *
 * @param id unique in the object
 * @param token the fencing token; 0 if the object has no tokens
 * @param leaseMs 0 for as long as the session lives
 * @param shares levels of a lock, permits of a semaphore, levels of reading of a read-write lock
 * @param writes levels of writing of a read-write lock
 * @param sinceMs when it began, on the clock of the host; not state: after a restart it begins with the host
 */
record Hold(long id, Holder holder, long token, long leaseMs, long shares, long writes, long sinceMs) {
  /** After acquiring again or renewing. The longer lease stays, because somebody may rely on it. */
  Hold withLease(long ms) {
    return new Hold(id, holder, token, leaseMs == 0 || ms == 0 ? 0 : Math.max(leaseMs, ms), shares, writes,
        sinceMs);
  }

  Hold withShares(long number) {
    return new Hold(id, holder, token, leaseMs, number, writes, sinceMs);
  }

  Hold withWrites(long number) {
    return new Hold(id, holder, token, leaseMs, shares, number, sinceMs);
  }

  Hold withToken(long other) {
    return new Hold(id, holder, other, leaseMs, shares, writes, sinceMs);
  }
}
