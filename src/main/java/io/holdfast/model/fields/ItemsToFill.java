package io.holdfast.model.fields;

import io.holdfast.model.fields.ObjectLayout.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * The items that were read for one collection or map of the JDK.
 *
 * @param subclass null unless the container is of a user's subclass, whose overrides must not see the items again
 * @param items of a map: a key, its value, and so on
 * @param fields those of the subclass, which its hooks may change
 */
record ItemsToFill(Object container, ObjectLayout subclass, List<Object> items, Map<Slot, Object> fields)
    implements Keyed {

  /** For a constructor that copies the container at once. The keys may lack some of their fields. */
  void fillForNow() {
    try {
      fill();
    } catch (RuntimeException unfinishedKeys) {
      // The final attempt says so, if it fails too.
    }
  }

  @Override
  public String finish() {
    String problem;
    try {
      problem = fill() ? null : "some of them are equal, or are evicted";
    } catch (RuntimeException e) {
      problem = "adding them throws " + e.getClass().getName();
    }
    if (problem != null && (subclass != null || !EqualKeys.fill(container, items))) {
      throw new UnfitField("cannot take all stored items: " + problem + "; give the collection its earlier class, "
          + "order and size");
    }
    return problem == null ? null : "has keys that are equal or have no order now, so lookups may miss them; compare "
        + "keys only by fields that are stored, or that the hook rebuilds";
  }

  @Override
  public boolean isComplete() {
    boolean isMap = container instanceof Map;
    if (!isMap && !(container instanceof Set) || !hasAll()) {
      return false; // the order of a queue cannot be checked
    }
    for (int i = 0; i < items.size(); i += isMap ? 2 : 1) {
      Object key = items.get(i);
      if (!(subclass != null ? (Boolean) subclass.callBase(container, isMap ? "containsKey" : "contains", boolean.class,
          key) : isMap ? ((Map<?, ?>) container).containsKey(key) : ((Set<?>) container).contains(key))) {
        return false;
      }
    }
    return true;
  }

  /** Whether its keys have transient fields, by which a hook may change their places. */
  boolean mayNeedHook(FieldLayouts layouts) {
    return subclass == null && !items.isEmpty() && items.get(0) != null
        && layouts.of(items.get(0).getClass()) instanceof ObjectLayout key
        && key.slots.stream().anyMatch(slot -> slot.isTransient || slot.isNamed);
  }

  /** Returns the same container with the items that it has now. */
  ItemsToFill asItIs() {
    List<Object> present = new ArrayList<>();
    if (container instanceof Map<?, ?> map) {
      map.forEach((key, value) -> Collections.addAll(present, key, value));
    } else {
      present.addAll((Collection<?>) container);
    }
    return new ItemsToFill(container, null, present, fields);
  }

  /** Returns whether it has all items afterwards. */
  @SuppressWarnings("unchecked") // the items were read as its declared types
  private boolean fill() {
    boolean isMap = container instanceof Map;
    if (subclass != null) {
      subclass.callBase(container, "clear", void.class);
      for (int i = 0; i < items.size(); i++) {
        if (isMap) {
          put(items.get(i), items.get(++i));
        } else {
          add(items.get(i));
        }
      }
      fields.forEach((slot, value) -> slot.set(container, value));
    } else if (isMap) {
      Map<Object, Object> map = (Map<Object, Object>) container;
      map.clear();
      for (int i = 0; i < items.size(); i += 2) {
        map.put(items.get(i), items.get(i + 1));
      }
    } else {
      ((Collection<Object>) container).clear();
      ((Collection<Object>) container).addAll(items);
    }
    return hasAll();
  }

  private boolean hasAll() {
    int size = subclass != null ? (Integer) subclass.callBase(container, "size", int.class)
        : container instanceof Map<?, ?> map ? map.size() : ((Collection<?>) container).size();
    return size == items.size() / (container instanceof Map ? 2 : 1);
  }

  private void put(Object key, Object value) {
    if (JdkAccess.IS_OPEN && container instanceof HashMap<?, ?> map) {
      JdkAccess.put(map, key, value);
    } else {
      subclass.callBase(container, "put", Object.class, key, value);
    }
  }

  /** A queue's {@code add} calls one of its other methods, which the subclass may override. */
  private void add(Object item) {
    if (container instanceof ArrayDeque) {
      subclass.callBase(container, "addLast", void.class, item);
    } else {
      subclass.callBase(container, container instanceof List || !(container instanceof Queue) ? "add"
          : container instanceof Deque ? "offerLast" : "offer", boolean.class, item);
    }
  }
}
