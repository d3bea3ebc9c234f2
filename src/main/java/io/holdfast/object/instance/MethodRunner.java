package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.object.loop.OperationContext;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs one call of a plain method on another thread, waits for its Future, and stops both. Plain objects and the keys
 * of {@code perKey} share it. Thread-safe.
 */
@ApiStatus.Internal
public final class MethodRunner {
  final OperationContext context;
  // guarded by this, so that no interrupt reaches the thread's next task
  private Thread thread;
  private boolean needsThread;
  private Promise<?> awaited;
  private HoldfastException abortion;

  public MethodRunner(OperationContext context) {
    this.context = context;
  }

  /**
   * Runs the code as the operation, where {@link #abort} can interrupt it.
   *
   * @param threads runs a task on a thread that may block
   */
  public <T> Future<T> runOn(Function<Callable<T>, Future<T>> threads, Callable<T> code) {
    synchronized (this) {
      needsThread = true;
    }
    return abortable(threads.apply(() -> {
      runsOn(Thread.currentThread());
      Runnable leave = context.enter();
      try {
        return code.call();
      } finally {
        leave.run();
        runsOn(null);
      }
    }));
  }

  private synchronized void runsOn(Thread own) {
    needsThread = false;
    thread = abortion == null ? own : null;
    if (abortion != null) {
      Thread.interrupted();
    }
    requireNotAborted();
  }

  synchronized void requireNotAborted() {
    if (abortion != null) {
      throw abortion;
    }
  }

  /** Returns a Future with the same outcome, unless the call is aborted first. */
  public synchronized <T> Future<T> abortable(Future<T> step) {
    if (abortion != null) {
      return Future.failedFuture(abortion);
    } else if (step.isComplete()) {
      return step;
    }
    Promise<T> outcome = Promise.promise();
    awaited = outcome;
    step.onComplete(outcome::tryComplete, outcome::tryFail);
    return outcome.future();
  }

  /**
   * Interrupts the method's thread, and fails what is awaited.
   *
   * @param awaitsThread whether that fails only when the thread has returned, because the instance gets further calls
   */
  public void abort(HoldfastException why, boolean awaitsThread) {
    Promise<?> released;
    synchronized (this) {
      abortion = why;
      boolean interrupts = thread != null && !OperationContext.isSuspended(thread);
      released = interrupts && awaitsThread ? null : awaited;
      if (interrupts) {
        thread.interrupt();
      }
    }
    if (released != null) {
      released.tryFail(why);
    }
  }

  synchronized boolean waitsForThread() {
    return needsThread;
  }

  /** The thread that still runs the method after an abort; null if there is none. */
  synchronized Thread unstopped() {
    return abortion == null ? null : thread;
  }
}
