package io.holdfast.pickle;

import org.jetbrains.annotations.ApiStatus;

/** Thrown when bytes are not a pickle, or one that is refused. The message says what was found and what is allowed. */
@ApiStatus.Internal
public final class MalformedPickle extends RuntimeException {
  private static final long serialVersionUID = 1;

  public MalformedPickle(String message) {
    super(message, null, false, false);
  }
}
