package io.holdfast.actor;

/** Fails a task at once, without further attempts, as for a card that was declined. It may be extended. */
public class DoNotRetry extends RuntimeException {
  /** {@code orElse} gets {@code Failed} with this message, and can ask {@code error.is(CardDeclined.class)}. */
  public DoNotRetry(String message) {
    super(message);
  }

  /** The same, with the cause for the log. */
  public DoNotRetry(String message, Throwable cause) {
    super(message, cause);
  }
}
