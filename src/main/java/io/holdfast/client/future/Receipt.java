package io.holdfast.client.future;

import io.holdfast.model.Origin;
import io.vertx.core.Completable;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future.State;

/**
 * Whether a program has asked for the failure of a Future, there or at a Future to which that failure passes. A
 * transaction must not commit the rest of a method that has overlooked a failed call.
 */
final class Receipt {
  /** A listener gets the failure. */
  volatile boolean isTaken;
  /** Somebody has asked how it has ended. */
  volatile boolean isRead;

  private final Origin.Scope scope;
  private final CompletableFuture<?> stage; // that it belongs to; null for a Future
  private final List<Receipt> passedTo = new CopyOnWriteArrayList<>();
  /** It may have listeners whose steps nobody can see, as {@code Future.all} and {@code allOf} are. */
  private volatile boolean isHidden;

  private Receipt(Origin.Scope scope, CompletableFuture<?> stage) {
    this.scope = scope;
    this.stage = stage;
    isHidden = stage != null;
  }

  /** The receipt of a call that a transaction's code has just made; null for any other call. */
  static Receipt of(Future<?> answer) {
    Origin origin = Origin.current();
    if (origin == null || origin.scope() == null) {
      return null;
    }
    Receipt receipt = new Receipt(origin.scope(), null);
    answer.onFailure(failure -> origin.scope().watch(failure, () -> receipt.ifOverlooked(failure)));
    return receipt;
  }

  /** Another receipt of the same method. */
  Receipt another(CompletableFuture<?> itsStage) {
    return new Receipt(scope, itsStage);
  }

  void passTo(Receipt next) {
    passedTo.add(next);
  }

  void passTo(CallFuture<?> next) {
    if (next.receipt == null) {
      next.receipt = another(null);
    }
    passTo(next.receipt);
  }

  /** The listener with which a part tells {@code Future.all}, {@code any} or {@code join} of its end. */
  <T> Completable<T> passTo(CompositeFuture whole, Completable<? super T> listener) {
    isHidden = true;
    whole.onComplete(ended -> isRead = ended.succeeded()); // it has read its parts itself
    return (result, failure) -> {
      int before = scope.steps();
      listener.complete(result, failure);
      // Steps for a success do not run after a failure. So a method that now makes a call, or ends, has received it.
      if (scope.steps() != before && whole.isComplete()) {
        whole.causes(); // reads all parts
      }
    };
  }

  /** What the method must fail with; null if it has received the failure. No recursion: a chain has any length. */
  private Throwable ifOverlooked(Throwable failure) {
    boolean isInDoubt = false;
    Deque<Receipt> open = new ArrayDeque<>(List.of(this));
    while (!open.isEmpty()) {
      Receipt each = open.pop();
      if (each.isTaken || each.isRead || each.stage != null && each.stage.state() == State.SUCCESS) {
        return null;
      }
      isInDoubt |= each.isHidden;
      open.addAll(each.passedTo);
    }
    return !isInDoubt ? failure : new IllegalStateException("the method had no effect, because one of its calls has "
        + "failed, and Holdfast cannot see that the method has handled that. If it means to go on, catch the failure "
        + "with recover or exceptionally at the call itself, before Future.all or allOf. The call failed "
        + "with: " + failure.getMessage(), failure);
  }
}
