package io.holdfast.system;

import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus;

/**
 * Exponential backoff: the pause between two attempts begins at {@code firstMs}, and doubles until it reaches {@code
 * longestMs}. The caller counts the pauses, and passes the number of earlier ones, which is 0 for the first.
 */
@ApiStatus.Internal
public record Backoff(long firstMs, long longestMs) {
  /** Leaves room for jitter, and for adding a pause to a clock. */
  private static final long MOST_MS = Long.MAX_VALUE / 4;

  public Backoff {
    if (Math.min(firstMs, longestMs) < 0 || longestMs > MOST_MS) {
      throw new IllegalArgumentException("a backoff cannot grow from " + firstMs + " to " + longestMs
          + " ms: choose pauses from 0 to " + MOST_MS + " ms");
    }
  }

  /** Returns the exact pause. A negative count is treated as 0. */
  public long pauseMs(long earlier) {
    long doublings = Math.max(0, Math.min(earlier, Long.SIZE - 1));
    return firstMs > longestMs >> doublings ? longestMs : firstMs << doublings;
  }

  /** Returns 50 to 150 % of the pause, so that callers which have failed together do not return together. */
  public long jitteredMs(long earlier, RandomGenerator random) {
    long fullMs = pauseMs(earlier);
    return fullMs / 2 + random.nextLong(Math.max(1, fullMs));
  }

  /** Returns 75 to 100 % of the pause. Use this jitter where a user has chosen the longest pause. */
  public long shortenedMs(long earlier, RandomGenerator random) {
    long fullMs = pauseMs(earlier);
    return fullMs - random.nextLong(fullMs / 4 + 1);
  }
}
