package io.holdfast.undo;

import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.ActorUndo.FieldUndo;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.EntryChange;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.holdfast.overview.PastTurn.ReminderChange;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StoredEntry;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Packs the revert of one actor into turns. There is more than one only if the limits of a turn require that. */
final class UndoTurns {
  /** One turn changes at most 100,000 entries of 8 MB, and the class may make the values larger. */
  private static final int MOST_ENTRIES = 100_000;
  private static final long MOST_BYTES = 6 << 20;
  private static final int AROUND_ITEM = 32;

  private final List<ActorUndo> turns = new ArrayList<>();
  private final long number;
  private final Optional<Long> position;
  private boolean deletes;
  private Optional<PastValue> state = Optional.empty();
  private List<FieldUndo> fields = List.of(); // this and the rest: of the turn that is being filled
  private Map<String, ChangedEntries> entries = new LinkedHashMap<>();
  private List<ReminderChange> reminders = new ArrayList<>();
  private Map<String, KeyStatus> keys = new LinkedHashMap<>();
  private List<ObjectCall> outcomes = new ArrayList<>();
  private long count;
  private long bytes;

  UndoTurns(long number, Optional<Long> position) {
    this.number = number;
    this.position = position;
  }

  /** Without one, the actor is deleted. */
  void state(Optional<PastValue> then) {
    state = then;
    deletes = then.isEmpty();
  }

  void fields(List<FieldUndo> chosen) {
    fields = chosen;
  }

  void entry(EntryChange entry, boolean clearsFirst) {
    makeRoom(count == MOST_ENTRIES, weigh(entry.key()) + entry.after().map(then -> weigh(then.value())).orElse(0));
    count++;
    ChangedEntries ofName = entries.computeIfAbsent(entry.name(),
        name -> new ChangedEntries(name, clearsFirst, new ArrayList<>(), new ArrayList<>()));
    entry.after().ifPresentOrElse(then -> ofName.put().add(new StoredEntry(entry.key(), then.version(), then.value())),
        () -> ofName.removed().add(entry.key()));
  }

  void reminder(ReminderChange change) {
    makeRoom(false, weigh(JavaValues.toValue(change)));
    reminders.add(change);
  }

  void outcome(ObjectCall call) {
    makeRoom(false, weigh(call.args()));
    outcomes.add(call);
  }

  void key(String id, KeyStatus status) {
    makeRoom(keys.size() == ActorUndo.MOST_KEYS, 0);
    keys.put(id, status);
  }

  private static int weigh(Value value) {
    return ValueJson.toBytes(value).length;
  }

  private void makeRoom(boolean isFull, long more) {
    if (isFull || bytes + AROUND_ITEM + more > MOST_BYTES) {
      endTurn();
    }
    bytes += AROUND_ITEM + more;
  }

  /** The host compares fields by their values, so a turn with nothing else needs no position. */
  private void endTurn() {
    boolean hasOnlyFields = !fields.isEmpty() && entries.isEmpty() && reminders.isEmpty();
    turns.add(new ActorUndo(number, position.filter(any -> !hasOnlyFields), deletes, state, fields,
        List.copyOf(entries.values()), reminders, keys, outcomes));
    fields = List.of();
    entries = new LinkedHashMap<>();
    reminders = new ArrayList<>();
    keys = new LinkedHashMap<>();
    outcomes = new ArrayList<>();
    count = 0;
    bytes = 0;
  }

  List<ActorUndo> finish() {
    endTurn();
    return turns;
  }
}
