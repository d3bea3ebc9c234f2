package io.holdfast.spring;

import java.nio.file.Path;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Starts contexts as Spring Boot does, but leaves the logging of the test's JVM alone. */
final class Applications implements AutoCloseable {
  private final Deque<AnnotationConfigApplicationContext> started = new ConcurrentLinkedDeque<>();

  /**
   * Without the variables and system properties of this machine.
   *
   * @param properties each as {@code name=value}
   */
  static StandardEnvironment environment(String... properties) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (String each : properties) {
      values.put(each.split("=", 2)[0], each.split("=", 2)[1]);
    }
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().forEach(source -> environment.getPropertySources().remove(source.getName()));
    environment.getPropertySources().addFirst(new MapPropertySource("test", values));
    return environment;
  }

  AnnotationConfigApplicationContext start(Consumer<AnnotationConfigApplicationContext> beans, String... properties) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    context.setAllowCircularReferences(false);
    context.setAllowBeanDefinitionOverriding(false);
    context.setEnvironment(environment(properties));
    new DurableBeans.RequireHoldfast().initialize(context);
    beans.accept(context);
    context.register(HoldfastAutoConfiguration.class);
    started.push(context);
    context.refresh();
    return context;
  }

  AnnotationConfigApplicationContext startHost(Path data, Class<?>... beans) {
    return start(context -> context.register(beans), "holdfast.enabled=true", "holdfast.data=" + data);
  }

  @Override
  public void close() {
    started.forEach(AnnotationConfigApplicationContext::close);
  }
}
