package io.holdfast.host;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.access.Principal;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.backup.BackupReports;
import io.holdfast.host.backup.Backups;
import io.holdfast.host.cluster.ClusterControl;
import io.holdfast.host.cluster.ClusterDirectory;
import io.holdfast.host.cluster.LocalParts;
import io.holdfast.host.cluster.Role;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.StopTime;
import io.holdfast.host.monitor.CallRates;
import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.host.monitor.HeapGuard;
import io.holdfast.host.monitor.HostCertificates;
import io.holdfast.host.monitor.HostOverview;
import io.holdfast.host.monitor.JournalMeter;
import io.holdfast.host.monitor.LargestObjects;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.Extension;
import io.holdfast.host.objects.KnownTypes;
import io.holdfast.host.objects.LocalObject;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.LoneDirectory;
import io.holdfast.host.objects.LostObjects;
import io.holdfast.host.objects.Moves;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.Partitions;
import io.holdfast.host.objects.PauseRegistry;
import io.holdfast.host.objects.QuotaExchange;
import io.holdfast.host.objects.RecipeObjects;
import io.holdfast.host.objects.ReplayHeap;
import io.holdfast.host.objects.Routes;
import io.holdfast.host.objects.StandIns;
import io.holdfast.host.objects.StandingObjects;
import io.holdfast.host.objects.WindDown;
import io.holdfast.host.routing.AuditLog;
import io.holdfast.host.routing.CallingObject;
import io.holdfast.host.routing.ClusterService;
import io.holdfast.host.routing.Erasures;
import io.holdfast.host.routing.HostService;
import io.holdfast.host.routing.MonitorService;
import io.holdfast.host.routing.ObjectService;
import io.holdfast.host.routing.ObjectsAddress;
import io.holdfast.host.routing.PauseService;
import io.holdfast.host.routing.Router;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Ledgers;
import io.holdfast.journal.Journal;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.holdfast.model.StateForm;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.plain.FrameworkProxy;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.SharedObject;
import io.holdfast.object.loop.Time;
import io.holdfast.object.monitor.ObjectsInUse;
import io.holdfast.object.monitor.UnfitStates;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.History;
import io.holdfast.overview.Overview;
import io.holdfast.overview.QuotaUse;
import io.holdfast.schema.ClassSchema;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.StopSteps;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.netty.channel.EventLoop;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Shareable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
public final class Host implements Shareable {
  private static final Logger log = LoggerFactory.getLogger(Host.class);
  /** The share of the maximum heap above which objects may not grow. */
  private static final int HEAP_PERCENT = 90;
  /** Of the most objects: with more than that it is time to drop what can be spared. */
  private static final int FULL_PERCENT = 90;
  /** How long a stop waits for the next owner. The other hosts may be stopping, too. */
  private static final long LONGEST_HAND_OVER_MS = 10_000;
  /** A singleton that is slow to leave must not use up the time of the other objects. */
  private static final long RESERVE_FOR_MOVES_MS = 2_000;

  /** Drops objects when the host is short of memory. */
  public interface Relief {
    /**
     * Called on any thread.
     *
     * @param isShort false when the heap may be full of garbage: then only what nobody needs should go. True when a
     *     garbage collection has not helped, or there are too many objects: then what can be spared should go, too
     * @return completes when the objects are dropped
     */
    Future<?> relieve(boolean isShort);
  }

  private final Vertx vertx;
  private final HostOptions options;
  private final Path data; // null unless the host has opened its journal itself
  private final Promise<Host> ready = Promise.promise();
  private final Promise<Void> joined = Promise.promise();
  private final KnownTypes types;
  private final ObjectService service;
  private final Directory directory;
  private final LocalObjects objects;
  private final RecipeObjects recipeObjects;
  private final Moves moves; // null without a cluster
  private final LostObjects lostObjects;
  private final PauseRegistry pauses;
  private final OnDemandObjects extension;
  private final Runnable stopWatchingClasses;
  private final Ledgers ledgers;
  private final Connections sessions;
  private final Metrics metrics;
  private final HostOverview overview;
  private final HostCertificates certificates;
  private final Router router;
  private final Scheduler clock;
  private final StopTime stopTime;
  private final WindDown windDown;
  private final HeapGuard heap;
  private final FrameMemory frameMemory;
  private final ObjectsAddress address;
  private final VerticleObjects ofVerticles;
  private final HostReferences references;
  private final List<Clock.Timer> chores;
  private volatile Clock.Timer idleChore;
  private final Journal journal;
  private final AtomicLong nextCheckpointMs = new AtomicLong(Long.MIN_VALUE);
  private final Partitions partitions;
  private final Closeable closeHook = done -> stop().onComplete(done);
  private Future<Void> stopped; // guarded by this; null until somebody stops the host
  private volatile boolean isStopped;
  private final StandingObjects standing = new StandingObjects();
  private final MemoryRelief reliefs = new MemoryRelief();
  private final List<Supplier<Set<String>>> needs = new CopyOnWriteArrayList<>();
  private final Map<String, Integer> ports = new ConcurrentHashMap<>();

