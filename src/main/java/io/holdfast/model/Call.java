package io.holdfast.model;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.call.Author;
import io.holdfast.model.call.CallSpan;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.RequestResults;
import io.holdfast.model.call.Sender;
import io.holdfast.model.call.TraceContext;
import io.holdfast.model.reference.PassedRights;
import io.holdfast.value.Value;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call on an object. It travels from an entrance to the object, and {@link #succeed} or {@link #fail} brings the
 * answer back.
 *
 * <p>Each entrance extends this class and implements {@link #answered}; the code behind it does not know which entrance
 * it was. A call is answered exactly once, on the context of the object or of the code that refused it. An entrance
 * that needs another context switches to it itself. Everything but the answer is immutable.
 */
@ApiStatus.Internal
public abstract class Call {
  /** The deadline of a call that has none. */
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /** The callId of a call that is never repeated: its answer need not be kept. */
  public static final long NOT_REPEATED = 0;

  private static final Logger log = LoggerFactory.getLogger(Call.class);
  private static final String SESSION_ENDED = "unknown or has ended; open a new one";

  private final CallData data;
  private final Sender sender;
  private boolean answered;
  private boolean madeFacts;
  private volatile boolean doubtful;
  private volatile boolean copied;
  private boolean keepsAnswer;
  private Runnable cancel; // guarded by this, as are the next two
  private boolean cancelled;
  private volatile boolean hasLeft; // its caller
  private boolean isWithdrawn; // cancelled by its caller, and not only because its way is gone
  private volatile boolean toConfirm;
  private volatile boolean isReplay;
  private volatile Call repeat; // gets the same answer, as does its own repeat; null for none
  private CallSpan span; // null unless it is traced at an object
  private Rescue rescue; // null if nobody takes the call over
  private volatile int rescues;
  private Consumer<HoldfastException> witness; // null for nearly all calls
  private volatile Runnable beforeAnswer; // null for most calls
  private Author author;
  private PassedRights rights = PassedRights.ALL;
  private boolean hidesStack;
  private long age; // 0 until it has begun a transaction
  private boolean isOutsideTransaction;
  private Consumer<Call> others; // null unless it is a batch

  /**
   * Where a call has come from, for the log.
   *
   * @param session of the client; null if it has none
   */
  public record Source(String entrance, String session) {
  }

  /** Takes over calls that their object could not finish, because another host has the object now. */
  public interface Rescue {
    /**
     * Called in place of {@code answered}, on any thread.
     *
     * @param failure as it was given to {@link #fail}
     * @return whether it takes care of the call, so that the caller does not learn of the failure
     */
    boolean takes(Call call, HoldfastException failure);
  }

  protected Call(CallData data) {
    this.data = data;
    sender = Sender.of(data.caller().session());
  }

  /** A call that no operation of an object led to. {@link CallData} describes the parameters. */
  protected Call(CallTarget target, String operation, Arguments arguments, Caller caller, long deadlineMs,
      Guard guard) {
    this(new CallData(target, operation, arguments, caller, deadlineMs, guard, null));
  }

  /** As above, without a guard. */
  protected Call(CallTarget target, String operation, Arguments arguments, Caller caller, long deadlineMs) {
    this(target, operation, arguments, caller, deadlineMs, null);
  }

  /** Returns the deadline {@code millis} after {@code nowMs}, or {@link #NO_DEADLINE} if the sum overflows. */
  public static long deadlineAfter(long nowMs, long millis) {
    long deadline = nowMs + millis;
    return ((nowMs ^ deadline) & (millis ^ deadline)) < 0 ? NO_DEADLINE : deadline;
  }

  /** The error of a failed call. If the failure is not one of Holdfast's, it is a defect, and the call may have run. */
  public static HoldfastException errorOf(Throwable failure) {
    return failure instanceof HoldfastException known ? known
        : new Unknown("the host failed while it ran the call: " + failure + "; it may have taken effect");
  }

  /** Receives the answer, exactly once: the failure, or the result when {@code failure} is null. */
  protected abstract void answered(Value result, HoldfastException failure);

  /**
   * Why the caller cannot receive this result, for example because its class does not fit or its frames are too short;
   * null when it can. The object asks before an operation that returns data takes effect. If there is a reason, the
   * operation is undone and the call fails with it, so nothing is removed that nobody receives.
   *
   * <p>Called on the object's context, at most once, and must be fast. An object whose type cannot undo does not ask.
   */
  public HoldfastException refusalOf(Value result) {
    return RequestResults.refusalOf(this, result);
  }

  /** Whether the result takes no more bytes on its way to the caller than in a frame with a tail. */
  public boolean isBinary() {
    return false;
  }

  /**
   * Whether the caller confirms answers that contain something that the call has removed. If its session ends before
   * that, the object has it again.
   */
  public boolean confirms() {
    return false;
  }

  /**
   * Where the object notes how to put back what this call removes; null for most calls. An object keeps that only for
   * calls with a request id, so a caller in this JVM keeps it itself, and passes it with its {@code put_back}.
   */
  public List<BooleanSupplier> removals() {
    return null;
  }

  /** What kind of caller has made it. */
  public final Sender sender() {
    return sender;
  }

  /** Whether its client has asked for the notes on the unset fields of models. */
  @ApiStatus.Internal
  public boolean readsNotes() {
    return false;
  }

  /** Null unless an entrance has made the call. */
  public Source source() {
    return null;
  }

  /** Who has made the call, for the history of an actor. Null if nobody has said so. */
  public Author author() {
    return author;
  }

  /** The node at which the call enters says who has made it, because the leader may know only its session's id. */
  public final void madeBy(Author known) {
    author = known;
  }

  /** What its maker may do with the objects that its arguments refer to. */
  public final PassedRights rights() {
    return rights;
  }

  /** Call this before the call is routed. */
  public final void passesWith(PassedRights known) {
    rights = known;
  }

  /** Lower for a call that began its first transaction earlier. */
  public final long age() {
    return age;
  }

  /** It begins a transaction. If it runs again, it keeps the first age. */
  public final void beginsAt(long now) {
    age = age == 0 ? now : age;
  }

  /** Whether it is known not to join the transaction of the operation that has made it. */
  public final boolean isOutsideTransaction() {
    return isOutsideTransaction;
  }

  public final void stayOutsideTransaction() {
    isOutsideTransaction = true;
  }

  /** Takes the calls of a batch to their objects; null if it has passed no router. */
  public final Consumer<Call> others() {
    return others;
  }

  public final void reachOthersBy(Consumer<Call> routes) {
    others = routes;
  }

  /** Has the failure, or null for a success, shown to this one before the caller gets it. The first witness stays. */
  public final void witnessedBy(Consumer<HoldfastException> first) {
    witness = witness == null ? first : witness;
  }

  /** Runs the action once: when the call is answered, or leaves its object for another place. */
  public final void beforeAnswer(Runnable action) {
    leaveObject();
    beforeAnswer = action;
    if (answered) {
      leaveObject();
    }
  }

  private void leaveObject() {
    Runnable action = beforeAnswer;
    if (action != null) {
      beforeAnswer = null;
      action.run();
    }
  }

  /** The caller gets an exception of the operation without its stack. Call this before the call is routed. */
  public final void hideStack() {
    hidesStack = true;
  }

  /** Why the call may not run, although its turn has come; null if it may. Called on the object's context. */
  public HoldfastException refusalOfTurn() {
    return null;
  }

  /** Whether the caller has to confirm the answer. */
  public final boolean isToConfirm() {
    return toConfirm;
  }

  /** The caller has to confirm the answer. Called before the call is answered. */
  public void toConfirm() {
    toConfirm = true;
  }

  /** Whether the answer is that of an earlier call with the same idempotency key. */
  public final boolean isReplay() {
    return isReplay;
  }

  /** The call gets the answer of an earlier call with the same idempotency key. Called before it is answered. */
  public void markReplay() {
    isReplay = true;
  }

  /** Answers the call with a result, unless it has been answered. */
  public final void succeed(Value result) {
    answer(result, null);
  }

  /** Answers the call with an error, unless it has been answered. */
  public final void fail(HoldfastException failure) {
    answer(null, failure);
  }

  /** Has a failure shown to this one first. Replaces an earlier one. */
  public final void rescuedBy(Rescue helper) {
    rescue = helper;
  }

  /** Counts the failures that were shown to a rescuer. Whoever had the call before one must not fail it again. */
  public final int rescues() {
    return rescues;
  }

  /**
   * The call was sent, its answer was lost, and it is sent again. If it is refused then, for example because its
   * session has ended, it fails with {@code Unknown}: it may have run the first time.
   */
  public final void doubt() {
    doubtful = true;
  }

  /** Whether the call is sent again. */
  public final boolean isDoubtful() {
    return doubtful;
  }

  /** The caller may have sent the call before, by another way. */
  public final void mayBeCopy() {
    copied = true;
  }

  /**
   * Whether another copy of the call may still be on its way. Then its answer is kept even if it changes nothing: the
   * other copy would meet another state, and change that after the caller has had this answer.
   */
  public boolean mayHaveCopies() {
    return copied || doubtful;
  }

  /** The object admits the call, which is no read and {@link #mayHaveCopies}. */
  public final void keepAnswer() {
    keepsAnswer = true;
  }

  /** Whether its answer is kept also if it makes no facts. */
  public final boolean keepsAnswer() {
    return keepsAnswer;
  }

  private static boolean saysNothingOfEarlier(HoldfastException refusal) {
    return refusal instanceof Unavailable || refusal instanceof Denied || refusal instanceof ObjectGone
        || refusal instanceof NoSuchObject;
  }

  /** What the caller gets if the call fails like that. */
  public final HoldfastException asTold(HoldfastException refusal) {
    return doubtful && saysNothingOfEarlier(refusal)
        ? new Unknown(this + " may have run: its answer was lost, and it could not be repeated: "
            + refusal.getMessage())
        : refusal;
  }

  private void answer(Value result, HoldfastException refusal) {
    HoldfastException failure = asTold(refusal);
    endSpan(failure);
    leaveObject();
    Rescue helper = rescue;
    if (helper != null && failure != null && !answered) {
      rescue = null;
      rescues++;
      Call others = repeat;
      boolean hasRun = madeFacts;
      repeat = null;
      if (helper.takes(this, refusal)) {
        while (others != null) { // they came another way, so each goes on by itself
          Call next = others.repeat;
          others.repeat = null;
          others.madeFacts |= hasRun;
          others.answer(null, refusal);
          others = next;
        }
        return;
      }
      repeat = others;
    }
    for (Call each = this; each != null; each = each.repeat) {
      if (!each.answered) {
        each.answered = true;
        each.endSpan(failure);
        each.leaveObject();
        if (toConfirm) {
          each.toConfirm();
        }
        if (isReplay) {
          each.markReplay();
        }
        try {
          each.deliver(result, failure);
        } catch (RuntimeException | Error bug) { // a caller's own handler may run here: the object goes on without it
          log.error("handling the answer of {} failed", this, bug);
        }
      }
    }
  }

  private void deliver(Value result, HoldfastException failure) {
    try {
      if (witness != null) {
        witness.accept(failure);
      }
    } finally {
      answered(result, hidesStack && failure instanceof Failed failed ? new Failed(failed.type(), failed.getMessage(),
          failed.arguments(), "", failed.instance(), failed.superclasses(), failed.attributes())
          : asOutage(failure));
    }
  }

  /** How the parts of a host, and hosts among themselves, refuse a call without a living session: as late. */
  public static Denied sessionEnded() {
    return HoldfastException.about(null, true, new Denied("the session of this call is " + SESSION_ENDED));
  }

  /** Whether its caller takes a session that has ended for an outage, because it goes on with the next session. */
  protected boolean outlivesItsSession() {
    return source() != null;
  }

  private HoldfastException asOutage(HoldfastException failure) {
    if (!(failure instanceof Denied && failure.late() && outlivesItsSession())) {
      return failure;
    }
    return mayHaveCopies() ? new Unknown(this + " may have run earlier: its session is " + SESSION_ENDED)
        : new Unavailable(this + " did not run: its session is " + SESSION_ENDED);
  }

  /** The span ends with the answer. */
  public void tracedBy(CallSpan begun) {
    span = begun;
  }

  /** Null unless it is traced at an object, and not answered. */
  public final CallSpan span() {
    return span;
  }

  /** The trace of what the call's operation causes; null if the call is part of none. */
  public final TraceContext traceOfEffects() {
    CallSpan open = span;
    return open == null ? data.trace() : open.forChildren(data.trace());
  }

  /** Tells its span, if it has one. */
  public final void enters(CallSpan.CallPhase phase) {
    CallSpan open = span;
    if (open != null) {
      open.enter(phase);
    }
  }

  private void endSpan(HoldfastException failure) {
    CallSpan open = span;
    if (open != null) {
      span = null;
      open.end(failure);
    }
  }

  /** The other call repeats this one: it gets the same answer, and withdrawing it cancels this one. */
  public final void joinedBy(Call other) {
    Call last = other;
    while (last.repeat != null) { // which have joined the other one while it was queued
      last = last.repeat;
    }
    last.repeat = repeat;
    repeat = other;
    other.onCancel(() -> {
      if (other.isWithdrawn() || haveAllLeft()) { // else it may be a copy that the caller's repeat has overtaken
        cancel();
      }
    });
  }

  private boolean haveAllLeft() {
    Call each = this;
    while (each != null && each.hasLeft) {
      each = each.repeat;
    }
    return each == null;
  }

  /** Returns true after the call was answered. */
  public final boolean isAnswered() {
    return answered;
  }

  /** Everything that the call says. Pass it on to make another call in place of this one. */
  public final CallData data() {
    return data;
  }

  /** The object that the call is for. */
  public final CallTarget target() {
    return data.target();
  }

  /** The operation's name on the wire. */
  public final String operation() {
    return data.operation();
  }

  /** Whether its session may hold something afterwards, which it loses if its client hears nothing for a lease. */
  public boolean mayTakeHold() {
    return operation().startsWith("acquire") || operation().startsWith("lease");
  }

  /** The operation's arguments. */
  public final Arguments arguments() {
    return data.arguments();
  }

  /** Who calls. */
  public final Caller caller() {
    return data.caller();
  }

  /** On the clock of the host that runs the call; {@link #NO_DEADLINE} for none. */
  public final long deadlineMs() {
    return data.deadlineMs();
  }

  /** The lock that protects the call; null for none. */
  public final Guard guard() {
    return data.guard();
  }

  /** Null if the call has none. */
  public final IdempotencyKey idempotencyKey() {
    return data.idempotencyKey();
  }

  /** The operation of an object that led to this call; null when none did, or none is known. */
  public final Origin origin() {
    return data.origin();
  }

  /** Returns true if running the call changed the object. */
  public final boolean madeFacts() {
    return madeFacts;
  }

  /** Notes that running the call changed the object. Called by the object. */
  public final void markFacts() {
    madeFacts = true;
  }

  /** What the call changed has been taken back. */
  public final void forgetFacts() {
    madeFacts = false;
    keepsAnswer = false;
  }

  /**
   * Sets the action that cancels the call while it travels or waits. The code that has the call now sets it; null means
   * that the call can no longer be cancelled. If the call was cancelled before, the action runs at once.
   */
  public final void onCancel(Runnable action) {
    boolean now;
    synchronized (this) {
      cancel = action;
      now = cancelled;
    }
    if (now && action != null) {
      action.run();
    }
  }

  /**
   * Cancels the call: if it waits, now or later, it fails with {@code Cancelled}. A call that has run keeps its answer.
   * May be called on any thread, any number of times.
   */
  public final void cancel() {
    cancel(true);
  }

  private void cancel(boolean byCaller) {
    Runnable action;
    synchronized (this) {
      isWithdrawn |= byCaller;
      cancelled = true;
      action = cancel;
    }
    if (action != null) {
      action.run();
    }
  }

  /** Whether {@link #cancel} was called. */
  public final synchronized boolean isCancelled() {
    return cancelled;
  }

  /** The caller is gone. Cancels the call, unless the caller has repeated it elsewhere and waits there. */
  public final void callerLeft() {
    hasLeft = true;
    if (haveAllLeft()) {
      cancel(false);
    }
  }

  /** Whether it was cancelled for good. If its caller has only {@linkplain #callerLeft left}, a repeat may come. */
  public final synchronized boolean isWithdrawn() {
    return isWithdrawn || cancelled && !(caller().repeatable() && sender instanceof Sender.Client);
  }

  /** A repeat has come before the call has ended, so it is no longer cancelled unless it is withdrawn. */
  public final synchronized void callerReturned() {
    cancelled = isWithdrawn;
  }

  @Override
  public String toString() {
    return (target().name().isEmpty() ? "host" : target().name()) + "." + operation();
  }
}
