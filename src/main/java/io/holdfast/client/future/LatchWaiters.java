package io.holdfast.client.future;

import io.holdfast.system.OwnThreads;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;

/**
 * Tells whether a thread still waits at the latch that an {@code await} of Vert.x has left on its Future. A latch hides
 * its queue of threads, but that queue is the blocker of each thread in it. So a thread of our own waits there briefly.
 * Thread-safe.
 */
final class LatchWaiters {
  private static final long PAUSE_NS = 50_000;
  /** A thread adds its latch first, and then parks. Counting pauses keeps a pause of the JVM from using them up. */
  private static final int PAUSES_TO_PARK = 2_000;
  private static final Map<CountDownLatch, LatchWaiters> ALL = Collections.synchronizedMap(new WeakHashMap<>());

  private volatile AbstractQueuedSynchronizer queue; // null until it is found, and if the latch has opened before
  // guarded by this
  private Queue<Runnable> deferred = new ArrayDeque<>(); // null when all have run
  private Thread resumer;
  private boolean hasHadPart;

  private LatchWaiters() {
  }

  /**
   * @param mayBeNew whether its thread may still be on its way to it
   * @param executor runs what is {@linkplain #defers deferred}
   */
  static LatchWaiters of(CountDownLatch latch, boolean mayBeNew, Executor executor) {
    return ALL.computeIfAbsent(latch, unknown -> {
      LatchWaiters waiters = new LatchWaiters();
      OwnThreads.HOST.executor().execute(() -> {
        try {
          waiters.findQueue(latch);
          for (int left = mayBeNew ? PAUSES_TO_PARK : 0; left > 0 && !waiters.exist() && latch.getCount() > 0; left--) {
            LockSupport.parkNanos(PAUSE_NS);
          }
        } finally {
          executor.execute(waiters::resume);
        }
      });
      return waiters;
    });
  }

  private void findQueue(CountDownLatch latch) {
    Thread scout = Thread.ofPlatform().daemon().name("holdfast-await").start(() -> waitAt(latch));
    while (scout.isAlive()) { // it must have left the queue before anybody looks at that
      if (LockSupport.getBlocker(scout) instanceof AbstractQueuedSynchronizer found
          && found.getClass().getNestHost() == CountDownLatch.class) {
        queue = found;
      }
      LockSupport.parkNanos(PAUSE_NS);
    }
  }

  /** In short waits, because Vert.x takes an interrupt at its latch for the end of the {@code await}. */
  private void waitAt(CountDownLatch latch) {
    try {
      while (queue == null && latch.getCount() > 0) {
        latch.await(PAUSE_NS, TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns false if {@link #exist} knows the answer. Otherwise the task runs when it does, after the earlier ones. */
  synchronized boolean defers(Runnable task) {
    return deferred != null && resumer != Thread.currentThread() && deferred.add(task);
  }

  /** Returns true only once, although all parts of a {@code Future.all} come to the same latch. */
  synchronized boolean isFirstPart() {
    boolean isFirst = !hasHadPart;
    hasHadPart = true;
    return isFirst;
  }

  boolean exist() {
    return queue == null || queue.hasQueuedThreads();
  }

  private void resume() {
    for (Runnable task = nextDeferred(); task != null; task = nextDeferred()) {
      try {
        task.run();
      } catch (RuntimeException | Error ofCallback) {
        resume();
        throw ofCallback;
      }
    }
  }

  private synchronized Runnable nextDeferred() {
    Runnable next = deferred.poll();
    resumer = next == null ? null : Thread.currentThread();
    deferred = next == null ? null : deferred;
    return next;
  }
}