  private Host(Vertx vertx, HostOptions options, Path data, KnownTypes types, Platform platform) {
    this.data = data;
    this.vertx = vertx;
    this.options = options;
    journal = options.getJournal();
    clock = platform.clock();
    stopTime = new StopTime(clock);
    references = new HostReferences(this, platform::newId);
    Parts parts = new Parts(platform);
    directory = platform.network().<Directory>map(network -> new ClusterDirectory(network.nodeId(),
        journal instanceof ReplicatedLog log ? log : null, network.members(), network.transport(), clock, options,
        parts))
        .orElseGet(() -> new LoneDirectory(journal.node().orElseGet(() -> UUID.randomUUID().toString()),
            this::hasEntrances, clock));
    heap = HeapGuard.ofThisHeap(HEAP_PERCENT, platform.usedHeap(), clock::nowMs, this::collectGarbage);
    frameMemory = new FrameMemory(heap, clock);
    ledgers = new Ledgers(directory, clock, options.getMaxSessions(), options.getListening());
    sessions = new Connections(ledgers, directory, clock, platform::newId, platform::newSecret,
        options.getLongestLeaseMs());
    metrics = new Metrics(clock);
    metrics.gauge("holdfast.sessions", "Open sessions of clients", sessions::size);
    metrics.gauge("holdfast.heap.limit.bytes", "Heap in use above which objects may not grow", heap::limitBytes);
    certificates = new HostCertificates(vertx, clock);
    metrics.certificates(certificates);
    this.types = types;
    ObjectsInUse inUse = new ObjectsInUse(clock::nowMs);
    AuditLog audit = new AuditLog(clock, sessions::find, this::typeOf);
    ObjectVerticle.ObjectServices shared = new ObjectVerticle.ObjectServices(journal, new MemoryJournal(clock::wallMs),
        new Time(clock::nowMs, clock::wallMs), ledgers.own(), options.getLimits(), heap::isFull, metrics::meter, inUse,
        new UnfitStates(), this::dropped, this::client, call -> audit.watch(call, Principal.TRUSTED));
    objects = new LocalObjects(vertx, shared, directory, options.getMaxObjects(), this::countActors, this::servicesOf);
    objects.setQuotas(options.getQuotas());
    windDown = new WindDown(objects, clock, stopTime);
    pauses = new PauseRegistry(directory, clock);
    extension = Extension.INSTALLED.join(
        new Extension.Surroundings(vertx, shared, objects, directory, clock, pauses, this::router));
    metrics.gauge("holdfast.pauses", "Pauses of reminders, tasks and schedules that an operator has yet to end",
        () -> pauses.current().names().size());
    ready.future().onSuccess(host -> HostStart.warnIfApartFromVoters(vertx, options, directory));
    Runnable warnOfMemory = HostStart.memoryWarning(options, directory, extension, ready.future());
    stopWatchingClasses = extension.classes().whenChanged(() -> {
      extension.classes().models().forEach(types::notePlanning);
      warnOfMemory.run();
    });
    StandIns standIns = new StandIns(objects, directory, platform::newId, clock);
    partitions = new Partitions(new Partitions.Shared(types, objects, standIns, extension, pauses, ledgers),
        shared, directory);
    BackupReports archives = new BackupReports(directory, partitions, clock);
    if (journal.durable()) {
      JournalMeter ofAll = new JournalMeter();
      metrics.journal(() -> layout().isDivided() ? ofAll.sum(partitions.loads()) : journal.load());
      metrics.disk(partitions::health);
      metrics.backups(archives::statuses);
      metrics.gauge("holdfast.queues.on.disk.bytes", "Scratch files of long queues on this host",
          partitions::spilledBytes);
    }
    QuotaExchange quotas = new QuotaExchange(objects, directory);
    CallRates rates = new CallRates(metrics::calls, metrics::failures);
    overview = new HostOverview(vertx, clock, options, directory, inUse, objects, extension, pauses, sessions,
        ledgers.own(), rates, () -> notReady().orElse(null), partitions::health,
        new LargestObjects(heap, objects.running(), objects::running, clock::nowMs), archives::statuses, certificates);
    recipeObjects = new RecipeObjects(types.recipes(), standing, objects, directory, clock, parts);
    service = new ObjectService(options, types, objects, extension, directory, platform::newId, standIns, overview,
        clock, recipeObjects);
    ClusterService ofCluster = new ClusterService(directory, overview,
        new Backups(() -> directory.copy(options.getJournal()), platform::newId, clock), archives);
    List<Object> services = new ArrayList<>(List.of(service, ofCluster, new PauseService(pauses, extension, overview),
        new Erasures(directory, partitions, ofCluster, clock, platform::newId),
        new MonitorService(options, objects, directory, overview, extension,
            () -> metrics.stats(directory.nodeId(), sessions.size()))));
    HostService operations = new HostService(services, services.addAll(extension.services()));
    router = new Router(objects, extension, directory, service, operations, sessions, ledgers, audit);
    address = new ObjectsAddress(vertx, router, sessions, clock, directory.nodeId(), !options.isCallsOnly(),
        this::listensHere);
    ofVerticles = new VerticleObjects(vertx, router, objects);
    lostObjects = new LostObjects(inUse.losses(), clock, metrics::lostWith);
    moves = directory instanceof ClusterDirectory cluster
        ? new Moves(objects, types, ledgers, cluster, cluster.moveRoutes(), clock, stopTime, ofVerticles::replaced)
        : null;
    idleChore = dropIdleRegularly();
    chores = List.of(clock.every(Ledgers.SWEEP_EVERY_MS, () -> sweep(rates, quotas)),
        clock.every(History.SAMPLE_EVERY_MS, overview::sample), () -> idleChore.stop());
  }

