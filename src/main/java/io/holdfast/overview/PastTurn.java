package io.holdfast.overview;

import io.holdfast.model.ObjectCall;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * What one turn has done to all parts of an actor.
 *
 * @param change its operation is empty if the log does not name it; then its time is that of the turn before
 * @param changesData whether it has stored the state or entries. Otherwise the change has neither
 * @param index of its entry in the log
 * @param from the actor's position before the turn. Unlike the number of the state, it changes with every part; it is 0
 *     while the actor has no fact
 * @param to its position after the turn
 */
@ApiStatus.Internal
public record PastTurn(ActorChange change, boolean changesData, long index, long from, long to,
    List<ReminderChange> reminders, List<TurnEvent> events, List<KeyChange> keys) {
  /** For the index and the positions of a change in a {@link HistoryPage}, which has none. */
  public static final long UNKNOWN = -1;

  /** A reminder as it is stored. {@code everyMs} is 0 if it comes once. */
  public record PastReminder(long atMs, long everyMs, String op, Value args) {
  }

  public record ReminderChange(String name, Optional<PastReminder> before, Optional<PastReminder> after) {
  }

  public enum TurnEventKind {
    SENT,
    /** The turn is the continuation of that request or task. */
    CONTINUED,
    /** The actor has cancelled it, or was deleted or dropped. */
    DROPPED
  }

  /**
   * Something that has happened between the actor and the world.
   *
   * @param id the same for all events of one request or task
   * @param subject such as {@code the task bank.charge}
   * @param outcome the call of the continuation
   */
  public record TurnEvent(ActorPart part, TurnEventKind kind, long id, String subject, Optional<ObjectCall> outcome) {
  }

  /** What a repeat with an idempotency key meets. */
  public enum KeyStatus { DONE, FAILED, UNDONE, FREE }

  /**
   * An idempotency key has got this status.
   *
   * @param id a hash of the user and the key
   * @param isOwn whether it is the key of the turn's call
   */
  public record KeyChange(String id, KeyStatus status, boolean isOwn, long untilMs) {
  }

  /** Joins a turn with the pieces that continue it. */
  public static PastTurn joined(List<PastTurn> pieces) {
    PastTurn first = pieces.get(0);
    ActorChange own = first.change;
    return pieces.size() == 1 ? first : new PastTurn(new ActorChange(own.actor(), own.timeMs(), own.operation(),
        own.by(), own.number(), own.difference(), own.before(), own.after(),
        pieces.stream().flatMap(piece -> piece.change.entries().stream()).toList(), false, own.transaction()),
        first.changesData, first.index, first.from, first.to,
        pieces.stream().flatMap(piece -> piece.reminders.stream()).toList(), first.events, first.keys);
  }

  /** The same without the names of some partners. */
  public PastTurn withPartners(Predicate<String> stays) {
    return change.transaction().isEmpty() ? this : new PastTurn(new ActorChange(change.actor(), change.timeMs(),
        change.operation(), change.by(), change.number(), change.difference(), change.before(), change.after(),
        change.entries(), change.continued(), change.transaction().map(all -> new ChangeTransaction(all.id(),
            all.objects(), all.partners().stream().filter(stays).toList(), all.operations()))),
        changesData, index, from, to, reminders, events, keys);
  }

  /** For a change of which no more is known. */
  public static PastTurn of(ActorChange change) {
    return new PastTurn(change, true, UNKNOWN, UNKNOWN, UNKNOWN, List.of(), List.of(), List.of());
  }
}
