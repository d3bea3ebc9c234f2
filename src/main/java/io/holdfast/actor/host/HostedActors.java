package io.holdfast.actor.host;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.BatchConverter;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.actor.outbox.MessageRelay;
import io.holdfast.actor.rate.Pacer;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.state.ReaderVersions;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.host.HostOperations.Stats;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.Missing;
import io.holdfast.host.objects.PauseRegistry;
import io.holdfast.host.objects.Routes;
import io.holdfast.host.session.SessionMessages;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Pauses;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Names;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.Sender;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectLimits;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.loop.Loop;
import io.holdfast.object.monitor.CallMeter;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.StateReader;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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
public final class HostedActors {
  private final ActorClasses classes;
  private final List<Loop> loops;
  private final ObjectVerticle.ObjectServices services;
  private final LocalObjects objects;
  private final Directory directory;
  private final Map<Integer, ActorTable> tables = new ConcurrentHashMap<>(); // by partition
  private final Map<Integer, Journal> logs = new ConcurrentHashMap<>(); // likewise
  private final OfferedActors offered;
  private final SchemaRegistry schemas;
  private final ClassCatalog catalog;
  private final Migrations migrations;
  private final PauseRegistry pauses;
  private final BatchConverter converter;
  private final Pacer pacer;
  private final Supplier<Routes> router;

  public HostedActors(Vertx vertx, ObjectVerticle.ObjectServices services, LocalObjects objects, Directory directory,
      Scheduler clock, Supplier<Routes> router) {
    this.router = router;
    classes = ActorClasses.of(vertx);
    loops = Loop.allOf(vertx, services.time());
    this.services = services;
    this.objects = objects;
    this.directory = directory;
    schemas = new SchemaRegistry(classes, directory, clock);
    migrations = new Migrations(classes, schemas, directory, clock, this::route);
    pauses = new PauseRegistry(directory, clock, this::pausesChanged);
    converter = new PacedConverter(new ClusterConverter(classes, directory, clock, this::route), clock,
        () -> tables.isEmpty() ? clock.nowMs() : tables().stream().mapToInt(ActorTable::calls).sum());
    offered = new OfferedActors(classes, schemas, objects, directory, clock, call -> router.get().call(call));
    catalog = new ClassCatalog(classes, offered, directory, clock);
    pacer = new ClusterPacer(directory, clock);
  }

  public SchemaRegistry schemas() {
    return schemas;
  }

  public ClassCatalog catalog() {
    return catalog;
  }

  public PauseRegistry pauses() {
    return pauses;
  }

  private void pausesChanged() {
    tables().forEach(ActorTable::pausesChanged);
  }

  public Migrations migrations() {
    return migrations;
  }

  /** Completes when this host knows the class of the type, if there is one. The reader may be null. */
  public Future<ReaderVersions> versionsFor(String type, StateReader reader) {
    return Future.<Void>future(known -> offered.whenKnown(type, known::complete))
        .map(known -> new ReaderVersions(type, reader, classes, converter));
  }

  /** Has some running class convert the values, in memory. */
  public Future<List<ConvertedValue>> convert(ValueBatch batch) {
    return versionsFor(batch.type(), null).compose(known -> converter.convert(batch));
  }

  public OfferedActors offered() {
    return offered;
  }

  /** Runs a call in the table of its name. */
  public void call(ActorTable table, Call call) {
    offered.whenKnown(ActorNames.type(call.target().name()), () -> table.call(call));
  }

  /** Sends a call to its actor, at whichever host that runs. */
  public void route(Call call) {
    router.get().call(call);
  }

  public ActorClasses classes() {
    return classes;
  }

  // ---------------------------------------------------------------- this host leads, or no longer does

  public synchronized void own(int partition, ObjectVerticle.ObjectServices ofPartition, ReplayedActors stored) {
    logs.put(partition, ofPartition.journal());
    Pauses before = pauses.current();
    tables.put(partition, new ActorTable(new OfPartition(partition, ofPartition), classes, loops, stored));
    if (pauses.current() != before) { // the table ran before it could be told
      pausesChanged();
    }
  }

