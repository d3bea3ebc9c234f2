package io.holdfast.journal.format;

import org.jetbrains.annotations.ApiStatus;

/** A stored record cannot be read. The message says what is wrong with it. */
@ApiStatus.Internal
public final class MalformedRecord extends RuntimeException {
  private static final long serialVersionUID = 1;

  public MalformedRecord(String message) {
    super(message);
  }

  public MalformedRecord(String message, Throwable cause) {
    super(message, cause);
  }
}
