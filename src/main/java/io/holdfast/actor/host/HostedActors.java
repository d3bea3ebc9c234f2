package io.holdfast.actor.host;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.BatchConverter;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.actor.outbox.MessageRelay;
import io.holdfast.actor.outbox.PausedTasks;
import io.holdfast.actor.rate.Pacer;
import io.holdfast.actor.run.ActorRepair;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.state.ReaderVersions;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.Extension;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.Missing;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.PauseRegistry;
import io.holdfast.host.objects.ReplayedTable;
import io.holdfast.host.objects.Routes;
import io.holdfast.host.routing.HostCall;
import io.holdfast.host.routing.HostService;
import io.holdfast.host.session.SessionMessages;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Pauses;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Names;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.Sender;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectLimits;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.PoolHost;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.object.loop.Loop;
import io.holdfast.object.monitor.CallMeter;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.ActorWait;
import io.holdfast.overview.Loss;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.overview.StateReader;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The actors of this host: an {@link ActorTable} for each partition that it leads, and what those need of the host. An
 * object that is no actor and has a name already keeps it. Thread-safe.
 */
@ApiStatus.Internal
public final class HostedActors implements OnDemandObjects {
  final SchemaRegistry schemas;
  final ClassCatalog catalog;
  final Migrations migrations;
  private final ActorClasses classes;
  private final List<Loop> loops;
  private final LocalObjects objects;
  private final Directory directory;
  private final Scheduler clock;
  private final PoolHost poolHost = new OfPool();
  private final Map<Integer, ActorTable> tables = new ConcurrentHashMap<>(); // by partition
  private final Map<Integer, Journal> logs = new ConcurrentHashMap<>(); // likewise
  private final OfferedActors offered;
  private final PauseRegistry pauses;
  private final BatchConverter converter;
  private final Pacer pacer;
  private final Supplier<Routes> router;

  HostedActors(Extension.Surroundings host) {
    router = host.router();
    classes = ActorClasses.of(host.vertx());
    loops = Loop.forActors(host.vertx(), host.objects().services().time());
    objects = host.objects();
    directory = host.directory();
    clock = host.clock();
    schemas = new SchemaRegistry(classes, directory, clock);
    migrations = new Migrations(classes, schemas, directory, clock, this::route);
    pauses = host.pauses();
    pauses.whenChanged(this::pausesChanged);
    converter = new PacedConverter(new ClusterConverter(classes, directory, clock, this::route), clock,
        () -> tables.isEmpty() ? clock.nowMs() : tables().stream().mapToInt(ActorTable::calls).sum());
    offered = new OfferedActors(classes, schemas, objects, directory, clock, this::route);
    catalog = new ClassCatalog(classes, offered, directory, clock);
    pacer = new ClusterPacer(directory, clock);
  }

  private void pausesChanged() {
    tables().forEach(ActorTable::pausesChanged);
  }

  /** Completes when this host knows the class of the type, if there is one. The reader may be null. */
  Future<ReaderVersions> versionsFor(String type, StateReader reader) {
    return Future.<Void>future(known -> offered.whenKnown(type, known::complete))
        .map(known -> new ReaderVersions(type, reader, classes, converter));
  }

  /** Has some running class convert the values, in memory. */
  Future<List<ConvertedValue>> convert(ValueBatch batch) {
    return versionsFor(batch.type(), null).compose(known -> converter.convert(batch));
  }

  @Override
  public boolean call(Call call) {
    String name = call.target().name();
    ActorTable table = tableFor(name);
    if (table == null) {
      NoSuchObject unknown = call.target().incarnation() == CallTarget.ANY ? unknownType(name) : null;
      if (unknown != null) {
        objects.whenGone(name).onComplete(gone ->
            call.fail(gone.succeeded() ? unknown : Missing.of(call.target(), gone.cause())));
      }
      return unknown != null;
    } else if (!directory.tryTake(call)) {
      return false;
    } else if (!refusesAsStale(call)) {
      table.sessions().admit(call, () -> offered.whenKnown(ActorNames.type(name), () -> table.call(call)));
    }
    return true;
  }