  /** Another host leads. */
  public synchronized Future<?> disown(int partition, HoldfastException reason) {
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
  public Future<?> end(HoldfastException reason) {
    return onEach(table -> table.close(reason)).onComplete(closed -> {
      schemas.close();
      offered.close();
    });
  }

  /** Tells other partitions which answers to the messages of these actors they may forget. Call it every second. */
  public void tellFloors() {
    tables.forEach((partition, table) -> {
      if (directory.partitions() > 1 && directory.leads(partition)) {
        table.floorsOfMessages().forEach((target, floor) ->
            directory.askLeader(target, new SessionMessages.OutboxFloor(partition, floor)));
      }
    });
  }

  /** Empty unless this host leads that partition. */
  public Optional<ActorTable> tableOf(int partition) {
    return Optional.ofNullable(tables.get(partition));
  }

  /** The log of a partition; empty unless this host leads it. */
  public Optional<Journal> logOf(int partition) {
    return Optional.ofNullable(logs.get(partition));
  }

  /** Those of the partitions that this host leads. */
  public Collection<ActorTable> tables() {
    return tables.values();
  }

  public Future<?> onEach(Function<ActorTable, Future<?>> task) {
    return Future.join(tables().stream().<Future<?>>map(task).toList());
  }

  public int size() {
    int size = 0;
    for (ActorTable table : tables()) {
      size += table.size();
    }
    return size;
  }

  /** The actors that run here, by type. */
  public List<ActorUse> use() {
    return ActorUse.merge(tables().stream().flatMap(table -> table.use().stream()));
  }

  /** The statistics with actors among the objects. A meter does not count them: most are never loaded. */
  public Stats countedIn(Stats stats) {
    Map<Value, Value> byType = new LinkedHashMap<>(stats.objects().entries());
    use().stream().filter(use -> use.actors() > 0)
        .forEach(use -> byType.put(Value.of(use.type()), Value.of(use.actors())));
    return new Stats(stats.node(), stats.uptimeMs(), new DictValue(byType), stats.sessions(), stats.entrances(),
        stats.operations());
  }

  /** A sentence for each type whose objects this host cannot run, for want of the right class. */
  public List<String> problems() {
    return Stream.concat(services.unfit().sentences().values().stream(),
        tables().stream().flatMap(table -> table.problems().stream())).distinct().toList();
  }

  // ---------------------------------------------------------------- names

  /** The table that runs the calls of this name; null if it is no actor's, or this host does not lead. */
  public ActorTable tableOf(String name) {
    ActorTable now = directory.isSettled(name) ? tables.get(directory.layout().partitionOf(name)) : null;
    return now != null && now.covers(name) && (directory.placeOf(name).isEmpty() || now.has(name)) ? now : null;
  }

  /** Whether a new object cannot have this name. */
  public boolean reserves(String name) {
    String type = ActorNames.type(name);
    return type != null && classes.model(type) != null || directory.layout().spreadsActor(name)
        || tableOf(name) != null;
  }

  /**
   * The actor of a name that a table covers. It has no incarnation: a reference to an actor means its name.
   *
   * @throws BadArguments if no key has this name
   */
  public static Created found(String name) {
    ActorNames.key(name);
    return new Created(name, ActorNames.type(name), CallTarget.ANY, false);
  }

  /** The answer to {@code create} with a name that is {@link #reserves reserved}, or with a type of actors. */
  public static Created created(String type, Optional<String> name, DictValue options) {
    if (name.isEmpty() || !type.equals(ActorNames.type(name.get()))) {
      throw new BadArguments(type + " is a type of actors, whose names are " + type + "/KEY; call such a name");
    } else if (!options.entries().isEmpty()) {
      throw new BadArguments("'" + name.get() + "' is an actor, and takes no options; leave them out");
    }
    return found(name.get());
  }

  public static WrongType isReserved(String name) {
    String type = ActorNames.type(name);
    return new WrongType("the names that begin with " + type + "/ are those of the actors of the type " + type
        + "; use another name than '" + name + "'");
  }

  /** The error for a name that no object has, if it may be meant as an actor's; else null. */
  public NoSuchObject unknownType(String name) {
    String type = Names.isAnonymous(name) ? null : ActorNames.type(name);
    return type == null || !directory.isUnused(name) ? null
        : HoldfastException.about(name, false,
            new NoSuchObject(Missing.noSuchObject(name).getMessage() + ". If you mean an actor: "
                + classes.missing(type)));
  }

  /**
   * Whether the call is a message of an actor that an earlier leader has sent, or that was sent before the partition of
   * its target was known.
   */
  public boolean isStale(Call call) {
    if (!(call.sender() instanceof Sender.Outbox)) {
      return false;
    }
    int partition = directory.layout().partitionOf(call.target().name());
    return call.sender() instanceof Sender.OtherOutbox other ? other.partition() == partition
        : tableOf(partition).filter(table -> table.hasSent(call)).isEmpty();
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
