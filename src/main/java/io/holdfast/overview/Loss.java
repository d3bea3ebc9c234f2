package io.holdfast.overview;

/**
 * What an object has dropped, or has failed to do by itself. No caller was told.
 *
 * @param what in the plural: {@code dead letters}
 * @param count how many, since the host first noticed one
 * @param agoMs when it happened last
 * @param latest the cause of the last one, and what to do
 */
public record Loss(String object, String type, Outcome outcome, String what, long count, long agoMs, String latest) {

  /** What became of them. */
  public enum Outcome {
    /** The object no longer has them. */
    DROPPED,
    /** The object tried, without success. */
    FAILED
  }

  /** Says it in sentences, without the name of the object. */
  public String text() {
    return (outcome == Outcome.DROPPED ? "Dropped " : "Failed ") + what + ": " + count + ". " + latest;
  }
}
