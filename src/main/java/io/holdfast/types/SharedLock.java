package io.holdfast.types;

import io.holdfast.model.SharedType;
import io.holdfast.model.marks.OutsideTransactions;

/** A lock that one holder has at a time. */
@OutsideTransactions
@SharedType(value = "lock", python = "Lock", doc = "A lock that one holder has at a time; waiting callers get it in "
    + "order of arrival. It is not reentrant: a holder that acquires it again waits for itself. Option: owned. If "
    + "true, the lock belongs to one holder of one session: only that holder can release it, and it is released when "
    + "the session ends. Its hold has a fencing token, and a lease if wanted. If false, the lock works as CPython's: "
    + "anybody can release it, and it stays locked when its holder is gone. It has any number of named conditions.")
public interface SharedLock extends LockOperations {
}
