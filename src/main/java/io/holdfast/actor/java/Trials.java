package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.java.Downgrader.Trip;
import io.holdfast.actor.preflight.Severity;
import io.holdfast.actor.preflight.Trial;
import io.holdfast.actor.preflight.Trial.Objection;
import io.holdfast.actor.preflight.Trial.RoundTrips;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Warnings;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Tries the conversions of an instance on stored values, with or without a host.
 *
 * @param type null for the entries of a key; so is the actor
 * @param wanted the version that a migration would store
 */
@ApiStatus.Internal
public record Trials(JavaActorClass type, Actor<?> actor, List<ClassSchema> known, long wanted) {

  /** Turns the warnings of a read, or its failure, into objections. */
  static List<Objection> objectionsTo(Runnable read) {
    try {
      return Warnings.during(read).stream().map(risk -> new Objection(Severity.LOSS, risk)).toList();
    } catch (Exception | AssertionError | LinkageError | StackOverflowError declined) { // of the user's class, too
      return List.of(Objection.toFailure(declined));
    }
  }

  Trial ofState(StateSet stored, SortedParts sorted) {
    return new StateTrial(stored, sorted).run();
  }

  Trial ofEntry(String name, long version, Value value) {
    EntryForm form = ActorAccess.entriesOf(actor).get(name);
    return form == null ? Trial.of(List.of(Objection.toUndeclared(name, version < type.state.version())))
        : new EntryTrial(form, version, value).run();
  }

  /** The same for a key, whose class has this version and these entries. */
  public static Trial ofEntry(Map<String, EntryForm> declared, long own, String name, long version, Value value) {
    return !declared.containsKey(name) ? Trial.of(List.of(Objection.toUndeclaredByKey(name)))
        : new Trials(null, null, List.of(), own).new EntryTrial(declared.get(name), version, value).run();
  }

  private abstract class ValueTrial {
    final long its;
    final long own = type == null ? wanted : type.state.version();
    private final boolean hasUpgrade;

    ValueTrial(long its, boolean hasUpgrade) {
      this.its = its;
      this.hasUpgrade = hasUpgrade;
    }

    /** Returns a new object each time, because a downgrade may change its argument. */
    abstract Object read();

    abstract Object upgradeAs(long version);

    abstract Value write(Object object);

    abstract Trip<?> trip(long version, Object object);

    Trial run() {
      List<Value> read = new ArrayList<>(1);
      List<Objection> objections = objectionsTo(() -> read.add(write(read())));
      if (read.isEmpty()) {
        return Trial.of(objections);
      }
      boolean upgraded = hasUpgrade && its < own;
      List<Value> probes = new ArrayList<>();
      if (upgraded && its > 1) { // an upgrade that refuses a version heeds it
        objectionsTo(() -> probes.addAll(List.of(write(upgradeAs(its - 1)), write(upgradeAs(own)))));
      }
      long earlier = wanted < own ? wanted : LongStream.concat(LongStream.of(its),
          known.stream().mapToLong(ClassSchema::version)).filter(version -> version < own).max().orElse(0);
      return new Trial(objections, own, Optional.of(read.get(0)), upgraded, probes,
          earlier > 0 && actor instanceof Downgrade<?> ? Optional.of(back(earlier, read.get(0))) : Optional.empty());
    }

    private RoundTrips back(long version, Value original) {
      List<Value> all = new ArrayList<>();
      Optional<String> failure = objectionsTo(() -> {
        Trip<?> first = trip(version, read());
        all.addAll(List.of(first.stored(), write(first.back())));
        if (!all.get(1).equals(original)) {
          all.addAll(List.of(write(trip(version, first.back()).back()), write(trip(version, read()).back())));
        }
      }).stream().filter(each -> each.severity() == Severity.STUCK).map(Objection::reason).findAny();
      return failure.isPresent() ? new RoundTrips(version, Optional.empty(), List.of(), failure)
          : new RoundTrips(version, Optional.of(all.get(0)), all.subList(1, all.size()), failure);
    }
  }

  private final class StateTrial extends ValueTrial {
    private final DictValue parts;
    private final SortedParts sorted;

    StateTrial(StateSet stored, SortedParts sorted) {
      super(stored.version(), true);
      this.sorted = sorted;
      parts = stored.state();
    }

    @Override
    Object read() {
      return type.readRecord(actor, new StateSet(its, parts), sorted, known);
    }

    @Override
    Object upgradeAs(long version) {
      Object[] state = new Object[1];
      type.state.read(its, parts, sorted, known, (real, old) -> ActorAccess.upgradeOf(actor).convert(version, old),
          read -> state[0] = read);
      return state[0];
    }

    @Override
    Value write(Object state) {
      Map<Value, Value> all = new LinkedHashMap<>(type.state.write(() -> state).parts().entries());
      unknown().forEach(all::putIfAbsent);
      return new DictValue(all);
    }

    @Override
    Trip<?> trip(long version, Object state) {
      return Downgrader.tripOfState(version, actor, type, known, state, unknown());
    }

    private Map<Value, Value> unknown() {
      return its == own ? type.state.unknownComponents(parts, known) : Map.of();
    }
  }

  private final class EntryTrial extends ValueTrial {
    private final EntryForm form;
    private final Value stored;
    private final Warnings warnings = type == null ? new Warnings() : type.warnings();

    EntryTrial(EntryForm form, long version, Value stored) {
      super(version, form.upgrade() != null);
      this.form = form;
      this.stored = stored;
    }

    @Override
    Object read() {
      return form.read(its, stored, own, warnings, known);
    }

    @Override
    Object upgradeAs(long version) {
      return form.read(version, stored, version + 1, warnings, known);
    }

    @Override
    Value write(Object value) {
      return form.values().toValue(value);
    }

    @Override
    Trip<?> trip(long version, Object value) {
      return Downgrader.tripOfEntry(version, form, type.state, known, value);
    }
  }
}
