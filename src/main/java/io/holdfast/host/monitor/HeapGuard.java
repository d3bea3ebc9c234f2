package io.holdfast.host.monitor;

import io.vertx.core.Future;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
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
 *
 * <p>A tenth of the heap earlier, it is <em>tight</em>: then only the {@link LargestObjects} stop growing. Garbage
 * often reaches that mark, so there a collection is requested only after one of the JVM's own has not helped.
 */
@ApiStatus.Internal
public final class HeapGuard {
  /** After a collection that freed too little, no other is requested for this many times as long as it took. */
  private static final int PAUSE_FACTOR = 20;
  private static final long SHORTEST_PAUSE_MS = 500;
  private static final long NOT_SEEN = -1;

  private final long heapBytes;
  private final LongSupplier usedBytes;
  private final LongSupplier nowMs;
  private final Supplier<Future<?>> collect;
  private final Runnable collectHere;
  private final LongSupplier collections;
  private final long headroomBytes; // between tight and full
  private volatile Runnable afterCollection = () -> { };
  private volatile boolean tight; // a collection has found it so, and the heap has not been below the mark since
  private volatile long collectionsAtMark = NOT_SEEN;
  private volatile long reserveBytes;
  private volatile Future<?> collection = Future.succeededFuture(); // the latest
  private Future<?> hurried; // the latest collection that a caller has not waited for; guarded by this
  private volatile long usedAfterCollection;
  private volatile long nextCollectionMs = Long.MIN_VALUE;

  /**
   * @param heapBytes the size of the heap
   * @param reserveBytes nothing may grow into it
   * @param usedBytes what is allocated now
   * @param nowMs a clock that only moves forward
   * @param collect collects garbage on another thread
   * @param collections how often the JVM has collected garbage
   * @param collectHere collects garbage on the calling thread
   */
  HeapGuard(long heapBytes, long reserveBytes, LongSupplier usedBytes, LongSupplier nowMs,
      Supplier<Future<?>> collect, LongSupplier collections, Runnable collectHere) {
    this.collectHere = collectHere;
    this.collections = collections;
    this.headroomBytes = heapBytes / 10;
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
    return new HeapGuard(heapBytes, heapBytes / 100 * (100 - percent), usedBytes, nowMs, collect,
        JvmCollections::count, System::gc);
  }

  /** A class of its own, so that a host with room never loads the management classes. */
  private static final class JvmCollections {
    private static final List<GarbageCollectorMXBean> ALL = ManagementFactory.getGarbageCollectorMXBeans();

    static long count() {
      long count = 0;
      for (GarbageCollectorMXBean collector : ALL) {
        count += collector.getCollectionCount();
      }
      return count;
    }
  }

  long heapBytes() {
    return heapBytes;
  }

  /** Sets what runs after each collection that was requested, on any thread. */
  void afterCollection(Runnable action) {
    afterCollection = action;
  }

  /** Whether the largest objects may not grow now. */
  boolean isTight() {
    return tight && !fits(headroomBytes);
  }

  /** Requests a collection now and then while the heap is tight: what was taken out may still be there as garbage. */
  void checkAgain() {
    isCollecting(headroomBytes);
  }

  /** Notices when the heap becomes tight, and when that ends. @param freeBytes below the limit */
  private void watch(long freeBytes) {
    if (tight && freeBytes >= headroomBytes) {
      tight = false;
    }
    long suspectBytes = headroomBytes - headroomBytes / 4; // so a collection finds it tight, or frees the difference
    long before = collectionsAtMark;
    long now = tight || freeBytes >= suspectBytes ? NOT_SEEN : collections.getAsLong();
    if (now != before) {
      collectionsAtMark = now;
      if (before != NOT_SEEN && now != NOT_SEEN && !fits(suspectBytes)) {
        isCollecting(0);
      }
    }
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
    long freeBytes = limitBytes() - usedBytes.getAsLong();
    if (freeBytes >= 0) {
      watch(freeBytes);
      return false;
    }
    boolean collecting = isCollecting(reserveBytes / 2);
    return collecting ? isAtBrim() && staysAtBrim() : !fits(0);
  }

  private boolean isAtBrim() {
    return usedBytes.getAsLong() > heapBytes - reserveBytes / 2;
  }

  /**
   * In a small heap, garbage can fill the reserve before the other thread has begun to collect. That collection is
   * about to pause this thread anyway, so it collects itself, once for each request.
   */
  private synchronized boolean staysAtBrim() {
    if (!tight && hurried != collection && isAtBrim()) {
      hurried = collection;
      collectHere.run();
    }
    return isAtBrim();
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
    tight = usedAfterCollection + headroomBytes > limitBytes();
    afterCollection.run();
  }
}
