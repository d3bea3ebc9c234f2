package io.holdfast.types.schedule;

import io.holdfast.journal.format.SinceProtocol;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.marks.Bookkeeping;
import io.holdfast.types.SharedSchedule;
import io.holdfast.types.SharedSchedule.Missed;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What happens to a schedule. People mean a time of day, whatever host a job is on. So these facts have times of the
 * wall clock, in milliseconds since 1970. The time of the next run is always in a fact: a clock that goes back a little
 * does not repeat a run.
 */
@ApiStatus.Internal
public sealed interface ScheduleFact {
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

  /**
   * More about the job that was just planned, unless it is as usual.
   *
   * @param timeLimitMs how long a call may take
   * @param delayMs empty unless it runs after a delay
   */
  @SinceProtocol(3)
  record Terms(String name, long timeLimitMs, Optional<Long> delayMs) implements ScheduleFact, Bookkeeping {
    static Terms usual(String name) {
      return new Terms(name, SharedSchedule.TIME_LIMIT_MS, Optional.empty());
    }

    boolean isUsual() {
      return equals(usual(name));
    }

    /** Only a time limit is news to them. */
    @Override
    public Object forWatchers() {
      return timeLimitMs == SharedSchedule.TIME_LIMIT_MS ? null : this;
    }
  }

  /**
   * The job that was just planned runs on dates that are in both day fields of its expression with six fields. Jobs of
   * version 0.3 lack this fact, and keep running on those of either field.
   */
  @SinceProtocol(4)
  record BothDays(String name) implements ScheduleFact, Bookkeeping {
  }

  /** The job does not run until it is resumed or removed, also if it is planned anew. */
  @SinceProtocol(3)
  record Paused(String name) implements ScheduleFact {
  }

  @SinceProtocol(3)
  record Resumed(String name) implements ScheduleFact {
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

  /** The job has another next time without a run: it was too late, or the clock has gone back. */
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
