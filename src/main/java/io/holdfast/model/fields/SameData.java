package io.holdfast.model.fields;

import io.holdfast.model.binding.checks.DeepComparison;
import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.FieldLayout.OfArray;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.IntStream;

/** Compares a constant with its stored copy, by what a state would hold of them. It runs no code of the user. */
final class SameData extends DeepComparison {
  /** Matching the items of two large sets in different orders would take too long. */
  private static final int MOST_STEPS = 1_000_000;

  private final FieldLayouts layouts;
  private final SameData whole; // this, unless this is a trial
  private int steps;

  private SameData(SameData outer, FieldLayouts layouts) {
    super(outer);
    this.layouts = layouts;
    whole = outer == null ? this : outer.whole;
  }

  static boolean in(Object one, Object other, FieldLayouts layouts) {
    try {
      return new SameData(null, layouts).same(one, other);
    } catch (RuntimeException | StackOverflowError unfinishedOrTooDeep) {
      return false;
    }
  }

  private boolean same(Object one, Object other) {
    if (one == other || one == null || other == null || ++whole.steps > MOST_STEPS) {
      return one == other;
    }
    FieldLayout layout = layouts.of(one.getClass());
    if (!layout.name().equals(layouts.of(other.getClass()).name())) {
      return false;
    } else if (layout instanceof Scalar scalar) {
      return one.equals(other) || scalar.write().apply(one).equals(scalar.write().apply(other));
    }
    return !isNew(one, other) || sameParts(one, other, layout);
  }

  private boolean sameParts(Object one, Object other, FieldLayout layout) {
    if (layout instanceof Holding holding) {
      return same(holding.part().apply(one), holding.part().apply(other));
    } else if (layout instanceof OfArray) {
      return Array.getLength(one) == Array.getLength(other) && IntStream.range(0, Array.getLength(one))
          .allMatch(place -> same(Array.get(one, place), Array.get(other, place)));
    } else if (layout instanceof Items || layout instanceof ObjectLayout table && table.tableKind.isRebuilt()
        && (one instanceof Set || one instanceof Map)) {
      return sameItems(one, itemsOf(one), itemsOf(other));
    } else if (layout instanceof ObjectLayout own) {
      return own.slots.stream().allMatch(slot -> sameField(slot, one, other))
          && (own.base == null || sameItems(one, own.items(one), own.items(other)));
    }
    return layout instanceof Given given && given.isFunction() ? one.getClass() == other.getClass() : one.equals(other);
  }

  private boolean sameField(Slot slot, Object one, Object other) {
    Object value = slot.get(one);
    boolean isDependency = value != null && !StoredAddresses.include(value)
        && layouts.of(value.getClass()) instanceof Given given && !given.isFunction();
    return !slot.isStored || isDependency || same(value, slot.get(other));
  }

  private static Iterator<?> itemsOf(Object container) {
    return (container instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) container).iterator();
  }

  /** The order of a hash table differs between JVMs. */
  private boolean sameItems(Object container, Iterator<?> ones, Iterator<?> others) {
    boolean isMap = container instanceof Map;
    boolean isOrdered = !isMap && !(container instanceof Set) || container instanceof LinkedHashMap
        || container instanceof LinkedHashSet || container instanceof SortedMap || container instanceof SortedSet;
    List<Object> was = partsOf(ones, isMap);
    List<Object> is = partsOf(others, isMap);
    return isOrdered ? pairInOrder(was, is, this::same)
        : was.size() == is.size() && pairInAnyOrder(was.toArray(), is.toArray(), item -> null, this::tries) < 0;
  }

  private boolean tries(Object one, Object other) {
    SameData trial = new SameData(this, layouts);
    boolean isSame = trial.same(one, other);
    if (isSame) {
      accept(trial);
    }
    return isSame;
  }

  private static List<Object> partsOf(Iterator<?> items, boolean areEntries) {
    List<Object> parts = new ArrayList<>();
    items.forEachRemaining(item -> parts.add(
        areEntries && item instanceof Map.Entry<?, ?> entry ? new Object[] {entry.getKey(), entry.getValue()} : item));
    return parts;
  }
}
