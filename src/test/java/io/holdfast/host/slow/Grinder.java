package io.holdfast.host.slow;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import io.vertx.core.Future;

/** A class whose method keeps its thread for 5 ms, until it is told to hurry. */
public final class Grinder {
  final AtomicInteger runs = new AtomicInteger();
  volatile boolean hurries;
  volatile boolean isInOrder = true;
  private int last = -1;

  public interface Calls {
    Future<Integer> grind(int number, String load);
  }

  public int grind(int number, String load) {
    isInOrder &= number > last;
    last = number;
    if (!hurries) {
      LockSupport.parkNanos(5_000_000);
    }
    return runs.incrementAndGet();
  }
}
