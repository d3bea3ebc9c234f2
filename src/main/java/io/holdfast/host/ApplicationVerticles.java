package io.holdfast.host;

import io.holdfast.system.HostPart;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import io.vertx.core.internal.deployment.DeploymentManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Undeploys the application's verticles while Vert.x closes and the host or the clients of this node still serve, so
 * that they can call objects in their {@code stop()}. Vert.x would undeploy them after its clients, and at the same
 * time as the host's parts and the classes of actors.
 */
@ApiStatus.Internal
public final class ApplicationVerticles {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.cli.Server");
  /** A verticle may wait for something that only the stop of the host ends, such as an item of an empty queue. */
  private static final long LONGEST_STOP_S = 15;

  private final ContextInternal context;
  private final DeploymentManager manager;
  private final Predicate<Deployable> isExtension;
  private final List<DeploymentContext> orphans = new ArrayList<>(); // taken from their parents, to outlive them
  private Future<?> undeployed = Future.succeededFuture();
  private Future<?> finished; // null until it is asked to

  /** @param isExtension whether a verticle has the classes of an extension */
  public ApplicationVerticles(ContextInternal context, Predicate<Deployable> isExtension) {
    this.isExtension = isExtension;
    this.context = context;
    manager = context.owner().deploymentManager();
  }

  /** Undeploys all verticles that calls do not need. Never fails, and waits for a limited time. */
  public Future<?> stopBeforeHost() {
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
  public synchronized Future<?> finish() {
    if (finished == null) {
      finished = undeployed.compose(over -> undeploy(orphans.stream()
          .filter(each -> manager.deployment(each.id()) != null).toList()));
    }
    return finished;
  }

  private boolean servesCalls(DeploymentContext candidate) {
    return candidate.deployment().instances().stream().anyMatch(each -> each instanceof HostPart
        || each instanceof SharedVerticle || isExtension.test(each));
  }

  private Future<?> undeploy(List<DeploymentContext> deployments) {
    return context.succeededFuture().compose(now -> Future.join(deployments.stream().map(each -> each.undeploy(context)
        .onFailure(problem -> log.error("a verticle has failed to stop", problem))).toList())).otherwiseEmpty();
  }
}
