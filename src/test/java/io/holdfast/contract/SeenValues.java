package io.holdfast.contract;

import io.vertx.core.buffer.Buffer;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Lets the generated actors of {@link ValueContractIT} say what they got, without Holdfast's conversions. */
public final class SeenValues {
  private static final AtomicLong RUNS = new AtomicLong();

  /** Equals another bean that has the same fields. */
  public abstract static class Bean {
    @Override
    public boolean equals(Object other) {
      return shown(this).equals(shown(other));
    }

    @Override
    public int hashCode() {
      return shown(this).hashCode();
    }
  }

  private SeenValues() {
  }

  /** Returns a new text each time, which tells a second run from a replay. */
  public static String run(String label) {
    return label + " " + RUNS.incrementAndGet();
  }

  /** Returns a record with the given components, and with the old ones where none is given. */
  @SuppressWarnings("unchecked")
  public static <R extends Record> R merged(R given, R old) {
    Map<String, Object> components = fields(old);
    fields(given).forEach((name, value) -> components.put(name, isGiven(value) ? value : components.get(name)));
    try {
      return (R) old.getClass().getConstructors()[0].newInstance(components.values().toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean isGiven(Object argument) {
    return argument != null && !Optional.empty().equals(argument);
  }

  /** Returns a line for each given component, which says "same" or shows the difference. */
  public static String compared(Object given, Object samples) {
    Map<String, Object> due = fields(samples);
    StringBuilder lines = new StringBuilder();
    fields(given).forEach((name, value) -> {
      if (isGiven(value)) {
        String got = shown(value);
        String sample = shown(due.get(name));
        lines.append('\n').append(name).append(got.equals(sample) ? " same" : " " + got + " instead of " + sample);
      }
    });
    return lines.toString();
  }

  static Map<String, Object> fields(Object instance) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (Field field : instance.getClass().getDeclaredFields()) {
      try {
        field.setAccessible(true);
        fields.put(field.getName(), field.get(instance));
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
    return fields;
  }

  private static String shown(Object value) {
    if (value instanceof Record || value instanceof Bean) {
      return value.getClass().getSimpleName() + fields(value).values().stream().map(SeenValues::shown).toList();
    } else if (value instanceof Map<?, ?> map) {
      return "Map" + map.entrySet().stream().map(each -> shown(each.getKey()) + "=" + shown(each.getValue())).toList();
    } else if (value instanceof Collection<?> items) {
      return (value instanceof Set ? "Set" : "List") + items.stream().map(SeenValues::shown).toList();
    } else if (value instanceof Optional<?> optional) {
      return optional.map(SeenValues::shown).toString();
    } else if (value instanceof Object[] array) {
      return shown(Arrays.asList(array));
    } else if (value instanceof Buffer buffer) {
      return shown(buffer.getBytes());
    } else if (value instanceof byte[] bytes) {
      return Arrays.toString(bytes);
    }
    return value == null ? "null" : value.getClass().getSimpleName() + " " + value;
  }
}
