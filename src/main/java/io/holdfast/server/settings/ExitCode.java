package io.holdfast.server.settings;

import org.jetbrains.annotations.ApiStatus;

/** The exit codes of all commands, as {@code docs/commands.md} documents them. */
@ApiStatus.Internal
public final class ExitCode {
  public static final int OK = 0;
  /** The call failed, or the demo's answers are wrong. */
  public static final int FAILED = 1;
  /** Bad usage or configuration, explained in one line on standard error. */
  public static final int USAGE = 2;
  /** The host cannot be reached or refuses this client. */
  public static final int NO_CONNECTION = 3;

  private ExitCode() {
  }
}
