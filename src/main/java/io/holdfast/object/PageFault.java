package io.holdfast.object;

import io.vertx.core.Future;

/** An operation has to wait for the disk. It has changed nothing, and runs again from its beginning. */
final class PageFault extends RuntimeException {
  /** Completes on any thread. If it fails, so does the call, with that error. */
  final transient Future<?> over;

  PageFault(Future<?> over) {
    super("an operation has needed the disk after it had committed a fact", null, false, false);
    this.over = over;
  }
}
