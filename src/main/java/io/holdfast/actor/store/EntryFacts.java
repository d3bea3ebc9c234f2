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
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.StoredEntry;
import io.holdfast.value.ValueJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
      List<Map.Entry<byte[], byte[]>> changes = new ArrayList<>();
      written.removed().forEach(key -> changes.add(Map.entry(EntryBytes.key(key), EntryBytes.REMOVED)));
      written.put().forEach(pair -> changes.add(Map.entry(EntryBytes.key(pair.get(0)),
          EntryBytes.stored(written.version(), pair.get(1)))));
      if (store != null) {
        store.write(new Space(incarnation, written.space()), changes);
      }
    } else if (store != null) {
      forget(ended(fact, data), incarnation, store);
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
    List<EntriesCounted> found = List.of();
    for (Object fact : packed == null || packed.facts() == null ? new Object[0] : packed.facts()) {
      if (StateNumbers.begins((byte[]) fact, COUNTED)) {
        found = found.isEmpty() ? new ArrayList<>() : found;
        found.add((EntriesCounted) FactObject.STORED.facts().decode((byte[]) fact));
      }
    }
    return found;
  }

  /** The packed actor as a snapshot or an export has it. */
  public static Captured withEntries(Captured actor, EntryStore store) {
    Captured packed = MessageBodies.whole(actor, store);
    List<StreamedFacts> stored = new ArrayList<>();
    for (ActorPart part : ActorData.PARTS) {
      stored.addAll(switch (part) {
        case STATE, REMINDERS -> List.of(); // the packed actor has all of them
        case ENTRIES -> countsIn(actor).stream().<StreamedFacts>map(counted ->
            sink -> give(new Space(packed.made().incarnation(), counted.space()), store, sink)).toList();
        case MESSAGES, TASKS, FAILED_MESSAGES -> List.of(); // their bodies have taken the places of their stubs
        case ANSWERS -> KeptAnswers.streamed(actor, store).toList();
      });
    }
    if (stored.isEmpty()) {
      return packed;
    }
    return new Captured(packed.made(), packed.factNumber(), packed.sessions(), packed.latest(), packed.answers(),
        Stream.concat(Arrays.stream(packed.facts()), stored.stream()).toArray(), null);
  }

  private static void give(Space space, EntryStore store, FactSink sink) throws IOException {
    for (KeyRange rest = KeyRange.ALL; rest != null;) {
      Found page = store.scanNow(space, new Asked(rest, false, PAGE, PAGE_BYTES));
      Map<Long, List<Map.Entry<byte[], byte[]>>> byVersion = page.entries().stream().collect(
          Collectors.groupingBy(entry -> EntryBytes.versionOf(entry.getValue()), TreeMap::new, Collectors.toList()));
      for (Map.Entry<Long, List<Map.Entry<byte[], byte[]>>> same : byVersion.entrySet()) {
        sink.take(encode(space, same.getKey(), same.getValue()));
      }
      rest = page.hasMore() ? rest.after(page.lastKey()) : null;
    }
  }

  /** An {@link EntriesWritten} as its codec writes it. The values are JSON already. */
  private static byte[] encode(Space space, long version, List<Map.Entry<byte[], byte[]>> entries) {
    String empty = new String(FactObject.STORED.facts().encode(new EntriesWritten(space.number(), version, List.of(),
        List.of())), StandardCharsets.UTF_8);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(empty.substring(0, empty.lastIndexOf(']', empty.length() - 2)).getBytes(StandardCharsets.UTF_8));
    String before = "[";
    for (Map.Entry<byte[], byte[]> entry : entries) {
      out.writeBytes(before.getBytes(StandardCharsets.UTF_8));
      out.writeBytes(ValueJson.toBytes(EntryBytes.keyOf(entry.getKey())));
      out.write(',');
      int length = EntryBytes.lengthOfJson(entry.getValue());
      out.write(entry.getValue(), entry.getValue().length - length, length);
      before = "],[";
    }
    out.writeBytes("]]}]".getBytes(StandardCharsets.UTF_8));
    return out.toByteArray();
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
