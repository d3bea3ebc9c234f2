package io.holdfast.undo;

import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ChangeTransaction;
import io.holdfast.overview.PastTurn;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * What an operator wants to undo. The changes between the two times are <i>faulty</i>, unless the next two narrow that.
 *
 * @param changedBy the faulty operations; empty for all
 * @param deleted whether only deletions are faulty
 * @param beforeFirst whether each actor goes back to its first faulty change, and not to {@code timeMs}
 * @param only fields, names of entries, and {@code reminder:NAME}; empty for the whole actor
 * @param safe whether it leaves out the actors that would not be whole, or would lose another change
 * @param rerun whether reminders and continuations that have run may run again
 */
@ApiStatus.Internal
public record RevertChoice(List<String> actors, long timeMs, long untilMs, List<String> changedBy, boolean deleted,
    boolean beforeFirst, List<String> only, boolean safe, boolean rerun) {
  static final String REMINDER = "reminder:";

  boolean isFaulty(PastTurn turn) {
    ActorChange change = turn.change();
    return (changedBy.isEmpty() || operationsOf(turn).stream().anyMatch(changedBy::contains))
        && change.timeMs() <= untilMs && (!deleted || deletes(turn));
  }

  /** A transaction is faulty as a whole if one of its operations is. */
  static List<String> operationsOf(PastTurn turn) {
    return turn.change().transaction().map(ChangeTransaction::operations).orElse(List.of(turn.change().operation()));
  }

  static boolean deletes(PastTurn turn) {
    return turn.change().before().isPresent() && turn.change().after().isEmpty();
  }

  /** Whether some changes after the time are not faulty. */
  public boolean narrows() {
    return !changedBy.isEmpty() || deleted || untilMs != Long.MAX_VALUE;
  }

  public boolean isWhole() {
    return only.isEmpty();
  }

  /** Whether whole actors go back to one time, whatever has happened since. */
  public boolean isReset() {
    return isWhole() && !beforeFirst;
  }

  boolean coversEntries(String name) {
    return isWhole() || only.contains(name);
  }

  boolean coversReminder(String name) {
    return isWhole() || only.stream().anyMatch(part -> part.startsWith(REMINDER) && (part.endsWith("*")
        ? (REMINDER + name).startsWith(part.substring(0, part.length() - 1)) : part.equals(REMINDER + name)));
  }
}
