package io.holdfast.client.future;

import io.holdfast.system.Backoff;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** A {@link CallFuture} as a CompletableFuture, and each stage that is derived from it. */
final class CallStage<T> extends ReceiptStage<T> {
  private static final Backoff CHECKS = new Backoff(10, 20_000);
  /** About a minute in all. The checks keep the stage in memory, so they have to end. */
  private static final int MOST_CHECKS = 13;
  /** The stage that {@code thenCompose} is about to ask for. Its step needs to know it beforehand. */
  private static final ThreadLocal<CallStage<?>> PREPARED = new ThreadLocal<>();

  private final Context context; // null for none
  private final Interest interest;
  private final AtomicInteger derived = new AtomicInteger();
  private final AtomicInteger givenUp = new AtomicInteger();

  CallStage(Context context, Interest interest) {
    this.context = context;
    this.interest = interest;
  }

  void settle(T result, Throwable failure) {
    interest.sourceCompleted();
    if (failure == null) {
      super.complete(result);
    } else {
      super.completeExceptionally(failure);
    }
    interest.end();
  }

  @Override
  @SuppressWarnings("unchecked") // it was prepared for this very call
  public <U> CompletableFuture<U> newIncompleteFuture() {
    CallStage<U> prepared = (CallStage<U>) PREPARED.get();
    PREPARED.remove();
    CallStage<U> next = prepared != null ? prepared : derive();
    next.follow(receipt);
    return next;
  }

  private <U> CallStage<U> derive() {
    if (super.isDone()) {
      return new CallStage<>(context, new Interest(context, interest.detached(), Interest.MAP));
    }
    derived.incrementAndGet();
    interest.listenerCame();
    return new CallStage<>(context, new Interest(context, interest, Interest.MAP));
  }

  // ---------------------------------------------------------------- steps that make another call

  @Override
  public <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> step) {
    return super.thenCompose(following(step));
  }

  @Override
  public <U> CompletableFuture<U> thenComposeAsync(Function<? super T, ? extends CompletionStage<U>> step) {
    return super.thenComposeAsync(following(step));
  }

  @Override
  public <U> CompletableFuture<U> thenComposeAsync(Function<? super T, ? extends CompletionStage<U>> step,
      Executor executor) {
    Objects.requireNonNull(executor); // before a stage is prepared
    return super.thenComposeAsync(following(step), executor);
  }

  /** Lets the next derived stage listen to the stage that the step returns. */
  private <U> Function<T, CompletionStage<U>> following(Function<? super T, ? extends CompletionStage<U>> step) {
    Objects.requireNonNull(step);
    CallStage<U> next = derive();
    PREPARED.set(next);
    return result -> {
      Promise<Void> running = next.interest.beginStep();
      try {
        CompletionStage<U> returned = step.apply(result);
        if (returned instanceof CallStage<U> call) {
          call.derived.incrementAndGet();
          next.interest.follow(call.interest);
        }
        return returned;
      } finally {
        next.interest.endStep(running);
      }
    };
  }

  // ---------------------------------------------------------------- waiting and polling

  @Override
  public T join() {
    interest.listenerCame();
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    interest.listenerCame();
    try {
      return super.get();
    } catch (InterruptedException ended) {
      if (arrivesDespite(ended)) {
        return super.get();
      }
      throw ended;
    }
  }

  @Override
  public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
    interest.listenerCame();
    try {
      return super.get(timeout, unit);
    } catch (InterruptedException | TimeoutException ended) {
      if (arrivesDespite(ended)) {
        return super.get();
      }
      throw ended;
    }
  }

  private boolean arrivesDespite(Exception ended) {
    interest.listenerLeft(Interest.NO_CODE);
    interest.letResultArrive(super::isDone);
    boolean arrived = super.isDone();
    if (!arrived) {
      interest.warnIfStepHasResult();
      checkDependents(givenUp.incrementAndGet(), 0);
    } else if (ended instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    return arrived;
  }

  /** {@code allOf}, {@code anyOf} and other stages listen without calling a method that could be overridden. */
  private void checkDependents(int wait, int checks) {
    if (super.isDone() || wait != givenUp.get()) {
      return;
    }
    if (getNumberOfDependents() > derived.get() && !interest.isWanted() && wait == givenUp.get()) {
      interest.listenerCame();
    } else if (checks < MOST_CHECKS) {
      delayedExecutor(CHECKS.pauseMs(checks), TimeUnit.MILLISECONDS, Runnable::run)
          .execute(() -> checkDependents(wait, checks + 1));
    }
  }

  @Override
  public boolean isDone() {
    if (!super.isDone()) {
      interest.polled(super::isDone);
    }
    return super.isDone();
  }

  @Override
  public T getNow(T otherwise) {
    return isDone() ? super.getNow(otherwise) : otherwise;
  }

  // ---------------------------------------------------------------- also called by orTimeout and completeOnTimeout

  @Override
  public boolean complete(T value) {
    return expire(() -> super.complete(value));
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    return expire(() -> super.completeExceptionally(failure));
  }

  @Override
  public boolean cancel(boolean mayInterrupt) {
    return expire(() -> super.cancel(mayInterrupt));
  }

  private boolean expire(BooleanSupplier completion) {
    interest.expire();
    interest.letResultArrive(super::isDone);
    boolean hasExpired = completion.getAsBoolean();
    if (hasExpired) {
      interest.warnIfStepHasResult();
    }
    return hasExpired;
  }
}
