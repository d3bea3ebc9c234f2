package io.holdfast.kit;

import static io.holdfast.kit.Await.await;

import io.vertx.core.Completable;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Clustered Vert.x instances in this JVM, with a cluster manager that is not Hazelcast's, and has no shared data. */
public final class LocalManagers implements AutoCloseable {
  private final List<Vertx> instances = new ArrayList<>();
  private final Map<String, Manager> members = new ConcurrentHashMap<>();
  private final Map<String, List<RegistrationInfo>> registrations = new ConcurrentHashMap<>();
  private volatile boolean isMerged;

  /** Returns a new node of the cluster. Its event bus listens on loopback. */
  public Vertx join(String nodeId) {
    return join(nodeId, "");
  }

  /** The same for a node that sees only those of its side until the {@link #merge}. */
  public Vertx join(String nodeId, String side) {
    return join(nodeId, side, "127.0.0.1");
  }

  /** The same for a node that tells the others this host of its event bus. */
  public Vertx join(String nodeId, String side, String publicHost) {
    return join(nodeId, side, new EventBusOptions().setClusterPublicHost(publicHost));
  }

  /** The same for a node with these options of its event bus. */
  public Vertx join(String nodeId, String side, EventBusOptions bus) {
    VertxOptions options = new VertxOptions().setEventBusOptions(bus.setHost("127.0.0.1"));
    Vertx vertx = await(Vertx.builder().with(options).withClusterManager(new Manager(nodeId, side)).buildClustered());
    instances.add(0, vertx);
    return vertx;
  }

  /** Lets all nodes see each other. */
  public void merge() {
    isMerged = true;
    registrations.keySet().forEach(address -> change(address, all -> { }));
  }

  public boolean hasConsumer(String address) {
    return !registrations.getOrDefault(address, List.of()).isEmpty();
  }

  @Override
  public void close() {
    instances.forEach(vertx -> await(vertx.close()));
  }

  private synchronized void change(String address, Consumer<List<RegistrationInfo>> change) {
    List<RegistrationInfo> all = registrations.computeIfAbsent(address, first -> new CopyOnWriteArrayList<>());
    change.accept(all);
    members.values().stream().filter(member -> member.listener.wantsUpdatesFor(address)).forEach(member ->
        member.listener.registrationsUpdated(new RegistrationUpdateEvent(address, member.visible(all))));
  }

  private final class Manager implements ClusterManager {
    private final String nodeId;
    private final String side;
    private volatile NodeInfo info;
    private volatile RegistrationListener listener;

    Manager(String nodeId, String side) {
      this.nodeId = nodeId;
      this.side = side;
    }

    private boolean sees(String node) {
      return isMerged || members.getOrDefault(node, this).side.equals(side);
    }

    private List<RegistrationInfo> visible(List<RegistrationInfo> all) {
      return all.stream().filter(one -> sees(one.nodeId())).toList();
    }

    @Override
    public void init(Vertx vertx) {
      // it needs no threads
    }

    @Override
    public void join(Completable<Void> done) {
      members.put(nodeId, this);
      done.succeed();
    }

    @Override
    public void leave(Completable<Void> done) {
      members.remove(nodeId);
      done.succeed();
    }

    @Override
    public boolean isActive() {
      return members.containsKey(nodeId);
    }

    @Override
    public String getNodeId() {
      return nodeId;
    }

    /** The interface promises no order, so each node sees itself first. */
    @Override
    public List<String> getNodes() {
      return members.keySet().stream().filter(this::sees)
          .sorted(Comparator.comparing(node -> !node.equals(nodeId))).toList();
    }

    @Override
    public void nodeListener(NodeListener ofVertx) {
      throw new AssertionError("a manager has one listener, which belongs to Vert.x's high availability");
    }

    @Override
    public void setNodeInfo(NodeInfo own, Completable<Void> done) {
      info = own;
      done.succeed();
    }

    @Override
    public NodeInfo getNodeInfo() {
      return info;
    }

    @Override
    public void getNodeInfo(String node, Completable<NodeInfo> done) {
      Manager member = members.get(node);
      if (member == null) {
        done.fail(node + " is not a member");
      } else {
        done.succeed(member.info);
      }
    }

    @Override
    public void registrationListener(RegistrationListener ofBus) {
      listener = ofBus;
    }

    @Override
    public void addRegistration(String address, RegistrationInfo one, Completable<Void> done) {
      change(address, all -> all.add(one));
      done.succeed();
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo one, Completable<Void> done) {
      change(address, all -> all.remove(one));
      done.succeed();
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> done) {
      synchronized (LocalManagers.this) {
        done.succeed(visible(registrations.getOrDefault(address, List.of())));
      }
    }

    @Override
    public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> done) {
      done.fail("this manager has no maps");
    }

    @Override
    public <K, V> Map<K, V> getSyncMap(String name) {
      throw new UnsupportedOperationException("this manager has no maps");
    }

    @Override
    public void getLockWithTimeout(String name, long timeoutMs, Completable<Lock> done) {
      done.fail("this manager has no locks");
    }

    @Override
    public void getCounter(String name, Completable<Counter> done) {
      done.fail("this manager has no counters");
    }
  }
}
