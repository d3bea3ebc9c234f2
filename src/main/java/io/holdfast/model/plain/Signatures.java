package io.holdfast.model.plain;

import io.holdfast.model.Arguments;
import io.holdfast.model.Names;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The texts by which callers name an overload. They are only compared, and never load a class. */
@ApiStatus.Internal
public final class Signatures {
  /** Ends the overload of a caller that expects its own proxy as the result. */
  public static final String FLUENT = ":this";
  /** Ends the overload of a caller that expects a copy of a result which is a publisher, too. */
  public static final String COPY = ":copy";
  /** The best fit, for a caller that cannot use a reference: it gets null from a fluent method. */
  public static final String UNCHAINED = Arguments.BEST_FIT + ":null";

  private Signatures() {
  }

  /** For example {@code int,Object}. */
  public static String parametersOf(Executable code) {
    return Stream.of(code.getParameterTypes()).map(Signatures::nameOf).collect(Collectors.joining(","));
  }

  /** For example {@code add_all(int,java.util.Collection)}. */
  public static String of(Method method) {
    return of(Names.snakeCase(method.getName()), parametersOf(method));
  }

  public static String of(String name, String parameters) {
    return name + "(" + parameters + ")";
  }

  /** The types that a caller has named; null if it has named none. */
  public static String parametersIn(String overload) {
    if (overload == null || overload.startsWith(Arguments.BEST_FIT)) {
      return null;
    }
    return overload.endsWith(FLUENT) || overload.endsWith(COPY) ? overload.substring(0, overload.lastIndexOf(':'))
        : overload;
  }

  static String nameOf(Class<?> type) {
    return type.getPackageName().equals("java.lang") ? type.getSimpleName() : type.getTypeName();
  }
}
