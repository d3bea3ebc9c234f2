package io.holdfast.value;

import org.jetbrains.annotations.ApiStatus;

/** What is wrong with JSON that somebody has written, in one sentence: where, what, and what to do. */
@ApiStatus.Internal
public final class BadJson extends RuntimeException {
  private static final long serialVersionUID = 1;

  BadJson(String message) {
    super(message, null, false, false);
  }
}
