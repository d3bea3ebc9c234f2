package io.holdfast.types.collection;

import io.holdfast.types.state.BuiltInObject;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * A list, dict or set: either an object of its own, or a value inside another object that is opened for one operation.
 * Facts of an opened value do not go to a journal; the caller that opened it collects them.
 */
abstract class Nestable<F> extends BuiltInObject<F> {
  private List<Object> nested; // the facts made while it stands inside another object; null for one of its own

  /** Marks it as a value inside another object. */
  final void nest() {
    nested = new ArrayList<>(1);
  }

  final boolean isNested() {
    return nested != null;
  }

  /** Returns its state as a value. */
  abstract Value value();

  /** Returns the facts that its operations made. */
  final List<Object> facts() {
    return nested;
  }

  /** Applies a fact of its type. */
  @SuppressWarnings("unchecked") // whoever opened it gives it facts of its own kind only
  final void applyAny(Object fact) {
    apply((F) fact);
  }

  /** Commits a fact, or collects it if this is a value inside another object. */
  final void decide(F fact) {
    if (nested == null) {
      commit(fact);
    } else {
      nested.add(fact);
      apply(fact);
    }
  }
}
