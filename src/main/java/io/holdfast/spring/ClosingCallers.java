package io.holdfast.spring;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Destroys the beans that may call objects, while the host still serves. Spring would destroy them only after it has
 * stopped every lifecycle, and so also the connection factories that the objects need for those calls.
 */
final class ClosingCallers {
  private static final Logger log = LoggerFactory.getLogger(ClosingCallers.class);

  private final DefaultListableBeanFactory beans;
  /** The host and all that its objects use. */
  private final Set<String> needed = new HashSet<>();
  private final Set<String> visited = new HashSet<>();

  private ClosingCallers(DefaultListableBeanFactory beans) {
    this.beans = beans;
    need(EmbeddedHost.BEAN);
  }

  /** Executors go first, because the tasks that they await use the other beans. */
  static void destroyIn(DefaultListableBeanFactory beans) {
    ClosingCallers callers = new ClosingCallers(beans);
    List<String> executors = Stream.of(beans.getSingletonNames())
        .filter(name -> beans.getSingleton(name) instanceof Executor).toList();
    executors.forEach(callers::destroy);
    callers.destroy(EmbeddedHost.BEAN);
    executors.stream().filter(callers.needed::contains).forEach(callers::awaitTasks);
  }

  private void need(String name) {
    if (needed.add(name)) {
      Stream.of(beans.getDependenciesForBean(name)).forEach(this::need);
    }
  }

  /** Its dependents go before it. */
  private void destroy(String name) {
    if (!visited.add(name)) {
      return;
    }
    Stream.of(beans.getDependentBeans(name)).forEach(this::destroy);
    Object bean = beans.getSingleton(name);
    if (bean == null || needed.contains(name)) {
      return;
    }
    try {
      if (bean instanceof Lifecycle running && running.isRunning()) {
        running.stop();
      }
    } catch (RuntimeException e) {
      log.warn("the bean '{}' has not stopped cleanly", name, e);
    }
    beans.destroySingleton(name);
    beans.registerSingleton(name, bean); // or Spring would make a new one, for example for an event
  }

  /** Destroying the bean would destroy the objects that use it. Spring's own executors can be shut down twice. */
  private void awaitTasks(String name) {
    switch (beans.getSingleton(name)) {
      case ExecutorConfigurationSupport pool -> pool.shutdown();
      case SimpleAsyncTaskExecutor threads -> threads.close();
      case null, default -> { }
    }
  }
}
