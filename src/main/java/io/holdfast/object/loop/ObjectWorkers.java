package io.holdfast.object.loop;

import io.holdfast.model.Origin;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.WorkerPool;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** A worker pool as the contexts of one object see it: its tasks may also run on {@link SpareWorkers}. Thread-safe. */
@ApiStatus.Internal
public final class ObjectWorkers extends AbstractExecutorService {
  final SpareWorkers spares;
  private final Supplier<String> object;

  private ObjectWorkers(SpareWorkers spares, Supplier<String> object) {
    this.spares = spares;
    this.object = object;
  }

  /**
   * Returns the worker pool of that context, for the contexts of an object.
   *
   * @param object gives its name. If it gives null, a task belongs to the object whose operation submits it
   */
  public static WorkerPool of(ContextInternal context, Supplier<String> object) {
    return of(context.owner(), context.workerPool(), object);
  }

  /** The same of any pool. */
  public static WorkerPool of(Vertx vertx, WorkerPool pool, Supplier<String> object) {
    SpareWorkers spares = pool.executor() instanceof ObjectWorkers known ? known.spares
        : SpareWorkers.of(vertx, pool.executor());
    return new WorkerPool(new ObjectWorkers(spares, object), pool.metrics());
  }

  /** The name of the object whose context this is; null if that is not known. */
  public static String objectOf(ContextInternal context) {
    return context.workerPool().executor() instanceof ObjectWorkers own ? own.object.get() : null;
  }

  /** Runs blocking code of a user's class off the event loop, behind what is queued for the context of that class. */
  public static <T> Future<T> run(ContextInternal code, Callable<T> blocking) {
    ContextInternal current = ContextInternal.current(); // of the operation, if one runs
    ContextInternal there = current != null && current.unwrap() == code ? current : code;
    if (code.isEventLoopContext()) {
      return CallbackOrder.startAtOnce(() -> there.executeBlocking(blocking, true));
    }
    return Future.future(result -> there.runOnContext(onWorker -> { // so it never runs beside its own callbacks
      try {
        result.complete(blocking.call());
      } catch (Exception | Error e) {
        result.tryFail(e);
      }
    }));
  }

  @Override
  public void execute(Runnable task) {
    String name = object.get();
    Origin operation = name == null ? Origin.current() : null;
    spares.execute(operation == null ? name : operation.object(), task);
  }

  private ExecutorService pool() {
    return spares.pool;
  }

  @Override
  public void shutdown() {
    pool().shutdown();
  }

  @Override
  public List<Runnable> shutdownNow() {
    return pool().shutdownNow();
  }

  @Override
  public boolean isShutdown() {
    return pool().isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return pool().isTerminated();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return pool().awaitTermination(timeout, unit);
  }
}
