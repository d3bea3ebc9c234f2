package io.holdfast.journal.write;

import io.holdfast.journal.format.Entry;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;

/**
 * Keeps the queue of a log short. Records cannot overtake each other, so those of large writers must not be made before
 * there is room. Each object may have a small share of bytes unacknowledged. What all objects have beyond their shares
 * must fit into one window, for which they wait in line. The last record may overflow it. Thread-safe.
 */
final class LargeWriters {
  /** One entry is written while the next one fills up, so more would not be faster. */
  private static final int WIDE_BYTES = 2 * Entry.MOST_BYTES;
  /** While objects write within their shares, the window is only this part, because they wait behind it. */
  private static final int NARROW_PART = 8;
  private static final int SHARE_PART = 64;
  /** For so many entries, a record within its share keeps the window narrow. */
  private static final int NARROW_ENTRIES = 1_024;

  final long share;
  private final long wide;
  private final BooleanSupplier isStopped;
  private final Set<LogShare> line = new LinkedHashSet<>();
  private long bytes; // in the window, with what is reserved
  private long stored; // all bytes that have left the window for the disk
  private long nextTurnAt; // of those; by then all is stored that was in the window at the latest turn
  private long entries;
  private long numbers;
  private long latestSmall; // the number of the object that last wrote within its share
  private long narrowUntil; // for all others, in entries
  private long narrowForLatestUntil;

  /**
   * @param mostWaitingBytes above this, the log refuses calls
   * @param isStopped whether the log stores nothing now. It then refuses all calls that write, so none has to wait
   */
  LargeWriters(long mostWaitingBytes, BooleanSupplier isStopped) {
    this.isStopped = isStopped;
    wide = Math.max(1, Math.min(WIDE_BYTES, mostWaitingBytes / 2));
    share = wide / SHARE_PART;
  }

  private boolean hasRoomFor(LogShare writer) {
    boolean isNarrow = entries < (writer.number == latestSmall ? narrowForLatestUntil : narrowUntil);
    return bytes - writer.reserved <= (isNarrow ? wide / NARROW_PART : wide) || isStopped.getAsBoolean();
  }

  /** First records and those of timers wait in no line, and may keep the window full for ever. */
  private boolean mayHaveTurn(LogShare writer) {
    return stored >= nextTurnAt || hasRoomFor(writer);
  }

  synchronized boolean admits(LogShare writer, boolean hasTurn) {
    return writer.reserved > 0 || (hasTurn || line.isEmpty()) && hasRoomFor(writer);
  }

  /** @param excess 0 for a record within the share */
  synchronized void appended(LogShare writer, int excess) {
    writer.number = writer.number == 0 ? ++numbers : writer.number;
    reserve(writer, 0);
    bytes += excess;
    if (excess == 0) {
      narrowForLatestUntil = writer.number == latestSmall ? narrowForLatestUntil : narrowUntil;
      latestSmall = writer.number;
      narrowUntil = entries + NARROW_ENTRIES;
    }
  }

  private void reserve(LogShare writer, long now) {
    bytes += now - writer.reserved;
    writer.reserved = now;
  }

  void add(LogShare writer) {
    synchronized (this) {
      reserve(writer, 0);
      nextTurnAt = line.isEmpty() ? stored + bytes : nextTurnAt;
      line.add(writer);
    }
    wakeNext();
  }

  /** A writer that finds the room taken keeps its place. */
  synchronized boolean takeTurn(LogShare writer, boolean needsRoom, int expected) {
    writer.isWoken = false;
    if (needsRoom && !mayHaveTurn(writer)) {
      return false;
    }
    line.remove(writer);
    reserve(writer, needsRoom ? expected : 0);
    nextTurnAt = needsRoom ? stored + bytes : nextTurnAt;
    return true;
  }

  void remove(LogShare writer) {
    synchronized (this) {
      reserve(writer, 0);
      writer.isWoken = false;
      line.remove(writer);
    }
    wakeNext();
  }

  /** An entry is stored. @param excess what its records had in the window */
  void kept(long excess) {
    synchronized (this) {
      entries++;
      bytes -= excess;
      stored += excess;
    }
    wakeNext();
  }

  void wakeIfStopped() {
    if (isStopped.getAsBoolean()) {
      wakeNext();
    }
  }

  /** Wakes one at a time, which wakes the next when its turn is over. */
  private void wakeNext() {
    LogShare next;
    synchronized (this) {
      next = line.isEmpty() ? null : line.stream().filter(each -> !each.isWoken).findFirst().orElse(null);
      if (next == null || !mayHaveTurn(next)) {
        return;
      }
      next.isWoken = true;
    }
    try {
      next.wake.run();
    } catch (RejectedExecutionException loopHasEnded) {
      remove(next);
    }
  }
}
