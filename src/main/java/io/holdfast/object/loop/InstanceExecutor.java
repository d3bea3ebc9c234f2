package io.holdfast.object.loop;

import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs tasks where the methods of one instance run, so never beside them or beside a reading of its state. */
final class InstanceExecutor extends AbstractExecutorService implements ScheduledExecutorService {
  private final ContextInternal context;
  private final InstanceHandlers handlers;
  private final Set<Task<?>> pending = new LinkedHashSet<>(); // guards itself and isShutdown
  private final CountDownLatch terminated = new CountDownLatch(1);
  private volatile boolean isShutdown;

  private enum Repetition { NONE, AT_RATE, WITH_DELAY }

  InstanceExecutor(ContextInternal context, InstanceHandlers handlers) {
    this.context = context;
    this.handlers = handlers;
  }

  /** A result that only the instance's context can produce, so nobody may wait for it there. */
  private class Result<V> extends FutureTask<V> {
    Result(Callable<V> code) {
      super(code);
    }

    @Override
    public V get() throws InterruptedException, ExecutionException {
      requireMayWait(isDone());
      return super.get();
    }

    @Override
    public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
      requireMayWait(isDone());
      return super.get(timeout, unit);
    }

    /** The thread belongs to Vert.x, so it is never interrupted. */
    @Override
    public boolean cancel(boolean interrupts) {
      return super.cancel(false);
    }
  }

  /** It is a close hook, so that it counts as a timer does. */
  final class Task<V> extends Result<V> implements ScheduledFuture<V>, Closeable {
    private final ContextInternal there; // that of the call which has started it, if one has
    private final Repetition repetition;
    private final long periodNanos;
    private volatile ScheduledFuture<?> planned; // null if it was due at once

    private Task(Callable<V> code, Repetition repetition, long periodNanos) {
      super(code);
      this.repetition = repetition;
      this.periodNanos = periodNanos;
      there = isOnContext() ? ContextInternal.current() : context;
    }

    private void plan(long delayNanos) {
      Runnable now = () -> there.runOnContext(due -> run());
      Runnable fire = () -> handlers.tick(now);
      if (repetition == Repetition.AT_RATE) {
        planned = context.nettyEventLoop().scheduleAtFixedRate(fire, delayNanos, periodNanos, TimeUnit.NANOSECONDS);
      } else if (delayNanos > 0) {
        planned = context.nettyEventLoop().schedule(fire, delayNanos, TimeUnit.NANOSECONDS);
      } else {
        now.run();
      }
      if (isDone()) { // another thread has cancelled it meanwhile
        done();
      }
    }

    @Override
    public void run() {
      if (repetition == Repetition.NONE) {
        super.run();
      } else if (runAndReset() && repetition == Repetition.WITH_DELAY) {
        plan(periodNanos);
      }
    }

    /** Few programs look at the Future of a task, so the log gets the exception, as it does for a timer. */
    @Override
    protected void setException(Throwable thrown) {
      super.setException(thrown);
      context.reportException(thrown);
    }

    @Override
    protected void done() {
      if (planned != null) {
        planned.cancel(false);
      }
      handlers.removeOwn(this);
      synchronized (pending) {
        pending.remove(this);
      }
      checkTermination();
    }

    /** Rounded down; the largest number unless it is of that kind. */
    long dueInMs(boolean periodic) {
      return periodic == (repetition != Repetition.NONE) ? getDelay(TimeUnit.MILLISECONDS) : Long.MAX_VALUE;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return planned == null ? 0 : planned.getDelay(unit);
    }

    @Override
    public int compareTo(Delayed other) {
      return other == this ? 0 : Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }

    @Override
    public void close(Completable<Void> closed) {
      cancel(false);
      closed.succeed();
    }
  }

  private boolean isOnContext() {
    ContextInternal current = ContextInternal.current();
    return current != null && current.unwrap() == context;
  }

  private void requireMayWait(boolean isOver) {
    if (!isOver && isOnContext()) {
      throw new IllegalStateException("an object cannot wait for a task of its own executor, because the task runs "
          + "only when this code has returned. Call the task's code directly, or return a Future that it completes");
    }
  }

  private <V> Task<V> start(Callable<V> code, long delay, Repetition repetition, long period, TimeUnit unit) {
    if (repetition != Repetition.NONE && period <= 0) {
      throw new IllegalArgumentException("the period is " + period + "; give a positive one");
    }
    Task<V> task = new Task<>(code, repetition, unit.toNanos(period));
    synchronized (pending) {
      if (isShutdown) {
        throw new RejectedExecutionException("the executor was shut down, or its instance has ended. Each new "
            + "instance has its own, so call ObjectExecutor.current() in the factory");
      }
      pending.add(task);
    }
    handlers.addOwn(task);
    task.plan(Math.max(0, unit.toNanos(delay)));
    return task;
  }

  @Override
  public void execute(Runnable task) {
    schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public Future<?> submit(Runnable task) {
    return schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public <T> Future<T> submit(Runnable task, T result) {
    return submit(Executors.callable(task, result));
  }

  @Override
  public <T> Future<T> submit(Callable<T> task) {
    return schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  /** Only {@code invokeAll} and {@code invokeAny} come here, and they wait. */
  @Override
  protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
    requireMayWait(false);
    return new Result<>(task);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return schedule(Executors.callable(task), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    return start(task, delay, Repetition.NONE, 0, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long initialDelay, long period, TimeUnit unit) {
    return start(Executors.callable(task), initialDelay, Repetition.AT_RATE, period, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long initialDelay, long delay, TimeUnit unit) {
    return start(Executors.callable(task), initialDelay, Repetition.WITH_DELAY, delay, unit);
  }

  // ---------------------------------------------------------------- its end

  /** As in the JDK, the tasks that run once stay planned. */
  @Override
  public void shutdown() {
    refuseMore().stream().filter(task -> task.repetition != Repetition.NONE).forEach(task -> task.cancel(false));
    checkTermination();
  }

  @Override
  public List<Runnable> shutdownNow() {
    List<Runnable> cancelled = new ArrayList<>(refuseMore().stream().filter(task -> task.cancel(false)).toList());
    checkTermination();
    return cancelled;
  }

  private List<Task<?>> refuseMore() {
    synchronized (pending) {
      isShutdown = true;
      return List.copyOf(pending);
    }
  }

  private void checkTermination() {
    synchronized (pending) {
      if (isShutdown && pending.isEmpty()) {
        terminated.countDown();
      }
    }
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return terminated.getCount() == 0;
  }

  /** No task can run while the instance's own code waits, as in its {@code close()}. */
  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return isOnContext() ? isTerminated() : terminated.await(timeout, unit);
  }
}
