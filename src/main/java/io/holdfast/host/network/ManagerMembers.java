package io.holdfast.host.network;

import io.holdfast.host.cluster.Membership;
import io.holdfast.host.link.Scheduler;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members of the cluster, as any cluster manager of Vert.x lists them. The list is polled, because a manager takes
 * only one listener, which Vert.x needs for its high availability. Thread-safe.
 */
@ApiStatus.Internal
public final class ManagerMembers implements Membership {
  private static final Logger log = LoggerFactory.getLogger(ManagerMembers.class);
  private static final long POLL_MS = 500;

  private final VertxInternal vertx;
  private final ClusterManager manager;
  private final Scheduler clock;
  private final String nodeId;
  private final String address;
  private volatile List<String> nodes;
  private volatile boolean isClosed;

  public ManagerMembers(VertxInternal vertx, Scheduler clock) {
    this.vertx = vertx;
    this.clock = clock;
    manager = vertx.clusterManager();
    nodeId = manager.getNodeId();
    NodeInfo own = manager.getNodeInfo();
    address = own == null ? nodeId : own.host() + ":" + own.port();
    nodes = List.of(nodeId);
  }

  /** Sorted by id: all nodes need the same order to agree on a leader, and a manager promises none. */
  @Override
  public List<String> nodes() {
    return nodes;
  }

  @Override
  public String ownAddress() {
    return address;
  }

  @Override
  public boolean areAllPlain() {
    return true;
  }

  @Override
  public Future<Void> listen(Runnable changed) {
    return read(changed).onSuccess(first -> pollLater(changed));
  }

  private void pollLater(Runnable changed) {
    clock.after(POLL_MS, () -> {
      if (!isClosed) {
        read(changed).onFailure(e -> log.debug("the cluster manager has not listed its nodes", e))
            .onComplete(done -> pollLater(changed));
      }
    });
  }

  /** Some managers ask a server for the list. */
  private Future<Void> read(Runnable changed) {
    return OwnThreads.LOOKUP.run(vertx, () -> {
      List<String> before = nodes;
      nodes = Stream.concat(manager.getNodes().stream(), Stream.of(nodeId)).distinct().sorted().toList();
      if (!nodes.equals(before)) {
        changed.run();
      }
      return null;
    });
  }

  @Override
  public Future<Void> close() {
    isClosed = true;
    return Future.succeededFuture();
  }
}
