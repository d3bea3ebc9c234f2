package io.holdfast.server;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Shareable;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** The deployments of {@link HostVerticle} on one Vert.x instance, which share one server. Thread-safe. */
final class HostDeployments implements Shareable {
  private static final String SHARED_MAP = "io.holdfast.deployments";

  private final Set<Context> verticles = new HashSet<>();
  private Future<?> lastStop = Future.succeededFuture();
  private Running running; // null without verticles

  private record Running(JsonObject config, Server server, Future<Void> started) {
  }

  static HostDeployments of(Vertx vertx) {
    return vertx.sharedData().<String, HostDeployments>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new HostDeployments());
  }

  /** Starts a server for the first verticle. Completes when that accepts calls. */
  synchronized Future<Void> add(Context verticle, Supplier<Server> factory) {
    JsonObject config = EmbeddingProgram.configOf(verticle);
    if (running == null) {
      Server server = factory.get();
      running = new Running(config, server, server.start(verticle, lastStop));
    } else if (!running.config.equals(config)) {
      return Future.failedFuture(new IllegalStateException("this Vert.x instance has a HostVerticle with another "
          + "config; undeploy that first, or give both the same config so that they share the host"));
    }
    verticles.add(verticle);
    return running.started.recover(failure -> remove(verticle).transform(stopped -> Future.failedFuture(failure)));
  }

  /** Stops the server with the last verticle. */
  synchronized Future<?> remove(Context verticle) {
    if (!verticles.remove(verticle) || !verticles.isEmpty()) {
      return Future.succeededFuture();
    }
    lastStop = running.server.stop();
    running = null;
    return lastStop;
  }
}
