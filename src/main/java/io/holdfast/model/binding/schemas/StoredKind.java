package io.holdfast.model.binding.schemas;

import io.holdfast.model.Names;
import io.holdfast.value.Value;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Names what a Java type is written as: {@code integer}, {@code string or null}, {@code list of value}, {@code enum
 * FIFO,LIFO}. Types with the same name are written alike, so a journal can tell whether a class has changed. These
 * words are in journals and must stay the same.
 */
@ApiStatus.Internal
public final class StoredKind {
  private static final Set<Class<?>> INTEGERS = Set.of(long.class, Long.class, int.class, Integer.class, short.class,
      Short.class, byte.class, Byte.class, BigInteger.class);
  private static final Set<Class<?>> FLOATS = Set.of(double.class, Double.class, float.class, Float.class);

  private StoredKind() {
  }

  /** The components of a record by their names. */
  public static Map<String, String> ofComponents(Class<?> type) {
    Map<String, String> kinds = new LinkedHashMap<>();
    for (RecordComponent component : type.getRecordComponents()) {
      kinds.put(Names.snakeCase(component.getName()), of(component.getGenericType()));
    }
    return kinds;
  }

  private static String of(Type type) {
    if (type instanceof ParameterizedType generic) {
      List<String> arguments = Arrays.stream(generic.getActualTypeArguments()).map(StoredKind::of).toList();
      Class<?> raw = (Class<?>) generic.getRawType();
      if (raw == Optional.class) {
        return arguments.get(0) + " or null";
      } else if (Iterable.class.isAssignableFrom(raw)) {
        return "list of " + arguments.get(0);
      } else if (Map.class.isAssignableFrom(raw)) {
        return "dict of " + String.join(" to ", arguments);
      }
      return raw.getSimpleName() + arguments;
    }
    return type instanceof Class<?> known ? of(known) : type.getTypeName();
  }

  private static String of(Class<?> type) {
    if (INTEGERS.contains(type)) {
      return "integer";
    } else if (FLOATS.contains(type)) {
      return "float";
    } else if (type == boolean.class || type == Boolean.class) {
      return "boolean";
    } else if (type == String.class) {
      return "string";
    } else if (type == byte[].class) {
      return "bytes";
    } else if (type.isEnum()) {
      return "enum " + Arrays.stream(type.getEnumConstants()).map(one -> ((Enum<?>) one).name())
          .collect(Collectors.joining(","));
    } else if (type.isRecord()) {
      return "record" + ofComponents(type);
    } else if (Value.class.isAssignableFrom(type)) {
      return type.getSimpleName().replace("Value", "").toLowerCase(Locale.ROOT).concat(" value").strip();
    }
    return type.getSimpleName();
  }
}
