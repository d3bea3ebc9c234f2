package io.holdfast.types.collection;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Caller;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.value.InstanceClasses;
import io.holdfast.value.Lookalikes;
import io.holdfast.value.Repr;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A list, dict or set: either an object of its own, or a value inside another object that is opened for one operation.
 * Facts of an opened value do not go to a journal; the caller that opened it collects them.
 */
abstract class Nestable<F> extends BuiltInObject<F> {
  /** The holder of a call whose client has compared its arguments with the contents, by their own classes. */
  private static final String COMPARED = "$compared";

  private List<F> nested; // the facts made while it stands inside another object; null for one of its own

  /** Marks it as a value inside another object. */
  final void nest() {
    nested = new ArrayList<>(1);
  }

  final boolean isNested() {
    return nested != null;
  }

  /** Whether the client knows that the data give Python's answer to the running call. */
  final boolean isCompared() {
    return nested == null && caller().holder().equals(COMPARED);
  }

  /** Refuses the call because this value has a {@link Lookalikes lookalike}. Does nothing for null. */
  private void refuseLookalike(Value value) {
    if (value != null && !isCompared()) {
      throw new Failed(Lookalikes.REFUSAL, "the host cannot tell whether "
          + Repr.of(Lookalikes.likeness(value), DictObject.MAX_QUOTED) + " equals a value with other data here: that "
          + "depends on a Python class. Use one form for both, such as an enum's value or a time in UTC, or make the "
          + "call outside of a batch with holdfast.Manager(instances=True)");
    }
  }

  /** Refuses the call unless the table's data say whether it has these keys. */
  final void requireComparable(OrderedEntries entries, Collection<Value> keys) {
    refuseLookalike(entries.withLookalike(keys));
    refuseClasses(entries.classesThatMayEqual(keys));
  }

  /** The same for one key that the table does not have. */
  final void requireAbsent(OrderedEntries entries, Value key) {
    refuseLookalike(entries.hasLookalikeOf(key) ? key : null);
    refuseClasses(entries.classesThatMayEqual(List.of(key)));
  }

  /** The same for values that differ in their data from the sought one, or equal it. */
  final void requireComparable(List<Value> stored, Value sought) {
    refuseLookalike(Lookalikes.firstIn(stored, sought));
    if (asksAboutClasses()) {
      refuseClasses(InstanceClasses.thatMayEqual(stored, sought));
    }
  }

  /** Other clients could do nothing about such a refusal, so the data decide for them. */
  private boolean asksAboutClasses() {
    return nested == null && Caller.comparesInstances(caller().session()) && !isCompared();
  }

  /** The client repeats its call if it finds that these classes, the further arguments, compare as the host does. */
  private void refuseClasses(Set<String> classes) {
    if (!classes.isEmpty() && asksAboutClasses()) {
      String why = "the host cannot tell whether an instance of " + classes.iterator().next() + " equals the value "
          + "that you seek. Make the call outside of a pipeline or batch, or store plain values";
      throw new Failed(Lookalikes.REFUSAL, why, Stream.concat(Stream.of(why), classes.stream()).toList(), "");
    }
  }

  /** Returns its state as a value. */
  abstract Value value();

  /** Returns the facts that its operations made. */
  final List<F> facts() {
    return nested;
  }

  /** Passes on the keys and values that the fact brings into the state. */
  abstract void addedBy(F fact, Consumer<Value> each);

  /** The same for all its {@link #facts}. */
  final void added(Consumer<Value> each) {
    nested.forEach(fact -> addedBy(fact, each));
  }

  /** Checks a fact before it is decided. That of a nested value is checked by the object that contains it. */
  final void admit(F fact) {
    if (nested == null) {
      addedBy(fact, this::admitted);
    }
  }

  /** Applies a fact of its type. */
  @SuppressWarnings("unchecked") // whoever opened it gives it facts of its own kind only
  final void applyAny(Object fact) {
    apply((F) fact);
  }

  /** Commits a fact, or collects it if this is a value inside another object. */
  final void decide(F fact) {
    admit(fact);
    if (nested == null) {
      commit(fact);
    } else {
      nested.add(fact);
      apply(fact);
    }
  }
}
