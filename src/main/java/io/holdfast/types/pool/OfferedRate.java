package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.object.quota.Rate;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * How often the tasks of one function may begin, as its code declares.
 *
 * @param group functions of the same group share their rate
 * @param limit empty for none
 * @param key the parameter whose values each have a rate of their own; empty for none
 * @param throttledMs how long a task may be throttled before it fails
 */
@ApiStatus.Internal
public record OfferedRate(String group, @AbsentIfEmpty Optional<Long> limit, long perMs,
    @AbsentIfEmpty Optional<String> key, long throttledMs) {
  /** Long enough for a daily quota. */
  public static final long THROTTLED_MS = 86_400_000;
  private static final int LONGEST_NAME = 1_000;

  /** @throws BadArguments if something is out of its range */
  public OfferedRate {
    if (group == null || Math.max(group.length(), key.orElse("").length()) > LONGEST_NAME) {
      throw new BadArguments("the group and the key of a rate are names of up to " + LONGEST_NAME + " characters");
    } else if (throttledMs < 1 || throttledMs > Rate.LONGEST_MS) {
      throw new BadArguments("a task may be throttled for 1 ms to 30 days, not for " + throttledMs + " ms");
    }
    try {
      new Rate(limit.orElse(1L), perMs);
    } catch (BadArguments outOfRange) {
      throw new BadArguments("a rate is 1 to " + Rate.HIGHEST_LIMIT + " attempts in 1 ms to 30 days, not "
          + limit.orElse(1L) + " in " + perMs + " ms");
    }
  }

  /** For a function that declares nothing. */
  public static OfferedRate none(String group) {
    return new OfferedRate(group, Optional.empty(), 1_000, Optional.empty(), THROTTLED_MS);
  }
}
