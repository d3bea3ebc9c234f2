package io.holdfast.journal.format;

import org.jetbrains.annotations.ApiStatus;

/** A stored record cannot be read. The message says what is wrong with it. */
@ApiStatus.Internal
public sealed class MalformedRecord extends RuntimeException {
  private static final long serialVersionUID = 1;

  public MalformedRecord(String message) {
    super(message);
  }

  public MalformedRecord(String message, Throwable cause) {
    super(message, cause);
  }

  /** The entry is intact, but a later version has written it. */
  public static final class LaterProtocol extends MalformedRecord {
    private static final long serialVersionUID = 1;

    LaterProtocol(String message) {
      super(message);
    }
  }
}
