package io.holdfast.actor.outbox;

import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.TraceContext;
import org.jetbrains.annotations.ApiStatus;

/** A message or a task whose end is not durable yet. All but {@link #dispatch} needs the lock of {@link Outboxes}. */
@ApiStatus.Internal
public abstract class Pending {
  /** One that is younger is simply on its way. */
  static final long NOTABLE_MS = 1_000;

  final OutboxOwner sender;
  public final long number;
  final TraceContext trace; // null for none
  long sinceMs;
  BacklogLine line;
  /** The heap that it takes in a relay. */
  long bytes;
  /** Whether it was deferred before it came to its relay. */
  boolean wasFetched;
  /** An operator is about to discard it, so no attempt begins. */
  boolean isWithdrawn;

  Pending(OutboxOwner sender, long number, TraceContext trace, long sinceMs) {
    this.sender = sender;
    this.number = number;
    this.trace = trace;
    this.sinceMs = sinceMs;
  }

  /** Counts its heap, from its arrival in a relay until {@link Outboxes#left}. */
  void charge(BacklogLine own, long heapBytes) {
    line = own;
    bytes = heapBytes;
    line.count(this, 1);
  }

  abstract ObjectCall call();

  /** The turn that has made it is durable, so it may leave. */
  abstract void durable();

  /** Starts the attempts that can begin for its target. Call this without the lock. */
  abstract void dispatch();

  /** Why it waits, for the operator. The argument is the latest failed attempt of a task, or null. */
  abstract String trouble(AttemptFailed latest);

  /** Ends its pause. */
  abstract void retry();

  /** Takes it out of its line, and returns its latest attempt, or null. */
  abstract PromisedCall withdraw();

  /** Whether no attempt is at work on it, and its end is not being stored. */
  abstract boolean isStopped();

  /** Removes it, or puts it back into its line. */
  abstract void endWithdrawal(boolean isDiscarded);
}
