package io.holdfast.overview;

import io.holdfast.model.ObjectCall;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.holdfast.overview.PastTurn.PastReminder;
import io.holdfast.overview.PastTurn.ReminderChange;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What one turn of a revert does to an actor. Parts that it does not name stay as they are.
 *
 * @param number that the state must have. With {@code fields} it may have another, if those are as they were seen
 * @param position that the actor must have; see {@link PastTurn#from}
 * @param deletes the state and the entries
 * @param reminders each from what the actor must have, to what it gets
 * @param keys the status for each {@link KeyChange#id}
 * @param outcomes calls that the actor sends to itself
 */
@ApiStatus.Internal
public record ActorUndo(long number, Optional<Long> position, boolean deletes, Optional<PastValue> state,
    List<FieldUndo> fields, List<ChangedEntries> entries, List<ReminderChange> reminders, Map<String, KeyStatus> keys,
    List<ObjectCall> outcomes) {
  public static final int MOST_KEYS = 2_000;

  /** The values have this version of the class. Each list has one value, or none for a field that is not there. */
  public record FieldUndo(String path, long version, List<Value> seen, List<Value> wanted) {
  }

  /** The operations of the actor that run because of it, now or later. */
  public Stream<String> calledOperations() {
    return Stream.concat(reminders.stream().flatMap(change -> change.after().stream()).map(PastReminder::op),
        outcomes.stream().map(ObjectCall::op));
  }

  public ActorUndo withoutCalls() {
    return new ActorUndo(number, position, deletes, state, fields, entries,
        reminders.stream().filter(change -> change.after().isEmpty()).toList(), keys, List.of());
  }

  /** The same for a later turn of the revert, after one that has given the state this number. */
  public ActorUndo after(long next) {
    return new ActorUndo(next, Optional.empty(), deletes, state, fields, entries, reminders, keys, outcomes);
  }
}
