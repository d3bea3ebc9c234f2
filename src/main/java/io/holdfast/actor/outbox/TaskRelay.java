package io.holdfast.actor.outbox;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.code.Rota;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.code.TaskRun;
import io.holdfast.actor.code.TaskRun.Completion;
import io.holdfast.actor.outbox.OutboxOwner.Delivery;
import io.holdfast.actor.rate.RateRule;
import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.BacklogRows;
import io.holdfast.actor.store.BacklogRows.Row;
import io.holdfast.actor.store.TaskCounts;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Origin;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.TraceContext;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.Loop;
import io.holdfast.system.Backoff;
import io.holdfast.types.pool.WorkerReports;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives the tasks of all actors to their {@link TaskCode}, until an attempt is final. Actors take turns, and each
 * task pauses by itself. Guarded by the lock of its {@link Outboxes}.
 *
 * <pre>
 *        Limited
 *          ▲ ▼
 * Made ─► Ready ─► Offered ─► Running ─► Storing ─► Ended
 *           ▲         │          │          │
 *           └──── Pausing ◄──────┴──────────┘
 * </pre>
 *
 * A task pauses if its code declines, if an attempt has failed, or if its sender cannot store the outcome yet. That
 * outcome then goes from Ready to Storing, so code does not run again for a full disk. A new leader may begin with
 * Pausing. A task that is cancelled, discarded or dropped goes to Ended from any phase. One that pauses also ends
 * here when the {@link Backlog} takes it.
 *
 * <p>A task that an operator has paused goes to Suspended instead of beginning an attempt, and from there to Ready.
 *
 * <p>A task is Limited while it waits in the {@link RateLanes}, and the backlog may take it then, too. If its rate does
 * not let it begin when it gets its place, or no worker takes it during its slot, it goes back to Ready.
 */
final class TaskRelay {
  private static final Backoff WITHOUT_CODE = new Backoff(500, ActorCounts.LONGEST_RETRY_MS);
  private static final int DECLINES_BEFORE_DEFERRAL = 3;
  /** A token admits calls of internal operations, so no client may guess it, and no later leader may repeat it. */
  private static final SecureRandom TOKENS = new SecureRandom();
  /** Every language reads smaller numbers exactly. */
  private static final long TOKEN_BOUND = 1L << 53;
  private static final Made MADE = new Made();
  private static final Ready READY = new Ready(null);
  private static final Suspended SUSPENDED = new Suspended();
  private static final Limited LIMITED = new Limited();
  private static final Ended ENDED = new Ended();

  private sealed interface TaskPhase {
    /** The attempt that is under way, or null. */
    default Run run() {
      return null;
    }

    /** What the sender has yet to store, or null. */
    default Delivery outcome() {
      return null;
    }
  }

  /** The turn that has made it is not durable yet. */
  private record Made() implements TaskPhase { }

  private record Ready(Delivery outcome) implements TaskPhase { }

  private record Limited() implements TaskPhase { }

  /** It waits for a place at its code. */
  private record Offered(Run run) implements TaskPhase { }

  private record Running(Run run) implements TaskPhase { }

  private record Storing(Delivery outcome) implements TaskPhase { }

  private record Pausing(Delivery outcome, long untilMs) implements TaskPhase { }

  private record Suspended() implements TaskPhase { }

  private record Ended() implements TaskPhase { }

  final RateLanes lanes;
  private final Outboxes outboxes;
  private final Loop loop;
  private final FailureLog failureLog;
  private final Map<Long, Task> byNumber = new LinkedHashMap<>();
  private final Map<String, Kind> kinds = new LinkedHashMap<>();
  private final TreeSet<Task> pausing = new TreeSet<>(Comparator.comparingLong(Task::untilMs)
      .thenComparingLong(task -> task.number));
  private Clock.Timer pauseTimer; // one serves all; null if none is set
  private final Map<Long, Run> byToken = new ConcurrentHashMap<>(); // the attempts at workers
  private int atWork; // the tasks that are Running or Storing
  private volatile Promise<Void> finished; // null unless the host is about to stop

  TaskRelay(Outboxes outboxes, FailureLog failureLog) {
    this.outboxes = outboxes;
    this.failureLog = failureLog;
    loop = outboxes.loop;
    lanes = new RateLanes(outboxes, this);
  }

  // ---------------------------------------------------------------- the phases

