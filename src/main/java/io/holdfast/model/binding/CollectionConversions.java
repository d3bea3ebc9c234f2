package io.holdfast.model.binding;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.value.DictValue;
import io.holdfast.value.Iteration;
import io.holdfast.value.ListValue;
import io.holdfast.value.PackedNumbers;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Lists, sets, maps and arrays of any class. */
final class CollectionConversions {
  /** What is made for an interface: the first that is one of it. */
  private static final List<Supplier<Object>> COLLECTIONS = List.of(ArrayList::new, LinkedHashSet::new, TreeSet::new,
      ArrayDeque::new);
  private static final List<Supplier<Object>> MAPS = List.of(LinkedHashMap::new, TreeMap::new, ConcurrentHashMap::new,
      ConcurrentSkipListMap::new);
  private static final Pattern WHOLE_NUMBER = Pattern.compile("0|-?[1-9][0-9]{0,99}");

  private CollectionConversions() {
  }

  /**
   * @param reads whether such collections are made of values, too
   * @param watch gets each collection that is written
   */
  static Conversion collection(JavaType declared, Conversion item, boolean reads, Consumer<Object> watch) {
    Class<?> type = declared.getRawClass();
    if (type == Iterable.class) { // that a value cannot be iterated is found by doing it: the operation says what then
      return Conversion.of("a list, tuple, set, dict (its keys), text (its characters) or bytes",
          value -> (Iterable<Object>) () -> Iteration.of(value).stream().map(item::toJava).iterator(),
          objects -> list((Iterable<?>) objects, item));
    }
    boolean isSet = Set.class.isAssignableFrom(type);
    Supplier<Object> empty = reads ? emptyOf(declared, COLLECTIONS) : null;
    return Conversion.of("a list, each item " + item.expects(), value -> {
      Collection<Value> items = Conversion.items(value);
      @SuppressWarnings("unchecked") // nobody else has it yet
      Collection<Object> made = type == List.class ? new ArrayList<>(items.size()) : (Collection<Object>) empty.get();
      int index = 0;
      for (Value each : items) {
        made.add(Conversion.item(item, each, index++));
      }
      return SortedParts.restore(value, made, type);
    }, objects -> {
      watch.accept(objects);
      return isSet ? SortedParts.note(objects, set((Set<?>) objects, item)) : list((Iterable<?>) objects, item);
    });
  }

  private static Object entry(String what, Conversion part, Value value, Value key) {
    try {
      return part.toJava(value);
    } catch (IllegalArgumentException e) {
      throw UnfitPart.inItem(key, "each " + what + " takes " + part.expects() + ", " + e.getMessage(), e);
    }
  }

  /** Takes a whole number also as its text, because a JSON object has no other keys. */
  static Conversion numberKey(Conversion number) {
    return Conversion.of(number.expects(), key -> number.toJava(key instanceof StringValue text
        && WHOLE_NUMBER.matcher(text.value()).matches() ? Value.of(new BigInteger(text.value())) : key),
        number::toValue);
  }

  private static ListValue list(Iterable<?> objects, Conversion item) {
    ResultLimit limit = ResultLimit.current();
    List<Value> items = new ArrayList<>(limit.capacityFor(objects instanceof Collection<?> all ? all.size() : 10));
    objects.forEach(each -> items.add(limit.count(item.toValue(each), ResultLimit.ITEM)));
    return new ListValue(items);
  }

  /** A list when Python has no such set: because a member is a dict, or because 1 and true are the same there. */
  private static Value set(Set<?> objects, Conversion item) {
    ResultLimit limit = ResultLimit.current();
    Set<Value> members = new LinkedHashSet<>(limit.tableFor(objects.size()));
    try {
      objects.forEach(each -> members.add(limit.count(item.toKey(each), ResultLimit.ENTRY)));
    } catch (UnsuitableValue dict) {
      return list(objects, item);
    }
    return members.size() == objects.size() ? new SetValue(members, false) : list(objects, item);
  }

