package io.holdfast.bridge;

import io.holdfast.error.HoldfastException;
import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes that all clients of a bridge have not taken yet. Beyond a limit, large answers wait as values, which
 * are in memory anyway, so that clients that do not read cannot fill the heap. Thread-safe.
 */
final class OwedMemory {
  /** A twentieth of the heap is for answers: half of what stored objects leave free. */
  private static final int PART = 20;

  private final long most;
  private final AtomicLong owed = new AtomicLong();
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

  /** @param heapBytes the size of the heap */
  OwedMemory(long heapBytes) {
    most = heapBytes / PART;
  }

  boolean isFull() {
    return owed.get() > most;
  }

  /** Whether an answer is small enough to be sent when this is full. */
  static boolean isSmall(Value result, HoldfastException failure) {
    return failure != null || Weight.of(List.of(result), FrameMemory.SMALL) < FrameMemory.SMALL;
  }

  /** Bytes have been handed to a socket. */
  void add(int bytes) {
    owed.addAndGet(bytes);
  }

  /** They have left it. */
  void remove(int bytes) {
    if (owed.addAndGet(-bytes) <= most && !waiting.isEmpty()) {
      Runnable next = waiting.poll();
      if (next != null) {
        next.run();
      }
    }
  }

  /** Runs the task once, on any thread, when this is not full any more. */
  void await(Runnable task) {
    waiting.add(task);
  }
}
