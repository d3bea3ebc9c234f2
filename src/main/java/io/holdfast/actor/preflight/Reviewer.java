package io.holdfast.actor.preflight;

import io.holdfast.actor.preflight.FieldDiff.FieldChange;
import io.holdfast.actor.preflight.Review.Caution;
import io.holdfast.actor.preflight.Review.Observed;
import io.holdfast.actor.preflight.Trial.RoundTrips;
import io.holdfast.overview.StoredEntry;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Type;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Repr;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Decides what the trial of a value shows, and which of that is wrong or doubtful. Python's kit has the same rule in
 * {@code kit/reviews.py}; {@code ChangeReportTest} holds both to the same cases.
 */
@ApiStatus.Internal
public final class Reviewer {
  /** Under this name, a Python call with arguments by name has those by position. */
  private static final Value POSITIONAL = Value.of("*args");
  private static final int LONGEST_FAILURE = 300;

  private final ClassSchema next; // null if the class has none
  private final List<ClassSchema> others;
  private final boolean hasRun;

  /** Takes the schema of the class, and those that the type has had, the running one last. */
  public Reviewer(Optional<ClassSchema> schema, List<ClassSchema> known) {
    next = schema.orElse(null);
    others = known.stream().filter(each -> !each.isOutline() && !isOwn(each)).toList();
    hasRun = known.stream().anyMatch(this::isOwn);
  }

  private boolean isOwn(ClassSchema known) {
    return next != null && (known.equals(next) || known.entries().isEmpty() && known.isCompletedBy(next));
  }

  public Review ofState(String actor, long version, Value state, Trial trial) {
    return new Review("state", "", actor, version, trial.version(), trial.objections(),
        new StoredValue("", version, state, trial).observe());
  }

  public Review ofEntry(String actor, String name, StoredEntry entry, Trial trial) {
    return new Review("entry", name, actor + " " + name + "[" + Review.shown(entry.key()) + "]", entry.version(),
        trial.version(), trial.objections(), new StoredValue(name, entry.version(), entry.value(), trial).observe(),
        ofRename(name, entry.version()));
  }

  /** A later version may do without some entries. If it has new ones in their place, it may expect their content. */
  private Optional<Caution> ofRename(String name, long version) {
    if (next == null || version >= next.version() || next.entries().containsKey(name)) {
      return Optional.empty();
    }
    return next.entries().keySet().stream().filter(added -> others.stream()
        .noneMatch(old -> old.version() == version && old.entries().containsKey(added))).sorted().findFirst()
        .map(added -> new Caution(name, next.version(), "the class no longer declares the entries '" + name
            + "', and they do not move to '" + added + "'; entries cannot be renamed, so keep their name"));
  }

  /** Returns a field in which the upgrade has changed a number. The name is that of the entries, or empty. */
  Optional<String> changedAmount(String name, long version, Value stored, Trial trial) {
    return trial.read().filter(read -> trial.upgraded()).flatMap(read ->
        Amounts.changedBy(FieldDiff.between(stored, read, new StoredValue(name, version, stored, trial).top)));
  }

  /** Whether the operation has come with the class's version, so that no call of it can have an earlier unit. */
  boolean isNew(String operation) {
    if (next == null || next.call(operation) == null) {
      return false;
    }
    List<ClassSchema> earlier = others.stream().filter(each -> each.version() < next.version()).toList();
    return !earlier.isEmpty() && earlier.stream().flatMap(each -> each.operations().keySet().stream())
        .noneMatch(name -> next.call(name) == next.call(operation));
  }

  boolean passesAmounts(String name, Value args, Optional<List<String>> names) {
    Stream<Double> ofDeclared = next == null || next.call(name) == null ? Stream.empty()
        : Amounts.in(named(topOfCall(name), args, names), topOfCall(name));
    return Stream.concat(Amounts.in(args, FieldPlace.top(name, null, List.of())), ofDeclared).findAny().isPresent();
  }

  /** The arguments of a call pass through no upgrade, so only their meaning can change. */
  List<Observed> ofCall(String name, Value args, Optional<List<String>> names) {
    if (next == null || next.call(name) == null) {
      return List.of();
    }
    FieldPlace top = topOfCall(name);
    return Stream.concat(reusedName(name, top), meanings(named(top, args, names), top))
        .map(each -> observed(each, each.effect(), 0, Severity.WARNING, 0)).toList();
  }

