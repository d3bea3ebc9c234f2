package io.holdfast.types.schedule;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.ObjectCall;
import io.holdfast.object.Holder;
import io.holdfast.object.Holding;
import io.holdfast.overview.Who;
import io.holdfast.types.ScheduledJob;
import io.holdfast.types.SharedSchedule;
import io.holdfast.types.schedule.ScheduleFact.BothDays;
import io.holdfast.types.schedule.ScheduleFact.Planned;
import io.holdfast.types.schedule.ScheduleFact.Progress;
import io.holdfast.types.schedule.ScheduleFact.Terms;
import io.holdfast.types.schedule.ScheduleState.Job;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The operations of a schedule, which plan jobs and look at them. {@link ScheduleRunner} runs them. */
@ApiStatus.Internal
public final class ScheduleObject extends ScheduleRunner implements SharedSchedule {
  private static final long SHORTEST_MS = 100;
  /** The latest time that is not a mistake, such as one in microseconds: the year 2286. */
  private static final long LATEST_MS = 9_999_999_999_999L;

  private long servesSinceMs;

  ScheduleObject() {
    tellsUse();
  }

  @Override
  protected void begun() {
    servesSinceMs = nowMs();
    super.begun();
  }

  // ---------------------------------------------------------------- plan

  @Override
  public Future<Boolean> at(String name, long timeMs, ObjectCall call, Optional<Long> timeLimitMs) {
    if (timeMs < 1 || timeMs > LATEST_MS) {
      throw new BadArguments("'time_ms' is in milliseconds since 1970, at most " + LATEST_MS + ", not " + timeMs);
    }
    Planned plan = once(name, call, timeMs);
    return plan(plan, terms(name, timeLimitMs, Optional.empty()),
        before -> before.plan().equals(plan) && (willRun(before) || before.progress().running() != 0));
  }

  @Override
  public Future<Boolean> after(String name, long delayMs, ObjectCall call, Optional<Long> timeLimitMs) {
    requireTime("delay_ms", 0, delayMs);
    return plan(once(name, call, wallMs() + delayMs), terms(name, timeLimitMs, Optional.of(delayMs)));
  }

  private static Planned once(String name, ObjectCall call, long timeMs) {
    return new Planned(name, call, Optional.empty(), Optional.empty(), Optional.empty(), Missed.ONCE, timeMs);
  }

  @Override
  public Future<Boolean> every(String name, long everyMs, ObjectCall call, Missed missed, Optional<Long> timeLimitMs) {
    requireTime("every_ms", SHORTEST_MS, everyMs);
    return plan(new Planned(name, call, Optional.of(everyMs), Optional.empty(), Optional.empty(), missed,
        wallMs() + everyMs), terms(name, timeLimitMs, Optional.empty()));
  }

  @Override
  public Future<Boolean> cron(String name, String expression, ObjectCall call, String zone, Missed missed,
      Optional<Long> timeLimitMs) {
    ScheduleTimes times = new ScheduleTimes(expression, zone);
    if (times.isInDoubt() && !hasExpression(name, expression)) {
      throw new BadArguments("'" + HoldfastException.shortened(expression) + "' has two meanings: after a ?, the day "
          + "of the week 1 is Monday in Spring, and Sunday in Quartz. Write names, as in 0 0 7 ? * MON-FRI");
    }
    boolean bothDays = times.asksForBothDays() && getsBothDays(name, expression, zone);
    long firstMs = (bothDays ? new ScheduleTimes(expression, zone, true) : times).after(wallMs());
    if (firstMs == ScheduleFact.NEVER) {
      throw new BadArguments("'" + expression + "' never comes; check the day, the month and the year");
    }
    Terms terms = terms(name, timeLimitMs, Optional.empty());
    return plan(new Planned(name, call, Optional.empty(), Optional.of(expression), Optional.of(zone), missed, firstMs),
        terms).map(isPlanned -> {
          if (isPlanned && bothDays) {
            commit(new BothDays(name));
          }
          return isPlanned;
        });
  }

  /**
   * A job keeps the days that it has for as long as it keeps its expression. If no date is in both fields, the
   * expression can only mean either.
   */
  private boolean getsBothDays(String name, String expression, String zone) {
    if (hasExpression(name, expression)) {
      return state.bothDays.contains(name);
    }
    return new ScheduleTimes(expression, zone, true).after(wallMs()) != ScheduleFact.NEVER;
  }

  private boolean hasExpression(String name, String expression) {
    Job job = state.jobs.get(name);
    return job != null && job.plan().cron().equals(Optional.of(expression));
  }

  private static Terms terms(String name, Optional<Long> timeLimitMs, Optional<Long> delayMs) {
    timeLimitMs.ifPresent(ms -> requireTime("time_limit_ms", SHORTEST_MS, ms));
    return new Terms(name, timeLimitMs.orElse(TIME_LIMIT_MS), delayMs);
  }

