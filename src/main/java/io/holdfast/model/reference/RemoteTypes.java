package io.holdfast.model.reference;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.holdfast.system.PerClass;
import io.vertx.core.Future;
import java.io.Flushable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Decides which interfaces travel by reference. Only declarations count, never the object that implements them. */
@ApiStatus.Internal
public final class RemoteTypes {
  private static final ClassValue<Boolean> IS_REMOTE = new PerClass<>(type ->
      canBeRemote(type) && (isOfRmi(type) || isView(type) && returnsFutures(type)));

  private RemoteTypes() {
  }

  /** Whether the interface itself says so: it extends {@code java.rmi.Remote}, or its methods return Futures. */
  public static boolean isRemote(Class<?> type) {
    return IS_REMOTE.get(type);
  }

  /** Whether a deployment may declare the type remote. */
  public static boolean canBeRemote(Class<?> type) {
    return isNoValue(type) && !isOfJdk(type) && !type.getName().startsWith("io.vertx.core.");
  }

  /** Whether no method of the interface makes its caller wait. */
  public static boolean isView(Class<?> type) {
    return abstractMethods(type).allMatch(each -> each.getReturnType() == Future.class
        || each.getReturnType() == void.class);
  }

  public static boolean returnsFutures(Class<?> type) {
    return abstractMethods(type).anyMatch(each -> each.getReturnType() == Future.class);
  }

  /** By its name, because a runtime may lack the module {@code java.rmi}. */
  public static boolean isOfRmi(Class<?> type) {
    return type.getName().equals("java.rmi.Remote") || Stream.of(type.getInterfaces()).anyMatch(RemoteTypes::isOfRmi);
  }

  /** Whether the interface only takes events. Whoever closes or flushes a resource expects that to be done. */
  public static boolean isListener(Class<?> type) {
    boolean isResource = isOfJdk(type) && (AutoCloseable.class.isAssignableFrom(type) || type == Flushable.class);
    return isNoValue(type) && !isResource && abstractMethods(type).allMatch(RemoteTypes::isEvent)
        && events(type).findAny().isPresent();
  }

  public static boolean isRemoteOrListener(Class<?> type) {
    return isRemote(type) || isListener(type);
  }

  static Stream<Method> events(Class<?> listener) {
    return methods(listener).filter(RemoteTypes::isEvent);
  }

  private static boolean isEvent(Method method) {
    return method.getReturnType() == void.class || method.getGenericReturnType() instanceof ParameterizedType later
        && later.getRawType() == Future.class && later.getActualTypeArguments()[0] == Void.class;
  }

  /** Without those that the interface repeats from {@code Object}. */
  public static Stream<Method> methods(Class<?> type) {
    return Stream.of(type.getMethods()).filter(each -> !Modifier.isStatic(each.getModifiers()) && !each.isBridge())
        .filter(each -> Stream.of(Object.class.getMethods()).noneMatch(its -> its.getName().equals(each.getName())
            && Arrays.equals(its.getParameterTypes(), each.getParameterTypes())));
  }

  static Stream<Method> abstractMethods(Class<?> type) {
    return methods(type).filter(each -> Modifier.isAbstract(each.getModifiers()));
  }

  private static boolean isNoValue(Class<?> type) {
    return type.isInterface() && !type.isSealed() && !type.isAnnotation()
        && Stream.of(Collection.class, Map.class, Map.Entry.class).noneMatch(each -> each.isAssignableFrom(type))
        && Stream.of(JsonTypeInfo.class, JsonSerialize.class, JsonDeserialize.class)
            .noneMatch(type::isAnnotationPresent);
  }

  public static boolean isOfJdk(Class<?> type) {
    return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
  }

  /**
   * The first two parts of a class's package, such as {@code com.example.}; empty for the unnamed package. They tell
   * an application from its libraries, even in a fat jar.
   */
  public static String vendorOf(String className) {
    int first = className.indexOf('.');
    int second = className.indexOf('.', first + 1);
    return className.substring(0, (second < 0 ? first : second) + 1);
  }
}
