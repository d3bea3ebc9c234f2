package io.holdfast.object.loop;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * The tasks of one event loop that continue operations which have waited. They run between the loop's other tasks. At
 * the end of its queue, each step of one busy actor would wait for a step of all other actors.
 *
 * <p>While there are any, one marker travels through the loop's queue. During each such round they get most of the
 * loop's time, but not all, so that an operation with endless steps starves nobody.
 */
final class Resumptions {
  /** Their time in a round, as a multiple of the time that other tasks have had. */
  private static final int SHARE = 4;
  private static final long LEAST_MS = 1;
  private static final int MOST_IN_A_ROW = 1_024;

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean hasMarker = new AtomicBoolean();
  private final Executor loop;
  private final LongSupplier nowMs;
  private boolean isInRound; // this and the rest: on the loop
  private long roundBeganMs;
  private long spentMs;

  Resumptions(Executor loop, LongSupplier nowMs) {
    this.loop = loop;
    this.nowMs = nowMs;
  }

  /** Callable from any thread. The task must not throw. */
  void add(Runnable task) {
    tasks.add(task);
    sendMarker();
  }

  private void sendMarker() {
    if (!hasMarker.get() && hasMarker.compareAndSet(false, true)) {
      loop.execute(this::endRound);
    }
  }

  private void endRound() {
    runDue();
    isInRound = false;
    hasMarker.set(false);
    if (!tasks.isEmpty()) {
      beginRound();
      sendMarker();
    }
  }

  private void beginRound() {
    isInRound = true;
    roundBeganMs = nowMs.getAsLong();
    spentMs = 0;
  }

  /** Call this on the loop, between two of its tasks. */
  void runDue() {
    if (tasks.isEmpty()) {
      return;
    } else if (!isInRound) {
      beginRound();
    }
    long beganMs = nowMs.getAsLong();
    long othersMs = beganMs - roundBeganMs - spentMs;
    long untilMs = beganMs + LEAST_MS + SHARE * othersMs - spentMs;
    long atMs = beganMs;
    for (int left = MOST_IN_A_ROW; left > 0 && atMs <= untilMs && !tasks.isEmpty(); left--) {
      tasks.remove().run();
      atMs = nowMs.getAsLong();
    }
    spentMs += atMs - beganMs;
  }
}