  /** A type that has no actors yet is known only by its schema, while its class is about to be deployed again. */
  private ActorTable tableFor(String name) {
    ActorTable covering = tableOf(name);
    String type = covering != null ? null : ActorNames.type(name);
    if (type == null || classes.schemas().of(type).isEmpty() || !directory.isUnused(name)) {
      return covering;
    }
    return tableOf(directory.layout().partitionOf(name)).filter(table -> table.classWaitMs(type) > 0).orElse(null);
  }

  /** Sends a call to its actor, at whichever host that runs. */
  void route(Call call) {
    router.get().call(call);
  }

  @Override
  public ActorClasses classes() {
    return classes;
  }

  // ---------------------------------------------------------------- this host leads, or no longer does

  @Override
  public void replaysInto(ReplayedTable table) {
    ((ReplayedActors) table).file.indexes.follow(classes::whenSchemasChange);
  }

  @Override
  public void adopt(TypeSchemas read) {
    schemas.adopt(read);
  }

  @Override
  public void own(int partition, ObjectVerticle.ObjectServices services, ReplayedTable replayed,
      Map<String, TypeSchemas> ofLog) {
    if (partition == 0) {
      schemas.lead(services.journal().current(), ofLog);
    } else {
      schemas.mayHaveMissedRecords();
    }
    addTable(partition, services, (ReplayedActors) replayed);
  }

  private synchronized void addTable(int partition, ObjectVerticle.ObjectServices ofPartition, ReplayedActors stored) {
    logs.put(partition, ofPartition.journal());
    Pauses before = pauses.current();
    tables.put(partition, new ActorTable(new OfPartition(partition, ofPartition), classes, loops, stored));
    if (pauses.current() != before) { // the table ran before it could be told
      pausesChanged();
    }
  }

  @Override
  public Future<?> disown(int partition, HoldfastException reason) {
    Future<?> ended = removeTable(partition, reason);
    if (partition == 0) {
      schemas.follow();
    }
    return ended;
  }

  private synchronized Future<?> removeTable(int partition, HoldfastException reason) {
    logs.remove(partition);
    ActorTable before = tables.remove(partition);
    if (before == null) {
      return Future.succeededFuture();
    }
    Future<?> ended = before.close(reason);
    before.uncount();
    return ended;
  }

  /** The host stops. The tables stay, so that a snapshot that is being made fails. */
  @Override
  public Future<?> end(HoldfastException reason) {
    return onEach(table -> table.close(reason)).onComplete(closed -> {
      schemas.close();
      offered.close();
    });
  }

  @Override
  public Future<?> open() {
    return offered.look().compose(read -> schemas.open());
  }

  @Override
  public void poll() {
    tellFloors();
    offered.look();
    schemas.look();
    migrations.look();
  }

  /** Tells other partitions which answers to the messages of these actors they may forget. */
  private void tellFloors() {
    tables.forEach((partition, table) -> {
      if (directory.partitions() > 1 && directory.leads(partition)) {
        table.floorsOfMessages().forEach((target, floor) ->
            directory.askLeader(target, new SessionMessages.OutboxFloor(partition, floor)));
      }
    });
  }

  @Override
  public Optional<ActorTable> tableOf(int partition) {
    return Optional.ofNullable(tables.get(partition));
  }

  @Override
  public Map<Integer, ActorTable> tablesByPartition() {
    return tables;
  }

  @Override
  public void beforeUndeployment(BiConsumer<Set<String>, Runnable> step) {
    classes.removeWith(step);
  }

  /** The log of a partition; empty unless this host leads it. */
  Optional<Journal> logOf(int partition) {
    return Optional.ofNullable(logs.get(partition));
  }

  /** Those of the partitions that this host leads. */
  public Collection<ActorTable> tables() {
    return tables.values();
  }

  public Future<?> onEach(Function<ActorTable, Future<?>> task) {
    return Future.join(tables().stream().<Future<?>>map(task).toList());
  }

  @Override
  public int size() {
    int size = 0;
    for (ActorTable table : tables()) {
      size += table.size();
    }
    return size;
  }

  @Override
  public List<ActorUse> use() {
    return ActorUse.merge(tables().stream().flatMap(table -> table.use().stream()));
  }

  @Override
  public Stream<String> problems() {
    return tables().stream().flatMap(ActorTable::problemsOfClasses);
  }

