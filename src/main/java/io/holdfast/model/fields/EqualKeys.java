package io.holdfast.model.fields;

import io.holdfast.model.binding.SortedParts;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Fills a set or map without asking its keys. Calls may have changed two keys until they are equal, or the order may
 * depend on a field that is not stored. The collection had them all, and so has its copy.
 */
@SuppressWarnings({"unchecked", "serial"}) // the items were read as its declared types
final class EqualKeys {
  /** Takes the place of a key, and equals nothing. Its order keeps a bucket of many equal keys quick. */
  private record StandIn(Object key, int place) implements Comparable<StandIn> {
    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      try {
        return key.hashCode();
      } catch (RuntimeException needsHook) {
        return place;
      }
    }

    @Override
    public int compareTo(StandIn other) {
      return Integer.compare(place, other.place);
    }
  }

  private EqualKeys() {
  }

  /**
   * Returns false if no call can have caused this, or if the collection is of another kind.
   *
   * @param items of a map: a key, its value, and so on
   */
  static boolean fill(Object container, List<Object> items) {
    boolean isMap = container instanceof Map;
    List<Object> keys = new ArrayList<>();
    Set<Object> distinct = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < items.size(); i += isMap ? 2 : 1) {
      keys.add(items.get(i));
      distinct.add(items.get(i));
    }
    boolean canChange = SortedParts.orderOf(container) != null
        || keys.stream().anyMatch(key -> key != null && JdkScalars.of(key.getClass()) == null);
    if (!canChange || distinct.size() < keys.size() && !(container instanceof PriorityQueue)
        || distinct.contains(null)) {
      return false;
    } else if (container instanceof TreeSet<?> set) {
      fill((TreeSet<Object>) set, keys);
    } else if (container instanceof TreeMap<?, ?> map) {
      fill((TreeMap<Object, Object>) map, items);
    } else if (JdkAccess.IS_OPEN && (container instanceof HashMap || container instanceof HashSet)) {
      fillHashed(container, items);
    } else if (JdkAccess.IS_OPEN && container instanceof PriorityQueue<?> queue) {
      JdkAccess.setHeap(queue, items.toArray());
    } else {
      return false;
    }
    return true;
  }

  /** An empty tree takes the items of a sorted collection with its comparator as they come. */
  private static void fill(TreeSet<Object> set, List<Object> keys) {
    set.clear();
    set.addAll(new TreeSet<>(set.comparator()) {
      @Override
      public Iterator<Object> iterator() {
        return keys.iterator();
      }

      @Override
      public int size() {
        return keys.size();
      }
    });
  }

  private static void fill(TreeMap<Object, Object> map, List<Object> items) {
    List<Object> entries = new ArrayList<>();
    for (int i = 0; i < items.size(); i += 2) {
      entries.add(new AbstractMap.SimpleEntry<>(items.get(i), items.get(i + 1)));
    }
    TreeSet<Object> sorted = new TreeSet<>((Comparator<Object>) null);
    fill(sorted, entries);
    map.clear();
    map.putAll(new TreeMap<>(map.comparator()) {
      @Override
      public Set<Map.Entry<Object, Object>> entrySet() {
        return (Set<Map.Entry<Object, Object>>) (Set<?>) sorted;
      }

      @Override
      public int size() {
        return entries.size();
      }
    });
  }

  private static void fillHashed(Object container, List<Object> items) {
    Map<Object, Object> map = (Map<Object, Object>) (container instanceof HashSet<?> set ? JdkAccess.mapOf(set)
        : container);
    map.clear();
    for (int i = 0; i < items.size(); i++) {
      StandIn key = new StandIn(items.get(i), i);
      if (container == map) {
        map.put(key, items.get(++i));
      } else {
        ((Set<Object>) container).add(key);
      }
    }
    map.entrySet().forEach(entry -> JdkAccess.setKey(entry, ((StandIn) entry.getKey()).key));
  }
}
