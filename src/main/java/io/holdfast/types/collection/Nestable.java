package io.holdfast.types.collection;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.value.Lookalikes;
import io.holdfast.value.Repr;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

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
  final void refuseLookalike(Value value) {
    if (value != null && !isCompared()) {
      throw new Failed(Lookalikes.REFUSAL, "the host cannot tell whether "
          + Repr.of(Lookalikes.likeness(value), DictObject.MAX_QUOTED) + " equals a value with other data here: that "
          + "depends on a Python class. Use one form for both, such as an enum's value or a time in UTC, or make the "
          + "call outside of a batch with holdfast.Manager(instances=True)");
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