  private static boolean mayFollow(TaskPhase last, TaskPhase next) {
    if (next instanceof Ready) {
      return last instanceof Made || last instanceof Pausing || last instanceof Suspended
          || last instanceof Limited || last.run() != null;
    } else if (next instanceof Suspended) {
      return last instanceof Ready && last.outcome() == null || last.run() != null;
    } else if (next instanceof Offered || next instanceof Limited) {
      return last instanceof Ready && last.outcome() == null;
    } else if (next instanceof Running) {
      return last instanceof Offered;
    } else if (next instanceof Storing) {
      return last instanceof Running || last instanceof Ready;
    } else if (next instanceof Pausing) {
      return last instanceof Made || last instanceof Storing || last.run() != null;
    }
    return next instanceof Ended && !(last instanceof Ended);
  }

  /** The only place where a task changes its phase. All lines and counts follow from the phases. */
  private void move(Task task, TaskPhase next) {
    assert Thread.holdsLock(outboxes) && mayFollow(task.phase, next)
        : loop.defect("the task " + task.number + " cannot go from " + task.phase.getClass().getSimpleName() + " to "
            + next.getClass().getSimpleName());
    boolean endsSlot = task.phase instanceof Offered || next instanceof Ended;
    count(task, -1);
    task.phase = next;
    count(task, 1);
    if (finished != null && atWork == 0) {
      loop.run(finished::tryComplete);
    }
    if (next instanceof Pausing && pausing.first() == task) {
      setPauseTimer();
    } else if (next instanceof Ended) {
      byNumber.remove(task.number);
      if (--task.kind.open == 0) {
        kinds.remove(task.kind.name);
      }
      task.counts.open.decrementAndGet();
      outboxes.left(task);
      assert task.sender.messages > 0 || task.sender.resultBytes == 0 : loop.defect("a result has outlived its task");
    }
    if (endsSlot) {
      lanes.endSlot(task.number);
    }
  }

  private void count(Task task, int sign) {
    TaskPhase phase = task.phase;
    if (phase instanceof Ready && sign > 0 && !task.isWithdrawn) {
      task.kind.ready.add(task);
    } else if (phase instanceof Ready) {
      task.kind.ready.remove(task);
    } else if (phase instanceof Pausing) {
      include(pausing, task, sign > 0);
      (task.throttled == null ? task.counts.pausing : task.counts.limited).addAndGet(sign);
    } else if (phase instanceof Limited) {
      task.counts.limited.addAndGet(sign);
    } else if (phase instanceof Running) {
      task.counts.running.addAndGet(sign);
    }
    atWork += phase instanceof Running || phase instanceof Storing ? sign : 0;
    task.kind.underWay += phase.run() != null || phase instanceof Storing ? sign : 0;
    task.sender.resultBytes += task.hasResult() ? sign * task.resultBytes : 0;
  }

  private static void include(Set<Task> line, Task task, boolean isIn) {
    if (isIn) {
      line.add(task);
    } else {
      line.remove(task);
    }
  }

  /** @param latest its failed attempt under an earlier leader; null for none */
  Pending add(OutboxOwner sender, MessageSent fact, OutcomeExpected expected, TraceContext trace,
      AttemptFailed latest) {
    Task task = new Task(sender, fact, expected, trace);
    byNumber.put(task.number, task);
    task.kind.open++;
    task.counts.open.incrementAndGet();
    if (latest != null) {
      task.failures = latest.failures();
      if (latest.wasThrottled()) {
        task.throttled = ThrottledTime.of(latest);
      } else {
        task.counts.waits(loop.nowMs() - Math.max(0, loop.wallMs() - latest.atMs()),
            "The task " + task + " has failed: " + latest.error());
      }
      move(task, new Pausing(null, loop.nowMs() + latest.leftMs(loop.wallMs())));
    }
    return task;
  }

  /** Begins what is ready. Call this without the lock. */
  private void offer(Kind kind) {
    List<Runnable> steps = new ArrayList<>(1);
    synchronized (outboxes) {
      TaskCode code = outboxes.isOpen() ? outboxes.classes.tasks(kind.name) : null;
      for (Task next = code == null ? null : kind.next(); next != null; next = kind.next()) {
        Task task = next;
        Delivery outcome = task.phase.outcome();
        if (outcome == null && task.isPaused()) {
          move(task, SUSPENDED);
          continue;
        } else if (outcome == null && needsSlot(task, code)) {
          limit(task, code, steps);
          continue;
        }
        Run run = outcome == null ? new Run(task, task.call()) : null;
        move(task, outcome == null ? new Offered(run) : new Storing(outcome));
        steps.add(outcome == null ? () -> code.run(run) : () -> store(task, outcome));
      }
    }
    steps.forEach(Runnable::run);
  }

