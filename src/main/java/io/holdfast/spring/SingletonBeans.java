package io.holdfast.spring;

import io.holdfast.model.fields.BeanIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Finds the singletons of a context and of its parents. It makes no bean, because it runs on the objects' threads. */
final class SingletonBeans {
  /** Spring shows no trace of a singleton that was destroyed and registered anew, so the beans are read this often. */
  private static final long FRESH_NANOS = 100_000_000;

  /** @param changes each tells of something that the index lacks */
  private record FoundBeans(BeanIndex index, List<BooleanSupplier> changes) {
  }

  private final BeanFactory factory;
  private final LongSupplier nanos;
  private volatile FoundBeans last; // null until it is needed

  SingletonBeans(BeanFactory factory, LongSupplier nanos) {
    this.factory = factory;
    this.nanos = nanos;
  }

  /** @param isForKey whether it is asked for each load of a key, and so must not read all beans each time */
  Map<String, Object> get(boolean isForKey) {
    FoundBeans found = last;
    if (!isForKey || found == null || found.changes.stream().anyMatch(BooleanSupplier::getAsBoolean)) {
      long start = nanos.getAsLong();
      List<BooleanSupplier> changes = new ArrayList<>(List.of(() -> nanos.getAsLong() - start > FRESH_NANOS));
      found = new FoundBeans(new BeanIndex(singletonsOf(factory, changes)), changes);
      last = found;
    }
    return found.index;
  }

  private static Map<String, Object> singletonsOf(BeanFactory factory, List<BooleanSupplier> changes) {
    Map<String, Object> all = new HashMap<>();
    if (factory instanceof ConfigurableListableBeanFactory own) {
      all.putAll(singletonsOf(own.getParentBeanFactory(), changes));
      String[] names = own.getSingletonNames();
      changes.add(() -> own.getSingletonCount() != names.length);
      for (String name : names) {
        boolean isMade = own.containsSingleton(name);
        Object bean = isMade ? own.getSingleton(name) : null;
        boolean isFactory = bean instanceof FactoryBean<?> maker && maker.isSingleton();
        boolean hasProduct = isFactory && own.getDependentBeans(name).length > 0;
        if (!isMade) {
          changes.add(() -> own.containsSingleton(name));
        } else if (isFactory && !hasProduct) {
          changes.add(() -> own.getDependentBeans(name).length > 0);
        }
        all.compute(name, (same, ofParent) -> hasProduct ? own.getBean(name) : bean);
      }
    }
    return all;
  }
}
