package io.holdfast.model.fields;

import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.FieldLayout.OfArray;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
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
final class SameData {
  /** Matching the items of two large sets in different orders would take too long. */
  private static final int MOST_STEPS = 1_000_000;

  private final FieldLayouts layouts;
  private final Map<Object, Object> begun = new IdentityHashMap<>(); // a ring counts as the same when it closes
  private int steps;

  private SameData(FieldLayouts layouts) {
    this.layouts = layouts;
  }

  static boolean in(Object one, Object other, FieldLayouts layouts) {
    try {
      return new SameData(layouts).same(one, other);
    } catch (RuntimeException | StackOverflowError unfinishedOrTooDeep) {
      return false;
    }
  }

  private boolean same(Object one, Object other) {
    if (one == other || one == null || other == null || ++steps > MOST_STEPS) {
      return one == other;
    }
    FieldLayout layout = layouts.of(one.getClass());
    if (!layout.name().equals(layouts.of(other.getClass()).name())) {
      return false;
    } else if (layout instanceof Scalar scalar) {
      return one.equals(other) || scalar.write().apply(one).equals(scalar.write().apply(other));
    } else if (begun.put(one, other) == other) {
      return true;
    }
    boolean isSame = sameParts(one, other, layout);
    if (!isSame) {
      begun.remove(one);
    }
    return isSame;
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
    List<Object> left = new ArrayList<>();
    others.forEachRemaining(item -> left.add(partsOf(item, isMap)));
    int matched = 0;
    while (ones.hasNext()) {
      Object item = partsOf(ones.next(), isMap);
      int end = isOrdered ? Math.min(matched + 1, left.size()) : left.size();
      int place = IntStream.range(matched, end).filter(each -> same(item, left.get(each))).findFirst().orElse(-1);
      if (place < 0) {
        return false;
      }
      left.set(place, left.get(matched++));
    }
    return matched == left.size();
  }

  private static Object partsOf(Object item, boolean isEntry) {
    return isEntry ? new Object[] {((Map.Entry<?, ?>) item).getKey(), ((Map.Entry<?, ?>) item).getValue()} : item;
  }
}
