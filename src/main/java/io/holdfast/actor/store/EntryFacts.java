package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.Deleted;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.EntriesWritten;
import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.actor.store.EntryScan.Found;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.Replica.FactSink;
import io.holdfast.journal.Replica.StreamedFacts;
import io.holdfast.journal.format.PlainJson;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.StoredEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Between the facts of entries and the {@link EntryStore}. An actor itself has only the counts of its entries, so a
 * snapshot adds the rest from the store.
 *
 * <p>The store may be ahead of the counts by then. That does no harm: the log behind the snapshot has those changes,
 * and a fact says what the entries and counts are, not by how much they differ.
 */
@ApiStatus.Internal
public final class EntryFacts {
  private static final byte[] COUNTED = StateNumbers.beginning("entries_counted");
  private static final int AROUND_ROW = 16;
  private static final int PAGE = 1_024;
  private static final int PAGE_BYTES = 64 << 10;

  private EntryFacts() {
  }

  /**
   * Call this before the actor's data gets the fact.
   *
   * @param store null if the fact is only checked
   */
  static void apply(ActorFact fact, ActorData data, long incarnation, EntryStore store) {
    if (fact instanceof EntriesWritten written) {
      List<Map.Entry<byte[], byte[]>> changes = new ArrayList<>(written.removed().size() + written.put().size());
      written.removed().forEach(key -> changes.add(Map.entry(EntryBytes.key(key), EntryBytes.REMOVED)));
      written.put().forEach(pair -> changes.add(Map.entry(EntryBytes.key(pair.get(0)),
          EntryBytes.stored(written.version(), pair.get(1)))));
      if (store != null) {
        store.write(new Space(incarnation, written.space()), changes);
      }
    } else if (store != null && !data.entries().isEmpty()) {
      Collection<EntriesCounted> cleared = ended(fact, data);
      if (!cleared.isEmpty()) {
        forget(cleared, incarnation, store);
      }
    }
  }

  /** The entries that the fact clears. */
  private static Collection<EntriesCounted> ended(ActorFact fact, ActorData data) {
    EntriesCounted before = fact instanceof EntriesCounted now ? data.entries().get(now.name()) : null;
    return fact instanceof Deleted ? data.entries().values()
        : before != null && before.space() != ((EntriesCounted) fact).space() ? List.of(before) : List.of();
  }

  public static void forget(Collection<EntriesCounted> all, long incarnation, EntryStore store) {
    all.forEach(counted -> store.forget(new Space(incarnation, counted.space())));
  }

  /** Of a packed actor. */
  public static List<EntriesCounted> countsIn(Captured packed) {
    return factsIn(packed, COUNTED, EntriesCounted.class);
  }

  /** Decodes the facts that have this beginning. The actor may be null. */
  static <F> List<F> factsIn(Captured packed, byte[] beginning, Class<F> kind) {
    List<F> found = List.of();
    for (Object fact : packed == null || packed.facts() == null ? new Object[0] : packed.facts()) {
      if (StateNumbers.begins((byte[]) fact, beginning)) {
        found = found.isEmpty() ? new ArrayList<>() : found;
        found.add(kind.cast(FactObject.STORED.facts().decode((byte[]) fact)));
      }
    }
    return found;
  }

  /** The packed actor as a snapshot or an export has it. */
  public static Captured withEntries(Captured actor, EntryStore store) {
    Captured packed = MessageBodies.whole(actor, store);
    if (packed.facts() == null) {
      return packed;
    }
    long incarnation = packed.made().incarnation();
    List<Object> all = new ArrayList<>(Arrays.asList(packed.facts()));
    for (ActorPart part : ActorData.PARTS) {
      Runnable add = switch (part) {
        case STATE, REMINDERS -> () -> { }; // the packed actor has all of them
        case ENTRIES -> () -> countsIn(actor).forEach(counted ->
            all.add((StreamedFacts) sink -> give(new Space(incarnation, counted.space()), store, sink)));
        case MESSAGES, TASKS, FAILED_MESSAGES -> () -> { }; // their bodies have taken the places of their stubs
        case ANSWERS -> () -> KeptAnswers.generationsIn(actor).forEach(counted ->
            all.add((StreamedFacts) sink -> KeptAnswers.give(incarnation, counted.generation(), store, sink)));
      };
      add.run();
    }
    return new Captured(packed.made(), packed.factNumber(), packed.sessions(), packed.latest(), packed.answers(),
        all.toArray(), null);
  }

