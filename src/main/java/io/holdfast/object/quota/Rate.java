package io.holdfast.object.quota;

import io.holdfast.error.HoldfastException.BadArguments;
import org.jetbrains.annotations.ApiStatus;

/** At most {@code limit} permits in any window of {@code perMs}: the promise of a limiter, and of a task's rate. */
@ApiStatus.Internal
public record Rate(long limit, long perMs) {
  public static final long HIGHEST_LIMIT = 1_000_000_000;
  public static final long LONGEST_MS = 30L * 24 * 60 * 60 * 1000;
  private static final int PORTIONS = 100;

  /** @throws BadArguments if a number is out of its range */
  public Rate {
    if (limit < 1 || limit > HIGHEST_LIMIT) {
      throw new BadArguments("'limit' is 1 to " + HIGHEST_LIMIT + " permits, not " + limit);
    }
    if (perMs < 1 || perMs > LONGEST_MS) {
      throw new BadArguments("'per_ms' is 1 to " + LONGEST_MS + " milliseconds, not " + perMs);
    }
  }

  /** The precision with which permits are timed: a hundredth of the window. */
  public double portionMs() {
    return (double) perMs / PORTIONS;
  }
}
