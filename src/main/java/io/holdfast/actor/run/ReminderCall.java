package io.holdfast.actor.run;

import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.Author;
import io.holdfast.model.call.TraceContext;
import io.holdfast.system.Backoff;

/** The call of a reminder that is due. It needs no number: the reminder ends in the record of its operation. */
final class ReminderCall extends PromisedCall {
  static final int ATTEMPTS = 5;
  private static final Backoff AFTER_FAILURE = new Backoff(1_000, ActorCounts.LONGEST_RETRY_MS);
  private static final Backoff AFTER_WAIT = new Backoff(250, ActorCounts.LONGEST_RETRY_MS);

  /**
   * A reminder that is due, and is tried again. The next leader begins to count anew.
   *
   * @param failures how often its operation has failed
   * @param waits how often it could not run
   * @param atMs when it is tried next, on the host's clock
   */
  record Retry(ReminderSet due, int failures, int waits, long atMs, HoldfastException error) {
  }

  private final ReminderSet due;
  private final int failures;
  private final int waits;
  private boolean threw;

  /** @param earlier null for the first attempt */
  ReminderCall(String actor, ReminderSet due, TraceContext trace, Retry earlier) {
    super(new CallData(CallTarget.of(actor), due.op(), Arguments.of(due.args()), Caller.anonymous(), NO_DEADLINE, null,
        null, trace));
    this.due = due;
    madeBy(Author.of(Author.AuthorKind.REMINDER, due.name()));
    failures = earlier == null ? 0 : earlier.failures;
    waits = earlier == null ? 0 : earlier.waits;
  }

  ReminderSet due() {
    return due;
  }

  /** Its operation has run, and has failed. */
  void threw() {
    threw = true;
  }

  boolean hasFailedBefore() {
    return failures > 0;
  }

  /** Not if an operator has ended it, if it kills workers, or if its next time comes first. */
  boolean mayBeTriedAgainAfter(HoldfastException failure, long wallMs) {
    boolean isHopeless = failure instanceof Failed failed && failed.remoteStack().isEmpty()
        && (failed.type().equals(RunningOperation.ABORTED) || failed.type().equals(ActorCode.KILLS_PROCESSES));
    return failures + 1 < ATTEMPTS && !isHopeless
        && (due.everyMs() == 0 || wallMs + AFTER_FAILURE.pauseMs(failures) < due.atMs() + due.everyMs());
  }

  /** After it has failed without a fact. */
  Retry retry(long nowMs) {
    HoldfastException error = (HoldfastException) answer().cause();
    return threw ? new Retry(due, failures + 1, waits, nowMs + AFTER_FAILURE.pauseMs(failures), error)
        : new Retry(due, failures, waits + 1, nowMs + AFTER_WAIT.pauseMs(waits), error);
  }
}
