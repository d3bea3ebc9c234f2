package io.holdfast.client.future;

import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jetbrains.annotations.ApiStatus;

/**
 * The stage that a blocking view returns. It completes on the thread that has the answer, so its caller may block on
 * it. In a transaction, its steps still have their caller's context, so that their calls join, too.
 */
@ApiStatus.Internal
public final class ViewStage<T> extends CompletableFuture<T> {
  private final Receipt receipt; // null outside a transaction
  private final ContextInternal caller = ContextInternal.current();

  public ViewStage(Future<?> answer) {
    receipt = Receipt.of(answer);
  }

  /** Completes it; {@code failure} is null for a success. */
  public void settle(T result, Throwable failure) {
    if (receipt == null) {
      end(result, failure);
    } else {
      receipt.isTaken |= getNumberOfDependents() > 0;
      caller.dispatch(steps -> end(result, failure));
    }
  }

  private void end(T result, Throwable failure) {
    if (failure == null) {
      complete(result);
    } else {
      completeExceptionally(failure);
    }
  }

  private void take() {
    if (receipt != null) {
      receipt.isTaken = true;
    }
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    take();
    return new CompletableFuture<>();
  }

  @Override
  public CompletableFuture<T> toCompletableFuture() {
    take();
    return this;
  }

  @Override
  public T join() {
    take();
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    take();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
    take();
    return super.get(timeout, unit);
  }
}
