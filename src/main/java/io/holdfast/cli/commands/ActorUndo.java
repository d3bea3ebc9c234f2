package io.holdfast.cli.commands;

import io.holdfast.actor.history.Differences;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.EntryChange;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StoredEntry;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What undoes the changes of one actor after some time. The first change of the state, and of each entry, says what it
 * was before, and the last says what it is now.
 */
final class ActorUndo {
  /** One turn changes at most 100,000 entries of 8 MB, and the class may make the values larger. */
  private static final int MOST_ENTRIES = 100_000;
  private static final long MOST_BYTES = 6 << 20;
  private static final int AROUND_ENTRY = 32;

  final String actor;
  /** Without their values. */
  final List<ActorChange> changes = new ArrayList<>();
  /** The state to go back to. */
  final Optional<PastValue> then;
  private final Map<String, Map<Value, EntryChange>> entries = new TreeMap<>(); // from now to then
  private Optional<PastValue> now;
  private long number;

  ActorUndo(ActorChange first) {
    actor = first.actor();
    then = first.before();
  }

  void add(ActorChange change) {
    now = change.after();
    number = change.number();
    if (!change.continued()) {
      changes.add(new ActorChange(actor, change.timeMs(), change.operation(), change.by(), number, change.difference(),
          Optional.empty(), Optional.empty(), List.of(), false));
    }
    for (EntryChange entry : then.isEmpty() ? List.<EntryChange>of() : change.entries()) { // a deletion needs none
      entries.computeIfAbsent(entry.name(), first -> new LinkedHashMap<>()).compute(entry.key(), (key, earlier) ->
          new EntryChange(entry.name(), key, entry.after(), earlier == null ? entry.before() : earlier.after()));
    }
  }

  /** The number of the state after its last known change. */
  long number() {
    return number;
  }

  private static boolean isSame(Optional<PastValue> one, Optional<PastValue> other) {
    return one.isEmpty() || other.isEmpty() ? one.isEmpty() == other.isEmpty()
        : one.get().version() == other.get().version() && Differences.isSame(one.get().value(), other.get().value());
  }

  private Stream<EntryChange> differing() {
    return entries.values().stream().flatMap(ofName -> ofName.values().stream())
        .filter(entry -> !isSame(entry.before(), entry.after()));
  }

  /** Whether the actor is as it was then. */
  boolean isNeedless() {
    return isSame(now, then) && differing().findAny().isEmpty();
  }

  List<String> difference() {
    Differences difference = new Differences().state(now, then);
    differing().forEach(difference::entry);
    return difference.lines(0);
  }

  /** The entries of each turn. There is more than one only if the limits of a turn require that. */
  List<List<ChangedEntries>> turns() {
    List<Map<String, ChangedEntries>> turns = new ArrayList<>(List.of(new LinkedHashMap<>()));
    Set<String> toClear = namesWithOtherKeys();
    Set<String> replaced = Set.copyOf(toClear);
    long count = 0;
    long bytes = 0;
    for (EntryChange entry : differing().filter(one -> one.after().isPresent() || !replaced.contains(one.name()))
        .toList()) {
      long more = AROUND_ENTRY + ValueJson.toBytes(entry.key()).length
          + entry.after().map(value -> ValueJson.toBytes(value.value()).length).orElse(0);
      if (count == MOST_ENTRIES || bytes + more > MOST_BYTES) {
        turns.add(new LinkedHashMap<>());
        count = 0;
        bytes = 0;
      }
      count++;
      bytes += more;
      ChangedEntries ofName = turns.get(turns.size() - 1).computeIfAbsent(entry.name(),
          name -> new ChangedEntries(name, toClear.remove(name), new ArrayList<>(), new ArrayList<>()));
      entry.after().ifPresentOrElse(
          value -> ofName.put().add(new StoredEntry(entry.key(), value.version(), value.value())),
          () -> ofName.removed().add(entry.key()));
    }
    return turns.stream().map(turn -> List.copyOf(turn.values())).toList();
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
