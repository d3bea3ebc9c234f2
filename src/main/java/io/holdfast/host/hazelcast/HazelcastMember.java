package io.holdfast.host.hazelcast;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.ClusterOptions;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The cluster manager of a node. It can let Vert.x start at once, join Hazelcast in the background, and then register
 * what has waited. Until then, Holdfast's addresses work on this node, and all else waits for a while. It passes the
 * work to a manager of vertx-hazelcast, and is one itself because Vert.x's health check casts it. Thread-safe.
 */
@ApiStatus.Internal
public final class HazelcastMember extends HazelcastClusterManager {
  private static final String OWN_ADDRESSES = "holdfast.";
  /** What Hazelcast says when the other members refuse it, as they do while two halves merge. */
  private static final String NOT_NOW = "Node failed to start!";
  private static final int MOST_ATTEMPTS = 15;
  private static final long RETRY_MS = 1_000;
  /** Twice the time after which a silent member is dropped, which lets a join go on by itself. */
  private static final long LONGEST_JOIN_S = 20;
  private static final long LONGEST_WAIT_S = 30;
  /** Hazelcast's maps can stall for minutes. Neither the start nor the stop of a node waits for that. */
  private static final long LONGEST_WRITE_S = 5;

  private final ClusterOptions options;
  private final Config given; // null if it is made when it is needed: that loads hundreds of classes
  private final boolean isLate;
  private final Runnable choosePort;
  private final String nodeId = UUID.randomUUID().toString();
  private final Promise<LinksOnTheBus> joined = Promise.promise();
  /** The registrations from before it joined, and when Hazelcast has stored each. Guarded by this. */
  private final Map<String, Map<RegistrationInfo, Promise<Void>>> early = new HashMap<>();
  private Future<LinksOnTheBus> awaited; // guarded by this; null before it begins
  private Closeable heldPort = () -> { }; // likewise
  private Vertx vertx;
  private RegistrationListener bus;
  private volatile NodeInfo place;
  private volatile LinksOnTheBus manager; // null until it has joined
  private volatile Future<?> registered = Future.succeededFuture();
  private volatile String failure = "it has not joined yet";
  private volatile boolean hasLeft;

  /**
   * Blocks if the options name a file.
   *
   * @param isLate whether Vert.x starts before {@link #begin}; the options must then have a port
   * @param choosePort runs on a worker thread just before the event bus starts; the start fails with what it throws
   * @throws IllegalArgumentException if that file cannot be used
   */
  public HazelcastMember(ClusterOptions options, boolean isLate, Runnable choosePort) {
    this.options = options;
    this.isLate = isLate;
    this.choosePort = choosePort;
    given = options.getFile() == null ? null : ClusterConfig.of(options);
  }

  public ClusterOptions options() {
    return options;
  }

  /** Where this node is in the cluster, as host:port. */
  public String address() {
    if (options.getPort() != 0) {
      return options.getHost() + ":" + options.getPort();
    }
    Address chosen = getHazelcastInstance().getCluster().getLocalMember().getAddress();
    return chosen.getHost() + ":" + chosen.getPort();
  }

  public Future<HazelcastInstance> joined() {
    return joined.future().map(LinksOnTheBus::getHazelcastInstance);
  }

  /** Why other members may not reach this one now; empty if they should, or if it has not begun. */
  public synchronized Optional<String> trouble() {
    return awaited == null ? Optional.empty() : manager == null ? Optional.of(failure)
        : !getHazelcastInstance().getLifecycleService().isRunning() ? Optional.of("it has stopped")
        : registered.succeeded() ? Optional.empty() : Optional.of("it has not stored the addresses of this host");
  }

  // ---------------------------------------------------------------- joining and leaving

  @Override
  public void init(Vertx own) {
    vertx = own;
  }

  @Override
  public void join(Completable<Void> promise) {
    if (!isLate) {
      begin();
    }
    (isLate ? Future.succeededFuture() : joined.future()).compose(now -> OwnThreads.HOST.<Void>run(vertx, () -> {
      if (isLate) {
        holdPort();
      }
      choosePort.run();
      return null;
    })).onComplete(promise);
  }

  private synchronized void holdPort() throws IOException {
    heldPort = ClusterPorts.hold(options);
  }

  /** Begins to join, unless it has. Returns at once. */
  public synchronized void begin() {
    if (awaited == null && !hasLeft) {
      awaited = joined.future().timeout(LONGEST_WAIT_S, TimeUnit.SECONDS).recover(late -> Future.failedFuture(
          new Unavailable("Hazelcast has not joined the cluster; 'holdfast cluster status' says why")));
      aside(() -> attempt(1));
    }
  }

