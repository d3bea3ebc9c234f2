package io.holdfast.types.schedule;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.Sender;
import io.holdfast.object.Clock;
import io.holdfast.object.Failures;
import io.holdfast.object.loop.WallClockWatch;
import io.holdfast.types.SharedSchedule;
import io.holdfast.types.SharedSchedule.Missed;
import io.holdfast.types.schedule.ScheduleFact.Began;
import io.holdfast.types.schedule.ScheduleFact.Connected;
import io.holdfast.types.schedule.ScheduleFact.Ended;
import io.holdfast.types.schedule.ScheduleFact.Planned;
import io.holdfast.types.schedule.ScheduleFact.Progress;
import io.holdfast.types.schedule.ScheduleFact.Running;
import io.holdfast.types.schedule.ScheduleFact.Skipped;
import io.holdfast.types.schedule.ScheduleState.Job;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.types.state.Lifetimes;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a schedule does by itself. One timer, set to the next job, makes the calls.
 *
 * <p>A run is a fact before it is a call. The fact gives the call its number. After a crash the call is repeated under
 * this number: its object gives the first answer, or runs the call now.
 */
abstract class ScheduleRunner extends BuiltInObject<ScheduleFact> {
  private static final long NEVER = ScheduleFact.NEVER;
  /** Somebody may set the clock on the wall, so look at it again after this time. */
  private static final long LONGEST_SLEEP_MS = 45_000;
  /** A run that is later has been missed. */
  private static final long LATE_MS = 60_000;
  /** A hold that a schedule has stored belongs to the holder without a name, so these calls keep it. */
  private static final Pattern OF_LOCKS = Pattern.compile("(acquire|release|lease)(_read|_write)?|renew|downgrade");
  /** If the clock goes back by less, no job at a time of day runs twice. The cron of Unix has the same limit. */
  private static final long CORRECTION_MS = 3 * 3_600_000;
  private static final long RETRY_MS = 100;
  private static final long PAUSE_POLL_MS = 500;
  private static final long LONGEST_RETRY_MS = 60_000;
  /** Other objects of the event loop wait meanwhile. */
  private static final long LONGEST_TURN_MS = 2;
  private static final int LONGEST_ERROR = 500;

  final ScheduleState state = new ScheduleState(undos);
  private final WallClockWatch watch = new WallClockWatch();
  /** Of jobs with a delay whose time is further away than that. They are no state: the clock may be what is wrong. */
  private final Lifetimes<Planned> delays = lifetimes(plans -> plans.forEach(this::delayIsOver));
  private String checkedUpTo; // the name of a job; null unless the times of all jobs are being checked
  private boolean connecting;
  private boolean connected;
  private int refusals; // of a session, in a row
  private Clock.Timer timer;
  private long wakesAtMs;

  @Override
  protected final void change(ScheduleFact fact) {
    state.apply(fact);
  }

  @Override
  protected final Stream<ScheduleFact> snapshot() {
    return state.snapshot();
  }

  // ---------------------------------------------------------------- the timer

  @Override
  protected void begun() {
    if (!state.jobs.isEmpty() || !state.running.isEmpty()) {
      checkedUpTo = ""; // the clock of the host before may have been ahead
      wakeIn(1);
    }
    wake();
  }

  /** Sets the timer to the next job. Operations may run in a batch that is undone, so only the timer makes calls. */
  final void wake() {
    if (state.jobs.isEmpty()) {
      watch.forget();
      return;
    }
    long now = now();
    Job next = state.order.next();
    if (checkedUpTo != null) {
      wakeIn(1);
    } else if (next != null) {
      wakeIn(watch.sleepMs(Math.min(Math.max(next.progress().nextMs() - now, 1), LONGEST_SLEEP_MS)));
    }
  }

  /** The time by which jobs are due. */
  private long now() {
    long now = watch.wallMs(nowMs(), wallMs());
    if (watch.takeWentBack()) {
      checkedUpTo = "";
    }
    return now;
  }

