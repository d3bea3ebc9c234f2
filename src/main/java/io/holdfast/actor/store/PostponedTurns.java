package io.holdfast.actor.store;

import io.holdfast.journal.format.StoredRecord;
import io.holdfast.value.Weight;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The turns that a replay holds back for large actors which crowd each other out of the heap. Otherwise it would read
 * and write a whole actor for each of its turns. Only the order within an actor matters.
 */
final class PostponedTurns {
  /** A new leader has to load so many actors at most. */
  private static final int MOST_ACTORS = 64;
  private static final int AROUND_PART = 100;

  private final Map<Long, List<StoredRecord.Turn>> byActor = new LinkedHashMap<>(); // by incarnation
  private long bytes;

  /** Takes the turns of this actor from now on, if it is large and there is room for a further one. */
  void crowdedOut(long incarnation, long itsBytes, long bytesForAll) {
    if (itsBytes >= bytesForAll / MOST_ACTORS && byActor.size() < MOST_ACTORS) {
      byActor.putIfAbsent(incarnation, new ArrayList<>());
    }
  }

  boolean has(long incarnation) {
    return !byActor.isEmpty() && byActor.containsKey(incarnation);
  }

  /** Takes a turn of an actor that it {@link #has}. Returns about how much heap all turns take now. */
  long add(StoredRecord.Turn turn) {
    byActor.get(turn.incarnation()).add(turn);
    bytes += AROUND_PART + turn.facts().stream().mapToLong(fact -> AROUND_PART + fact.length).sum()
        + turn.sessions().stream().mapToLong(one -> AROUND_PART + (one.open() == null ? 0L : 8L * one.open().length))
            .sum()
        + turn.answers().stream().mapToLong(one -> AROUND_PART
            + (one.result() != null ? Weight.inHeap(one.result()) : String.valueOf(one.failure()).length())).sum();
    return bytes;
  }

  /** Returns the turns, one actor after the other, and forgets all actors. */
  List<StoredRecord.Turn> takeAll() {
    List<StoredRecord.Turn> all = byActor.values().stream().flatMap(List::stream).toList();
    byActor.clear();
    bytes = 0;
    return all;
  }
}
