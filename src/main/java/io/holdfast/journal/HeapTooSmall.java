package io.holdfast.journal;

import org.jetbrains.annotations.ApiStatus;

/** The journal is sound, but its data does not fit into the heap. The message says how much is needed. */
@ApiStatus.Internal
public final class HeapTooSmall extends RuntimeException {
  private static final long serialVersionUID = 1;

  public HeapTooSmall(String message) {
    super(message, null, false, false);
  }
}
