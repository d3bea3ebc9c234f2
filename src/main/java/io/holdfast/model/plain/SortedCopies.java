package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;

/** Reads sorted sets and maps in the order in which they arrive, because their comparators cannot travel. */
final class SortedCopies {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();

  private SortedCopies() {
  }

  /** Returns the usual conversion for any other type. */
  static Conversion readerOf(JavaType type, Conversions conversions) {
    Conversion usual = conversions.of(type);
    boolean isSet = type.isTypeOrSubTypeOf(SortedSet.class) && type.isTypeOrSuperTypeOf(TreeSet.class);
    boolean isMap = type.isTypeOrSubTypeOf(SortedMap.class) && type.isInterface() || type.hasRawClass(TreeMap.class);
    if (!isSet && !isMap) {
      return usual;
    }
    Conversion inOrder = conversions.of(isSet ? TYPES.constructCollectionType(List.class, type.getContentType())
        : TYPES.constructMapType(Map.class, type.getKeyType(), type.getContentType()));
    return Conversion.of(usual.expects(), value -> value == Value.none() ? null
        : isSet ? set((List<?>) inOrder.toJava(value)) : map((Map<?, ?>) inOrder.toJava(value), type), usual::toValue);
  }

  private static Set<Object> set(List<?> members) {
    Set<Object> sorted = new TreeSet<>(orderOf(members));
    sorted.addAll(members);
    return sorted;
  }

  private static Map<Object, Object> map(Map<?, ?> entries, JavaType type) {
    Comparator<Object> order = orderOf(new ArrayList<>(entries.keySet()));
    Map<Object, Object> sorted = type.isTypeOrSuperTypeOf(TreeMap.class) ? new TreeMap<>(order)
        : new ConcurrentSkipListMap<>(order);
    sorted.putAll(entries);
    return sorted;
  }

  /** Null for the natural order. In an unknown order, a key that is missing has no place. */
  private static Comparator<Object> orderOf(List<?> keys) {
    Comparator<Object> descending = Collections.reverseOrder();
    if (isSorted(keys, descending.reversed())) {
      return null;
    } else if (isSorted(keys, descending)) {
      return descending;
    }
    Map<Object, Integer> places = new HashMap<>();
    keys.forEach(key -> places.put(key, places.size()));
    return Comparator.comparing(key -> Optional.ofNullable(places.get(key)).orElseThrow(() ->
        new IllegalArgumentException("this copy lacks the key, and the comparator; ask the shared object itself")));
  }

  private static boolean isSorted(List<?> keys, Comparator<Object> order) {
    return keys.stream().allMatch(key -> key instanceof Comparable && key.getClass().isInstance(keys.get(0)))
        && IntStream.range(1, keys.size()).allMatch(i -> order.compare(keys.get(i - 1), keys.get(i)) < 0);
  }
}