  /**
   * @param reads whether such maps are made of values, too
   * @param refusesRepeats whether a dict is refused if two of its keys mean the same, as 7 and its text do
   * @param watch gets each map that is written
   */
  static Conversion map(JavaType declared, Conversion key, Conversion item, boolean reads, boolean refusesRepeats,
      Consumer<Object> watch) {
    Class<?> type = declared.getRawClass();
    Supplier<Object> empty = reads ? emptyOf(declared, MAPS) : null;
    return Conversion.of("a dict", value -> {
      @SuppressWarnings("unchecked") // nobody else has it yet
      Map<Object, Object> made = (Map<Object, Object>) empty.get();
      Set<Object> seen = refusesRepeats ? new HashSet<>() : null; // a map of the user's may start with entries
      ((DictValue) value).entries().forEach((k, v) -> {
        Object read = entry("key", key, k, k);
        if (refusesRepeats && !seen.add(read)) {
          throw UnfitPart.inItem(k, "but two of its keys mean the same number; give each key once", null);
        }
        made.put(read, entry("value", item, v, k));
      });
      return SortedParts.restore(value, made, type);
    }, map -> {
      watch.accept(map);
      return dict((Map<?, ?>) map, key, (name, object) -> item.toValue(object));
    });
  }

  /** The same for a map in a state: each item may take over what was under its key. */
  static Conversion reusingMap(Conversion map, Conversion key, Conversion item) {
    return new ReusingConversion(map) {
      @Override
      public Value toValueAfter(Value earlier, Object objects) {
        Map<Value, Value> before = earlier instanceof DictValue dict ? dict.entries() : Map.of();
        return objects == null ? Value.none()
            : dict((Map<?, ?>) objects, key, (name, object) -> item.toValueAfter(before.get(name), object));
      }
    };
  }

  /** @param item converts the object under a key */
  private static Value dict(Map<?, ?> map, Conversion key, BiFunction<Value, Object, Value> item) {
    ResultLimit limit = ResultLimit.current();
    Map<Value, Value> entries = new LinkedHashMap<>(limit.tableFor(map.size()));
    map.forEach((k, v) -> {
      Value name = limit.count(keyOf(k, key), ResultLimit.ENTRY);
      if (entries.put(name, limit.count(item.apply(name, v))) != null) {
        throw new IllegalArgumentException("two keys of a map are equal as values: " + key.toKey(k));
      }
    });
    return SortedParts.note(map, new DictValue(entries));
  }

  private static Value keyOf(Object object, Conversion key) {
    try {
      return key.toKey(object);
    } catch (UnsuitableValue dict) {
      // A map has no other form, so a record with a hidden component is the key of all its components.
      if (RecordForm.current() != RecordForm.ANNOTATED_ONLY && RecordForm.current() != RecordForm.PLAIN) {
        return RecordForm.PLAIN.apply(() -> keyOf(object, key));
      }
      throw new IllegalArgumentException("no key of a map: " + dict.getMessage(), dict);
    }
  }

  static Conversion array(Class<?> itemType, Conversion item) {
    return Conversion.of("a list, each item " + item.expects(), value -> {
      Object packed = itemType == double.class || itemType == long.class ? PackedNumbers.newArrayOf(value) : null;
      if (packed != null && packed.getClass().getComponentType() == itemType) {
        return packed;
      }
      Collection<Value> items = Conversion.items(value);
      Object array = Array.newInstance(itemType, items.size());
      int i = 0;
      for (Value each : items) {
        Array.set(array, i, Conversion.item(item, each, i));
        i++;
      }
      return array;
    }, array -> {
      int length = Array.getLength(array);
      ResultLimit limit = ResultLimit.current();
      if (length >= PackedNumbers.FEWEST && (array instanceof double[] || array instanceof long[])) {
        limit.capacityFor(length);
        limit.add((long) length * Long.BYTES);
        return array instanceof double[] doubles ? PackedNumbers.list(doubles.clone())
            : PackedNumbers.list(((long[]) array).clone());
      }
      List<Value> items = new ArrayList<>(limit.capacityFor(length));
      for (int i = 0; i < length; i++) {
        items.add(limit.count(item.toValue(Array.get(array, i)), ResultLimit.ITEM));
      }
      return new ListValue(items);
    });
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the enum is known only at run time
  private static Supplier<Object> emptyOf(JavaType declared, List<Supplier<Object>> known) {
    Class<?> type = declared.getRawClass();
    Class keys = declared.containedTypeOrUnknown(0).getRawClass();
    if (keys.isEnum() && (type == EnumSet.class || type == EnumMap.class)) {
      return type == EnumSet.class ? () -> EnumSet.noneOf(keys) : () -> new EnumMap(keys);
    }
    for (Supplier<Object> each : known) {
      if (type.isInstance(each.get())) {
        return each;
      }
    }
    try {
      Constructor<?> constructor = type.getConstructor();
      return () -> {
        try {
          return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
          throw new IllegalArgumentException("no new " + type.getName() + ": " + e, e);
        }
      };
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(type.getName() + " has no public constructor without parameters, so it cannot "
          + "be made of a value; use List, Set or Map", e);
    }
  }
}