  /** Returns what the sender has to store, or null for nothing. */
  private Delivery completed(Task task, Run run, Completion how) {
    if (task.phase.run() != run) {
      return null; // it was cancelled
    } else if (how instanceof Completion.Declined && task.isPaused()) {
      move(task, SUSPENDED);
      return null;
    } else if (how instanceof Completion.Declined declined) {
      task.trouble = run.isCancelled() ? null : declined.reason().getMessage();
      if (declined.reason() instanceof Unavailable why) {
        task.counts.waits(loop.nowMs(), "The task " + task + " waits: " + why.getMessage());
      }
      move(task, new Pausing(null, loop.nowMs() + WITHOUT_CODE.pauseMs(declined.backsOff() ? task.waits++ : 0)));
      if (task.waits > DECLINES_BEFORE_DEFERRAL && task.losses == 0) { // only the relay knows of losses
        deferIfCrowded(task);
      }
      return null;
    }
    task.trouble = null;
    if (how instanceof Completion.NeedsSlot) {
      task.hasLostSlot = run.hasSlot;
      move(task, READY);
      return null;
    } else if (how instanceof Completion.Throttling throttling) {
      move(task, new Storing(throttled(task, run, throttling)));
      return task.phase.outcome();
    }
    task.throttled = null;
    move(task, new Storing(how instanceof Completion.Threw threw
        ? new Delivery(run.message, null, threw.error(), threw.isFinal() ? null : new AttemptFailed(task.number,
            run.number, 0, threw.pauseMs(), ActorFact.shown(threw.error())))
        : new Delivery(run.message, ((Completion.Done) how).result(), null, null)));
    return task.phase.outcome();
  }

  private void store(Task task, Delivery outcome) {
    outboxes.store(task.sender, () -> List.of(outcome), count -> {
      synchronized (outboxes) {
        if (task.phase instanceof Storing) { // else it has ended meanwhile
          stored(task, outcome, count > 0);
        }
      }
      offer(task.kind);
    });
  }

  private void stored(Task task, Delivery outcome, boolean isDurable) {
    if (!isDurable) {
      move(task, new Pausing(outcome, loop.nowMs() + WITHOUT_CODE.firstMs()));
    } else if (outcome.retry() == null) {
      move(task, ENDED);
    } else {
      task.waits = 0;
      task.failures = outcome.retry().failures();
      move(task, new Pausing(null, loop.nowMs() + outcome.retry().pauseMs()));
      if (!task.hasLostWorker) { // the backlog would forget that it is a suspect
        deferIfCrowded(task);
      }
    }
  }

  /** Lets a task spend its pause in the backlog, if others need its room. */
  private void deferIfCrowded(Task task) {
    if (!task.isWithdrawn && task.line.needsRoomOf(task)) {
      task.line.trouble = task.trouble;
      task.line.defer(task, 0, task.untilMs());
      move(task, ENDED);
    }
  }

  private void setPauseTimer() {
    if (pauseTimer != null) {
      pauseTimer.stop();
    }
    pauseTimer = outboxes.isClosed() || pausing.isEmpty() ? null
        : loop.after(pausing.first().untilMs() - loop.nowMs(), this::endPauses);
  }

  private void endPauses() {
    List<Task> due;
    synchronized (outboxes) {
      due = pausing.stream().takeWhile(task -> task.untilMs() <= loop.nowMs()).limit(Doors.MOST_UNDER_WAY).toList();
      due.forEach(Task::retry);
      setPauseTimer();
    }
    due.stream().map(task -> task.kind).distinct().forEach(this::offer);
  }

  /** Call this without the lock. */
  void classesChanged() {
    List<Kind> all;
    synchronized (outboxes) {
      pausing.stream().filter(task -> task.trouble != null).toList().forEach(Task::retry);
      byNumber.values().stream().filter(task -> task.phase instanceof Suspended && !task.isPaused()).forEach(task -> {
        lanes.pauseEnded(task.line);
        move(task, READY);
      });
      lanes.classesChanged();
      all = List.copyOf(kinds.values());
    }
    all.forEach(this::offer);
  }

