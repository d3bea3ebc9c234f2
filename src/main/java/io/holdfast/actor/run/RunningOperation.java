package io.holdfast.actor.run;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.outbox.Attempt;
import io.holdfast.actor.store.FactObject;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.monitor.RunningCall;
import io.holdfast.overview.Finding;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.stream.Stream;

/** An operation of an actor that has begun. On the loop of that actor, unless a method says otherwise. */
final class RunningOperation extends RunningCall {
  /** The type of the error of a message or a reminder that was aborted. */
  static final String ABORTED = "Aborted";
  private static final OperationModel WHO = ObjectOperations.MODEL.operation("who");

  final LoadedActor home;
  final Activation activation;
  final ActorCode.CodeTurn turn;
  private final Long limitMs; // null for none, and if the code keeps the time
  private boolean isAborted; // guarded by this; while its loop was blocked
  private Promise<Object> outcome; // null until it is awaited
  private Clock.Timer limit;

  RunningOperation(LoadedActor home, Activation activation, ActorCode.CodeTurn turn) {
    super(home.object(), activation.call(), activation.origin());
    this.home = home;
    this.activation = activation;
    this.turn = turn;
    limitMs = home.code().keepsTime() ? null : home.actorClass().rules().timeLimitMs().orElse(null);
  }

  /** Runs the user's code until it returns. Meanwhile other threads can see that it has the loop. */
  Future<?> run() {
    home.stalls().setOnLoop(this);
    try {
      return turn.run();
    } catch (Throwable failure) {
      return Future.failedFuture(failure);
    } finally {
      home.stalls().setOnLoop(null);
    }
  }

  /** @return as the Future of the code, unless the operation is ended before */
  Future<?> await(Future<?> ofCode) {
    outcome = Promise.promise();
    ofCode.onComplete(result -> outcome.tryComplete(result), outcome::tryFail);
    limit = limitMs == null ? null : home.clock().after(limitMs, () -> outcome.tryFail(tooLate()));
    home.stalls().add(this);
    turn.awaited();
    return outcome.future();
  }

  private Timeout tooLate() {
    return new Timeout(call + " took longer than " + limitMs + " ms, the time limit of its class, and had no effect; "
        + "make it faster, or raise the limit");
  }

  private HoldfastException aborted() {
    String why = call + " was aborted by an operator, and had no effect";
    return activation.cause().isTriedAgain() ? new Failed(ABORTED, why) : new Cancelled(why); // or it is repeated
  }

  /** @return false if it has just finished */
  boolean abort() {
    boolean hasEnded = outcome != null && outcome.tryFail(aborted());
    if (hasEnded) {
      turn.abandon();
    }
    return hasEnded;
  }

  /** As {@link #abort}, from any thread. It ends when its loop runs again. */
  boolean abortBlocked() {
    synchronized (this) {
      if (isOver) {
        return false;
      }
      isAborted = true;
    }
    home.run(this::abort);
    return true;
  }

  /** @return why it must have no effect although its code has succeeded: that has blocked the loop. Else null */
  synchronized HoldfastException end() {
    isOver = true;
    if (outcome != null) {
      home.stalls().remove(this);
    }
    if (limit != null) {
      limit.stop();
    }
    return isAborted ? aborted() : limitMs != null && ageMs() > limitMs ? tooLate() : null;
  }

  // ---------------------------------------------------------------- for the operator

  /** The operation with its worker. */
  String label() {
    return call.operation() + turn.where();
  }

  /** Answers {@code who} or {@code describe} on any thread, with what can be known while the loop is blocked. */
  void answerBlocked(Call question) {
    String label = call.operation() + ", whose event loop is blocked";
    question.succeed(question.operation().equals(WHO.name()) ? WHO.resultValue(who(label, 1, Stream.empty()))
        : DictValue.of("name", home.name(), "type", home.cell.counts.type, "incarnation", home.cell.incarnation,
            "options", FactObject.NO_OPTIONS, "key", home.key(), "running", label, "running_ms", ageMs()));
  }

  @Override
  protected String nameOf(Call waiting) {
    return waiting instanceof ReminderCall reminder ? "the reminder '" + reminder.due().name() + "'"
        : waiting instanceof Attempt attempt ? "a message of " + attempt.senderName() : super.nameOf(waiting);
  }

  @Override
  protected boolean hangs() {
    return turn.looksTaken(ageMs()); // otherwise the pool says that no worker takes it
  }

  @Override
  protected String whyItHangs(String waiting) {
    return "Its operation " + label() + " has not finished. " + waiting + ". 'holdfast abort' with the actor's name "
        + "ends it without effect.";
  }

  @Override
  protected Finding kind(boolean blocksLoop) {
    return Finding.ACTOR_HANGS;
  }

  @Override
  protected String whyBlocked(boolean hasLoop) {
    return "Its operation " + call.operation() + (hasLoop ? " blocks an event loop, and with it other actors."
        : " has not finished, and its event loop is blocked, perhaps by one of its callbacks.")
        + " After 'holdfast abort' it has no effect, but the loop stands until the code returns or the host restarts."
        + " Run blocking code in vertx.executeBlocking.";
  }
}