  /** This host, as the core of its cluster and its standing objects see it. */
  private final class Parts implements LocalParts, RecipeObjects.HostSide {
    private final Platform platform;

    Parts(Platform platform) {
      this.platform = platform;
    }

    @Override
    public Routes router() {
      return router;
    }

    @Override
    public Partitions partitions() {
      return partitions;
    }

    @Override
    public LocalObjects objects() {
      return objects;
    }

    @Override
    public OnDemandObjects extension() {
      return extension;
    }

    @Override
    public RecipeObjects recipeObjects() {
      return recipeObjects;
    }

    @Override
    public Moves moves() {
      return moves;
    }

    @Override
    public WindDown windDown() {
      return windDown;
    }

    @Override
    public LostObjects lostObjects() {
      return lostObjects;
    }

    @Override
    public boolean isDurable() {
      return journal.durable();
    }

    @Override
    public boolean hasChosenMemory() {
      return options.hasChosenJournal();
    }

    @Override
    public boolean isCallsOnly() {
      return options.isCallsOnly();
    }

    @Override
    public Connections sessions() {
      return sessions;
    }

    @Override
    public Ledgers ledgers() {
      return ledgers;
    }

    @Override
    public Future<Set<String>> needed() {
      return Host.this.needed();
    }

    @Override
    public boolean isShortOfMemory() {
      return heap.isFull();
    }

    @Override
    public String newId() {
      return platform.newId();
    }
  }

  private ObjectVerticle.ObjectServices servicesOf(int partition) {
    return partitions.servicesOf(partition);
  }

  private Future<String> typeOf(String name) {
    return service.find(name).map(HostOperations.Created::type);
  }

  private void sweep(CallRates rates, QuotaExchange quotas) {
    ledgers.sweep();
    ledgers.look();
    quotas.look();
    extension.poll();
    pauses.poll();
    recipeObjects.poll();
    Optional.ofNullable(moves).ifPresent(Moves::poll);
    standing.poll();
    certificates.poll();
    rates.measure(clock.nowMs());
    if (objects.size() * 100L > objects.maxObjects() * (long) FULL_PERCENT) {
      reliefs.relieve(true);
    }
  }

  private Clock.Timer dropIdleRegularly() {
    return clock.every(Math.max(100, anonymousIdleMs() / 4), this::dropIdle);
  }

  private void dropIdle() {
    long sinceMs = clock.nowMs() - anonymousIdleMs(); // first, or a pause would make what is touched here look idle
    sessions.attachedHere().forEach(session -> session.made().forEach(this::touch));
    service.dropIdle(sinceMs);
  }

  /** A durable object of a cluster does not count: it may move to another host while a message is on its way. */
  private boolean listensHere(String name) {
    ObjectVerticle object = objects.running(name);
    return object != null && !((object.lasts() || object.standing() != null) && overview.cluster().isPresent());
  }

  VerticleObjects ofVerticles() {
    return ofVerticles;
  }

  private int countActors() {
    return extension.size();
  }

  private Future<?> collectGarbage() {
    return reliefs.collectGarbage(vertx, extension);
  }

  /**
   * Starts the host of a Vert.x instance with a copy of these options. If it has a durable journal, its objects and
   * sessions are restored first.
   *
   * <p>Verticles share the host. The first one that calls this starts it, and later ones get the same host, with their
   * types added; their other options have no effect. It stays when they are undeployed.
   *
   * <p>On a clustered Vert.x, clients may have connected before. They use this host from then on.
   *
   * @return completes when the host accepts calls. Fails if the instance is closed or the journal cannot be used. Also
   *     fails if the instance has a host already, unless a verticle calls this and that host has the journal that it
   *     asks for
   */
  public static Future<Host> start(Vertx vertx, HostOptions options) {
    HostOptions own = new HostOptions(options);
    return VertxHost.of(vertx).start(own, () -> start(vertx, own, host -> host.sayIfItWaits(() -> { })));
  }

  void sayIfItWaits(Runnable withoutHosts) {
    HostStart.sayIfItWaits(directory, clock, ready.future(), "", withoutHosts);
  }

