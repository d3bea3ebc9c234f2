package io.holdfast.host.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.OperationTimeoutException;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.link.BusTransport;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the event bus where other nodes are. It asks Hazelcast for the link of a node, {@code holdfast.host.<nodeId>},
 * only until it has found it once: a link never moves. So hosts reach each other while Hazelcast does not answer, has
 * dropped a member or has lost a registration. All other addresses are Hazelcast's. Thread-safe.
 *
 * <p>After a split, or when several members join at once, Hazelcast's maps can stall for minutes. A node that starts
 * meanwhile does not wait for its entries, and is reached at the port that it has announced as a member.
 */
@ApiStatus.Internal
public final class NodeDiscovery extends HazelcastClusterManager {
  /** Beyond so many, the first nodes are forgotten that are no members any more. */
  public static final int MOST_NODES = 1_000;
  private static final String LINK = BusTransport.ADDRESS_PREFIX;
  private static final String OWN_ADDRESSES = "holdfast.";
  private static final String BUS_PORT = "holdfast.bus.port";
  private static final long LONGEST_READ_MS = 2_000;
  private static final long LONGEST_WRITE_MS = 5_000;
  private static final long LONGEST_ABSENCE_MS = 2 * LONGEST_WRITE_MS;
  private static final long LONGEST_LEAVE_MS = 5_000;
  /** Twice the time after which a silent member is dropped, which lets a join go on by itself. */
  private static final long LONGEST_JOIN_S = 20;
  private static final long WATCH_EVERY_MS = 1_000;
  private static final Logger log = LoggerFactory.getLogger(NodeDiscovery.class);

  private final int mostNodes;
  private final Runnable joined;
  private final Map<String, NodeInfo> met = new LinkedHashMap<>(); // by their ids; guarded by itself
  private final Map<String, Future<Void>> awaited = new ConcurrentHashMap<>(); // timers of members without a link
  private Vertx vertx;
  private RegistrationListener bus;
  private volatile boolean isLeaving;

  /** @param joined runs on a worker thread just before the event bus starts; the start fails with what it throws */
  public NodeDiscovery(Config config, int mostNodes, Runnable joined) {
    super(config);
    this.mostNodes = mostNodes;
    this.joined = joined;
  }

  /** Has a new member say where its event bus will listen, unless that port turns out to be taken. */
  public static void announce(Config config, ClusterOptions options) {
    int port = options.getEventBusPort().orElse(ClusterPorts.EVENT_BUS.beside(options.getPort()));
    if (port != 0) {
      config.getMemberAttributeConfig().setAttribute(BUS_PORT, String.valueOf(port));
    }
  }

  @Override
  public void init(Vertx own) {
    vertx = own;
    super.init(own);
  }

  @Override
  public void join(Completable<Void> promise) {
    withDeadline(Future.future(super::join)).recover(this::abandon).compose(done -> vertx.<Void>executeBlocking(() -> {
      joined.run();
      return null;
    })).onComplete(promise);
  }

  /**
   * A new member registers its listeners at all others. If such a call is lost with its connection, Hazelcast waits for
   * two minutes. The deadline begins when the member has started, because the search for others may take long.
   */
  private Future<Void> withDeadline(Future<Void> joining) {
    Promise<Void> result = Promise.promise();
    long watch = vertx.setPeriodic(WATCH_EVERY_MS, timer -> {
      if (getHazelcastInstance() != null) {
        vertx.cancelTimer(timer);
        joining.otherwiseEmpty().timeout(LONGEST_JOIN_S, TimeUnit.SECONDS).onFailure(late -> result.tryFail(
            new OperationTimeoutException("another member has not answered for " + LONGEST_JOIN_S + " s")));
      }
    });
    joining.andThen(done -> vertx.cancelTimer(watch)).onSuccess(result::tryComplete).onFailure(result::tryFail);
    return result.future();
  }

  /** Vert.x does not stop the member of a join that has failed half way. It would keep its port, and stay a member. */
  private Future<Void> abandon(Throwable failure) {
    return vertx.executeBlocking(() -> {
      Optional.ofNullable(getHazelcastInstance()).ifPresent(HazelcastInstance::shutdown);
      return null;
    }, false).transform(ended -> Future.failedFuture(failure)); // not in order: the join may still block
  }

