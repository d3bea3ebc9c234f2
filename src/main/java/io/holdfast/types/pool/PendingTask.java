package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.object.WaitLine;
import io.holdfast.schema.Warnings;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/** A call for a worker, for as long as its caller waits. */
final class PendingTask {

  /** Says to a worker what to do. */
  interface Form {
    WorkerTask<Value> of(int attempt, Optional<Long> timeout);
  }

  long rank; // its place among the waiting calls, which the TaskBoard gives it
  private final long id;
  private Need need; // null for a method: only the thread that has the object can run it
  private final WorkerThread thread; // null for anything else
  private final int tries;
  private final long weight;
  private final long deadlineMs;
  private final WaitLine caller;
  private final Form form;
  private PoolWorker worker; // who runs it, or has to; null while any may take it
  private String taker; // the session that has taken it; null while none has
  private int attempts;
  private int refusals;
  private long declinedAtMs;
  private ActorTask actor; // null unless it is a method of an actor
  private ActorTurn attempt; // null unless it is the attempt of a task
  private long slotEndMs = Call.NO_DEADLINE;
  private Clock.Timer limit; // of an attempt: ends its slot while it waits, and its time while it runs
  private TaskAnswer<Value> answer;
  private HoldfastException failure;

  /**
   * A call.
   *
   * @param worker who has to run it; null for any who offers what it needs
   * @param thread the thread of that worker
   * @param tries how often it may begin to run
   * @param weight of its arguments
   * @param caller a line for its caller alone
   */
  PendingTask(long id, Need need, PoolWorker worker, WorkerThread thread, int tries, long weight, long deadlineMs,
      WaitLine caller, Form form) {
    this.id = id;
    this.need = need;
    this.worker = worker;
    this.thread = thread;
    this.tries = tries;
    this.weight = weight;
    this.deadlineMs = deadlineMs;
    this.caller = caller;
    this.form = form;
  }

  PendingTask of(ActorTask method, long nowMs) {
    actor = method;
    declinedAtMs = nowMs; // it may find no worker at all
    return this;
  }

  /** Null unless it is a method of an actor. */
  ActorTask actor() {
    return actor;
  }

  /** A batch that its taker could not receive says nothing about its single calls. */
  boolean goesAlone() {
    return actor != null && (refusals > 0 || actor.goesAlone());
  }

  /** Whether it would starve at the end of a long line. */
  boolean isUrgent() {
    return hasSlot() || actor != null && actor.turn().hasBacklog().orElse(false);
  }

  PendingTask attempting(ActorTurn turn, long nowMs) {
    attempt = turn;
    turn.task().orElseThrow().slotMs().ifPresent(slotMs -> slotEndMs = nowMs + slotMs);
    if (losses() >= ActorTask.LOSSES_OF_SUSPECT) {
      suspect();
    }
    return this;
  }

  /** Null unless it is the attempt of a task. */
  ActorTurn attempt() {
    return attempt;
  }

  /** How many workers were lost while they ran earlier attempts of this task. */
  int losses() {
    return attempt.task().orElseThrow().losses().orElse(0);
  }

  /** Whether it is an attempt of an actor's task. */
  boolean isAttempt() {
    return attempt != null;
  }

  /** Whether it is an attempt that its rate lets begin only until {@link #slotEndMs}. */
  boolean hasSlot() {
    return slotEndMs != Call.NO_DEADLINE;
  }

  long slotEndMs() {
    return slotEndMs;
  }

  /** Stops the earlier timer. @param timer null for none */
  void limitedBy(Clock.Timer timer) {
    if (limit != null) {
      limit.stop();
    }
    limit = timer;
  }

  long id() {
    return id;
  }

  Need need() {
    return need;
  }

  WorkerThread thread() {
    return thread;
  }

  long weight() {
    return weight;
  }

  WaitLine caller() {
    return caller;
  }

  PoolWorker worker() {
    return worker;
  }

  // ---------------------------------------------------------------- who runs it

  boolean isTakenBy(String session) {
    return session.equals(taker);
  }

  boolean isTaken() {
    return taker != null;
  }

  /** Whether a worker has taken it, and has not answered. */
  boolean isAtWorker() {
    return taker != null && answer == null;
  }

  /** Whether a worker has ever begun to run it. */
  boolean hasBegun() {
    return attempts > 0;
  }

  boolean runsOnce() {
    return tries == 1;
  }

  boolean mayRunAgain() {
    return attempts < tries;
  }

  WorkerTask<Value> take(PoolWorker by, String session, long nowMs) {
    worker = by;
    taker = session;
    attempts++;
    if (actor != null) {
      actor.runsAt(by);
    }
    return form.of(attempts, deadlineMs == Call.NO_DEADLINE ? Optional.empty()
        : Optional.of(Math.max(1, deadlineMs - nowMs)));
  }

  /** The session that had taken it is gone. */
  void lose() {
    taker = null;
    worker = need == null ? worker : null;
  }

  /** The one who took it could not receive it. @return how often that has happened */
  int refuse() {
    giveBack();
    return ++refusals;
  }

  /** The one who took it has not begun to run it. */
  void giveBack() {
    lose();
    attempts--;
  }

  /** The one who took it cannot run it. @param narrower what it needs from now on */
  void decline(Need narrower, long nowMs) {
    giveBack();
    need = narrower;
    declinedAtMs = nowMs;
  }

  /** Any worker that offers it may take it again. */
  void forgetDeclines() {
    need = need.isSuspect() ? need.offer().suspected() : need.offer();
  }

  /** From now on it runs beside no other suspect. */
  void suspect() {
    need = need.suspected();
  }

  long declinedAtMs() {
    return declinedAtMs;
  }

  // ---------------------------------------------------------------- what its caller is told

  void answer(TaskAnswer<Value> given) {
    answer = actor == null ? given : actor.withKnownItems(given);
    caller.look();
  }

  /** @param why says that the call had no effect, unless it is Unknown */
  void fail(HoldfastException why) {
    failure = told(why);
    caller.look();
  }

  boolean isOver() {
    return answer != null || failure != null;
  }

  /** @throws HoldfastException when it has none */
  TaskAnswer<Value> answer() {
    if (failure != null) {
      throw failure;
    }
    answer.error().ifPresent(error -> {
      throw TaskError.failure(error, answer.verdict().flatMap(ActorVerdict::attributes));
    });
    return answer;
  }

  /** As {@link #answer()}, for a method or a task of an actor. */
  ActorOutcome<Value> outcome(ActorTurn turn) {
    boolean takesError = failure == null && answer.verdict().isPresent() && turn.takesVerdicts().orElse(false);
    TaskAnswer<Value> said = takesError ? answer : answer();
    return new ActorOutcome<>(said.result(), said.effects(),
        actor == null || said.error().isPresent() ? List.of() : actor.messagesFor(said), said.lacks(),
        said.warnings().map(all -> all.stream().limit(Warnings.MOST).toList()), said.error(), said.verdict());
  }

  /** The reason why the caller leaves says that the call had no effect. */
  HoldfastException told(HoldfastException reason) {
    return !hasBegun() || actor != null || reason instanceof Unknown ? reason
        : new Unknown("a worker had begun to run this call, so it may take effect: " + reason.getMessage());
  }
}
