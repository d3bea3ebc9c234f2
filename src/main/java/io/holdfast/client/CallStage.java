package io.holdfast.client;

import io.holdfast.system.Backoff;
import io.vertx.core.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** A {@link CallFuture} as a CompletableFuture, and each stage that is derived from it. */
final class CallStage<T> extends CompletableFuture<T> {
  private static final Backoff CHECKS = new Backoff(10, 20_000);
  /** About a minute in all. The checks keep the stage in memory, so they have to end. */
  private static final int MOST_CHECKS = 13;

  private final Context context; // null for none
  private final Interest interest;
  private final AtomicInteger derived = new AtomicInteger();
  private final AtomicInteger givenUp = new AtomicInteger();

  CallStage(Context context, Interest interest) {
    this.context = context;
    this.interest = interest;
  }

  void settle(T result, Throwable failure) {
    if (failure == null) {
      super.complete(result);
    } else {
      super.completeExceptionally(failure);
    }
    interest.end();
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    if (super.isDone()) {
      return super.newIncompleteFuture();
    }
    derived.incrementAndGet();
    interest.listenerCame();
    return new CallStage<>(context, new Interest(context, interest, Interest.MAP));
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
    expire();
    return super.complete(value);
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    expire();
    return super.completeExceptionally(failure);
  }

  @Override
  public boolean cancel(boolean mayInterrupt) {
    expire();
    return super.cancel(mayInterrupt);
  }

  private void expire() {
    interest.expire();
    interest.letResultArrive(super::isDone);
  }
}
