package io.holdfast.model;

import com.fasterxml.jackson.databind.type.TypeBindings;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.ScalarConversions;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.binding.checks.Rings;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.schema.ValueParts;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.Value;
import io.vertx.core.buffer.Buffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * Converts Java objects to values and back, by the class that an object has at run time. Thread-safe. The page
 * {@code docs/java-values.md} lists what each class becomes.
 */
public final class JavaValues {
  /** Classes whose objects are of other classes at run time, which nobody names. */
  private static final List<Class<?>> EXTENDED = List.of(CharSequence.class, Buffer.class, ZoneId.class);

  private static final ClassValue<Conversion> BY_CLASS = new PerClass<>(type -> {
    for (Class<?> each : EXTENDED) {
      if (each.isAssignableFrom(type)) {
        return ScalarConversions.of(each);
      }
    }
    return new Conversions(Conversions.TypeUse.PLAIN_RESULT).of(type, TypeBindings.emptyBindings());
  });

  private static final ClassValue<Conversion> READ_AS = new PerClass<>(type ->
      new Conversions(Conversions.TypeUse.ANY).of(type, TypeBindings.emptyBindings()));

  private JavaValues() {
  }

  /**
   * The value of any Java object.
   *
   * @throws IllegalArgumentException when the object, or one in it, has no value; the message names its class
   */
  public static Value toValue(Object object) {
    if (object == null) {
      return NoneValue.NONE;
    }
    if (object instanceof Value value) {
      return ResultLimit.countWhole(value);
    }
    ReferenceHandler proxy = ReferenceHandler.behind(object);
    if (proxy != null && !(object instanceof Collection || object instanceof Map)) {
      RefValue reference = ReferenceScope.current().referenceOf(proxy);
      if (reference == null) {
        throw new IllegalArgumentException("a client's listener is not a value; send its name instead");
      }
      return reference;
    }
    Class<?> type = object instanceof Enum<?> constant ? constant.getDeclaringClass() : object.getClass();
    return Rings.toValue(BY_CLASS.get(type), object);
  }

  /**
   * The Java object nearest to a value: null, Boolean, Long, Double, BigInteger, BigDecimal, String, {@code byte[]},
   * List, Set, Map, and the classes of {@code java.time}. What has none, such as a tuple, stays a {@link Value}.
   */
  public static Object toJava(Value value) {
    if (value instanceof DictValue dict) {
      Map<Object, Object> entries = new LinkedHashMap<>();
      dict.entries().forEach((key, item) -> entries.put(toJava(key), toJava(item)));
      return SortedParts.restore(value, entries, Object.class);
    }
    if (value instanceof ListValue list) {
      return all(list.items(), new ArrayList<>(list.items().size()));
    }
    if (value instanceof SetValue set && !set.frozen()) {
      return SortedParts.restore(value, all(set.members(), new LinkedHashSet<>()), Object.class);
    }
    return ValueParts.scalar(value);
  }

  /**
   * The value as an object of a class, such as a record whose components are the entries of a dict.
   *
   * @throws IllegalArgumentException if the value does not fit, or if no value fits the class; the message says why
   */
  public static <T> T toJava(Value value, Class<T> type) {
    @SuppressWarnings("unchecked") // also for int.class, whose objects are of Integer
    T object = (T) READ_AS.get(type).toJava(value);
    return object;
  }

  private static Collection<Object> all(Collection<Value> values, Collection<Object> objects) {
    values.forEach(each -> objects.add(toJava(each)));
    return objects;
  }
}
