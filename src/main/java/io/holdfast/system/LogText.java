package io.holdfast.system;

import org.jetbrains.annotations.ApiStatus;

/** Makes users' text safe for a log. */
@ApiStatus.Internal
public final class LogText {
  private LogText() {
  }

  /** Replaces the characters that could begin a line of their own, or control a terminal. */
  public static String oneLine(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
  }
}