  /** Completes when other nodes can reach this host. It may still wait for a leader. */
  Future<Void> joined() {
    return joined.future();
  }

  Future<Host> ready() {
    return ready.future();
  }

  boolean isCallsOnly() {
    return options.isCallsOnly();
  }

  /** Lets a {@link ClientHost} own objects, with these options. Its addresses belong to the calling context. */
  @ApiStatus.Internal
  public Future<Host> takeOver(HostOptions wanted) {
    if (wanted.getData() != null || wanted.getJournal().durable()) {
      return Future.failedFuture(new IllegalStateException("clients of this Vert.x instance already use the objects of "
          + "other nodes; start a host with a journal before you call SharedObjects.connect"));
    }
    return OwnThreads.HOST.run(vertx, () -> {
      wanted.getTypes().forEach(this::register);
      setLimits(wanted);
      options.adopt(wanted);
      idleChore.stop();
      idleChore = dropIdleRegularly();
      return null;
    }).compose(adopted -> address.openToOtherNodes()).compose(open -> recipeObjects.open()).map(this);
  }

  /** Whether this host has no secret, and reaches voters over the application's event bus. */
  boolean isGuest() {
    return directory instanceof ClusterDirectory cluster && cluster.isGuest();
  }

  /** Leaves this Vert.x instance to another host, and serves only the clients that it has. */
  void stepAside() {
    VertxHost.of(vertx).leave(this);
    address.takeMessagesOfThisNode(false);
    ignoreCloseOfVertx();
  }

  /** Undoes {@link #stepAside}. Returns false if Vert.x is closing, or has a host. */
  boolean stepBack() {
    if (((VertxInternal) vertx).closeFuture().isClosed() || !VertxHost.of(vertx).enter(this)) {
      return false;
    }
    ((VertxInternal) vertx).addCloseHook(closeHook);
    types.recipes().attach(recipeObjects);
    address.takeMessagesOfThisNode(true);
    return true;
  }

  /** Whether its {@link #stop} has begun. */
  @ApiStatus.Internal
  public boolean isStopped() {
    return isStopped;
  }

