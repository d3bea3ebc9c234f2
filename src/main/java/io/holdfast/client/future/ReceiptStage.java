package io.holdfast.client.future;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A stage that follows from a call, and notes in a {@link Receipt} whether its failure reaches the program. */
class ReceiptStage<T> extends CompletableFuture<T> {
  volatile Receipt receipt; // null unless it follows from a call in a transaction

  /** @param source the receipt of what this stage gets its failure from; may be null */
  final void follow(Receipt source) {
    if (source != null) {
      synchronized (this) {
        receipt = receipt != null ? receipt : source.another(this);
      }
      source.passTo(receipt);
    }
  }

  private void take() {
    if (receipt != null) {
      receipt.isTaken = true;
    }
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    ReceiptStage<U> next = new ReceiptStage<>();
    next.follow(receipt);
    return next;
  }

  @Override
  public <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> step) {
    if (receipt == null) {
      return super.thenCompose(step);
    }
    Receipt between = receipt.another(null); // the step may run before the next stage exists
    CompletableFuture<U> next = super.thenCompose(result -> {
      CompletionStage<U> returned = step.apply(result);
      if (returned instanceof ReceiptStage<U> call && call.receipt != null) {
        call.receipt.passTo(between);
      }
      return returned;
    });
    ((ReceiptStage<U>) next).follow(between);
    return next;
  }

  @Override
  public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> listener) {
    take();
    return super.whenComplete(listener);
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
