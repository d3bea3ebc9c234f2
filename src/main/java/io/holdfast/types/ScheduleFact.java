package io.holdfast.types;

import io.holdfast.model.ObjectCall;
import io.holdfast.types.SharedSchedule.Missed;
import java.util.Optional;

/**
 * What happens to a schedule. Facts of other types have durations, which start again after a restart. Here a job would
 * then never run on a host that is restarted every day. And people mean a time of day, whatever host it is on. So these
 * facts have times of the wall clock, in milliseconds since 1970. The time of the next run is always in a fact: a clock
 * that goes back does not repeat a run.
 */
sealed interface ScheduleFact {
  /** In place of a time: not any more. */
  long NEVER = 0;

  /**
   * There is a job, in place of an earlier one with its name.
   *
   * @param everyMs empty unless it has an interval
   * @param cron empty unless it has an expression
   * @param zone of the expression
   */
  record Planned(String name, ObjectCall call, Optional<Long> everyMs, Optional<String> cron, Optional<String> zone,
      Missed missed, long firstMs) implements ScheduleFact {

    boolean isOnce() {
      return everyMs.isEmpty() && cron.isEmpty();
    }

    /** Whether it is the same but for the time of the first run. */
    boolean isLike(Planned other) {
      return new Planned(name, call, everyMs, cron, zone, missed, other.firstMs).equals(other);
    }

    String when() {
      return everyMs.map(ms -> "every " + ms + " ms").or(() -> cron.map(text -> text + " in " + zone.orElseThrow()))
          .orElse("once");
    }
  }

  record Removed(String name) implements ScheduleFact {
  }

  /**
   * A job makes its call.
   *
   * @param number of the call in the schedule's session
   * @param nextMs when it runs again, or {@link #NEVER}
   */
  record Began(String name, long number, long nextMs) implements ScheduleFact {
  }

  /** The job did not run, because it was too late. */
  record Skipped(String name, long nextMs) implements ScheduleFact {
  }

  /** A call was answered. */
  record Ended(long number, Optional<String> error) implements ScheduleFact {
  }

  /** The session in which the calls are made; empty if it has ended. */
  record Connected(String session) implements ScheduleFact {
  }

  /** In a snapshot: how many calls were made. */
  record Counted(long calls) implements ScheduleFact {
  }

  /**
   * In a snapshot: how far a job has come.
   *
   * @param running the number of its call; 0 if it does not run
   * @param lastMs when the last run was due, or {@link #NEVER}
   */
  record Progress(String name, long nextMs, long running, long runs, long lastMs, Optional<String> error)
      implements ScheduleFact {
  }

  /** In a snapshot: a call without an answer. */
  record Running(long number, String name, ObjectCall call) implements ScheduleFact {
  }
}
