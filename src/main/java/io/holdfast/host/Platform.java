package io.holdfast.host;

import io.holdfast.host.cluster.Membership;
import io.holdfast.host.hazelcast.ClusterMembers;
import io.holdfast.host.hazelcast.HazelcastMember;
import io.holdfast.host.link.BusTransport;
import io.holdfast.host.link.ContextClock;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport;
import io.holdfast.host.network.ClusterNetwork;
import io.holdfast.host.network.CoreThread;
import io.holdfast.host.network.GuestNetwork;
import io.holdfast.host.network.ManagerMembers;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.Journal;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.ClusterManager;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a host takes from outside, besides its journal. A simulation passes in its own, so that a seed decides all.
 *
 * @param random gives ids and secrets; thread-safe
 * @param usedHeap the bytes that are allocated now
 * @param network empty without a cluster
 */
@ApiStatus.Internal
public record Platform(Scheduler clock, Random random, LongSupplier usedHeap, Optional<Network> network) {
  /** How the node of this id finds and reaches the others. */
  public record Network(String nodeId, Membership members, Transport transport) {
  }

  /** That of a real machine. */
  public static Platform of(Vertx vertx, Journal journal) {
    return of(vertx, journal, journal.durable());
  }

  /** As above, for a host that may have yet to open its journal. */
  static Platform of(Vertx vertx, HostOptions options) {
    return of(vertx, options.getJournal(), options.getData() != null || options.getJournal().durable());
  }

  private static Platform of(Vertx vertx, Journal journal, boolean isDurable) {
    VertxInternal internal = (VertxInternal) vertx;
    boolean hasHazelcast = vertx.isClustered() && isHazelcast(internal.clusterManager().getClass());
    boolean hasLinks = hasHazelcast && Cluster.hasLinks(vertx);
    Scheduler clock = hasLinks ? CoreThread.of(vertx) : new ContextClock(
        vertx.isClustered() ? BusTransport.readingContext(internal) : internal.createEventLoopContext());
    return real(clock, hasLinks ? Optional.of(withLinks(internal, journal))
        : hasHazelcast ? onEventBus(internal, clock, isDurable)
        : vertx.isClustered() ? withOtherManager(internal, clock, isDurable) : Optional.empty());
  }

  /** Whether the program has made this clustered instance itself, so that no setting says which cluster is meant. */
  static boolean isPlainCluster(Vertx vertx) {
    ClusterManager manager = ((VertxInternal) vertx).clusterManager();
    return vertx.isClustered() && !(isHazelcast(manager.getClass()) && manager instanceof HazelcastMember);
  }

  /** Compares names, because Hazelcast is optional, and its classes may be missing. */
  private static boolean isHazelcast(Class<?> manager) {
    return manager != null && (manager.getName().equals("io.vertx.spi.cluster.hazelcast.HazelcastClusterManager")
        || isHazelcast(manager.getSuperclass()));
  }

  /** That of a host in a cluster whose Vert.x instance the application has made, with or without a cluster manager. */
  public static Platform withLinksOnly(CoreThread core, ClusterOptions options, Journal journal) {
    String nodeId = UUID.randomUUID().toString();
    ClusterNetwork network = new ClusterNetwork(core, options, nodeId,
        journal instanceof ClusterJournal log ? log : null);
    return real(core, Optional.of(new Network(nodeId, network.members(), network)));
  }

  private static Platform real(Scheduler clock, Optional<Network> network) {
    Runtime jvm = Runtime.getRuntime();
    return new Platform(clock, new SecureRandom(), () -> jvm.totalMemory() - jvm.freeMemory(), network);
  }

  private static Network withLinks(VertxInternal vertx, Journal journal) {
    HazelcastMember member = (HazelcastMember) vertx.clusterManager();
    ClusterNetwork network = new ClusterNetwork(vertx, member, journal instanceof ClusterJournal log ? log : null);
    return new Network(member.getNodeId(), network.members(), network);
  }

  private static Optional<Network> onEventBus(VertxInternal vertx, Scheduler clock, boolean isDurable) {
    String nodeId = vertx.clusterManager().getNodeId();
    return Cluster.memberOf(vertx).<Membership>map(member -> new ClusterMembers(vertx, member))
        .map(members -> isDurable || vertx.clusterManager() instanceof HazelcastMember
            ? new Network(nodeId, members, new BusTransport(vertx, nodeId)) : asGuest(vertx, clock, members));
  }

  private static Network asGuest(VertxInternal vertx, Scheduler clock, Membership members) {
    String nodeId = vertx.clusterManager().getNodeId();
    GuestNetwork network = new GuestNetwork(vertx, clock, nodeId, members);
    return new Network(nodeId, network.members(), network);
  }

  /** A journal on disk belongs to one host, which gets no network, so that {@link HostStart} refuses it. */
  private static Optional<Network> withOtherManager(VertxInternal vertx, Scheduler clock, boolean isDurable) {
    return isDurable ? Optional.empty() : Optional.of(asGuest(vertx, clock, new ManagerMembers(vertx, clock)));
  }

  /** An id that nobody can guess. */
  String newId() {
    return new BigInteger(130, random).toString(32);
  }

  byte[] newSecret() {
    byte[] secret = new byte[32];
    random.nextBytes(secret);
    return secret;
  }
}
