package io.holdfast.host.monitor;

import io.vertx.core.Future;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Knows when the heap is nearly full, so that objects stop growing and large frames are refused before the JVM runs out
 * of memory. Thread-safe.
 *
 * <p>It looks at what is allocated, garbage included, because waiting for the collector's own figures is too late when
 * items arrive by the thousand. Garbage must not cause a refusal, though: before anything is refused a collection is
 * requested, and the refusal stands only if that did not free enough. While the collection runs, growth is allowed into
 * half of the reserve.
 */
@ApiStatus.Internal
public final class HeapGuard {
  /** After a collection that freed too little, no other is requested for this many times as long as it took. */
  private static final int PAUSE_FACTOR = 20;
  private static final long SHORTEST_PAUSE_MS = 500;

  private final long heapBytes;
  private final LongSupplier usedBytes;
  private final LongSupplier nowMs;
  private final Supplier<Future<?>> collect;
  private volatile long reserveBytes;
  private volatile Future<?> collection = Future.succeededFuture(); // the latest
  private volatile long usedAfterCollection;
  private volatile long nextCollectionMs = Long.MIN_VALUE;

  /**
   * @param heapBytes the size of the heap
   * @param reserveBytes nothing may grow into it
   * @param usedBytes what is allocated now
   * @param nowMs a clock that only moves forward
   * @param collect collects garbage on another thread
   */
  HeapGuard(long heapBytes, long reserveBytes, LongSupplier usedBytes, LongSupplier nowMs,
      Supplier<Future<?>> collect) {
    this.heapBytes = heapBytes;
    this.reserveBytes = reserveBytes;
    this.usedBytes = usedBytes;
    this.nowMs = nowMs;
    this.collect = collect;
  }

  /** The guard of this JVM's heap, of which so many percent may be used. */
  public static HeapGuard ofThisHeap(int percent, LongSupplier usedBytes, LongSupplier nowMs,
      Supplier<Future<?>> collect) {
    long heapBytes = Runtime.getRuntime().maxMemory();
    return new HeapGuard(heapBytes, heapBytes / 100 * (100 - percent), usedBytes, nowMs, collect);
  }

  /** How many bytes may be in use. */
  public long limitBytes() {
    return heapBytes - reserveBytes;
  }

  /** Raises the reserve to that size. It must not take more than half of the heap. */
  synchronized void keepFree(long bytes) {
    reserveBytes = Math.max(reserveBytes, Math.min(bytes, heapBytes / 2));
  }

  /** Whether nothing may grow now. */
  public boolean isFull() {
    if (fits(0)) {
      return false;
    }
    boolean collecting = isCollecting(reserveBytes / 2);
    return collecting ? usedBytes.getAsLong() > heapBytes - reserveBytes / 2 : !fits(0);
  }

  /** Whether that many bytes more may be allocated, after a collection if it takes one to tell. */
  Future<Boolean> hasRoomFor(long bytes) {
    if (fits(bytes)) {
      return Future.succeededFuture(true);
    }
    return isCollecting(bytes) ? collection.transform(done -> Future.succeededFuture(fits(bytes)))
        : Future.succeededFuture(fits(bytes));
  }

  private boolean fits(long bytes) {
    return usedBytes.getAsLong() + bytes <= limitBytes();
  }

  /** Requests a collection if it may free that much. @return whether one is under way */
  private synchronized boolean isCollecting(long neededBytes) {
    if (!collection.isComplete()) {
      return true;
    }
    long began = nowMs.getAsLong();
    if (began < nextCollectionMs && usedAfterCollection + neededBytes > limitBytes()) {
      return false;
    }
    try {
      collection = collect.get().onComplete(done -> collected(began));
    } catch (RuntimeException | Error e) { // there is no memory to ask for it
      return false;
    }
    return !collection.isComplete();
  }

  private void collected(long beganMs) {
    usedAfterCollection = usedBytes.getAsLong();
    long now = nowMs.getAsLong();
    nextCollectionMs = now + Math.max(SHORTEST_PAUSE_MS, PAUSE_FACTOR * (now - beganMs));
  }
}
