package io.holdfast.client;

import io.holdfast.client.bridge.KnownVoters;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.ClientHost;
import io.holdfast.host.Host;
import io.holdfast.host.VertxHost;
import io.holdfast.host.network.CallerOffer;
import io.holdfast.host.routing.ObjectsAddress;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the path for a client on a clustered Vert.x whose node has no host. It takes what comes first:
 *
 * <ul>
 * <li>a host that starts on this node;
 * <li>a cluster without a log. Only its members keep sessions, so this node joins it with a {@link ClientHost};
 * <li>voters, of which it becomes a client, as any other of a bridge.
 * </ul>
 */
final class ClusterCaller implements Closeable {
  private static final Logger log = LoggerFactory.getLogger(Host.class);
  private static final long LOOK_EVERY_MS = 100;
  private static final long AFTER_FAILURE_MS = 500;
  private static final long SAY_AFTER_MS = 3_000;

  private final Vertx vertx;
  private final ContextInternal context;
  private final VertxHost slot;
  private final Promise<CallPath> found = Promise.promise();
  /** Completes once the search has taken a while, because the program may be about to start the first host itself. */
  private final Promise<Void> searched = Promise.promise();
  private boolean hasVoters;
  private boolean usesHost;
  private String trouble = "";

  private ClusterCaller(Vertx vertx) {
    this.vertx = vertx;
    context = ((VertxInternal) vertx).createEventLoopContext();
    slot = VertxHost.of(vertx);
  }

  /** Completes on the caller's context, if there is one. */
  static Future<CallPath> connect(Vertx vertx) {
    ContextInternal caller = ContextInternal.current();
    Promise<CallPath> connected = caller != null && caller.owner() == vertx ? caller.promise() : Promise.promise();
    ClusterCaller search = begin(vertx);
    search.context.setTimer(SAY_AFTER_MS, late -> search.sayIfItWaits());
    BusRelay.open(vertx);
    search.searched.future().<CallPath>compose(over -> search.found.future().isComplete() ? search.found.future()
        : Future.succeededFuture(new EarlyPath(search.found))).onComplete(connected);
    return connected.future();
  }

  /** Completes when there is a path. */
  static Future<CallPath> find(Vertx vertx) {
    return begin(vertx).found.future();
  }

  private static ClusterCaller begin(Vertx vertx) {
    ClusterCaller search = new ClusterCaller(vertx);
    CloseFuture ofVertx = search.context.owner().closeFuture();
    search.found.future().onComplete(over -> {
      ofVertx.remove(search);
      search.searched.tryComplete();
    });
    if (ofVertx.add(search)) {
      search.context.runOnContext(start -> search.look());
    } else {
      search.close(Promise.promise());
    }
    return search;
  }

  @Override
  public void close(Completable<Void> done) {
    found.tryFail(new Unavailable("this Vert.x instance was closed before it had a connection to a host; use another"));
    done.succeed();
  }

  private void look() {
    if (found.future().isComplete()) {
      return;
    } else if (slot.isInUse() || !slot.isOnPlainCluster()) {
      useHost();
      return;
    }
    KnownVoters voters = KnownVoters.of(vertx);
    findsNoLog(voters).otherwise(false).onSuccess(hasNoLog -> {
      if (hasNoLog || slot.isInUse()) {
        useHost();
      } else if (voters.all().isEmpty()) {
        context.setTimer(LOOK_EVERY_MS, later -> look());
      } else {
        voters.choose();
        BridgePath.connectToVoters(vertx, -1).onComplete(this::take, why -> {
          trouble = " The last attempt failed: " + why.getMessage() + ".";
          context.setTimer(AFTER_FAILURE_MS, later -> look());
        });
      }
    });
  }

  /** Once this node has called voters, its clients do not depend on the cluster manager, which may stall. */
  private Future<Boolean> findsNoLog(KnownVoters voters) {
    return !voters.areChosen() ? findsNoLog() : trouble.isEmpty() ? context.succeededFuture(false)
        : findsNoLog().timeout(AFTER_FAILURE_MS, TimeUnit.MILLISECONDS);
  }

  /** The order of the questions matters: a host with the secret registers the second address before the first. */
  private Future<Boolean> findsNoLog() {
    return isRegistered(ObjectsAddress.OBJECTS).compose(hasHosts -> isRegistered(CallerOffer.ANY_HOST)
        .compose(withSecret -> {
          hasVoters = withSecret;
          return hasHosts && withSecret ? isRegistered(ObjectsAddress.WITHOUT_LOG) : Future.succeededFuture(hasHosts);
        }));
  }

  private void sayIfItWaits() {
    if (!usesHost && !found.future().isComplete()) {
      log.warn("this client has no host yet, so its calls wait. {}{}", hasVoters || !trouble.isEmpty()
          ? "It has found voters, and waits for their leader. Start a quorum of them, with this version of Holdfast."
          : "It waits for a host that leads the cluster. Deploy HostVerticle.voter on any node, or a HostVerticle with "
          + "the setting inMemory.", trouble);
      searched.tryComplete();
    }
  }

  private Future<Boolean> isRegistered(String address) {
    Promise<List<RegistrationInfo>> nodes = context.promise();
    context.owner().clusterManager().getRegistrations(address, nodes);
    return nodes.future().map(all -> all != null && !all.isEmpty());
  }

  private void useHost() {
    usesHost = true;
    ClientHost awaited = slot.await();
    awaited.serving().<CallPath>map(LocalPath::new).onComplete(this::take, found::tryFail);
    awaited.searched().onComplete(over -> context.runOnContext(afterServing -> searched.tryComplete()));
  }

  private void take(CallPath path) {
    if (!found.tryComplete(path)) { // the client was closed meanwhile
      path.close();
    }
  }
}
