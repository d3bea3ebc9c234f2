package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.types.SharedCounter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Adds to a counter of its own and reads it, by turns, one call after another. Nobody else uses the counter, so each
 * answer shows whether something acknowledged was lost, ran twice, or came from an old state.
 */
final class CountingClient implements AutoCloseable {
  private static final long PAUSE_MS = 50;
  /**
   * A test awaits an answer right before it causes a fault. For so long afterwards, a call is under way at any moment.
   * Later the client pauses between calls: hosts that start need the processors.
   */
  private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long LONGEST_SILENCE_S = 90;
  private static final int MOST_FAILURES = 10; // to remember

  private final SharedObjects objects;
  private final String name;
  private final SharedCounter counter;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Thread thread;
  private volatile long awaitedNs = System.nanoTime();

  // guarded by this
  private final List<String> failures = new ArrayList<>();
  private final List<String> mistakes = new ArrayList<>();
  private long value;
  private int unknown; // additions that may have run since the last answer
  private long latestStartNs = Long.MIN_VALUE; // of the calls that were answered
  private long longestNs;

  /** @param objects is closed with this client */
  CountingClient(SharedObjects objects, String name) {
    this.objects = objects;
    this.name = name;
    counter = objects.counter(name);
    thread = new Thread(this::run, "client " + name);
    thread.start();
  }

  private void run() {
    for (long call = 0; stopped.getCount() > 0; call++) {
      boolean adds = call % 2 == 0;
      long start = System.nanoTime();
      try {
        answered(start, adds, await(adds ? counter.add(1) : counter.get(), "an answer to " + name));
      } catch (HoldfastException e) {
        failed(adds && e instanceof Unknown, e);
      } catch (AssertionError e) {
        failed(adds, e);
      }
      if (System.nanoTime() - awaitedNs > BUSY_NS) {
        pause();
      }
    }
  }

  private synchronized void answered(long start, boolean adds, long got) {
    long least = value + (adds ? 1 : 0);
    if (got < least || got > least + unknown) {
      mistakes.add(name + (adds ? ".add" : ".get") + " gave " + got + " after " + value
          + (unknown == 0 ? "" : " and " + unknown + " additions that may have run"));
    }
    value = got;
    unknown = 0;
    latestStartNs = start;
    longestNs = Math.max(longestNs, System.nanoTime() - start);
    notifyAll();
  }

  private void failed(boolean mayHaveRun, Throwable why) {
    synchronized (this) {
      if (failures.size() < MOST_FAILURES) {
        failures.add(why.toString());
      }
      unknown += mayHaveRun ? 1 : 0;
      notifyAll();
    }
    pause();
  }

  private void pause() {
    try {
      stopped.await(PAUSE_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      stopped.countDown();
    }
  }

  /** Waits for the answer of a call that begins after this moment. @return ms until then */
  synchronized long awaitAnswer() throws InterruptedException {
    long from = System.nanoTime();
    while (latestStartNs < from) {
      wait(TimeUnit.SECONDS.toMillis(LONGEST_SILENCE_S));
      if (System.nanoTime() - from > TimeUnit.SECONDS.toNanos(LONGEST_SILENCE_S)) {
        throw new AssertionError(name + " got no answer within " + LONGEST_SILENCE_S + " s: " + this);
      }
    }
    awaitedNs = System.nanoTime();
    return TimeUnit.NANOSECONDS.toMillis(awaitedNs - from);
  }

  /** What was acknowledged last. */
  synchronized long value() {
    return value;
  }

  synchronized List<String> failures() {
    return List.copyOf(failures);
  }

  /** Answers that contradict earlier ones. */
  synchronized List<String> mistakes() {
    return List.copyOf(mistakes);
  }

  @Override
  public synchronized String toString() {
    return name + " at " + value + ", longest call " + TimeUnit.NANOSECONDS.toMillis(longestNs) + " ms, "
        + failures.stream().findFirst().map(first -> "failures such as " + first).orElse("no failures")
        + ", mistakes " + mistakes;
  }

  /** Ends after the present call. */
  CountingClient stop() throws InterruptedException {
    stopped.countDown();
    thread.join(TimeUnit.SECONDS.toMillis(LONGEST_SILENCE_S));
    return this;
  }

  @Override
  public void close() {
    try {
      stop();
      await(objects.close(), "the end of the client");
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted while a client ended", e);
    }
  }
}
