package io.holdfast.journal;

/**
 * The progress of a start that reads the journal.
 *
 * @param objects the number of objects restored so far
 * @param bytesRead the bytes of snapshots and logs read so far
 * @param bytes the size of all of them
 * @param elapsedMs the time since the start, in milliseconds
 */
public record ReplayProgress(long objects, long facts, long bytesRead, long bytes, long elapsedMs) {

  /** An estimate from less would be nonsense: the first bytes also wait for classes and objects to be made. */
  private static final double LEAST_SHARE = 0.05;

  /** The estimated remaining seconds; -1 while there is no estimate. */
  public long secondsLeft() {
    return secondsLeft(bytesRead, bytes, elapsedMs);
  }

  /** The same for any file. */
  public static long secondsLeft(long bytesRead, long bytes, long elapsedMs) {
    return bytesRead == 0 || bytesRead < bytes * LEAST_SHARE ? -1
        : (long) (Math.max(0, bytes - bytesRead) * (double) elapsedMs / bytesRead / 1000);
  }
}
