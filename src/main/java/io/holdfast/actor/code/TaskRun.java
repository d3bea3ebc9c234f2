package io.holdfast.actor.code;

import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.CallData;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Origin;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.Loop;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** An attempt of a task, as its {@link TaskCode} sees it. The first method that ends it counts. Runs on its loop. */
@ApiStatus.Internal
public abstract class TaskRun extends PromisedCall {
  /** How an attempt has ended. */
  public sealed interface Completion {
    record Done(Value result) implements Completion { }

    record Threw(HoldfastException error, boolean isFinal, long pauseMs) implements Completion { }

    /** It has not run to its end, and does not count as an attempt. Unless it backs off, its pauses stay short. */
    record Declined(HoldfastException reason, boolean backsOff) implements Completion { }

    /** Its rate has not let it begin, or no worker has taken it during its slot. */
    record NeedsSlot() implements Completion { }

    /** Its service has refused it because of a rate limit. It does not count as an attempt. */
    record Throttling(HoldfastException error, long pauseMs) implements Completion { }
  }

  /** 1 for the first attempt. */
  public final int number;
  private final Reports reports = new Reports(this);
  private TaskTerms terms;
  private TaskCode code; // null until it has a place

  protected TaskRun(CallData call, TaskTerms terms, int number) {
    super(call);
    this.terms = terms;
    this.number = number;
  }

  /** The stored terms; once it has a place, with what its code overrides. */
  public final TaskTerms terms() {
    return terms;
  }

  /** Null until it has a place. */
  public final TaskCode code() {
    return code;
  }

  final void placedAt(TaskCode runner) {
    code = runner;
    terms = code.terms(operation(), terms, classes());
  }

  public abstract ActorClasses classes();

  /** That of its actor. */
  public abstract Loop loop();

  public abstract ActorHost host();

  /** Its actor, as the origin of the calls that its code makes. */
  public abstract Origin originOfCalls();

  /** The name of the continuation that takes its result. */
  public abstract Optional<String> takerOfResult();

  public final boolean wantsResult() {
    return takerOfResult().isPresent();
  }

  /** The process that ran it is lost. Returns how often that has happened to this task. */
  public abstract int countLoss();

  public abstract int losses();

  /** Returns a new token, with which a worker's reports find this attempt until it ends. */
  public abstract long admitReports();

  /** Has its actor run a report. Completes on any thread. */
  protected abstract Future<Value> deliver(ObjectCall report);

  /** Why it must not begin now; null if it may. */
  public abstract String whyNotNow();

  /** It has a place at this code. Tells soon, on its loop, whether its rate lets it begin. */
  protected abstract void checkRate(TaskCode runner, Consumer<Boolean> then);

  /** How long it may wait for a worker, once its rate has let it begin. Empty for no limit. */
  public abstract Optional<Long> slotMs();

  public abstract void began();

  /** Answers this call, unless it is answered. */
  protected abstract void end(Completion how);

  public final String actor() {
    return originOfCalls().object();
  }

  public final String id() {
    return terms.id(actor());
  }

  /** Whether nobody waits for it any more. Callable from any thread. */
  public final boolean isOver() {
    return isCancelled() || isAnswered();
  }

  public final void report(ObjectCall call) {
    reports.add(call);
  }

  /**
   * Takes reports of a worker, which repeats them after a lost connection.
   *
   * @param first how many the attempt has made before these
   */
  public final void report(long first, List<ObjectCall> calls) {
    calls.stream().skip(Math.max(0, reports.count() - first)).forEach(reports::add);
  }

  public final void returned(Value result) {
    reports.thenEnd(() -> end(new Completion.Done(result)));
  }

  /**
   * Its code has failed.
   *
   * @param mayRetry false if the code says that another attempt would not help
   */
  public final void threw(HoldfastException error, boolean mayRetry) {
    reports.thenEnd(() -> failed(error, mayRetry, terms.pauseMs(number)));
  }

  /** Its code has failed, and has named the next pause. */
  public final void retryAfter(HoldfastException error, long pauseMs) {
    reports.thenEnd(() -> failed(error, true, Math.max(1, Math.min(pauseMs, TaskTerms.LONGEST_MS))));
  }

  /** Its code reports a rate limit. */
  public final void throttled(HoldfastException error, long pauseMs) {
    long longestMs = code.rate(operation(), classes()).throttledMs();
    reports.thenEnd(() -> end(new Completion.Throttling(error, Math.max(1, Math.min(pauseMs, longestMs)))));
  }

  /** Fails it, although its code may still run. The reports that wait are dropped. */
  final void giveUp(HoldfastException why) {
    failed(why, true, terms.pauseMs(number));
  }

  private void failed(HoldfastException error, boolean mayRetry, long pauseMs) {
    end(new Completion.Threw(error, !mayRetry || number >= terms.attempts(), pauseMs));
  }

  /** Its timeout begins now. */
  public final void limitTime() {
    Clock.Timer limit = loop().after(terms.timeoutMs(), this::tookTooLong);
    answer().onComplete(ended -> limit.stop());
  }

  public final void tookTooLong() {
    giveUp(new Unknown(this + " has not ended within " + terms.timeoutMs() + " ms, its time limit, and may still take "
        + "effect; check what it calls, or raise the limit with " + code.timeoutOption()));
  }

  /**
   * It waits for other code, and this is no attempt.
   *
   * @param why with what to do about it
   */
  public final void cannotRun(String why) {
    end(new Completion.Declined(new Unavailable(why), true));
  }

  /** As {@link #cannotRun}, for a cause that may end at any moment. */
  public final void mustWait(String why) {
    end(new Completion.Declined(new Unavailable(why), false));
  }

  /** It has not begun, and waits for another slot of its rate. */
  public final void needsSlot() {
    end(new Completion.NeedsSlot());
  }

  /** After {@link #cancel}, or because its code has been replaced. */
  public final void stopped() {
    end(new Completion.Declined(new Cancelled(this + " was stopped"), true));
  }
}
