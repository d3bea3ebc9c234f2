package io.holdfast.actor.history;

import io.holdfast.actor.history.ChangeFinder.FoundChange;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.RecordSieve;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.netty.util.collection.LongObjectHashMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The second reading of a log for a page: replays the actors of its changes, to learn what came before each. */
final class ChangeReplay extends RecordSieve {
  /** An entry before and after a change. A value is empty if the entry was not there. */
  record RawEntry(byte[] key, byte[] before, byte[] after) {
    long bytes() {
      return PastActor.AROUND + key.length + before.length + after.length;
    }
  }

  /** A change whose values are still encoded. */
  static final class RawChange {
    String actor;
    String outcome; // see PastActor.outcomeIn
    byte[] before;
    byte[] after;
    long number;
    final PastActor.TurnChanges turn = new PastActor.TurnChanges();
    final List<RawEntry> entries = new ArrayList<>();
    /** The first key that was left out for lack of memory; null if none was. */
    byte[] restFrom;

    long bytesOfStates() {
      return PastActor.AROUND + (before == null ? 0 : before.length) + (after == null ? 0 : after.length);
    }

    long bytes() {
      return bytesOfStates() + entries.stream().mapToLong(RawEntry::bytes).sum();
    }
  }

  private final long workBytes;
  private final boolean isSingle;
  private final Deque<FoundChange> awaited; // in the order of the log
  private final LongObjectHashMap<PastActor> actors = new LongObjectHashMap<>();
  private final Map<Long, FoundChange> lastOf = new HashMap<>();
  /** The last changes of actors on the page, until these change again. Other facts may raise the state's number. */
  private final Map<Long, RawChange> lasting = new HashMap<>();
  private long bytes;

  final List<Long> snapshots = new ArrayList<>();
  final Map<FoundChange, RawChange> changes = new IdentityHashMap<>();
  /** Whether it has given up, because so many changes need too much memory. */
  boolean isFull;

  /** @param fromKey for the rest of a single change */
  ChangeReplay(List<FoundChange> found, boolean values, byte[] fromKey, long workBytes) {
    this.workBytes = workBytes;
    isSingle = found.size() == 1;
    awaited = found.stream().sorted(Comparator.comparingLong(FoundChange::index).thenComparingInt(FoundChange::ordinal))
        .collect(Collectors.toCollection(ArrayDeque::new));
    for (FoundChange change : awaited) {
      long incarnation = change.record().incarnation();
      if (!actors.containsKey(incarnation)) {
        actors.put(incarnation, new PastActor(incarnation, more -> bytes += more));
      }
      actors.get(incarnation).want(change.record(), values);
      actors.get(incarnation).fromKey = fromKey;
      lastOf.put(incarnation, change);
    }
  }

  @Override
  public void snapshot(long at) {
    super.snapshot(at);
    snapshots.add(at);
    actors.values().forEach(actor -> actor.begin(null, 0));
    lasting.keySet().forEach(actors::remove);
    lasting.clear();
  }

  @Override
  protected boolean wantsObject(long incarnation, String name) {
    return actors.containsKey(incarnation) && actors.get(incarnation).name == null; // a snapshot may have brought it
  }

  @Override
  protected boolean wantsKeptFacts(long incarnation) {
    return actors.containsKey(incarnation);
  }

  @Override
  protected boolean wantsChange(long incarnation, long timeMs) {
    if (!actors.containsKey(incarnation)) {
      return false;
    } else if (timeMs != UNSTAMPED && lasting.remove(incarnation) != null) {
      actors.remove(incarnation);
      return false;
    }
    return true;
  }

  @Override
  protected void take(StoredRecord record, int length) {
    PastActor actor = actors.get(record.incarnation());
    if (actor == null || isFull) {
      return;
    } else if (record instanceof Made || record instanceof Kept) {
      actor.begin(record.object(), record instanceof Kept kept ? kept.factNumber() : 0);
    } else if (record instanceof KeptFacts more) {
      actor.restore(more.facts());
    } else if (!awaited.isEmpty() && awaited.peek().index() == index() && awaited.peek().ordinal() == ordinal()) {
      show(actor, awaited.remove());
    } else {
      replay(actor, record, null);
      RawChange last = lasting.get(record.incarnation());
      if (last != null) {
        last.number = actor.number();
      }
    }
    isFull = bytes > workBytes && !isSingle;
    while (bytes > workBytes && isSingle && actor.narrow()) {
      // the next page has the rest of the change
    }
  }

  private static void replay(PastActor actor, StoredRecord record, PastActor.TurnChanges changes) {
    if (record instanceof Turn turn) {
      actor.replay(turn, changes);
    } else {
      actor.delete(changes);
    }
  }

  private void show(PastActor actor, FoundChange found) {
    RawChange change = new RawChange();
    change.actor = actor.name;
    change.before = actor.state;
    change.outcome = found.record() instanceof Turn turn ? actor.outcomeIn(turn) : null;
    replay(actor, found.record(), change.turn);
    change.after = actor.state;
    change.number = actor.number();
    change.restFrom = actor.belowKey;
    change.turn.before.forEach((key, before) -> {
      byte[] after = actor.entries.getOrDefault(key, EntryBytes.REMOVED);
      if (!Arrays.equals(before, after)) {
        change.entries.add(new RawEntry(key, before, after));
      }
    });
    change.turn.before.clear();
    changes.put(found, change);
    bytes += change.bytes();
    if (lastOf.get(found.record().incarnation()) == found) {
      actor.forgetEntries();
      lasting.put(found.record().incarnation(), change);
    }
  }

  @Override
  protected boolean wantsMore() {
    return !isFull && !(awaited.isEmpty() && lasting.isEmpty());
  }
}
