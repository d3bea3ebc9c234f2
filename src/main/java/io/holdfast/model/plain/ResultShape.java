package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.BaseStream;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a method wraps its data in. The host unwraps the data, and a blocking proxy wraps it again.
 *
 * @param future the declared class of a Future or CompletionStage; null if the method answers at once
 * @param awaited the type of the result when it is there
 * @param item the type of the items of a stream, iterator or enumeration; null for any other result
 * @param mayBeItself whether the method can return its own object
 */
@ApiStatus.Internal
public record ResultShape(Class<?> future, JavaType awaited, JavaType item, boolean mayBeItself) {
  /** The usual limit of a message. A stream may be endless, so it is measured while it is read. */
  static final long MOST_BYTES = 16 << 20;
  private static final List<Class<?>> FUTURES = List.of(Future.class, CompletionStage.class);
  private static final List<Class<?>> SEQUENCES = List.of(BaseStream.class, Iterator.class, Enumeration.class);
  private static final Map<Class<?>, Function<List<?>, Object>> OF_LIST = Map.of(
      Stream.class, List::stream,
      IntStream.class, items -> items.stream().mapToInt(Integer.class::cast),
      LongStream.class, items -> items.stream().mapToLong(Long.class::cast),
      DoubleStream.class, items -> items.stream().mapToDouble(Double.class::cast),
      Iterator.class, List::iterator,
      Enumeration.class, Collections::enumeration);

  /** Reads the return type of a method of this class or interface. */
  public static ResultShape of(Class<?> owner, JavaType returned) {
    JavaType later = contentOf(returned, FUTURES);
    JavaType awaited = later == null ? returned : later;
    Class<?> raw = awaited.getRawClass();
    // A class of data may be an iterator besides.
    JavaType item = raw != owner && awaited.isAbstract() ? contentOf(awaited, SEQUENCES) : null;
    return new ResultShape(later == null ? null : returned.getRawClass(), awaited, item,
        item == null && raw.isAssignableFrom(owner));
  }

  private static JavaType contentOf(JavaType type, List<Class<?>> containers) {
    return containers.stream().filter(type::isTypeOrSubTypeOf).findFirst()
        .map(container -> MethodForm.supertype(type, container).containedTypeOrUnknown(0)).orElse(null);
  }

  // ---------------------------------------------------------------- at the object

  /** Converts the result, or one item of it. */
  Conversion writer() {
    try {
      return new Conversions(Conversions.TypeUse.PLAIN_RESULT).of(item == null ? awaited : item);
    } catch (IllegalArgumentException noValue) {
      if (!mayBeItself) {
        throw noValue;
      }
      return Conversion.of("any value", value -> value, JavaValues::toValue);
    }
  }

  /** Reads a stream, an iterator or an enumeration to its end, and closes a stream. */
  static Value collect(String operation, Object sequence, Function<Object, Value> item) {
    List<Value> items = new ArrayList<>();
    long[] bytes = {0};
    Consumer<Object> add = each -> {
      Value value = item.apply(each);
      bytes[0] += Weight.of(value, MOST_BYTES + 1);
      if (bytes[0] > MOST_BYTES) {
        throw new Failed("OverflowError", operation + " has run, but its items take more than " + MOST_BYTES
            + " bytes, the limit; call a method that returns fewer");
      }
      items.add(value);
    };
    if (sequence instanceof BaseStream<?, ?> stream) {
      try (stream) {
        stream.sequential().spliterator().forEachRemaining(add); // its iterator would buffer an endless flatMap
      }
    } else {
      (sequence instanceof Enumeration<?> all ? all.asIterator() : (Iterator<?>) sequence).forEachRemaining(add);
    }
    return new ListValue(items);
  }

  // ---------------------------------------------------------------- at the caller

  /** Whether a caller with this declaration gets its proxy from a fluent method. */
  public boolean takesProxy() {
    return mayBeItself && !awaited.isJavaLangObject();
  }

  /** Converts an answer to the awaited type. If that {@link #takesProxy}, a reference is left to the proxy. */
  public Conversion reader(Conversions conversions) {
    return reader(conversions, conversions::of);
  }

  /** The same for an interface of the class itself, whose sorted results promise the order of the original. */
  public Conversion readerInOrder(Conversions conversions) {
    return reader(conversions, type -> SortedCopies.readerOf(type, conversions));
  }

  private Conversion reader(Conversions conversions, Function<JavaType, Conversion> copies) {
    if (item != null && OF_LIST.containsKey(awaited.getRawClass())) {
      Conversion list = conversions.of(TypeFactory.defaultInstance().constructCollectionType(List.class, item));
      return Conversion.of(list.expects(), value -> value == Value.none() ? null
          : OF_LIST.get(awaited.getRawClass()).apply(Collections.unmodifiableList((List<?>) list.toJava(value))),
          list::toValue);
    } else if (!takesProxy()) {
      return copies.apply(awaited);
    }
    Conversion copy = readerOfCopy(copies);
    return Conversion.of(copy.expects(), value -> value instanceof RefValue ? value : copy.toJava(value),
        copy::toValue);
  }

  private Conversion readerOfCopy(Function<JavaType, Conversion> copies) {
    try {
      return copies.apply(awaited);
    } catch (IllegalArgumentException noValue) {
      return Conversion.of("a shared object", value -> value == Value.none() ? null : (RefValue) value,
          JavaValues::toValue);
    }
  }
}
