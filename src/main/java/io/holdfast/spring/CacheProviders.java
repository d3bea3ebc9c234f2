package io.holdfast.spring;

import java.util.Collection;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Hides the JCache provider of the Hazelcast that Holdfast brings. Boot uses JCache only if it finds exactly one
 * provider, so a second one would turn off Ehcache, and a first one would replace Caffeine. JCache still loads a hidden
 * provider for anybody who names it.
 */
final class CacheProviders implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  private static final String OF_HAZELCAST = "com.hazelcast.cache.HazelcastCachingProvider";

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ClassLoader loader = context.getClassLoader();
    if (!ClassUtils.isPresent("javax.cache.Caching", loader) || !ClassUtils.isPresent(ProvidedVertx.HAZELCAST, loader)
        || hasOwnHazelcast(context)) {
      return;
    }
    try {
      Object providers = ClassUtils.forName("javax.cache.Caching", loader).getMethod("getCachingProviders")
          .invoke(null);
      // This is the registry's own collection.
      if (providers instanceof Collection<?> all && (all.size() > 1 || !asksForJcache(context.getEnvironment()))) {
        all.removeIf(each -> each.getClass().getName().equals(OF_HAZELCAST));
      }
    } catch (ReflectiveOperationException | UnsupportedOperationException e) {
      throw new StartFailure("cannot hide Hazelcast's JCache provider; set spring.cache.jcache.provider", e);
    }
  }

  private static boolean asksForJcache(Environment environment) {
    return "jcache".equalsIgnoreCase(environment.getProperty("spring.cache.type"))
        || environment.containsProperty("spring.cache.jcache.config");
  }

  /** Also true if the application names its provider, so that the number of providers does not matter. */
  private static boolean hasOwnHazelcast(ConfigurableApplicationContext context) {
    return Stream.of("spring.cache.jcache.provider", "spring.hazelcast.config", "hazelcast.config")
        .anyMatch(context.getEnvironment()::containsProperty)
        || Stream.of("file:./hazelcast", "classpath:hazelcast", "file:./hazelcast-client", "classpath:hazelcast-client")
            .flatMap(name -> Stream.of(name + ".xml", name + ".yaml", name + ".yml"))
            .anyMatch(location -> context.getResource(location).exists());
  }
}
