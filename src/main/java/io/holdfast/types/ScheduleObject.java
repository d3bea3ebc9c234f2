package io.holdfast.types;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.MissingDependency;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.object.Clock;
import io.holdfast.object.Holder;
import io.holdfast.object.Holding;
import io.holdfast.overview.Who;
import io.holdfast.types.ScheduleFact.Began;
import io.holdfast.types.ScheduleFact.Connected;
import io.holdfast.types.ScheduleFact.Ended;
import io.holdfast.types.ScheduleFact.Planned;
import io.holdfast.types.ScheduleFact.Progress;
import io.holdfast.types.ScheduleFact.Running;
import io.holdfast.types.ScheduleFact.Skipped;
import io.holdfast.types.ScheduleState.Job;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The operations of a schedule plan jobs. One timer, set to the next job, makes the calls.
 *
 * <p>A run is a fact before it is a call. The fact gives the call its number. After a crash the call is repeated under
 * this number: its object gives the first answer, or runs the call now.
 */
final class ScheduleObject extends BuiltInObject<ScheduleFact> implements SharedSchedule {
  private static final long SHORTEST_MS = 100;
  /** The latest time that is not a mistake, such as one in microseconds: the year 2286. */
  private static final long LATEST_MS = 9_999_999_999_999L;
  /** Somebody may set the clock on the wall, so look at it again after this time. */
  private static final long LONGEST_SLEEP_MS = 60_000;
  private static final long LONGEST_CALL_MS = 60_000;
  private static final long RETRY_MS = 100;
  private static final int MOST_RUNNING = 100;
  /** Other objects of the event loop wait meanwhile. The next times of many cron expressions take long to find. */
  private static final long LONGEST_TURN_MS = 2;
  private static final int LONGEST_ERROR = 500;

  private final ScheduleState state = new ScheduleState(undos);
  private boolean serves;
  private long servesSinceMs;
  private boolean connecting;
  private boolean connected;
  private Clock.Timer timer;
  private long wakesAtMs;

  ScheduleObject() {
    tellsUse();
  }

  // ---------------------------------------------------------------- plan

  @Override
  public Future<Boolean> at(String name, long timeMs, ObjectCall call) {
    if (timeMs < 1 || timeMs > LATEST_MS) {
      throw new BadArguments("'time_ms' is in milliseconds since 1970, at most " + LATEST_MS + ", not " + timeMs);
    }
    Planned plan = once(name, call, timeMs);
    Job before = state.jobs.get(name);
    return plan(plan, before != null && before.plan().equals(plan));
  }

  @Override
  public Future<Boolean> after(String name, long delayMs, ObjectCall call) {
    requireTime("delay_ms", 0, delayMs);
    return plan(once(name, call, wallMs() + delayMs));
  }

  private static Planned once(String name, ObjectCall call, long timeMs) {
    return new Planned(name, call, Optional.empty(), Optional.empty(), Optional.empty(), Missed.ONCE, timeMs);
  }

  @Override
  public Future<Boolean> every(String name, long everyMs, ObjectCall call, Missed missed) {
    requireTime("every_ms", SHORTEST_MS, everyMs);
    return plan(new Planned(name, call, Optional.of(everyMs), Optional.empty(), Optional.empty(), missed,
        wallMs() + everyMs));
  }

  @Override
  public Future<Boolean> cron(String name, String expression, ObjectCall call, String zone, Missed missed) {
    long firstMs = times(expression, zone).after(wallMs());
    if (firstMs == ScheduleFact.NEVER) {
      throw new BadArguments("'" + expression + "' never comes; check the day and the month");
    }
    return plan(new Planned(name, call, Optional.empty(), Optional.of(expression), Optional.of(zone), missed, firstMs));
  }

  private static ScheduleTimes times(String expression, String zone) {
    MissingDependency.require("com.cronutils.model.Cron", "a cron expression", "com.cronutils:cron-utils");
    return new ScheduleTimes(expression, zone);
  }

