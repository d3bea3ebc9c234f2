package io.holdfast.host.link;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.object.Clock;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The clock of a host, and the one thread on which the core of its cluster runs. Timers fire on that thread. Callable
 * from any thread.
 */
@ApiStatus.Internal
public interface Scheduler extends Clock {
  /** Runs the task on the thread, never inside this call. Tasks run in the order in which they were given. */
  void run(Runnable task);

  /** Whether the caller is on the thread. */
  boolean isCurrent();

  /** Runs the task on the thread, and gives its outcome. Fails if the thread has ended. */
  default <T> Future<T> ask(Supplier<Future<T>> task) {
    Promise<T> done = Promise.promise();
    try {
      run(() -> Future.succeededFuture().compose(now -> task.get()).onComplete(done));
    } catch (RejectedExecutionException ended) {
      done.fail(new Unavailable("this Vert.x instance is closed; use another"));
    }
    return done.future();
  }

  /** The message of a failed assertion. A future would swallow its error, so the thread throws one, too. */
  default String defect(String what) {
    AssertionError error = new AssertionError(what);
    run(() -> {
      throw error;
    });
    return what;
  }

  /** The same outcome, on the thread. */
  default <T> Future<T> here(Future<T> elsewhere) {
    return elsewhere.isComplete() && isCurrent() ? elsewhere
        : Future.future(done -> elsewhere.onComplete(outcome -> ask(() -> elsewhere.onComplete(done))));
  }

  /** Waits for the future, whatever its outcome, but no longer than that. If it has waited, it is on the thread. */
  default Future<Void> atMost(long ms, Future<?> future) {
    if (future.isComplete()) {
      return Future.succeededFuture();
    }
    Promise<Void> over = Promise.promise();
    Timer timer = after(ms, over::tryComplete);
    future.onComplete(done -> run(() -> {
      timer.stop();
      over.tryComplete();
    }));
    return over.future();
  }

  /** Completes on the thread, after that time. */
  default Future<Void> pause(long ms) {
    return Future.future(over -> after(ms, over::complete));
  }

  /** Runs the task again and again, with this pause in between. */
  default Timer every(long pauseMs, Runnable task) {
    AtomicBoolean stopped = new AtomicBoolean();
    after(pauseMs, new Runnable() {
      @Override
      public void run() {
        if (!stopped.get()) {
          after(pauseMs, this); // first, because the task may throw
          task.run();
        }
      }
    });
    return () -> stopped.set(true);
  }
}
