package io.holdfast.spring;

import io.holdfast.host.SharedVerticle;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.CannotLoadBeanClassException;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Replaces each {@link Durable} bean of a context with a proxy, and adds its {@link SharedVerticle}. The definition
 * stays, with its qualifiers. But the proxy is registered as a finished singleton, so Spring makes no local instance,
 * and gives the proxy neither advice nor schedules.
 */
final class DurableBeans implements BeanFactoryPostProcessor {
  /** The annotation must not be ignored in silence, so this runs in every application. */
  static final class RequireHoldfast implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
      context.addBeanFactoryPostProcessor(beans -> {
        if (!"false".equalsIgnoreCase(context.getEnvironment().getProperty(HoldfastProperty.ENABLED.name()))
            && !beans.containsBeanDefinition(EmbeddedHost.BEAN)) {
          namesIn(beans).findFirst().ifPresent(name -> {
            throw refusal(name, "Holdfast is not running in this context; set holdfast.enabled=true and use the "
                + "auto-configuration, or set holdfast.enabled=false to get an ordinary bean that stores nothing");
          });
        }
      });
    }
  }

  static StartFailure refusal(String bean, String problem) {
    return new StartFailure("the bean '" + bean + "' is @Durable, but " + problem, null);
  }

  /** Without those that are singletons already, such as the mocks of a test. */
  private static Stream<String> namesIn(ConfigurableListableBeanFactory beans) {
    return Stream.of(beans.getBeanDefinitionNames()).filter(name -> !beans.containsSingleton(name)
        && !beans.getBeanDefinition(name).isAbstract() && markOf(beans, name) != null);
  }

  private static Durable markOf(ConfigurableListableBeanFactory beans, String name) {
    try {
      Class<?> type = beans.getType(name, false);
      return type == null ? null : AnnotatedElementUtils.findMergedAnnotation(type, Durable.class);
    } catch (CannotLoadBeanClassException ofLazyBean) {
      return null; // Spring reports it when the bean is needed
    }
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
    DefaultListableBeanFactory beans = (DefaultListableBeanFactory) factory;
    Map<String, String> owners = new HashMap<>(); // by the names of the beans that are state
    List<DurableBean> all = namesIn(beans).map(name -> read(beans, name, owners)).toList();
    owners.forEach((state, owner) -> withhold(beans, state, owner));
    for (DurableBean bean : all) {
      bean.types().forEach((name, type) -> beans.getBeanDefinition(name) // so that advice keeps the class
          .setAttribute(AutoProxyUtils.PRESERVE_TARGET_CLASS_ATTRIBUTE, !Modifier.isFinal(type.getModifiers())));
      beans.registerSingleton(bean.name(), DurableProxy.of(bean, beans));
      beans.registerDependentBean(EmbeddedHost.BEAN, bean.name());
      beans.registerBeanDefinition("holdfast." + bean.name(),
          new RootBeanDefinition(SharedVerticle.class, () -> bean.verticle(new DurableInstances(bean, beans))));
    }
    beans.clearMetadataCache();
  }

  private static DurableBean read(DefaultListableBeanFactory beans, String name, Map<String, String> owners) {
    Durable mark = markOf(beans, name);
    if (!beans.getMergedBeanDefinition(name).isSingleton()) {
      throw refusal(name, "it is not a singleton; remove its scope, or remove the annotation and deploy it with "
          + "SharedVerticle.perKey");
    }
    Map<String, RootBeanDefinition> definitions = new LinkedHashMap<>();
    Map<String, Class<?>> types = new LinkedHashMap<>();
    Stream.concat(Stream.of(name), Stream.of(mark.state()).flatMap(type -> stateOf(beans, name, type))).distinct()
        .forEach(each -> {
          String other = each.equals(name) ? null : owners.put(each, name);
          if (other != null) {
            throw refusal(name, "its state '" + each + "' is also that of '" + other + "'; name it in one of them, and "
                + "let the other call that");
          }
          definitions.put(each, ((RootBeanDefinition) beans.getMergedBeanDefinition(each)).cloneBeanDefinition());
          types.put(each, ClassUtils.getUserClass(beans.getType(each, false)));
        });
    DurableBean bean = new DurableBean(name, mark, definitions, types);
    DurableRules.require(bean);
    return bean;
  }

  private static Stream<String> stateOf(DefaultListableBeanFactory beans, String owner, Class<?> type) {
    String[] names = beans.getBeanNamesForType(type, true, false);
    if (names.length == 0) {
      throw refusal(owner, "its state " + type.getName() + " is not a bean; an object that it makes itself is stored "
          + "anyway, so remove the class from state");
    }
    for (String name : names) {
      if (beans.containsSingleton(name) || markOf(beans, name) != null || beans.isFactoryBean(name)) {
        throw refusal(owner, "its state '" + name + "' is durable itself, a mock or the product of a FactoryBean; "
            + "remove it from state. In a test with mocks, set holdfast.enabled=false");
      }
    }
    return Stream.of(names);
  }

  /** The definition stays, so that an optional injection fails as well, and does not get nothing. */
  private static void withhold(DefaultListableBeanFactory beans, String name, String owner) {
    AbstractBeanDefinition definition = (AbstractBeanDefinition) beans.getBeanDefinition(name);
    definition.setLazyInit(true);
    definition.setInstanceSupplier(() -> {
      String asking = Stream.of(beans.getBeanDefinitionNames())
          .filter(each -> !each.equals(name) && beans.isCurrentlyInCreation(each)).collect(Collectors.joining(" or "));
      throw new StartFailure("the bean '" + name + "' is the state of the @Durable bean '" + owner + "', but "
          + (asking.isEmpty() ? "other code" : asking) + " asks for it, and would get a copy that is not stored; call '"
          + owner + "' there instead, or name that bean in state, too", null);
    });
  }
}