  private static void requireTime(String parameter, long least, long ms) {
    if (ms < least || ms > LONGEST_MS) {
      throw new BadArguments("'" + parameter + "' is " + least + " to " + LONGEST_MS + " milliseconds, not " + ms);
    }
  }

  private static boolean willRun(Job job) {
    return job.progress().nextMs() != ScheduleFact.NEVER;
  }

  private Future<Boolean> plan(Planned plan, Terms terms) {
    return plan(plan, terms, before -> before.plan().isLike(plan) && willRun(before));
  }

  /** @param isSame whether the job that has the name does what is asked for */
  private Future<Boolean> plan(Planned plan, Terms terms, Predicate<Job> isSame) {
    if (plan.name().isEmpty() || plan.name().length() > LONGEST_NAME) {
      throw new BadArguments("the name of a job has 1 to " + LONGEST_NAME + " characters, not "
          + plan.name().length());
    }
    if (plan.call().object().isEmpty() || plan.call().op().isEmpty()) {
      throw new BadArguments("'call' needs the names of an object and of one of its operations");
    } else if (plan.call().op().equals("$mend") || plan.call().op().equals("$state")) { // they would pass the audit log
      throw new BadArguments("only the host calls " + plan.call().op() + "; plan an operation of the actor");
    }
    requireFit(plan.call());
    Job before = state.jobs.get(plan.name());
    if (before != null && isSame.test(before) && before.terms().timeLimitMs() == terms.timeLimitMs()) {
      return Future.succeededFuture(false);
    }
    commit(plan);
    if (!terms.isUsual()) {
      commit(terms);
    }
    wake();
    return Future.succeededFuture(true);
  }

  @Override
  public Future<Boolean> pause(String name) {
    boolean changes = !state.paused.contains(require(name).name());
    if (changes) {
      commit(new ScheduleFact.Paused(name));
    }
    return Future.succeededFuture(changes);
  }

  @Override
  public Future<Boolean> resume(String name) {
    boolean changes = state.paused.contains(require(name).name());
    if (changes) {
      commit(new ScheduleFact.Resumed(name));
      wake();
    }
    return Future.succeededFuture(changes);
  }

  @Override
  public Future<Boolean> remove(String name) {
    boolean isThere = state.jobs.containsKey(name);
    if (isThere) {
      commit(new ScheduleFact.Removed(name));
      wake();
    }
    return Future.succeededFuture(isThere);
  }

  // ---------------------------------------------------------------- look

  @Override
  public Future<ScheduledJob> job(String name) {
    return Future.succeededFuture(shown(require(name)));
  }

  private Job require(String name) {
    Job job = state.jobs.get(name);
    if (job == null) {
      throw new Failed("KeyError", "the schedule has no job '" + name + "'; jobs lists them", List.of(Value.of(name)),
          "");
    }
    return job;
  }

  @Override
  public Future<List<ScheduledJob>> jobs(String after, int most) {
    Bulk room = new Bulk(most);
    return Future.succeededFuture(state.jobs.tailMap(after, false).values().stream()
        .takeWhile(job -> room.admits(job.plan().call().args())).map(this::shown).toList());
  }

  private ScheduledJob shown(Job job) {
    Progress now = job.progress();
    String when = job.plan().when() + (state.bothDays.contains(job.name()) ? ", if both days match" : "");
    return new ScheduledJob(job.plan().name(), job.plan().call(), when, time(now.nextMs()),
        state.runs(job.name()), now.runs(), time(now.lastMs()), now.error(), state.paused.contains(job.name()),
        job.terms().timeLimitMs());
  }

  private static Optional<Long> time(long ms) {
    return ms == ScheduleFact.NEVER ? Optional.empty() : Optional.of(ms);
  }

  @Override
  public Future<Integer> size() {
    return Future.succeededFuture(state.jobs.size());
  }

  // ---------------------------------------------------------------- who

  @Override
  protected boolean isInUse() {
    return !state.jobs.isEmpty();
  }

  /** The jobs in the order in which they run. What is left of their lease is the time until then. */
  @Override
  protected Stream<Holding> holdings() {
    return state.order.waiting().map(job -> new Holding(new Holder(null, job.name()), Who.JOB, 1, servesSinceMs,
        Optional.of(Math.max(0, job.progress().nextMs() - wallMs())), 0));
  }

  // ---------------------------------------------------------------- state

  @Override
  protected long itemCount() {
    return state.jobs.size();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("jobs", Value.of(state.jobs.size()));
    details.accept("running", Value.of(state.running.size()));
    details.accept("paused", Value.of(state.paused.size()));
    details.accept("calls", Value.of(state.calls()));
  }
}
