package io.holdfast.actor;

import io.holdfast.actor.ActorFact.AttemptFailed;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.object.Loop;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;

/**
 * An attempt whose message is a task. It goes to {@link TaskCode} in place of an object. It is answered on the loop of
 * its sender, by the first of the methods here that ends it.
 */
final class TaskRun extends Attempt {
  /** How it has ended. */
  private enum End { NOT_RUN, FAILED, FINAL }

  final TaskCode code;
  final OpenTask task;
  final TaskTerms terms;
  /** 1 for the first attempt. */
  final int number;
  private final TaskCounts counts;
  private volatile End end = End.NOT_RUN;
  private volatile boolean isRunning;
  private volatile boolean isStored;
  private volatile int resultBytes; // as its sender counts them

  TaskRun(MessageRelay.Message sent, ActorCell from, TaskCode code) {
    super(sent, from, 0, 0, null, PartitionLayout.UNDIVIDED);
    this.code = code;
    task = sent.task;
    terms = sent.task.terms;
    number = sent.task.failures + 1;
    counts = sent.task.counts;
  }

  Loop loop() {
    return from.shard.loop();
  }

  TaskAttempt attempt() {
    return new TaskAttempt(terms.id(from.name), from.name, number);
  }

  /** Why it must not begin now; null if it may. Results wait in the heap until their actor has stored them. */
  String whyNotNow() {
    return from.resultBytes <= Effects.MOST_OUTBOX_BYTES ? from.shard.table().journal().refusal(true)
        : "its actor has not taken the results of earlier tasks yet; 'holdfast failed' and 'holdfast who' say why";
  }

  // ---------------------------------------------------------------- what its code says, on its loop

  void began() {
    if (!isAnswered() && !isRunning) {
      isRunning = true;
      counts.running.incrementAndGet();
    }
  }

  void returned(Value result) {
    if (!isAnswered() && !isCancelled()) { // else the relay has let go of it
      resultBytes = (int) Weight.of(result, Effects.MOST_CALL_BYTES);
      from.countResult(resultBytes);
    }
    end(End.FINAL, result, null);
  }

  /** @param mayRetry false if the code says that another attempt would not help */
  void threw(HoldfastException error, boolean mayRetry) {
    if (!isAnswered()) {
      counts.failed(loop().nowMs(), sentence(error));
    }
    end(mayRetry && number < terms.attempts() ? End.FAILED : End.FINAL, null, error);
  }

  void tookTooLong() {
    threw(new Unknown(this + " has not ended within " + terms.timeoutMs() + " ms, its time limit, and may still take "
        + "effect; check what it calls, or raise the limit"), true);
  }

  /** It waits for other code, and this is no attempt. @param why with what to do about it */
  void cannotRun(String why) {
    if (!isAnswered()) {
      counts.waits(loop().nowMs(), "The task " + this + " of '" + from.name + "' waits: " + why);
    }
    end(End.NOT_RUN, null, new Unavailable(why));
  }

  /** After {@link #cancel}, or because its code has been replaced. */
  void stopped() {
    end(End.NOT_RUN, null, new Cancelled(this + " was stopped"));
  }

  private void end(End how, Value result, HoldfastException error) {
    if (isAnswered()) {
      return;
    } else if (isRunning) {
      isRunning = false;
      counts.running.decrementAndGet();
    }
    end = how;
    if (error == null) {
      succeed(result);
    } else {
      fail(error);
    }
  }

  private String sentence(HoldfastException error) {
    return "Attempt " + number + " of " + terms.attempts() + " of the task " + this + " of '" + from.name
        + "' has failed: " + ActorObject.shown(error);
  }

  // ---------------------------------------------------------------- what the relay asks

  /** Its task has left the outbox. */
  void forgotten() {
    from.countResult(-resultBytes);
  }

  boolean isRunning() {
    return isRunning;
  }

  @Override
  boolean hasNews() {
    return end != End.NOT_RUN;
  }

  @Override
  boolean isFinal() {
    return end == End.FINAL;
  }

  /** Whether its sender has counted it as failed. */
  boolean isStored() {
    return isStored;
  }

  @Override
  boolean tell(ActorObject sender) {
    if (failure() != null) {
      from.shard.table().failureLog().warn(from.counts.type + " task " + this, sentence(failure()),
          Refusal.stackOf(failure()));
    }
    if (isFinal()) {
      return super.tell(sender);
    }
    sender.attemptFailed(new AttemptFailed(message.number(), number, loop().wallMs(), terms.pauseMs(number),
        ActorObject.shown(failure())));
    isStored = true;
    return false;
  }
}
