package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.FormerArguments;
import io.vertx.core.Future;
import java.util.Optional;

/** What read-write locks had in version 0.1, for programs that use it. New programs use {@link SharedRwLock}. */
public interface FormerRwLock {
  private SharedRwLock lock() {
    return (SharedRwLock) this;
  }

  /** @deprecated Use {@link SharedRwLock#acquireRead(Wait)}, or {@link SharedRwLock#leaseRead} for a lease. */
  @Deprecated
  @FormerArguments
  default Future<Boolean> acquireRead(Wait wait, @Default("0") long leaseMs) {
    return leaseMs == 0 ? lock().acquireRead(wait) : lock().leaseRead(leaseMs, wait).map(Optional::isPresent);
  }

  /** @deprecated Use {@link SharedRwLock#acquireWrite(Wait)}, or {@link SharedRwLock#leaseWrite} for a lease. */
  @Deprecated
  @FormerArguments
  default Future<Boolean> acquireWrite(Wait wait, @Default("0") long leaseMs) {
    return leaseMs == 0 ? lock().acquireWrite(wait) : lock().leaseWrite(leaseMs, wait).map(Optional::isPresent);
  }
}
