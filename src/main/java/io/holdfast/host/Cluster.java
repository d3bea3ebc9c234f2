package io.holdfast.host;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OperationTimeoutException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.MissingDependency;
import io.holdfast.host.hazelcast.ClusterConfig;
import io.holdfast.host.hazelcast.ClusterMembers;
import io.holdfast.host.hazelcast.ClusterPorts;
import io.holdfast.host.hazelcast.NodeDiscovery;
import io.holdfast.wire.ClusterIdentity;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.JksOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a Vert.x instance join a cluster. Hazelcast finds the nodes, and the event bus between them uses TLS with a key
 * that all nodes derive from the secret of the cluster. Needs {@code io.vertx:vertx-hazelcast}, an optional dependency
 * of Holdfast.
 *
 * <p>Start the JVM with {@code -Dio.netty.jfr.enabled=false}; without it the first message to another node can stall an
 * event loop for seconds. Netty reads this property when its classes load, so set it on the command line. Also set
 * {@code -Dhazelcast.logging.type=slf4j} there.
 */
public final class Cluster {
  private static final Logger log = LoggerFactory.getLogger(Cluster.class);
  private static final int CONNECT_TIMEOUT_MS = 3_000;
  private static final long PING_EVERY_MS = 1_000;
  /**
   * A connection of the event bus ends when its node is taken for dead. TCP doubles its pauses while the network
   * is cut, so the old connection would stay silent long after that node is back.
   */
  private static final long LONGEST_SILENCE_MS = 10_000;
  private static final int MOST_ATTEMPTS = 15;
  private static final long RETRY_MS = 1_000;
  /** What Hazelcast says when the other members refused it. */
  private static final String NOT_NOW = "Node failed to start!";

  private Cluster() {
  }

  /** As {@link #join(ClusterOptions, VertxOptions)}, with the default options of Vert.x. */
  public static Future<Vertx> join(ClusterOptions options) {
    return join(options, new VertxOptions());
  }

  /**
   * Starts a clustered Vert.x instance and joins the cluster. {@link Host#start} then makes it a node of Holdfast.
   * Joining blocks a worker thread, not the caller.
   *
   * @return fails with {@code Denied} if the cluster has another secret, name or check, with {@code
   *     IllegalArgumentException} if the Hazelcast configuration cannot be read, with {@code
   *     IllegalStateException} if the port that was set for the event bus is taken, and with {@link MissingDependency}
   *     without {@code io.vertx:vertx-hazelcast}
   */
  public static Future<Vertx> join(ClusterOptions options, VertxOptions vertxOptions) {
    Config config;
    try {
      MissingDependency.require("io.vertx.spi.cluster.hazelcast.HazelcastClusterManager", "a cluster",
          "io.vertx:vertx-hazelcast");
      config = ClusterConfig.of(options);
    } catch (MissingDependency | IllegalArgumentException e) {
      return Future.failedFuture(e);
    }
    ClusterMembers.describe(config, options);
    secure(vertxOptions, options);
    ClusterOptions own = new ClusterOptions(options);
    EventBusOptions bus = vertxOptions.getEventBusOptions();
    int ofApplication = bus.getPort();
    if (ofApplication != 0 && own.getEventBusPort().isEmpty()) {
      own.setEventBusPort(ofApplication);
    }
    NodeDiscovery.announce(config, own);
    // Joining takes seconds. A port that was chosen before could be taken by then.
    Runnable choosePort = () -> bus.setPort(ClusterPorts.EVENT_BUS.choose(own, log::warn));
    return join(config, vertxOptions, choosePort, MOST_ATTEMPTS).andThen(done -> bus.setPort(ofApplication))
        .map(vertx -> vertx.exceptionHandler(Cluster::unhandled)).compose(Cluster::leaveIfRefused);
  }

