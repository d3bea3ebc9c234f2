package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A constructor that takes properties of its class, although no annotation says so.
 *
 * <p>By default, neither javac nor Kotlin keeps the names of parameters. But Lombok, Kotlin and most people list them
 * in the order of the fields. That order is only an assumption, which {@link VerifyingInstantiator} checks.
 *
 * @param matches each has a property for each parameter, and the likeliest comes first. There are several if the
 *     parameters have no names and leave out a field of the same type as one of them
 */
record BeanConstructor(Constructor<?> constructor, List<List<WrittenProperty>> matches, boolean isAssumed) {
  static final String ADVICE = "name the parameters after the fields and compile with -parameters, or add "
      + "@ConstructorProperties";
  private static final int MOST_MATCHES = 256;

  /** Returns the constructor that takes the most properties and nothing else, or null if there is none. */
  static BeanConstructor of(Class<?> type, List<WrittenProperty> written) {
    return Arrays.stream(type.getDeclaredConstructors())
        .filter(each -> each.getParameterCount() > 0 && !each.isSynthetic() && each.trySetAccessible())
        .map(each -> each.getParameters()[0].isNamePresent() ? byNames(each, written) : byOrder(each, written))
        .filter(Objects::nonNull)
        .max(Comparator.comparing((BeanConstructor each) -> !each.isAssumed)
            .thenComparing(each -> each.constructor.getParameterCount())
            .thenComparing(each -> each.constructor.toString())) // reflection has no fixed order
        .orElse(null);
  }

  private static BeanConstructor byNames(Constructor<?> constructor, List<WrittenProperty> written) {
    List<WrittenProperty> taken = Arrays.stream(constructor.getParameters()).flatMap(parameter -> written.stream()
        .filter(each -> each.isCalled(parameter.getName()) && takes(parameter, each)).limit(1)).distinct().toList();
    // A parameter may be called anything, as in Point(int a, int b).
    return taken.size() == constructor.getParameterCount() ? new BeanConstructor(constructor, List.of(taken), false)
        : byOrder(constructor, written);
  }

  private static boolean takes(Parameter parameter, WrittenProperty property) {
    return boxed(parameter.getType()).isAssignableFrom(boxed(property.type()))
        || property.field() != null && parameter.getType().isAssignableFrom(property.field().getType())
        || parameter.isVarArgs() && Iterable.class.isAssignableFrom(property.type());
  }

  private static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  private static BeanConstructor byOrder(Constructor<?> constructor, List<WrittenProperty> written) {
    List<WrittenProperty> all = new ArrayList<>();
    for (Class<?> type = constructor.getDeclaringClass(); type != null; type = type.getSuperclass()) {
      all.addAll(0, inOrderOfFields(type, written));
    }
    List<Parameter> parameters = List.of(constructor.getParameters());
    Set<List<WrittenProperty>> matches = new LinkedHashSet<>();
    addMatches(parameters, finalOnes(all), List.of(), matches);
    addMatches(parameters, all, List.of(), matches);
    return matches.isEmpty() ? null : new BeanConstructor(constructor, List.copyOf(matches), true);
  }

  private static List<WrittenProperty> inOrderOfFields(Class<?> type, List<WrittenProperty> written) {
    return Arrays.stream(type.getDeclaredFields())
        .flatMap(field -> written.stream().filter(each -> field.equals(each.field())).limit(1))
        .filter(each -> each.field().trySetAccessible()).toList();
  }

  private static List<WrittenProperty> finalOnes(List<WrittenProperty> properties) {
    return properties.stream().filter(each -> Modifier.isFinal(each.field().getModifiers())).toList();
  }

  /** Adds each way to give the remaining parameters candidates in their order. Returns false if there is none. */
  private static boolean addMatches(List<Parameter> parameters, List<WrittenProperty> candidates,
      List<WrittenProperty> taken, Set<List<WrittenProperty>> matches) {
    if (taken.size() == parameters.size()) {
      matches.add(taken);
      return true;
    }
    boolean any = false;
    for (int i = 0; i < candidates.size() && matches.size() < MOST_MATCHES; i++) {
      WrittenProperty next = candidates.get(i);
      if (isSame(parameters.get(taken.size()).getParameterizedType(), next.field().getGenericType())) {
        if (!addMatches(parameters, candidates.subList(i + 1, candidates.size()),
            Stream.concat(taken.stream(), Stream.of(next)).toList(), matches)) {
          break; // a later candidate would leave even fewer
        }
        any = true;
      }
    }
    return any;
  }

  /** Resolving removes the wildcards that Kotlin adds to the types of parameters. */
  private static boolean isSame(Type one, Type other) {
    TypeFactory types = TypeFactory.defaultInstance();
    return one.equals(other) || types.constructType(one).equals(types.constructType(other));
  }
}
