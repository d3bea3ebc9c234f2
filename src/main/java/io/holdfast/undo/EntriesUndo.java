package io.holdfast.undo;

import io.holdfast.actor.history.Differences;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.EntryChange;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The entries: the first change of each says what it was, and the last what it is. */
final class EntriesUndo implements PartUndo {
  private final RevertChoice choice;
  private final Map<String, Map<Value, EntryChange>> entries = new TreeMap<>(); // from now to then
  /** Those whose latest change is a revert. */
  private final Set<EntryChange> reverted = Collections.newSetFromMap(new IdentityHashMap<>(0));
  private final Set<String> partlyKept = new HashSet<>(); // names
  private Boolean goesWithActor; // null until the data has changed

  EntriesUndo(RevertChoice choice) {
    this.choice = choice;
  }

  @Override
  public void add(TurnFate fate) {
    ActorChange change = fate.turn.change();
    if (goesWithActor == null && fate.turn.changesData()) {
      goesWithActor = choice.isWhole() && change.before().isEmpty();
    }
    for (EntryChange entry : Boolean.TRUE.equals(goesWithActor) ? List.<EntryChange>of() : change.entries()) {
      EntryChange earlier = entries.getOrDefault(entry.name(), Map.of()).get(entry.key());
      if (fate.undoes(choice.coversEntries(entry.name()), earlier != null)) {
        EntryChange back = new EntryChange(entry.name(), entry.key(), entry.after(),
            earlier == null ? entry.before() : earlier.after());
        entries.computeIfAbsent(entry.name(), first -> new LinkedHashMap<>()).put(entry.key(), back);
        if (fate.isRevert()) {
          reverted.add(back);
        }
      } else {
        partlyKept.add(entry.name());
      }
    }
  }

  private Stream<EntryChange> differing() {
    return entries.values().stream().flatMap(ofName -> ofName.values().stream())
        .filter(entry -> !StateUndo.isSame(entry.before(), entry.after()));
  }

  @Override
  public boolean differs() {
    return differing().findAny().isPresent();
  }

  @Override
  public boolean differsAfterRevert() {
    return differing().anyMatch(entry -> !reverted.contains(entry) || entry.before().isEmpty()
        || entry.after().isEmpty());
  }

  @Override
  public List<String> difference() {
    Differences difference = new Differences();
    differing().forEach(difference::entry);
    return difference.lines(0);
  }

  @Override
  public Optional<String> refusal() {
    return namesWithOtherKeys().stream().filter(partlyKept::contains).findFirst().map(name -> "the keys of its entries "
        + name + " have changed between text and numbers, so they go back only as a whole; leave out --before-first");
  }

  @Override
  public void writeTo(UndoTurns turns) {
    Set<String> toClear = namesWithOtherKeys();
    Set<String> replaced = Set.copyOf(toClear);
    differing().filter(entry -> entry.after().isPresent() || !replaced.contains(entry.name()))
        .forEach(entry -> turns.entry(entry, toClear.remove(entry.name())));
  }

  /** The keys of one name are all text or all numbers. If that has changed, the present ones must be cleared first. */
  private Set<String> namesWithOtherKeys() {
    Set<String> names = new HashSet<>();
    entries.forEach((name, all) -> {
      if (all.values().stream().filter(entry -> entry.before().isPresent() || entry.after().isPresent())
          .map(entry -> entry.key() instanceof StringValue).distinct().count() > 1) {
        names.add(name);
      }
    });
    return names;
  }
}
