package io.holdfast.actor.code;

import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.CallData;
import io.holdfast.model.Origin;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.Loop;
import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/** An attempt of a task, as its {@link TaskCode} sees it. The first method that ends it counts. Runs on its loop. */
@ApiStatus.Internal
public abstract class TaskRun extends PromisedCall {
  /** How an attempt has ended. */
  public sealed interface Completion {
    record Done(Value result) implements Completion { }

    record Threw(HoldfastException error, boolean isFinal) implements Completion { }

    /** It has not run to its end, and does not count as an attempt. */
    record Declined(HoldfastException reason) implements Completion { }
  }

  public final TaskTerms terms;
  /** 1 for the first attempt. */
  public final int number;

  protected TaskRun(CallData call, TaskTerms terms, int number) {
    super(call);
    this.terms = terms;
    this.number = number;
  }

  /** That of its actor. */
  public abstract Loop loop();

  public abstract ActorHost host();

  /** Its actor, as the origin of the calls that its code makes. */
  public abstract Origin originOfCalls();

  /** Whether a continuation takes its result. */
  public abstract boolean wantsResult();

  /** The process that ran it is lost. Returns how often that has happened to this task. */
  public abstract int countLoss();

  /** Why it must not begin now; null if it may. */
  public abstract String whyNotNow();

  public abstract void began();

  /** Answers this call, unless it is answered. */
  protected abstract void end(Completion how);

  public final String actor() {
    return originOfCalls().object();
  }

  public final String id() {
    return terms.id(actor());
  }

  public final void returned(Value result) {
    end(new Completion.Done(result));
  }

  /** @param mayRetry false if the code says that another attempt would not help */
  public final void threw(HoldfastException error, boolean mayRetry) {
    end(new Completion.Threw(error, !mayRetry || number >= terms.attempts()));
  }

  public final void tookTooLong() {
    threw(new Unknown(this + " has not ended within " + terms.timeoutMs() + " ms, its time limit, and may still take "
        + "effect; check what it calls, or raise the limit"), true);
  }

  /** It waits for other code, and this is no attempt. @param why with what to do about it */
  public final void cannotRun(String why) {
    end(new Completion.Declined(new Unavailable(why)));
  }

  /** After {@link #cancel}, or because its code has been replaced. */
  public final void stopped() {
    end(new Completion.Declined(new Cancelled(this + " was stopped")));
  }
}