  @Override
  public Stream<String> problemsOfDisk() {
    return tables().stream().flatMap(ActorTable::problemsOfDisk).distinct();
  }

  @Override
  public Stream<Stuck> findings(Thresholds thresholds) {
    return Stream.concat(tables().stream().flatMap(table -> table.findings(thresholds)),
        classes.findings(clock.nowMs()));
  }

  @Override
  public List<ActorWait> waits() {
    return tables().stream().flatMap(ActorTable::waits).toList();
  }

  @Override
  public void recount() {
    tables().forEach(ActorTable::recount);
  }

  @Override
  public Future<?> unloadAll() {
    return onEach(ActorTable::unloadAll);
  }

  @Override
  public Future<?> references(Map<String, Set<String>> byActor) {
    return onEach(table -> table.references(byActor));
  }

  @Override
  public Future<?> finishTasks() {
    return onEach(table -> table.outboxes.finishTasks());
  }

  // ---------------------------------------------------------------- the host's own operations

  @Override
  public List<Object> services() {
    SearchService searches = new SearchService(this, directory, clock);
    StateService states = new StateService(this, directory, searches);
    return List.of(states, new ReadService(this, states, searches), new ClassService(this),
        new HistoryService(this, directory), new RepairService(this, directory));
  }

  /** Runs the task if this host leads the actor. Otherwise its leader gets the call, perhaps twice. */
  <T> Future<T> atLeader(HostCall asked, String actor, Function<ActorTable, Future<T>> task) {
    HostService.typeOfActor(actor);
    return directory.decides(actor) ? task.apply(requireTable(actor)) : asked.passToOwner(actor);
  }

  private ActorTable requireTable(String actor) {
    String type = HostService.typeOfActor(actor);
    ActorTable table = tableOf(actor);
    if (table == null) {
      throw new NoSuchObject("'" + HoldfastException.shortened(actor) + "' is no actor: " + classes.missing(type));
    }
    return table;
  }

  @Override
  public Future<Optional<String>> abort(String name) {
    return new ActorRepair(requireTable(name)).abort(name);
  }

  @Override
  public Future<Set<String>> pausable(String wanted) {
    Set<String> known = pausable();
    return known.contains(wanted) ? Future.succeededFuture(known) : schemas.refresh().map(fetched -> pausable());
  }

  /** The cluster remembers schemas, so a name is also known while its code is not deployed. */
  private Set<String> pausable() {
    Set<String> names = new HashSet<>(classes.namesOfTasks());
    classes.models().forEach(model -> names.add(model.name() + "/"));
    for (ActorUse type : use()) {
      names.add(type.type() + "/");
      type.tasks().forEach(tasks -> names.add(tasks.name()));
    }
    for (String owner : classes.schemas().names()) {
      for (ClassSchema version : classes.schemasOf(owner)) {
        boolean isInterfaceOfTasks = version.operations().isEmpty() && !version.tasks().isEmpty();
        names.add(isInterfaceOfTasks ? owner : owner + "/");
        version.tasks().keySet().forEach(task -> names.add(owner + "." + task));
      }
    }
    return names;
  }

  @Override
  public Optional<PoolHost> poolHost() {
    return Optional.of(poolHost);
  }

  // ---------------------------------------------------------------- names

  @Override
  public ActorTable tableOf(String name) {
    ActorTable now = directory.isSettled(name) ? tables.get(directory.layout().partitionOf(name)) : null;
    return now != null && now.covers(name) && (directory.placeOf(name).isEmpty() || now.has(name)) ? now : null;
  }

  @Override
  public boolean reserves(String name) {
    String type = ActorNames.type(name);
    return type != null && classes.model(type) != null || directory.layout().spreadsActor(name)
        || tableOf(name) != null;
  }

  @Override
  public NoSuchObject unknownType(String name) {
    String type = Names.isAnonymous(name) ? null : ActorNames.type(name);
    return type == null || !directory.isUnused(name) ? null
        : HoldfastException.about(name, false,
            new NoSuchObject(Missing.noSuchObject(name).getMessage() + ". If you mean an actor: "
                + classes.missing(type)));
  }