  private FieldPlace topOfCall(String name) {
    return FieldPlace.top(name, next.call(name).parameters(), others.stream().map(each -> each.call(name))
        .filter(Objects::nonNull).<Type>map(CallSchema::parameters).toList());
  }

  private DictValue named(FieldPlace top, Value args, Optional<List<String>> names) {
    List<Type> earlier = top.others();
    Fields own = top.type().fields();
    Iterator<? extends Value> written = names.isPresent() ? names.get().stream().map(Value::of).iterator()
        : (hasRun || earlier.isEmpty() ? own : earlier.get(earlier.size() - 1).fields()).names().iterator();
    Map<Value, Value> named = new LinkedHashMap<>(args instanceof DictValue dict ? dict.entries() : Map.of());
    positional(args).stream().takeWhile(each -> written.hasNext()).forEach(each -> named.put(written.next(), each));
    return new DictValue(named);
  }

  static List<Value> positional(Value args) {
    return (args instanceof DictValue named ? named.entries().get(POSITIONAL) : args) instanceof ListValue list
        ? list.items() : List.of();
  }

  private Stream<FieldChange> reusedName(String name, FieldPlace top) {
    return hasRun || others.isEmpty() ? Stream.empty() : Stream.of(others.get(others.size() - 1))
        .flatMap(last -> Stream.concat(last.operations().entrySet().stream(), last.tasks().entrySet().stream()))
        .filter(each -> each.getValue().formerly().contains(name)).map(Map.Entry::getKey)
        .filter(meant -> next.call(meant) != null && next.call(meant) != next.call(name))
        .map(meant -> new FieldChange(top, Effect.NAME_REUSED, Value.of(meant), Value.of(name)));
  }

  /** Once the class has run, a constant may be stored in its new meaning. */
  private Stream<FieldChange> meanings(Value stored, FieldPlace top) {
    return FieldDiff.ofMeaning(stored, top).stream()
        .filter(each -> !hasRun || each.effect() != Effect.NAME_REUSED || each.before() instanceof DictValue);
  }

  private static Observed observed(FieldChange change, Effect effect, long backTo, Severity severity, int resetAfter) {
    return new Observed(change.place().path().isEmpty() ? "state" : change.place().path(), effect, backTo, severity,
        Stream.of(change.before(), change.after()).filter(Objects::nonNull).map(Review::shown).toList(), resetAfter);
  }

  /** A state, whose name is empty, or an entry. */
  private final class StoredValue {
    private final String name;
    private final long version;
    private final Value stored;
    private final Trial trial;
    private final FieldPlace top;
    private final List<Observed> found = new ArrayList<>();

    StoredValue(String name, long version, Value stored, Trial trial) {
      this.name = name;
      this.version = version;
      this.stored = stored;
      this.trial = trial;
      top = FieldPlace.top(name, next == null ? null : typeIn(next),
          others.stream().map(this::typeIn).filter(Objects::nonNull).toList());
    }

    private Type typeIn(ClassSchema schema) {
      return name.isEmpty() ? schema.state() : schema.entries().get(name);
    }

    private Optional<ClassSchema> schemaOf(long wanted) {
      return others.stream().filter(each -> each.version() == wanted && typeIn(each) != null)
          .reduce((earlier, later) -> later);
    }

    private FieldPlace topOf(long wanted) {
      return FieldPlace.top(name, schemaOf(wanted).map(this::typeIn).orElse(null), List.of());
    }

    List<Observed> observe() {
      if (trial.read().isEmpty()) {
        return found;
      }
      Optional<List<FieldChange>> unrestored = trial.back().filter(back -> back.version() == version)
          .flatMap(RoundTrips::stored).filter(back -> trial.upgraded()).map(this::unrestoredIn);
      List<FieldChange> changes = new ArrayList<>(FieldDiff.between(stored, trial.read().get(), top));
      if (!top.others().isEmpty()) {
        meanings(stored, top).forEach(each -> addMeaning(each, changes));
      }
      List<Collection<FieldChange>> probes = trial.probes().stream()
          .filter(each -> schemaOf(version).filter(old -> old.readsAsStored(name)).isEmpty())
          .map(each -> FieldDiff.between(stored, each, top)).toList();
      for (FieldChange change : changes) {
        if (change.effect() == Effect.CHANGED && !probes.isEmpty() && probes.stream().allMatch(probe -> probe.stream()
            .anyMatch(each -> each.isAt(change) && change.after().equals(each.after())))) {
          found.add(observed(change, Effect.CONVERTED_AGAIN, 0, Severity.WARNING, 0));
        } else {
          addChange(change, unrestored.filter(all -> all.stream()
              .noneMatch(each -> each.place().overlaps(change.place()))).isPresent());
        }
      }
      if (version < trial.version() && !trial.upgraded()) {
        found.add(new Observed(name, Effect.NO_UPGRADE, 0, Severity.WARNING, List.of(Review.shown(stored)), 0));
      }
      trial.back().ifPresent(back -> addDowngrade(back, unrestored));
      return found;
    }

