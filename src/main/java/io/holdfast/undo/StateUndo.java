package io.holdfast.undo;

import io.holdfast.actor.history.Differences;
import io.holdfast.actor.state.StateEdit;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.PastValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The whole state: its first change says what it was, and its last what it is. */
final class StateUndo implements PartUndo {
  private final RunningForms forms;
  private String actor; // null until the state has changed
  private Optional<PastValue> then = Optional.empty();
  private Optional<PastValue> now = Optional.empty();
  private String madeBy; // null unless an operation that is not faulty has made the actor

  StateUndo(RunningForms forms) {
    this.forms = forms;
  }

  static boolean isSame(Optional<PastValue> one, Optional<PastValue> other) {
    return one.isEmpty() || other.isEmpty() ? one.isEmpty() == other.isEmpty()
        : one.get().version() == other.get().version() && StateEdit.isSame(one.get().value(), other.get().value());
  }

  @Override
  public void add(TurnFate fate) {
    ActorChange change = fate.turn.change();
    if (fate.turn.changesData() && fate.undoes(true, true)) {
      if (actor == null) {
        actor = change.actor();
        then = change.before();
        madeBy = then.isEmpty() && !fate.isFaulty ? change.operation() : null;
      }
      now = change.after();
    }
  }

  @Override
  public boolean differs() {
    return !isSame(now, then);
  }

  @Override
  public boolean differsAfterRevert() {
    return differs() && !now.map(its -> forms.of(actor, its)).equals(then.map(its -> forms.of(actor, its)));
  }

  @Override
  public List<String> difference() {
    return new Differences().state(now, then).lines(0);
  }

  @Override
  public Stream<String> shortfalls() {
    return Stream.ofNullable(madeBy).filter(any -> differs()).map(operation -> operation + " has made it after that "
        + "time, so it is deleted; --before-first keeps what came before its first faulty change");
  }

  @Override
  public void writeTo(UndoTurns turns) {
    if (actor != null) {
      turns.state(then);
    }
  }
}
