package io.holdfast.actor.worker;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.code.TaskRun;
import io.holdfast.actor.rate.RateRule;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.call.TraceContext;
import io.holdfast.types.pool.ActorRules;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.types.pool.ActorTurn.AttemptOfTask;
import io.holdfast.types.pool.ActorVerdict;
import io.holdfast.types.pool.TaskError;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A function that the workers of one type of actors run as a task. The pool gives each attempt to a worker, and keeps
 * its time limit, which begins there. A worker limits the threads that attempts hold beyond their end.
 */
final class WorkerTasks extends TaskCode {
  /** The operation in the messages of such tasks. */
  static final String RUN = "run";
  /** Workers are killed for many reasons. From this loss on, the task may be the cause, so each is a failed attempt. */
  private static final int FIRST_COUNTED_LOSS = 5;
  /** A declined attempt keeps the only place for so long, which limits how often all waiting tasks ask the pool. */
  private static final long POLL_MS = 250;

  private final String type;
  private final String function;
  private final RateRule withoutRate;

  WorkerTasks(String type, String function, int atOnce) {
    super(ActorRules.nameOfTasks(type, function), atOnce);
    this.type = type;
    this.function = function;
    withoutRate = RateRule.none(name);
  }

  @Override
  public TaskTerms terms(String operation, TaskTerms stored, ActorClasses classes) {
    return Optional.ofNullable(classes.find(type)).flatMap(code -> code.rules().taskTerms())
        .map(all -> all.get(function)).map(now -> stored.overriddenBy(
            new TaskTerms(now.timeoutMs(), now.attempts(), now.firstPauseMs(), now.longestPauseMs(), 0)))
        .orElse(stored);
  }

  @Override
  public RateRule rate(String operation, ActorClasses classes) {
    return classes.find(type) instanceof WorkerClass code ? code.rates.getOrDefault(function, withoutRate)
        : withoutRate;
  }

  @Override
  protected String throttlingOption() {
    return "@holdfast.task(throttled_for=…)";
  }

  @Override
  protected HoldfastException throttled(String message) {
    return new Failed("Throttled", message, List.of(message), "", null, List.of(), // libraries use that name, too
        DictValue.of("__class__", "holdfast.actors.tasks.Throttled"));
  }

  @Override
  protected String timeoutOption() {
    return "@holdfast.task(timeout=…)";
  }

  @Override
  protected void begin(TaskRun run) {
    AttemptOfTask attempt = new AttemptOfTask(run.id(), run.number, run.wantsResult(), Optional.of(run.admitReports()),
        Optional.of(run.losses()), run.takerOfResult(),
        Optional.of(true).filter(known -> rate(RUN, run.classes()) != withoutRate), run.slotMs());
    run.began();
    run.onCancel(() -> run.loop().run(run::stopped));
    offer(run, attempt, function, what -> offerUnderFormerName(run, attempt,
        run.classes().formerNamesOfTask(type, function).iterator(), what));
  }

  /** The workers that are left may be of a version from before the function was renamed. */
  private void offerUnderFormerName(TaskRun run, AttemptOfTask attempt, Iterator<String> names, String lacking) {
    if (names.hasNext() && !run.isAnswered()) {
      offer(run, attempt, names.next(), what -> offerUnderFormerName(run, attempt, names,
          lacking.contains(what) ? lacking : lacking + ", or " + what));
    } else {
      run.cannotRun("no attached worker has " + lacking + "; start one that does");
    }
  }

  private void offer(TaskRun run, AttemptOfTask attempt, String called, Consumer<String> ifDeclined) {
    ActorTurn turn = new ActorTurn(type, ActorNames.key(run.actor()), called, 0, DictValue.of(), Map.of(),
        run.loop().wallMs(), Optional.empty(), Optional.of(run.terms().timeoutMs()), Optional.empty(),
        Optional.ofNullable(run.data().trace()).map(TraceContext::headers), Optional.empty(),
        Optional.of(attempt)).with(WorkerTurn.versionsOf(run.classes(), type));
    PromisedCall inPool = WorkerTurn.act(turn.withNames(ParameterNames.of(run.arguments())),
        ParameterNames.strip(run.arguments()), false, Call.NO_DEADLINE, null);
    run.answer().onComplete(ended -> inPool.cancel());
    inPool.answer().map(WorkerTurn::outcomeIn)
        .onSuccess(outcome -> run.loop().run(() -> outcome.error().ifPresentOrElse(
            error -> raised(run, TaskError.failure(error), outcome.verdict().orElseThrow()),
            () -> outcome.lacks().ifPresentOrElse(ifDeclined, () -> run.returned((Value) outcome.result())))))
        .onFailure(e -> run.loop().run(() -> failed(run, Call.errorOf(e))));
    run.host().deliver(inPool, false);
  }

  private void failed(TaskRun run, HoldfastException why) {
    if (run.isAnswered()) {
      return;
    }
    int losses = why instanceof Unknown ? run.countLoss() : 0;
    if (why instanceof Failed raised) {
      raised(run, raised, ActorVerdict.NONE);
    } else if (why instanceof TooLarge) {
      run.threw(why, false);
    } else if (losses >= FIRST_COUNTED_LOSS) {
      run.threw(new Unknown(losses + " workers were lost while they ran " + run + ", which may have taken "
          + "effect; see the output of the workers for why they end"), true);
    } else if (runsAlone() && why instanceof Unavailable) { // above all, beside an attempt that was given up
      run.loop().after(POLL_MS, () -> run.mustWait(why.getMessage()));
    } else { // its worker is lost, or the pool is full or moves to the next leader
      run.cannotRun(why.getMessage());
    }
  }

  private static void raised(TaskRun run, Failed error, ActorVerdict verdict) {
    boolean isFinal = verdict.isFinal().orElse(false);
    if (error.type().equals(ActorTurn.TOO_LONG)) {
      run.tookTooLong();
    } else if (error.type().equals(ActorTurn.MISSED_SLOT)) {
      run.needsSlot();
    } else if (!isFinal && verdict.throttled().orElse(false)) {
      run.throttled(WorkerTurn.errorOf(error, verdict), verdict.pauseMs().orElse(0L));
    } else if (!isFinal && verdict.pauseMs().isPresent()) {
      run.retryAfter(WorkerTurn.errorOf(error, verdict), verdict.pauseMs().get());
    } else {
      run.threw(WorkerTurn.errorOf(error, verdict), !isFinal);
    }
  }
}
