package io.holdfast.host.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.link.BusTransport;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The manager of vertx-hazelcast, with all that protects hosts from its stalls while they talk on the event bus. Two
 * nodes without a log use it for the objects in their memory.
 *
 * <p>It asks Hazelcast for the link of a node, {@code holdfast.host.<nodeId>}, only until it has found it once: a link
 * never moves. A node whose entries Hazelcast has not stored is reached at the port that it has announced as a member.
 * All other addresses are Hazelcast's. Thread-safe.
 */
final class LinksOnTheBus extends HazelcastClusterManager {
  /** Beyond so many, the first nodes are forgotten that are no members any more. */
  static final int MOST_NODES = 1_000;
  private static final String LINK = BusTransport.ADDRESS_PREFIX;
  private static final String BUS_PORT = "holdfast.bus.port";
  private static final long LONGEST_READ_MS = 2_000;
  private static final long LONGEST_ABSENCE_MS = 10_000;

  private final int mostNodes;
  private final Map<String, NodeInfo> met = new LinkedHashMap<>(); // by their ids; guarded by itself
  private final Map<String, Future<Void>> awaited = new ConcurrentHashMap<>(); // timers of members without a link
  private Vertx vertx;
  private ManagerThreads threads;
  private RegistrationListener bus;

  LinksOnTheBus(HazelcastInstance member, int mostNodes) {
    super(member);
    this.mostNodes = mostNodes;
  }

  /** Has a new member say where its event bus listens, or will unless that port turns out to be taken. */
  static void announce(Config config, ClusterOptions options, Optional<NodeInfo> place) {
    int port = place.map(NodeInfo::port)
        .orElse(options.getEventBusPort().orElse(ClusterPorts.EVENT_BUS.beside(options.getPort())));
    if (port != 0) {
      config.getMemberAttributeConfig().setAttribute(BUS_PORT, String.valueOf(port));
    }
  }

  @Override
  public void init(Vertx own) {
    vertx = own;
    threads = new ManagerThreads((VertxInternal) own);
    super.init(own);
  }

  @Override
  public void join(Completable<Void> promise) {
    threads.<Void>ask(super::join).onComplete(promise);
  }

  @Override
  public void leave(Completable<Void> promise) {
    threads.<Void>ask(super::leave).onComplete(promise);
  }

  @Override
  public void setNodeInfo(NodeInfo place, Completable<Void> promise) {
    threads.<Void>ask(written -> super.setNodeInfo(place, written)).onComplete(promise);
  }

  @Override
  public void addRegistration(String address, RegistrationInfo registration, Completable<Void> promise) {
    threads.change(done -> super.addRegistration(address, registration, done)).onComplete(promise);
  }

  @Override
  public void removeRegistration(String address, RegistrationInfo registration, Completable<Void> promise) {
    threads.change(done -> super.removeRegistration(address, registration, done)).onComplete(promise);
  }

  @Override
  public void registrationListener(RegistrationListener listener) {
    bus = listener;
    super.registrationListener(new RegistrationListener() {
      @Override
      public boolean wantsUpdatesFor(String address) {
        return !address.startsWith(LINK) && bus.wantsUpdatesFor(address);
      }

      @Override
      public void registrationsUpdated(RegistrationUpdateEvent event) {
        if (!event.address().startsWith(LINK)) {
          bus.registrationsUpdated(event);
        }
      }

      @Override
      public void registrationsLost() {
        bus.registrationsLost();
      }
    });
  }

  /** Until a link is found, a message to it fails. Sent to a node that has none, it would vanish without a word. */
  @Override
  public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
    if (!address.startsWith(LINK)) {
      threads.<List<RegistrationInfo>>ask(asked -> super.getRegistrations(address, asked)).onComplete(promise);
      return;
    }
    String node = address.substring(LINK.length());
    List<RegistrationInfo> link = List.of(new RegistrationInfo(node, 0, false));
    if (known(node) != null) {
      promise.succeed(link);
      return;
    }
    orAnnounced(node, announced -> link, threads.<List<RegistrationInfo>>ask(asked ->
        super.getRegistrations(address, asked))
        .compose(found -> found.isEmpty() && !isOverdue(node) ? Future.succeededFuture(found)
            : threads.<NodeInfo>ask(asked -> super.getNodeInfo(node, asked)).map(place -> {
              remember(node, place).forEach(gone ->
                  bus.registrationsUpdated(new RegistrationUpdateEvent(LINK + gone, List.of())));
              return link;
            }))).onComplete(promise);
  }

  /**
   * Whether a member has been without a link for so long that the write of its entry may hang: reads then succeed, and
   * find nothing. If it runs no host after all, the greetings that it gets stay unanswered.
   */
  private boolean isOverdue(String node) {
    awaited.keySet().retainAll(getNodes());
    return announced(node).isPresent()
        && awaited.computeIfAbsent(node, first -> vertx.timer(LONGEST_ABSENCE_MS)).isComplete();
  }

  /** What the maps say; if they stall or fail, what follows from the port that the member has announced. */
  private <T> Future<T> orAnnounced(String node, Function<NodeInfo, T> fromPlace, Future<T> fromMaps) {
    return fromMaps.timeout(LONGEST_READ_MS, TimeUnit.MILLISECONDS)
        .recover(e -> announced(node).map(fromPlace).map(Future::succeededFuture).orElse(fromMaps));
  }

  private Optional<NodeInfo> announced(String node) {
    return getHazelcastInstance().getCluster().getMembers().stream()
        .filter(member -> node.equals(member.getAttribute(ClusterMembers.NODE_ID))
            && member.getAttribute(BUS_PORT) != null).findAny()
        .map(member -> new NodeInfo(member.getAddress().getHost(), Integer.parseInt(member.getAttribute(BUS_PORT)),
            null));
  }

  @Override
  public void getNodeInfo(String node, Completable<NodeInfo> promise) {
    NodeInfo place = known(node);
    if (place == null) {
      orAnnounced(node, announced -> announced, threads.<NodeInfo>ask(asked -> super.getNodeInfo(node, asked)))
          .onComplete(promise);
    } else { // not at once: the event bus queues its message after this call, and must before the connection fails
      vertx.runOnContext(queued -> promise.succeed(place));
    }
  }

  private NodeInfo known(String node) {
    synchronized (met) {
      return met.get(node);
    }
  }

  /**
   * A host that starts again has a new id and its old port, where it would take the messages for its former self.
   *
   * @return the nodes that are forgotten; Hazelcast is asked about them again
   */
  private List<String> remember(String node, NodeInfo place) {
    List<String> members = getNodes();
    synchronized (met) {
      met.remove(node);
      List<String> gone = met.keySet().stream().filter(other -> met.get(other).host().equals(place.host())
          && met.get(other).port() == place.port()).toList();
      if (gone.isEmpty()) {
        gone = met.keySet().stream().filter(other -> !members.contains(other))
            .limit(Math.max(0, met.size() + 1 - mostNodes)).toList();
      }
      gone.forEach(met::remove);
      met.put(node, place);
      return gone;
    }
  }
}
