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
import io.holdfast.model.ClientId;
import io.holdfast.model.OperationModel;
import io.holdfast.model.call.Sender;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.UserObject;
import io.holdfast.overview.ActorUse.Stall;
import io.holdfast.overview.Who;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operation of an actor that has begun. On the loop of that actor, unless a method says otherwise. */
final class RunningOperation {
  /** The type of the error of a message or a reminder that was aborted. */
  static final String ABORTED = "Aborted";
  private static final int MOST_NAMED = 3;
  private static final OperationModel WHO = ObjectOperations.MODEL.operation("who");

  final LoadedActor home;
  final Call call;
  final long beganMs;
  final Activation activation;
  final ActorCode.CodeTurn turn;
  private final Long limitMs; // null for none, and if the code keeps the time
  volatile boolean isLogged;
  volatile boolean isOver;
  private boolean isAborted; // guarded by this; while its loop was blocked
  private Promise<Object> outcome; // null until it is awaited
  private Clock.Timer limit;

  RunningOperation(LoadedActor home, Activation activation, ActorCode.CodeTurn turn) {
    this.home = home;
    this.activation = activation;
    this.turn = turn;
    call = activation.call();
    beganMs = home.clock().nowMs();
    limitMs = home.code().keepsTime() ? null : home.actorClass().rules().timeLimitMs().orElse(null);
  }

  /** Runs the user's code until it returns. Meanwhile other threads can see that it has the loop. */
  Future<?> run() {
    home.stalls().onLoop = this;
    try {
      return turn.run();
    } catch (Throwable failure) {
      return Future.failedFuture(failure);
    } finally {
      home.stalls().onLoop = null;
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

  /** Callable from any thread. */
  long ageMs() {
    return home.clock().nowMs() - beganMs;
  }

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

  /** @param queued the calls behind it */
  Who who(String label, int most, Stream<UserObject.Queued> queued) {
    long nowMs = home.clock().nowMs();
    List<Who.Waits> waiting = new ArrayList<>();
    int[] all = {0};
    Stream.concat(call.isAnswered() ? Stream.empty() : Stream.of(new UserObject.Queued(call, beganMs)), queued)
        .forEach(one -> {
          if (all[0]++ < most) {
            Call its = one.call();
            boolean isMessage = its.sender() instanceof Sender.Outbox;
            waiting.add(new Who.Waits(all[0], isMessage ? "" : ClientId.of(its.caller().session()), nameOf(its),
                isMessage ? "" : its.caller().holder(), its.operation(), true, nowMs - one.sinceMs(),
                Optional.of(its.deadlineMs()).filter(ms -> ms != Call.NO_DEADLINE).map(ms -> ms - nowMs)));
          }
        });
    return new Who(List.of(new Who.Holds("", label, "", Who.OPERATION, 1, nowMs - beganMs, Optional.empty(),
        Optional.empty(), Optional.empty())), 1, waiting, all[0]);
  }

  private String nameOf(Call waiting) {
    String session = waiting.caller().session();
    if (waiting instanceof ReminderCall reminder) {
      return "the reminder '" + reminder.due().name() + "'";
    } else if (waiting.sender() instanceof Sender.Outbox) {
      return waiting instanceof Attempt attempt ? "a message of " + attempt.senderName() : "a message";
    } else if (waiting.origin() != null) {
      return waiting.origin().object();
    }
    String name = session == null ? "a caller without a session" : home.sessions().client(session).name();
    return name.isEmpty() ? "client " + ClientId.of(session) : name;
  }

  /** Its age is missing. */
  Stall stall() {
    Who who = home.object().whoAwaits(MOST_NAMED);
    String waiting = who.waits() == 0 ? "Nobody waits" : "Waiting: " + who.waiting().stream()
        .map(wait -> wait.name() + " in " + wait.operation()).collect(Collectors.joining(", "))
        + (who.waits() > MOST_NAMED ? ", and " + (who.waits() - MOST_NAMED) + " more" : "");
    return new Stall(home.name(), 0, "Its operation " + label() + " has not finished. " + waiting + ". 'holdfast "
        + "abort' with the actor's name ends it without effect.", who.waits());
  }
}
