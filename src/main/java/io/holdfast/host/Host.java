package io.holdfast.host;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.cluster.ClusterControl;
import io.holdfast.host.objects.KnownTypes;
import io.holdfast.host.objects.LocalObject;
import io.holdfast.host.objects.StandingObjects;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.SharedObject;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.Overview;
import io.holdfast.overview.QuotaUse;
import io.holdfast.value.DictValue;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Shareable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The host of this JVM. It owns objects and runs their operations; in a cluster it also reaches the objects of other
 * hosts. A Vert.x instance has at most one host, which stops when the instance is closed. Thread-safe.
 *
 * <p>To use objects from Java, connect a client ({@code SharedObjects}). To let other processes in,
 * start a bridge or a python entrance on the host. A {@code HostVerticle} starts a host with its listeners.
 *
 * <pre>{@code
 * Host.start(vertx, new HostOptions().addType(ObjectType.of(ThermostatObject.class)))
 *     .compose(host -> host.create("thermostat", "hall", DictValue.of("target", 20.5)));
 * }</pre>
 */
public final class Host extends HostInternals implements Shareable {
  /** Drops objects when the host is short of memory. */
  public interface Relief {
    /**
     * Called on any thread.
     *
     * @param isShort false when the heap may be full of garbage: then only what nobody needs should go. True when a
     *     garbage collection has not helped, or there are too many objects: then a costly search for those pays
     * @return completes when the objects are dropped
     */
    Future<?> relieve(boolean isShort);
  }

  private Host(Vertx vertx, HostOptions options, Path data, KnownTypes types, Platform platform) {
    super(vertx, options, data, types, platform);
  }

  /**
   * Starts the host of a Vert.x instance with a copy of these options. If it has a durable journal, its objects and
   * sessions are restored first.
   *
   * <p>Verticles share the host. The first one that calls this starts it, and later ones get the same host, with their
   * types added. They fail if they set another option to a value that it does not have.
   * It stays when they are undeployed.
   *
   * <p>On a clustered Vert.x, clients may have connected before. They use this host from then on. A host with
   * neither a journal nor {@code setJournal(new MemoryJournal())} begins no cluster there: it waits for a leader.
   *
   * @return completes when the host accepts calls. Fails if the instance is closed or the journal cannot be used. Also
   *     fails if the instance has a host already, unless a verticle calls this and that host has the journal that it
   *     asks for
   */
  public static Future<Host> start(Vertx vertx, HostOptions options) {
    HostOptions own = new HostOptions(options);
    return VertxHost.of(vertx).start(own, () -> start(vertx, own, host -> host.life.sayIfItWaits(() -> { })));
  }

  /** As above. @param starting gets the host while it reads its journal or waits for its cluster, if it gets so far */
  @ApiStatus.Internal
  public static Future<Host> start(Vertx vertx, HostOptions options, Consumer<Host> starting) {
    if (((VertxInternal) vertx).closeFuture().isClosed()) {
      return Future.failedFuture(new Unavailable("this Vert.x instance is closed; use another"));
    }
    return start(vertx, options, starting, Platform.of(vertx, options));
  }

  /** As above, on that platform. */
  @ApiStatus.Internal
  public static Future<Host> start(Vertx vertx, HostOptions options, Consumer<Host> starting, Platform platform) {
    HostOptions own = new HostOptions(options);
    return HostStart.prepare(vertx, own, platform).compose(types -> {
      Host host = new Host(vertx, own, options.getData(), types, platform);
      Future<Host> started = host.life.start();
      starting.accept(host);
      return started;
    });
  }

  /** The host of a Vert.x instance; empty if none was started, or if it was stopped. */
  public static Optional<Host> of(Vertx vertx) {
    return VertxHost.of(vertx).host();
  }

  /** The metrics of this host; entrances add their own. */
  public Metrics metrics() {
    return parts.metrics;
  }

  /** Where the entrances listen, by their names. So one can tell a client of another where to go. */
  public Map<String, Integer> ports() {
    return parts.ports;
  }

  /** The clock that the deadlines of calls use. */
  public Clock clock() {
    return parts.clock;
  }

  /** The Vert.x instance on which the objects are deployed. */
  public Vertx vertx() {
    return parts.vertx;
  }

  /** The id of this node, unique in its cluster. */
  public String nodeId() {
    return parts.directory.nodeId();
  }

  /** The ids of the other nodes of the cluster that own objects. */
  public List<String> otherHosts() {
    return parts.directory.otherHosts();
  }

  /** The number of members of the cluster that run Holdfast, and of those that vote; none without a cluster. */
  public Map<String, Object> clusterSize() {
    return parts.overview.cluster().map(ClusterControl::size).orElse(Map.of());
  }