  /** The present leader sends the message itself, or has done so. */
  @Override
  public boolean refusesAsStale(Call call) {
    boolean isStale = isStale(call);
    if (isStale) {
      call.fail(new Unavailable(call + " did not run: it is a message that an earlier leader has sent"));
    }
    return isStale;
  }

  /**
   * Whether the call is a message of an actor that an earlier leader has sent, or that was sent before the partition of
   * its target was known.
   */
  private boolean isStale(Call call) {
    if (!(call.sender() instanceof Sender.Outbox)) {
      return false;
    }
    int partition = directory.layout().partitionOf(call.target().name());
    return call.sender() instanceof Sender.OtherOutbox other ? other.partition() == partition
        : tableOf(partition).filter(table -> table.hasSent(call)).isEmpty();
  }

  /** The host, as the pool sees it. */
  private final class OfPool implements PoolHost {
    @Override
    public boolean pausesTask(String type, String function) {
      return PausedTasks.include(type, function, pauses.current(), classes.schemas());
    }

    @Override
    public Future<Value> read(CallData question) {
      return router.get().read(question);
    }

    @Override
    public Future<Value> callActor(CallData data) {
      PromisedCall call = new PromisedCall(data);
      route(call);
      return call.answer();
    }

    @Override
    public Value schemas(String type) {
      return Value.list(schemas.known(type));
    }

    @Override
    public Future<Void> publish(DictValue types) {
      return offered.publish(types);
    }

    @Override
    public boolean isRollingBack(String type) {
      return classes.storedVersion(type) > 0;
    }

    @Override
    public Future<?> admitWorker(String type, Long fingerprint) {
      return migrations.admit(type, fingerprint);
    }
  }

  /** The host, as the actors of one partition see it. */
  private final class OfPartition implements ActorHost {
    private final int partition;
    private final ObjectVerticle.ObjectServices own;

    OfPartition(int partition, ObjectVerticle.ObjectServices own) {
      this.partition = partition;
      this.own = own;
    }

    @Override
    public void lost(long nowMs, Loss loss) {
      own.inUse().losses().add(nowMs, loss);
    }

    @Override
    public long classWaitMs() {
      return StandingInstance.CLASS_WAIT_MS;
    }

    @Override
    public long settlementMs() {
      return journal().durable() ? MessageRelay.SETTLEMENT_MS : 0;
    }

    @Override
    public int partition() {
      return partition;
    }

    @Override
    public PartitionLayout layout() {
      return directory.layout();
    }

    @Override
    public Pauses pauses() {
      return pauses.current();
    }

    @Override
    public Pacer pacer(Clock clock) {
      return pacer;
    }

    @Override
    public boolean missesPool() {
      return directory.missesPartitionZero();
    }

    @Override
    public boolean mayAdd(String name) {
      return directory.isSettled(name) && layout().partitionOf(name) == partition;
    }

    @Override
    public Journal journal() {
      return own.journal();
    }

    @Override
    public SessionLedger sessions() {
      return own.sessions();
    }

    @Override
    public ObjectLimits limits() {
      return own.limits();
    }

    @Override
    public CallMeter meter(ObjectType type) {
      return own.meters().apply(type);
    }

    @Override
    public String refusalOfGrowth() {
      return own.shortOfMemory().getAsBoolean() ? LocalObjects.SHORT_OF_MEMORY : null;
    }

    @Override
    public String refusalOfObject() {
      return objects.refusalOfCount(objects.size() + 1);
    }

    @Override
    public Map<QuotaAccount, Predicate<String>> quotas() {
      return objects.accounts().byName();
    }

    @Override
    public boolean hasObject(String name) {
      return objects.has(name) || tableOf(name) == null || layout().partitionOf(name) != partition;
    }

    @Override
    public void deliver(Call message, boolean onlyHere) {
      if (!directory.leads(partition) || !router.get().isOpen()) {
        message.fail(new Unavailable("this host does not lead now; the leader sends the message again"));
      } else if (!onlyHere) {
        router.get().call(message);
      } else if (!router.get().callHere(message)) {
        message.fail(new Unavailable("its target is not at this host; the message is sent again"));
      }
    }

    @Override
    public Future<Value> read(CallData question) {
      return router.get().read(question);
    }
  }
}
