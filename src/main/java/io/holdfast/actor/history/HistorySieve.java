package io.holdfast.actor.history;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.RecordSieve;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.KeptUntil;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.overview.HistoryGap;
import io.holdfast.overview.TurnPage;
import io.netty.util.collection.LongObjectHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Goes through a log, and knows which turns belong to a history, and which times the log covers.
 *
 * <p>A snapshot is fuzzy, so it may have changes that the log behind it has, too, and nobody knows what came before
 * those. So history begins when the snapshot was complete.
 */
abstract class HistorySieve extends RecordSieve {
  private static final long UNKNOWN = -1;

  /** The indexes of the snapshots that were read. */
  final List<Long> snapshots = new ArrayList<>();
  final HistoryScan scan;
  /** Turns outside these two, which are both included, are not shown. */
  final HistoryCursor first;
  final HistoryCursor last;
  long latestMs;

  private final Predicate<String> names;
  /** For each actor that is followed, whether its history has begun. A clock that goes back must not hide a change. */
  private final LongObjectHashMap<Boolean> followed = new LongObjectHashMap<>();
  private final List<HistoryGap> gaps = new ArrayList<>();
  private boolean hasRead;
  private long knownAfterMs; // of the present stretch of the log
  private long gapFromMs = UNKNOWN;
  private long beginsMs;
  private long firstIndex;

  HistorySieve(HistoryScan scan, HistoryCursor first, HistoryCursor last) {
    this.scan = scan;
    this.first = first;
    this.last = last;
    names = HistoryQuery.matcher(scan.query.actors());
  }

  /** Takes a record of an actor that is followed. */
  abstract void takeOfActor(StoredRecord record);

  /** Whether it wants the turns that are not shown, too. */
  abstract boolean replays();

  /** An empty page that says what the log has covered so far. */
  TurnPage coverage() {
    List<HistoryGap> all = new ArrayList<>(gaps);
    HistoryCursor cursor = scan.cursor;
    if (gapFromMs != UNKNOWN) {
      all.add(new HistoryGap(gapFromMs, Long.MAX_VALUE));
    } else if (cursor != null && !snapshots.isEmpty() && cursor.timeMs() <= beginsMs) {
      all.add(new HistoryGap(cursor.timeMs(), beginsMs)); // a snapshot has replaced the log since the page before
    }
    all.removeIf(gap -> gap.toMs() <= scan.query.sinceMs());
    return new TurnPage(0, List.of(), beginsMs == UNKNOWN ? Optional.empty() : Optional.of(beginsMs), all, latestMs,
        firstIndex, Math.min(index(), last.index()), Optional.empty());
  }

  @Override
  public void snapshot(long at) {
    super.snapshot(at);
    snapshots.add(at);
    followed.clear();
    if (!hasRead) {
      beginsMs = UNKNOWN;
      firstIndex = at;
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
    return names.test(name) && !followed.containsKey(incarnation); // a snapshot may have brought it
  }

  @Override
  protected boolean wantsKeptFacts(long incarnation) {
    return replays() && followed.containsKey(incarnation);
  }

  @Override
  protected boolean wantsChange(long incarnation, long timeMs) {
    Boolean hasBegun = followed.get(incarnation);
    if (last.compareTo(index(), ordinal()) < 0) {
      return false;
    } else if (timeMs == UNSTAMPED && !hasStamps() && hasBegun != null) { // an earlier version has written it
      beginsMs = UNKNOWN;
      knownAfterMs = UNKNOWN;
    } else if (timeMs != UNSTAMPED && knownAfterMs == UNKNOWN) { // a snapshot without a time has no stamped change
      knowsAfter(timeMs - 1);
    }
    latestMs = Math.max(latestMs, timeMs);
    if (latestMs <= beginsMs && beginsMs > 0 && (timeMs != UNSTAMPED || hasBegun != null)) {
      firstIndex = index();
    }
    long atMs = timeMs == UNSTAMPED && scan.showsAll ? latestMs : timeMs;
    if (Boolean.FALSE.equals(hasBegun) && knownAfterMs != UNKNOWN
        && atMs > Math.max(knownAfterMs, scan.query.sinceMs())) {
      followed.put(incarnation, Boolean.TRUE);
    }
    return hasBegun != null && (replays() || isWithin(incarnation));
  }

  private boolean isWithin(long incarnation) {
    return followed.get(incarnation) && first.compareTo(index(), ordinal()) <= 0;
  }

  /** Whether the present record belongs to the history. */
  final boolean isShown(StoredRecord record) {
    return (record instanceof StoredRecord.Turn || record instanceof Dropped) && isWithin(record.incarnation())
        && (scan.showsAll ? RawFacts.moves(record) : RawFacts.changesData(record));
  }

  /** The place of the present record. */
  final HistoryCursor place(StoredRecord record) {
    TurnStamp stamp = RawFacts.stampOf(record);
    return new HistoryCursor(index(), ordinal(), stamp == null ? latestMs : stamp.timeMs(), scan.lastIndex, "");
  }

  @Override
  protected final void take(StoredRecord record, int bytes) {
    if (record instanceof KeptUntil end) {
      knowsAfter(end.timeMs());
    } else if (RawFacts.beginsActor(record)) {
      followed.put(record.incarnation(), Boolean.FALSE);
      if (followed.size() > scan.limits.mostActors()) {
        throw new TooLarge("more than " + (followed.size() - 1) + " actors of one partition have such names, which is "
            + "too many for this heap; ask for fewer, by the beginning of their keys");
      }
    }
    if (followed.containsKey(record.incarnation())) {
      takeOfActor(record);
    }
  }

  @Override
  protected boolean wantsMore() {
    hasRead = true;
    return index() <= last.index() || knownAfterMs == UNKNOWN && snapshots.contains(index());
  }
}
