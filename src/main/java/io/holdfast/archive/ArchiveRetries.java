package io.holdfast.archive;

import io.holdfast.system.Backoff;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus;

/**
 * Repeats a request or a whole backup that has failed, and says so. Thread-safe; blocks.
 *
 * @param repeats takes each failure after which there will be another attempt
 */
@ApiStatus.Internal
public record ArchiveRetries(LongSupplier steadyMs, Pause pause, RandomGenerator random, Consumer<Exception> repeats) {
  private static final long LONGEST_MS = 300_000;
  private static final Backoff PAUSES = new Backoff(1_000, 30_000);

  /** Something that may be done twice. */
  public interface Attempt<T> {
    T make() throws IOException;
  }

  /** Lets time pass. */
  public interface Pause {
    /** Returns true if the work must stop. */
    boolean stopsWithin(long ms) throws InterruptedException;
  }

  /** For somebody who waits: tries again for five minutes, but only if the failure may pass by itself. */
  public <T> T forMinutes(Attempt<T> attempt) throws IOException {
    long beganMs = steadyMs.getAsLong();
    return run(attempt, LONGEST_MS, e -> e instanceof TransientFailure && steadyMs.getAsLong() - beganMs < LONGEST_MS);
  }

  /**
   * Tries again for as long as the failures pass the test.
   *
   * @throws InterruptedIOException if the work was stopped in a pause
   */
  public <T> T run(Attempt<T> attempt, long longestPauseMs, Predicate<Exception> isRepeated) throws IOException {
    for (int failures = 0; ; failures++) {
      try {
        return attempt.make();
      } catch (IOException | RuntimeException e) {
        if (!isRepeated.test(e) || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        repeats.accept(e);
      }
      // the jitter parts two writers that have met
      pause(new Backoff(PAUSES.firstMs(), Math.min(PAUSES.longestMs(), longestPauseMs)).shortenedMs(failures, random));
    }
  }

  /** @throws InterruptedIOException if the work must stop */
  public void pause(long ms) throws InterruptedIOException {
    try {
      if (!pause.stopsWithin(ms)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new InterruptedIOException("the command was stopped");
  }
}
