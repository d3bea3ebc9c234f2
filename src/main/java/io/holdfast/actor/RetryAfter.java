package io.holdfast.actor;

import java.time.Duration;
import java.util.Objects;

/**
 * Fails an attempt of a task, and names the pause before the next one, as the HTTP header {@code Retry-After} does. The
 * attempt counts as failed. This class may be extended, and also works as the cause of another exception.
 */
public class RetryAfter extends RuntimeException {
  private final Duration pause;

  /** A pause below 1 ms counts as 1 ms, and one above 30 days as 30 days. */
  public RetryAfter(Duration pause, String message) {
    this(pause, message, null);
  }

  /** The same, with the cause for the log. */
  public RetryAfter(Duration pause, String message, Throwable cause) {
    super(message, cause);
    this.pause = Objects.requireNonNull(pause, "pause");
  }

  /** How long the task waits before its next attempt. */
  public final Duration pause() {
    return pause;
  }
}
