package io.holdfast.model.fields;

import io.holdfast.model.OperationModel;
import io.holdfast.model.fields.JdkAccess.Use;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import io.holdfast.system.UsedMembers;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The methods and fields that the code of a class uses. All are empty on a JVM that does not tell. */
@ApiStatus.Internal
public final class CalledMethods {
  /** Guava's clocks wrap the JDK's. */
  private static final Set<String> NANO_TIME = Set.of("java.lang.System.nanoTime",
      "com.google.common.base.Ticker.read",
      "com.google.common.util.concurrent.RateLimiter$SleepingStopwatch.readMicros");
  private static final ClassValue<List<Use>> USES = new PerClass<>(type ->
      Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass).filter(each -> !RemoteTypes.isOfJdk(each))
          .flatMap(each -> JdkAccess.usesOf(each).stream()).distinct().toList());
  private static final ClassValue<Boolean> READS_NANO_TIME = new PerClass<>(type ->
      Stream.concat(Stream.of(type), helpersOf(type)).flatMap(CalledMethods::of).anyMatch(NANO_TIME::contains));

  private CalledMethods() {
  }

  /** As {@code package.Class.method}, with those of its superclasses. */
  public static Stream<String> of(Class<?> type) {
    return USES.get(type).stream().filter(use -> !use.isField()).map(use -> use.owner() + "." + use.name());
  }

  /**
   * The methods of which the class or a superclass makes a serializable reference, such as {@code Seat::expire} for a
   * reminder. The compiler repeats each of those in one method. Blocks.
   */
  public static Predicate<Method> referredToBy(Class<?> type) {
    Set<String> lineage = PlainClass.supertypes(type).map(each -> each.getName().replace('.', '/'))
        .collect(Collectors.toSet());
    Set<String> referred = PlainClass.supertypes(type).filter(each -> !RemoteTypes.isOfJdk(each))
        .flatMap(each -> UsedMembers.byMethod(each).stream())
        .filter(body -> body.method().startsWith("$deserializeLambda$")).flatMap(body -> body.lambdas().stream())
        .map(use -> use.member().split("\\.", 2)).filter(parts -> lineage.contains(parts[0])).map(parts -> parts[1])
        .collect(Collectors.toSet());
    return method -> referred.contains(method.getName()
        + MethodType.methodType(method.getReturnType(), method.getParameterTypes()).descriptorString());
  }

  static boolean uses(Class<?> user, Class<?> used) {
    return USES.get(user).stream().anyMatch(use -> use.owner().equals(used.getName()));
  }

  /** Whether the class reads it, or a static method of the same program that the class calls may. */
  static boolean readsNanoTime(Class<?> type) {
    return READS_NANO_TIME.get(type);
  }

  /** The other classes of its vendor whose static methods it calls. */
  static Stream<Class<?>> helpersOf(Class<?> type) {
    return type.isHidden() ? Stream.empty() : USES.get(type).stream().filter(use -> !use.isField())
        .<Class<?>>mapMulti((use, found) -> {
          Class<?> owner = ownerOf(use, type);
          if (owner != null && owner != type && !owner.isEnum() && membersOf(owner, Class::getDeclaredMethods)
              .anyMatch(method -> method.getName().equals(use.name()) && Modifier.isStatic(method.getModifiers()))) {
            found.accept(owner);
          }
        }).distinct();
  }

  /** The static fields of its vendor that it reads or writes. */
  static Stream<Field> staticFieldsOf(Class<?> type) {
    return USES.get(type).stream().filter(Use::isField).flatMap(use -> Stream.ofNullable(ownerOf(use, type))
        .flatMap(owner -> membersOf(owner, Class::getDeclaredFields))
        .filter(field -> field.getName().equals(use.name()) && Modifier.isStatic(field.getModifiers())));
  }

  private static Class<?> ownerOf(Use use, Class<?> user) {
    Class<?> owner = RemoteTypes.vendorOf(use.owner()).equals(RemoteTypes.vendorOf(user.getName()))
        ? StoredClasses.load(use.owner(), user.getClassLoader()) : null;
    return owner == null || OperationModel.isOfHoldfast(owner) ? null : owner;
  }

  private static <T> Stream<T> membersOf(Class<?> type, Function<Class<?>, T[]> members) {
    try {
      return Stream.of(members.apply(type));
    } catch (LinkageError namesAbsentLibrary) {
      return Stream.empty();
    }
  }

  /** The class whose source has this lambda; any other class is its own source. */
  static Class<?> sourceOf(Class<?> type) {
    int lambda = type.getName().indexOf("$$Lambda");
    Class<?> source = lambda < 0 ? null
        : StoredClasses.load(type.getName().substring(0, lambda), type.getClassLoader());
    return source == null ? type : source;
  }
}
