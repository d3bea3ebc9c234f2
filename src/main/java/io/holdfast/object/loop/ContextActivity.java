package io.holdfast.object.loop;

import io.netty.channel.EventLoop;
import io.vertx.core.impl.EventLoopExecutor;
import io.vertx.core.impl.WorkerExecutor;
import io.vertx.core.impl.WorkerTaskQueue;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.EventExecutor;
import io.vertx.core.internal.WorkerPool;
import io.vertx.core.spi.metrics.PoolMetrics;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when code has run on one context: timers, consumers, callbacks and blocking code. Vert.x has no hook around
 * handlers, but each reaches its context through the context's executor or worker pool. So this makes a copy of the
 * context with wrappers around those two. Thread-safe.
 */
@ApiStatus.Internal
public final class ContextActivity {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.object.ContextActivity");
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private final AtomicInteger unseen = new AtomicInteger(); // handlers since the latest look
  private final AtomicInteger unfinished = new AtomicInteger(); // handlers that are counted when they end
  private final AtomicInteger blocking = new AtomicInteger(); // from when it is submitted until it ends
  private volatile Runnable listener = () -> { };
  private ContextInternal context;
  private Executor quiet;
  private boolean isBlind;

  /** Returns the context to use in place of this new one. Call it once, before anything else. */
  public ContextInternal watch(ContextInternal plain) {
    try {
      EventExecutor executor = plain.isEventLoopContext() ? new OnLoop(plain.nettyEventLoop()).asExecutor()
          : new OnWorkers((WorkerPool) fieldOf(plain.executor(), WorkerPool.class));
      PoolMetrics<?, ?> metrics = plain.workerPool().metrics();
      metrics = metrics != null ? metrics : new PoolMetrics<Object, Object>() { };
      context = copyOf(plain, executor, new WorkerPool(plain.workerPool().executor(), new BlockingEnds<>(metrics)));
      quiet = executor instanceof OnWorkers workers ? workers::executeUncounted : plain.executor();
    } catch (ReflectiveOperationException | RuntimeException | LinkageError unknownVersion) {
      if (!HAS_WARNED.getAndSet(true)) {
        log.warn("Holdfast cannot watch the contexts of this Vert.x ({}), so a durable object reads its whole "
            + "state before each call, and does not notice other threads. Use a supported version of Vert.x, on the "
            + "class path", unknownVersion.toString());
      }
      context = plain;
      quiet = plain.executor();
      isBlind = true;
    }
    return context;
  }

  /** The constructor differs between versions of Vert.x, but each of its parameters has a field of the same type. */
  private static ContextInternal copyOf(ContextInternal plain, EventExecutor executor, WorkerPool pool)
      throws ReflectiveOperationException {
    Constructor<?> constructor = plain.getClass().getConstructors()[0];
    Class<?>[] types = constructor.getParameterTypes();
    Object[] arguments = new Object[types.length];
    for (int i = 0; i < types.length; i++) {
      arguments[i] = types[i] == EventExecutor.class ? executor : types[i] == WorkerPool.class ? pool
          : fieldOf(plain, types[i]);
    }
    return (ContextInternal) constructor.newInstance(arguments);
  }

