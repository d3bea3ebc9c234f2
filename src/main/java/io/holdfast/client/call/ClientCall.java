package io.holdfast.client.call;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * A call of a Java program. Its answer completes a promise on the caller's own context.
 *
 * <p>The result may not fit the caller's class. Then the object must keep what the call would remove. An object in this
 * JVM asks before it removes anything ({@link #refusalOf}); any other object is told to put back what it removed.
 */
@ApiStatus.Internal
public final class ClientCall extends Call {
  private static final String NOBODY_WAITS = "nobody waits for it any more";

  private final CallMaker calls;
  private final CallRequest request;
  private final boolean knowsOfLoss;
  LocalOutlet.LocalCall place; // null unless it has passed that outlet
  private Object converted;
  private Consumer<Runnable> confirmation; // null if the host does not wait for one
  private boolean repeated;
  private List<BooleanSupplier> removals;

  /** @param knowsOfLoss whether the program could know, when it made the call, that its session was lost */
  ClientCall(CallData data, CallMaker calls, CallRequest request, boolean knowsOfLoss) {
    super(data);
    this.knowsOfLoss = knowsOfLoss;
    this.calls = calls;
    this.request = request;
  }

  public CallRequest request() {
    return request;
  }

  public boolean knowsOfLoss() {
    return knowsOfLoss;
  }

  /** What to send if the call has waited here: the floor has risen since, and hosts keep few answers above it. */
  public CallData presentData() {
    return caller().repeatable() ? data().withCaller(calls.numbers.present(caller())) : data();
  }

  /** Makes it in the present session: it was never sent in its own, which was lost. */
  public void makeAgain() {
    calls.makeAgain(this);
  }

  /**
   * The host keeps what the call removed until it is told that the program has it.
   *
   * @param received tells it, then runs what it is given
   */
  public void confirmWith(Consumer<Runnable> received) {
    confirmation = received;
  }

  /** Must be called before the call is sent. */
  void carry(List<BooleanSupplier> removed) {
    removals = removed;
  }

  @Override
  public List<BooleanSupplier> removals() {
    return removals;
  }

  /** It was sent to its object before, and the answer was lost. */
  public void repeated() {
    repeated = true;
  }

  /**
   * Tells the program that the deadline has passed.
   *
   * @return whether the call goes on, because it must be done, or because a late answer may contain what must go back
   */
  public boolean outlivesItsDeadline(boolean sent) {
    boolean goesOn = request.persists() || sent && caller().repeatable();
    if (goesOn) {
      request.fail(new Unknown(this + " was not answered before its deadline; "
          + (request.persists() ? "it goes on until the host has it or the session has ended" : "it may have run")));
    }
    return goesOn;
  }

  @Override
  public boolean isBinary() {
    return true;
  }

  @Override
  public HoldfastException refusalOf(Value result) {
    TakingCall taker = request.terms().taker();
    if (taker != null && taker.isCancelled()) {
      return givenUp();
    }
    String misfit = misfit(result);
    return misfit == null ? null : hadNoEffect(misfit);
  }

  /** Converts the result. @return why the caller cannot take it; null when it can */
  private String misfit(Value result) {
    BooleanSupplier wanted = request.terms().wanted();
    if (wanted != null && !wanted.getAsBoolean()) {
      return NOBODY_WAITS;
    }
    if (request.converter() != null) {
      try {
        converted = request.converter().apply(result);
      } catch (IllegalArgumentException e) {
        return e.getMessage();
      }
    }
    return null;
  }

  Cancelled givenUp() {
    return new Cancelled(this + " had no effect: " + NOBODY_WAITS);
  }

  private Failed hadNoEffect(String misfit) {
    return new Failed("TypeError", this + " had no effect: " + misfit + ". Use a class that fits, or Value");
  }

  @Override
  protected boolean outlivesItsSession() {
    return !calls.wasClosed;
  }

  @Override
  public Source source() {
    return new Source("java", caller().session());
  }

  @Override
  protected void answered(Value result, HoldfastException failure) {
    request.memory().free();
    calls.lostHolds.tellOverdue();
    if (request.terms().cancel() != null) {
      request.terms().cancel().remove(this);
    }
    String misfit = failure == null && converted == null ? misfit(result) : null;
    if (misfit != null && operation().equals("batch")) { // what else it changed stays, so the program must get this
      misfit = null;
    }
    if (misfit == null && confirmation != null && request.promise().future().isComplete()) {
      misfit = NOBODY_WAITS;
    }
    if (misfit != null && caller().repeatable()) {
      String why = misfit;
      putBack().onSuccess(isBack -> {
        if (isBack) {
          complete(result, hadNoEffect(why));
        } else {
          give(result);
        }
      });
    } else if (failure == null && request.terms().taker() != null && !request.promise().future().isComplete()) {
      request.terms().taker().answered(this, result);
    } else if (failure == null) {
      give(result);
    } else {
      complete(null, failure instanceof ObjectGone gone ? whatItMeans(gone) : failure);
    }
  }

  /** Completes with true if the object has again what the call removed, or gets it with the end of the session. */
  Future<Boolean> putBack() {
    if (confirmation != null && !calls.isSessionOf(this)) {
      return Future.succeededFuture(true);
    }
    return calls.putBack(this).otherwise(why -> !(why instanceof ObjectGone) && confirmation != null);
  }

  /** Tells the host that the program has the result, if the host still waits for that. */
  void confirm(Runnable then) {
    Consumer<Runnable> receipt = confirmation;
    confirmation = null;
    if (receipt == null) {
      then.run();
    } else {
      receipt.accept(then);
    }
  }

  void give(Value result) {
    if (confirmation == null) {
      complete(result, null);
    } else {
      confirm(() -> complete(result, null));
    }
  }

  /** An object that ended after the call was first sent may have run it. */
  private HoldfastException whatItMeans(ObjectGone gone) {
    return repeated && (!request.waits() || gone.late()) ? new Unknown(this
        + " may have run: its answer was lost, and now its object is gone: " + gone.getMessage()) : gone;
  }

  /** With a result that does not fit, whoever converts it fails with an exception that holds it. */
  void complete(Value result, HoldfastException failure) {
    if (caller().repeatable()) {
      calls.answered(this); // not earlier: the object still knows what it removed
    }
    boolean goesOn = failure != null && calls.goesOn(this, failure);
    request.callEnded(); // not earlier: a request that goes on has its place among the waiting ones now
    if (failure == null) {
      request.promise().tryComplete(converted == null ? result : converted);
    } else if (!goesOn) {
      request.fail(failure);
    }
  }
}