  /** This host for another verticle, as soon as it has started. */
  Future<Host> sharedWith(HostOptions wanted) {
    boolean hasJournal = wanted.getData() == null ? !wanted.getJournal().durable() || wanted.getJournal() == journal
        : data != null && data.toAbsolutePath().normalize().equals(wanted.getData().toAbsolutePath().normalize());
    if (!hasJournal || options.isCallsOnly() && !wanted.isCallsOnly()) {
      return Future.failedFuture(new IllegalStateException("this Vert.x instance has a host already, which "
          + (hasJournal ? "only calls other hosts" : "does not have that journal") + "; call Host.start with these "
          + "options first, before SharedObjects.connect or any verticle starts a host with others"));
    }
    return ready.future().andThen(done -> {
      if (done.succeeded()) {
        wanted.getTypes().forEach(this::register);
      }
    });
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
      Future<Host> started = Future.succeededFuture(host).compose(Host::begin)
          .recover(failed -> host.stop().transform(stopped -> Future.failedFuture(failed))).onComplete(host.ready);
      started.onFailure(host.joined::tryFail);
      starting.accept(host);
      return started;
    });
  }

  private Future<Host> begin() {
    ((VertxInternal) vertx).addCloseHook(closeHook);
    if (!VertxHost.of(vertx).enter(this)) {
      throw new IllegalStateException("this Vert.x instance has a host already; Host.of(vertx) returns it");
    }
    types.recipes().attach(recipeObjects);
    Future<Void> started;
    if (directory instanceof ClusterDirectory cluster) {
      objects.serve(); // objects in memory; the owner has the others
      router.open();
      cluster.whenOwning(standing::makeAgain);
      started = cluster.open();
    } else {
      started = journal.start(partitions.first()).onSuccess(read -> router.open());
    }
    return partitions.heap().watch(started.compose(connected -> address.open()).onSuccess(joined::tryComplete)
            .compose(open -> directory.ready()))
        .compose(reached -> extension.open())
        // The program may yet start a host in place of one that its clients have started.
        .compose(open -> VertxHost.of(vertx).ofClients().isEmpty() ? recipeObjects.open() : Future.succeededFuture())
        .map(this);
  }

  /** The host of a Vert.x instance; empty if none was started, or if it was stopped. */
  public static Optional<Host> of(Vertx vertx) {
    return VertxHost.of(vertx).host();
  }

  /** Watches whether the data of the start fits into the heap. */
  @ApiStatus.Internal
  public ReplayHeap replayHeap() {
    return partitions.heap();
  }

  /** Takes the calls of entrances and clients to every object of the cluster. */
  @ApiStatus.Internal
  public Router router() {
    return router;
  }

  /** What this node is in its cluster; empty without one. */
  @ApiStatus.Internal
  public Optional<Role> role() {
    return role(0);
  }

  /** The same in that partition; empty also if this node does not know it. */
  @ApiStatus.Internal
  public Optional<Role> role(int partition) {
    return directory instanceof ClusterDirectory cluster ? cluster.role(partition) : Optional.empty();
  }

  /** Which names are in which partition, as far as this node knows. */
  @ApiStatus.Internal
  public PartitionLayout layout() {
    return directory.layout();
  }

  /** The sessions opened at this node. */
  @ApiStatus.Internal
  public Connections sessions() {
    return sessions;
  }

  /** What the objects of this node know of sessions. */
  @ApiStatus.Internal
  public Ledgers ledgers() {
    return ledgers;
  }

  /** Whether other processes can reach this host: it has a bridge or a python entrance. */
  boolean hasEntrances() {
    return metrics.hasEntrances();
  }

  /** The metrics of this host; entrances add their own. */
  public Metrics metrics() {
    return metrics;
  }

  /** Where the entrances listen, by their names. So one can tell a client of another where to go. */
  public Map<String, Integer> ports() {
    return ports;
  }

  /** The memory for large frames, which all entrances share. */
  @ApiStatus.Internal
  public FrameMemory frameMemory() {
    return frameMemory;
  }

  /** The certificates of the listeners. */
  @ApiStatus.Internal
  public HostCertificates certificates() {
    return certificates;
  }

  /** The clock that the deadlines of calls use. */
  public Clock clock() {
    return clock;
  }

  /** The Vert.x instance on which the objects are deployed. */
  public Vertx vertx() {
    return vertx;
  }

  /** The id of this node, unique in its cluster. */
  public String nodeId() {
    return directory.nodeId();
  }

  /** The ids of the other nodes of the cluster that own objects. */
  public List<String> otherHosts() {
    return directory.otherHosts();
  }

  /** The number of members of the cluster that run Holdfast, and of those that vote; none without a cluster. */
  public Map<String, Object> clusterSize() {
    return overview.cluster().map(ClusterControl::size).orElse(Map.of());
  }

  /** The cluster as this host sees it, also before {@link #start} completes; empty without a cluster. */
  public Optional<HostOperations.ClusterStatus> clusterStatus() {
    return overview.cluster().map(ClusterControl::status);
  }

  /**
   * Why this host does not take all calls now: it is starting or stopping, its disk or memory is full, its cluster has
   * no owner, or it came without classes of actors that the other hosts have. Empty if it does. Another partition than
   * 0 that is stopped does not count: no host can serve it.
   */
  public Optional<String> notReady() {
    if (router.isClosed()) {
      return Optional.of("the host is stopping");
    }
    Optional<String> ofCluster = progress().or(() -> overview.cluster().flatMap(ClusterControl::whyNoOwner));
    if (ofCluster.isPresent()) {
      return ofCluster;
    }
    Optional<String> ofJournal = partitions.refusal();
    if (ofJournal.isPresent()) {
      return ofJournal;
    }
    Optional<String> ofCopy = overview.cluster().flatMap(ClusterControl::problem);
    if (ofCopy.isPresent()) {
      return ofCopy;
    }
    return !router.isOpen() || !directory.ready().succeeded() ? Optional.of("the host is starting")
        : heap.isFull() ? Optional.of("its memory is nearly full") : missingClasses();
  }

  /** Says that this host is in touch with another cluster. That does not keep it from being ready. */
  @ApiStatus.Internal
  public Optional<String> otherCluster() {
    return overview.cluster().flatMap(ClusterControl::otherCluster);
  }

  /** How far a host of a cluster that starts has read its journal; empty if it reads nothing now. */
  @ApiStatus.Internal
  public Optional<String> progress() {
    return directory instanceof ClusterDirectory cluster ? cluster.progress() : Optional.empty();
  }

  /** Which classes of actors this host lacks, if that keeps it from being ready. */
  @ApiStatus.Internal
  public Optional<String> missingClasses() {
    return directory instanceof ClusterDirectory cluster ? cluster.missingClasses() : Optional.empty();
  }

  /** Whether calls at this host reach the leader of its cluster now. True without a cluster. */
  @ApiStatus.Internal
  public boolean reachesLeader() {
    return overview.cluster().map(ClusterControl::reachesLeader).orElse(true);
  }

  /** Whether that node is this one, or one of its cluster that it has heard from a moment ago. */
  @ApiStatus.Internal
  public boolean hears(String node) {
    return overview.cluster().map(cluster -> cluster.hears(node)).orElseGet(() -> node.equals(nodeId()));
  }

  /**
   * Listeners call this before they look a user up. {@code Denied} would make the client give up its session.
   *
   * @throws Unavailable if only other hosts of the cluster have users, so that the client tries those
   */
  @ApiStatus.Internal
  public void requireUsersOfCluster() {
    if (overview.lacksUsers()) {
      throw new Unavailable("this host does not check users yet; connect to another host of its cluster, or restart "
          + "this one with the setting access.users");
    }
  }

  /** What is stuck, and why, and what is in use. In a cluster this host asks the others. */
  public Future<Overview> overview() {
    return overview.overview();
  }

  /**
   * Hands the stored objects over to another host of the cluster, if this one owns them. Calls go on there. Singletons
   * and durable objects first finish their running calls, and are closed. {@link #stop} does this, too.
   */
  public Future<Void> handOver() {
    // Here, because clients are still connected: no lease runs out meanwhile. A stop may come here twice.
    long nowMs = clock.nowMs();
    Future<Void> checkpoint = nextCheckpointMs.getAndSet(nowMs + LONGEST_HAND_OVER_MS) > nowMs
        ? Future.succeededFuture() : partitions.checkpoint();
    return new StopSteps().await(() -> checkpoint).await(directory::handOver).done();
  }

  /**
   * Runs a task now, and in a cluster again whenever this host begins to own the cluster's objects, or another host was
   * lost with objects that lived in its memory. So the task can make objects that must always be there. A host runs
   * all tasks that it was given.
   */
  public void whenOwning(Runnable task) {
    if (directory.isAlone()) {
      task.run();
      return;
    }
    clock.run(() -> {
      standing.add(task);
      if (directory.decides()) {
        StandingObjects.run(task);
      }
    });
  }

  /** What this host makes again after a loss. */
  @ApiStatus.Internal
  public StandingObjects standing() {
    return standing;
  }

  /**
   * Whether this host repeats calls whose answers are lost. It is so in a cluster, where the owner of an object may
   * change during a call. Callers then number their calls, so that none runs twice.
   */
  public boolean repeatsCalls() {
    return overview.cluster().isPresent();
  }

  /**
   * Whether objects outlive this host: others of its cluster have them, or its journal keeps them until the next start.
   * Then clients can repeat their calls after it has stopped.
   */
  public boolean isSurvived() {
    return journal.durable() || !otherHosts().isEmpty();
  }

  /** How much of each quota the objects of this host use; in a cluster with partitions, those of all hosts. */
  public List<QuotaUse> quotas() {
    return objects.quotas();
  }

  /** Whether a journal keeps the objects that have a name. */
  public boolean isDurable() {
    return journal.durable();
  }

  /** How many objects live here. */
  public int size() {
    return objects.size();
  }

  /** The names with this beginning of the objects that live here, in order. There may be very many. */
  @ApiStatus.Internal
  public Stream<String> namesWithoutActors(String prefix) {
    return objects.all().tailMap(prefix, true).entrySet().stream().takeWhile(one -> one.getKey().startsWith(prefix))
        .filter(one -> !Names.isAnonymous(one.getKey()) && one.getValue().shown() != null).map(Map.Entry::getKey);
  }

  /** The types of which objects can be made here, by name. */
  @ApiStatus.Internal
  public List<TypeModel> types() {
    return Stream.concat(types.sorted().stream().map(ObjectType::model), actorTypes().stream()).toList();
  }

  /** The types of actors whose classes are deployed here, by name. */
  @ApiStatus.Internal
  public List<TypeModel> actorTypes() {
    return extension.classes().models();
  }

  /** The actors that run here, by type: those of the partitions that this host leads. */
  public List<ActorUse> actors() {
    return extension.use();
  }

  /** What an object of that type can do. If it lives here, its own class says it. Empty if that is not known. */
  @ApiStatus.Internal
  public Optional<TypeModel> operationsOf(String object, String type) {
    ObjectVerticle running = objects.running(object);
    TypeModel ofActor = type.equals(ActorNames.type(object)) ? extension.classes().model(type)
        : service.modelOfRecipe(object);
    return Optional.ofNullable(running != null ? running.runtime().type().model()
        : ofActor != null ? ofActor : service.model(type));
  }

  /** Returns the schema of the class that runs the actor of this name. Empty for any other object. */
  @ApiStatus.Internal
  public Optional<ClassSchema> schemaOf(String object) {
    return Optional.ofNullable(ActorNames.type(object)).flatMap(extension.classes()::runningSchema);
  }

  /** The latest known schema of this version of an actor's class. */
  @ApiStatus.Internal
  public Optional<ClassSchema> schemaOf(String actor, long version) {
    return extension.classes().schemasOf(ActorNames.type(actor)).stream().filter(each -> each.version() == version)
        .reduce((earlier, later) -> later);
  }

  /** Shows the operator a warning about the class of this actor, if this host has one. */
  @ApiStatus.Internal
  public void warnOf(String object, String sentence) {
    Optional.ofNullable(ActorNames.type(object)).ifPresent(type -> extension.classes().warn(type, sentence));
  }

  /**
   * Adds a type after the start. Adding the same class again has no effect.
   *
   * @throws IllegalArgumentException if another class has declared a type of that name
   */
  public Host register(ObjectType type) {
    if (types.add(type)) {
      partitions.loadDormant();
    }
    return this;
  }

  /**
   * Finds a named object or makes it, as {@link HostOperations#create} does. At a voter whose leader lacks the class of
   * a durable object, this waits for up to 30 s, and then fails with {@code Unavailable}.
   */
  public Future<HostOperations.Created> create(String type, String name, DictValue options) {
    return service.create(type, Optional.of(name), options, null);
  }

  /** As {@link #create}, but does not wait for the leader to get the class. */
  @ApiStatus.Internal
  public Future<HostOperations.Created> tryCreate(String type, String name, DictValue options) {
    return service.tryCreate(type, name, options);
  }

  /**
   * Changes limits while the host runs: the greatest number of objects and of sessions, the longest lease, the parked
   * and queued calls of each object, the retention of idempotency keys, and the quotas. What there is above a new limit
   * stays. Looks at every object, so do not call it on an event loop.
   */
  public void setLimits(HostOptions limits) {
    options.getLimits().setParkedCalls(limits.getLimits().getParkedCalls())
        .setQueuedCalls(limits.getLimits().getQueuedCalls()).setIdempotencyMs(limits.getLimits().getIdempotencyMs());
    objects.setQuotas(limits.getQuotas());
    extension.recount();
    objects.setMaxObjects(limits.getMaxObjects());
    sessions.setLimits(limits.getMaxSessions(), limits.getLongestLeaseMs());
  }

  /** As {@link #create}. If the object is made here, it runs on that event loop, where most of its callers are. */
  public Future<HostOperations.Created> createOn(EventLoop loop, String type, String name, DictValue options) {
    return service.create(type, Optional.of(name), options, loop);
  }

  /**
   * Makes an anonymous object on an event loop of this instance: for an entrance whose connections there are going to
   * call it, which then takes no hand-over to another thread. It is not dropped when idle: the entrance drops it. Fails
   * with nothing but {@code HoldfastException}.
   */
  public Future<HostOperations.Created> createOn(EventLoop loop, String type, DictValue options) {
    return service.create(type, Optional.empty(), options, loop)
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
    return ofVerticles.deploy(name, type, () -> service.deploy(name, declared, factory::get));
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
   * @return fails with {@code WrongType} if the name is taken
   */
  public Future<HostOperations.Created> deployPlain(String name, Object instance, String... exposed) {
    return deployPlain(name, instance, exposed, Set.of(), null, () -> SharedObject.ofPlain(instance));
  }

  Future<HostOperations.Created> deployPlain(String name, Object instance, String[] exposed, Set<Class<?>> remote,
      JavaType typed, Supplier<SharedObject<?>> factory) {
    ObjectType type = BuiltInTypes.withDistinctName(typeNameOf(instance.getClass()),
        distinct -> ObjectType.ofInstance(distinct, instance, Set.of(exposed), remote, typed));
    return ofVerticles.deploy(name, instance.getClass(), () -> service.deploy(name, type, factory).onSuccess(made -> {
      if (instance instanceof StateForm) {
        log.warn("'{}' is not stored, although its class implements StateForm: an instance that you deploy lives only "
            + "in memory. To store it, deploy SharedVerticle.durable(\"{}\", {}.class, factory) on every node", name,
            name, instance.getClass().getSimpleName());
      }
    }));
  }

  static String typeNameOf(Class<?> plain) {
    Class<?> written = FrameworkProxy.writtenType(plain);
    String name = written.isAnonymousClass() ? "plain" : Names.snakeCase(written.getSimpleName());
    // Clients choose a proxy by this name, and released ones never took a generated class for a built-in type.
    return written != plain && BuiltInTypes.all().stream().anyMatch(each -> each.name().equals(name))
        ? "plain_" + name : name;
  }

  /**
   * The references between objects: for each object of this host, the names of the objects that its state refers to. In
   * a cluster also, for each other host, the objects of this one that are needed there. Objects whose state cannot be
   * read are left out. The cost grows with the size of all states; each is read on its object's own context.
   */
  public Future<Map<String, Set<String>>> references() {
    return referencesHere().compose(here -> directory.neededElsewhere().map(others -> {
      here.putAll(others);
      return here;
    }));
  }

  private Future<Map<String, Set<String>>> referencesHere() {
    Map<String, Set<String>> references = new ConcurrentHashMap<>();
    return Future.join(objects.running().stream().map(object -> object.references()
        .onSuccess(names -> references.put(object.runtime().name(), names)).otherwiseEmpty()).toList())
        .compose(ofObjects -> extension.references(references))
        .map(references);
  }

  private Future<Set<String>> needed() {
    return referencesHere().map(references -> {
      Set<String> needed = new HashSet<>();
      references.values().forEach(needed::addAll);
      needs.forEach(client -> needed.addAll(client.get()));
      return needed;
    });
  }

  /**
   * Names objects that the clients of an entrance refer to, so that other hosts of the cluster keep them.
   *
   * @return run it to end that
   */
  public Runnable addNeeds(Supplier<Set<String>> names) {
    needs.add(names);
    return () -> needs.remove(names);
  }

  /** How long an anonymous object lives without being called, in milliseconds; see {@link HostOptions}. */
  public long anonymousIdleMs() {
    return options.getAnonymousIdleMs();
  }

  /** Restarts the idle time of an object, if it lives here, as a call would. */
  public void touch(String name) {
    ObjectVerticle object = objects.running(name);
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
    return reliefs.add(relief);
  }

  /** What the object of that name is, if it lives here; it is not called for that. */
  public Optional<HostOperations.Created> here(String name) {
    LocalObject entry = objects.entry(name);
    return Optional.ofNullable(entry == null ? null : entry.shown())
        .map(made -> new HostOperations.Created(name, made.type(), made.incarnation(), false));
  }

  /** Whether an object of that name lives here. */
  public boolean has(String name) {
    return objects.has(name);
  }

  private CallingObject client(ObjectVerticle object) {
    return new CallingObject(object, router, sessions, references, pauses);
  }

  private Future<Void> dropped(ObjectVerticle verticle) {
    Future<Void> undeployed = objects.dropped(verticle);
    Future<Void> nameFree = directory.release(verticle.runtime().name());
    // Wait for the undeployment: the caller may close Vert.x after the answer, and Vert.x reports an error if something
    // is being undeployed then. Do not wait for a plain class, which may never finish.
    return verticle.runtime().isOfPlainClass() ? nameFree : nameFree.eventually(() -> undeployed.otherwiseEmpty());
  }

  /**
   * Stops the host: hands over what other hosts can take, refuses new calls, ends the other objects, closes the journal
   * and leaves the cluster. Waiting calls of those objects fail with {@code Unavailable}; they had no effect. A running
   * call of a singleton or durable object may finish first, if the host has a journal. Any other that was running fails
   * with {@code Unknown}. The Vert.x instance stays open; closing it stops the host too.
   *
   * @return completes when everything has ended, also when the host was stopped before
   */
  public synchronized Future<Void> stop() {
    if (stopped == null) {
      stopped = end();
    }
    return stopped;
  }

  /**
   * Prepares a {@link #stop}: the actors here begin no further attempts of tasks, and those that run may finish.
   * Everything else is served as before.
   *
   * @return completes when their outcomes are durable, or after the grace period
   */
  public Future<Void> finishTasks(Duration grace) {
    return router.isClosed() || grace.toMillis() <= 0 ? Future.succeededFuture()
        : clock.atMost(grace.toMillis(), extension.finishTasks());
  }

  /** As {@link #handOver}, but never fails or waits long: without it, the others elect a leader. */
  @ApiStatus.Internal
  public Future<Void> handOverInTime() {
    stopTime.begin(StopTime.USUAL_MS, false);
    Optional.ofNullable(moves).ifPresent(Moves::refuseArrivals);
    return router.isClosed() ? Future.succeededFuture()
        : clock.atMost(Math.max(LONGEST_HAND_OVER_MS, stopTime.leftMs()),
            Future.join(stopTime.await(recipeObjects.leave(), RESERVE_FOR_MOVES_MS), handOver()));
  }

  /**
   * Prepares a {@link #stop}, after the hand-over: the durable objects of plain classes that are still here finish
   * their calls, close, and take no more. Then a voter waits for a leader that stops too, and needs its vote.
   */
  @ApiStatus.Internal
  public Future<Void> comeToRest() {
    return router.isClosed() ? Future.succeededFuture()
        : windDown.finish().compose(down -> directory.awaitStoppingLeaders(windDown.limitMs()));
  }

  /** Prepares a {@link #stop}, and fixes its {@linkplain #stopTime time}. */
  @ApiStatus.Internal
  public void limitHandOver(Duration fromNow) {
    stopTime.begin(fromNow.toMillis(), true);
  }

  /** How long a {@link #stop} may take. Objects that have not moved to other hosts by then are reported as lost. */
  @ApiStatus.Internal
  public StopTime stopTime() {
    return stopTime;
  }

  /** Leaves it to the caller to stop this host when Vert.x closes, so that its listeners can stop first. */
  @ApiStatus.Internal
  public void ignoreCloseOfVertx() {
    ((VertxInternal) vertx).removeCloseHook(closeHook);
  }

  private Future<Void> end() {
    isStopped = true;
    VertxHost.of(vertx).leave(this);
    HoldfastException reason = new Unavailable("the host is stopping; connect to another or try again later");
    return new StopSteps()
        .runEach(chores, Clock.Timer::stop)
        .run(stopWatchingClasses)
        .run(ledgers::sweep) // the journal learns what clients have confirmed since the last one
        .await(this::handOverInTime)
        .await(address::drain)
        .await(() -> moves == null ? Future.succeededFuture() : clock.ask(() -> moves.leave(extension.size())))
        .await(this::comeToRest)
        .run(router::close)
        .await(address::close)
        .await(() -> extension.end(reason))
        .await(() -> objects.end(reason))
        .await(journal::close)
        .await(directory::close)
        .await(partitions::close)
        .run(() -> types.recipes().detach(recipeObjects))
        .run(this::ignoreCloseOfVertx)
        .done().onFailure(e -> log.warn("A step of the host's stop has failed; all other steps were taken: {}",
            e.toString())).otherwiseEmpty();
  }
}
