package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Origin;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.TraceContext;
import io.holdfast.object.Clock;
import io.holdfast.object.WaitLine;
import io.holdfast.value.DictValue;
import io.holdfast.value.UntypedState;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What a {@link PendingTask} has if it is a method of an actor. */
final class ActorTask {
  /** A method that loses its worker so often is taken for the cause. */
  static final int TRIES = 5;
  /** One loss says nothing: workers are killed for many reasons, and suspects run one after the other. */
  static final int LOSSES_OF_SUSPECT = 2;
  /** A suspect that has run for so long lets the next one begin. It is twice the time in which a loss is noticed. */
  static final long TRIAL_MS = 10_000;
  /** Of one type that no worker offers. Further ones wait at their actors, and leave the pool to other calls. */
  static final int MOST_WITHOUT_WORKER = 1_000;
  /** The sessions of killed processes end one by one, and each may be given the method first. That is one loss. */
  private static final long ONE_LOSS_MS = 1_000;
  /** The other methods of a batch could use up a shorter time limit. */
  private static final long SHORTEST_LIMIT_IN_BATCH_MS = 10_000;
  private static final long LONGEST_ASK_MS = 30_000;

  private final ActorTurn turn;
  private final Origin origin;
  private List<ObjectCall> messages = List.of(); // of the present attempt
  private int losses;
  private long lostAtMs;
  private PoolWorker worker; // null unless one runs it
  private int asks; // that it waits for
  private boolean isCounted; // at that worker
  private boolean isOnTrial; // it keeps other suspects from that worker
  private final List<Clock.Timer> timers = new ArrayList<>(0);
  private WaitLine mourners; // wait until no worker runs it; null if nobody ever did

  /** @param origin the operation of the actor */
  ActorTask(ActorTurn turn, Origin origin) {
    this.turn = turn;
    this.origin = origin;
  }

  ActorTurn turn() {
    return turn;
  }

  /** A worker has taken it. */
  void runsAt(PoolWorker taker) {
    worker = taker;
    messages = List.of();
    asks = 0;
    isOnTrial = isSuspect();
    count();
  }

  /** @param timer is stopped with this attempt */
  void own(Clock.Timer timer) {
    timers.add(timer);
  }

  /** It may hang, and must not hold up the other suspects for ever. */
  void endTrial() {
    if (isCounted) {
      worker.count(turn.type(), false, 1);
      worker.count(turn.type(), isOnTrial, -1);
    }
    isOnTrial = false;
  }

  /** Its worker has answered, or is lost. Until then the method has a thread there, whether or not anybody waits. */
  void stops() {
    if (isCounted) {
      worker.count(turn.type(), isOnTrial, -1);
    }
    timers.forEach(Clock.Timer::stop);
    timers.clear();
    isCounted = false;
    worker = null;
  }

  /** While it waits for an answer, it leaves its place to others: one of them may be what it has asked. */
  void asks(int more) {
    asks = Math.max(0, asks + more);
    count();
  }

  private void count() {
    if (worker != null && isCounted != (asks == 0)) {
      isCounted = asks == 0;
      worker.count(turn.type(), isOnTrial, isCounted ? 1 : -1);
    }
  }

  boolean isSuspect() {
    return losses >= LOSSES_OF_SUSPECT;
  }

  /** Whether no other call is taken with it. A worker that was lost in a batch says nothing about its single calls. */
  boolean goesAlone() {
    return losses > 0 || turn.timeLimitMs().orElse(Long.MAX_VALUE) < SHORTEST_LIMIT_IN_BATCH_MS;
  }

  WaitLine mourners(Supplier<WaitLine> opener) {
    mourners = mourners == null ? opener.get() : mourners;
    return mourners;
  }

  /** No worker runs it any more, or nobody cares. */
  void forgotten() {
    if (mourners != null) {
      mourners.look();
    }
  }

  /** Its worker was lost. @return whether it may run again */
  boolean survivesLoss(long nowMs) {
    if (losses == 0 || nowMs - lostAtMs >= ONE_LOSS_MS && !(isSuspect() && asks > 0)) { // or another ran beside it
      losses++;
      lostAtMs = nowMs;
    }
    return losses < TRIES;
  }

  void sends(List<ObjectCall> calls) {
    messages = calls;
  }

  /** With the origin, by which a cycle is refused. @param session the worker's: it decides the form of the result */
  CallData question(ObjectCall call, String session, long nowMs) {
    return new CallData(CallTarget.of(call.object()), call.op(), Arguments.of(call.args()),
        new Caller(session, "", Call.NOT_REPEATED, 0), nowMs + LONGEST_ASK_MS, null, origin,
        turn.trace().map(its -> TraceContext.of(its::get)).orElse(null));
  }

  /** The turn names the actor, not the worker. So that reads only actors of the types that it may offer. */
  CallData readOfEntries(Map<String, Value> range, long nowMs) {
    Map<Value, Value> read = new LinkedHashMap<>();
    range.forEach((name, part) -> read.put(Value.of(name), part));
    read.put(Value.of("of_operation"), Value.of(true));
    read.put(Value.of(ActorTurn.TOKEN), Value.of(turn.entriesToken()
        .orElseThrow(() -> new BadArguments("this actor has no entries; read only those that 'turn' names"))));
    return new CallData(CallTarget.of(ActorNames.of(turn.type(), turn.key())), "$entries",
        Arguments.positional(new DictValue(read)), Caller.anonymous(), nowMs + LONGEST_ASK_MS, null, null);
  }

  /**
   * Replaces the unchanged items of the answer's state with those of the turn, before the call keeps the answer. A call
   * that has waited is in the old generation of the heap. Until that is collected, even an ended call keeps alive what
   * it refers to, so the collector would copy every record of every answer again and again.
   */
  TaskAnswer<Value> withKnownItems(TaskAnswer<Value> said) {
    return new TaskAnswer<>(said.id(), said.result(), said.error(), said.object(), said.unstarted(), said.lacks(),
        said.effects().map(its -> new ActorEffects(its.deleted(), its.version(),
            its.state().map(state -> UntypedState.after(turn.state(), state)), its.reminders(), its.cancelled(),
            its.toActors(), its.plans(), its.cancelledTasks(), its.entries(), its.names())),
        said.warnings(), said.verdict());
  }

  List<ObjectCall> messagesFor(TaskAnswer<Value> answer) {
    int announced = messagesOf(answer);
    if (announced != messages.size()) {
      throw new Failed("ValueError", "the worker has sent " + messages.size() + " messages, but 'to_actors' has "
          + announced + " entries; correct the worker. The call had no effect");
    }
    return messages;
  }

  /** How many messages the answer says that its method has sent. */
  static int messagesOf(TaskAnswer<Value> answer) {
    return answer.effects().map(effects -> effects.toActors().size()).orElse(0);
  }

  static ActorOutcome<Value> lacking(String what) {
    return new ActorOutcome<>(Value.none(), Optional.empty(), List.of(), Optional.of(what), Optional.empty(),
        Optional.empty(), Optional.of(ActorVerdict.declining(ActorVerdict.TYPE)));
  }
}
