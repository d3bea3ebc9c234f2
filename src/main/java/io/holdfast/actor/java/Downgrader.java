package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.scope.KeptComponents;
import io.holdfast.actor.state.StateMending;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SortedParts;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Converts what an instance stores to an earlier version. The class serves until it is rolled back, so each result is
 * also read back. A conversion that fails throws {@code Unavailable}, because the earlier class may run the call.
 */
final class Downgrader {
  private static final ClassValue<StateModel> OF_RECORD = new ClassValue<>() {
    @Override
    protected StateModel computeValue(Class<?> record) {
      return StateModel.ofActor(record, record);
    }
  };

  final long version;
  private final Actor<?> actor;
  private final StateModel form;
  private final ActorSite home;

  private Downgrader(long version, Actor<?> actor, StateModel form, ActorSite home) {
    this.version = version;
    this.actor = actor;
    this.form = form;
    this.home = home;
  }

  /** Returns null if the instance stores its own version now. */
  static Downgrader of(Actor<?> actor, StateModel form, ActorSite home) {
    long version = actor instanceof Downgrade<?> ? home.classes().storedVersion(home.actorClass().name()) : 0;
    return version == 0 || version >= form.version() ? null : new Downgrader(version, actor, form, home);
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
  @SuppressWarnings("unchecked") // with another record than its state, it throws a ClassCastException
  KeptComponents state(Written own, KeptComponents whole) {
    try {
      Object earlier = ((Downgrade<Record>) actor).downgrade(version, (Record) own.state());
      Written record = earlier instanceof Record ? OF_RECORD.get(earlier.getClass()).write(() -> earlier) : null;
      if (!((record != null ? record.parts() : JavaValues.toValue(earlier)) instanceof DictValue parts)) {
        throw new IllegalStateException("downgrade() must return a record or a Map");
      }
      Map<Value, Value> all = new LinkedHashMap<>(parts.entries());
      whole.state().state().entries().forEach((name, part) -> {
        if (!own.parts().entries().containsKey(name)) {
          all.putIfAbsent(name, part);
        }
      });
      StateSet stored = StateMending.requireStorable(home, new StateSet(version, new DictValue(all)));
      SortedParts sorted = record == null ? SortedParts.NONE : record.sorted();
      readBack(stored, sorted);
      return new KeptComponents(stored, sorted);
    } catch (RuntimeException | Error e) {
      throw failure("the state", e);
    }
  }

  private void readBack(StateSet stored, SortedParts sorted) {
    try {
      form.read(version, stored.state(), sorted, home.knownSchemas(), ActorAccess.upgradeOf(actor), read -> { });
    } catch (Unavailable unfit) {
      throw new IllegalStateException("upgrade() cannot read what downgrade() has returned: "
          + unfit.getMessage().replace("the kept state", "a state"), unfit);
    }
  }

  Value entry(EntryForm entries, Object value) {
    try {
      Value stored = entries.downgraded(version, value);
      entries.read(version, stored, form.version(), form.strictness(), home.knownSchemas());
      return stored;
    } catch (RuntimeException | Error e) {
      throw failure("a value in '" + entries.name() + "'", e);
    }
  }

  private Unavailable failure(String what, Throwable why) {
    return new Unavailable(form.type().getName() + " cannot downgrade " + what + " of '" + home.name() + "' to version "
        + version + " (" + why + "); correct the downgrade, or let the type store its own version with 'holdfast "
        + "migrate " + home.actorClass().name() + "/'");
  }
}
