package io.holdfast.actor;

import io.holdfast.actor.ActorFact.ReminderSet;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TraceContext;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;

/** The call of a reminder that is due. It needs no number: the reminder ends in the record of its operation. */
final class ReminderCall extends PromisedCall {
  static final int ATTEMPTS = 5;
  private static final long FIRST_PAUSE_MS = 1_000;
  private static final long FIRST_WAIT_MS = 250;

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
        && (failed.type().equals(RunningOperation.ABORTED) || failed.type().equals(WorkerTurn.WORKERS_LOST));
    return failures + 1 < ATTEMPTS && !isHopeless
        && (due.everyMs() == 0 || wallMs + pauseMs(FIRST_PAUSE_MS, failures) < due.atMs() + due.everyMs());
  }

  /** After it has failed without a fact. */
  Retry retry(long nowMs) {
    HoldfastException error = (HoldfastException) answer().cause();
    return threw ? new Retry(due, failures + 1, waits, nowMs + pauseMs(FIRST_PAUSE_MS, failures), error)
        : new Retry(due, failures, waits + 1, nowMs + pauseMs(FIRST_WAIT_MS, waits), error);
  }

  private static long pauseMs(long firstMs, int before) {
    return Math.min(firstMs << Math.min(before, Byte.SIZE), ActorShard.LONGEST_RETRY_MS);
  }
}
