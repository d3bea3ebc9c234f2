package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tasks with one name that the actors of one type have made.
 *
 * @param name of their interface, or of their function in Python
 * @param waiting for a place among those that run, or for their code
 * @param retrying how many pause before their next attempt
 * @param failedAttempts since this host leads
 * @param lastError the latest failed attempt, or why a task could not run; empty if there was none
 * @param rateLimited how many wait for their rate, or because their key was throttled; empty for none
 */
public record TaskUse(String name, long running, long waiting, long retrying, long failedAttempts,
    Optional<Overview.Event> lastError, @AbsentIfEmpty Optional<Long> rateLimited) {

  /** Makes a count of 0 empty. */
  public TaskUse {
    rateLimited = rateLimited.filter(count -> count > 0);
  }

  /** Without tasks that wait for a rate. */
  public TaskUse(String name, long running, long waiting, long retrying, long failedAttempts,
      Optional<Overview.Event> lastError) {
    this(name, running, waiting, retrying, failedAttempts, lastError, Optional.empty());
  }

  /** How many have not ended. */
  public long open() {
    return running + waiting + retrying + rateLimited.orElse(0L);
  }

  TaskUse plus(TaskUse other) {
    return new TaskUse(name, running + other.running, waiting + other.waiting, retrying + other.retrying,
        failedAttempts + other.failedAttempts, Stream.concat(lastError.stream(), other.lastError.stream())
            .min(Comparator.comparingLong(Overview.Event::agoMs)),
        Optional.of(rateLimited.orElse(0L) + other.rateLimited.orElse(0L)));
  }
}
