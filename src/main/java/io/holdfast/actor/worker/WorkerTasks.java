package io.holdfast.actor.worker;

import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.code.TaskRun;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.ActorNames;
import io.holdfast.model.Call;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TraceContext;
import io.holdfast.types.pool.ActorRules;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.types.pool.ActorTurn.AttemptOfTask;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.Map;
import java.util.Optional;

/**
 * A function that the workers of one type of actors run as a task. The pool gives each attempt to a worker, and keeps
 * its time limit, which begins there. A worker limits the threads that attempts hold beyond their end.
 */
final class WorkerTasks extends TaskCode {
  /** The operation in the messages of such tasks. */
  static final String RUN = "run";
  /** Before the type of an error after which the task is not tried again. */
  private static final String FINAL = "final:";
  /** Workers are killed for many reasons. From this loss on, the task may be the cause, so each is a failed attempt. */
  private static final int FIRST_COUNTED_LOSS = 5;

  private final String type;
  private final String function;

  WorkerTasks(String type, String function, int atOnce) {
    super(ActorRules.nameOfTasks(type, function), atOnce);
    this.type = type;
    this.function = function;
  }

  @Override
  protected void begin(TaskRun run, Runnable release) {
    ActorTurn turn = new ActorTurn(type, ActorNames.key(run.actor()), function, 0, DictValue.of(), Map.of(),
        run.loop().wallMs(), Optional.empty(), Optional.of(run.terms.timeoutMs()), Optional.empty(),
        Optional.ofNullable(run.data().trace()).map(TraceContext::headers), Optional.empty(),
        Optional.of(new AttemptOfTask(run.id(), run.number, run.wantsResult())));
    PromisedCall inPool = WorkerTurn.act(turn, run.arguments(), false, Call.NO_DEADLINE, null);
    run.began();
    run.onCancel(() -> run.loop().run(run::stopped));
    run.answer().onComplete(ended -> {
      inPool.cancel();
      release.run();
    });
    inPool.answer().map(WorkerTurn::outcomeIn)
        .onSuccess(outcome -> run.loop().run(() -> outcome.lacks().ifPresentOrElse(
            what -> run.cannotRun("no attached worker has " + what + "; start one that does"),
            () -> run.returned((Value) outcome.result()))))
        .onFailure(e -> run.loop().run(() -> failed(run, Call.errorOf(e))));
    run.host().deliver(inPool, false);
  }

  private static void failed(TaskRun run, HoldfastException why) {
    if (run.isAnswered()) {
      return;
    }
    int losses = why instanceof Unknown ? run.countLoss() : 0;
    if (why instanceof Failed raised) {
      raised(run, raised);
    } else if (why instanceof TooLarge) {
      run.threw(why, false);
    } else if (losses >= FIRST_COUNTED_LOSS) {
      run.threw(new Unknown(losses + " workers were lost while they ran " + run + ", which may have taken "
          + "effect; see the output of the workers for why they end"), true);
    } else { // its worker is lost, or the pool is full or moves to the next leader
      run.cannotRun(why.getMessage());
    }
  }

  private static void raised(TaskRun run, Failed error) {
    if (error.type().equals(ActorTurn.TOO_LONG)) {
      run.tookTooLong();
    } else if (error.type().startsWith(FINAL)) {
      run.threw(WorkerTurn.errorOf(new Failed(error.type().substring(FINAL.length()), error.getMessage(),
          error.arguments(), error.remoteStack(), error.instance())), false);
    } else {
      run.threw(WorkerTurn.errorOf(error), true);
    }
  }
}
