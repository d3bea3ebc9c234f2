package io.holdfast.actor.history;

import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.ActorFact.SortedStateSet;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.FactObject;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.overview.EntryChange;
import io.holdfast.overview.PastTurn.ReminderChange;
import io.holdfast.overview.PastValue;
import io.holdfast.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads what a history needs of records and facts, where it can without decoding the facts. */
final class RawFacts {
  private static final Set<String> OF_DATA = Set.of("state_set", "sorted_state_set", "entries_counted", "deleted");

  private RawFacts() {
  }

  /** Returns whether the record begins an actor, in the log or in a snapshot. */
  static boolean beginsActor(StoredRecord record) {
    Made made = record instanceof StoredRecord.Kept kept ? kept.made() : record instanceof Made one ? one : null;
    return made != null && made.type().equals(FactObject.STORED.name());
  }

  /** Null if it has none. */
  static TurnStamp stampOf(StoredRecord record) {
    return record instanceof StoredRecord.Turn turn ? turn.stamp()
        : record instanceof Dropped drop ? drop.stamp() : null;
  }

  static List<byte[]> of(StoredRecord record) {
    return record instanceof StoredRecord.Turn turn ? turn.facts() : List.of();
  }

  /** Whether it is a change of the state or the entries. */
  static boolean changesData(StoredRecord record) {
    return stampOf(record) != null
        && (record instanceof Dropped || of(record).stream().anyMatch(fact -> OF_DATA.contains(nameOf(fact))));
  }

  /** Whether it is more than the end of delivered messages, which leaves the actor's position as it is. */
  static boolean moves(StoredRecord record) {
    return record instanceof Dropped || stampOf(record) != null
        || of(record).stream().anyMatch(fact -> !nameOf(fact).equals("message_delivered"));
  }

  /** Whether a turn of any object has more than a stored answer of a session, or the token of a lock. */
  static boolean changesObject(StoredRecord record) {
    return of(record).stream().anyMatch(fact -> !nameOf(fact).startsWith("$"));
  }

  static ActorFact decode(byte[] fact) {
    return fact == null ? null : (ActorFact) FactObject.STORED.facts().decode(fact);
  }

  /** A fact begins with a bracket and its name in quotes. */
  static String nameOf(byte[] fact) {
    int end = 2;
    while (end < fact.length && fact[end] != '"') {
      end++;
    }
    return end < fact.length ? new String(fact, 2, end - 2, StandardCharsets.ISO_8859_1) : "";
  }

  /** For a fact whose first component is a positive number. */
  static long numberOf(byte[] fact) {
    int at = 0;
    while (!Character.isDigit(fact[at])) {
      at++;
    }
    long number = 0;
    for (; Character.isDigit(fact[at]); at++) {
      number = 10 * number + fact[at] - '0';
    }
    return number;
  }

  /** The name of entries or of a reminder, a zero, and the key or nothing. Each character stands for one byte. */
  static String keyOf(String name, Value key) {
    return new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1) + '\0'
        + (key == null ? "" : new String(EntryBytes.key(key), StandardCharsets.ISO_8859_1));
  }

  /** Takes a {@link #keyOf key}, and values in the form of {@link EntryBytes#stored}, or null. */
  static EntryChange entry(String key, byte[] before, byte[] after) {
    byte[] bytes = key.getBytes(StandardCharsets.ISO_8859_1);
    int zero = key.indexOf('\0');
    return new EntryChange(new String(bytes, 0, zero, StandardCharsets.UTF_8),
        EntryBytes.keyOf(Arrays.copyOfRange(bytes, zero + 1, bytes.length)), entry(before), entry(after));
  }

  private static Optional<PastValue> entry(byte[] stored) {
    return Optional.ofNullable(stored)
        .map(its -> new PastValue(EntryBytes.versionOf(its), EntryBytes.valueOf(its), Optional.empty()));
  }

  /** One of the two facts may be null. */
  static ReminderChange reminder(byte[] before, byte[] after) {
    Optional<ReminderSet> was = Optional.ofNullable((ReminderSet) decode(before));
    Optional<ReminderSet> is = Optional.ofNullable((ReminderSet) decode(after));
    return new ReminderChange(was.or(() -> is).orElseThrow().name(), was.map(ReminderSet::toPast),
        is.map(ReminderSet::toPast));
  }

  static Optional<PastValue> state(byte[] fact) {
    return Optional.ofNullable(decode(fact)).map(set -> new PastValue(StateSet.in(set).version(),
        StateSet.in(set).state(), set instanceof SortedStateSet sorted
            ? Optional.of(List.of(sorted.natural(), sorted.compared())) : Optional.empty()));
  }
}
