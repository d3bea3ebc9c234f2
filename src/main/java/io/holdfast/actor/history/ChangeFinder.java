package io.holdfast.actor.history;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.RecordSieve;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.KeptUntil;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.overview.HistoryGap;
import io.netty.util.collection.LongObjectHashMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The first reading of a log for a page: finds the records of its changes, and the times of which the log knows.
 *
 * <p>A snapshot is fuzzy, so it may have changes that the log behind it has, too, and nobody knows what came before
 * those. So history begins when the snapshot was complete.
 */
final class ChangeFinder extends RecordSieve {
  /** What the table of incarnations takes for each, at most. */
  private static final int BYTES_PER_ACTOR = 32;
  private static final long UNKNOWN = -1;

  /** The record of a change, and its place in the log. */
  record FoundChange(long index, int ordinal, StoredRecord record, int bytes) {
    TurnStamp stamp() {
      return record instanceof Turn turn ? turn.stamp() : ((Dropped) record).stamp();
    }
  }

  private final HistoryQuery query;
  private final HistoryCursor cursor; // null for the first page
  private final long lastIndex;
  private final HistoryLimits limits;
  private final Predicate<String> names;
  /** For each actor that is followed, whether its history has begun. A clock that goes back must not hide a change. */
  private final LongObjectHashMap<Boolean> followed = new LongObjectHashMap<>();
  private final Deque<FoundChange> found = new ArrayDeque<>();
  private long foundBytes;
  private boolean hasRead;
  private boolean isOver;
  private long knownAfterMs; // of the present stretch of the log
  private long gapFromMs = UNKNOWN;

  /** The indexes of the snapshots that were read. */
  final List<Long> snapshots = new ArrayList<>();
  final List<HistoryGap> gaps = new ArrayList<>();
  /** The first change of the next page; null if there is none. */
  FoundChange beyond;
  long latestMs;
  private long beginsMs;

  ChangeFinder(HistoryQuery query, HistoryCursor cursor, long lastIndex, HistoryLimits limits) {
    this.query = query;
    this.cursor = cursor;
    this.lastIndex = lastIndex;
    this.limits = limits;
    names = HistoryQuery.matcher(query.actors());
  }

  /** In the order of the page. */
  List<FoundChange> found() {
    List<FoundChange> all = new ArrayList<>(found);
    if (query.reverse()) {
      Collections.reverse(all);
    }
    return all;
  }

  Optional<Long> beginsMs() {
    return beginsMs == UNKNOWN ? Optional.empty() : Optional.of(beginsMs);
  }

  /** Call this when the log is read. */
  void finish() {
    if (gapFromMs != UNKNOWN) {
      gaps.add(new HistoryGap(gapFromMs, Long.MAX_VALUE));
    } else if (cursor != null && !snapshots.isEmpty() && cursor.timeMs() <= beginsMs) {
      gaps.add(new HistoryGap(cursor.timeMs(), beginsMs)); // a snapshot has replaced the log since the page before
    }
    gaps.removeIf(gap -> gap.toMs() <= query.sinceMs());
  }

  @Override
  public void snapshot(long at) {
    super.snapshot(at);
    snapshots.add(at);
    followed.clear();
    if (!hasRead) {
      beginsMs = UNKNOWN;
    } else if (knownAfterMs != UNKNOWN) {
      gapFromMs = Math.max(latestMs, knownAfterMs);
    }
    knownAfterMs = UNKNOWN;
  }

  private void knowsAfter(long timeMs) {
    knownAfterMs = timeMs;
    if (beginsMs == UNKNOWN) {
      beginsMs = timeMs;
    } else if (gapFromMs != UNKNOWN) {
      gaps.add(new HistoryGap(gapFromMs, timeMs));
      gapFromMs = UNKNOWN;
    }
  }

  @Override
  protected boolean wantsObject(long incarnation, String name) {
    return names.test(name);
  }

  @Override
  protected boolean wantsChange(long incarnation, long timeMs) {
    isOver |= index() > lastIndex || query.reverse() && cursor != null && cursor.compareTo(index(), ordinal()) < 0;
    if (isOver) {
      return false;
    } else if (timeMs == UNSTAMPED) {
      if (!hasStamps() && followed.containsKey(incarnation)) { // an earlier version has written it, before all stamps
        beginsMs = UNKNOWN;
        knownAfterMs = UNKNOWN;
      }
      return false;
    } else if (knownAfterMs == UNKNOWN) { // a snapshot without a time has no change with a stamp
      knowsAfter(timeMs - 1);
    }
    latestMs = Math.max(latestMs, timeMs);
    Boolean hasBegun = followed.get(incarnation);
    if (hasBegun == null || !hasBegun && timeMs <= Math.max(knownAfterMs, query.sinceMs())) {
      return false;
    } else if (!hasBegun) {
      followed.put(incarnation, Boolean.TRUE);
    }
    return query.reverse() || cursor == null || cursor.compareTo(index(), ordinal()) <= 0;
  }

  @Override
  protected void take(StoredRecord record, int bytes) {
    if (record instanceof KeptUntil end) {
      knowsAfter(end.timeMs());
    } else if (record instanceof Turn || record instanceof Dropped) {
      add(new FoundChange(index(), ordinal(), record, bytes));
    } else if (PastActor.isOfActor(record) && !followed.containsKey(record.incarnation())) {
      followed.put(record.incarnation(), Boolean.FALSE);
      if (followed.size() > limits.workBytes() / BYTES_PER_ACTOR) {
        throw new TooLarge("more than " + (followed.size() - 1) + " actors of one partition have such names, which is "
            + "too many for this heap; ask for fewer, by the beginning of their keys");
      }
    }
  }

  private void add(FoundChange change) {
    found.add(change);
    foundBytes += change.bytes();
    int most = cursor != null && cursor.fromKey().length > 0 ? 1 : query.limit();
    while (found.size() > most || found.size() > 1 && foundBytes > limits.pageBytes()) {
      beyond = query.reverse() ? found.removeFirst() : found.removeLast();
      foundBytes -= beyond.bytes();
      isOver = !query.reverse();
    }
  }

  @Override
  protected boolean wantsMore() {
    hasRead = true;
    return !isOver;
  }
}
