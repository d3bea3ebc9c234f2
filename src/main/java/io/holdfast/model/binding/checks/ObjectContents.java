package io.holdfast.model.binding.checks;

import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.ScalarConversions;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Array;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/** Looks into objects whose {@code equals} and {@code hashCode} do not tell what they hold. */
@ApiStatus.Internal
public final class ObjectContents {
  /** How far a fingerprint follows references, which may form cycles. */
  private static final int DEPTH = 4;
  private static final ClassValue<Boolean> HAS_EQUALS = new PerClass<>(type ->
      Arrays.stream(type.getMethods()).anyMatch(method -> method.getName().equals("equals")
          && method.getDeclaringClass() != Object.class));

  private ObjectContents() {
  }

  /** Returns true for text, numbers, times and the like. */
  public static boolean isScalar(Class<?> type) {
    return type.isEnum() || ScalarConversions.of(type) != null;
  }

  static boolean hasEquals(Class<?> type) {
    return HAS_EQUALS.get(type);
  }

  /** Returns true if {@link #of} can tell what it holds. */
  public static boolean isHolder(Object object) {
    return object instanceof Optional || object instanceof JsonObject || object instanceof JsonArray
        || object instanceof URL // its equals() and hashCode() look up the host
        || object instanceof AtomicReference || object instanceof AtomicBoolean || object instanceof AtomicIntegerArray
        || object instanceof AtomicLongArray || (object instanceof Number || object instanceof CharSequence)
            && RemoteTypes.isOfJdk(object.getClass()) && !hasEquals(object.getClass());
  }

  public static Object of(Object holder) {
    if (holder instanceof Optional<?> optional) {
      return optional.orElse(null);
    } else if (holder instanceof JsonObject json) { // as its getters give it: a nested map is a JsonObject, too
      Map<String, Object> entries = new LinkedHashMap<>();
      json.forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
      return entries;
    } else if (holder instanceof JsonArray json) {
      return listOf(json);
    }
    return holder instanceof AtomicReference<?> reference ? reference.get() : holder.toString();
  }

  static List<Object> ofArray(Object array) {
    return IntStream.range(0, Array.getLength(array)).mapToObj(i -> Array.get(array, i)).toList();
  }

  static List<Object> listOf(Iterable<?> items) {
    List<Object> list = new ArrayList<>();
    items.forEach(list::add);
    return list;
  }

  /** A hash of what the object holds now. */
  static int fingerprint(Object object) {
    return fingerprint(object, DEPTH, Integer.MAX_VALUE);
  }

  /** A hash of the object's size and first items. Its time does not depend on the size. */
  public static int sample(Object object, int items) {
    return fingerprint(object, 2, items);
  }

  private static int fingerprint(Object object, int depth, int most) {
    if (object == null || depth < 0) {
      return 0;
    } else if (isHolder(object)) {
      return fingerprint(of(object), depth - 1, most);
    } else if (object instanceof Map<?, ?> map) {
      return ofItems(map.size(), map.keySet(), depth, most) + 31 * ofItems(0, map.values(), depth, most);
    } else if (object instanceof Collection<?> items) {
      return ofItems(items.size(), items, depth, most);
    } else if (object.getClass().isArray()) {
      int length = Array.getLength(object);
      return ofItems(length, () -> IntStream.range(0, length).mapToObj(i -> Array.get(object, i)).iterator(), depth,
          most);
    } else if (RemoteTypes.isOfJdk(object.getClass()) || object instanceof Enum) {
      return object.hashCode();
    }
    return most < Integer.MAX_VALUE && !(object instanceof Record) ? System.identityHashCode(object)
        : ofItems(0, ClassFields.of(object.getClass()).stream().map(field -> field.of(object)).toList(), depth, most);
  }

  private static int ofItems(int size, Iterable<?> items, int depth, int most) {
    ResultLimit limit = ResultLimit.current();
    int hash = size;
    int count = 0;
    for (Object item : items) {
      if (count++ == most) {
        break;
      }
      limit.add(ResultLimit.ENTRY);
      hash = 31 * hash + fingerprint(item, depth - 1, most);
    }
    return hash;
  }
}
