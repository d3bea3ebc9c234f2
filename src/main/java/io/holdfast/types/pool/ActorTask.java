package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Origin;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/** What a {@link PendingTask} has if it is a method of an actor. */
final class ActorTask {
  /** A method that loses its worker so often is taken for the cause. */
  static final int TRIES = 5;
  /** Of one type that no worker offers. Further ones wait at their actors, and leave the pool to other calls. */
  static final int MOST_WITHOUT_WORKER = 1_000;
  /** The sessions of killed processes end one by one, and each may be given the method first. That is one loss. */
  private static final long ONE_LOSS_MS = 1_000;
  private static final long LONGEST_ASK_MS = 30_000;

  private final Origin origin;
  private List<ObjectCall> messages = List.of(); // of the present attempt
  private int losses;
  private long lostAtMs;

  /** @param origin the operation of the actor */
  ActorTask(Origin origin) {
    this.origin = origin;
  }

  /** Its worker was lost. @return whether it may run again */
  boolean survivesLoss(long nowMs) {
    if (losses == 0 || nowMs - lostAtMs >= ONE_LOSS_MS) {
      losses++;
      lostAtMs = nowMs;
    }
    return losses < TRIES;
  }

  void sends(List<ObjectCall> calls) {
    messages = calls;
  }

  /** With the origin, by which a cycle is refused. */
  CallData question(ObjectCall call, long nowMs) {
    return new CallData(CallTarget.of(call.object()), call.op(), Arguments.of(call.args()), Caller.anonymous(),
        nowMs + LONGEST_ASK_MS, null, origin);
  }

  ActorOutcome<Value> outcome(TaskAnswer<Value> answer) {
    int announced = answer.effects().map(effects -> effects.toActors().size()).orElse(0);
    if (announced != messages.size()) {
      throw new Failed("ValueError", "the worker has sent " + messages.size() + " messages, but 'to_actors' has "
          + announced + " entries; correct the worker. The call had no effect");
    }
    return new ActorOutcome<>(answer.result(), answer.effects(), messages, answer.lacks());
  }

  static ActorOutcome<Value> lacking(String what) {
    return new ActorOutcome<>(Value.none(), Optional.empty(), List.of(), Optional.of(what));
  }
}
