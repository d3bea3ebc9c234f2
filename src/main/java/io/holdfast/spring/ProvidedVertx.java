package io.holdfast.spring;

import io.holdfast.server.settings.Setting;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.Optional;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** The Vert.x of an application that has none. It is clustered if the properties need that. */
final class ProvidedVertx implements DisposableBean {
  static final String HAZELCAST = "io.vertx.spi.cluster.hazelcast.HazelcastClusterManager";

  private final Vertx vertx;
  private Thread exit; // null unless it has started Hazelcast only to call

  /** @param given null unless the application has a cluster manager */
  ProvidedVertx(HoldfastProperties properties, VertxOptions ofApplication, ClusterManager given,
      ConfigurableApplicationContext context) {
    VertxOptions options = new VertxOptions(ofApplication);
    if (properties.valueOf(Setting.EVENT_LOOPS) instanceof Long loops && loops > 0) {
      options.setEventLoopPoolSize(loops.intValue());
    }
    if (properties.valueOf(Setting.CLUSTER_EVENT_BUS_PORT) instanceof Long port) {
      options.getEventBusOptions().setPort(port.intValue());
    }
    if (properties.callsOnly()) { // it serves nobody, so the JVM may end when the application's own threads have
      options.setUseDaemonThread(true);
    }
    if (given == null && !properties.needsClusteredVertx()) {
      vertx = Vertx.vertx(options);
      return;
    } else if (given == null && !ClassUtils.isPresent(HAZELCAST, ProvidedVertx.class.getClassLoader())) {
      throw new StartFailure("a clustered Vert.x needs io.vertx:vertx-hazelcast; depend on io.holdfast:holdfast-host, "
          + "which brings it, or define a ClusterManager bean", null);
    }
    ClusterManager manager = given != null ? given : HazelcastDiscovery.manager(properties, context);
    vertx = StartFailure.await(Vertx.builder().with(options).withClusterManager(manager).buildClustered(),
        "Vert.x cannot join its cluster");
    if (given == null && properties.callsOnly()) {
      exit = CallerExit.watch(HazelcastDiscovery.threadNamesOf(manager), context::close);
    }
  }

  Vertx vertx() {
    return vertx;
  }

  @Override
  public void destroy() {
    Optional.ofNullable(exit).ifPresent(Thread::interrupt);
    StopStep.await(vertx::close);
  }
}