  /** Ends the task, and hands over an attempt that has to be cancelled. Returns false if there is no such task. */
  boolean forget(long number, Consumer<Call> underWay) {
    Task task = byNumber.get(number);
    if (task != null) {
      Optional.ofNullable(task.phase.run()).ifPresent(underWay);
      move(task, ENDED);
    }
    return task != null;
  }

  /** Hands a worker's reports to their attempt, unless that has ended. Call this without the lock. */
  void report(Call call) {
    WorkerReports given = WorkerReports.in(call);
    Run run = byToken.get(given.token());
    if (run != null && run.actor().equals(call.target().name())) {
      run.loop().run(() -> run.report(given.first(), given.calls()));
    }
  }

  Future<Void> finish() {
    finished = finished == null ? Promise.promise() : finished;
    return atWork == 0 ? Future.succeededFuture() : finished.future();
  }

  /** Call this without the lock. */
  void close() {
    List<Run> underWay;
    synchronized (outboxes) {
      underWay = byNumber.values().stream().map(task -> task.phase.run()).filter(Objects::nonNull).toList();
      setPauseTimer();
      lanes.setTimer();
    }
    underWay.forEach(Call::cancel);
  }

  // ---------------------------------------------------------------- rates

  private boolean needsSlot(Task task, TaskCode code) {
    return outboxes.pacer.paces(code.rate(task.operation, outboxes.classes)) && !lanes.hasSlot(task.number);
  }

  /** Puts a task into the lane of its key, or adds the step that fails it. */
  private void limit(Task task, TaskCode code, List<Runnable> steps) {
    RateRule rule = code.rate(task.operation, outboxes.classes);
    ObjectCall call = task.call();
    long key = rule.keyOf(call.args());
    if (lanes.hasExpired(task, key)) {
      Delivery outcome = new Delivery(new MessageSent(task.number, call, false), null,
          code.throttledTooLong(task.toString(), "all attempts with its key", rule), null);
      move(task, new Storing(outcome));
      steps.add(() -> store(task, outcome));
    } else {
      boolean first = task.hasLostSlot;
      task.hasLostSlot = false;
      move(task, LIMITED);
      lanes.add(task, rule, key, first);
    }
  }

  private Delivery throttled(Task task, Run run, Completion.Throttling how) {
    long nowMs = loop.wallMs();
    long usedMs = task.throttled == null ? 0 : task.throttled.usedMsAt(nowMs);
    task.throttled = new ThrottledTime(usedMs, nowMs, how.pauseMs());
    String shown = ActorFact.shown(how.error());
    if (usedMs >= run.rate.rule.throttledMs()) {
      return new Delivery(run.message, null,
          run.code().throttledTooLong(task.toString(), "its attempts (" + shown + ")", run.rate.rule), null);
    }
    return new Delivery(run.message, null, how.error(), new AttemptFailed(task.number, task.failures, 0, how.pauseMs(),
        shown, Optional.of(nowMs - usedMs)));
  }

  /** Returns when a task was made. Empty unless it waits for its rate, here or in that line. */
  OptionalLong limitedSinceMs(BacklogLine line, long number) {
    Task task = byNumber.get(number);
    if (task != null) {
      return task.phase instanceof Limited ? OptionalLong.of(task.sinceMs) : OptionalLong.empty();
    }
    Row row = line.rows.get(Row.at(0, number));
    return row != null && row.dueMs() == BacklogRows.LIMITED ? OptionalLong.of(line.backlog.loopMs(row.sinceMs()))
        : OptionalLong.empty();
  }

  /** Lets a task wait for its rate in the backlog, if others need its room. */
  void makeRoom(long number) {
    Task task = byNumber.get(number);
    if (task != null && task.phase instanceof Limited && !task.isWithdrawn && !task.hasLostWorker
        && task.line.needsRoomOf(task)) {
      task.line.trouble = task.trouble;
      task.line.deferLimited(task);
      move(task, ENDED);
    }
  }

  /** A task has left its lane. */
  void resume(BacklogLine line, long number) {
    Task task = byNumber.get(number);
    if (task != null) {
      move(task, READY);
    } else {
      line.resume(number, lanes.hasSlot(number));
    }
  }

  /** A deferred message or task was fetched, or has ended. */
  void leftBacklog(long number) {
    if (!byNumber.containsKey(number)) {
      lanes.endSlot(number);
    }
  }

