package io.holdfast.actor.code;

import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.call.Sender;
import io.holdfast.model.call.TraceContext;
import io.holdfast.object.loop.OperationContext;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the host asks of an actor's code, and where that code notes what it wants.
 *
 * @param operation null if the code is to handle a refusal at once
 * @param call null if a refusal is stored in a turn without a call
 * @param waitsForCode whether arguments that the class cannot read make the call {@code Unavailable}
 * @param trace of what the code sends, sets and asks; null for none
 */
@ApiStatus.Internal
public record Activation(Cause cause, OperationModel operation, Call call, boolean waitsForCode,
    OperationContext context, Origin origin, TraceContext trace, Effects effects) {
  /** Why the code runs. */
  public enum Cause {
    CLIENT(1), QUESTION(1), REMINDER(1),
    /** It may send beyond a full outbox. Otherwise two full outboxes could wait for each other for ever. */
    MESSAGE(2),
    /** It may send beyond that. Otherwise the refused message could never leave the outbox. */
    REFUSAL(3);

    /** How many outboxes it may fill. */
    public final int outboxes;

    Cause(int outboxes) {
      this.outboxes = outboxes;
    }

    /** Whether the host repeats the call after {@code Unavailable}. Otherwise a caller gets the error. */
    public boolean isTriedAgain() {
      return this != CLIENT && this != QUESTION;
    }
  }

  /** A call that comes from an outbox. */
  public interface FromOutbox {
    /** Whether it brings the outcome of a request or a task to its sender. */
    boolean isOutcome();

    MessageSent fact();
  }

  /** Whether the arguments were stored, by an actor or by a schedule. */
  public boolean hasWaited() {
    return cause.isTriedAgain() || Sender.SCHEDULED.equals(call.caller().holder());
  }

  /** Whether the operation runs as a continuation. */
  public boolean isContinuation() {
    return call instanceof FromOutbox message && message.isOutcome();
  }

  /** Whether any fact fails the operation. A reminder ends by a fact, so it may call an operation that only reads. */
  public boolean onlyReads() {
    return cause == Cause.QUESTION || operation != null && operation.reads() && cause != Cause.REMINDER;
  }
}
