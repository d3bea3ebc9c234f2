package io.holdfast.spring;

import io.holdfast.client.SharedObjects;
import io.holdfast.system.LibraryVersions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Runs Holdfast in a Spring Boot application that sets {@code holdfast.enabled=true}. It provides a {@link Vertx}
 * unless there is one, a host, {@link SharedObjects} and a health indicator. It deploys the beans of the types {@code
 * SharedVerticle} and {@code Actors}, and those that are {@link Durable}.
 */
// The nested classes have no @Configuration, so that a component scan cannot find them without this condition.
@AutoConfiguration
@ConditionalOnProperty(name = "holdfast.enabled", havingValue = "true")
public final class HoldfastAutoConfiguration {
  private static final String HEALTH_IS_ENABLED =
      "${management.health.holdfast.enabled:${management.health.defaults.enabled:true}}";

  HoldfastAutoConfiguration() {
  }

  /** Runs before any bean is made, so also before the application's own Vert.x. */
  @Bean
  static BeanFactoryPostProcessor holdfastLibraryCheck() {
    return beans -> {
      try {
        LibraryVersions.onClassPath().requireAll();
      } catch (LinkageError tooOld) {
        throw new StartFailure(tooOld.getMessage(), null);
      }
    };
  }

  @Bean
  static BeanFactoryPostProcessor holdfastDurableBeans() {
    return new DurableBeans();
  }

  @Bean
  HoldfastProperties holdfastProperties(ConfigurableApplicationContext context) {
    return new HoldfastProperties(context.getEnvironment(), context.getClassLoader());
  }

  @Bean(EmbeddedHost.BEAN)
  @Lazy(false)
  HostAccess holdfastHost(HoldfastProperties properties, Vertx vertx, ObjectProvider<ProvidedVertx> provided,
      ConfigurableApplicationContext context) {
    return properties.callsOnly() ? new OtherHosts(vertx, properties)
        : new EmbeddedHost(vertx, properties, provided.getIfAvailable() != null, context);
  }

  @Bean(destroyMethod = "") // the access closes it, after the objects that may use it
  SharedObjects holdfastObjects(HostAccess access, HoldfastProperties properties) {
    properties.exceptions().forEach(access.objects()::throwing);
    return access.objects();
  }

  @ConditionalOnMissingBean(Vertx.class)
  static final class WithoutVertx {
    @Bean
    ProvidedVertx holdfastProvidedVertx(HoldfastProperties properties, ObjectProvider<VertxOptions> options,
        ObjectProvider<ClusterManager> manager, ConfigurableApplicationContext context) {
      return new ProvidedVertx(properties, options.getIfAvailable(VertxOptions::new), manager.getIfAvailable(),
          context);
    }

    @Bean(destroyMethod = "") // Spring would not wait for its Future
    Vertx vertx(ProvidedVertx provided) {
      return provided.vertx();
    }
  }

  @ConditionalOnClass(name = "org.springframework.beans.factory.BeanFactoryInitializer")
  static final class ObjectsFirst {
    /** Makes the beans of objects before the others, which can then call them while they are initialized. */
    @Bean
    static BeanFactoryInitializer<ListableBeanFactory> holdfastObjectsFirst() {
      return beans -> {
        if (beans.getBean(HostAccess.class) instanceof EmbeddedHost host) {
          host.findObjects();
        }
      };
    }
  }

  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnMissingBean(name = "holdfastHealthIndicator")
  @ConditionalOnExpression(HEALTH_IS_ENABLED)
  static final class HealthOfBoot4 {
    @Bean
    HealthIndicator holdfastHealthIndicator(HostAccess access) {
      return () -> access.notReady().map(why -> Health.down().withDetail("reason", why)).orElseGet(Health::up).build();
    }
  }

  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  @ConditionalOnMissingBean(name = "holdfastHealthIndicator")
  @ConditionalOnExpression(HEALTH_IS_ENABLED)
  static final class HealthOfBoot3 {
    @Bean
    org.springframework.boot.actuate.health.HealthIndicator holdfastHealthIndicator(HostAccess access) {
      return () -> {
        Optional<String> why = access.notReady();
        var health = new org.springframework.boot.actuate.health.Health.Builder();
        return (why.isEmpty() ? health.up() : health.down().withDetail("reason", why.get())).build();
      };
    }
  }
}