  /** Begins what is ready of the tasks with this name. Call this without the lock. */
  void offer(String name) {
    Kind kind;
    synchronized (outboxes) {
      kind = kinds.get(name);
    }
    if (kind != null) {
      offer(kind);
    }
  }

  // ---------------------------------------------------------------- for the operator

  Stream<? extends Pending> waiting(Collection<MessageSent> outbox) {
    return outbox.stream().map(fact -> byNumber.get(fact.number())).filter(task -> task != null && task.waits());
  }

  Stream<OutboxOwner> sendersThatWait() {
    return byNumber.values().stream().filter(Task::waits).map(task -> task.sender);
  }

  boolean runs(long number) {
    return byNumber.containsKey(number) && byNumber.get(number).phase instanceof Running;
  }

  List<String> withoutCode() {
    return kinds.values().stream().filter(Kind::lacksCode)
        .filter(kind -> byNumber.values().stream().anyMatch(task -> task.kind == kind && !task.isPaused()))
        .map(kind -> kind.name).toList();
  }

  /** The tasks of one {@link TaskCode}. */
  private final class Kind {
    private final String name;
    private final Rota<Task> ready = new Rota<>(task -> task.sender.name);
    private int underWay;
    private int open;

    Kind(String name) {
      this.name = name;
    }

    /** Takes the next task that may be offered, or returns null. */
    Task next() {
      return underWay < Doors.MOST_UNDER_WAY ? ready.poll() : null;
    }

    boolean lacksCode() {
      return outboxes.classes.tasks(name) == null;
    }
  }

  private final class Task extends Pending {
    private final Kind kind;
    private final String operation;
    private final byte[] arguments; // as values they would take five times the heap
    private final TaskTerms terms;
    private final TaskCounts counts;
    private final String takerOfResult; // null for none
    private TaskPhase phase = MADE;
    private long resultBytes; // weighed once, and outside the lock
    private int failures;
    private int losses; // only its attempts use this, on the sender's loop
    private volatile boolean hasLostWorker; // in its latest attempt
    private boolean hasLostSlot;
    private ThrottledTime throttled; // null unless its latest attempt was throttled
    private int waits; // how often in a row its code has declined
    private String trouble; // why it has the last time; null if it has not

    Task(OutboxOwner sender, MessageSent fact, OutcomeExpected expected, TraceContext trace) {
      super(sender, fact.number(), trace, loop.nowMs());
      kind = kinds.computeIfAbsent(fact.call().object(), Kind::new);
      operation = fact.call().op().intern();
      arguments = ValueJson.toBytes(fact.call().args());
      terms = expected.task().orElseThrow();
      counts = sender.counts.tasks(kind.name);
      takerOfResult = expected.wantsResult() ? expected.then().orElseThrow().op().intern() : null;
    }

    long untilMs() {
      return ((Pausing) phase).untilMs;
    }

    boolean isPaused() {
      return outboxes.isPaused(line);
    }

    boolean hasResult() {
      return phase.outcome() != null && phase.outcome().error() == null;
    }

    boolean waits() {
      return !(phase instanceof Made) && !hasResult()
          && (kind.lacksCode() || trouble != null || failures > 0 || loop.nowMs() - sinceMs >= NOTABLE_MS);
    }

    @Override
    ObjectCall call() {
      return new ObjectCall(kind.name, operation, ValueJson.fromBytes(arguments));
    }

    @Override
    void durable() {
      if (phase instanceof Made) {
        move(this, READY);
      }
    }

    @Override
    void dispatch() {
      offer(kind);
    }

    @Override
    String trouble(AttemptFailed latest) {
      TaskCode code = outboxes.classes.tasks(kind.name);
      String why = isPaused() && phase.run() == null ? PausedTasks.REASON
          : code == null ? ActorClasses.missingTasks(kind.name) : trouble;
      return why != null ? ActorFact.shown(why)
          : latest == null ? phase instanceof Limited ? RateLanes.WAITS : ""
          : latest.wasThrottled() ? RateLanes.WAITS + ": " + latest.error()
          : "attempt " + latest.failures() + " of " + code.terms(operation, terms, outboxes.classes).attempts()
              + " has failed: " + latest.error();
    }

    @Override
    void retry() {
      if (phase instanceof Pausing) {
        move(this, new Ready(phase.outcome()));
      }
    }

    @Override
    PromisedCall withdraw() {
      kind.ready.remove(this);
      return phase.run();
    }

    @Override
    boolean isStopped() {
      return phase.run() == null && !(phase instanceof Storing && phase.outcome().retry() == null);
    }

