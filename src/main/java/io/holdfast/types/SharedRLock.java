package io.holdfast.types;

import io.holdfast.model.SharedType;
import io.holdfast.model.marks.OutsideTransactions;

/**
 * A lock that its holder may acquire again. The holder is the proxy, which refuses a second thread or Vert.x context
 * while the first has the lock. Threads can share {@code objects.blocking().lock(name)}.
 */
@OutsideTransactions
@SharedType(value = "rlock", python = "RLock", doc = "A reentrant lock: its holder can acquire it again, and has it "
    + "until it has released it as often. Waiting callers get it in order of arrival. It belongs to one holder of one "
    + "session. Option: owned. If true, it is released when the session ends, and its hold has a fencing token, and a "
    + "lease if wanted; of the leases of several levels the one that ends last counts. If false, the lock works as "
    + "CPython's: it has no token and no lease, and stays locked when its holder is gone. It has any number of named "
    + "conditions.")
public interface SharedRLock extends LockOperations {
}