  private static void requireTime(String parameter, long least, long ms) {
    if (ms < least || ms > LONGEST_MS) {
      throw new BadArguments("'" + parameter + "' is " + least + " to " + LONGEST_MS + " milliseconds, not " + ms);
    }
  }

  private Future<Boolean> plan(Planned plan) {
    Job before = state.jobs.get(plan.name());
    return plan(plan, before != null && before.plan().isLike(plan));
  }

  /** @param isKnown whether there is such a job, which may have ended */
  private Future<Boolean> plan(Planned plan, boolean isKnown) {
    if (plan.name().isEmpty() || plan.name().length() > LONGEST_NAME) {
      throw new BadArguments("the name of a job has 1 to " + LONGEST_NAME + " characters, not "
          + plan.name().length());
    }
    if (plan.call().object().isEmpty() || plan.call().op().isEmpty()) {
      throw new BadArguments("'call' needs the names of an object and of one of its operations");
    }
    Arguments.of(plan.call().args());
    if (isKnown) {
      Progress now = state.jobs.get(plan.name()).progress();
      if (now.nextMs() != ScheduleFact.NEVER || now.running() != 0) {
        return Future.succeededFuture(false);
      }
    }
    commit(plan);
    wake();
    return Future.succeededFuture(true);
  }

  @Override
  public Future<Boolean> remove(String name) {
    boolean isThere = state.jobs.containsKey(name);
    if (isThere) {
      commit(new ScheduleFact.Removed(name));
    }
    return Future.succeededFuture(isThere);
  }

  // ---------------------------------------------------------------- look

  @Override
  public Future<ScheduledJob> job(String name) {
    Job job = state.jobs.get(name);
    if (job == null) {
      throw new Failed("KeyError", "the schedule has no job '" + name + "'; jobs lists them", List.of(Value.of(name)),
          "");
    }
    return Future.succeededFuture(shown(job));
  }

  @Override
  public Future<List<ScheduledJob>> jobs(String after, int most) {
    Bulk room = new Bulk(most);
    return Future.succeededFuture(state.jobs.tailMap(after, false).values().stream()
        .takeWhile(job -> room.admits(job.plan().call().args())).map(ScheduleObject::shown).toList());
  }

  private static ScheduledJob shown(Job job) {
    Progress now = job.progress();
    return new ScheduledJob(job.plan().name(), job.plan().call(), job.plan().when(), time(now.nextMs()),
        now.running() != 0, now.runs(), time(now.lastMs()), now.error());
  }

  private static Optional<Long> time(long ms) {
    return ms == ScheduleFact.NEVER ? Optional.empty() : Optional.of(ms);
  }

  @Override
  public Future<Integer> size() {
    return Future.succeededFuture(state.jobs.size());
  }

  // ---------------------------------------------------------------- the timer

  @Override
  void begun() {
    serves = true;
    servesSinceMs = nowMs();
    if (!state.running.isEmpty()) {
      wakeIn(1);
    }
    wake();
  }

  /** Sets the timer to the next job. Operations may run in a batch that is undone, so only the timer makes calls. */
  private void wake() {
    if (serves && !state.waiting.isEmpty() && state.running.size() < MOST_RUNNING) {
      long leftMs = state.waiting.first().progress().nextMs() - wallMs();
      wakeIn(Math.min(Math.max(leftMs, 1), LONGEST_SLEEP_MS));
    }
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
    long now = wallMs();
    boolean isDue = !state.waiting.isEmpty() && state.waiting.first().progress().nextMs() <= now;
    if (!connected && (isDue || !state.running.isEmpty())) {
      connect();
      return;
    }
    long endMs = nowMs() + LONGEST_TURN_MS;
    while (nowMs() < endMs && state.running.size() < MOST_RUNNING && !state.waiting.isEmpty()
        && state.waiting.first().progress().nextMs() <= now) {
      begin(state.waiting.first(), now);
    }
    wake();
  }

