package io.holdfast.actor.store;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.system.Backoff;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jetbrains.annotations.ApiStatus;

/**
 * How a task is tried.
 *
 * @param timeoutMs of each attempt
 * @param firstNumber of its message; 0 until that has one
 */
@ApiStatus.Internal
public record TaskTerms(long timeoutMs, int attempts, long firstPauseMs, long longestPauseMs, long firstNumber) {
  public static final TaskTerms DEFAULT = new TaskTerms(60_000, 10, 1_000, 300_000, 0);
  /** Thirty days. More is a mistake, such as a wrong unit. */
  public static final long LONGEST_MS = 30 * 86_400_000L;

  /** @throws BadArguments if one is out of its range */
  public TaskTerms checked() {
    if (timeoutMs < 1 || timeoutMs > LONGEST_MS) {
      throw new BadArguments("the time limit of a task is between 1 ms and 30 days, not " + timeoutMs + " ms");
    } else if (attempts < 1) {
      throw new BadArguments("a task has 1 attempt or more, not " + attempts);
    } else if (firstPauseMs < 1 || longestPauseMs < firstPauseMs || longestPauseMs > LONGEST_MS) {
      throw new BadArguments("the pauses of a task grow from 1 ms or more to at most 30 days, not from " + firstPauseMs
          + " to " + longestPauseMs + " ms");
    }
    return this;
  }

  /** These terms with what the deployed code says. Where that has 0, they stay. */
  public TaskTerms overriddenBy(TaskTerms code) {
    TaskTerms pauses = code.firstPauseMs == 0 && code.longestPauseMs == 0 ? this : code;
    return new TaskTerms(code.timeoutMs == 0 ? timeoutMs : code.timeoutMs,
        code.attempts == 0 ? attempts : code.attempts, pauses.firstPauseMs, pauses.longestPauseMs, firstNumber);
  }

  TaskTerms begunAs(long number) {
    return firstNumber != 0 ? this : new TaskTerms(timeoutMs, attempts, firstPauseMs, longestPauseMs, number);
  }

  /** A UUID, because every service takes that as an idempotency key. */
  public String id(String actor) {
    return UUID.nameUUIDFromBytes((actor + "#" + firstNumber).getBytes(StandardCharsets.UTF_8)).toString();
  }

  /**
   * Doubles with each failure. Up to a quarter is taken off, so that tasks which have failed together come back apart.
   * The number of the task decides how much, so a test repeats exactly.
   */
  public long pauseMs(int failures) {
    return new Backoff(firstPauseMs, longestPauseMs)
        .shortenedMs(failures - 1, new SplittableRandom(31 * firstNumber + failures));
  }
}
