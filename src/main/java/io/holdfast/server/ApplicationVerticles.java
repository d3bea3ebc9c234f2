package io.holdfast.server;

import io.holdfast.actor.Actors;
import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.objects.Extension;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.system.HostPart;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import io.vertx.core.internal.deployment.DeploymentManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Undeploys the application's verticles while Vert.x closes and the host still serves, so that they can call objects
 * in their {@code stop()}. Vert.x would undeploy them at the same time as the host's parts and the classes of actors.
 */
final class ApplicationVerticles {
  private static final Logger log = LogLevels.logger("Server");
  /** A verticle may wait for something that only the stop of the host ends, such as an item of an empty queue. */
  private static final long LONGEST_STOP_S = 15;

  private final ContextInternal context;
  private final DeploymentManager manager;
  private final List<DeploymentContext> orphans = new ArrayList<>(); // taken from their parents, to outlive them
  private Future<?> undeployed = Future.succeededFuture();

  ApplicationVerticles(ContextInternal context) {
    this.context = context;
    manager = context.owner().deploymentManager();
  }

  /** Undeploys all verticles that calls do not need. Never fails, and waits for a limited time. */
  Future<?> stopBeforeHost() {
    List<DeploymentContext> callers = manager.deployments().stream().filter(each -> !servesCalls(each)).toList();
    for (DeploymentContext each : manager.deployments()) {
      if (each.isChild() && servesCalls(each) && callers.stream().anyMatch(parent -> parent.removeChild(each))) {
        orphans.add(each);
      }
    }
    Host.of(context.owner()).ifPresent(host -> host.router().parkOutsideCalls());
    undeployed = undeploy(callers.stream().filter(each -> !each.isChild()).toList());
    return undeployed.timeout(LONGEST_STOP_S, TimeUnit.SECONDS).onFailure(late -> log.warn("the application's "
        + "verticles have not stopped within {} s, so the host stops now and their calls fail; undeploy slow verticles "
        + "before you close Vert.x", LONGEST_STOP_S)).otherwiseEmpty();
  }

  /** Ends what {@link #stopBeforeHost} has begun, because Vert.x no longer sees those deployments. */
  Future<?> finish() {
    return undeployed.compose(over -> undeploy(orphans.stream()
        .filter(each -> manager.deployment(each.id()) != null).toList()));
  }

  private static boolean servesCalls(DeploymentContext candidate) {
    return candidate.deployment().instances().stream().anyMatch(each -> each instanceof HostPart
        || each instanceof SharedVerticle || Extension.isInstalled() && each instanceof Actors);
  }

  private Future<?> undeploy(List<DeploymentContext> deployments) {
    return context.succeededFuture().compose(now -> Future.join(deployments.stream().map(each -> each.undeploy(context)
        .onFailure(problem -> log.error("a verticle has failed to stop", problem))).toList())).otherwiseEmpty();
  }
}
