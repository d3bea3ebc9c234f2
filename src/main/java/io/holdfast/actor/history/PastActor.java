package io.holdfast.actor.history;

import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.EntriesWritten;
import io.holdfast.actor.store.ActorFact.MessageDelivered;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.ActorFact.SortedStateSet;
import io.holdfast.actor.store.ActorFact.StateNumbered;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.FactObject;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.overview.EntryChange;
import io.holdfast.overview.PastValue;
import io.holdfast.value.Value;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * One incarnation of an actor while its records are read: its state, and those of its entries that a page needs. It
 * decodes a state only when that is shown.
 */
final class PastActor {
  /** About what the heap takes for an entry or an actor, beside the bytes of its key and value. */
  static final int AROUND = 100;
  private static final byte[] NO_KEY = {};

  /** What one turn has done. The map has the earlier values of the tracked entries that it has touched. */
  static final class TurnChanges {
    final NavigableMap<byte[], byte[]> before = new TreeMap<>(EntryBytes.ORDER);
    final List<EntriesCounted> cleared = new ArrayList<>();
    long untracked;
  }

  String name;
  /** Null if it has none. */
  byte[] state;
  /** The tracked entries, by {@link #keyOf}, in the form of {@link EntryBytes#stored}. */
  final NavigableMap<byte[], byte[]> entries = new TreeMap<>(EntryBytes.ORDER);
  /** Only keys from this one on are tracked. */
  byte[] fromKey = NO_KEY;
  /** Only keys below this one are tracked; null for no such bound. */
  byte[] belowKey;

  private final long incarnation;
  private final LongConsumer weight;
  private final Set<byte[]> wantedKeys = new TreeSet<>(EntryBytes.ORDER);
  private final Set<String> wantedNames = new HashSet<>();
  private boolean wantsAll;
  private final Map<String, EntriesCounted> counts = new HashMap<>();
  private final Map<Long, String> outcomes = new HashMap<>(); // "task" or "request", by the number of the message
  private String ended; // the same of the message that the fact before has ended; null for none
  private long factNumber;
  private long outbox;
  private long heldNumber;

  /** @param weight is told by how many bytes this grows or shrinks */
  PastActor(long incarnation, LongConsumer weight) {
    this.incarnation = incarnation;
    this.weight = weight;
  }

  /** Returns whether the record begins an actor, in the log or in a snapshot. */
  static boolean isOfActor(StoredRecord record) {
    Made made = record instanceof Kept kept ? kept.made() : record instanceof Made one ? one : null;
    return made != null && made.type().equals(FactObject.STORED.name());
  }

  /** The name of the entries, a zero, and the key. These sort by name, and then as the keys do. */
  static byte[] keyOf(String entries, Value key) {
    byte[] name = entries.getBytes(StandardCharsets.UTF_8);
    byte[] own = key == null ? NO_KEY : EntryBytes.key(key);
    return ByteBuffer.allocate(name.length + 1 + own.length).put(name).put((byte) 0).put(own).array();
  }

  static EntryChange shown(byte[] key, byte[] before, byte[] after) {
    int zero = 0;
    while (key[zero] != 0) {
      zero++;
    }
    return new EntryChange(new String(key, 0, zero, StandardCharsets.UTF_8),
        EntryBytes.keyOf(Arrays.copyOfRange(key, zero + 1, key.length)), shownEntry(before), shownEntry(after));
  }

  private static Optional<PastValue> shownEntry(byte[] stored) {
    return stored.length == 0 ? Optional.empty()
        : Optional.of(new PastValue(EntryBytes.versionOf(stored), EntryBytes.valueOf(stored), Optional.empty()));
  }

  static Optional<PastValue> shownState(byte[] fact) {
    return Optional.ofNullable(fact).map(PastActor::decode).map(set -> new PastValue(StateSet.in(set).version(),
        StateSet.in(set).state(), set instanceof SortedStateSet sorted
            ? Optional.of(List.of(sorted.natural(), sorted.compared())) : Optional.empty()));
  }

  private static ActorFact decode(byte[] fact) {
    return (ActorFact) FactObject.STORED.facts().decode(fact);
  }

  /** A fact begins with a bracket and its name in quotes. */
  private static String nameOf(byte[] fact) {
    int end = 2;
    while (end < fact.length && fact[end] != '"') {
      end++;
    }
    return end < fact.length ? new String(fact, 2, end - 2, StandardCharsets.ISO_8859_1) : "";
  }

  // ---------------------------------------------------------------- before the log is read

  /**
   * Tracks the entries that this change touches.
   *
   * @param all false if only the first few are shown
   */
  void want(StoredRecord change, boolean all) {
    wantsAll |= all && change instanceof Dropped;
    EntriesCounted counted = null;
    long left = all ? Long.MAX_VALUE : Differences.MOST_ENTRIES;
    for (byte[] fact : change instanceof Turn turn ? turn.facts() : List.<byte[]>of()) {
      String kind = nameOf(fact);
      if (kind.equals("deleted")) {
        wantsAll |= all;
      } else if (kind.equals("entries_counted")) {
        counted = (EntriesCounted) decode(fact);
        if (all && counted.size() == 0) {
          wantedNames.add(counted.name());
        }
      } else if (kind.equals("entries_written")) {
        EntriesWritten written = (EntriesWritten) decode(fact);
        if (all && counted.size() == written.put().size()) { // so the turn may have cleared them first
          wantedNames.add(counted.name());
        }
        Iterator<Value> keys = Stream.concat(written.put().stream().map(pair -> pair.get(0)),
            written.removed().stream()).iterator();
        for (; keys.hasNext() && left > 0; left--) {
          wantedKeys.add(keyOf(counted.name(), keys.next()));
        }
      }
    }
  }