  private void wakeIn(long ms) {
    long atMs = nowMs() + ms;
    if (timer != null && wakesAtMs <= atMs) {
      return;
    }
    if (timer != null) {
      timer.stop();
    }
    wakesAtMs = atMs;
    timer = after(ms, () -> {
      timer = null;
      work();
    });
  }

  private void work() {
    long now = now();
    if (!connected && (due(now) != null || !state.running.isEmpty())) {
      connect(); // also during a pause, or the session of the open calls would end
      return;
    } else if (due(now) != null && hostPausesSchedules()) {
      wakeIn(PAUSE_POLL_MS);
      return;
    }
    checkTimes(now, nowMs() + LONGEST_TURN_MS);
    long endMs = nowMs() + LONGEST_TURN_MS;
    for (Job job = due(now); connected && job != null && nowMs() < endMs; job = due(now)) {
      begin(job, now);
    }
    wake();
  }

  /** Null if no job is. */
  private Job due(long now) {
    Job next = state.order.next();
    return next != null && next.progress().nextMs() <= now ? next : null;
  }

  private void begin(Job job, long now) {
    Planned plan = job.plan();
    Progress progress = job.progress();
    long dueMs = progress.nextMs();
    LongUnaryOperator times = timesOf(plan);
    long nextMs = times.applyAsLong(dueMs);
    boolean hasMissed = nextMs != NEVER && nextMs <= now;
    // A time before the last run comes from a clock that went back. If it has jumped again, nothing was missed
    Missed rule = dueMs < (progress.lastMs() == NEVER ? plan.firstMs() : progress.lastMs()) && hasMissed ? Missed.SKIP
        : dueMs < plan.firstMs() && plan.missed() == Missed.ALL ? Missed.ONCE : plan.missed();
    if (hasMissed && rule != Missed.ALL) {
      nextMs = times.applyAsLong(now);
    }
    if (rule == Missed.SKIP && (hasMissed || now - dueMs > LATE_MS)) {
      commit(new Skipped(plan.name(), nextMs));
      return;
    }
    long number = state.calls() + 1;
    commit(new Began(plan.name(), number, nextMs));
    send(state.running.get(number));
  }

  /** Gives the first time of the job after another time. */
  private LongUnaryOperator timesOf(Planned plan) {
    if (plan.everyMs().isPresent()) {
      long everyMs = plan.everyMs().get();
      return ms -> plan.firstMs() + (Math.floorDiv(ms - plan.firstMs(), everyMs) + 1) * everyMs;
    } else if (plan.cron().isPresent()) {
      try {
        return new ScheduleTimes(plan.cron().get(), plan.zone().orElseThrow(),
            state.bothDays.contains(plan.name()))::after;
      } catch (BadArguments unknownHere) { // such as a zone that the JDK of another host had
        reportFailed("plans", "The next time of the job '" + plan.name() + "' is unknown: " + unknownHere.getMessage()
            + ". Plan the job again.");
      }
    }
    return ms -> NEVER;
  }

  // ---------------------------------------------------------------- a clock that has gone back

  /** Looks for jobs whose next times come from a clock that was ahead. They would stand still until then. */
  private void checkTimes(long now, long endMs) {
    while (checkedUpTo != null) {
      checkedUpTo = state.jobs.higherKey(checkedUpTo);
      if (checkedUpTo != null) {
        checkTime(state.jobs.get(checkedUpTo), now);
      }
      if (nowMs() >= endMs) {
        return;
      }
    }
  }

