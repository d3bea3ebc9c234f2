package io.holdfast.undo;

import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.PastTurn.TurnEvent;
import io.holdfast.overview.PastTurn.TurnEventKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The messages, the tasks or the failed messages. The world has seen them, so none is taken back or sent again, and all
 * that this can do is to say so. If the operator asks, a continuation gets its stored outcome once more.
 */
final class OutboxUndo implements PartUndo {
  private final ActorPart part;
  private final RevertChoice choice;
  private final Set<Long> begunLater = new HashSet<>();
  private final Set<String> shortfalls = new LinkedHashSet<>();
  private final List<TurnEvent> again = new ArrayList<>();
  private boolean areUnsent; // no earlier revert has given these outcomes again

  OutboxUndo(ActorPart part, RevertChoice choice) {
    this.part = part;
    this.choice = choice;
  }

  @Override
  public void add(TurnFate fate) {
    ActorChange change = fate.turn.change();
    boolean isUndone = fate.isUndone();
    if (part == ActorPart.MESSAGES && fate.undoesSome && isUndone
        && Set.of("actor", "refusal").contains(change.by().kind())) {
      shortfalls.add(change.operation() + " by " + change.by().text() + " is undone, and does not come again");
    }
    areUnsent &= !fate.isRevert() || fate.turn.events().stream().noneMatch(event -> event.kind() == TurnEventKind.SENT);
    for (TurnEvent event : fate.turn.events()) {
      if (event.part() != part || !isUndone && !fate.undoesSome) {
        continue;
      } else if (event.kind() == TurnEventKind.SENT) {
        begunLater.add(event.id());
        if (isUndone) {
          shortfalls.add(event.subject() + " is not taken back");
        }
      } else if (event.id() == 0 || !begunLater.contains(event.id())) {
        ended(event);
      }
    }
  }

  private void ended(TurnEvent event) {
    if (event.outcome().isEmpty()) {
      shortfalls.add(event.subject() + " was dropped, and does not come back"
          + (event.id() == 0 ? "" : "; its earlier state may wait for that"));
    } else if (choice.rerun() && choice.isWhole()) {
      again.add(event);
      areUnsent = true;
    } else {
      shortfalls.add("its earlier state waits for " + event.subject() + ", which has ended; --rerun"
          + (choice.isWhole() ? "" : " without --only") + " gives its outcome to " + event.outcome().get().op()
          + " again");
    }
  }

  @Override
  public boolean differs() {
    return areUnsent;
  }

  @Override
  public List<String> difference() {
    return TurnText.few(again.stream().map(event -> event.outcome().orElseThrow().op() + " gets the outcome of "
        + event.subject() + " again"));
  }

  @Override
  public Stream<String> shortfalls() {
    return shortfalls.stream();
  }

  @Override
  public void writeTo(UndoTurns turns) {
    again.forEach(event -> turns.outcome(event.outcome().orElseThrow()));
  }
}
