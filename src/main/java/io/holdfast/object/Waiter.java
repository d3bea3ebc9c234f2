package io.holdfast.object;

import io.holdfast.model.Call;
import io.holdfast.object.session.ObjectSession;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * One parked caller. It is linked into its line and into its session, so that it can leave from the middle at no cost.
 */
@ApiStatus.Internal
public final class Waiter<T> {
  private final WaitLine line;
  private final Call call;
  private final BooleanSupplier ready;
  private final Supplier<T> otherwise;
  private final Supplier<T> action;
  private final Runnable gone;
  private final Promise<T> promise = Promise.promise();
  private boolean left;

  Waiter<?> previous; // in its line
  Waiter<?> next;
  long parkedMs;
  long number; // ascending in its line
  boolean isAside; // its client has no connection: it keeps its place, but the line does not see it
  int place; // its index among the object's parked callers; this and what follows is for ParkedCallers
  long untilMs;
  long timeOrder;
  boolean endsAtDeadline;
  boolean isUndoable; // its facts are undone if the caller cannot receive the result
  ObjectSession session; // null when it has none
  public Waiter<?> previousOfSession;
  public Waiter<?> nextOfSession;

  /**
   * @param otherwise the answer when the wait is over; what it throws is the failure
   * @param gone what the object does when the caller leaves without either; null for nothing
   */
  Waiter(WaitLine line, Call call, BooleanSupplier ready, Supplier<T> otherwise, Supplier<T> action, Runnable gone) {
    this.line = line;
    this.call = call;
    this.ready = ready;
    this.otherwise = otherwise;
    this.action = action;
    this.gone = gone;
  }

  Future<T> future() {
    return promise.future();
  }

  public Call call() {
    return call;
  }

  WaitLine line() {
    return line;
  }

  boolean isReady() {
    return ready.getAsBoolean();
  }

  boolean hasLeft() {
    return left;
  }

  /** Runs the action in the caller's name and answers it. */
  void serve() {
    leaveWith(action);
  }

  void waitIsOver() {
    leaveWith(otherwise);
  }

  private void leaveWith(Supplier<T> answer) {
    leave();
    T result;
    try {
      result = answer.get();
    } catch (RuntimeException | Error e) {
      promise.fail(e);
      return;
    }
    promise.complete(result);
  }

  /** It leaves without being served, and the object goes on: what the object does about that. */
  void gone() {
    if (gone != null) {
      gone.run();
    }
  }

  void fail(RuntimeException failure) {
    leave();
    promise.fail(failure);
  }

  private void leave() {
    left = true;
    line.remove(this);
  }
}
