package io.holdfast.object.loop;

import io.holdfast.journal.ReplyContext;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The loop of a test kit. It has no thread: whoever gives it a task runs all tasks, until none is left. Its time passes
 * only when the test says so. Thread-safe.
 */
@ApiStatus.Internal
public final class ManualLoop implements Loop {
  /** 2025-01-01 at midnight, UTC. */
  private static final long BEGINNING_MS = 1_735_689_600_000L;
  private static final int MOST_TASKS = 1_000_000;
  private static final ThreadLocal<ManualLoop> OF_THREAD = new ThreadLocal<>();

  private record Due(long atMs, long order, Runnable action) {
  }

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final TreeSet<Due> timers = new TreeSet<>(Comparator.comparingLong(Due::atMs).thenComparingLong(Due::order));
  private long nowMs = BEGINNING_MS;
  private long wallAheadMs;
  private long order;
  private boolean isRunning;

  /** @throws IllegalStateException if the tasks make further ones without end */
  @Override
  public synchronized void run(Runnable task) {
    tasks.add(task);
    if (isRunning) {
      return;
    }
    isRunning = true;
    ManualLoop outer = OF_THREAD.get();
    OF_THREAD.set(this);
    try {
      for (int left = MOST_TASKS; !tasks.isEmpty(); left--) {
        if (left == 0) {
          tasks.clear();
          throw new IllegalStateException("the objects of this kit call each other without end; let one of them stop");
        }
        tasks.remove().run();
      }
    } finally {
      isRunning = false;
      OF_THREAD.set(outer);
    }
  }

  /**
   * Takes a step whose result the thread is about to wait for. If the thread runs such a loop, nobody else would run
   * the tasks that the step adds, so they run here, ahead of the others.
   */
  public static <T> T withItsTasks(Supplier<T> step) {
    ManualLoop loop = OF_THREAD.get();
    if (loop == null) {
      return step.get();
    }
    List<Runnable> others = List.copyOf(loop.tasks);
    loop.tasks.clear();
    try {
      T result = step.get();
      while (!loop.tasks.isEmpty()) {
        loop.tasks.remove().run();
      }
      return result;
    } finally {
      loop.tasks.addAll(others);
    }
  }

  /** Returns {@code Long.MAX_VALUE} if no timer is set. */
  public synchronized long msToNextTimer() {
    return timers.isEmpty() ? Long.MAX_VALUE : timers.first().atMs - nowMs;
  }

  /** Lets time pass. Each timer runs at its own time. */
  public synchronized void advance(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("time cannot pass by " + time + "; give a duration that is not negative");
    }
    long untilMs = nowMs + time.toMillis();
    while (!timers.isEmpty() && timers.first().atMs <= untilMs) {
      Due due = timers.pollFirst();
      nowMs = due.atMs;
      run(due.action);
    }
    nowMs = untilMs;
  }

  @Override
  public ReplyContext replies() {
    return Runnable::run;
  }

  @Override
  public ContextInternal context() {
    return null;
  }

  @Override
  public synchronized long nowMs() {
    return nowMs;
  }

  @Override
  public synchronized long wallMs() {
    return nowMs + wallAheadMs;
  }

  /** Sets the wall clock forward or back. No time passes. */
  public synchronized void moveWall(Duration by) {
    wallAheadMs += by.toMillis();
  }

  @Override
  public synchronized Timer after(long delayMs, Runnable action) {
    Due due = new Due(nowMs + Math.max(1, delayMs), order++, action);
    timers.add(due);
    return () -> stop(due);
  }

  private synchronized void stop(Due due) {
    timers.remove(due);
  }
}