  private static Object fieldOf(Object owner, Class<?> type) throws ReflectiveOperationException {
    for (Class<?> each = owner.getClass(); each != null; each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (field.getType() == type) {
          field.setAccessible(true);
          return field.get(owner);
        }
      }
    }
    throw new NoSuchFieldException(type.getName());
  }

  /** The listener runs on any thread, for each handler. A task that it queues on the context follows the handler. */
  public void onHandler(Runnable added) {
    listener = added;
  }

  /** Counts a handler. */
  public void note() {
    unseen.incrementAndGet();
    listener.run();
  }

  /** Call this in a task on a worker that is not to count. */
  public void excuseThisTask() {
    unseen.updateAndGet(count -> Math.max(0, count - 1));
  }

  public boolean hasUnseen() {
    return unseen.get() > 0;
  }

  /** Returns whether a handler has run since the last call of this method. */
  public boolean takeUnseen() {
    return unseen.get() > 0 && unseen.getAndSet(0) > 0;
  }

  /** False if it is certain that nothing has run on the context since {@link #takeUnseen}. */
  public boolean mayHaveRun() {
    return isBlind || unfinished.get() > 0 || hasUnseen();
  }

  /** Whether blocking code has been submitted and not ended. It runs beside the context's other handlers. */
  public boolean hasBlockingCode() {
    return isBlind || blocking.get() > 0;
  }

  public ContextInternal context() {
    return context;
  }

  /** Queues a task on the context that does not count as a handler. */
  public void runUncounted(Runnable task) {
    quiet.execute(() -> context.dispatch(task));
  }

  private void finished() {
    note();
    unfinished.decrementAndGet();
  }

  /**
   * The event loop as the context's executor sees it; sockets get the real one. Vert.x casts that executor to a final
   * class, so the wrapper has to be inside. A handler counts when its task is over, because it may call its own object,
   * and change more after that look.
   */
  private final class OnLoop implements InvocationHandler {
    private final EventLoop loop;
    private boolean isAwaitingEnd; // on the loop only

    OnLoop(EventLoop loop) {
      this.loop = loop;
    }

    EventExecutor asExecutor() {
      return new EventLoopExecutor((EventLoop) Proxy.newProxyInstance(EventLoop.class.getClassLoader(),
          new Class<?>[] {EventLoop.class}, this));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      if (method.getName().equals("inEventLoop") && arguments == null) {
        return isInThread();
      } else if (method.getName().equals("execute")) {
        execute((Runnable) arguments[0]);
        return null;
      }
      try {
        return method.invoke(loop, arguments);
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    }

    /** Vert.x asks this before it runs a handler at once. */
    private boolean isInThread() {
      boolean isInThread = loop.inEventLoop();
      if (isInThread && !isAwaitingEnd && !loop.isShuttingDown()) {
        isAwaitingEnd = true;
        unfinished.incrementAndGet();
        loop.execute(() -> {
          isAwaitingEnd = false;
          finished();
        });
      }
      return isInThread;
    }

    private void execute(Runnable task) {
      loop.execute(() -> {
        try {
          task.run();
        } finally {
          note();
        }
      });
    }
  }

  /**
   * A task counts when it begins, so that the look at the end of a call covers the call's own task. A subclass,
   * because {@code Future.await} casts the executor.
   */
  private final class OnWorkers extends WorkerExecutor {
    private final AtomicInteger begun = new AtomicInteger();

    OnWorkers(WorkerPool pool) {
      super(pool, new WorkerTaskQueue());
    }

    @Override
    public void execute(Runnable task) {
      super.execute(() -> {
        int own = begun.incrementAndGet();
        note();
        try {
          task.run();
        } finally {
          if (begun.get() != own) { // it was suspended in Future.await, so a look may have come too early
            note();
          }
        }
      });
    }

    void executeUncounted(Runnable task) {
      super.execute(() -> {
        begun.incrementAndGet();
        task.run();
      });
    }
  }

  /** The metrics are the only hook around {@code executeBlocking}, whose Future may have no callback. */
  private final class BlockingEnds<Q, T> implements PoolMetrics<Q, T> {
    private final PoolMetrics<Q, T> metrics;

    BlockingEnds(PoolMetrics<Q, T> metrics) {
      this.metrics = metrics;
    }

    @Override
    public Q enqueue() {
      blocking.incrementAndGet();
      return metrics.enqueue();
    }

    @Override
    public void dequeue(Q queued) {
      metrics.dequeue(queued);
    }

    @Override
    public T begin() {
      unfinished.incrementAndGet();
      return metrics.begin();
    }

    @Override
    public void end(T running) {
      metrics.end(running);
      finished();
      blocking.decrementAndGet();
    }
  }
}
