package io.holdfast.actor.store;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * How much of this JVM's heap may be used to postpone writes and to spare reads. It shrinks to nothing well before the
 * host refuses calls for lack of memory, so those caches give way to data that cannot go to disk. Thread-safe.
 */
final class SpareHeap implements LongSupplier {
  /** A smaller heap has none to spare. */
  private static final long NEEDED_BYTES = 256L << 20;
  /** Each checkpoint writes what is in the heap, and a start reads it. */
  private static final long MOST_BYTES = 1L << 30;
  private static final double ALL_BELOW = 0.6;
  private static final double NONE_ABOVE = 0.75;
  private static final double USUAL_GARBAGE = 0.15;
  private static final long LOOK_EVERY_NS = 200_000_000;

  private volatile long lookedNs = System.nanoTime() - LOOK_EVERY_NS;
  private volatile long bytes;

  /** A class of its own, so that a host with room never loads the management classes. */
  private static final class OldGeneration {
    private static final List<MemoryPoolMXBean> POOLS = ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()).toList();

    /** What its latest collection has left, unless it has grown by more since than garbage usually explains. */
    static double fill() {
      return POOLS.stream().mapToDouble(pool -> Math.max(part(pool.getUsage()) - USUAL_GARBAGE,
          part(Objects.requireNonNullElseGet(pool.getCollectionUsage(), pool::getUsage)))).max().orElse(1);
    }

    /** Some collectors give it only two thirds of the heap. */
    private static double part(MemoryUsage use) {
      return (double) use.getUsed() / (use.getMax() > 0 ? use.getMax() : Runtime.getRuntime().maxMemory());
    }
  }

  @Override
  public long getAsLong() {
    long nowNs = System.nanoTime();
    if (nowNs - lookedNs >= LOOK_EVERY_NS) {
      lookedNs = nowNs;
      Runtime jvm = Runtime.getRuntime();
      double withGarbage = (double) (jvm.totalMemory() - jvm.freeMemory()) / jvm.maxMemory();
      bytes = of(jvm.maxMemory(), withGarbage <= ALL_BELOW || jvm.maxMemory() <= NEEDED_BYTES ? withGarbage
          : OldGeneration.fill());
    }
    return bytes;
  }

  /** Returns the spare bytes of a heap of which this part is in use. */
  static long of(long heapBytes, double fill) {
    double part = Math.min(1, Math.max(0, (NONE_ABOVE - fill) / (NONE_ABOVE - ALL_BELOW)));
    return (long) (part * Math.min(MOST_BYTES, Math.max(0, heapBytes - NEEDED_BYTES)));
  }
}