    private List<FieldChange> unrestoredIn(Value downgraded) {
      return FieldDiff.ofRoundTrip(stored, downgraded, topOf(version)).stream()
          .filter(each -> each.effect() == Effect.CHANGED
              || each.effect().loses() && !(each.after() == null && each.place().isDefault(each.before()))).toList();
    }

    /** An upgrade may have dealt with it. */
    private void addMeaning(FieldChange meaning, List<FieldChange> changes) {
      if (meaning.effect() == Effect.NEW_DEFAULT) {
        if (changes.removeIf(each -> each.isAt(meaning) && each.before() == null
            && meaning.after().equals(each.after()))) {
          found.add(observed(meaning, meaning.effect(), 0, Severity.WARNING, 0));
        }
      } else if (meaning.effect() == Effect.NAME_REUSED && changes.stream().noneMatch(meaning::isAt)) {
        boolean isLost = !trial.upgraded() && meaning.before() instanceof DictValue meant
            && changes.stream().noneMatch(each -> each.after() != null && meant.entries().containsValue(each.after()));
        found.add(observed(meaning, meaning.effect(), 0, isLost ? Severity.LOSS : Severity.WARNING, 0));
      }
    }

    /** Without an upgrade, the reader itself objects to a loss. */
    private void addChange(FieldChange change, boolean isRestored) {
      boolean mayLose = trial.upgraded() && !isRestored;
      Effect effect = change.effect();
      found.add(observed(change, isRestored && effect.loses() ? Effect.REPLACED : effect, 0,
          mayLose && effect.loses() && change.before().truth() ? Severity.WARNING : Severity.NOTE,
          mayLose ? resetAfter(change) : 0));
    }

    private int resetAfter(FieldChange change) {
      return change.effect() != Effect.CHANGED ? 0 : change.place().isDefault(change.after()) || !change.after().truth()
          ? (change.before().truth() || change.after().truth() ? 1 : 0) : 2;
    }

    private void addDowngrade(RoundTrips back, Optional<List<FieldChange>> unrestored) {
      if (back.failure().isPresent()) {
        found.add(new Observed(name.isEmpty() ? "state" : name, Effect.FAILS, back.version(), Severity.WARNING,
            List.of(Repr.of(Value.of(back.failure().get()), LONGEST_FAILURE)), 0));
        return;
      }
      if (unrestored.isPresent()) {
        unrestored.get().forEach(each -> found.add(observed(each, each.effect(), back.version(), Severity.WARNING, 0)));
      } else { // a downgrade may lose detail, and what the earlier version does not have
        FieldPlace place = FieldPlace.top(name, top.type(), List.of(topOf(back.version()).type()));
        for (FieldChange each : FieldDiff.ofRoundTrip(trial.read().get(), back.values().get(0), place)) {
          boolean hasRoom = !each.place().others().isEmpty();
          found.add(observed(each, each.effect(), back.version(),
              hasRoom && each.effect().loses() ? Severity.WARNING : Severity.NOTE, hasRoom ? resetAfter(each) : 0));
        }
      }
      if (back.values().size() > 1) {
        drifts(back.values().get(0), back.values().get(1), back.values().get(2))
            .forEach(each -> found.add(observed(each, Effect.DRIFTS, back.version(), Severity.LOSS, 0)));
      }
    }

    private Collection<FieldChange> drifts(Value once, Value twice, Value repeated) {
      if (Drift.in(once, twice, repeated).isEmpty()) {
        return List.of();
      }
      Map<String, FieldChange> byPath = new LinkedHashMap<>();
      FieldDiff.ofRoundTrip(once, twice, top).forEach(each -> byPath.putIfAbsent(each.place().path(), each));
      FieldDiff.between(once, repeated, top).forEach(random -> byPath.remove(random.place().path()));
      return byPath.isEmpty() ? List.of(new FieldChange(top, Effect.DRIFTS, once, twice)) : byPath.values();
    }
  }
}
