package io.holdfast.host;

import com.hazelcast.core.HazelcastInstance;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.MissingDependency;
import io.holdfast.host.hazelcast.ClusterMembers;
import io.holdfast.host.hazelcast.ClusterPorts;
import io.holdfast.host.hazelcast.HazelcastMember;
import io.holdfast.system.LibraryVersions;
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
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a Vert.x instance join a cluster. The links between hosts, and the event bus, use TLS with a key that all nodes
 * derive from the secret of the cluster. Hazelcast makes one event bus of the nodes, so this needs {@code
 * io.vertx:vertx-hazelcast}, which {@code io.holdfast:holdfast-host} brings.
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

  private Cluster() {
  }

  /** As {@link #join(ClusterOptions, VertxOptions)}, with the default options of Vert.x. */
  public static Future<Vertx> join(ClusterOptions options) {
    LibraryVersions.onClassPath().requireAll(); // before the options of Vert.x, which use both
    return join(options, new VertxOptions());
  }

  /**
   * Starts a clustered Vert.x instance and joins the cluster. {@link Host#start} then makes it a node of Holdfast.
   * Joining blocks another thread, not the caller.
   *
   * @return fails with {@code Denied} if the cluster has another secret, name or check, with {@code
   *     IllegalArgumentException} if the Hazelcast configuration cannot be read, with {@code
   *     IllegalStateException} if the port that was set for the event bus is taken, and with {@link MissingDependency}
   *     without {@code io.vertx:vertx-hazelcast}
   */
  public static Future<Vertx> join(ClusterOptions options, VertxOptions vertxOptions) {
    return start(options, vertxOptions, false);
  }

  /**
   * As {@link #join}, but Hazelcast joins in the background: with {@link #joinEventBus}, or when the host needs it. If
   * it must choose the port, or is the only way to the other hosts, this waits for it all the same.
   */
  @ApiStatus.Internal
  public static Future<Vertx> start(ClusterOptions options, VertxOptions vertxOptions) {
    return start(options, vertxOptions, options.getPort() != 0 && !HostsWithoutLog.isOne(options));
  }

  /** Lets Hazelcast begin to join, unless it has. Returns at once. */
  @ApiStatus.Internal
  public static void joinEventBus(Vertx vertx) {
    ((HazelcastMember) ((VertxInternal) vertx).clusterManager()).begin();
  }

  private static Future<Vertx> start(ClusterOptions options, VertxOptions vertxOptions, boolean isLate) {
    LibraryVersions.onClassPath().requireAll();
    try {
      MissingDependency.require("io.vertx.spi.cluster.hazelcast.HazelcastClusterManager", "a cluster",
          "io.vertx:vertx-hazelcast");
      return build(new ClusterOptions(options), vertxOptions, isLate);
    } catch (MissingDependency | IllegalArgumentException e) {
      return Future.failedFuture(e);
    }
  }

  private static Future<Vertx> build(ClusterOptions own, VertxOptions vertxOptions, boolean isLate) {
    EventBusOptions bus = vertxOptions.getEventBusOptions();
    int ofApplication = bus.getPort();
    if (ofApplication != 0 && own.getEventBusPort().isEmpty()) {
      own.setEventBusPort(ofApplication);
    }
    // Joining takes seconds. A port that was chosen before could be taken by then.
    HazelcastMember member = new HazelcastMember(own, isLate,
        () -> bus.setPort(ClusterPorts.EVENT_BUS.choose(own, log::warn)));
    secure(vertxOptions, own);
    return Vertx.builder().with(vertxOptions).withClusterManager(member).buildClustered()
        .andThen(done -> bus.setPort(ofApplication)).map(vertx -> vertx.exceptionHandler(Cluster::unhandled))
        .compose(Cluster::leaveIfRefused);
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

  private static void secure(VertxOptions vertxOptions, ClusterOptions options) {
    ClusterIdentity identity = options.getIdentity();
    vertxOptions.getEventBusOptions().setHost(options.getHost()).setConnectTimeout(CONNECT_TIMEOUT_MS);
    pingSooner(vertxOptions.getEventBusOptions());
    if (HostsWithoutLog.isOne(options)) {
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

  /** Whether the instance has the secret of a cluster. One that its program has made itself has none. */
  static boolean hasLinks(Vertx vertx) {
    return ((VertxInternal) vertx).clusterManager() instanceof HazelcastMember member
        && !HostsWithoutLog.isOne(member.options());
  }

  /** The Hazelcast member of a Vert.x instance; empty when it is in no cluster, or has not joined yet. */
  static Optional<HazelcastInstance> memberOf(Vertx vertx) {
    return ((VertxInternal) vertx).clusterManager() instanceof HazelcastClusterManager cluster
        ? Optional.ofNullable(cluster.getHazelcastInstance()) : Optional.empty();
  }
}
