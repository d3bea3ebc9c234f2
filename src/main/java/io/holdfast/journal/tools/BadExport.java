package io.holdfast.journal.tools;

import org.jetbrains.annotations.ApiStatus;

/** An export cannot be imported. The message names the line and what is allowed there. */
@ApiStatus.Internal
public final class BadExport extends RuntimeException {
  private static final long serialVersionUID = 1;

  public BadExport(long line, String why) {
    super("line " + line + ": " + why);
  }
}
