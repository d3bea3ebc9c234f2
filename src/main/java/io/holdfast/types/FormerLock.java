package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.FormerArguments;
import io.vertx.core.Future;
import java.util.Optional;

/** What locks and conditions had in version 0.1, for programs that use it. New programs use {@link LockOperations}. */
public interface FormerLock {
  private LockOperations lock() {
    return (LockOperations) this;
  }

  /** @deprecated Use {@link LockOperations#acquire(Wait)}, or {@link LockOperations#lease(long, Wait)} for a lease. */
  @Deprecated
  @FormerArguments
  default Future<Boolean> acquire(Wait wait, @Default("0") long leaseMs) {
    return leaseMs == 0 ? lock().acquire(wait) : lock().lease(leaseMs, wait).map(Optional::isPresent);
  }

  /** @deprecated Use {@link LockOperations#await(Wait, String)}. */
  @Deprecated
  default Future<Boolean> wait(Wait wait, String condition) {
    return lock().await(wait, condition);
  }

  /** @deprecated Use {@link LockOperations#await(Wait)}. */
  @Deprecated
  default Future<Boolean> wait(Wait wait) {
    return lock().await(wait);
  }

  /** @deprecated Use {@link LockOperations#signal(long, String)}. */
  @Deprecated
  default Future<Void> notify(long n, String condition) {
    return lock().signal(n, condition);
  }

  /** @deprecated Use {@link LockOperations#signal(long)}. */
  @Deprecated
  default Future<Void> notify(long n) {
    return lock().signal(n);
  }

  /** @deprecated Use {@link LockOperations#signalAll(String)}. */
  @Deprecated
  default Future<Void> notifyAll(String condition) {
    return lock().signalAll(condition);
  }
}
