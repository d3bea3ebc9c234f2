package io.holdfast.host;

import io.holdfast.access.Principal;
import io.holdfast.host.backup.BackupReports;
import io.holdfast.host.backup.Backups;
import io.holdfast.host.cluster.ClusterDirectory;
import io.holdfast.host.cluster.LocalParts;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.StopTime;
import io.holdfast.host.monitor.CallRates;
import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.host.monitor.HeapGuard;
import io.holdfast.host.monitor.HostCertificates;
import io.holdfast.host.monitor.HostOverview;
import io.holdfast.host.monitor.JournalMeter;
import io.holdfast.host.monitor.LargestObjects;
import io.holdfast.host.monitor.ObjectSummaries;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.Extension;
import io.holdfast.host.objects.KnownTypes;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.LoneDirectory;
import io.holdfast.host.objects.LostObjects;
import io.holdfast.host.objects.Moves;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.Partitions;
import io.holdfast.host.objects.PauseRegistry;
import io.holdfast.host.objects.QuotaExchange;
import io.holdfast.host.objects.RecipeObjects;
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
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.object.instance.StateSize;
import io.holdfast.object.loop.Time;
import io.holdfast.object.monitor.ObjectsInUse;
import io.holdfast.object.monitor.UnfitStates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The parts of one host. The constructor puts them together in steps, each of which uses the earlier ones, and no field
 * changes afterwards. A part gets a later one through a function. {@link HostLife} starts and stops them.
 */
final class HostParts implements LocalParts {
  /** The share of the maximum heap above which objects may not grow. */
  private static final int HEAP_PERCENT = 90;

  final Vertx vertx;
  final HostOptions options;
  final KnownTypes types;
  final Journal journal;
  final Scheduler clock;
  final StopTime stopTime;
  final Metrics metrics;
  final HostReferences references;
  final StandingObjects standing = new StandingObjects();
  final MemoryRelief reliefs = new MemoryRelief();
  final List<Supplier<Set<String>>> needs = new CopyOnWriteArrayList<>();
  final Map<String, Integer> ports = new ConcurrentHashMap<>();
  private final Platform platform;
  Directory directory;
  HeapGuard heap;
  FrameMemory frameMemory;
  Ledgers ledgers;
  Connections sessions;
  LocalObjects objects;
  WindDown windDown;
  RecipeObjects recipeObjects;
  QuotaExchange quotaExchange;
  PauseRegistry pauses;
  OnDemandObjects extension;
  Partitions partitions;
  HostCertificates certificates;
  CallRates rates;
  HostOverview overview;
  ObjectService service;
  Router router;
  ObjectsAddress address;
  VerticleObjects ofVerticles;
  Moves moves; // null without a cluster
  private AuditLog audit;
  private StandIns standIns;
  private BackupReports archives;
  private LostObjects lostObjects;
  ObjectSummaries summaries;

  HostParts(Host host, Vertx vertx, HostOptions options, KnownTypes types, Platform platform) {
    this.vertx = vertx;
    this.options = options;
    this.types = types;
    this.platform = platform;
    journal = options.getJournal();
    clock = platform.clock();
    stopTime = new StopTime(clock);
    metrics = new Metrics(clock);
    makeDirectory();
    guardHeap();
    makeSessions();
    references = new HostReferences(host, platform::newId);
    makeObjects();
    joinExtension();
    makePartitions();
    makeOverview(host);
    routeCalls();
    prepareMoves();
  }

  /** Who leads, and where objects live. */
  private void makeDirectory() {
    directory = platform.network().<Directory>map(network -> new ClusterDirectory(network.nodeId(),
        journal instanceof ReplicatedLog log ? log : null, network.members(), network.transport(), clock, options,
        this))
        .orElseGet(() -> new LoneDirectory(journal.node().orElseGet(() -> UUID.randomUUID().toString()),
            metrics::hasEntrances, clock));
  }

  private void guardHeap() {
    heap = HeapGuard.ofThisHeap(HEAP_PERCENT, platform.usedHeap(), clock::nowMs,
        () -> reliefs.collectGarbage(vertx, extension));
    frameMemory = new FrameMemory(heap, clock);
    metrics.gauge("holdfast.heap.limit.bytes", "Heap in use above which objects may not grow", heap::limitBytes);
  }

  private void makeSessions() {
    ledgers = new Ledgers(directory, clock, options.getMaxSessions(), options.getListening());
    sessions = new Connections(ledgers, directory, clock, platform::newId, platform::newSecret,
        options.getLongestLeaseMs());
    metrics.gauge("holdfast.sessions", "Open sessions of clients", sessions::size);
    audit = new AuditLog(clock, sessions::find, name -> service.find(name).map(HostOperations.Created::type));
  }

  /** The verticles of this host by name, and what each of them may use. */
  private void makeObjects() {
    ObjectVerticle.ObjectServices shared = new ObjectVerticle.ObjectServices(journal, new MemoryJournal(clock::wallMs),
        new Time(clock::nowMs, clock::wallMs), ledgers.own(), options.getLimits(), heap::isFull, metrics::meter,
        new ObjectsInUse(clock::nowMs), new UnfitStates(), this::dropped,
        object -> new CallingObject(object, router, sessions, references, pauses),
        call -> audit.watch(call, Principal.TRUSTED));
    objects = new LocalObjects(vertx, shared, directory, options.getMaxObjects(), () -> extension.size(),
        partition -> partitions.servicesOf(partition));
    objects.setQuotas(options.getQuotas());
    metrics.gauge("holdfast.durable.largest.bytes", "The largest state of a durable object that runs on this host",
        () -> objects.running().stream().map(ObjectVerticle::standing).filter(Objects::nonNull)
            .mapToInt(StandingInstance::stateBytes).max().orElse(0));
    metrics.gauge("holdfast.durable.limit.bytes", "The size up to which the state of a durable object may grow",
        () -> StateSize.limitOf(options.getLimits()));
    quotaExchange = new QuotaExchange(objects, directory);
    windDown = new WindDown(objects, clock, stopTime);
    standIns = new StandIns(objects, directory, platform::newId, clock);
    recipeObjects = new RecipeObjects(types.recipes(), standing, objects, directory, clock, this);
  }

