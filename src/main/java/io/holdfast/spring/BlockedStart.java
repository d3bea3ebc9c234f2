package io.holdfast.spring;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the host ahead of its phase if the thread that makes the beans waits, as in a {@code @PostConstruct} method
 * that calls an object. Otherwise that thread and the host would wait for each other. If the thread waits for
 * something else, the host only serves earlier than usual.
 */
final class BlockedStart {
  private static final Logger log = LoggerFactory.getLogger(BlockedStart.class);
  private static final long POLL_MS = 50;
  /** For a wait that may have nothing to do with a call, such as that for a latch. */
  private static final long PATIENCE_MS = 3_000;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  private BlockedStart(Thread maker, Runnable start) {
    thread = new Thread(() -> run(maker, start), "holdfast-spring-start");
    thread.setDaemon(true);
  }

  /** Runs the start on a thread of its own, at most once. */
  static BlockedStart watch(Thread maker, Runnable start) {
    BlockedStart watch = new BlockedStart(maker, start);
    watch.thread.start();
    return watch;
  }

  private void run(Thread maker, Runnable start) {
    try {
      for (long waitedMs = 0; !closed.await(POLL_MS, TimeUnit.MILLISECONDS); ) {
        waitedMs = isWaiting(maker) ? waitedMs + POLL_MS : 0;
        if (waitedMs >= PATIENCE_MS || waitedMs > 0 && awaitsFuture(maker)) {
          log.debug("the host starts now, because {} waits while it makes the beans", maker.getName());
          start.run();
          return;
        }
      }
    } catch (InterruptedException | RuntimeException e) {
      log.debug("the early start has failed", e); // the waiting calls and the regular start report it
    }
  }

  private static boolean isWaiting(Thread thread) {
    Thread.State state = thread.getState();
    return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
  }

  private static boolean awaitsFuture(Thread thread) {
    return Stream.of(thread.getStackTrace()).map(StackTraceElement::getClassName)
        .anyMatch(name -> name.startsWith("io.holdfast.client.") || name.equals("io.vertx.core.Future"));
  }

  /** A start that has begun continues. */
  void stopWatching() {
    closed.countDown();
  }

  /** Also ends the wait of a start that has begun. */
  void abort() {
    thread.interrupt();
  }
}
