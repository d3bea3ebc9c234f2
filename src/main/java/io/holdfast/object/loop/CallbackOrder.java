package io.holdfast.object.loop;

import io.holdfast.model.Origin;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.FutureInternal;
import io.vertx.core.internal.WorkerPool;
import io.vertx.core.spi.metrics.PoolMetrics;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Lets the callbacks on the Future of an operation run before the operation ends, so that their changes are stored.
 *
 * <p>A thread that completes a Future first sets the result, and then queues the callbacks for their context. In
 * between, {@code isComplete()} is true, and a callback that is added runs at once, ahead of the earlier ones.
 */
@ApiStatus.Internal
public final class CallbackOrder {
  /** An event loop that takes longer is blocked, perhaps because it waits for the worker. */
  private static final long LONGEST_WAIT_MS = 2_000;
  private static final ThreadLocal<Boolean> IS_EXEMPT = ThreadLocal.withInitial(() -> false);

  private CallbackOrder() {
  }

  /** Returns a Future with the same outcome that completes after the callbacks which are queued for this one. */
  public static <T> Future<T> afterCallbacks(Future<T> returned, Executor loop) {
    boolean mayQueue = returned instanceof FutureInternal<T> internal && internal.context() != null
        || returned instanceof CompositeFuture;
    if (!mayQueue && returned.isComplete()) {
      return returned;
    }
    Promise<T> after = Promise.promise();
    returned.onComplete(done -> loop.execute(() -> after.handle(done)));
    return after.future();
  }

  /**
   * Returns the same pool, except that an operation's blocking code starts only when the event loop has finished the
   * task that asked for it. By then the host listens to the Future. {@link #afterCallbacks} alone would miss a worker
   * that is suspended after it has set the result, and before it has queued the callbacks.
   */
  public static WorkerPool startingAfterCaller(WorkerPool pool) {
    PoolMetrics<?, ?> metrics = pool.metrics() != null ? pool.metrics() : new PoolMetrics<Object, Object>() { };
    return new WorkerPool(pool.executor(), new StartGate<>(metrics));
  }

  /** Submits blocking code that need not wait, because no user's code gets its Future. */
  public static <T> Future<T> startAtOnce(Supplier<Future<T>> submit) {
    IS_EXEMPT.set(true);
    try {
      return submit.get();
    } finally {
      IS_EXEMPT.set(false);
    }
  }

  private record GatedWork<Q>(Q metric, CountDownLatch callerIsDone) {
  }

  /** The metrics are the only hook that Vert.x calls on both threads, for ordered and for unordered code. */
  private record StartGate<Q, T>(PoolMetrics<Q, T> metrics) implements PoolMetrics<GatedWork<Q>, T> {
    @Override
    public GatedWork<Q> enqueue() {
      ContextInternal caller = ContextInternal.current();
      boolean waits = !IS_EXEMPT.get() && Origin.current() != null && caller.nettyEventLoop().inEventLoop();
      CountDownLatch callerIsDone = new CountDownLatch(waits ? 1 : 0);
      if (waits) {
        caller.nettyEventLoop().execute(callerIsDone::countDown);
      }
      return new GatedWork<>(metrics.enqueue(), callerIsDone);
    }

    @Override
    public void dequeue(GatedWork<Q> work) {
      try {
        if (!Context.isOnEventLoopThread()) { // a closed pool rejects the work on the caller's thread
          work.callerIsDone.await(LONGEST_WAIT_MS, TimeUnit.MILLISECONDS);
        }
      } catch (InterruptedException stopping) {
        Thread.currentThread().interrupt();
      }
      metrics.dequeue(work.metric);
    }

    @Override
    public T begin() {
      return metrics.begin();
    }

    @Override
    public void end(T metric) {
      metrics.end(metric);
    }
  }
}
