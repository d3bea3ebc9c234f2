package io.holdfast.model.fields;

import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.model.reference.RemoteTypes;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The collections that keep a hash table in arrays of their own. They are stored field by field, like any object. But
 * an enum, a {@code Currency} or an object without {@code hashCode} has another hash code in the next JVM. So a restore
 * looks the keys up, and has the table rebuild itself if it misses one.
 */
final class LibraryTables {
  private static final String GUAVA = "com.google.common.collect.";
  /** Its order runs through the tables of all its keys, so they are rebuilt together. */
  private static final String LINKED_MULTIMAP = GUAVA + "LinkedHashMultimap";
  private static final Pattern OF_PRIMITIVES =
      Pattern.compile("org\\.eclipse\\.collections\\.impl\\.map\\.mutable\\.primitive\\.Object[A-Za-z]+HashMap");
  /** The code of any other class might do more than place a key, such as count it or let it expire later. */
  private static final Pattern KNOWN = Pattern.compile("(com\\.google\\.common\\.collect|org\\.apache\\.commons"
      + "\\.collections4?|org\\.eclipse\\.collections|it\\.unimi\\.dsi\\.fastutil|gnu\\.trove)\\..*");
  private static final Set<String> USED_METHODS = Set.of("clear", "put", "add", "iterator", "stream", "spliterator",
      "size", "entrySet", "contains", "containsKey", "containsValue");
  /** A multiset may count one item a billion times. */
  private static final int MOST_ITEMS = 1 << 20;
  /** Enough to notice a table that hashes texts by identity. A set that searches an array makes each lookup slow. */
  private static final int PLAIN_LOOKUPS = 16;

  /** How a class makes its table again. */
  enum Kind {
    /** It has none that is known. */
    NONE,
    /** It seems to have one, and no way to that is known to be harmless. A restore leaves it alone. */
    FIXED,
    /** It is cleared, and gets its items again. */
    MUTABLE,
    /** Guava makes a copy from the collection's serial form. */
    IMMUTABLE,
    /** Eclipse's map from objects to primitives, which is no {@code Map}. It has a method for that. */
    REHASHING,
    /** The collection around it does that. */
    PART;

    boolean isRebuilt() {
      return this == MUTABLE || this == IMMUTABLE || this == REHASHING;
    }
  }

  private LibraryTables() {
  }

  static Kind kindOf(Class<?> type, List<Slot> slots) {
    boolean isMap = Map.class.isAssignableFrom(type);
    boolean hasArray = slots.stream().anyMatch(slot -> slot.type.isArrayType());
    if (type.getName().startsWith(LINKED_MULTIMAP)) {
      return type.getName().equals(LINKED_MULTIMAP) ? Kind.MUTABLE : Kind.PART;
    } else if (OF_PRIMITIVES.matcher(type.getName()).matches()) {
      return Kind.REHASHING;
    } else if (!isMap && !Collection.class.isAssignableFrom(type) || List.class.isAssignableFrom(type)
        || Queue.class.isAssignableFrom(type)
        || !hasArray && slots.stream().noneMatch(slot -> slot.name.matches("hash\\d"))) { // such as Flat3Map
      return Kind.NONE;
    } else if (type.getName().startsWith(GUAVA) && type.getName().contains("Immutable")) {
      return type.getSimpleName().startsWith("Regular") && !type.isMemberClass() ? Kind.IMMUTABLE : Kind.NONE;
    }
    boolean canChange = overrides(type, "clear") && overrides(type, isMap ? "put" : "add") && slots.stream()
        .anyMatch(slot -> slot.field.getType() == int.class && !Modifier.isFinal(slot.field.getModifiers()));
    boolean isKnown = Stream.of(type.getMethods()).filter(method -> USED_METHODS.contains(method.getName()))
        .map(Method::getDeclaringClass)
        .allMatch(owner -> RemoteTypes.isOfJdk(owner) || KNOWN.matcher(owner.getName()).matches());
    return canChange && isKnown ? Kind.MUTABLE : hasArray ? Kind.FIXED : Kind.NONE;
  }

  private static boolean overrides(Class<?> type, String name) {
    return Stream.of(type.getMethods())
        .anyMatch(method -> method.getName().equals(name) && !RemoteTypes.isOfJdk(method.getDeclaringClass()));
  }

