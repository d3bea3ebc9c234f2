package io.holdfast.client.future;

import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import org.jetbrains.annotations.ApiStatus;

/**
 * The stage that a blocking view returns. It completes on the thread that has the answer, so its caller may block on
 * it. In a transaction, its steps still have their caller's context, so that their calls join, too.
 */
@ApiStatus.Internal
public final class ViewStage<T> extends ReceiptStage<T> {
  private final ContextInternal caller = ContextInternal.current();

  public ViewStage(Future<?> answer) {
    follow(Receipt.of(answer));
  }

  /** Completes it; {@code failure} is null for a success. */
  public void settle(T result, Throwable failure) {
    if (receipt == null) {
      end(result, failure);
    } else {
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
}