  /** Each attempt has a new thread, and so a context of its own, on which the last one does not block any more. */
  private static void aside(Runnable task) {
    Thread thread = new Thread(task, "holdfast-hazelcast");
    thread.setDaemon(true);
    thread.start();
  }

  private void attempt(int number) {
    if (hasLeft) {
      return;
    }
    HazelcastInstance member = null;
    try {
      Config config = given == null ? ClusterConfig.of(options) : given;
      ClusterMembers.describe(config, options, nodeId);
      LinksOnTheBus.announce(config, options, Optional.ofNullable(place));
      releasePort();
      member = Hazelcast.newHazelcastInstance(config);
      LinksOnTheBus next = new LinksOnTheBus(member, LinksOnTheBus.MOST_NODES);
      next.registrationListener(bus);
      next.init(vertx);
      // If a call that registers a listener is lost with its connection, Hazelcast waits for two minutes.
      Future.future(next::join).toCompletionStage().toCompletableFuture().get(LONGEST_JOIN_S, TimeUnit.SECONDS);
      adopt(next);
    } catch (TimeoutException e) {
      failed(number, member, new IllegalStateException("another member has not answered for " + LONGEST_JOIN_S + " s"),
          true);
    } catch (ExecutionException e) {
      failed(number, member, e.getCause(), true);
    } catch (IOException | InterruptedException | RuntimeException | LinkageError e) {
      failed(number, member, e, NOT_NOW.equals(e.getMessage()));
    }
  }

  private void failed(int number, HazelcastInstance member, Throwable why, boolean mayPass) {
    failure = "it cannot join (" + why.getMessage() + ")";
    Optional.ofNullable(member).ifPresent(HazelcastInstance::shutdown);
    if (hasLeft || (isLate ? !mayPass && given != null : !mayPass || number == MOST_ATTEMPTS)) {
      joined.tryFail(why);
    } else {
      CompletableFuture.delayedExecutor(RETRY_MS * (isLate ? Math.min(number, MOST_ATTEMPTS) : 1),
          TimeUnit.MILLISECONDS, HazelcastMember::aside).execute(() -> attempt(number + 1));
    }
  }

  private synchronized void releasePort() throws IOException {
    heldPort.close();
  }

  private void adopt(LinksOnTheBus next) {
    List<Future<?>> writes = new ArrayList<>();
    List<String> addresses;
    synchronized (this) {
      if (hasLeft) {
        throw new IllegalStateException("this node has left");
      }
      manager = next;
      addresses = List.copyOf(early.keySet());
      early.forEach((address, all) -> all.forEach((registration, stored) -> {
        next.addRegistration(address, registration, stored);
        writes.add(stored.future());
      }));
      Optional.ofNullable(place).ifPresent(own -> writes.add(Future.<Void>future(done -> next.setNodeInfo(own, done))));
      registered = Future.all(writes);
    }
    addresses.forEach(this::changed);
    joined.complete(next);
  }

  /** If other members leave at the same moment, Hazelcast may never answer. Vert.x has no timers any more by now. */
  @Override
  public synchronized void leave(Completable<Void> promise) {
    hasLeft = true;
    LinksOnTheBus leaving = manager;
    CompletableFuture<Void> left = leaving == null ? CompletableFuture.completedFuture(null)
        : Future.future(leaving::leave).otherwiseEmpty().toCompletionStage().toCompletableFuture();
    Future.fromCompletionStage(left.completeOnTimeout(null, LONGEST_WRITE_S, TimeUnit.SECONDS).thenRunAsync(() -> {
      try {
        releasePort();
      } catch (IOException closedAnyway) {
        // nobody uses it again
      }
      Optional.ofNullable(leaving).ifPresent(own -> own.getHazelcastInstance().shutdown());
    }, HazelcastMember::aside)).onComplete(promise);
  }

  @Override
  public boolean isActive() {
    return !hasLeft;
  }

  /** Null until it has joined. */
  @Override
  public HazelcastInstance getHazelcastInstance() {
    return manager == null ? null : manager.getHazelcastInstance();
  }

  synchronized Future<LinksOnTheBus> whenJoined() {
    begin();
    return manager != null ? Future.succeededFuture(manager) : awaited != null ? awaited
        : Future.failedFuture(new Unavailable("this node has left the cluster"));
  }

