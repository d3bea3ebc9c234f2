package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.FormerArguments;
import io.vertx.core.Future;
import java.util.Optional;

/** What semaphores had in version 0.1, for programs that use it. New programs use {@link SemaphoreOperations}. */
public interface FormerSemaphore {

  /**
   * @deprecated Use {@link SemaphoreOperations#acquire(long, Wait)}, or
   *     {@link SemaphoreOperations#lease(long, long, Wait)} for a lease.
   */
  @Deprecated
  @FormerArguments
  default Future<Boolean> acquire(@Default("1") long permits, Wait wait, @Default("0") long leaseMs) {
    SemaphoreOperations semaphore = (SemaphoreOperations) this;
    return leaseMs == 0 ? semaphore.acquire(permits, wait)
        : semaphore.lease(permits, leaseMs, wait).map(Optional::isPresent);
  }
}
