package io.holdfast.model.fields;

import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Spring's proxies, which run advice such as a transaction around a target. The target has the data. */
@ApiStatus.Internal
public final class SpringProxies {
  static final String NOT_REMADE = "holds a proxy of Spring that a restore could not make again. Let the factory put "
      + "a new prototype bean into a field of its own, or deploy its class with perKey; or name the field in without() "
      + "if it is a dependency";
  /** A restore fills the target of the factory's proxy. Nothing of the proxy itself is stored. */
  static final Holding LAYOUT = new Holding("advised", declared -> Bounds.ANY, SpringProxies::checkedTargetOf,
      target -> {
        throw new UnfitField(NOT_REMADE);
      }, null, true);

  private static final String MARK = "org.springframework.aop.SpringProxy";
  private static final String ADVISED = "org.springframework.aop.framework.Advised";
  private static final String FIXED_SOURCE = "org.springframework.aop.target.SingletonTargetSource";
  private static final ClassValue<Boolean> IS_PROXY = new PerClass<>(type -> supertype(type, MARK).isPresent());
  private static final ClassValue<Optional<Method>> SOURCE_OF = new PerClass<>(type -> supertype(type, ADVISED).stream()
      .flatMap(advised -> Stream.of(advised.getMethods())).filter(each -> each.getName().equals("getTargetSource"))
      .findAny());
  private static final ClassValue<Method> TARGET_OF = new PerClass<>(type -> Stream.of(type.getMethods())
      .filter(each -> each.getName().equals("getTarget")).findAny().orElseThrow());
  private static final ClassValue<List<Field>> INHERITED = new PerClass<>(type ->
      Stream.<Class<?>>iterate(type.getSuperclass(), each -> !RemoteTypes.isOfJdk(each), Class::getSuperclass)
          .flatMap(each -> Stream.of(each.getDeclaredFields()))
          .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()).toList());

  private SpringProxies() {
  }

  private static Optional<Class<?>> supertype(Class<?> type, String name) {
    return PlainClass.supertypes(type).filter(each -> each.getName().equals(name)).findAny();
  }

  static boolean include(Object object) {
    return object != null && IS_PROXY.get(object.getClass());
  }

  /** Returns the object itself if it is no proxy, or one whose target can change, as that of a scope does. */
  public static Object targetOf(Object object) {
    Method sourceOf = include(object) ? SOURCE_OF.get(object.getClass()).orElse(null) : null;
    try {
      Object source = sourceOf == null ? null : sourceOf.invoke(object);
      return source == null || !source.getClass().getName().equals(FIXED_SOURCE) ? object
          : targetOf(TARGET_OF.get(source.getClass()).invoke(source));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Spring hides the targets of its proxies", e);
    }
  }

  /** A generated subclass has the target's fields a second time. Methods that it cannot override change those. */
  static Object checkedTargetOf(Object proxy) {
    Object target = targetOf(proxy);
    if (target != proxy && !Proxy.isProxyClass(proxy.getClass())) {
      for (Field field : INHERITED.get(proxy.getClass())) {
        Object value = ClassFields.read(field, proxy);
        if (value != null && !value.equals(Array.get(Array.newInstance(field.getType(), 1), 0))) {
          throw UnfitField.saying("a private or final method has run on Spring's proxy of "
              + target.getClass().getName() + ", and has set the proxy's own field " + field.getName() + ", which is "
              + "not stored; make that method neither private nor final");
        }
      }
    }
    return target;
  }
}
