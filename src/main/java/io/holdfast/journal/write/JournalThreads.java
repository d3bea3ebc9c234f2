package io.holdfast.journal.write;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/** Makes the threads of journals, which do not keep the process alive, and gives them tasks. */
@ApiStatus.Internal
public final class JournalThreads {
  private JournalThreads() {
  }

  public static ThreadFactory named(String name) {
    return task -> {
      Thread thread = new Thread(task, "holdfast-" + name);
      thread.setDaemon(true);
      return thread;
    };
  }

  /** Runs a task that blocks. The future fails with whatever it throws. */
  public static <T> Future<T> call(Executor executor, Callable<T> task) {
    Promise<T> done = Promise.promise();
    executor.execute(() -> {
      try {
        done.complete(task.call());
      } catch (Exception | Error e) {
        done.fail(e);
      }
    });
    return done.future();
  }

  /** Completes on that executor when the time has passed. */
  public static Future<Void> after(ScheduledExecutorService executor, long ms) {
    Promise<Void> passed = Promise.promise();
    executor.schedule(() -> passed.complete(), ms, TimeUnit.MILLISECONDS);
    return passed.future();
  }
}
