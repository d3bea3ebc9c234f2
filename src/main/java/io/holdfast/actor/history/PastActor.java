package io.holdfast.actor.history;

import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.AnswersCounted;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.EntriesWritten;
import io.holdfast.actor.store.ActorFact.ReminderEnded;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.KeyMarks;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.model.call.Author;
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.PastTurn.TurnEvent;
import io.holdfast.overview.PastTurn.TurnEventKind;
import io.holdfast.value.Value;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One incarnation of an actor while one of its records is replayed. Between records, the {@link ScratchMap} has its
 * parts, still encoded.
 */
final class PastActor {
  /** Of all keys of all actors. */
  static final String PREFIX = "@";
  /** Before the key of a reminder. No name of entries begins so, and both are <i>items</i> of the actor. */
  static final String REMINDER = "!";

  private static final String HEAD = "h";
  private static final String STATE = "s";
  private static final String COUNT = "c";
  private static final String NAME_OF_SPACE = "n";
  private static final String ITEM = "i";
  private static final String GENERATION = "g";

  final PastOutbox outbox;
  String name;

  private final HistoryScan scan;
  private final ScratchMap scratch;
  private final Touched touched;
  private final long incarnation;
  private final String own;
  private long factNumber;
  private long heldNumber;
  private ShownTurn shown; // null unless the history shows this record

  PastActor(HistoryScan scan, Touched touched, long incarnation) {
    this.scan = scan;
    this.touched = touched;
    this.incarnation = incarnation;
    scratch = scan.scratch;
    own = PREFIX + Long.toHexString(incarnation) + " ";
    outbox = new PastOutbox(scan, own + "o", () -> name);
    byte[] head = scratch.get(own + HEAD);
    if (head != null) {
      ByteBuffer in = ByteBuffer.wrap(head);
      factNumber = in.getLong();
      heldNumber = in.getLong();
      outbox.size = in.getLong();
      name = new String(head, in.position(), in.remaining(), StandardCharsets.UTF_8);
    }
  }

  /** Call this after each record. */
  void save(boolean hasEnded) {
    if (hasEnded || name == null) {
      scratch.clear(own);
    } else {
      byte[] text = name.getBytes(StandardCharsets.UTF_8);
      scratch.set(own + HEAD, ByteBuffer.allocate(3 * Long.BYTES + text.length).putLong(factNumber).putLong(heldNumber)
          .putLong(outbox.size).put(text).array());
    }
  }

  /** The fact that has set it; null if it has none. */
  byte[] state() {
    return scratch.get(own + STATE);
  }

  /** The number of the state, as {@code StateNumbers} computes it. */
  long number() {
    return state() == null ? 0 : heldNumber != 0 ? heldNumber : incarnation + factNumber + outbox.size;
  }

  /** See {@link PastTurn#from}. */
  long position() {
    return factNumber == 0 ? 0 : incarnation + factNumber + outbox.size;
  }

  /** Returns an item that the shown turn has written, and forgets an entry that no later turn shows. */
  byte[] takeItem(String key) {
    return key.startsWith(REMINDER) || touched.hasTwice(incarnation, key) || isCleared(key)
        ? scratch.get(own + ITEM + key) : scratch.set(own + ITEM + key, null);
  }

  private boolean isCleared(String key) {
    return touched.has(incarnation, Touched.ALL_ENTRIES)
        || touched.has(incarnation, key.substring(0, key.indexOf('\0') + 1));
  }

  /** Begins with a snapshot or with its creation. */
  void begin(String actor, long facts) {
    name = actor;
    factNumber = facts;
  }

  /** Takes facts of a snapshot. */
  void restore(List<byte[]> facts) {
    facts.forEach(this::apply);
  }

  /** Takes a turn or a drop. {@code showing} is null unless the history shows it. */
  void replay(StoredRecord record, ShownTurn showing) {
    shown = showing;
    if (!(record instanceof StoredRecord.Turn turn)) {
      Stream.of(ActorPart.values()).forEach(part -> endOf(part, true).run());
      factNumber = 0;
    } else if (turn.firstNumber() > factNumber) { // otherwise the snapshot has it
      factNumber = turn.firstNumber() + turn.facts().size() - 1;
      if (turn.stamp() != null && turn.stamp().author().kind() == Author.AuthorKind.OUTCOME) {
        outbox.continuedBy(turn, shown);
      }
      turn.facts().forEach(this::apply);
    }
  }

