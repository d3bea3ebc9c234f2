package io.holdfast.cli.terminal;

import org.jetbrains.annotations.ApiStatus;

/** The host cannot be reached or refuses this client. The message is one line and says what to do. */
@ApiStatus.Internal
public final class NoConnection extends RuntimeException {
  private static final long serialVersionUID = 1;

  public NoConnection(String message) {
    super(message, null, false, false);
  }
}