  private void joinExtension() {
    pauses = new PauseRegistry(directory, clock);
    metrics.gauge("holdfast.pauses", "Pauses of reminders, tasks and schedules that an operator has yet to end",
        () -> pauses.current().names().size());
    extension = Extension.INSTALLED.join(new Extension.Surroundings(vertx, objects, directory, clock, pauses,
        this::router));
    windDown.include(extension);
  }

  /** What turns a log into objects and sessions, and back into a snapshot. */
  private void makePartitions() {
    partitions = new Partitions(new Partitions.Shared(types, objects, standIns, extension, pauses, ledgers),
        objects.services(), directory);
    archives = new BackupReports(directory, partitions, clock);
    if (journal.durable()) {
      JournalMeter ofAll = new JournalMeter();
      metrics.journal(() -> directory.layout().isDivided() ? ofAll.sum(partitions.loads()) : journal.load());
      metrics.disk(partitions::health);
      metrics.backups(archives::statuses);
      metrics.gauge("holdfast.queues.on.disk.bytes", "Scratch files of long queues on this host",
          partitions::spilledBytes);
    }
  }

  /** What operators see. */
  private void makeOverview(Host host) {
    certificates = new HostCertificates(vertx, clock);
    metrics.certificates(certificates);
    rates = new CallRates(metrics::calls, metrics::failures);
    lostObjects = new LostObjects(objects.services().inUse().losses(), clock, metrics::lostWith);
    summaries = new ObjectSummaries(vertx, clock, directory, objects, extension, metrics::callsOfClass);
    overview = new HostOverview(vertx, clock, options, directory, objects, extension, pauses, sessions, ledgers.own(),
        rates, () -> host.notReady().orElse(null), partitions::health,
        new LargestObjects(heap, objects.running(), objects::running, clock::nowMs), archives::statuses, certificates,
        lostObjects);
  }

  /** The host's own operations, and the way of each call to them or to its object. */
  private void routeCalls() {
    service = new ObjectService(options, types, objects, extension, directory, platform::newId, standIns, overview,
        clock, recipeObjects);
    ClusterService ofCluster = new ClusterService(directory, overview,
        new Backups(() -> directory.copy(options.getJournal()), platform::newId, clock), archives);
    HostService operations = new HostService(extension.services(), List.of(service, ofCluster,
        new PauseService(pauses, extension, overview),
        new Erasures(directory, partitions, ofCluster, clock, platform::newId),
        new MonitorService(options, objects, directory, overview, extension,
            () -> metrics.stats(directory.nodeId(), sessions.size()))));
    router = new Router(objects, extension, directory, service, operations, sessions, ledgers, audit);
    address = new ObjectsAddress(vertx, router, sessions, clock, directory.nodeId(), !options.isCallsOnly(),
        this::listensHere);
    ofVerticles = new VerticleObjects(vertx, router, objects);
  }

  /** What becomes of the objects in memory when their node leaves. */
  private void prepareMoves() {
    moves = directory instanceof ClusterDirectory cluster
        ? new Moves(objects, types, ledgers, cluster, cluster.moveRoutes(), clock, stopTime, ofVerticles::replaced)
        : null;
  }

  // ---------------------------------------------------------------- what the parts ask of each other

  /** A durable object of a cluster does not count: it may move to another host while a message is on its way. */
  private boolean listensHere(String name) {
    ObjectVerticle object = objects.running(name);
    return object != null && !((object.lasts() || object.standing() != null) && overview.cluster().isPresent());
  }

  private Future<Void> dropped(ObjectVerticle verticle) {
    Future<Void> undeployed = objects.dropped(verticle);
    Future<Void> nameFree = directory.release(verticle.runtime().name());
    // Wait for the undeployment: the caller may close Vert.x after the answer, and Vert.x reports an error if something
    // is being undeployed then. Do not wait for a plain class, which may never finish.
    return verticle.runtime().isOfPlainClass() ? nameFree : nameFree.eventually(() -> undeployed.otherwiseEmpty());
  }

  Future<Map<String, Set<String>>> referencesHere() {
    Map<String, Set<String>> references = new ConcurrentHashMap<>();
    return Future.join(objects.running().stream().map(object -> object.references()
        .onSuccess(names -> references.put(object.runtime().name(), names)).otherwiseEmpty()).toList())
        .compose(ofObjects -> extension.references(references))
        .map(references);
  }

  @Override
  public Future<Set<String>> needed() {
    return referencesHere().map(references -> {
      Set<String> needed = new HashSet<>();
      references.values().forEach(needed::addAll);
      needs.forEach(client -> needed.addAll(client.get()));
      return needed;
    });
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
  public Connections sessions() {
    return sessions;
  }

  @Override
  public Ledgers ledgers() {
    return ledgers;
  }

  @Override
  public String newId() {
    return platform.newId();
  }

  @Override
  public boolean isCallsOnly() {
    return options.isCallsOnly();
  }
}
