package io.holdfast.model.plain;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Calls and implements the public interfaces of reactive libraries that Holdfast is not compiled against. */
final class ReactiveCalls {
  private ReactiveCalls() {
  }

  /** The method of this name that has the fewest parameters. */
  static Method method(Class<?> type, String name) {
    return Stream.of(type.getMethods()).filter(each -> each.getName().equals(name))
        .min(Comparator.comparing(Method::getParameterCount)).orElseThrow(() -> new IllegalArgumentException(
            "this version of " + type.getName() + " has no method " + name + "; return a CompletionStage"));
  }

  static Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException own ? own
          : new UndeclaredThrowableException(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /**
   * Implements an interface whose methods return nothing.
   *
   * @param signals gets each method that is called, with its argument or null
   */
  static Object implement(Class<?> type, BiConsumer<Method, Object> signals) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
      if (method.getDeclaringClass() == Object.class) {
        return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(signals);
      }
      signals.accept(method, arguments == null ? null : arguments[0]);
      return null;
    });
  }
}
