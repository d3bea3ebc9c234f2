package io.holdfast.actor;

import io.holdfast.actor.ActorFact.ReminderSet;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;

/** The call of a reminder that is due. It needs no number: the reminder ends in the record of its operation. */
final class ReminderCall extends PromisedCall {
  private final ReminderSet due;

  ReminderCall(String actor, ReminderSet due) {
    super(CallTarget.of(actor), due.op(), Arguments.of(due.args()), Caller.anonymous());
    this.due = due;
  }

  ReminderSet due() {
    return due;
  }
}