  /** The cluster as this host sees it, also before {@link #start} completes; empty without a cluster. */
  public Optional<HostOperations.ClusterStatus> clusterStatus() {
    return parts.overview.cluster().map(ClusterControl::status);
  }

  /**
   * Why this host does not take all calls now: it is starting or stopping, its disk or memory is full, its cluster has
   * no owner, or it came without classes of actors that the other hosts have. Empty if it does. Another partition than
   * 0 that is stopped does not count: no host can serve it.
   */
  public Optional<String> notReady() {
    return life.notReady();
  }

  /** What is stuck, and why, and what is in use. In a cluster this host asks the others. */
  public Future<Overview> overview() {
    return parts.overview.overview();
  }

  /**
   * Hands the stored objects over to another host of the cluster, if this one owns them. Calls go on there. Singletons
   * and durable objects first finish their running calls, and are closed. {@link #stop} does this, too.
   */
  public Future<Void> handOver() {
    return life.handOver();
  }

  /**
   * Runs a task now, and in a cluster again whenever this host begins to own the cluster's objects, or another host was
   * lost with objects that lived in its memory. So the task can make objects that must always be there. A host runs
   * all tasks that it was given.
   */
  public void whenOwning(Runnable task) {
    if (parts.directory.isAlone()) {
      task.run();
      return;
    }
    parts.clock.run(() -> {
      parts.standing.add(task);
      if (parts.directory.decides()) {
        StandingObjects.run(task);
      }
    });
  }

  /**
   * Whether this host repeats calls whose answers are lost. It is so in a cluster, where the owner of an object may
   * change during a call. Callers then number their calls, so that none runs twice.
   */
  public boolean repeatsCalls() {
    return parts.overview.cluster().isPresent();
  }

  /**
   * Whether objects outlive this host: others of its cluster have them, or its journal keeps them until the next start.
   * Then clients can repeat their calls after it has stopped.
   */
  public boolean isSurvived() {
    return parts.journal.durable() || !otherHosts().isEmpty();
  }

  /** How much of each quota the objects of this host use; in a cluster with partitions, those of all hosts. */
  public List<QuotaUse> quotas() {
    return parts.objects.quotas();
  }

  /** Whether a journal keeps the objects that have a name. */
  public boolean isDurable() {
    return parts.journal.durable();
  }

  /** How many objects live here. */
  public int size() {
    return parts.objects.size();
  }

  /** The actors that run here, by type: those of the partitions that this host leads. */
  public List<ActorUse> actors() {
    return parts.extension.use();
  }

  /**
   * Adds a type after the start. Adding the same class again has no effect.
   *
   * @throws IllegalArgumentException if another class has declared a type of that name
   */
  public Host register(ObjectType type) {
    if (parts.types.add(type)) {
      parts.partitions.loadDormant();
    }
    return this;
  }

  /**
   * Finds a named object or makes it, as {@link HostOperations#create} does. If the leader lacks the class of a
   * durable object, this waits for up to 30 s, and then fails with {@code Unavailable}.
   */
  public Future<HostOperations.Created> create(String type, String name, DictValue options) {
    return parts.service.create(type, Optional.of(name), options, null);
  }

  /**
   * Changes limits while the host runs: the greatest number of objects and of sessions, the longest lease, the parked
   * and queued calls of each object, the retention of idempotency keys, the size of durable objects, and the quotas.
   * What there is above a new limit stays. Looks at every object, so do not call it on an event loop.
   */
  public void setLimits(HostOptions limits) {
    parts.options.getLimits().setParkedCalls(limits.getLimits().getParkedCalls())
        .setQueuedCalls(limits.getLimits().getQueuedCalls()).setIdempotencyMs(limits.getLimits().getIdempotencyMs())
        .setDurableBytes(limits.getLimits().getDurableBytes());
    parts.objects.setQuotas(limits.getQuotas());
    parts.extension.recount();
    parts.objects.setMaxObjects(limits.getMaxObjects());
    parts.sessions.setLimits(limits.getMaxSessions(), limits.getLongestLeaseMs());
  }

  /** As {@link #create}. If the object is made here, it runs on that event loop, where most of its callers are. */
  public Future<HostOperations.Created> createOn(EventLoop loop, String type, String name, DictValue options) {
    return parts.service.create(type, Optional.of(name), options, loop);
  }

  /**
   * Makes an anonymous object on an event loop of this instance: for an entrance whose connections there are going to
   * call it, which then takes no hand-over to another thread. It is not dropped when idle: the entrance drops it. Fails
   * with nothing but {@code HoldfastException}.
   */
  public Future<HostOperations.Created> createOn(EventLoop loop, String type, DictValue options) {
    return parts.service.create(type, Optional.empty(), options, loop)
        .recover(e -> Future.failedFuture(Call.errorOf(e)));
  }