  /**
   * The port to open a {@code ClusterJournal} with, as {@link ClusterOptions#setLogPort} describes it. Blocks.
   *
   * @throws IllegalStateException if the port that was set is taken
   */
  public static int logPort(ClusterOptions options) {
    return ClusterPorts.LOG.choose(options, log::warn);
  }

  /** Vert.x 5.2 tells the sender that a message for a lost node was not written, and then throws by mistake. */
  private static void unhandled(Throwable e) {
    if ("Promise already completed".equals(e.getMessage()) && Stream.of(e.getStackTrace()).anyMatch(frame ->
        frame.getClassName().endsWith(".OutboundConnection") || frame.getClassName().endsWith(".VertxConnection")
            || frame.getMethodName().equals("operationComplete"))) {
      log.debug("a message for a lost node was not written", e);
    } else {
      log.error("Unhandled exception", e);
    }
  }

  private static Future<Vertx> leaveIfRefused(Vertx vertx) {
    Optional<String> refusal = memberOf(vertx).flatMap(member -> new ClusterMembers(vertx, member).refusal());
    return refusal.isEmpty() ? Future.succeededFuture(vertx)
        : vertx.close().transform(left -> Future.failedFuture(new Denied(refusal.get())));
  }

  /**
   * Members refuse a new one while the halves of a cluster that was cut in two come together again. And Hazelcast does
   * not repeat a call that was lost with its connection. Another attempt helps in both cases.
   */
  private static Future<Vertx> join(Config config, VertxOptions options, Runnable choosePort, int attempts) {
    return Vertx.builder().with(options)
        .withClusterManager(new NodeDiscovery(config, NodeDiscovery.MOST_NODES, choosePort)).buildClustered()
        .recover(failure -> {
          boolean isUnanswered = failure instanceof OperationTimeoutException;
          if (attempts == 1 || !isUnanswered && !NOT_NOW.equals(failure.getMessage())) {
            return Future.failedFuture(failure);
          }
          if (isUnanswered) {
            log.warn("this node joins the cluster again: {}; if that repeats, check the network and the load of the "
                + "other hosts", failure.getMessage());
          }
          Promise<Vertx> joined = Promise.promise();
          CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS).execute(() ->
              join(config, options, choosePort, attempts - 1).onComplete(joined));
          return joined.future();
        });
  }

  private static void secure(VertxOptions vertxOptions, ClusterOptions options) {
    ClusterIdentity identity = options.getIdentity();
    vertxOptions.getEventBusOptions().setHost(options.getHost()).setConnectTimeout(CONNECT_TIMEOUT_MS);
    pingSooner(vertxOptions.getEventBusOptions());
    if (FormerHosts.isOne(options)) {
      return;
    }
    PemTrustOptions trusted = new PemTrustOptions();
    identity.accepted().forEach(each -> trusted.addCertValue(Buffer.buffer(each.certificatePem())));
    vertxOptions.getEventBusOptions().setSsl(true).setClientAuth(ClientAuth.REQUIRED)
        .setKeyCertOptions(new JksOptions().setValue(Buffer.buffer(identity.keyStore()))
            .setPassword(ClusterIdentity.PASSWORD))
        .setTrustOptions(trusted);
  }

  /** Times that the application has chosen stay. */
  private static void pingSooner(EventBusOptions bus) {
    if (bus.getClusterPingInterval() == EventBusOptions.DEFAULT_CLUSTER_PING_INTERVAL
        && bus.getClusterPingReplyInterval() == EventBusOptions.DEFAULT_CLUSTER_PING_REPLY_INTERVAL) {
      bus.setClusterPingInterval(PING_EVERY_MS).setClusterPingReplyInterval(LONGEST_SILENCE_MS);
    }
  }

  /** The Hazelcast member of a Vert.x instance; empty when it is in no cluster. */
  static Optional<HazelcastInstance> memberOf(Vertx vertx) {
    return ((VertxInternal) vertx).clusterManager() instanceof HazelcastClusterManager cluster
        ? Optional.of(cluster.getHazelcastInstance()) : Optional.empty();
  }
}