  private static void give(Space space, EntryStore store, FactSink sink) throws IOException {
    for (KeyRange rest = KeyRange.ALL; rest != null;) {
      Found page = store.scanNow(space, new Asked(rest, false, PAGE, PAGE_BYTES));
      Map<Long, List<Map.Entry<byte[], byte[]>>> byVersion = new TreeMap<>();
      page.entries().forEach(entry ->
          byVersion.computeIfAbsent(EntryBytes.versionOf(entry.getValue()), first -> new ArrayList<>()).add(entry));
      for (Map.Entry<Long, List<Map.Entry<byte[], byte[]>>> same : byVersion.entrySet()) {
        sink.take(encode(space, same.getKey(), same.getValue()));
      }
      rest = page.hasMore() ? rest.after(page.lastKey()) : null;
    }
  }

  /** An {@link EntriesWritten} as its codec writes it. The values are JSON already. */
  private static byte[] encode(Space space, long version, List<Map.Entry<byte[], byte[]>> entries) {
    return withRows(new EntriesWritten(space.number(), version, List.of(), List.of()), entries, (entry, out) -> {
      if (EntryBytes.isText(entry.getKey()) || !PlainJson.number(out, EntryBytes.numberIn(entry.getKey()))) {
        out.json(EntryBytes.keyOf(entry.getKey()));
      }
    });
  }

  /**
   * Encodes a fact whose last component is an empty list as if that had a list for each row.
   *
   * @param head writes the items that come before the row's value
   */
  static byte[] withRows(ActorFact fact, List<Map.Entry<byte[], byte[]>> rows,
      BiConsumer<Map.Entry<byte[], byte[]>, RecordOutput> head) {
    byte[] empty = FactObject.STORED.facts().encode(fact);
    int end = empty.length - "]}]".length();
    int expected = empty.length;
    for (Map.Entry<byte[], byte[]> row : rows) {
      expected += AROUND_ROW + row.getKey().length + row.getValue().length;
    }
    RecordOutput out = RecordOutput.borrow().reserve(expected).raw(empty, 0, end);
    for (Map.Entry<byte[], byte[]> row : rows) {
      head.accept(row, (out.length() == end ? out : out.octet(',')).octet('['));
      byte[] stored = row.getValue();
      out.octet(',').raw(stored, EntryBytes.lengthOfNumber(stored), EntryBytes.lengthOfJson(stored)).octet(']');
    }
    return out.raw(empty, end, empty.length - end).giveBack();
  }

  /** What the facts of one operation do to entries. Call this before the actor's data gets them. */
  public static List<ChangedEntries> changedBy(List<ActorFact> facts, ActorData data) {
    Map<String, ChangedEntries> changed = new TreeMap<>();
    String name = null;
    for (ActorFact fact : facts) {
      ended(fact, data).forEach(gone ->
          changed.put(gone.name(), new ChangedEntries(gone.name(), true, List.of(), List.of())));
      if (fact instanceof EntriesCounted counted) {
        name = counted.name();
      } else if (fact instanceof EntriesWritten written) {
        changed.put(name, new ChangedEntries(name, changed.containsKey(name), written.put().stream()
            .map(pair -> new StoredEntry(pair.get(0), written.version(), pair.get(1))).toList(), written.removed()));
      }
    }
    return List.copyOf(changed.values());
  }
}
