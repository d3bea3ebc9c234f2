package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Calls other objects at a time, after a delay, or again and again. */
@SharedType(value = "schedule", doc = "Calls other objects at a time, after a delay, or again and again. Each job has "
    + "a name, so any number of programs can plan the same job, and it still runs once each time. A call is {object, "
    + "op, args}, for example {\"object\": \"jobs\", \"op\": \"put\", \"args\": [\"report\"]}. Whoever plans it "
    + "needs the permission to make it. Each run of a job is one call, which is repeated under its number after a "
    + "crash: so it takes effect once, if the host keeps its object. A job never runs twice at the same time, "
    + "even if it is planned anew meanwhile. A call fails if it has no answer within the time limit of its job, which "
    + "is a minute unless you give one. If the object exists and has no such operation, or that takes other "
    + "arguments, the job is refused. Times are those of the host's clock.")
public interface SharedSchedule {
  /** What happens to runs whose time has passed, because the host was down or the run before took too long. */
  enum Missed {
    /** The job runs once for all of them. */
    ONCE,
    /** It runs once for each. */
    ALL,
    /** It runs at its next time. */
    SKIP
  }

  /** The longest name of a job, in characters. */
  int LONGEST_NAME = 255;

  /** The longest delay and interval, in milliseconds: 10 years. */
  long LONGEST_MS = 3650L * 24 * 60 * 60 * 1000;

  /** The time limit of a job that is given none, in milliseconds. */
  long TIME_LIMIT_MS = 60_000;

  @Operation(value = "Makes the call once, at a time in milliseconds since 1970; at once if that has passed. The job "
      + "is forgotten when it has succeeded. If it fails, it stays with the error until it is removed or planned "
      + "again. Returns false and changes nothing if the same job waits already; another job with this name is "
      + "replaced.",
      grows = true)
  Future<Boolean> at(String name, long timeMs, ObjectCall call, @Default("null") Optional<Long> timeLimitMs);

  @Operation(value = "Makes the call once, delay_ms from now, at most 10 years. Returns false and changes nothing if a "
      + "job with this name waits to make the same call once. If that job runs now, the new one runs after it. "
      + "Otherwise as at.", grows = true)
  Future<Boolean> after(String name, long delayMs, ObjectCall call, @Default("null") Optional<Long> timeLimitMs);

  @Operation(value = "Makes the call again and again, at an interval of 100 ms to 10 years that begins now. If runs "
      + "were missed, the job runs once for all of them, with missed=all once for each, and with missed=skip not "
      + "before its next time. Returns false and changes nothing if the same job exists already; another job with this "
      + "name is replaced.", grows = true)
  Future<Boolean> every(String name, long everyMs, ObjectCall call, @Default("\"once\"") Missed missed,
      @Default("null") Optional<Long> timeLimitMs);

  @Operation(value = "Makes the call whenever the cron expression says, for example 30 2 * * 1-5: minute, hour, day of "
      + "the month, month, day of the week. If both kinds of days are given, a day of either counts. Also takes the "
      + "forms of node-cron and Quartz, with the second first, and names such as @daily. With six fields, both kinds "
      + "of days must match, as in node-cron. The zone is one such as "
      + "Europe/Berlin. If a change of the clocks skips a time, the job runs when they change; a time that comes twice "
      + "counts once. But if the hour begins with *, the job goes on as if the clocks had not changed. Otherwise as "
      + "every.", grows = true)
  Future<Boolean> cron(String name, String expression, ObjectCall call, @Default("\"UTC\"") String zone,
      @Default("\"once\"") Missed missed, @Default("null") Optional<Long> timeLimitMs);

  @Operation("Pauses a job: it does not run until it is resumed, even if it is planned anew. A call that it makes now "
      + "goes on. Returns false if it is paused already. Fails with KeyError if there is no job with this name.")
  Future<Boolean> pause(String name);

  @Operation("Lets a paused job run again. Runs whose time has passed meanwhile count as missed. Returns false if it "
      + "is not paused. Fails with KeyError if there is no job with this name.")
  Future<Boolean> resume(String name);

