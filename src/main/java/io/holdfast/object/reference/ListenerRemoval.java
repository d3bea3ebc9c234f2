package io.holdfast.object.reference;

import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.reference.ReferenceForms;
import io.holdfast.model.reference.RemoteTypes;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The methods that a deployment has named for removing an ended listener. Immutable. */
@ApiStatus.Internal
public final class ListenerRemoval {
  public static final ListenerRemoval UNDECLARED = new ListenerRemoval(List.of());

  private final List<Remover> removers;

  /** @param type the objects of this class have the method */
  private record Remover(Class<?> type, Method method, String operation) {
  }

  private ListenerRemoval(List<Remover> removers) {
    this.removers = removers;
  }

  /** Adds each overload that takes only a listener. Throws {@link IllegalArgumentException} if there is none. */
  public ListenerRemoval with(Class<?> type, String name) {
    Map<Class<?>, Remover> byParameter = new LinkedHashMap<>();
    Stream.concat(Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(each -> Stream.of(each.getDeclaredMethods())), Stream.of(type.getMethods()))
        .filter(each -> each.getName().equals(name) && takesListener(each) && each.trySetAccessible())
        .forEach(each -> byParameter.putIfAbsent(each.getParameterTypes()[0],
            new Remover(type, each, Names.snakeCase(name))));
    if (byParameter.isEmpty()) {
      throw new IllegalArgumentException(type.getName() + " has no method '" + name + "' whose only parameter is a "
          + "listener; name such a method, or add one, which may be private");
    }
    return new ListenerRemoval(Stream.concat(removers.stream(), byParameter.values().stream()).distinct().toList());
  }

  private static boolean takesListener(Method method) {
    return method.getParameterCount() == 1 && !method.isBridge() && !Modifier.isStatic(method.getModifiers())
        && (method.getParameterTypes()[0].isInterface() || method.getParameterTypes()[0] == Object.class);
  }

  /** A method that takes a listener. An interface whose methods return Futures may also stand for a shared object. */
  public static Optional<Method> firstTakingListener(TypeModel model) {
    return model.operations().stream().flatMap(each -> Stream.concat(Stream.of(each), each.overloads().stream()))
        .filter(each -> each.plain() != null && each.parameters().stream()
            .map(parameter -> ReferenceForms.listenerOf(parameter.conversion())).filter(Objects::nonNull)
            .anyMatch(type -> !RemoteTypes.returnsFutures(type.getRawClass())))
        .map(OperationModel::method).findFirst();
  }

  boolean isDeclared() {
    return !removers.isEmpty();
  }

  /** Whether this operation of the object is one of the methods. */
  boolean isRemoval(Object target, String operation) {
    return removers.stream().anyMatch(each -> each.operation.equals(operation) && each.type.isInstance(target));
  }

  /** The methods of the object that take the listener. */
  List<Method> methodsOf(Object target, Object listener) {
    return removers.stream().filter(each -> each.type.isInstance(target)).map(Remover::method)
        .filter(each -> each.getParameterTypes()[0].isInstance(listener)).distinct().toList();
  }
}
