package io.holdfast.spring;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.util.ReflectionUtils;

/** Refuses what Spring would run on the proxy of a {@link Durable} bean, or would never run. */
final class DurableRules {
  private DurableRules() {
  }

  static void require(DurableBean bean) {
    List<String> problems = new ArrayList<>();
    if (Modifier.isFinal(bean.type().getModifiers())) {
      problems.add("its class is final, so it cannot have a proxy; remove final");
    }
    DurableBean.methodsOf(bean.type()).filter(each -> (each.getModifiers()
        & (Modifier.FINAL | Modifier.PRIVATE | Modifier.STATIC)) == Modifier.FINAL).forEach(each ->
            problems.add("its method " + each.getName() + " is final, so it would run on the proxy; remove final"));
    for (String hook : bean.mark().afterRestore()) {
      if (ReflectionUtils.findMethod(bean.type(), hook) == null) {
        problems.add("it has no method " + hook + "() without parameters; correct the name in afterRestore");
      }
    }
    bean.settings().filter(field -> !Modifier.isFinal(field.getModifiers())
        && !bean.names(bean.mark().without(), field) && !bean.names(bean.mark().storing(), field)).forEach(field ->
            problems.add(DurableBean.nameOf(field) + " gets a property, and can change; make it final if it is a "
                + "setting, or name it in storing if the property is only its first value"));
    bean.types().forEach((name, type) -> findCallbacks(bean, type, name.equals(bean.name()), problems));
    if (!problems.isEmpty()) {
      throw DurableBeans.refusal(bean.name(), String.join(". Also, ", problems));
    }
  }

  private static void findCallbacks(DurableBean bean, Class<?> type, boolean isRoot, List<String> problems) {
    if (Lifecycle.class.isAssignableFrom(type) || DisposableBean.class.isAssignableFrom(type)
        || DurableBean.methodsOf(type).anyMatch(each -> DurableBean.isMarked(each, Set.of("PreDestroy")))) {
      problems.add(type.getSimpleName() + " expects Spring to stop or destroy it, while the object may end on another "
          + "replica or at another time; let " + bean.type().getSimpleName() + " implement AutoCloseable instead");
    }
    if (Stream.of(CommandLineRunner.class, ApplicationRunner.class, SmartInitializingSingleton.class)
        .anyMatch(each -> each.isAssignableFrom(type))) {
      problems.add(type.getSimpleName() + " expects Spring to run it at each start, which would repeat its effects on "
          + "the stored state; provide the initial state in a @PostConstruct method");
    }
    if (ApplicationListener.class.isAssignableFrom(type)) {
      problems.add(type.getSimpleName() + " is an ApplicationListener; use a public @EventListener method of "
          + bean.type().getSimpleName());
    }
    DurableBean.methodsOf(type).filter(each -> DurableBean.isMarked(each, Set.of("EventListener")))
        .filter(each -> !isRoot || !Modifier.isPublic(each.getModifiers())).forEach(each ->
            problems.add("events cannot reach " + type.getSimpleName() + "." + each.getName() + "; listen in a public "
                + "method of " + bean.type().getSimpleName()));
  }
}
