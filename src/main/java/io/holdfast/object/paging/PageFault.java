package io.holdfast.object.paging;

import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/** An operation has to wait for the disk. It has changed nothing, and runs again from its beginning. */
@ApiStatus.Internal
public final class PageFault extends RuntimeException {
  /** Completes on any thread. If it fails, so does the call, with that error. */
  public final transient Future<?> over;

  public PageFault(Future<?> over) {
    super("an operation has needed the disk after it had committed a fact", null, false, false);
    this.over = over;
  }
}
