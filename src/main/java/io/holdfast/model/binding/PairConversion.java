package io.holdfast.model.binding;

import io.holdfast.value.Hashing;
import io.holdfast.value.ListValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.AbstractMap.SimpleEntry;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Converts a {@code Map.Entry} to a tuple of its key and its value, like an item of a dict in Python. */
@ApiStatus.Internal
public record PairConversion(Class<?> type, Conversion first, Conversion second) implements Conversion {
  /** An entry class of a user or a library is left to Jackson. */
  public static boolean converts(Class<?> type, boolean reads) {
    return reads ? type == Map.Entry.class || type == SimpleEntry.class || type == SimpleImmutableEntry.class
        : Map.Entry.class.isAssignableFrom(type)
            && (type.getName().startsWith("java.") || type.getName().startsWith("jdk."));
  }

  @Override
  public String expects() {
    return "a pair of " + first.expects() + " and " + second.expects();
  }

  @Override
  public Object toJava(Value value) {
    List<Value> parts = value instanceof TupleValue tuple ? tuple.items()
        : value instanceof ListValue list ? list.items() : List.of();
    if (parts.size() != 2) {
      throw Conversion.not(value);
    }
    Object key = Conversion.item(first, parts.get(0), 0);
    Object item = Conversion.item(second, parts.get(1), 1);
    return type == SimpleImmutableEntry.class ? new SimpleImmutableEntry<>(key, item) : new SimpleEntry<>(key, item);
  }

  @Override
  public Value toValue(Object object) {
    Map.Entry<?, ?> entry = (Map.Entry<?, ?>) object;
    ResultLimit limit = ResultLimit.current();
    return entry == null ? Value.none()
        : Value.tuple(limit.count(first.toValue(entry.getKey())), limit.count(second.toValue(entry.getValue())));
  }

  /** The values in an {@code entrySet()} keep their form. If one is a list or a dict, the set becomes a list. */
  @Override
  public Value toKey(Object object) {
    return Hashing.requireHashable(toValue(object));
  }
}