    @Override
    void endWithdrawal(boolean isDiscarded) {
      if (isDiscarded && !(phase instanceof Ended)) {
        move(this, ENDED);
      } else if (phase instanceof Ready) {
        kind.ready.add(this);
      }
    }

    @Override
    public String toString() {
      return kind.name + "." + operation + " of '" + sender.name + "'";
    }
  }

  private final class Run extends TaskRun {
    private final Task task;
    private final MessageSent message;
    private final boolean hasSlot;
    private RateCheck rate; // null until it has a place

    Run(Task task, ObjectCall call) {
      super(new CallData(CallTarget.of(call.object()), call.op(), Arguments.of(call.args()), Caller.anonymous(),
          NO_DEADLINE, null, null, task.trace), task.terms, task.failures + 1);
      this.task = task;
      message = new MessageSent(task.number, call, false);
      hasSlot = lanes.hasSlot(task.number);
    }

    @Override
    public Loop loop() {
      return task.sender.loop();
    }

    @Override
    public ActorHost host() {
      return outboxes.host;
    }

    @Override
    public Origin originOfCalls() {
      return Origin.of(task.sender.name, task.sender.incarnation, 0, null);
    }

    @Override
    public Optional<String> takerOfResult() {
      return Optional.ofNullable(task.takerOfResult);
    }

    @Override
    public int countLoss() {
      task.hasLostWorker = true;
      return ++task.losses;
    }

    @Override
    public int losses() {
      return task.losses;
    }

    @Override
    public ActorClasses classes() {
      return outboxes.classes;
    }

    @Override
    public long admitReports() {
      long token = TOKENS.nextLong(1, TOKEN_BOUND);
      byToken.put(token, this);
      answer().onComplete(ended -> byToken.remove(token));
      return token;
    }

    @Override
    protected Future<Value> deliver(ObjectCall report) {
      ReportCall call = new ReportCall(this, task.number, report);
      task.sender.call(call);
      return call.answer();
    }

    /** Results wait in the heap until their actor has stored them. */
    @Override
    public String whyNotNow() {
      if (outboxes.isClosed()) { // the attempts that were stopped first have freed their places
        return "this host no longer runs its actor";
      } else if (finished != null) {
        return "this host is stopping; the next leader runs the task";
      } else if (task.isPaused()) {
        return PausedTasks.REASON;
      }
      return task.sender.resultBytes <= Effects.MOST_OUTBOX_BYTES ? outboxes.journal.refusal(true)
          : "its actor has not taken the results of earlier tasks yet; 'holdfast failed' and 'holdfast who' say why";
    }

    @Override
    protected void checkRate(TaskCode code, Consumer<Boolean> then) {
      rate = new RateCheck(outboxes.pacer, code.rate(task.operation, outboxes.classes), message.call().args(), loop());
      rate.start(hasSlot, then);
    }

    @Override
    public Optional<Long> slotMs() {
      return rate.slotMs();
    }

    @Override
    public void began() {
      synchronized (outboxes) {
        if (task.phase.run() == this) {
          task.hasLostWorker = false;
          move(task, new Running(this));
        }
      }
    }

    @Override
    protected void end(Completion how) {
      if (isAnswered()) {
        return;
      }
      if (rate != null) {
        rate.ended(how);
      }
      task.resultBytes = how instanceof Completion.Done done ? Weight.of(done.result(), Effects.MOST_CALL_BYTES) : 0;
      Delivery outcome;
      synchronized (outboxes) {
        outcome = completed(task, this, how);
      }
      if (outcome == null) {
        offer(task.kind);
      } else {
        store(task, outcome); // before the answer, which lets the next attempt begin
      }
      if (how instanceof Completion.Done done) {
        succeed(done.result());
      } else if (how instanceof Completion.Threw threw) {
        String sentence = "Attempt " + number + " of " + terms().attempts() + " of the task " + task + " has failed: "
            + ActorFact.shown(threw.error());
        task.counts.failed(loop.nowMs(), sentence);
        failureLog.warn(task.sender.counts.type + " task " + this, sentence, Refusal.stackOf(threw.error()));
        fail(threw.error());
      } else if (how instanceof Completion.Throttling throttling) {
        fail(throttling.error());
      } else {
        fail(how instanceof Completion.Declined declined ? declined.reason() : new Unavailable(RateLanes.WAITS));
      }
    }
  }
}