  /**
   * Call it when the table and its keys have all their fields.
   *
   * @return false if the table misses some of its keys, and cannot be rebuilt
   * @throws UnfitField if it has lost items on the way
   */
  static boolean repair(Object table, ObjectLayout layout) {
    if (layout.tableKind == Kind.REHASHING) {
      layout.slots.stream().filter(slot -> slot.name.equals("keys")).map(slot -> (Object[]) slot.get(table))
          .forEach(keys -> call(table, "rehash", keys.length));
      return true;
    } else if (layout.tableKind == Kind.IMMUTABLE && takeCopy(table, layout)) {
      return true; // in any case, since a lookup would not show that its own hash code is stale
    }
    List<Object> fields = layout.slots.stream().map(slot -> slot.get(table)).toList();
    List<Object> items;
    boolean findsAll;
    try {
      items = itemsOf(table);
      findsAll = findsAll(table, items);
    } catch (RuntimeException cannotBeListed) {
      return true; // it may need a hook first, and nothing says that it has a hash table
    } finally { // a lookup may count itself
      for (int i = 0; i < fields.size(); i++) {
        if (layout.slots.get(i).get(table) != fields.get(i)) {
          layout.slots.get(i).set(table, fields.get(i));
        }
      }
    }
    return findsAll || layout.tableKind == Kind.MUTABLE && haveDistinctKeys(table, items) && refill(table, items);
  }

  private static boolean takeCopy(Object table, ObjectLayout layout) {
    Object copy;
    try {
      copy = call(call(table, "writeReplace"), "readResolve");
    } catch (RuntimeException equalKeys) {
      return false;
    }
    boolean isWhole = copy.getClass() == table.getClass() && call(copy, "size").equals(call(table, "size"));
    if (isWhole) {
      layout.slots.forEach(slot -> slot.set(table, slot.get(copy)));
    } else if (table instanceof Map<?, ?> map && map.size() == 1) {
      fillBuckets(table, layout);
    }
    return isWhole;
  }

  /** Guava copies a map of one entry to a class without a table. In every bucket, any hash code finds that entry. */
  private static void fillBuckets(Object table, ObjectLayout layout) {
    for (Slot slot : layout.slots) {
      if (slot.name.equals("table") && slot.get(table) instanceof Object[] buckets) {
        Stream.of(buckets).filter(Objects::nonNull).findFirst().ifPresent(entry -> Arrays.fill(buckets, entry));
      }
    }
  }

  /** Calls may have changed two keys until they are equal. The table would then take back only one. */
  private static boolean haveDistinctKeys(Object table, List<Object> items) {
    int step = table instanceof Set ? 1 : 2;
    Set<Object> keys = new HashSet<>();
    boolean mayRepeat = !(table instanceof Set || table instanceof Map);
    return mayRepeat || IntStream.range(0, items.size() / step).allMatch(place -> keys.add(items.get(place * step)));
  }

  /** Of a map: a key, its value, and so on. */
  private static List<Object> itemsOf(Object table) {
    List<Object> items = new ArrayList<>();
    if (table instanceof Collection<?> all) {
      all.stream().limit(all.size() > MOST_ITEMS ? 0 : MOST_ITEMS).forEachOrdered(items::add);
      return items;
    }
    for (Object each : table instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) call(table, "entries")) {
      items.add(((Map.Entry<?, ?>) each).getKey());
      items.add(((Map.Entry<?, ?>) each).getValue());
    }
    return items;
  }

  private static boolean findsAll(Object table, List<Object> items) {
    int step = table instanceof Collection ? 1 : 2;
    boolean hashesValues = step == 2 && (!(table instanceof Map) || overrides(table.getClass(), "inverse"));
    for (int i = 0; i < items.size(); i += step) {
      Object key = items.get(i);
      if (i > PLAIN_LOOKUPS && !hashesValues && (key instanceof String || key instanceof Number)) {
        continue;
      }
      boolean isFound = table instanceof Collection<?> all ? all.contains(key)
          : table instanceof Map<?, ?> map
              ? map.containsKey(key) && (!hashesValues || map.containsValue(items.get(i + 1)))
          : (Boolean) call(table, "containsEntry", key, items.get(i + 1));
      if (!isFound) {
        return false;
      }
    }
    return true;
  }

  @SuppressWarnings("unchecked") // it gets its own items
  private static boolean refill(Object table, List<Object> items) {
    try {
      call(table, "clear");
    } catch (UnsupportedOperationException immutable) {
      return false;
    }
    String problem;
    try {
      for (int i = 0; i < items.size(); i++) {
        if (table instanceof Collection<?> all) {
          ((Collection<Object>) all).add(items.get(i));
        } else if (table instanceof Map<?, ?> map) {
          ((Map<Object, Object>) map).put(items.get(i), items.get(++i));
        } else {
          call(table, "put", items.get(i), items.get(++i));
        }
      }
      problem = itemsOf(table).size() == items.size() ? null : "it drops some of them";
    } catch (RuntimeException e) {
      problem = "it throws " + e.getClass().getName();
    }
    if (problem != null) {
      throw new UnfitField("holds a " + table.getClass().getName() + ", which must get its items again because their "
          + "hash codes have changed, but " + problem + "; let it accept them");
    }
    return true;
  }

  /** Calls a method by its name, because the library is not on Holdfast's class path. */
  private static Object call(Object target, String name, Object... arguments) {
    Method method = Stream.<Class<?>>iterate(target.getClass(), type -> type != null, Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length
            && each.trySetAccessible()).findFirst().orElseThrow(UnsupportedOperationException::new);
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e.getCause());
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
