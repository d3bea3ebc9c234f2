package io.holdfast.undo;

import io.holdfast.actor.history.Differences;
import io.holdfast.actor.state.ChosenField;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ActorUndo.FieldUndo;
import io.holdfast.value.DictValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chosen fields of the state. Each goes back by itself, and the rest of the present state stays. */
final class FieldsUndo implements PartUndo {
  private final RunningForms forms;
  private final boolean isBeforeFirst;
  private final Map<String, FieldUndo> fields = new LinkedHashMap<>(); // by path
  private String refusal;
  private boolean wasMadeFaulty;

  FieldsUndo(RunningForms forms, boolean isBeforeFirst) {
    this.forms = forms;
    this.isBeforeFirst = isBeforeFirst;
  }

  @Override
  public void add(TurnFate fate) {
    ActorChange change = fate.turn.change();
    if (change.before().equals(change.after())) {
      return;
    } else if (forms.fields.isEmpty()) {
      fate.keepsSome = true;
      return;
    }
    Optional<RunningForms.RunningForm> before = change.before().map(its -> forms.of(change.actor(), its));
    Optional<DictValue> after = change.after().map(its -> forms.of(change.actor(), its).state());
    forms.fields.forEach((path, field) -> {
      List<Value> was = before.map(form -> field.in(form.state())).orElse(List.of());
      List<Value> is = after.map(field::in).orElse(List.of());
      FieldUndo earlier = fields.get(path);
      boolean isShared = field.isShared(was, is); // then it may have changed through another field
      if (was.equals(is) && !isShared || !fate.undoes(true, earlier != null || fate.begins)) {
        return;
      } else if (earlier == null && before.isEmpty() && isBeforeFirst) {
        wasMadeFaulty = true;
        return;
      } else if (earlier == null && before.isEmpty()) {
        refusal = "it was made after that time, so it had no " + path + " then; use --before-first";
      } else if (earlier == null && !before.get().isExact()) {
        refusal = "the running class cannot read its earlier state, of version " + change.before().get().version()
            + "; deploy a class that can, or edit it with 'holdfast state'";
      } else if (isShared) {
        refusal = path + " shares an object with another field; revert it without --only";
      } else if (earlier == null && was.isEmpty() && forms.running(ActorNames.type(change.actor())).isOfFields()) {
        refusal = "its earlier state has no " + path + ", which may have had another name; revert it without --only";
      }
      fields.put(path, new FieldUndo(path, forms.running(ActorNames.type(change.actor())).version(), is,
          earlier == null ? was : earlier.wanted()));
    });
    fate.keepsSome |= before.isEmpty() || after.isEmpty() || differsElsewhere(before.get().state(), after.get());
  }

  private boolean differsElsewhere(DictValue before, DictValue after) {
    DictValue rest = after;
    try {
      for (ChosenField field : forms.fields.values()) {
        rest = field.in(before).equals(field.in(rest)) ? rest : field.with(rest, field.in(before));
      }
    } catch (BadArguments lacksThePlace) {
      return true;
    }
    return !UnsetNotes.hidden(rest, false).equals(UnsetNotes.hidden(before, false));
  }

  private List<FieldUndo> differing() {
    return fields.values().stream().filter(field -> !field.seen().equals(field.wanted())).toList();
  }

  @Override
  public boolean differs() {
    return !differing().isEmpty() || refusal().isPresent();
  }

  @Override
  public Optional<String> refusal() {
    return Optional.ofNullable(wasMadeFaulty && fields.isEmpty() ? "a faulty change has made it, so it has no earlier "
        + "value; check it with 'holdfast state'" : refusal);
  }

  @Override
  public List<String> difference() {
    Differences difference = new Differences();
    differing().forEach(field -> difference.field(field.path(), field.seen(), field.wanted()));
    return difference.lines(0);
  }

  @Override
  public void writeTo(UndoTurns turns) {
    turns.fields(differing());
  }
}
