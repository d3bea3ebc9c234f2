package io.holdfast.spring;

import io.holdfast.host.ObjectExecutor;
import io.holdfast.model.fields.SpringProxies;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.annotation.AutowiredAnnotationBeanPostProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.CommonAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ReflectionUtils;

/**
 * Makes the instances of a {@link Durable} bean, on the object's threads. Each is made with its state in a bean factory
 * of its own. That factory sees the application's beans, but the application does not see its beans.
 */
final class DurableInstances {
  private final DurableBean bean;
  private final DefaultListableBeanFactory application;

  DurableInstances(DurableBean bean, DefaultListableBeanFactory application) {
    this.bean = bean;
    this.application = application;
  }

  Object make() {
    DefaultListableBeanFactory own = newFactory();
    Object instance = own.getBean(bean.name());
    List<Object> parts = partsOf(instance);
    for (String name : bean.definitions().keySet()) {
      if (!own.containsSingleton(name) || parts.stream().noneMatch(part -> part == own.getSingleton(name))) {
        throw DurableBeans.refusal(bean.name(), "no stored field holds its state '" + name + "'; inject that bean "
            + "into a field without a provider or @Lazy, or remove it from state");
      }
      for (String used : own.getDependenciesForBean(name)) {
        if (!own.containsLocalBean(used)) {
          application.registerDependentBean(used, EmbeddedHost.BEAN);
        }
      }
    }
    return instance;
  }

  private DefaultListableBeanFactory newFactory() {
    DefaultListableBeanFactory own = new DefaultListableBeanFactory(application);
    own.copyConfigurationFrom(application);
    own.setAllowCircularReferences(application.isAllowCircularReferences());
    own.addEmbeddedValueResolver(application::resolveEmbeddedValue);
    List<BeanPostProcessor> processors = List.copyOf(own.getBeanPostProcessors());
    own.getBeanPostProcessors().clear();
    for (BeanPostProcessor each : processors) {
      switch (each) {
        case AutowiredAnnotationBeanPostProcessor _ -> add(new AutowiredAnnotationBeanPostProcessor(), own);
        case CommonAnnotationBeanPostProcessor _ -> add(new CommonAnnotationBeanPostProcessor(), own);
        case ScheduledAnnotationBeanPostProcessor _ -> { } // it would run them on the application's threads
        default -> own.addBeanPostProcessor(each);
      }
    }
    bean.definitions().forEach((name, definition) -> {
      RootBeanDefinition copy = definition.cloneBeanDefinition();
      copy.setScope(BeanDefinition.SCOPE_SINGLETON);
      own.registerBeanDefinition(name, copy);
      Stream.of(application.getAliases(name)).forEach(alias -> own.registerAlias(name, alias));
    });
    return own;
  }

  /** The application's processor would inject from the application's factory. */
  private static <P extends BeanPostProcessor & BeanFactoryAware> void add(P processor,
      DefaultListableBeanFactory own) {
    processor.setBeanFactory(own);
    own.addBeanPostProcessor(processor);
  }

  /** The instance, and the beans of its state that its stored fields lead to. */
  private List<Object> partsOf(Object instance) {
    List<Object> parts = new ArrayList<>(List.of(instance));
    for (int i = 0; i < parts.size(); i++) {
      Object target = SpringProxies.targetOf(parts.get(i));
      ReflectionUtils.doWithFields(target.getClass(), field -> {
        for (Object held : itemsOf(field.get(target))) {
          if (isOfState(held) && parts.stream().noneMatch(part -> part == held)) {
            parts.add(held);
          } else if (held != null && bean.names(bean.mark().storing(), field) && isOfApplication(held)) {
            throw DurableBeans.refusal(bean.name(), "storing names " + field.getName() + ", which holds a bean that "
                + "others can change; name its type in state instead");
          }
        }
      }, field -> !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())
          && !bean.names(bean.mark().without(), field) && field.trySetAccessible());
    }
    return parts;
  }

  private static Collection<?> itemsOf(Object value) {
    Collection<?> items = switch (value) {
      case Collection<?> all -> all;
      case Map<?, ?> byName -> byName.values();
      case Optional<?> optional -> optional.stream().toList();
      case Object[] array -> Arrays.asList(array);
      case null, default -> List.of();
    };
    return Stream.concat(Stream.ofNullable(value), items.stream()).toList();
  }

  private boolean isOfState(Object held) {
    return bean.types().entrySet().stream().anyMatch(each -> !each.getKey().equals(bean.name())
        && each.getValue().isInstance(SpringProxies.targetOf(held)));
  }

  private boolean isOfApplication(Object held) {
    return !BeanUtils.isSimpleValueType(held.getClass())
        && Stream.of(application.getSingletonNames()).anyMatch(name -> application.getSingleton(name) == held);
  }

  boolean hasSchedules() {
    return application.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false).length > 0
        && bean.types().values().stream().anyMatch(type -> type.isInterface()
            || DurableBean.methodsOf(type).anyMatch(each -> DurableBean.isMarked(each, Set.of("Scheduled",
                "Schedules"))));
  }

  /** Runs when the instance has its stored state. The schedules end with the instance's executor. */
  void activate(Object instance) {
    for (String name : bean.mark().afterRestore()) {
      Method hook = ReflectionUtils.findMethod(bean.type(), name);
      ReflectionUtils.makeAccessible(hook);
      ReflectionUtils.invokeMethod(hook, Modifier.isPrivate(hook.getModifiers()) ? SpringProxies.targetOf(instance)
          : instance);
    }
    if (hasSchedules()) {
      ScheduledAnnotationBeanPostProcessor schedules = new ScheduledAnnotationBeanPostProcessor();
      schedules.setScheduler(ObjectExecutor.current());
      schedules.setEmbeddedValueResolver(new EmbeddedValueResolver(application));
      partsOf(instance).forEach(part -> schedules.postProcessAfterInitialization(part, bean.name()));
      schedules.afterSingletonsInstantiated();
    }
  }
}
