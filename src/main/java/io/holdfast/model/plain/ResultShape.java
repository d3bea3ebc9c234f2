package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.binding.beans.PublishingBeans;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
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
 * @param future the declared class of a Future, CompletionStage or lazy result; null if the method answers at once
 * @param awaited the type of the result when it is there
 * @param item the type of the items of a stream, iterator, enumeration or publisher; null for any other result
 * @param mayBeItself whether the method can return its own object
 * @param lazy null unless the result needs a subscriber
 * @param inner the shape of a lazy result inside this one; null if none is declared
 */
@ApiStatus.Internal
public record ResultShape(Class<?> future, JavaType awaited, JavaType item, boolean mayBeItself, LazyResult lazy,
    ResultShape inner) {
  /** Where the declaration does not say how deep they are nested. A future may even hold itself. */
  private static final int MOST_WRAPPERS = 8;
  private static final List<Class<?>> FUTURES = List.of(Future.class, CompletionStage.class);
  private static final List<Class<?>> SEQUENCES = List.of(BaseStream.class, Iterator.class, Enumeration.class);
  private static final Map<Class<?>, Function<List<?>, Object>> OF_LIST = Map.of(
      List.class, items -> items,
      Stream.class, List::stream,
      IntStream.class, items -> items.stream().mapToInt(Integer.class::cast),
      LongStream.class, items -> items.stream().mapToLong(Long.class::cast),
      DoubleStream.class, items -> items.stream().mapToDouble(Double.class::cast),
      Iterator.class, List::iterator,
      Enumeration.class, Collections::enumeration);

  /** Reads the return type of a method of this class or interface. */
  public static ResultShape of(Class<?> owner, JavaType returned) {
    // The fluent methods of a publisher return the shared object, which nobody has asked to subscribe to.
    LazyResult lazy = returned.isTypeOrSuperTypeOf(owner) ? null : LazyResult.of(returned.getRawClass());
    JavaType later = lazy == null ? contentOf(returned, FUTURES) : lazy.contentOf(returned);
    if (lazy != null && lazy.hasMany()) {
      return new ResultShape(returned.getRawClass(),
          TypeFactory.defaultInstance().constructCollectionType(List.class, later), later, false, lazy, null);
    } else if (later != null && !later.isTypeOrSuperTypeOf(owner) && LazyResult.inside(later) != null) {
      ResultShape inner = of(owner, later);
      return new ResultShape(returned.getRawClass(), inner.awaited, inner.item, inner.mayBeItself, lazy, inner);
    }
    JavaType awaited = later == null ? returned : later;
    Class<?> raw = awaited.getRawClass();
    // A class of data may be an iterator besides.
    JavaType item = raw != owner && awaited.isAbstract() ? contentOf(awaited, SEQUENCES) : null;
    return new ResultShape(later == null ? null : returned.getRawClass(), awaited, item,
        item == null && raw.isAssignableFrom(owner), lazy, null);
  }

  /** The same for a caller, which means the data if it declares a publisher with getters that no proxy can make. */
  public static ResultShape ofCaller(Class<?> owner, JavaType returned) {
    ResultShape shape = of(owner, returned);
    return shape.lazy != null && PublishingBeans.isOne(shape.future) && !LazyAnswer.canMake(shape.future)
        ? new ResultShape(null, returned, null, false, null, null) : shape;
  }

  /** Returns true if the declaration names a lazy result. */
  public boolean hasLazy() {
    return lazy != null || inner != null;
  }

  /** Returns true if the innermost lazy result has many values. */
  public boolean hasMany() {
    return inner != null ? inner.hasMany() : lazy != null && lazy.hasMany();
  }

  /** The most futures and lazy results that can be around the data. */
  int depth() {
    return inner != null ? 1 + inner.depth() : awaited.isJavaLangObject() ? MOST_WRAPPERS : future == null ? 0 : 1;
  }

  /** Throws an {@link IllegalArgumentException} for a method that gives its result to a coroutine. */
  public static void requireNoCoroutine(Method method) {
    Class<?>[] types = method.getParameterTypes();
    if (types.length > 0 && types[types.length - 1].getName().equals("kotlin.coroutines.Continuation")) {
      throw new IllegalArgumentException("it is a suspend function, which only a coroutine can call; add a function "
          + "that calls it in future { } of kotlinx.coroutines, and returns that CompletableFuture");
    }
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
    ResultItems items = new ResultItems(operation, item);
    if (sequence instanceof BaseStream<?, ?> stream) {
      try (stream) {
        stream.sequential().spliterator().forEachRemaining(items); // its iterator would buffer an endless flatMap
      }
    } else {
      (sequence instanceof Enumeration<?> all ? all.asIterator() : (Iterator<?>) sequence).forEachRemaining(items);
    }
    return items.list();
  }

  // ---------------------------------------------------------------- at the caller

  /** Whether a caller with this declaration gets its proxy from a fluent method. */
  public boolean takesProxy() {
    return mayBeItself && !awaited.isJavaLangObject();
  }

  /** What ends the overload of a caller with this declaration. */
  public String wish() {
    return takesProxy() ? Signatures.FLUENT
        : !hasLazy() && PublishingBeans.isOne(awaited.getRawClass()) ? Signatures.COPY : "";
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
    if (inner != null) {
      return lazyReader(inner.reader(conversions, copies));
    } else if (item != null && OF_LIST.containsKey(awaited.getRawClass())) {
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

  /** The host has subscribed already, so the caller's lazy result only repeats the answer. */
  private Conversion lazyReader(Conversion data) {
    if (takesProxy()) {
      throw new IllegalArgumentException("a proxy cannot put itself into a nested " + inner.future.getName()
          + "; declare only one future or lazy result");
    }
    LazyAnswer answer = LazyAnswer.of(inner.future);
    return Conversion.of(data.expects(), value -> {
      Future<?> read = Future.succeededFuture(value == Value.none() && inner.lazy.hasMany() ? null
          : data.toJava(value));
      return answer.calling(() -> read);
    }, data::toValue);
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
