package io.holdfast.spring;

import io.holdfast.host.SharedVerticle;
import io.holdfast.model.StateModel;
import io.holdfast.model.plain.PlainClass;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * What a {@link Durable} bean declares.
 *
 * @param definitions by the names of beans: its own, and those of its state
 * @param types likewise
 */
record DurableBean(String name, Durable mark, Map<String, RootBeanDefinition> definitions,
    Map<String, Class<?>> types) {
  private static final Set<String> CALLED_BY_SPRING = Set.of("Autowired", "Inject", "Resource", "Value",
      "PostConstruct");

  Class<?> type() {
    return types.get(name);
  }

  String objectName() {
    return mark.value().isEmpty() ? name : mark.value();
  }

  SharedVerticle verticle(DurableInstances instances) {
    SharedVerticle verticle = durable(type(), instances).reading(mark.reading()).without(mark.without())
        .storing(mark.storing()).flushing(mark.flushing()).rebuilding(mark.rebuilding()).retired(mark.retired())
        .without(settings().filter(field -> Modifier.isFinal(field.getModifiers()) && !names(mark.storing(), field))
            .map(DurableBean::nameOf).toArray(String[]::new));
    for (String method : mark.listenerRemoval()) {
      verticle = verticle.listenerRemoval(type(), method);
    }
    // Without a hook, the host refuses a call that leaves a timer behind.
    return mark.afterRestore().length == 0 && !instances.hasSchedules() ? verticle
        : verticle.afterRestore(type(), instances::activate);
  }

  private <T> SharedVerticle durable(Class<T> type, DurableInstances instances) {
    return SharedVerticle.durable(objectName(), type, () -> type.cast(instances.make()),
        exposed().toArray(String[]::new));
  }

  /** Never empty, which would mean all methods. */
  List<String> exposed() {
    List<String> all = mark.exposing().length > 0 ? List.of(mark.exposing())
        : Stream.of(type().getMethods()).filter(this::isForCallers).map(Method::getName).distinct().toList();
    return all.isEmpty() ? List.of("*") : all;
  }

  private boolean isForCallers(Method method) {
    Class<?> type = type();
    return !Modifier.isStatic(method.getModifiers()) && !PlainClass.isOfObject(method)
        && !isMarked(method, CALLED_BY_SPRING) && !List.of(mark.afterRestore()).contains(method.getName())
        && !(PlainClass.isClose(method) && AutoCloseable.class.isAssignableFrom(type))
        && !StateModel.isOfForm(type, method)
        && PlainClass.supertypes(type).filter(each -> each == InitializingBean.class
            || each.isInterface() && each.getName().matches("org\\.springframework\\..*Aware"))
            .noneMatch(each -> ClassUtils.hasMethod(each, method));
  }

  /** The fields with the name of a constructor's parameter that is marked {@code @Value}. */
  Stream<Field> settings() {
    return types.values().stream().flatMap(type -> Stream.of(type.getDeclaredConstructors())
        .flatMap(constructor -> Stream.of(constructor.getParameters())).filter(each -> isMarked(each, Set.of("Value")))
        .map(Parameter::getName).map(parameter -> ReflectionUtils.findField(type, parameter))).filter(Objects::nonNull);
  }

  static String nameOf(Field field) {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  /** Whether a declaration has the field. */
  boolean names(String[] declared, Field field) {
    return List.of(declared).contains(nameOf(field))
        || field.getDeclaringClass().isAssignableFrom(type()) && List.of(declared).contains(field.getName());
  }

  /** By simple names, because Jakarta's annotations may be missing. */
  static boolean isMarked(AnnotatedElement element, Set<String> annotations) {
    return MergedAnnotations.from(element).stream().anyMatch(each -> annotations.contains(each.getType()
        .getSimpleName()));
  }

  static Stream<Method> methodsOf(Class<?> type) {
    return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS));
  }
}