  /**
   * Deploys an object of a declared type that the caller makes. The object lives in memory, even if the host has a
   * durable journal. Fails with {@code WrongType} if the name is taken.
   *
   * <p>Verticles that deploy the same class under the same name share the first object. It outlives them, until a
   * verticle deploys it again and so replaces it. For an object that ends with its deployment, use {@link
   * SharedVerticle}.
   */
  public <T extends SharedObject<?>> Future<HostOperations.Created> deploy(String name, Class<T> type,
      Supplier<T> factory) {
    ObjectType declared = ObjectType.ofDeployed(type);
    register(declared);
    return parts.ofVerticles.deploy(name, type, () -> parts.service.deploy(name, declared, factory::get));
  }

  /**
   * Deploys an instance of a plain class under a name. Its public methods become operations, which run one at a time. A
   * method may return a {@code Future}; the next operation starts when it completes.
   *
   * <p>The object lives in memory, even if the host has a durable journal, and clients cannot make others like it. If
   * they should, register the class instead ({@link HostOptions#addType}, {@link ObjectType#ofPlainClass}). If it
   * should outlive its node, use {@link SharedVerticle#durable}. Verticles share it as in {@link #deploy}.
   *
   * @param exposed the Java names of the methods to expose; if none are given, all public methods
   * @return fails with {@code WrongType} if the name is taken. Fails with {@code BadArguments} if the class implements
   *     {@code StateForm}, unless the setting {@code inMemory} is on
   */
  public Future<HostOperations.Created> deployPlain(String name, Object instance, String... exposed) {
    return deployPlain(name, instance, exposed, Set.of(), null, () -> SharedObject.ofPlain(instance));
  }

  /**
   * The references between objects: for each object of this host, the names of the objects that its state refers to. In
   * a cluster also, for each other host, the objects of this one that are needed there. Objects whose state cannot be
   * read are left out. The cost grows with the size of all states; each is read on its object's own context.
   */
  public Future<Map<String, Set<String>>> references() {
    return parts.referencesHere().compose(here -> parts.directory.neededElsewhere().map(others -> {
      here.putAll(others);
      return here;
    }));
  }

  /**
   * Names objects that the clients of an entrance refer to, so that other hosts of the cluster keep them.
   *
   * @return run it to end that
   */
  public Runnable addNeeds(Supplier<Set<String>> names) {
    parts.needs.add(names);
    return () -> parts.needs.remove(names);
  }

  /** How long an anonymous object lives without being called, in milliseconds; see {@link HostOptions}. */
  public long anonymousIdleMs() {
    return parts.options.getAnonymousIdleMs();
  }

  /** Restarts the idle time of an object, if it lives here, as a call would. */
  public void touch(String name) {
    ObjectVerticle object = parts.objects.running(name);
    if (object != null) {
      object.touch();
    }
  }

  /**
   * Asks for relief whenever the heap is nearly full, and every second while the host has nearly as many objects as
   * {@link HostOptions#setMaxObjects} allows.
   *
   * @return run it to end that
   */
  public Runnable whenShort(Relief relief) {
    return parts.reliefs.add(relief);
  }

  /** What the object of that name is, if it lives here; it is not called for that. */
  public Optional<HostOperations.Created> here(String name) {
    LocalObject entry = parts.objects.entry(name);
    return Optional.ofNullable(entry == null ? null : entry.shown())
        .map(made -> new HostOperations.Created(name, made.type(), made.incarnation(), false));
  }

  /** Whether an object of that name lives here. */
  public boolean has(String name) {
    return parts.objects.has(name);
  }

  /**
   * Stops the host: hands over what other hosts can take, refuses new calls, ends the other objects, closes the journal
   * and leaves the cluster. Waiting calls of those objects fail with {@code Unavailable}; they had no effect. A running
   * call of a singleton or durable object may finish first, if the host has a journal. Any other that was running fails
   * with {@code Unknown}. The Vert.x instance stays open; closing it stops the host too.
   *
   * @return completes when everything has ended, also when the host was stopped before
   */
  public Future<Void> stop() {
    return life.stop();
  }

  /**
   * Prepares a {@link #stop}: the actors here begin no further attempts of tasks, and those that run may finish.
   * Everything else is served as before.
   *
   * @return completes when their outcomes are durable, or after the grace period
   */
  public Future<Void> finishTasks(Duration grace) {
    return parts.router.isClosed() || grace.toMillis() <= 0 ? Future.succeededFuture()
        : parts.clock.atMost(grace.toMillis(), parts.extension.finishTasks());
  }
}
