package io.holdfast.types;

import io.holdfast.model.SharedType;
import io.holdfast.model.marks.OutsideTransactions;

/** A number of permits that callers take and give back. */
@OutsideTransactions
@SharedType(value = "semaphore", python = "Semaphore", doc = "A number of permits that callers acquire and release. "
    + "Waiting callers are served in order of arrival: one that needs more permits than there are holds up those "
    + "behind it, so it gets them in the end. Options: value, how many permits there are at first; owned. If owned is "
    + "true, permits belong to one holder of one session: only that holder can release them, and they are released "
    + "when the session ends. The permits of a holder have one fencing token, and a lease if wanted; of several leases "
    + "the one that ends last counts. At most 100,000 holders at the same time; one more fails with TooLarge. If owned "
    + "is false, the semaphore works as CPython's: anybody can release permits, even more than were acquired, and none "
    + "come back from sessions that end.")
public interface SharedSemaphore extends SemaphoreOperations {
}
