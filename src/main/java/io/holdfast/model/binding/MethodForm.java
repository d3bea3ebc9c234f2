package io.holdfast.model.binding;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeBindings;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.Names;
import io.vertx.core.Future;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * How the arguments and the result of one method become values.
 *
 * @param name of its operation
 * @param variables what the type variables of the method's class stand for
 */
@ApiStatus.Internal
public record MethodForm(Method method, String name, TypeBindings variables, List<Conversion> parameters,
    Conversion result) {
  /**
   * Reads a method of this class or interface.
   *
   * @param results finds the conversion for the method's return type
   * @throws IllegalArgumentException if a parameter or the result can never be a value
   */
  public static MethodForm of(JavaType owner, Method method, Conversions arguments,
      Function<JavaType, Conversion> results) {
    return of(owner, method, (parameter, variables) -> conversionOf(parameter, arguments, variables), results);
  }

  /** The same with a function that finds the conversion of each parameter. */
  public static MethodForm of(JavaType owner, Method method, BiFunction<Parameter, TypeBindings, Conversion> arguments,
      Function<JavaType, Conversion> results) {
    TypeBindings variables = supertype(owner, method.getDeclaringClass()).getBindings();
    return new MethodForm(method, Names.snakeCase(method.getName()), variables,
        Stream.of(method.getParameters()).map(each -> arguments.apply(each, variables)).toList(),
        results.apply(resolve(owner, method, method.getGenericReturnType())));
  }

  /** A type in the declaration of a method, as this class sees it. */
  public static JavaType resolve(JavaType owner, Method method, Type declared) {
    return TypeFactory.defaultInstance().resolveMemberType(declared,
        supertype(owner, method.getDeclaringClass()).getBindings());
  }

  /** Jackson may have cached a type whose supertype is a placeholder, if that names the type in its own arguments. */
  public static JavaType supertype(JavaType owner, Class<?> wanted) {
    JavaType found = owner.findSuperType(wanted);
    return found != null ? found : Stream.concat(Stream.ofNullable(owner.getRawClass().getGenericSuperclass()),
        Stream.of(owner.getRawClass().getGenericInterfaces()))
        .map(each -> TypeFactory.defaultInstance().resolveMemberType(each, owner.getBindings()))
        .filter(each -> wanted.isAssignableFrom(each.getRawClass())).findFirst().map(each -> supertype(each, wanted))
        .orElseGet(() -> TypeFactory.defaultInstance().constructType(wanted));
  }

  /** What a Future of this type completes with; any other type is returned as it is. */
  public static JavaType awaited(JavaType returned) {
    return returned.hasRawClass(Future.class) ? returned.containedTypeOrUnknown(0) : returned;
  }

  /** Throws an {@link IllegalArgumentException} that names the parameter if it can never be a value. */
  public static Conversion conversionOf(Parameter parameter, Conversions conversions, TypeBindings variables) {
    try {
      return conversions.of(parameter.getParameterizedType(), variables);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("parameter '" + parameter.getName() + "': " + e.getMessage(), e);
    }
  }

  /** The error for a method that has to be an operation. */
  public static IllegalArgumentException refusal(Method method, String why) {
    return new IllegalArgumentException(method.getDeclaringClass().getName() + "." + method.getName()
        + " cannot be an operation: " + why);
  }

  public MethodForm named(String other) {
    return new MethodForm(method, other, variables, parameters, result);
  }

  public MethodForm taking(List<Conversion> others) {
    return new MethodForm(method, name, variables, others, result);
  }
}
