package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.reference.ReferenceForms;
import io.holdfast.model.reference.RemoteTypes;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The type arguments that an instance of a generic class takes from its first typed proxy. They then apply to every
 * caller, and never change, because a key that was stored as a Long is not found as an Integer. For the same reason,
 * the instance takes none after it has been given an erased argument. Until it has types, a generic class refuses the
 * arguments whose class would be a guess, and so does a raw subclass. The JDK's containers mostly reveal their types by
 * their contents. Thread-safe.
 */
@ApiStatus.Internal
public final class CallersTypes {
  private static final Logger log = LoggerFactory.getLogger(CallersTypes.class);

  private final JavaType type;
  private final boolean needsTypes;
  private volatile String closedBecause; // null while a proxy can give types
  private volatile boolean isSettled;
  private volatile ItemTypes taken;

  /** Without an instance, the class has several objects, or one that outlives what this host remembers. */
  CallersTypes(JavaType type, boolean hasInstance) {
    this.type = type;
    Class<?> raw = type.getRawClass();
    needsTypes = !RemoteTypes.isOfJdk(raw) && (raw.getTypeParameters().length > 0
        || raw.getGenericSuperclass() instanceof Class<?> erased && erased.getTypeParameters().length > 0);
    closedBecause = hasInstance ? null : "only an instance that is deployed as it is takes them from a proxy";
  }

  /** Whether Java has erased type arguments of this class or of a supertype. */
  static boolean matterFor(JavaType type) {
    Class<?> raw = type.getRawClass();
    return !type.hasGenericTypes() && (raw.getTypeParameters().length > 0
        || Stream.concat(Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
            .anyMatch(each -> each instanceof Class<?> erased ? erased.getTypeParameters().length > 0
                : TypeArguments.areIn(each)));
  }

  /** Returns a form whose erased parameters follow the types that are taken later. */
  MethodForm applyTo(MethodForm form) {
    Type[] declared = form.method().getGenericParameterTypes();
    return form.taking(IntStream.range(0, declared.length).mapToObj(i -> ItemTypes.isErased(declared[i])
        && ReferenceForms.listenerOf(form.parameters().get(i)) == null ? following(form, i) : form.parameters().get(i))
        .toList());
  }

  private Conversion following(MethodForm form, int index) {
    Conversion erased = form.parameters().get(index);
    boolean mayBeStored = TypeArguments.areIn(form.method().getGenericParameterTypes()[index]);
    boolean isMap = Map.class.isAssignableFrom(form.method().getParameterTypes()[index]);
    AtomicReference<Conversion> typed = new AtomicReference<>();
    return Conversion.of(erased.expects(), given -> {
      if (taken == null) {
        return untyped(erased.toJava(given), isMap, mayBeStored);
      } else if (typed.get() == null) {
        typed.set(taken.conversionOf(form, index));
      }
      return typed.get().toJava(given);
    }, erased::toValue);
  }

  private Object untyped(Object argument, boolean isMap, boolean mayBeStored) {
    // A parameter such as Map<K, V> or Map<String, V> says that it is a map.
    if (needsTypes && (argument instanceof Map<?, ?> map && isMap
        ? isGuessed(map.keySet()) || isGuessed(map.values()) : isGuessed(argument))) {
      throw new IllegalArgumentException("nobody has named the type arguments of " + type.getRawClass().getName()
          + (closedBecause == null ? "" : " (a proxy cannot, because " + closedBecause + ")")
          + ", so a number or a dict may not equal what the object holds. Name them with "
          + "SharedVerticle.typeArguments, or in a subclass; Object takes any value");
    } else if (mayBeStored && !isSettled && closedBecause == null) {
      settle(null);
    }
    return argument;
  }

  /** A Long does not equal an Integer, nor a Map a record. */
  private static boolean isGuessed(Object argument) {
    Iterable<?> items = argument instanceof Object[] array ? Arrays.asList(array)
        : argument instanceof Iterable<?> all ? all : List.of();
    return argument instanceof Long || argument instanceof Double || argument instanceof Map
        || StreamSupport.stream(items.spliterator(), false).anyMatch(CallersTypes::isGuessed);
  }

  /**
   * Notes a call before its arguments are converted.
   *
   * @param text the type arguments that it carries; null for none
   */
  public void note(String text) {
    if (!isSettled && text != null) {
      settle(text);
    }
  }

  private synchronized void settle(String text) {
    if (text == null) {
      closedBecause = "an earlier caller has passed arguments without these types";
    } else if (!isSettled) {
      if (closedBecause == null) {
        JavaType named = TypeArguments.read(type, text, () -> closedBecause = "a caller can name only the "
            + "JDK's value classes, and only for the type parameters of the class or its interfaces");
        taken = needsTypes && closedBecause != null ? null : new ItemTypes(type, named, true);
      }
      isSettled = true;
      if (closedBecause != null && !needsTypes) {
        log.warn("A shared {} ignores type arguments of a proxy, because {}. Its methods get a Long, a Map and so on "
            + "instead, which may not equal what it holds. Name the types with SharedVerticle.typeArguments, or in a "
            + "subclass", type.getRawClass().getName(), closedBecause);
      }
    }
  }
}
