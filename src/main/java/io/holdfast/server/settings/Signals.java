package io.holdfast.server.settings;

import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/** The signals that a command can take. They are passed in, so that several commands can run in one JVM. */
@ApiStatus.Internal
public interface Signals {
  /** Runs the action on SIGTERM or Ctrl-C. A process exits with 0 a few seconds later, whatever the action does. */
  default void onStop(Runnable action) {
    onStop(action, () -> 0);
  }

  /** The same, for an action that needs more time. That time may grow while the action runs. */
  void onStop(Runnable action, LongSupplier extraMs);

  /** Runs the action on each SIGTERM or Ctrl-C, which then has no other effect. */
  void onEachStop(Runnable action);

  /** Runs the action on each SIGHUP, which then does not end the process. Windows has no such signal. */
  void onHangUp(Runnable action);
}
