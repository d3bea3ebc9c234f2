package io.holdfast.host.objects;

import io.holdfast.journal.HeapTooSmall;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Ends a start whose data does not fit into the heap, and says how much it needs. Left alone, the JVM would collect
 * garbage for a long time, and then fail in any thread, perhaps in one of Ratis that tells nobody. Thread-safe.
 */
@ApiStatus.Internal
public final class ReplayHeap {
  private static final Runtime JVM = Runtime.getRuntime();
  private static final long HEAP_BYTES = JVM.maxMemory();
  /** More than a running host lets its objects take. */
  private static final long FULL_BYTES = HEAP_BYTES / 100 * 97;
  /** Less of a journal cannot fill the heap. */
  private static final long HARMLESS_BYTES = HEAP_BYTES / 100;
  private static final int AROUND_RECORD = 48;
  /** Over half a region of G1, which allocates nothing until a whole region is free. */
  private static final int RESERVE_BYTES = (int) Math.min(32 << 20, Math.max(768 << 10, HEAP_BYTES / 1_024));
  private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int ROUND_MIB = 64;

  private final LongSupplier storedBytes;
  private final AtomicLong readBytes = new AtomicLong();
  private final AtomicBoolean isWatching = new AtomicBoolean();
  private final Promise<Void> start = Promise.promise();
  private volatile HeapTooSmall refusal; // of the start; null while its data fits
  private volatile HeapTooSmall prepared = advice(0); // in case no heap is left to make the refusal
  private volatile Consumer<String> afterRefusal = reason -> { };
  private volatile long usedBefore; // about, without any data
  private volatile byte[] reserve; // is given up to make the message
  private volatile Reference<Object> untilExhausted; // the JVM clears it before it throws an OutOfMemoryError
  private volatile boolean wasExhausted; // before the last record, which may be of another partition

  // of the thread that looks
  private Reference<Object> untilCollected; // null unless the heap has been full at each look since it was made

  /** @param storedBytes the size of all logs and snapshots of this host; may block */
  ReplayHeap(LongSupplier storedBytes) {
    this.storedBytes = storedBytes;
  }

  /** Returns the outcome of the start, or {@link HeapTooSmall} as soon as that is known. */
  public Future<Void> watch(Future<?> starting) {
    starting.onComplete(done -> start.tryComplete(), failure -> {
      if (isExhausted()) { // whoever has failed may not say why
        giveUp();
      }
      start.tryFail(refusal == null ? failure : refusal);
    });
    return start.future();
  }

  /** The action gets the reason for a refused start. It runs on a thread that it may block, perhaps with no heap. */
  public void afterRefusal(Consumer<String> action) {
    afterRefusal = action;
  }

  /** Ratis closes a log whose thread has run out of memory, and does not say why. The start would wait for ever. */
  void logClosed() {
    if (!start.future().isComplete() && (wasExhausted || isExhausted())) {
      giveUp();
    }
  }

  public boolean hasEndedStart() {
    return refusal != null;
  }

  /** @throws HeapTooSmall if the record was not replayed, or only in part */
  void replay(StoredRecord record, Consumer<StoredRecord> state) {
    if (refusal != null) {
      throw refusal;
    }
    try {
      if (!start.future().isComplete()) {
        count(record);
      }
      state.accept(record);
    } catch (OutOfMemoryError e) {
      throw giveUp();
    }
  }

  private void count(StoredRecord record) {
    List<byte[]> facts = record instanceof Turn turn ? turn.facts()
        : record instanceof KeptFacts kept ? kept.facts() : List.of();
    long bytes = AROUND_RECORD;
    for (byte[] fact : facts) {
      bytes += fact.length;
    }
    if (readBytes.addAndGet(bytes) > HARMLESS_BYTES && isWatching.compareAndSet(false, true)) {
      usedBefore = Math.min(used(), HEAP_BYTES / 4); // it includes garbage
      reserve = new byte[RESERVE_BYTES];
      untilExhausted = new SoftReference<>(new Object());
      Thread looking = new Thread(this::look, "holdfast-replay-heap"); // one of a pool would die of a full heap
      looking.setDaemon(true);
      looking.start();
    } else if (isExhausted()) { // but the replay goes on
      wasExhausted = true;
      untilExhausted = new SoftReference<>(new Object());
    }
  }

  private static long used() {
    return JVM.totalMemory() - JVM.freeMemory();
  }

  private void look() {
    try {
      long stored = storedBytes.getAsLong();
      while (refusal == null && !start.future().isComplete()) {
        prepared = advice(stored);
        if (staysFull()) {
          giveUp();
        }
        isExhausted(); // the JVM also clears a reference that nobody asks for
        LockSupport.parkNanos(LOOK_EVERY_NANOS);
      }
    } catch (OutOfMemoryError e) {
      giveUp();
    } finally {
      reserve = null;
      if (refusal != null) {
        afterRefusal.accept(refusal.getMessage());
      }
    }
  }

  /** Garbage often fills the heap, so a collection is requested only after one of the JVM's own has not helped. */
  private boolean staysFull() {
    if (used() <= FULL_BYTES) {
      untilCollected = null;
    } else if (untilCollected == null) {
      untilCollected = new WeakReference<>(new Object());
    } else if (untilCollected.refersTo(null)) {
      untilCollected = null;
      System.gc();
      return used() > FULL_BYTES;
    }
    return false;
  }

  /** Whether some thread may have run out of memory since the last record. ZGC says so after any stall. */
  private boolean isExhausted() {
    Reference<Object> latest = untilExhausted;
    return latest != null && latest.get() == null;
  }

  private synchronized HeapTooSmall giveUp() {
    if (refusal != null) {
      return refusal;
    }
    reserve = null;
    if (start.future().isComplete()) {
      return advice(0);
    }
    try {
      refusal = advice(storedBytes.getAsLong());
    } catch (OutOfMemoryError | LinkageError e) { // another thread has taken the reserve
      refusal = prepared;
    }
    start.tryFail(refusal);
    return refusal;
  }

  /**
   * What to say if the heap is full now.
   *
   * @param stored the size of the journal; 0 if nothing more is to be read
   */
  private HeapTooSmall advice(long stored) {
    double toRead = Math.max(1, (double) stored / Math.max(1, readBytes.get()));
    // Half as much again: objects may fill only a part of the heap, and the estimate is rough.
    long mib = (long) Math.ceil((usedBefore + (HEAP_BYTES - usedBefore) * toRead) * 1.5 / (ROUND_MIB << 20))
        * ROUND_MIB;
    return new HeapTooSmall("the data of this host does not fit into its heap of " + (HEAP_BYTES >> 20)
        + " MiB; it needs about " + mib + " MiB. The journal is intact. Start the host with a larger heap: set "
        + "HOLDFAST_JAVA_OPTS=-Xmx" + mib + "m, or give that option to java");
  }
}
