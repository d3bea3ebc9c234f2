package io.holdfast.types;

import io.holdfast.model.SharedType;
import io.holdfast.model.marks.OutsideTransactions;

/** A condition with a lock of its own. */
@OutsideTransactions
@SharedType(value = "condition", python = "Condition", doc = "A condition with a reentrant lock of its own, as "
    + "Python's Condition(). Acquire it, then await a signal from somebody else who has acquired it. It is an rlock "
    + "under another name, with the same options. A lock and an rlock have named conditions too.")
public interface SharedCondition extends LockOperations {
}
