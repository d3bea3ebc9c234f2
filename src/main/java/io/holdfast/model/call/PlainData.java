package io.holdfast.model.call;

import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Converts a field of an exception if it holds a little plain data. An exception may hold anything, such as a request
 * with its credentials or an entity whose getters query a database, so beans and unknown collections are never read.
 */
final class PlainData {
  private int partsLeft = PlainAttributes.HEAVIEST / Long.BYTES;

  private PlainData() {
  }

  /** Empty if the field holds something else, or cannot be read. */
  static Optional<Value> read(Callable<?> field) {
    try {
      Object content = field.call();
      return new PlainData().isPlain(content, PlainAttributes.DEEPEST)
          ? Optional.of(ResultLimit.convert(content, JavaValues::toValue)) : Optional.empty();
    } catch (Exception | StackOverflowError unreadable) {
      return Optional.empty();
    }
  }

  private boolean isPlain(Object object, int depth) throws IllegalAccessException {
    if (depth < 0 || --partsLeft < 0) {
      return false;
    } else if (object == null || object instanceof Enum || object instanceof Value || object instanceof byte[]) {
      return true;
    }
    Iterator<?> parts = partsOf(object);
    while (parts != null && parts.hasNext()) {
      if (!isPlain(parts.next(), depth - 1)) {
        return false;
      }
    }
    // The conversion refuses those of the JDK's classes that are not data.
    return parts != null || RemoteTypes.isOfJdk(object.getClass());
  }

  /** Null unless it is a record, an array or a known container. */
  private static Iterator<?> partsOf(Object object) throws IllegalAccessException {
    Class<?> type = object.getClass();
    if (type.isArray()) {
      return IntStream.range(0, Array.getLength(object)).mapToObj(i -> Array.get(object, i)).iterator();
    } else if (type.isRecord()) {
      return componentsOf(object).iterator();
    } else if (object instanceof JsonObject || object instanceof JsonArray) {
      return ((Iterable<?>) object).iterator();
    } else if (object instanceof Map.Entry<?, ?> entry) {
      return Arrays.asList(entry.getKey(), entry.getValue()).iterator();
    } else if (!RemoteTypes.isOfJdk(type)
        && !type.getName().matches("com\\.google\\.common\\.collect\\.\\w*Immutable.*|kotlin\\.collections\\..*")) {
      return null;
    }
    return object instanceof Map<?, ?> map ? map.entrySet().iterator()
        : object instanceof Collection<?> items ? items.iterator()
        : object instanceof Optional<?> some ? some.stream().iterator() : null;
  }

  private static List<Object> componentsOf(Object record) throws IllegalAccessException {
    List<Object> components = new ArrayList<>();
    for (Field each : record.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(each.getModifiers())) {
        each.setAccessible(true);
        components.add(each.get(record));
      }
    }
    return components;
  }
}
