package io.holdfast.server;

import io.holdfast.host.Host;
import io.holdfast.host.VertxHost;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * A whole host as one verticle: its journal, cluster, listeners, users and dashboard. Its config has the keys of {@code
 * conf/holdfast.json}, with the same defaults. {@code holdfast serve} deploys this verticle, too.
 *
 * <pre>{@code
 * vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(JsonObject.of("data", "./data")))
 *     .compose(id -> SharedObjects.connect(vertx))
 *     .compose(objects -> objects.counter("starts").add(1));
 * }</pre>
 *
 * <p>The deployment completes when the host accepts calls. In a cluster, it waits for a quorum without a time limit.
 * {@link Host#of} then returns the host. Deploy this verticle before you call {@code SharedObjects.connect} or deploy a
 * {@code SharedVerticle}, because these start a host in memory if there is none. On a clustered Vert.x, clients may
 * connect first.
 *
 * <p>Instances and deployments with the same config share one host. It hands its objects over and stops when the last
 * of them is undeployed, or when Vert.x is closed. In that case it serves until your other verticles have stopped.
 */
public final class HostVerticle implements Deployable {
  private final Function<Context, Server> server;

  /** A host with the settings in the config of its deployment. */
  public HostVerticle() {
    server = EmbeddingProgram::serverFor;
  }

  /** The host of {@code holdfast serve}, which needs its settings before it can make a Vert.x instance. */
  @ApiStatus.Internal
  public HostVerticle(Server prepared) {
    server = context -> prepared;
  }

  /** Fails with the message of {@code holdfast serve} if a setting is wrong, after it has closed what it had opened. */
  @Override
  public Future<?> deploy(Context context) {
    JsonObject config = EmbeddingProgram.configOf(context);
    return VertxHost.of(context.owner()).share(context, config, previous -> {
      Server own = server.apply(context);
      return new VertxHost.Served(config, own.start(context, previous), own::stop);
    });
  }

  @Override
  public Future<?> undeploy(Context context) {
    Future<?> stopped = VertxHost.of(context.owner()).release(context);
    // A closing Vert.x waits for the host anyway, and the host waits for the parent of this verticle.
    return ((VertxInternal) context.owner()).closeFuture().isClosed() ? Future.succeededFuture() : stopped;
  }
}
