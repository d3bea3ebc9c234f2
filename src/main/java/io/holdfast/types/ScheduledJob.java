package io.holdfast.types;

import io.holdfast.model.ObjectCall;
import java.util.Optional;

/**
 * A job of a schedule. Times are in milliseconds since 1970.
 *
 * @param when in words: once, the interval, or the cron expression and its zone
 * @param nextMs empty if it will not run again
 * @param running whether its call has no answer yet
 * @param runs how often it has run
 * @param lastMs when the last run was due; empty if there was none
 * @param error why the last run that has ended failed; empty if it succeeded
 * @param paused whether it waits to be resumed; never null
 * @param timeLimitMs how long its call may take; never null
 */
public record ScheduledJob(String name, ObjectCall call, String when, Optional<Long> nextMs, boolean running, long runs,
    Optional<Long> lastMs, Optional<String> error, Boolean paused, Long timeLimitMs) {

  /** A job that is not paused, and has the usual time limit. */
  public ScheduledJob(String name, ObjectCall call, String when, Optional<Long> nextMs, boolean running, long runs,
      Optional<Long> lastMs, Optional<String> error) {
    this(name, call, when, nextMs, running, runs, lastMs, error, false, SharedSchedule.TIME_LIMIT_MS);
  }
}
