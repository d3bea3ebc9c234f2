package io.holdfast.model.binding.checks;

import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** What a collection or a map has besides its items, such as a comparator. No value holds that. */
@ApiStatus.Internal
public final class CollectionRules {
  private static final ClassValue<Boolean> EVICTS = new PerClass<>(type ->
      !RemoteTypes.isOfJdk(type) && (CollectionRules.EVICTS.get(type.getSuperclass())
          || Arrays.stream(type.getDeclaredMethods()).anyMatch(each -> each.getName().equals("removeEldestEntry"))));
  private static final ClassValue<Field[]> FIELDS = new PerClass<>(type ->
      Stream.<Class<?>>iterate(type, each -> !RemoteTypes.isOfJdk(each), Class::getSuperclass)
          .flatMap(each -> Stream.of(each.getDeclaredFields()))
          .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible())
          .toArray(Field[]::new));
  private static final ClassValue<Boolean> USUAL = new PerClass<>(type ->
      RemoteTypes.isOfJdk(type) && (List.class.isAssignableFrom(type) || type == HashMap.class
          || type == Map.of().getClass() || type == Map.of(1, 1).getClass()));

  private CollectionRules() {
  }

  /** A quick test for the usual classes. If it returns false, ask {@link #lost}. */
  static boolean hasNone(Object original, Object copy) {
    return USUAL.get(original.getClass()) && (copy instanceof ArrayList || copy instanceof HashMap);
  }

  /** The rule that the original has and its copy lacks, in words; null if there is none. */
  static String lost(Object original, Object copy) {
    if (original instanceof LinkedHashMap<?, ?> map) {
      return isInAccessOrder(map) && !(copy instanceof LinkedHashMap<?, ?> other && isInAccessOrder(other))
          ? "its access order" : lostWithClass(original, copy);
    } else if (!isSame(SortedParts.comparatorOf(original), SortedParts.comparatorOf(copy))
        && !SortedParts.hadComparator(copy)) {
      return "its comparator";
    } else if (isByPriority(original) && !isByPriority(copy)) {
      return "its order by priority";
    } else if (original instanceof Set && !(copy instanceof Set)) {
      return "the rule that its members are unique";
    } else if (original instanceof IdentityHashMap) {
      return "the identity of its keys";
    } else if (original instanceof BlockingQueue<?> queue && room(queue) != room(copy)) {
      return "its capacity";
    }
    return lostWithClass(original, copy);
  }

  /** Returns true if the copy hands out the items in another order for lack of the rule. */
  static boolean changesOrder(Object original, Object copy) {
    return isByPriority(original) || isByPriority(copy) || copy instanceof SortedSet || copy instanceof SortedMap;
  }

  /** Returns true for a user's subclass of a finished collection: its fields are no storage of the items. */
  public static boolean isExtended(Class<?> type) {
    Class<?> base = type;
    while (!RemoteTypes.isOfJdk(base)) {
      base = base.getSuperclass();
    }
    return base != type && base != Object.class && !isOurs(type)
        && !Modifier.isAbstract(base.getModifiers());
  }

  private static boolean isOurs(Class<?> type) {
    return type.getPackage() == SortedParts.class.getPackage(); // which has all our maps and sets
  }

  /** Returns the fields that a user's class adds to a collection or map of the JDK, whether abstract or finished. */
  public static Stream<Field> addedFields(Class<?> type) {
    boolean hasBase = AbstractCollection.class.isAssignableFrom(type) || AbstractMap.class.isAssignableFrom(type);
    return isExtended(type) || hasBase && !isOurs(type) ? Stream.of(FIELDS.get(type)) : Stream.empty();
  }

  private static String lostWithClass(Object original, Object copy) {
    Class<?> type = original.getClass();
    return type != copy.getClass() && isExtended(type) && (EVICTS.get(type) || FIELDS.get(type).length > 0)
        ? "what " + type.getName() + " adds to its base class" : null;
  }

  private static boolean isByPriority(Object items) {
    return items instanceof PriorityQueue || items instanceof PriorityBlockingQueue;
  }

  private static int room(Object items) {
    return items instanceof BlockingQueue<?> queue && !isByPriority(queue)
        ? queue.remainingCapacity() + queue.size() : Integer.MAX_VALUE;
  }

  /** Comparators seldom have equals(), and a constructor makes a new one each time. */
  private static boolean isSame(Comparator<?> one, Comparator<?> other) {
    return one == null || other == null ? one == other : one.getClass() == other.getClass();
  }

  /** No method tells, so this reads the first entry and looks whether it has moved. The order stays as it was. */
  private static boolean isInAccessOrder(LinkedHashMap<?, ?> map) {
    if (map.size() < 2) {
      if (map.getClass() != LinkedHashMap.class) {
        return false; // a subclass may not take these keys; it is found when it has two of its own
      }
      @SuppressWarnings("unchecked") // nobody else has it
      LinkedHashMap<Object, Object> probe = (LinkedHashMap<Object, Object>) map.clone();
      probe.put(EVICTS, null);
      probe.put(CollectionRules.class, null);
      return isInAccessOrder(probe);
    }
    Object first = firstKey(map);
    map.get(first);
    if (firstKey(map) == first) {
      return false;
    }
    for (int i = 1; i < map.size(); i++) {
      map.get(firstKey(map));
    }
    return true;
  }

  private static Object firstKey(Map<?, ?> map) {
    return map.keySet().iterator().next();
  }
}
