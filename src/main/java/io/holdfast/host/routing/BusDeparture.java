package io.holdfast.host.routing;

import io.holdfast.host.link.Scheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;

/**
 * Lets a host leave a clustered event bus without losing messages. Other nodes go on sending for a moment after a
 * consumer has unregistered, and Vert.x drops those messages without a reply. So the host first takes its addresses out
 * of the cluster's registry, and keeps its consumers until no more messages arrive. Thread-safe.
 */
final class BusDeparture {
  /** No cluster manager says when all nodes have seen a change, so only silence tells it. */
  private static final long SILENCE_MS = 1_000;
  private static final long SILENCE_IF_UNUSED_MS = 50;
  private static final long LONGEST_MS = 3_000;

  private final ClusterManager manager; // null unless Vert.x is clustered
  private final Scheduler clock;
  private volatile long busyUntilMs = Long.MIN_VALUE;

  BusDeparture(Vertx vertx, Scheduler clock) {
    manager = vertx.isClustered() ? ((VertxInternal) vertx).clusterManager() : null;
    this.clock = clock;
  }

  /** A consumer has got a message. */
  void heard() {
    busyUntilMs = clock.nowMs() + SILENCE_MS;
  }

  /** Completes when the consumers at these addresses may be unregistered. Never fails, nor waits long. */
  Future<Void> leave(List<String> addresses) {
    if (manager == null || addresses.isEmpty()) {
      return Future.succeededFuture();
    }
    long endMs = clock.nowMs() + LONGEST_MS;
    Promise<Void> silent = Promise.promise();
    clock.atMost(SILENCE_MS, Future.join(addresses.stream().map(this::withdraw).toList())).onComplete(withdrawn ->
        awaitSilence(busyUntilMs == Long.MIN_VALUE ? SILENCE_IF_UNUSED_MS : SILENCE_MS, endMs, silent));
    return silent.future();
  }

  private Future<?> withdraw(String address) {
    return Future.<List<RegistrationInfo>>future(found -> manager.getRegistrations(address, found))
        .compose(all -> Future.join(all.stream().filter(each -> each.nodeId().equals(manager.getNodeId()))
            .map(own -> Future.<Void>future(done -> manager.removeRegistration(address, own, done))).toList()));
  }

  private void awaitSilence(long delayMs, long endMs, Promise<Void> silent) {
    clock.after(delayMs, () -> {
      long untilMs = Math.min(busyUntilMs, endMs);
      long nowMs = clock.nowMs();
      if (untilMs > nowMs) {
        awaitSilence(untilMs - nowMs, endMs, silent);
      } else {
        silent.complete();
      }
    });
  }
}
