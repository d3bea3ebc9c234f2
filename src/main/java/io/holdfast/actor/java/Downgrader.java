package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.preflight.Drift;
import io.holdfast.actor.scope.KeptComponents;
import io.holdfast.actor.state.StateMending;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.schema.ClassSchema;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Converts what an instance stores to an earlier version. The class serves until it is rolled back, so each result is
 * also read back. A conversion that fails throws {@code Unavailable}, because the earlier class may run the call.
 */
final class Downgrader {
  private static final ClassValue<StateModel> OF_RECORD = new PerClass<>(record -> StateModel.ofActor(record, record));

  /**
   * A value after a downgrade, and after the upgrade of that.
   *
   * @param result what the caller stores
   * @param back the object that the class then reads
   */
  record Trip<T>(T result, Value stored, Object back) {
  }

  final long version;
  private final Actor<?> actor;
  private final JavaActorClass type;
  private final StateModel form;
  private final ActorSite home;
  private boolean hasDrifted;

  private Downgrader(long version, Actor<?> actor, JavaActorClass type, ActorSite home) {
    this.version = version;
    this.actor = actor;
    this.type = type;
    form = type.state;
    this.home = home;
  }

  /** Returns null if the instance stores its own version now. */
  static Downgrader of(Actor<?> actor, JavaActorClass type, ActorSite home) {
    long version = home.classes().storedVersion(home.actorClass().name());
    return version > 0 && home.classes().admitted(home.actorClass()).succeeded() ? to(version, actor, type, home)
        : null;
  }

  /** Returns null if the instance has no downgrade to that version. */
  static Downgrader to(long version, Actor<?> actor, JavaActorClass type, ActorSite home) {
    return actor instanceof Downgrade<?> && version < type.state.version() ? new Downgrader(version, actor, type, home)
        : null;
  }

  /** Throws an {@link IllegalArgumentException} for a downgrade that would be ignored, or would fail a rollback. */
  static void requireComplete(StateModel form, Collection<EntryForm> entries) {
    String type = form.type().getName();
    boolean downgrades = Downgrade.class.isAssignableFrom(form.type());
    if (downgrades && form.version() == 1) {
      throw new IllegalArgumentException("the Downgrade of " + type + " never runs, because the class has version 1; "
          + "mark it @StateVersion(2)");
    }
    for (EntryForm each : entries) {
      if (downgrades ? each.upgrade() != null && each.downgrade() == null : each.downgrade() != null) {
        throw new IllegalArgumentException("the entries '" + each.name() + "' of " + type + (downgrades
            ? " have upgradeWith(), so its Downgrade could not convert them; add downgradeWith()"
            : " have a downgradeWith() that never runs; let the class implement Downgrade"));
      }
    }
  }

  /** Converts a state, and keeps those components of {@code whole} that the class does not know. */
  KeptComponents state(Written own, KeptComponents whole) {
    Map<Value, Value> unknown = new LinkedHashMap<>(whole.state().state().entries());
    unknown.keySet().removeAll(own.parts().entries().keySet());
    return convert("the state", own.state(), state -> {
      Trip<KeptComponents> trip = tripOfState(version, actor, type, home.knownSchemas(), state, unknown);
      StateMending.requireStorable(home, trip.result.state());
      return trip;
    }, state -> form.write(() -> state).parts());
  }

  @SuppressWarnings("unchecked") // with another record than its state, it throws a ClassCastException
  static Trip<KeptComponents> tripOfState(long version, Actor<?> actor, JavaActorClass type, List<ClassSchema> known,
      Object state, Map<Value, Value> unknown) {
    DictValue before = (DictValue) type.state.partsOf(state); // now, because a downgrade may change its argument
    Object earlier = ((Downgrade<Record>) actor).downgrade(version, (Record) state);
    Written record = earlier instanceof Record ? OF_RECORD.get(earlier.getClass()).write(() -> earlier) : null;
    DictValue parts = record != null ? record.parts() : partsOf(earlier);
    type.unchanged().requireKept(type.state.version(), before, version, () -> parts);
    Map<Value, Value> all = new LinkedHashMap<>(parts.entries());
    unknown.forEach(all::putIfAbsent);
    StateSet stored = new StateSet(version, new DictValue(all));
    SortedParts sorted = record == null ? SortedParts.NONE : record.sorted();
    try {
      Object back = type.readRecord(actor, stored, sorted, known);
      return new Trip<>(new KeptComponents(stored, sorted), stored.state(), back);
    } catch (Unavailable unfit) {
      throw new IllegalStateException("upgrade() cannot read what downgrade() has returned: "
          + unfit.getMessage().replace("the kept state", "a state"), unfit);
    }
  }

  /** Returns the stored form of what a downgrade has returned. */
  static DictValue partsOf(Object earlier) {
    if ((earlier instanceof Record ? OF_RECORD.get(earlier.getClass()).partsOf(earlier)
        : StateModel.toValue(earlier)) instanceof DictValue parts) {
      return parts;
    }
    throw new IllegalStateException("downgrade() must return a record or a Map");
  }

  Value entry(EntryForm entries, Object value) {
    return convert("a value in '" + entries.name() + "'", value,
        given -> tripOfEntry(version, entries, form, home.knownSchemas(), given), entries.values()::toValue);
  }

  static Trip<Value> tripOfEntry(long version, EntryForm entries, StateModel form, List<ClassSchema> known,
      Object value) {
    Value stored = entries.downgraded(version, value);
    return new Trip<>(stored, stored, entries.read(version, stored, form.version(), form.warnings(), known));
  }

  private <T> T convert(String what, Object value, Function<Object, Trip<T>> trip, Function<Object, Value> write) {
    try {
      Trip<T> first = trip.apply(value);
      Value once = write.apply(first.back); // now, because a downgrade may change its argument
      Trip<T> second = trip.apply(first.back);
      if (!second.stored.equals(first.stored)) {
        Drift.in(once, write.apply(second.back), write.apply(trip.apply(value).back)).ifPresent(part -> {
          hasDrifted = true;
          throw new IllegalStateException("the downgrade does not undo the upgrade: each round trip changes "
              + HoldfastException.shortened(part));
        });
      }
      return first.result;
    } catch (RuntimeException | Error e) {
      throw failure(what, e);
    }
  }

  /** Whether it has failed because of a {@link Drift}. */
  boolean hasDrifted() {
    return hasDrifted;
  }

  private Unavailable failure(String what, Throwable why) {
    return new Unavailable(form.type().getName() + " cannot downgrade " + what + " of '" + home.name() + "' to version "
        + version + " (" + why + "); correct the downgrade, or let the type store its own version with 'holdfast "
        + "migrate " + home.actorClass().name() + "/'");
  }
}
