package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** How a test's thread waits. The deadlines only keep a broken test from hanging. */
public final class Await {
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final long LEAST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private Await() {
  }

  /** Returns the result. Throws an unchecked failure as it is, and any other as the cause of an AssertionError. */
  public static <T> T await(Future<T> future) {
    return await(future, "an answer");
  }

  public static <T> T await(Future<T> future, String what) {
    return await(future.toCompletionStage().toCompletableFuture(), what, DEADLINE);
  }

  public static <T> T await(java.util.concurrent.Future<T> future, String what, Duration deadline) {
    try {
      return future.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw new AssertionError("the wait for " + what + " failed: " + e.getCause(), e.getCause());
    } catch (TimeoutException | InterruptedException e) {
      throw new AssertionError("not within " + deadline.toSeconds() + " s: " + what, e);
    }
  }

  /** Returns why the future fails, which it must. */
  public static Throwable failureOf(Future<?> future) {
    return await(future.toCompletionStage().toCompletableFuture().handle((result, failure) -> {
      assertThat(failure).withFailMessage("a failure was expected, not the result %s", result).isNotNull();
      return failure;
    }), "a failure", DEADLINE);
  }

  /** Polls for something that nobody announces. The condition may block. */
  public static void until(String what, Callable<Boolean> condition) {
    until(what, DEADLINE, condition);
  }

  public static void until(String what, Duration deadline, Callable<Boolean> condition) {
    FutureTask<Void> polls = new FutureTask<>(() -> poll(condition));
    inBackground("waits for " + what, polls);
    try {
      await(polls, what, deadline);
    } finally {
      polls.cancel(true);
    }
  }

  /** Rests for as long as each poll takes, so that a costly one leaves processor time for what it waits for. */
  private static Void poll(Callable<Boolean> condition) throws Exception {
    long began = System.nanoTime();
    do {
      LockSupport.parkNanos(Math.max(LEAST_PAUSE_NANOS, Math.min(System.nanoTime() - began, LONGEST_PAUSE_NANOS)));
      began = System.nanoTime();
    } while (!Thread.interrupted() && !condition.call());
    return null;
  }

  static void inBackground(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.start();
  }
}