  // ---------------------------------------------------------------- the event bus

  @Override
  public String getNodeId() {
    return nodeId;
  }

  @Override
  public List<String> getNodes() {
    return manager == null ? List.of(nodeId) : manager.getNodes();
  }

  @Override
  public void nodeListener(NodeListener listener) {
    joined.future().onSuccess(own -> own.nodeListener(listener));
  }

  @Override
  public void registrationListener(RegistrationListener listener) {
    bus = listener;
  }

  @Override
  public NodeInfo getNodeInfo() {
    return place;
  }

  @Override
  public synchronized void setNodeInfo(NodeInfo own, Completable<Void> promise) {
    place = own;
    registered = manager == null ? registered : Future.<Void>future(written -> manager.setNodeInfo(own, written));
    unlessStalled(registered.mapEmpty()).onComplete(promise);
  }

  private static Future<Void> unlessStalled(Future<Void> written) {
    return written.isComplete() ? written : written.timeout(LONGEST_WRITE_S, TimeUnit.SECONDS)
        .recover(late -> written.isComplete() ? written : Future.succeededFuture());
  }

  @Override
  public void getNodeInfo(String node, Completable<NodeInfo> promise) {
    whenJoined().onSuccess(own -> own.getNodeInfo(node, promise)).onFailure(promise::fail);
  }

  @Override
  public void addRegistration(String address, RegistrationInfo registration, Completable<Void> promise) {
    boolean isEarly;
    synchronized (this) {
      isEarly = manager == null;
      if (isEarly) {
        early.computeIfAbsent(address, first -> new HashMap<>()).put(registration, Promise.promise());
      }
    }
    finish(address, isEarly ? null : Future.future(done -> manager.addRegistration(address, registration, done)),
        promise);
  }

  @Override
  public void removeRegistration(String address, RegistrationInfo registration, Completable<Void> promise) {
    LinksOnTheBus own;
    Promise<Void> stored;
    synchronized (this) {
      own = manager;
      stored = early.containsKey(address) ? early.get(address).remove(registration) : null;
      early.remove(address, Map.of());
    }
    finish(address, own == null ? null : (stored == null ? Future.<Void>succeededFuture() : stored.future())
        .transform(before -> Future.future(done -> own.removeRegistration(address, registration, done))), promise);
  }

  /** @param written null if Hazelcast has not joined yet */
  private void finish(String address, Future<Void> written, Completable<Void> promise) {
    if (written == null) {
      changed(address);
      promise.succeed();
    } else {
      (address.startsWith(OWN_ADDRESSES) ? unlessStalled(written) : written).onComplete(promise);
    }
  }

  /** The event bus forgets what it knows of the address, and asks again. */
  private void changed(String address) {
    if (bus.wantsUpdatesFor(address)) {
      bus.registrationsUpdated(new RegistrationUpdateEvent(address, List.of()));
    }
  }

  @Override
  public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
    List<RegistrationInfo> here = earlyOnes(address);
    if (manager == null && !here.isEmpty() && address.startsWith(OWN_ADDRESSES)) {
      promise.succeed(here);
      return;
    }
    whenJoined().compose(own -> Future.<List<RegistrationInfo>>future(asked -> own.getRegistrations(address, asked)))
        .map(found -> Stream.concat(found.stream(), earlyOnes(address).stream()).distinct().toList())
        .recover(e -> here.isEmpty() ? Future.failedFuture(e) : Future.succeededFuture(here)).onComplete(promise);
  }

  private synchronized List<RegistrationInfo> earlyOnes(String address) {
    return List.copyOf(early.getOrDefault(address, Map.of()).keySet());
  }

  // ---------------------------------------------------------------- shared data

  @Override
  public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> promise) {
    whenJoined().onSuccess(own -> own.getAsyncMap(name, promise)).onFailure(promise::fail);
  }

  /** Blocks, as each use of the map does. */
  @Override
  public <K, V> Map<K, V> getSyncMap(String name) {
    return whenJoined().toCompletionStage().toCompletableFuture().join().getSyncMap(name);
  }

  @Override
  public void getLockWithTimeout(String name, long timeout, Completable<Lock> promise) {
    whenJoined().onSuccess(own -> own.getLockWithTimeout(name, timeout, promise)).onFailure(promise::fail);
  }

  @Override
  public void getCounter(String name, Completable<Counter> promise) {
    whenJoined().onSuccess(own -> own.getCounter(name, promise)).onFailure(promise::fail);
  }
}
