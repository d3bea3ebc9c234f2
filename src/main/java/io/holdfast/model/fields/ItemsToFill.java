package io.holdfast.model.fields;

import io.holdfast.model.fields.ObjectLayout.Slot;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The items that were read for one collection or map.
 *
 * @param subclass null unless the container is of a user's subclass, whose overrides must not see the items again
 * @param items of a map: a key, its value, and so on
 * @param fields those of the subclass, which its hooks may change
 * @param isFrozen whether the container is immutable, and has the items already
 */
record ItemsToFill(Object container, ObjectLayout subclass, List<Object> items, List<String> path,
    Map<Slot, Object> fields, boolean isFrozen) {

  ItemsToFill(Object container, ObjectLayout subclass, List<Object> items, List<String> path) {
    this(container, subclass, items, path, Map.of(), false);
  }

  ItemsToFill with(Map<Slot, Object> values) {
    return new ItemsToFill(container, subclass, items, path, values, false);
  }

  ItemsToFill toFindIn(Object frozen) {
    return new ItemsToFill(frozen, null, items, path, fields, true);
  }

  /** For a record's constructor, which may copy the container at once. */
  void fillForNow() {
    try {
      fill();
    } catch (RuntimeException unfinishedKeys) {
      // The final attempt says so, if it fails too.
    }
  }

  void fillForGood() {
    String problem;
    try {
      problem = (isFrozen ? findsAll() : fill()) ? null : "some of them are equal, or are evicted";
    } catch (RuntimeException e) {
      problem = "adding them throws " + e.getClass().getName();
    }
    if (problem != null) {
      throw new UnfitField((path.isEmpty() ? "" : "has the collection " + String.join(".", path) + ", which ")
          + "cannot take all stored items: " + problem + "; give the collection its earlier class, order and size");
    }
  }

  private boolean findsAll() {
    int step = container instanceof Map ? 2 : 1;
    Collection<?> keys = container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
    for (int i = 0; keys instanceof Set && i < items.size(); i += step) {
      if (!keys.contains(items.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether it has all items afterwards. */
  @SuppressWarnings("unchecked") // the items were read as its declared types
  private boolean fill() {
    boolean isMap = container instanceof Map;
    if (subclass != null) {
      subclass.callBase(container, "clear", void.class);
      for (int i = 0; i < items.size(); i++) {
        if (isMap) {
          subclass.callBase(container, "put", Object.class, items.get(i), items.get(++i));
        } else {
          subclass.callBase(container, "add", boolean.class, items.get(i));
        }
      }
      fields.forEach((slot, value) -> slot.set(container, value));
      return (Integer) subclass.callBase(container, "size", int.class) == items.size() / (isMap ? 2 : 1);
    } else if (isMap) {
      Map<Object, Object> map = (Map<Object, Object>) container;
      map.clear();
      for (int i = 0; i < items.size(); i += 2) {
        map.put(items.get(i), items.get(i + 1));
      }
      return map.size() == items.size() / 2;
    }
    Collection<Object> all = (Collection<Object>) container;
    all.clear();
    all.addAll(items);
    return all.size() == items.size();
  }
}
