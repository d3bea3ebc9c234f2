package io.holdfast.wire;

import org.jetbrains.annotations.ApiStatus;

/** A frame or message has a length that is not allowed. What follows cannot be trusted, so the connection must end. */
@ApiStatus.Internal
public final class BadLength extends RuntimeException {
  public BadLength(String message) {
    super(message, null, false, false);
  }
}
