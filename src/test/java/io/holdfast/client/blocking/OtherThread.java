package io.holdfast.client.blocking;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Work on a thread of its own, which is a virtual one where the JDK has them. */
final class OtherThread<T> {
  private final CompletableFuture<T> outcome = new CompletableFuture<>();
  private final Thread thread;

  OtherThread(Callable<T> work) {
    thread = start(() -> {
      try {
        outcome.complete(work.call());
      } catch (Exception | AssertionError failure) {
        outcome.completeExceptionally(failure);
      }
    });
  }

  private static Thread start(Runnable work) {
    try {
      return (Thread) Thread.class.getMethod("startVirtualThread", Runnable.class).invoke(null, work);
    } catch (ReflectiveOperationException none) {
      Thread platform = new Thread(work);
      platform.setDaemon(true);
      platform.start();
      return platform;
    }
  }

  void interrupt() {
    thread.interrupt();
  }

  /** Different numbers let the interrupt meet a call at different places. */
  void interruptAfterSpins(int spins) {
    for (int i = 0; i < spins; i++) {
      Thread.onSpinWait();
    }
    interrupt();
  }

  T result() {
    return outcome.join();
  }

  /** Waits for the end. Returns true if that was an InterruptedException, and throws any other. */
  boolean wasInterrupted() {
    try {
      result();
      return false;
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof InterruptedException) {
        return true;
      }
      throw failure;
    }
  }
}
