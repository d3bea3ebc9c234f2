package io.holdfast.actor.outbox;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A queue of the numbers of tasks, without an object for each. A task that ends need not be searched for: its number
 * is dropped when it comes first, or when the queue is full. Not thread-safe.
 */
abstract class NumberQueue {
  private long[] ring = new long[2];
  private int head;
  private int size;

  /** Whether the task still belongs here. */
  abstract boolean waits(long number);

  /** May count tasks that have ended. */
  final int size() {
    return size;
  }

  final long get(int index) {
    return ring[(head + index) % ring.length];
  }

  final void add(long number, boolean first) {
    if (size == ring.length) {
      long[] kept = IntStream.range(0, size).mapToLong(this::get).filter(this::waits).toArray();
      head = 0;
      size = kept.length;
      ring = Arrays.copyOf(kept, size + size / 2 + 2);
    }
    head = first ? Math.floorMod(head - 1, ring.length) : head;
    ring[first ? head : (head + size) % ring.length] = number;
    size++;
  }

  /** If this returns true, the first number is that of a task that waits. */
  final boolean hasNext() {
    while (size > 0 && !waits(get(0))) {
      next();
    }
    return size > 0;
  }

  final long next() {
    long number = get(0);
    head = (head + 1) % ring.length;
    size--;
    return number;
  }
}