  private void checkTime(Job job, long now) {
    long nextMs = job.progress().nextMs();
    long sureMs = now + WallClockWatch.SKEW_MS;
    if (nextMs <= sureMs) {
      return;
    }
    job.terms().delayMs().filter(ms -> nextMs > sureMs + ms && delays.get(job.plan()) == null)
        .ifPresent(ms -> delays.set(job.plan(), ms));
    // A job may leave out one run, which it has made already, but no more
    LongUnaryOperator times = timesOf(job.plan());
    long firstMs = times.applyAsLong(sureMs);
    if (firstMs != NEVER && nextMs > firstMs && (nextMs > times.applyAsLong(firstMs)
        || nextMs > times.applyAsLong(now + CORRECTION_MS))) {
      commit(new Skipped(job.name(), times.applyAsLong(now)));
    }
  }

  private void delayIsOver(Planned plan) {
    delays.remove(plan);
    Job job = state.jobs.get(plan.name());
    if (job != null && job.plan().equals(plan) && job.progress().nextMs() > now()) {
      commit(new Skipped(plan.name(), now()));
      wake();
    }
  }

  // ---------------------------------------------------------------- the calls

  private void connect() {
    if (connecting) {
      return;
    }
    connecting = true;
    connect(state.session(), done -> {
      connecting = false;
      if (done.succeeded()) {
        connected = true;
        refusals = 0;
        if (!done.result().equals(state.session())) {
          commit(new Connected(done.result()));
        }
        state.running.values().forEach(this::send);
        work();
      } else if (done.cause() instanceof Denied) {
        List.copyOf(state.running.values()).forEach(call -> end(call, Optional.of("Unknown: the host was away too long "
            + "to repeat the call, which may have run")));
        commit(new Connected(""));
        connect();
      } else {
        if (++refusals % (LONGEST_RETRY_MS / RETRY_MS) == 0) {
          reportFailed("connections", "No job runs, because the schedule gets no session: " + shown(done.cause()));
        }
        wakeIn(RETRY_MS);
      }
    });
  }

  private void send(Running call) {
    if (hostPausesSchedules()) { // the run began before a restart or a backup
      after(PAUSE_POLL_MS, () -> Optional.ofNullable(state.running.get(call.number())).ifPresent(this::send));
      return;
    }
    Job job = state.jobs.get(call.name());
    long limitMs = job == null ? SharedSchedule.TIME_LIMIT_MS : job.terms().timeLimitMs();
    send(call, nowMs() + limitMs, nowMs() + Math.min(limitMs, LONGEST_RETRY_MS));
  }

  /** @param retryUntilMs until then it is worth trying again */
  private void send(Running call, long deadlineMs, long retryUntilMs) {
    long[] open = state.running.headMap(call.number()).keySet().stream().mapToLong(number -> number).toArray();
    String operation = call.call().op();
    String holder = OF_LOCKS.matcher(operation).matches() ? "" : Sender.SCHEDULED;
    call(new CallData(CallTarget.of(call.call().object()), operation,
        CommonNames.inDoubt(operation, CommonNames.forClass(operation, Arguments.of(call.call().args()))),
        new Caller(state.session(), holder, call.number(), call.number(), open), deadlineMs, null, null), answer -> {
          if (!state.running.containsKey(call.number())) {
            return;
          }
          if (answer.cause() instanceof Unavailable && nowMs() + RETRY_MS < retryUntilMs) { // it did not run
            after(RETRY_MS, () -> send(call, deadlineMs, retryUntilMs));
          } else {
            answered(call, answer);
          }
        });
  }

  private void answered(Running call, AsyncResult<Value> answer) {
    connected &= !(answer.cause() instanceof Denied); // perhaps somebody has ended the session
    end(call, Optional.ofNullable(answer.cause()).map(ScheduleRunner::shown));
    work();
  }

  private void end(Running call, Optional<String> error) {
    commit(new Ended(call.number(), error));
    error.ifPresent(why -> reportFailed("runs", "The job '" + call.name() + "' failed: "
        + Failures.afterFailed(why) + ". Mend its target, or plan the job anew."));
  }

  private static String shown(Throwable failure) {
    String text = failure.toString();
    return text.length() <= LONGEST_ERROR ? text : text.substring(0, LONGEST_ERROR) + "…";
  }
}
