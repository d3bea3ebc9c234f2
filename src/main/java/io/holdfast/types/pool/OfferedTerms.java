package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException.BadArguments;
import org.jetbrains.annotations.ApiStatus;

/** How the tasks of one function are tried, as its worker says. This overrides what is stored with each task. */
@ApiStatus.Internal
public record OfferedTerms(long timeoutMs, int attempts, long firstPauseMs, long longestPauseMs) {
  private static final long LONGEST_MS = 30 * 86_400_000L;

  public OfferedTerms {
    if (attempts < 1 || Math.min(timeoutMs, firstPauseMs) < 1 || longestPauseMs < firstPauseMs
        || Math.max(timeoutMs, longestPauseMs) > LONGEST_MS) {
      throw new BadArguments("a task has 1 attempt or more, and a timeout and growing pauses from 1 ms to 30 days; "
          + "correct 'task_terms'");
    }
  }
}
