package io.holdfast.types;

import io.holdfast.model.SharedType;
import io.holdfast.model.marks.OutsideTransactions;

/** A semaphore that never has more permits than it began with. */
@OutsideTransactions
@SharedType(value = "bounded_semaphore", python = "BoundedSemaphore", doc = "A semaphore that never has more permits "
    + "than at first: releasing more fails with ValueError. Options are those of semaphore. It differs from semaphore "
    + "only if owned is false, because owned permits can be released only by their holder.")
public interface SharedBoundedSemaphore extends SemaphoreOperations {
}
