package io.holdfast.model.plain;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the declarations behind a class that a framework has generated. Generated methods lack type arguments,
 * parameter names and annotations. Calls still go through the proxy, so its advice runs.
 */
@ApiStatus.Internal
public final class FrameworkProxy {
  /** How CGLIB, Spring, Guice, Javassist, Weld, OpenWebBeans, Byte Buddy and the JVM name what they generate. */
  private static final Pattern GENERATED = Pattern.compile("\\$\\$(SpringCGLIB|EnhancerBy|Owb|Lambda)|_\\$\\$_"
      + "|\\$(HibernateProxy|ByteBuddy|MockitoMock)(\\$|$)");
  /** Quarkus and Micronaut generate classes with ordinary names, and mark them with an interface. */
  private static final Pattern MARK = Pattern.compile(
      "io\\.quarkus\\.arc\\.(ClientProxy|Subclass)|io\\.micronaut\\.aop\\.\\w*(Intercepted|Introduced)\\w*");
  private static final Pattern OF_FRAMEWORK = Pattern.compile(
      "org\\.springframework\\.(aop\\.|cglib\\.|context\\.annotation\\.|core\\.\\w+Proxy$)|net\\.sf\\.cglib\\."
      + "|javassist\\.|org\\.hibernate\\.(proxy|engine)\\.|org\\.jboss\\.weld\\.|org\\.apache\\.webbeans\\."
      + "|org\\.mockito\\.|io\\.quarkus\\.arc\\.|io\\.micronaut\\.(aop|inject)\\.");
  private static final String KNOWS_TARGET = "org.springframework.core.DecoratingProxy";

  private final Class<?> behind;
  private final List<Class<?>> interfaces = new ArrayList<>();
  private final List<Method> declarations;

  /** The instance is null if there is none yet. */
  FrameworkProxy(Class<?> generated, Object instance) {
    Class<?> written = generated;
    for (; isGenerated(written); written = written.getSuperclass()) {
      Stream.of(written.getInterfaces()).filter(each -> !OF_FRAMEWORK.matcher(each.getName()).lookingAt())
          .forEach(interfaces::add);
    }
    behind = written != Proxy.class && written != Object.class ? written : targetOf(generated, instance)
        .filter(target -> interfaces.stream().noneMatch(each -> knowsMore(each, target))).orElse(generated);
    declarations = Stream.concat(Stream.of(written), interfaces.stream()).flatMap(each -> Stream.of(each.getMethods()))
        .toList();
  }

  /** Returns the class or the first interface behind a generated class, and any other class as it is. */
  public static Class<?> writtenType(Class<?> type) {
    if (!isGenerated(type)) {
      return type;
    }
    FrameworkProxy proxy = new FrameworkProxy(type, null);
    return proxy.behind != type || proxy.interfaces.isEmpty() ? proxy.behind : proxy.interfaces.get(0);
  }

  static boolean isGenerated(Class<?> type) {
    return !type.isInterface() && (Proxy.isProxyClass(type) || GENERATED.matcher(type.getName()).find()
        || Stream.of(type.getInterfaces()).anyMatch(each -> MARK.matcher(each.getName()).matches()));
  }

  /** A proxy of the JDK has only raw interfaces, but Spring knows the class that implements them. */
  private static Optional<Class<?>> targetOf(Class<?> generated, Object instance) {
    for (Class<?> each : generated.getInterfaces()) {
      if (instance != null && each.getName().equals(KNOWS_TARGET)) {
        try {
          return Optional.ofNullable((Class<?>) each.getMethod("getDecoratedClass").invoke(instance));
        } catch (ReflectiveOperationException unknown) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }

  /** A repository of Spring Data names its types in its interface, and its target is a generic class. */
  private static boolean knowsMore(Class<?> declared, Class<?> target) {
    return !declared.isAssignableFrom(target)
        && PlainClass.supertypes(declared).skip(1).anyMatch(each -> each.getTypeParameters().length > 0);
  }

  /** The class whose type arguments count. It is the generated class itself if only interfaces are behind it. */
  Class<?> behind() {
    return behind;
  }

  /** Returns the method as its author has declared it; empty for a method of the framework. */
  Optional<Method> declarationOf(Method generated) {
    return declarations.stream().filter(each -> isSame(each, generated))
        .reduce((one, other) -> one.getDeclaringClass().isAssignableFrom(other.getDeclaringClass()) ? other : one)
        .map(this::implementationOf);
  }

  /** Declared exceptions choose a method's thread, so an implementation with other exceptions does not count. */
  private Method implementationOf(Method declared) {
    return Stream.of(behind.getMethods()).filter(each -> isSame(each, declared) && !each.isBridge()
        && !isGenerated(each.getDeclaringClass())
        && Arrays.equals(each.getExceptionTypes(), declared.getExceptionTypes())).findFirst().orElse(declared);
  }

  private static boolean isSame(Method one, Method other) {
    return PlainClass.haveSameSignature(one, other) && one.getReturnType() == other.getReturnType();
  }
}
