package io.holdfast.client.blocking;

import io.holdfast.client.bridge.AnswerReaders;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Wait;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The answer of a call, for which a thread waits. Unlike {@code Future.await}, this works on Vert.x workers, too. */
final class Answer<T> {
  /** How long a thread that has stopped waiting still gives the host to say so. */
  static final long GRACE_MS = 1_000;

  private final Future<T> future;
  private final CountDownLatch arrived = new CountDownLatch(1);

  Answer(Future<T> future) {
    this.future = future;
    future.onComplete(done -> arrived.countDown());
  }

  /** Makes a call and waits for its result. An interrupt does not end the wait, and stays set. */
  static <T> T of(Supplier<Future<T>> call) {
    requireBlockingThread();
    return to(call).result();
  }

  /** Makes a call whose answer this thread awaits without a time limit or an interrupt, so it may read it itself. */
  static <T> Answer<T> to(Supplier<Future<T>> call) {
    return new Answer<>(AnswerReaders.whileWaiting(call));
  }

  static void requireBlockingThread() {
    if (Context.isOnEventLoopThread()) {
      throw new IllegalStateException("a blocking view was used on an event loop, which must not block; use it in "
          + "executeBlocking or on a virtual thread, or use the proxy that returns Futures. If a shared object calls "
          + "it, deploy that with ThreadingModel.WORKER");
    }
  }

  /** What begins each method that an interrupt can end. */
  static void requireUninterrupted() throws InterruptedException {
    requireBlockingThread();
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  /** Rounds up, because the JDK's methods wait at least so long. */
  static Wait waitOf(long time, TimeUnit unit) {
    long nanos = unit.toNanos(time);
    return nanos <= 0 ? Wait.none() : nanos == Long.MAX_VALUE ? Wait.forever()
        : Wait.ofMillis((nanos - 1) / 1_000_000 + 1);
  }

  /**
   * Waits for the answer of a call that waits so long at the host. A call that does not wait there has its deadline.
   *
   * @return false if the host has stayed silent for longer
   */
  boolean arrivesAfter(Wait wait) throws InterruptedException {
    if (wait.isForever() || wait.isNone()) {
      arrived.await();
      return true;
    }
    return arrived.await(wait.millis() + GRACE_MS, TimeUnit.MILLISECONDS);
  }

  /** Waits for a moment, so that a host that answers has undone the call before the thread goes on. */
  void linger() {
    try {
      arrived.await(GRACE_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException again) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for the answer. An interrupt does not end the wait, and stays set. @return null after a success */
  Throwable failure() {
    boolean interrupted = false;
    while (arrived.getCount() > 0) {
      try {
        arrived.await();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return future.cause();
  }

  /** Waits as {@link #failure} does, and throws a failure with the stack of this thread. */
  T result() {
    Throwable failure = failure();
    if (failure instanceof HoldfastException known) {
      throw known.withCallersStack();
    } else if (failure != null) {
      throw new IllegalStateException("the call failed in the client: " + failure, failure);
    }
    return future.result();
  }
}