  // ---------------------------------------------------------------- its records

  /** Begins anew, with a snapshot or with its creation. */
  void begin(String own, long facts) {
    delete(null);
    outcomes.clear();
    name = own;
    factNumber = facts;
    outbox = 0;
  }

  /** Takes facts of a snapshot. */
  void restore(List<byte[]> facts) {
    facts.forEach(fact -> apply(fact, null));
  }

  /** @param changes null unless the page shows this turn */
  void replay(Turn turn, TurnChanges changes) {
    if (turn.firstNumber() > factNumber) { // otherwise the snapshot has it
      factNumber = turn.firstNumber() + turn.facts().size() - 1;
      turn.facts().forEach(fact -> apply(fact, changes));
    }
  }

  /** The number of the state, as {@code StateNumbers} computes it. */
  long number() {
    return state == null ? 0 : heldNumber != 0 ? heldNumber : incarnation + factNumber + outbox;
  }

  /** Returns whether the turn continues a "task" or a "request"; null if that is not known. Call it before the turn. */
  String outcomeIn(Turn turn) {
    return turn.answers().stream().map(answer -> outcomes.get(answer.callId())).filter(Objects::nonNull).findFirst()
        .orElse(null);
  }

  private void apply(byte[] fact, TurnChanges changes) {
    String continued = ended;
    ended = null;
    switch (nameOf(fact)) {
      case "state_set", "sorted_state_set" -> setState(fact);
      case "state_numbered" -> heldNumber = ((StateNumbered) decode(fact)).number();
      case "entries_counted" -> count((EntriesCounted) decode(fact), changes);
      case "entries_written" -> write(fact, changes);
      case "deleted" -> delete(changes);
      case "outcome_expected" -> {
        OutcomeExpected expected = (OutcomeExpected) decode(fact);
        if (!expected.isOutcome()) {
          expect(expected.number(), expected.task().isPresent() ? "task" : "request");
        } else if (continued != null) {
          expect(expected.number(), continued);
        }
      }
      case "message_sent", "traced" -> { // these come between the end of a task and the note of its outcome
        outbox += nameOf(fact).equals("traced") ? 0 : 1;
        ended = continued;
      }
      case "message_delivered" -> {
        outbox--;
        ended = outcomes.isEmpty() ? null : outcomes.remove(((MessageDelivered) decode(fact)).number());
        weight.accept(ended == null ? 0 : -AROUND);
      }
      default -> { }
    }
  }

  private void expect(long message, String kind) {
    weight.accept(outcomes.put(message, kind) == null ? AROUND : 0);
  }

  private void setState(byte[] fact) {
    weight.accept((fact == null ? 0 : fact.length) - (state == null ? 0 : state.length));
    state = fact;
    heldNumber = 0;
  }

  /** @param changes null unless the page shows this turn */
  void delete(TurnChanges changes) {
    setState(null);
    List.copyOf(counts.values()).forEach(counted -> clear(counted, changes));
  }

  private void count(EntriesCounted now, TurnChanges changes) {
    EntriesCounted before = counts.get(now.name());
    if (before != null && before.space() != now.space()) {
      clear(before, changes);
    }
    if (now.size() > 0) {
      counts.put(now.name(), now);
    }
    heldNumber = 0;
  }

  private void clear(EntriesCounted counted, TurnChanges changes) {
    counts.remove(counted.name());
    byte[] first = keyOf(counted.name(), null);
    byte[] above = first.clone();
    above[above.length - 1] = 1;
    List.copyOf(entries.subMap(first, above).keySet()).forEach(key -> set(key, null, changes));
    if (changes != null) {
      changes.cleared.add(counted);
    }
  }

  private void write(byte[] fact, TurnChanges changes) {
    if (!wantsAll && wantedNames.isEmpty() && wantedKeys.isEmpty()) {
      return;
    }
    EntriesWritten written = (EntriesWritten) decode(fact);
    for (EntriesCounted counted : counts.values()) {
      if (counted.space() == written.space()) {
        written.removed().forEach(key -> write(counted.name(), key, written.version(), null, changes));
        written.put().forEach(pair -> write(counted.name(), pair.get(0), written.version(), pair.get(1), changes));
      }
    }
  }

  private void write(String entriesName, Value own, long version, Value value, TurnChanges changes) {
    byte[] key = keyOf(entriesName, own);
    if ((wantsAll || wantedNames.contains(entriesName) || wantedKeys.contains(key))
        && EntryBytes.ORDER.compare(key, fromKey) >= 0
        && (belowKey == null || EntryBytes.ORDER.compare(key, belowKey) < 0)) {
      set(key, value == null ? null : EntryBytes.stored(version, value), changes);
    } else if (changes != null) {
      changes.untracked++;
    }
  }

  private void set(byte[] key, byte[] stored, TurnChanges changes) {
    byte[] before = stored == null ? entries.remove(key) : entries.put(key, stored);
    weight.accept(weigh(key, stored) - weigh(key, before));
    if (changes != null) {
      changes.before.putIfAbsent(key, before == null ? EntryBytes.REMOVED : before);
    }
  }

  private static long weigh(byte[] key, byte[] stored) {
    return stored == null ? 0 : AROUND + key.length + stored.length;
  }

  /** Stops tracking its last entry and all behind it. Returns false if that would leave none. */
  boolean narrow() {
    if (entries.size() < 2) {
      return false;
    }
    belowKey = entries.lastKey();
    set(belowKey, null, null);
    return true;
  }

  /** No later change of it is shown, so it needs no entries any more. */
  void forgetEntries() {
    wantsAll = false;
    wantedNames.clear();
    wantedKeys.clear();
    List.copyOf(entries.keySet()).forEach(key -> set(key, null, null));
  }
}
