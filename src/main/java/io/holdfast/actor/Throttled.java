package io.holdfast.actor;

import java.time.Duration;
import java.util.Objects;

/**
 * Reports that a service has refused a task because of a rate limit, as with HTTP status 429. The attempt does not
 * count as failed. All tasks of the same method and {@link TaskRate#key} wait for the pause, and then resume gradually.
 * A task that is still throttled after {@link TaskPolicy#throttledFor} fails. This class may be extended, and also
 * works as the cause of another exception.
 */
public class Throttled extends RuntimeException {
  private final Duration pause;

  /** A pause counts as at least 1 ms, and at most as {@link TaskPolicy#throttledFor}. */
  public Throttled(Duration pause, String message) {
    this(pause, message, null);
  }

  /** The same, with the cause for the log. */
  public Throttled(Duration pause, String message, Throwable cause) {
    super(message, cause);
    this.pause = Objects.requireNonNull(pause, "pause");
  }

  /** How long the tasks of its key wait. */
  public final Duration pause() {
    return pause;
  }
}
