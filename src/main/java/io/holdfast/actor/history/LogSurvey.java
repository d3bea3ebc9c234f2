package io.holdfast.actor.history;

import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.EntriesWritten;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.overview.TurnPage;
import io.holdfast.value.Value;
import io.netty.util.collection.LongObjectHashMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The first reading of a host's log. It finds what a history touches, so that the replay can pass over the rest. */
final class LogSurvey extends HistorySieve {
  private static final long MOST_FILTER_BYTES = 2 << 20;

  private final Touched touched;
  private final int most;
  private final Deque<HistoryCursor> latest = new ArrayDeque<>();
  /** For each actor whose state's number is not held by a fact: the first fact of its latest change. */
  private final LongObjectHashMap<Long> unheld = new LongObjectHashMap<>();
  private List<StoredRecord.Turn> notedBatch;

  /** @param latest the places of the last turns that are shown, the oldest first */
  record Surveyed(TurnPage coverage, List<Long> snapshots, Touched touched, Deque<HistoryCursor> latest) {
  }

  /** @param most how many of the last turns it remembers */
  LogSurvey(HistoryScan scan, HistoryCursor first, HistoryCursor last, int most) {
    super(scan, first, last);
    this.most = most;
    touched = new Touched(Math.min(MOST_FILTER_BYTES, scan.limits.workBytes() / 8));
  }

  Surveyed result() {
    return new Surveyed(coverage(), snapshots, touched, latest);
  }

  /** The key under which the scratch map has by how much later facts raise the number of that change. */
  static String raiseOf(long incarnation, long firstFact) {
    return "raise " + incarnation + " " + firstFact;
  }

  @Override
  boolean replays() {
    return false;
  }

  @Override
  void takeOfActor(StoredRecord record) {
    if (!scan.showsAll && record instanceof StoredRecord.Turn turn) {
      followNumber(turn);
    }
    if (isShown(record)) {
      latest.add(place(record));
      if (latest.size() > most) {
        latest.remove();
      }
      touched.add(record.incarnation(), Touched.ACTOR);
      if (batch() != notedBatch) {
        notedBatch = batch();
        notedBatch.forEach(turn -> touched.add(turn.incarnation(), Touched.PARTNER));
      }
      entriesOf(record, key -> {
        touched.add(record.incarnation(), Touched.SOME_ENTRIES);
        touched.add(record.incarnation(), key);
      });
    }
  }

  /** The token of a lock is a fact that raises the number of an unchanged state. */
  private void followNumber(StoredRecord.Turn turn) {
    boolean isChange = RawFacts.changesData(turn);
    if (isChange) {
      unheld.put(turn.incarnation(), Long.valueOf(turn.firstNumber()));
    }
    for (byte[] fact : turn.facts()) {
      String name = RawFacts.nameOf(fact);
      if (name.equals("state_numbered")) {
        unheld.remove(turn.incarnation());
      } else if (name.startsWith("$") && !isChange && unheld.containsKey(turn.incarnation())) {
        String key = raiseOf(turn.incarnation(), unheld.get(turn.incarnation()));
        byte[] before = scan.scratch.get(key);
        scan.scratch.set(key, EntryBytes.number(before == null ? 1 : EntryBytes.versionOf(before) + 1));
      }
    }
  }

  private void entriesOf(StoredRecord record, Consumer<String> keys) {
    boolean showsCleared = scan.query.values();
    if (showsCleared && record instanceof Dropped) {
      keys.accept(Touched.ALL_ENTRIES);
    }
    EntriesCounted counted = null;
    long left = scan.mostEntriesOfChange();
    for (byte[] fact : RawFacts.of(record)) {
      String kind = RawFacts.nameOf(fact);
      if (kind.equals("deleted") && showsCleared) {
        keys.accept(Touched.ALL_ENTRIES);
      } else if (kind.equals("entries_counted")) {
        counted = (EntriesCounted) RawFacts.decode(fact);
        if (showsCleared && counted.size() == 0) {
          keys.accept(RawFacts.keyOf(counted.name(), null));
        }
      } else if (kind.equals("entries_written")) {
        EntriesWritten written = (EntriesWritten) RawFacts.decode(fact);
        if (showsCleared && counted.size() == written.put().size()) { // so the turn may have cleared them first
          keys.accept(RawFacts.keyOf(counted.name(), null));
        }
        Iterator<Value> own = Stream.concat(written.put().stream().map(pair -> pair.get(0)),
            written.removed().stream()).iterator();
        for (; own.hasNext() && left > 0; left--) {
          keys.accept(RawFacts.keyOf(counted.name(), own.next()));
        }
      }
    }
  }
}
