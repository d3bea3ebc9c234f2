package io.holdfast.actor.outbox;

import io.holdfast.actor.code.TaskRun;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.Author;
import org.jetbrains.annotations.ApiStatus;

/** A progress report of an attempt, as a call of the actor that has made the task. */
@ApiStatus.Internal
public final class ReportCall extends PromisedCall {
  private final TaskRun run;
  private final long task;

  ReportCall(TaskRun run, long task, ObjectCall report) {
    super(new CallData(CallTarget.of(run.actor()), report.op(), Arguments.of(report.args()), Caller.anonymous(),
        NO_DEADLINE, null, null, run.data().trace()));
    this.run = run;
    this.task = task;
    madeBy(Author.of(Author.AuthorKind.TASK, ""));
  }

  /** Returns false if the attempt has ended while this call was queued, or if the actor has deleted itself. */
  public boolean arrivesAt(ActorData actor) {
    OutcomeExpected expected = actor.outcomes().of(task);
    return !run.isOver() && expected != null && !expected.dropped();
  }
}
