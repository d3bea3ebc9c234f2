package io.holdfast.journal.files;

import java.util.HashSet;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The budget for what Ratis keeps in the heap: a quarter of it, for all logs of a host together. Each log takes a fixed
 * part for its buffers and its latest segment, which Ratis caches whole. The rest is for the indexes, which have each
 * entry until a snapshot replaces it. A busy log may use what the others leave. Thread-safe.
 */
@ApiStatus.Internal
public final class LogHeap {
  private static final Logger log = LoggerFactory.getLogger(LogHeap.class);
  private static final int PART_OF_HEAP = 4;
  private static final int INDEX_BYTES_PER_ENTRY = 200;
  /** The connections of one log to the other voters. */
  private static final long BUFFER_BYTES = 512 << 10;
  /** A cached entry with one call takes three times its size, and the segment before is evicted a little late. */
  private static final int HEAP_PER_SEGMENT_BYTE = 4;
  /** Each new segment costs a few fsyncs. */
  private static final long LEAST_SEGMENT_BYTES = 256 << 10;
  private static final long MOST_SEGMENT_BYTES_OF_PARTITION = 2 << 20;
  /** The cache of partition 0 gets this part of the budget, and so do the caches of all other partitions together. */
  private static final int PART_FOR_CACHE = 8;
  /** The size of a log's segments is fixed when it opens, and a host does not know yet how many logs will follow. */
  private static final int USUAL_LOGS = 12;
  /** With less, the fixed parts would take over half of the budget. */
  private static final long LEAST_HEAP_PER_LOG = 2 * PART_OF_HEAP * fixedBytes(LEAST_SEGMENT_BYTES);

  private final long heapBytes;
  private final long budgetBytes;
  // guarded by this:
  private final Set<Account> accounts = new HashSet<>();
  private int mostLogs;
  private long allFixedBytes;
  private long allEntries;
  private boolean hasWarned;

  public LogHeap(long heapBytes) {
    this.heapBytes = heapBytes;
    budgetBytes = heapBytes / PART_OF_HEAP;
  }

  /** For a log that Ratis does not hold, and whose length therefore costs no heap. */
  public static Account unlimited() {
    return new LogHeap(Long.MAX_VALUE).open();
  }

  private static long fixedBytes(long segmentBytes) {
    return BUFFER_BYTES + HEAP_PER_SEGMENT_BYTE * segmentBytes;
  }

  /** Notes that the host will have at least this many logs. Warns once if the heap is too small for them. */
  public synchronized void expect(int logs) {
    mostLogs = Math.max(mostLogs, logs);
    if (heapBytes / logs < LEAST_HEAP_PER_LOG && !hasWarned) {
      hasWarned = true;
      log.warn("a heap of {} MiB is too small for {} or more partitions on one host, so this host writes many "
          + "snapshots and may refuse calls. Give it at least {} MiB for each partition (-Xmx), or add hosts",
          heapBytes >> 20, logs, LEAST_HEAP_PER_LOG >> 20);
    }
  }

  /** Adds a log. That of partition 0 comes first, and gets larger segments because it is often the only one. */
  public synchronized Account open() {
    expect(accounts.size() + 1);
    long cached = budgetBytes / PART_FOR_CACHE / HEAP_PER_SEGMENT_BYTE;
    long segmentBytes = accounts.isEmpty() ? Math.min(cached, SegmentWriter.MOST_BYTES)
        : Math.min(cached / Math.max(USUAL_LOGS, mostLogs), MOST_SEGMENT_BYTES_OF_PARTITION);
    Account account = new Account(Math.max(LEAST_SEGMENT_BYTES, segmentBytes));
    accounts.add(account);
    allFixedBytes += fixedBytes(account.segmentBytes);
    return account;
  }

  /** How many entries all logs may have together. */
  public synchronized long mostEntries() {
    return Math.max(budgetBytes / 2, budgetBytes - allFixedBytes) / INDEX_BYTES_PER_ENTRY;
  }

  /** What one log takes of the budget. */
  public final class Account {
    private final long segmentBytes;
    private long entries; // guarded by the budget

    private Account(long segmentBytes) {
      this.segmentBytes = segmentBytes;
    }

    public long segmentBytes() {
      return segmentBytes;
    }

    /** Sets the number of entries since the log's latest snapshot began. */
    public void setEntries(long count) {
      synchronized (LogHeap.this) {
        if (accounts.contains(this)) {
          allEntries += count - entries;
          entries = count;
        }
      }
    }

    /** Whether this log should write a snapshot. A fifth of the room is left for the entries that come meanwhile. */
    public boolean isDue() {
      return exceeds(mostEntries() / 5 * 4);
    }

    /** Whether that snapshot can wait no longer. */
    public boolean isOverdue() {
      return exceeds(mostEntries());
    }

    /** If all logs together exceed a limit, at least one exceeds its equal share. Shortening another gains little. */
    private boolean exceeds(long limit) {
      synchronized (LogHeap.this) {
        return allEntries >= limit && entries * accounts.size() >= limit;
      }
    }

    /** Leaves this log's part to the others. */
    public void close() {
      synchronized (LogHeap.this) {
        setEntries(0);
        if (accounts.remove(this)) {
          allFixedBytes -= fixedBytes(segmentBytes);
        }
      }
    }
  }
}