  @Operation(value = "Removes a job. A call that it makes now goes on. Returns false if there is no job with this "
      + "name.", shrinks = true)
  Future<Boolean> remove(String name);

  @Operation(value = "Returns a job: its call, when it runs, the times of its next and its last run, whether it runs "
      + "now, how often it has run, the error of the last run if that failed, whether it is paused, and its time "
      + "limit. Fails with KeyError if there is no job with this name.", reads = true)
  Future<ScheduledJob> job(String name);

  @Operation(value = "Returns the jobs whose names come after the given one, sorted by name. Returns at most 10,000, "
      + "and fewer if they are large: go on after the last name.", reads = true)
  Future<List<ScheduledJob>> jobs(@Default("\"\"") String after, @Default("100") int most);

  @Operation(value = "Returns the number of jobs.", reads = true)
  Future<Integer> size();

  /** Makes the call once at a time, with the usual time limit. */
  default Future<Boolean> at(String name, long timeMs, ObjectCall call) {
    return at(name, timeMs, call, Optional.empty());
  }

  /** Makes the call once after a delay, with the usual time limit. */
  default Future<Boolean> after(String name, long delayMs, ObjectCall call) {
    return after(name, delayMs, call, Optional.empty());
  }

  /** Makes the call at regular intervals, with the usual time limit. */
  default Future<Boolean> every(String name, long everyMs, ObjectCall call, Missed missed) {
    return every(name, everyMs, call, missed, Optional.empty());
  }

  /** Makes the call whenever the cron expression says, with the usual time limit. */
  default Future<Boolean> cron(String name, String expression, ObjectCall call, String zone, Missed missed) {
    return cron(name, expression, call, zone, missed, Optional.empty());
  }

  /** Makes the call at regular intervals; once if runs were missed. */
  default Future<Boolean> every(String name, long everyMs, ObjectCall call) {
    return every(name, everyMs, call, Missed.ONCE);
  }

  /** Makes the call whenever the cron expression says; once if runs were missed. */
  default Future<Boolean> cron(String name, String expression, ObjectCall call, String zone) {
    return cron(name, expression, call, zone, Missed.ONCE);
  }

  /** The first jobs. */
  default Future<List<ScheduledJob>> jobs() {
    return jobs("", 100);
  }

  /** As {@link #at(String, long, ObjectCall)}. */
  default Future<Boolean> at(String name, Instant time, ObjectCall call) {
    return at(name, time.toEpochMilli(), call);
  }

  /** As {@link #after(String, long, ObjectCall)}. */
  default Future<Boolean> after(String name, Duration delay, ObjectCall call) {
    return after(name, delay.toMillis(), call);
  }

  /** As {@link #every(String, long, ObjectCall, Missed)}. */
  default Future<Boolean> every(String name, Duration every, ObjectCall call, Missed missed) {
    return every(name, every.toMillis(), call, missed);
  }

  /** As {@link #every(String, long, ObjectCall)}. */
  default Future<Boolean> every(String name, Duration every, ObjectCall call) {
    return every(name, every.toMillis(), call);
  }

  /** As {@link #at(String, long, ObjectCall, Optional)}. */
  default Future<Boolean> at(String name, Instant time, ObjectCall call, Duration timeLimit) {
    return at(name, time.toEpochMilli(), call, Optional.of(timeLimit.toMillis()));
  }

  /** As {@link #after(String, long, ObjectCall, Optional)}. */
  default Future<Boolean> after(String name, Duration delay, ObjectCall call, Duration timeLimit) {
    return after(name, delay.toMillis(), call, Optional.of(timeLimit.toMillis()));
  }

  /** As {@link #every(String, long, ObjectCall, Missed, Optional)}. */
  default Future<Boolean> every(String name, Duration every, ObjectCall call, Missed missed, Duration timeLimit) {
    return every(name, every.toMillis(), call, missed, Optional.of(timeLimit.toMillis()));
  }

  /** As {@link #cron(String, String, ObjectCall, String, Missed, Optional)}. */
  default Future<Boolean> cron(String name, String expression, ObjectCall call, String zone, Missed missed,
      Duration timeLimit) {
    return cron(name, expression, call, zone, missed, Optional.of(timeLimit.toMillis()));
  }
}
