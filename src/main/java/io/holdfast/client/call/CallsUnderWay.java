package io.holdfast.client.call;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts the calls of one proxy that have begun and not ended. One thread mostly begins them and another ends them, so
 * each count has a cache line of its own. Thread-safe.
 */
final class CallsUnderWay {
  private static final int CACHE_LINE = 64 / Long.BYTES;
  private static final int BEGUN = CACHE_LINE;
  private static final int ENDED = 2 * CACHE_LINE;

  private final AtomicLongArray counts = new AtomicLongArray(3 * CACHE_LINE);

  /** Returns a number above those of all calls that began before. */
  long begin() {
    return counts.incrementAndGet(BEGUN);
  }

  void end() {
    counts.incrementAndGet(ENDED);
  }

  /** A number between those of earlier and later calls, for something that is no call. */
  long nextNumber() {
    long number = begin();
    end();
    return number;
  }

  boolean isEmpty() {
    long ended = counts.get(ENDED); // first: the end of a later call must not pass for that of an earlier one
    return ended == counts.get(BEGUN);
  }
}