  private void begin(Job job, long now) {
    Planned plan = job.plan();
    long dueMs = job.progress().nextMs();
    long nextMs = next(plan, dueMs);
    boolean hasMissed = nextMs != ScheduleFact.NEVER && nextMs <= now;
    if (hasMissed && plan.missed() != Missed.ALL) {
      nextMs = next(plan, now);
    }
    if (plan.missed() == Missed.SKIP && (hasMissed || now - dueMs > LONGEST_SLEEP_MS)) {
      commit(new Skipped(plan.name(), nextMs));
      return;
    }
    long number = state.calls() + 1;
    commit(new Began(plan.name(), number, nextMs));
    send(state.running.get(number), nowMs() + LONGEST_CALL_MS);
  }

  private static long next(Planned plan, long ms) {
    if (plan.everyMs().isPresent()) {
      long everyMs = plan.everyMs().get();
      return plan.firstMs() + (Math.max(0, ms - plan.firstMs()) / everyMs + 1) * everyMs;
    }
    return plan.cron().map(expression -> times(expression, plan.zone().orElseThrow()).after(ms))
        .orElse(ScheduleFact.NEVER);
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
        if (!done.result().equals(state.session())) {
          commit(new Connected(done.result()));
        }
        state.running.values().forEach(call -> send(call, nowMs() + LONGEST_CALL_MS));
        work();
      } else if (done.cause() instanceof Denied) {
        List.copyOf(state.running.keySet()).forEach(number -> commit(new Ended(number, Optional.of("Unknown: the host "
            + "was away too long to repeat the call, which may have run"))));
        commit(new Connected(""));
        connect();
      } else {
        wakeIn(RETRY_MS);
      }
    });
  }

  /** @param untilMs until then it is worth trying again */
  private void send(Running call, long untilMs) {
    long[] open = state.running.headMap(call.number()).keySet().stream().mapToLong(number -> number).toArray();
    call(new CallData(CallTarget.of(call.call().object()), call.call().op(), Arguments.of(call.call().args()),
        new Caller(state.session(), "", call.number(), call.number(), open), untilMs, null, null),
        answer -> answered(call, untilMs, answer));
  }

  private void answered(Running call, long untilMs, AsyncResult<Value> answer) {
    if (!state.running.containsKey(call.number())) {
      return;
    }
    if (answer.cause() instanceof Unavailable && nowMs() + RETRY_MS < untilMs) { // it did not run
      after(RETRY_MS, () -> send(call, untilMs));
      return;
    }
    connected &= !(answer.cause() instanceof Denied); // perhaps somebody has ended the session
    commit(new Ended(call.number(), Optional.ofNullable(answer.cause()).map(ScheduleObject::shown)));
    work();
  }

  private static String shown(Throwable failure) {
    String text = failure.toString();
    return text.length() <= LONGEST_ERROR ? text : text.substring(0, LONGEST_ERROR) + "…";
  }

  // ---------------------------------------------------------------- who

  @Override
  protected boolean isInUse() {
    return !state.jobs.isEmpty();
  }

  /** The jobs in the order in which they run. What is left of their lease is the time until then. */
  @Override
  protected Stream<Holding> holdings() {
    return state.waiting.stream().map(job -> new Holding(new Holder(null, job.plan().name()), Who.JOB, 1, servesSinceMs,
        Optional.of(Math.max(0, job.progress().nextMs() - wallMs())), 0));
  }

  // ---------------------------------------------------------------- state

  @Override
  void change(ScheduleFact fact) {
    state.apply(fact);
  }

  @Override
  protected Stream<ScheduleFact> snapshot() {
    return state.snapshot();
  }

  @Override
  protected long itemCount() {
    return state.jobs.size();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("jobs", Value.of(state.jobs.size()));
    details.accept("running", Value.of(state.running.size()));
    details.accept("calls", Value.of(state.calls()));
  }
}