  private void apply(byte[] fact) {
    String kind = RawFacts.nameOf(fact);
    outbox.apply(kind, fact, shown);
    switch (kind) {
      case "state_set", "sorted_state_set" -> setState(fact);
      case "state_numbered" -> heldNumber = RawFacts.numberOf(fact);
      case "entries_counted" -> count(fact);
      case "entries_written" -> write(fact);
      case "deleted" -> Stream.of(ActorPart.values()).forEach(part -> endOf(part, false).run());
      case "reminder_set", "reminder_ended", "answer_kept", "answers_counted", "answers_stored" -> {
        if (scan.showsAll && (shown != null || !kind.equals("answers_stored"))) {
          applyOther(fact, RawFacts.decode(fact));
        }
      }
      default -> { }
    }
  }

  private void applyOther(byte[] encoded, ActorFact fact) {
    if (fact instanceof ReminderSet set) {
      setItem(REMINDER + RawFacts.keyOf(set.name(), null), encoded, shown);
    } else if (fact instanceof ReminderEnded ended) {
      setItem(REMINDER + RawFacts.keyOf(ended.name(), null), null, shown);
    } else {
      boolean ends = fact instanceof AnswersCounted counted && counted.bytes() == 0;
      scratch.set(own + GENERATION + RawFacts.numberOf(encoded), ends ? null : EntryBytes.REMOVED);
      if (shown != null) {
        shown.keys.addAll(KeyMarks.changesIn(fact));
      }
    }
  }

  /** What a deletion or a drop does to a part. */
  private Runnable endOf(ActorPart part, boolean drops) {
    return switch (part) {
      case STATE -> () -> setState(null);
      case ENTRIES -> () -> scratch.each(own + COUNT, (entries, fact) -> clear((EntriesCounted) RawFacts.decode(fact)));
      case REMINDERS -> () -> scratch.each(own + ITEM + REMINDER, (key, fact) -> setItem(REMINDER + key, null, shown));
      case MESSAGES, TASKS, FAILED_MESSAGES -> () -> outbox.end(part, drops, shown);
      case ANSWERS -> () -> scratch.each(own + GENERATION, (generation, mark) -> {
        if (drops && shown != null) {
          shown.note(new TurnEvent(part, TurnEventKind.DROPPED, 0, "its idempotency keys", Optional.empty()));
        }
      });
    };
  }

  private void setState(byte[] fact) {
    scratch.set(own + STATE, fact);
    heldNumber = 0;
  }

  private void count(byte[] fact) {
    EntriesCounted now = (EntriesCounted) RawFacts.decode(fact);
    EntriesCounted before = (EntriesCounted) RawFacts.decode(scratch.get(own + COUNT + now.name()));
    if (before != null && before.space() != now.space()) {
      clear(before);
    }
    if (now.size() > 0) {
      scratch.set(own + COUNT + now.name(), fact);
      scratch.set(own + NAME_OF_SPACE + now.space(), now.name().getBytes(StandardCharsets.UTF_8));
    }
    heldNumber = 0;
  }

  private void clear(EntriesCounted counted) {
    scratch.set(own + COUNT + counted.name(), null);
    scratch.set(own + NAME_OF_SPACE + counted.space(), null);
    String first = RawFacts.keyOf(counted.name(), null);
    scratch.each(own + ITEM + first, (key, stored) -> setItem(first + key, null, shown));
    if (shown != null) {
      shown.cleared.add(counted);
    }
  }

  private void write(byte[] fact) {
    byte[] text = scratch.get(own + NAME_OF_SPACE + RawFacts.numberOf(fact));
    if (text != null && touched.has(incarnation, Touched.SOME_ENTRIES)) {
      EntriesWritten written = (EntriesWritten) RawFacts.decode(fact);
      String entries = new String(text, StandardCharsets.UTF_8);
      written.put().forEach(pair -> write(RawFacts.keyOf(entries, pair.get(0)), written.version(), pair.get(1)));
      written.removed().forEach(key -> write(RawFacts.keyOf(entries, key), written.version(), null));
    }
  }

  private void write(String key, long version, Value value) {
    ShownTurn showing = shown != null && shown.takesEntry(key) ? shown : null;
    if (touched.has(incarnation, key) || isCleared(key)) {
      setItem(key, value == null ? null : EntryBytes.stored(version, value), showing);
    }
  }

  private void setItem(String key, byte[] value, ShownTurn showing) {
    byte[] before = scratch.set(own + ITEM + key, value);
    if (showing != null) {
      showing.itemWas(key, before);
    }
  }
}
