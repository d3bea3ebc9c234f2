package io.holdfast.model.reference;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.MethodForm;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.EventListener;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Reads the methods whose parameters may be proxies or listeners. */
@ApiStatus.Internal
public final class ReferenceForms {
  private ReferenceForms() {
  }

  /**
   * As {@link MethodForm#of}. A parameter that cannot be a value may be a listener.
   *
   * @param arguments converts all other parameters
   */
  public static MethodForm of(JavaType owner, Method method, Conversions arguments,
      Function<JavaType, Conversion> results) {
    return MethodForm.of(owner, method, (parameter, variables) -> {
      JavaType type = MethodForm.resolve(owner, method, parameter.getParameterizedType());
      if (!RemoteTypes.isListener(type.getRawClass()) || callsBackAtOnce(owner, method, type)) {
        return MethodForm.conversionOf(parameter, arguments, variables);
      }
      type = withLowerBounds(type, parameter.getParameterizedType(), each -> MethodForm.resolve(owner, method, each));
      try {
        ListenerType.of(type);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("parameter '" + parameter.getName() + "': " + e.getMessage(), e);
      }
      return new ProxyConversion(type, true, null);
    }, results);
  }

  /** A {@code Consumer<? super Order>} gets orders, but Jackson resolves that wildcard to {@code Object}. */
  private static JavaType withLowerBounds(JavaType listener, Type declared, Function<Type, JavaType> resolve) {
    return !(declared instanceof ParameterizedType generic) ? listener : TypeFactory.defaultInstance()
        .constructParametricType(listener.getRawClass(), Stream.of(generic.getActualTypeArguments())
            .map(each -> each instanceof WildcardType any && any.getLowerBounds().length > 0
                ? any.getLowerBounds()[0] : each).map(resolve).toArray(JavaType[]::new));
  }

  /** The JDK's {@code forEach} and {@code ifPresent} promise that their function has run when they return. */
  private static boolean callsBackAtOnce(JavaType owner, Method method, JavaType listener) {
    return method.getName().startsWith("forEach") || !listener.isTypeOrSubTypeOf(EventListener.class)
        && isDeclaredByJdk(owner.getRawClass(), method);
  }

  private static boolean isDeclaredByJdk(Class<?> type, Method method) {
    if (RemoteTypes.isOfJdk(type)) {
      return Stream.of(type.getMethods()).anyMatch(each -> each.getName().equals(method.getName())
          && Arrays.equals(each.getParameterTypes(), method.getParameterTypes()));
    }
    return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .anyMatch(each -> isDeclaredByJdk(each, method));
  }

  /** Returns null unless the conversion is that of a parameter which takes a listener. */
  public static JavaType listenerOf(Conversion parameter) {
    return parameter instanceof ProxyConversion its && its.takesListener() ? its.type() : null;
  }
}
