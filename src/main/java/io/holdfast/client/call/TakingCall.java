package io.holdfast.client.call;

import io.holdfast.client.call.LateResults.Obstacle;
import io.holdfast.client.future.CallFuture;
import io.holdfast.client.future.ForeignListeners;
import io.holdfast.client.future.ForeignListeners.Fate;
import io.holdfast.client.future.Interest;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.model.Caller;
import io.holdfast.model.Origin;
import io.holdfast.model.Wait;
import io.holdfast.value.Value;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * A request for an item or a lock, which takes it only while the program has an {@link Interest} in it.
 *
 * <p>When the program gives up, the call is <em>withdrawn</em>: it is cancelled, and what it has taken goes back. Its
 * Future stays open, and if the program returns to it, the call is made again. A call that is not
 * {@linkplain Takings#isCancellable cancellable} is withdrawn only when its answer comes.
 *
 * <p>A program that has returned once probably waits in a loop. It would starve if each round lost its place in the
 * line, or if each answer came between two rounds. So from then on the call <em>lingers</em> before it is withdrawn,
 * for twice the program's longest absence, and keeps an answer for that time.
 *
 * <p>A call by name may be for an object of any type. That is looked up only when the program gives up.
 *
 * <p>Thread-safe. {@link #nextAction} decides under the lock, and the action runs outside it.
 */
@ApiStatus.Internal
public final class TakingCall implements Closeable {
  private static final long LEAST_LINGER_MS = 50;
  private static final long LONGEST_CLOSE_MS = 1_000;
  private static final Runnable NOTHING = () -> { };
  /** Marks the context of a verticle whose waits have failed because it was undeployed. */
  private static final Object UNDEPLOYED = new Object();

  /** Makes the calls of one request. */
  public interface Attempts {
    Future<Object> send(Object[] arguments, CallTerms terms);

    default Future<Boolean> giveBack(Takings takings, CallMaker calls, ClientCall call, Value result) {
      return takings.giveBack(calls, call, result);
    }
  }

  private enum TakingPhase {
    /** No call is under way. */
    IDLE,
    SENT,
    CANCELLED,
    /** The answer is on its way to the caller's context. */
    ARRIVING,
    /** The answer is here, and can still go back. */
    ANSWERED,
    GIVING_BACK,
    OVER
  }

  private final CallMaker calls;
  private final Supplier<Future<Takings>> lookUp;
  private final Object[] arguments;
  private final int waitParameter;
  private final Caller holder;
  private final CallTerms terms;
  private final Attempts attempts;
  private final ContextInternal context; // null for none
  private final boolean endsWithVerticle;
  private final Interest interest;
  private final CallFuture<Object> future;
  private final Future<Void> endOfStep = Interest.endOfUnwantedStep();
  private final long beganMs;

  // guarded by this
  private Takings takings; // null while the type of the object is unknown
  private boolean isLookingUp;
  private TakingPhase phase = TakingPhase.SENT;
  private ClientCall call; // null until it is sent
  private Value answer;
  private boolean isAway; // the program has given up, and not returned
  private long leftMs;
  private long lingerMs;
  private boolean mayLinger;
  private boolean hasTimer;
  private boolean hasCloseHook;
  private boolean undeployed;
  private Fate fate = Fate.DELIVERED; // of its answer, as far as the Futures of Vert.x behind it say

  /**
   * @param takings null if {@code lookUp} has to say
   * @param waitParameter the index of the {@link Wait} among the arguments; -1 for none
   */
  public TakingCall(CallMaker calls, Takings takings, Supplier<Future<Takings>> lookUp, int waitParameter,
      Object[] arguments, Caller holder, CallTerms terms, Attempts attempts) {
    this.calls = calls;
    this.arguments = arguments;
    this.holder = holder;
    this.terms = terms.of(this);
    this.attempts = attempts;
    this.takings = takings;
    this.lookUp = lookUp;
    this.waitParameter = waitParameter;
    context = calls.callersContext();
    endsWithVerticle = context != null && context.isDeployment() && Origin.current() == null;
    interest = new Interest(context, this::advance);
    future = new CallFuture<>(context, interest);
    beganMs = calls.nowMs();
  }

  public Future<Object> begin() {
    if (endsWithVerticle && context.get(UNDEPLOYED) != null && (takings == null || takings.isCancellable())) {
      if (takings == null) {
        lookUp.get().otherwise(Takings.NOTHING).onSuccess(found -> {
          if (!found.isCancellable()) {
            lookedUp(found);
            attempt(arguments);
          }
        });
      }
      return future; // a loop that retries after a failure ends here, as it would at a timer of its verticle
    }
    attempt(arguments);
    if (endsWithVerticle) {
      watchVerticle();
    }
    return future;
  }

  private synchronized void watchVerticle() {
    hasCloseHook = phase != TakingPhase.OVER && context.closeFuture().add(this);
  }

  private void attempt(Object[] given) {
    attempts.send(given, terms).onComplete(this::attemptEnded);
  }

  private boolean hasTimedWait() {
    return waitParameter >= 0 && !((Wait) arguments[waitParameter]).isForever();
  }

  private Object[] withRemainingWait() {
    if (!hasTimedWait()) {
      return arguments;
    }
    Object[] later = arguments.clone();
    long passedMs = calls.nowMs() - beganMs;
    later[waitParameter] = Wait.ofMillis(Math.max(0, ((Wait) arguments[waitParameter]).millis() - passedMs));
    return later;
  }

  synchronized boolean acquiresFor(Caller other) {
    return (takings == null || takings.isHold()) && holder.holder().equals(other.holder());
  }

  synchronized boolean isCancelled() {
    return phase == TakingPhase.CANCELLED;
  }

  // ---------------------------------------------------------------- events

  /** Must be called before the call is sent. */
  synchronized void sends(ClientCall next) {
    call = next;
    if ((takings == null || takings.usesPutBack()) && !next.caller().repeatable()) {
      next.carry(new ArrayList<>(1));
    }
    if (isCancelled()) {
      next.cancel();
    }
  }

  /** The call has succeeded, and stays open until its result is delivered or has gone back. */
  void answered(ClientCall answered, Value result) {
    boolean isWanted;
    synchronized (this) {
      answer = result;
      isWanted = isWanted();
      phase = isWanted ? TakingPhase.ARRIVING : TakingPhase.ANSWERED;
    }
    if (!isWanted) {
      advance();
    } else if (endOfStep == null) {
      bring(answered);
    } else {
      endOfStep.onComplete(ended -> bring(answered));
    }
  }

  /** The decision is made on the caller's context, where no timeout can come between it and the listeners. */
  private void bring(ClientCall answered) {
    answered.confirm(() -> onContext(() -> arrived(answered)));
  }

  private void onContext(Runnable task) {
    if (context == null || context.isRunningOnContext()) {
      task.run();
    } else {
      context.succeededFuture().onComplete(there -> task.run());
    }
  }

  /** The program's callbacks must not run on a thread of Holdfast's own. */
  private void onContextOrLoop(Runnable task) {
    if (context != null || !calls.schedule(0, task)) {
      onContext(task);
    }
  }

  private void arrived(ClientCall answered) {
    Runnable action;
    synchronized (this) {
      if (phase != TakingPhase.ARRIVING || call != answered) {
        return;
      }
      phase = TakingPhase.ANSWERED;
      action = nextAction();
    }
    action.run();
  }

  private void attemptEnded(Object result, Throwable failure) {
    boolean wasWithdrawn;
    synchronized (this) {
      wasWithdrawn = failure instanceof Cancelled && (isCancelled() || phase == TakingPhase.GIVING_BACK);
      phase = wasWithdrawn ? TakingPhase.IDLE : TakingPhase.OVER;
      if (wasWithdrawn && takings == Takings.SIGNAL) {
        takings = Takings.LOCK; // the wait for the signal is over
      }
      call = null;
      answer = null;
      if (hasCloseHook) {
        hasCloseHook = false;
        context.closeFuture().remove(this);
      }
    }
    calls.givenUp.remove(this);
    if (wasWithdrawn && fate() == Fate.REFUSED) {
      fail(new Cancelled("the wait has ended without taking anything, because a timeout behind it has passed; to keep "
          + "waiting, make the call again"));
    } else if (wasWithdrawn) {
      advance();
    } else {
      future.settle(result, failure);
    }
  }

  private synchronized Fate fate() {
    return fate;
  }

  /** Withdraws the call now if it only lingers. Returns whether its attempt is about to end. */
  boolean stopLingering() {
    Runnable action;
    boolean ends;
    synchronized (this) {
      mayLinger &= !isAway;
      action = phase == TakingPhase.IDLE ? NOTHING : nextAction();
      ends = isCancelled() || phase == TakingPhase.GIVING_BACK || isLookingUp;
    }
    action.run();
    return ends;
  }

  /** Withdraws the call for good if the program has given up its chain, which would otherwise run to its end. */
  boolean withdrawIfOverdue() {
    if (!interest.isOverdue() || !interest.isWanted()) {
      return false;
    }
    interest.expire();
    synchronized (this) {
      return phase != TakingPhase.OVER;
    }
  }

  /** Ends the Future of a call that is withdrawn for good. */
  void fail(Cancelled why) {
    future.settle(null, why);
  }

  /** The verticle that has made the call is undeployed. */
  @Override
  public void close(Completable<Void> closed) {
    boolean isUnknown;
    synchronized (this) {
      undeployed = phase != TakingPhase.OVER && !interest.isShared();
      isUnknown = undeployed && takings == null;
      isLookingUp |= isUnknown;
    }
    if (!isUnknown) {
      advanceOrEndWithVerticle();
      closed.succeed();
      return;
    }
    // The verticle has to hear of the end while its context still works, or its retry would take something.
    Promise<Void> told = Promise.promise();
    lookUp.get().otherwise(Takings.NOTHING).onSuccess(found -> {
      lookedUp(found);
      context.runOnContext(told::complete);
    });
    told.future().timeout(LONGEST_CLOSE_MS, TimeUnit.MILLISECONDS).onComplete(over -> closed.succeed());
  }

  private void advanceOrEndWithVerticle() {
    boolean ends;
    synchronized (this) {
      ends = undeployed && takings != null && takings.isCancellable();
    }
    if (ends) {
      context.put(UNDEPLOYED, true);
    }
    advance();
    if (ends) {
      fail(new Cancelled("the wait has ended without taking anything, because its verticle was "
          + "undeployed; to keep waiting, make the call outside the verticle"));
    }
  }

  private void lookedUp(Takings found) {
    synchronized (this) {
      takings = found;
      isLookingUp = false;
    }
    advanceOrEndWithVerticle();
    if (isWanted() || !found.isCancellable()) {
      calls.givenUp.remove(this);
    }
  }

  private void lingered() {
    synchronized (this) {
      hasTimer = false;
    }
    advance();
  }

  // ---------------------------------------------------------------- decisions

  private void advance() {
    nextAction().run();
  }

  private synchronized boolean isWanted() {
    return takings == Takings.NOTHING || interest.isWanted() && !undeployed && fate == Fate.DELIVERED;
  }

  private synchronized Runnable nextAction() {
    if (phase == TakingPhase.OVER) {
      return NOTHING;
    }
    interest.completing(true);
    boolean isWanted = isWanted();
    boolean isStale = phase == TakingPhase.ANSWERED && isAway && !calls.isSessionOf(call);
    if (phase == TakingPhase.ANSWERED && isWanted && !isStale) {
      if (!followForeignFutures(call, answer)) {
        interest.completing(false);
        return NOTHING;
      }
      isWanted = isWanted();
      if (isWanted) {
        phase = TakingPhase.OVER;
        return delivery(call, answer);
      }
    }
    interest.completing(false);
    if (takings == null && !isWanted) {
      return lookingUp();
    }
    notePresence(isWanted);
    Runnable action = !isStale && (isWanted || lingers()) ? continuation() : withdrawal();
    if (isAway && phase != TakingPhase.IDLE && (phase != TakingPhase.SENT || takings.isCancellable())) {
      calls.givenUp.add(this);
    }
    return action;
  }

  /** Returns false if the decision comes later. */
  private boolean followForeignFutures(ClientCall answered, Value result) {
    if (takings == null || takings.areIn(answered, result)) {
      Fate found = ForeignListeners.check(future, beganMs, calls.nowMs(),
          () -> warn(answered, result, Obstacle.OTHER_PART), this::onContextOrLoop, () -> onContext(this::advance));
      if (found == Fate.UNDECIDED) {
        return false;
      }
      fate = found;
      mayLinger &= fate == Fate.DELIVERED;
    }
    return true;
  }

  private Runnable lookingUp() {
    if (isLookingUp) {
      return NOTHING;
    }
    isLookingUp = true;
    calls.givenUp.add(this);
    return () -> lookUp.get().otherwise(Takings.NOTHING).onSuccess(this::lookedUp);
  }

  private void notePresence(boolean isWanted) {
    if (isWanted && isAway) {
      lingerMs = Math.max(lingerMs, LEAST_LINGER_MS + 2 * (calls.nowMs() - leftMs));
      mayLinger = true;
    } else if (!isWanted && !isAway) {
      leftMs = calls.nowMs();
    }
    isAway = !isWanted;
  }

  private boolean lingers() {
    long remainingMs = mayLinger && !undeployed ? leftMs + lingerMs - calls.nowMs() : 0;
    if (remainingMs > 0 && !hasTimer) {
      hasTimer = calls.schedule(remainingMs, this::lingered);
    }
    return remainingMs > 0 && hasTimer;
  }

  private Runnable continuation() {
    if (phase != TakingPhase.IDLE) {
      return NOTHING;
    }
    phase = TakingPhase.SENT;
    if (endsWithVerticle) {
      watchVerticle();
    }
    return () -> attempt(withRemainingWait());
  }

  private Runnable withdrawal() {
    ClientCall withdrawn = call;
    Value result = answer;
    if (phase == TakingPhase.SENT && takings.isCancellable()) {
      phase = TakingPhase.CANCELLED;
      return withdrawn == null ? NOTHING : withdrawn::cancel;
    } else if (phase == TakingPhase.ARRIVING || phase == TakingPhase.ANSWERED) {
      phase = TakingPhase.GIVING_BACK;
      return () -> attempts.giveBack(takings, calls, withdrawn, result).onSuccess(isBack -> {
        if (isBack) {
          withdrawn.complete(null, withdrawn.givenUp());
        } else { // the Future keeps it, in case the program returns
          if (!isWanted()) {
            warn(withdrawn, result, Obstacle.NO_WAY_BACK);
          }
          withdrawn.give(result);
        }
      });
    }
    return NOTHING;
  }

  private Runnable delivery(ClientCall answered, Value result) {
    if (takings == null || takings.areIn(answered, result)) {
      interest.markTaken(() -> warn(answered, result, Obstacle.SLOW_STEP));
    }
    return () -> {
      try {
        answered.confirm(NOTHING); // an answer that has lingered cannot wait for its receipt: a poll would miss it
        answered.complete(result, null);
      } finally {
        interest.completing(false);
      }
    };
  }

  private void warn(ClientCall late, Value result, Obstacle obstacle) {
    Takings known;
    synchronized (this) {
      known = takings;
    }
    (known == null ? lookUp.get() : Future.succeededFuture(known)).onSuccess(found -> {
      if (found != Takings.DECLARED && found.areIn(late, result)) {
        calls.lateResults.warn(late.toString(), obstacle, calls.nowMs());
      }
    });
  }
}