  /**
   * If other members leave at the same moment, Hazelcast may never answer the removal of a listener, and Vert.x would
   * never close. So the member is shut down without that after a while. Vert.x has no timers any more by then.
   */
  @Override
  public void leave(Completable<Void> promise) {
    isLeaving = true;
    Promise<Void> left = Promise.promise();
    Future.<Void>future(super::leave).onSuccess(left::tryComplete).onFailure(left::tryFail);
    CompletableFuture<Void> late = new CompletableFuture<Void>()
        .completeOnTimeout(null, LONGEST_LEAVE_MS, TimeUnit.MILLISECONDS);
    Future.fromCompletionStage(late.thenRunAsync(() -> getHazelcastInstance().shutdown(),
        task -> new Thread(task, "holdfast-leave").start())).onSuccess(left::tryComplete).onFailure(left::tryFail);
    left.future().andThen(done -> late.cancel(false)).onComplete(promise);
  }

  /** The shutdown must not wait for the lock of a {@link #leave} that hangs. */
  @Override
  public void stateChanged(LifecycleEvent event) {
    if (!isLeaving) {
      super.stateChanged(event);
    }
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

  // ---------------------------------------------------------------- this node

  @Override
  public void setNodeInfo(NodeInfo own, Completable<Void> promise) {
    unlessStalled("the place of this node", Future.future(written -> super.setNodeInfo(own, written)), promise);
  }

  @Override
  public void addRegistration(String address, RegistrationInfo registration, Completable<Void> promise) {
    if (address.startsWith(OWN_ADDRESSES)) {
      unlessStalled("the address " + address,
          Future.future(written -> super.addRegistration(address, registration, written)), promise);
    } else {
      super.addRegistration(address, registration, promise);
    }
  }

  /** A host that stops need not wait for this: the others remove the entries of a member that has left. */
  @Override
  public void removeRegistration(String address, RegistrationInfo registration, Completable<Void> promise) {
    Future<Void> removed = Future.future(written -> super.removeRegistration(address, registration, written));
    (address.startsWith(OWN_ADDRESSES) ? removed.timeout(LONGEST_WRITE_MS, TimeUnit.MILLISECONDS)
        .recover(e -> removed.isComplete() ? removed : Future.succeededFuture()) : removed).onComplete(promise);
  }

  private void unlessStalled(String what, Future<Void> written, Completable<Void> promise) {
    written.timeout(LONGEST_WRITE_MS, TimeUnit.MILLISECONDS).recover(e -> {
      if (written.isComplete()) {
        return written;
      }
      log.warn("Hazelcast has not stored {} yet; this node goes on. Until it has, verticles on nodes without Holdfast "
          + "may not reach this one", what);
      written.onFailure(lost -> log.warn("Hazelcast could not store {} ({}); if verticles on nodes without Holdfast "
          + "need this node, restart it", what, lost.getMessage()));
      return Future.succeededFuture();
    }).onComplete(promise);
  }

  // ---------------------------------------------------------------- the others

  /** Until a link is found, a message to it fails. Sent to a node that has none, it would vanish without a word. */
  @Override
  public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
    if (!address.startsWith(LINK)) {
      super.getRegistrations(address, promise);
      return;
    }
    String node = address.substring(LINK.length());
    List<RegistrationInfo> link = List.of(new RegistrationInfo(node, 0, false));
    if (known(node) != null) {
      promise.succeed(link);
      return;
    }
    orAnnounced(node, announced -> link, Future.<List<RegistrationInfo>>future(asked ->
        super.getRegistrations(address, asked))
        .compose(found -> found.isEmpty() && !isOverdue(node) ? Future.succeededFuture(found)
            : Future.<NodeInfo>future(asked -> super.getNodeInfo(node, asked)).map(place -> {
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
      orAnnounced(node, announced -> announced, Future.<NodeInfo>future(asked -> super.getNodeInfo(node, asked)))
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
