package io.holdfast.system;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.shareddata.Shareable;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * The threads for Holdfast's own blocking work. The pools of Vert.x and the queue of a context belong to the
 * application, which fills them when its database hangs. Operators must still be able to see and stop the host then.
 * All hosts of a JVM share these threads, which end when they are idle.
 */
@ApiStatus.Internal
public enum OwnThreads {
  /** For work that waits for nothing but this machine. */
  HOST(20),
  /** The pages of all searches take turns, so they use one processor at most. */
  SEARCH(1),
  /** Likewise for the pages of actors' histories. They read whole logs, and searches must not wait for that. */
  HISTORY(1),
  /** For the upgrades and downgrades that readers need. They are code of users, which must not hold up searches. */
  CONVERSION(2),
  /** For the links of a cluster, which wait for name servers. */
  LOOKUP(20),
  /** For calls of Hazelcast, which can stall for minutes. */
  HAZELCAST(20);

  private static final long IDLE_SECONDS = 10;
  private static final String SHARED_MAP = "io.holdfast.threads";

  private record Substitute(Executor executor) implements Shareable {
  }

  private final ThreadPoolExecutor pool;

  OwnThreads(int most) {
    pool = new ThreadPoolExecutor(most, most, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
      Thread thread = new Thread(task, "holdfast-own-" + name().toLowerCase(Locale.ROOT));
      thread.setDaemon(true);
      return thread;
    });
    pool.allowCoreThreadTimeOut(true);
  }

  /** Runs the task, and completes on the caller's context. */
  public <T> Future<T> run(Vertx vertx, Callable<T> task) {
    return run(vertx.getOrCreateContext(), task);
  }

  /** Runs the task, and completes on that context. */
  public <T> Future<T> run(Context context, Callable<T> task) {
    ContextInternal caller = (ContextInternal) context;
    Promise<T> outcome = caller.promise();
    keepProcessAlive(caller);
    executorOf(caller.owner()).execute(() -> {
      try {
        callIn(caller, task).onComplete(outcome);
      } catch (RejectedExecutionException closed) {
        // Vert.x was closed meanwhile, so no event loop is left to take the outcome.
      }
    });
    return outcome.future();
  }

  /** These threads are daemons, and Vert.x starts the thread of an event loop only for its first task. */
  private static void keepProcessAlive(ContextInternal caller) {
    try {
      caller.nettyEventLoop().execute(() -> { });
    } catch (RejectedExecutionException closed) {
      // Vert.x is closed, so the process may end.
    }
  }

  /** Lets this executor run all tasks of that instance. A simulation must have no real threads. */
  public static void substitute(Vertx vertx, Executor executor) {
    vertx.sharedData().getLocalMap(SHARED_MAP).put(SHARED_MAP, new Substitute(executor));
  }

  private Executor executorOf(Vertx vertx) {
    return vertx.sharedData().getLocalMap(SHARED_MAP).get(SHARED_MAP) instanceof Substitute given ? given.executor
        : pool;
  }

  private static <T> Future<T> callIn(ContextInternal context, Callable<T> task) {
    ContextInternal outer = context.beginDispatch();
    try {
      return Future.succeededFuture(task.call());
    } catch (Exception | Error e) {
      return Future.failedFuture(e);
    } finally {
      context.endDispatch(outer);
    }
  }

  /** For libraries that take an executor. They must not shut it down. */
  public ExecutorService executor() {
    return pool;
  }
}
