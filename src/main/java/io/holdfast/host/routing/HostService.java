package io.holdfast.host.routing;

import io.holdfast.access.Permission;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.actor.run.ActorRepair;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.EntryMend;
import io.holdfast.actor.state.StateCalls.EntryRead;
import io.holdfast.actor.state.StateCalls.FreeKeys;
import io.holdfast.actor.state.StateCalls.Migrate;
import io.holdfast.actor.state.StateCalls.StateMend;
import io.holdfast.actor.state.StateCalls.StateRead;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.Backup;
import io.holdfast.host.HostOperations.ClientPage;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.host.HostOperations.EndedSession;
import io.holdfast.host.HostOperations.Page;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.HostOperations.Stats;
import io.holdfast.host.HostOperations.TypeInfo;
import io.holdfast.host.HostOperations.TypeOption;
import io.holdfast.host.HostOptions;
import io.holdfast.host.backup.BackupReports;
import io.holdfast.host.backup.Backups;
import io.holdfast.host.cluster.ClusterControl;
import io.holdfast.host.cluster.Peer;
import io.holdfast.host.link.NodeCall;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.monitor.HostOverview;
import io.holdfast.host.objects.CreateOptions;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.HostedActors;
import io.holdfast.host.objects.KnownTypes;
import io.holdfast.host.objects.LocalObject;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.Missing;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.host.objects.StandIns;
import io.holdfast.host.objects.WorkerObject;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Names;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.SharedObject;
import io.holdfast.overview.ActorDescription;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.Erasure;
import io.holdfast.overview.FreedKeys;
import io.holdfast.overview.HistoryPage;
import io.holdfast.overview.MessagePage;
import io.holdfast.overview.MigrationStep;
import io.holdfast.overview.MigrationTrial;
import io.holdfast.overview.Overview;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.Pause;
import io.holdfast.overview.SortedStates;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StateTotals;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.overview.StoredState;
import io.holdfast.overview.TurnPage;
import io.holdfast.schema.ClassSchema;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs the host's own operations, for the whole cluster or for this host alone. Thread-safe; atomicity is left to
 * {@link LocalObjects} and the directory.
 */
@ApiStatus.Internal
public final class HostService implements HostOperations {
  private static final String ANONYMOUS_PREFIX = "~";
  private static final int LONGEST_PAGE = 1000;
  private static final int TRIES = 5;
  private static final TypeModel MODEL = TypeModel.of(HostOperations.class);

  private final HostOptions settings;
  private final KnownTypes types;
  private final LocalObjects objects;
  private final HostedActors actors;
  private final Directory directory;
  private final Supplier<String> ids;
  private final StandIns standIns;
  private final Backups backups;
  private final Listing listing;
  private final FailedListing failed;
  private final StateService states;
  private final HistoryService history;
  private final Supplier<Stats> stats;
  private final HostOverview overview;
  private final Erasures erasures;
  private final BackupReports archives;
  private final boolean alone; // only this host is asked, as other nodes do it
  private final Call running; // null if the host itself asks
  private final long deadlineMs; // of that call

  /**
   * @param ids makes unguessable ids
   * @param stats the metrics of this node
   */
  public HostService(HostOptions settings, KnownTypes types, LocalObjects objects, HostedActors actors,
      Directory directory,
      Supplier<String> ids, StandIns standIns, Supplier<Stats> stats, HostOverview overview, Clock clock,
      Erasures erasures, BackupReports archives) {
    this(settings, types, objects, actors, directory, ids, standIns,
        new Backups(() -> directory.copy(settings.getJournal()), ids, clock),
        new Listing(objects, actors, directory, clock), new FailedListing(actors, directory),
        new StateService(actors, directory, clock), new HistoryService(actors, directory), stats, overview, erasures,
        archives, false, null);
  }

  private HostService(HostOptions settings, KnownTypes types, LocalObjects objects, HostedActors actors,
      Directory directory, Supplier<String> ids, StandIns standIns, Backups backups, Listing listing,
      FailedListing failed, StateService states, HistoryService history, Supplier<Stats> stats, HostOverview overview,
      Erasures erasures,
      BackupReports archives, boolean alone, Call running) {
    this.settings = settings;
    this.types = types;
    this.objects = objects;
    this.actors = actors;
    this.directory = directory;
    this.ids = ids;
    this.standIns = standIns;
    this.backups = backups;
    this.listing = listing;
    this.failed = failed;
    this.states = states;
    this.history = history;
    this.stats = stats;
    this.overview = overview;
    this.erasures = erasures;
    this.archives = archives;
    this.alone = alone;
    this.running = running;
    deadlineMs = running == null ? Call.NO_DEADLINE : running.deadlineMs();
  }

  /** The same operations for this host alone. */
  HostService alone() {
    return new HostService(settings, types, objects, actors, directory, ids, standIns, backups, listing, failed,
        states, history, stats, overview, erasures, archives, true, running);
  }

  /** The same operations for this call. */
  HostService of(Call call) {
    return new HostService(settings, types, objects, actors, directory, ids, standIns, backups, listing, failed,
        states, history, stats, overview, erasures, archives, alone, call);
  }

  /** What objects of that type can do; null when the type is not known here. */
  public TypeModel model(String type) {
    ObjectType known = types.find(type);
    return known == null ? actors.classes().model(type) : known.model();
  }

  /** The same of an object that was found. A type of actors may have the name of another type. */
  TypeModel model(Created found) {
    return found.incarnation() == CallTarget.ANY ? actors.classes().model(found.type()) : model(found.type());
  }

  /** The schemas that a type of actors has had, the earliest first. */
  List<ClassSchema> knownSchemas(String type) {
    return actors.classes().schemas().of(type);
  }

  /** As {@link KnownTypes#callsIn}. */
  List<ObjectCall> callsIn(Call call) {
    return types.callsIn(call);
  }

  /** Runs a call of the host itself. */
  static void run(Call call, HostOperations operations, ActorClasses classes) {
    OperationModel operation;
    Future<?> future;
    try {
      if (call.guard() != null) {
        throw new BadArguments("the host's own operations cannot be guarded by a lock; only calls on objects can");
      }
      operation = MODEL.operation(call.operation());
      future = (Future<?>) operation.run(operations instanceof HostService service
          ? service.of(call) : operations, call.arguments());
    } catch (Throwable e) {
      call.fail(Call.errorOf(e));
      return;
    }
    NotesForClients notes = new NotesForClients(call, classes);
    future.onSuccess(result -> call.succeed(notes.shown(operation.name(), operation.resultValue(result))));
    future.onFailure(e -> {
      if (e == NodeLink.ELSEWHERE && call instanceof NodeCall remote) {
        remote.notHere(null); // the caller asks the next owner
      } else if (e == NodeLink.DEPOSED && call instanceof NodeCall remote) {
        remote.moved(true);
      } else {
        call.fail(Call.errorOf(e));
      }
    });
  }

  // ---------------------------------------------------------------- create

  @Override
  public Future<Created> create(String type, Optional<String> name, DictValue options) {
    return create(type, name, options, null);
  }

  /** As above. @param loop where the object runs if it is made here; null for the next event loop */
  public Future<Created> create(String type, Optional<String> name, DictValue options, EventLoop loop) {
    return directory.inAnyTerm(name.orElse(""), () -> createNow(type, name, options, loop));
  }

  private Future<Created> createNow(String type, Optional<String> name, DictValue options, EventLoop loop) {
    try {
      name.ifPresent(Names::requireValid);
      ObjectType known = types.find(type);
      boolean isOwners = name.isPresent() && !directory.spreadsObjects();
      if (!directory.decides(name.orElse("")) && (isOwners || settings.isCallsOnly() || known == null)) {
        return retry(TRIES, () -> createElsewhere(type, name, options, known));
      }
      boolean isFree = name.isEmpty() || !objects.has(name.get()) && directory.placeOf(name.get()).isEmpty();
      boolean isReserved = isFree && name.isPresent() && actors.reserves(name.get());
      if (isReserved && !type.equals(ActorNames.type(name.get()))) {
        throw HostedActors.isReserved(name.get());
      } else if (isReserved || isFree && known == null && actors.classes().model(type) != null) {
        return Future.succeededFuture(HostedActors.created(type, name, CreateOptions.of(type, options).own()));
      } else if (known == null || !isFree && known.lacksOptions(options)) { // only a new object needs them
        CreateOptions wanted = CreateOptions.of(type, options);
        return retry(TRIES, () -> ofOtherType(type, name, wanted));
      }
      CreateOptions wanted = CreateOptions.of(type, options);
      boolean lasts = wanted.lasts(known, name.isPresent(), settings.getJournal().durable())
          || known.isReplicated() && isOwners && wanted.durable().isEmpty() && overview.cluster().isPresent();
      String id = name.orElseGet(() -> ObjectPlaces.anonymous(directory.nodeId(), ids.get()));
      DictValue complete = wanted.withCreator(objects.completeOptions(id, known, wanted.own(), lasts));
      Supplier<LocalObjects.Registered> maker = () -> objects.make(id, known, complete, wanted.ttlMs(), lasts,
          () -> known.create(complete), loop);
      return name.isEmpty() ? made(maker.get().entry()) : retry(TRIES, () -> findOrMake(id, type, wanted, maker));
    } catch (HoldfastException refused) {
      return Future.failedFuture(refused);
    }
  }

  /** The object may end while it is being looked for. */
  private static Future<Created> retry(int tries, Supplier<Future<Created>> attempt) {
    return attempt.get().recover(e -> e instanceof ObjectGone && tries > 1 ? retry(tries - 1, attempt)
        : Future.failedFuture(e));
  }

  private Future<Created> findOrMake(String name, String type, CreateOptions wanted,
      Supplier<LocalObjects.Registered> maker) {
    LocalObject local = objects.entry(name);
    return local != null ? existing(local, name, type, wanted)
        : claim(name, maker, at -> at.equals(directory.nodeId()) // another call of this node made it meanwhile
            ? Future.failedFuture(Missing.gone(name))
            : ask(at, "create", type, Optional.of(name), wanted.given()));
  }

  /**
   * The owner of the cluster's objects makes those with a name, and has the workers. If it does not have the class, the
   * object lives in the memory of this node.
   */
  private Future<Created> createElsewhere(String type, Optional<String> name, DictValue options, ObjectType known) {
    LocalObject local = name.isEmpty() ? null : objects.entry(name.get());
    if (local != null && !local.lasts) {
      return existing(local, name.get(), type, CreateOptions.of(type, options));
    } else if (alone) {
      return Future.failedFuture(NodeLink.ELSEWHERE);
    }
    Future<Created> made = askOwner(name.orElse(""), "create", type, name, options);
    return known == null || name.isEmpty() || settings.isCallsOnly() ? made
        : made.recover(e -> e instanceof BadArguments ? createHere(name.get(), type, options, known, e)
            : Future.failedFuture(e));
  }

  private Future<Created> createHere(String name, String type, DictValue options, ObjectType known, Throwable refusal) {
    CreateOptions wanted = CreateOptions.of(type, options);
    DictValue complete = wanted.withCreator(known.completeOptions(wanted.own()));
    return wanted.durable().orElse(false) ? Future.failedFuture(refusal)
        : claim(name, () -> objects.make(name, known, complete, wanted.ttlMs(), false, () -> known.create(complete),
            null), at -> Future.failedFuture(Missing.gone(name)));
  }

  /** Makes a named object of an instance that the caller has; the name must be free. */
  public Future<Created> deploy(String name, ObjectType type, Supplier<SharedObject<?>> factory) {
    if (settings.isCallsOnly()) {
      return Future.failedFuture(new BadArguments("'" + name
          + "' cannot be deployed here, because this node owns no objects; start its host "
          + "without callsOnly(), or deploy on another node"));
    } else if (name != null && actors.reserves(name)) {
      return Future.failedFuture(HostedActors.isReserved(name));
    }
    return Future.succeededFuture(name).map(Names::requireValid).compose(valid -> claim(name,
        () -> objects.make(name, type, new DictValue(Map.of()), CreateOptions.FOR_EVER, false, factory, null),
        owner -> Future.failedFuture(new WrongType("the name '" + name + "' is taken by an object on node " + owner
            + "; drop that first, or use another name"))));
  }

  /**
   * Claims a name for this host.
   *
   * @param maker makes the object when this host gets the name
   * @param taken answers otherwise, given the node that has the name
   */
  private Future<Created> claim(String name, Supplier<LocalObjects.Registered> maker,
      Function<String, Future<Created>> taken) {
    LocalObjects.Registered[] mine = new LocalObjects.Registered[1];
    return directory.claim(name, () -> mine[0] = maker.get()).compose(owner ->
        mine[0] == null || !mine[0].created() ? taken.apply(owner)
            : made(mine[0].entry()).recover(e ->
                directory.release(name).transform(released -> Future.failedFuture(e))));
  }

  private static Future<Created> made(LocalObject entry) {
    return entry.made().map(verticle -> described(verticle.runtime(), true));
  }

  /** There may be an object of a type that this node does not have. Otherwise a worker may offer the type. */
  private Future<Created> ofOtherType(String type, Optional<String> name, CreateOptions wanted) {
    LocalObject local = name.isEmpty() ? null : objects.entry(name.get());
    Optional<String> at = name.isEmpty() ? Optional.empty() : directory.placeOf(name.get());
    if (local != null) {
      return existing(local, name.get(), type, wanted);
    } else if (at.isPresent()) {
      return ask(at.get(), "create", type, name, wanted.given());
    } else if (name.isPresent() && directory.layout().keyOf(name.get()) != null) {
      return Future.failedFuture(unknownType(type, "An object that lives in a worker needs a name without a {tag}"));
    } else if (!standIns.areHere()) {
      return Future.failedFuture(unknownType(type));
    }
    return name.isEmpty() ? makeByWorker(type, name, wanted)
        : standIns.makeOnce(name.get(), deadlineMs, () -> makeByWorker(type, name, wanted),
            () -> ofOtherType(type, name, wanted));
  }

  private Future<Created> makeByWorker(String type, Optional<String> name, CreateOptions wanted) {
    return standIns.make(type, wanted, deadlineMs).compose(made -> {
      WorkerObject object = made.orElseThrow(() -> unknownType(type));
      Supplier<LocalObjects.Registered> maker = () ->
          standIns.standIn(name.orElseGet(standIns::anonymous), object, wanted.ttlMs());
      Future<Created> created = name.isEmpty() ? made(maker.get().entry()) : claim(name.get(), maker, owner ->
          Future.failedFuture(Missing.gone(name.get()))); // somebody else was faster: looks for it again
      return created.onFailure(e -> {
        if (!(e instanceof Unknown)) { // else the next owner may have its stand-in
          object.forget();
        }
      });
    });
  }

  private BadArguments unknownType(String type) {
    return unknownType(type, "For a class of your own, " + SharedPool.HOW_TO_ATTACH);
  }

  private BadArguments unknownType(String type, String advice) {
    return HoldfastException.about(type, false,
        new BadArguments("no type is called '" + HoldfastException.shortened(type) + "'; this host knows "
            + String.join(", ", types.sorted().stream().map(ObjectType::name).toList()) + ". " + advice));
  }

  // ---------------------------------------------------------------- find

  /** The object that is under the name; fails with {@code ObjectGone} when its time is over. */
  private static Future<ObjectRuntime> there(LocalObject entry, String name) {
    return entry.made().compose(verticle -> verticle.isThere().compose(there -> there
        ? Future.succeededFuture(verticle.runtime()) : Future.failedFuture(Missing.gone(name))));
  }

  /** The object that is under the name, if it is what the caller wants. */
  private static Future<Created> existing(LocalObject entry, String name, String type, CreateOptions wanted) {
    return there(entry, name).map(object -> {
      String other = "'" + name + "' ";
      if (!object.type().name().equals(type)) {
        throw new WrongType(other + "is a " + object.type().name() + ", not a " + type);
      }
      if (wanted.durable().isPresent() && wanted.durable().get() != (entry.lasts && object.type().canLast())) {
        throw new WrongType(other + "has durability=" + CreateOptions.durability(entry.lasts) + ", not "
            + CreateOptions.durability(!entry.lasts) + "; leave the option out, or use another name");
      }
      object.requireOptions(wanted.own());
      return described(object, false);
    });
  }

  private static Created described(ObjectRuntime object, boolean created) {
    return new Created(object.name(), object.type().name(), object.incarnation(), created);
  }

  @Override
  public Future<Created> find(String name) {
    return directory.inAnyTerm(name, () -> findNow(name));
  }

  private Future<Created> findNow(String name) {
    boolean led = directory.decides(name); // before the lookup: a term that begins after it brings objects with it
    LocalObject local = objects.entry(name);
    return local == null || local.lasts && !led ? findElsewhere(name, led)
        : there(local, name).map(object -> described(object, false))
            .recover(e -> e instanceof ObjectGone ? findElsewhere(name, led) : Future.failedFuture(e));
  }

  private Future<Created> findElsewhere(String name, boolean led) {
    return objects.whenGone(name).compose(gone -> {
      if (directory.decides(name) && actors.tableOf(name) != null) {
        return Future.succeededFuture(HostedActors.found(name));
      }
      NoSuchObject unknownType = actors.unknownType(name);
      Optional<String> at = directory.placeOf(name);
      return at.isPresent() ? this.<Created>ask(at.get(), "find", name)
          .recover(e -> Future.failedFuture(e instanceof ObjectGone ? Missing.gone(name) : e))
          : led && directory.decides(name)
              ? Future.failedFuture(unknownType == null ? Missing.noSuchObject(name) : unknownType)
          : alone ? Future.failedFuture(NodeLink.ELSEWHERE) : askOwner(name, "find", name);
    });
  }

  /** Drops anonymous objects that have not been called since that time. */
  public void dropIdle(long sinceMs) {
    for (ObjectVerticle verticle : objects.running()) {
      if (verticle.runtime().name().startsWith(ANONYMOUS_PREFIX)) {
        verticle.dropIfIdle(sinceMs);
      }
    }
  }

  // ---------------------------------------------------------------- list and types

  @Override
  public Future<Page> list(String prefix, String type, String after, int limit) {
    requireLimit(limit);
    Listing.Query query = new Listing.Query(prefix, type, after, limit);
    return alone ? listing.here(query).map(Listing.Part::page)
        : listing.everywhere(query, deadlineMs, node -> ask(node, "list", prefix, type, after, limit));
  }

  static void requireLimit(int limit) {
    if (limit < 1 || limit > LONGEST_PAGE) {
      throw new BadArguments("'limit' must be 1 to " + LONGEST_PAGE + ", not " + limit);
    }
  }

  @Override
  public Future<List<TypeInfo>> types() {
    List<TypeInfo> own = types.sorted().stream().map(type -> new TypeInfo(type.name(), type.model().doc(),
        type.options().stream().map(o -> new TypeOption(o.name(), o.expects(), o.absent() == null)).toList(),
        type.model().operations().stream().map(OperationModel::name).sorted().toList())).toList();
    List<TypeInfo> ofActors = actors.classes().models().stream().map(model -> new TypeInfo(model.name(),
        ("Actors, called by the names " + model.name() + "/KEY. " + model.doc()).strip(), List.of(),
        model.operations().stream().map(OperationModel::name).sorted().toList())).toList();
    return standIns.types().map(offered -> Stream.concat(Stream.concat(own.stream(), ofActors.stream()),
        offered.stream().filter(type -> model(type.name()) == null))
        .sorted(Comparator.comparing(TypeInfo::name)).toList());
  }

  @Override
  public Future<DictValue> status() {
    Map<Value, Value> status = new LinkedHashMap<>(DictValue.of("node", directory.nodeId(), "version",
        Peer.ownVersion(), "objects", objects.size(), "other_hosts", directory.otherHosts()).entries());
    overview.cluster().ifPresent(cluster ->
        status.put(Value.of("reaches_owner"), Value.of(cluster.owner().isPresent())));
    return Future.succeededFuture(new DictValue(status));
  }

  @Override
  public Future<Stats> stats() {
    return Future.succeededFuture(stats.get());
  }

  @Override
  public Future<List<String>> reload() {
    return settings.getReload().get();
  }

  // ---------------------------------------------------------------- who uses it

  @Override
  public Future<Overview> overview() {
    return overview.overview();
  }

  @Override
  public Future<ClientPage> clients(String prefix, String after, int limit) {
    requireLimit(limit);
    return overview.clients(prefix, after, limit);
  }

  @Override
  public Future<EndedSession> endSession(String client) {
    return overview.end(client, overview.describe(running == null ? null : running.caller().session()));
  }

  // ---------------------------------------------------------------- actors

  @Override
  public Future<MessagePage> failedMessages(String prefix, String after, int limit) {
    requireLimit(limit);
    return failed.everywhere(new FailedListing.Query(prefix, after, limit));
  }

  @Override
  public Future<StoredCallPage> storedCalls(List<String> types, String after, int limit) {
    requireLimit(limit);
    return states.calls(types, after, limit);
  }

  @Override
  public Future<Integer> retryMessages(String actor, String id) {
    return repair(actor, own -> own.retry(actor, id), "retry_messages", actor, id);
  }

  @Override
  public Future<Integer> discardMessages(String actor, String id, boolean waiting) {
    return repair(actor, own -> own.discard(actor, id, waiting), "discard_messages", actor, id, waiting);
  }

  @Override
  public Future<Optional<String>> abortOperation(String actor) {
    return repair(actor, own -> own.abort(actor), "abort_operation", actor);
  }

  @Override
  public Future<StoredState> actorState(String actor, Optional<Long> seen, Wait wait) {
    return states.read(running, actor, new StateRead(seen, wait.millis()));
  }

  @Override
  public Future<Void> requireReading(String actor, String operation) {
    return atLeader(actor, table -> {
      String type = ActorNames.type(actor);
      TypeModel model = actors.classes().model(type);
      if (model == null) {
        throw new Unavailable(actors.classes().missing(type));
      } else if (!model.operation(operation).reads()) {
        throw new BadArguments(type + "." + operation + " is not marked as an operation that only reads, so it was not "
            + "called: asking again would repeat its effects. Follow another operation, or mark this one with "
            + "@Operation(reads = true) or @holdfast.reads");
      }
      return Future.succeededFuture();
    }, "require_reading", actor, operation);
  }

  @Override
  public Future<StatePage> actorStates(String prefix, List<Value> where, String after, int limit) {
    return searches().unsorted(prefix, where, after, limit);
  }

  @Override
  public Future<SortedStates> searchStates(String prefix, List<Value> where, List<String> orderBy, String after,
      int limit) {
    return searches().sorted(prefix, where, orderBy, after, limit);
  }

  @Override
  public Future<StateTotals> totalStates(String prefix, List<Value> where, List<String> sum) {
    return searches().totals(prefix, where, sum);
  }

  @Override
  public Future<Value> readAs(StateReader reader, String operation, Value arguments) {
    return readsFor(reader).read(operation, arguments, this, searches());
  }

  private PermittedSearches searches() {
    return searches(prefix -> List.of(Permission.ALL));
  }

  PermittedSearches searches(Function<String, List<String>> patterns) {
    return new PermittedSearches(states, running, patterns, null);
  }

  @Override
  public Future<List<Boolean>> matchingStates(StateReader reader, String type, List<Value> where,
      List<PastValue> upgraded) {
    return readsFor(reader).matching(type, where, upgraded);
  }

  VersionedReads readsFor(StateReader reader) {
    return new VersionedReads(actors, reader);
  }

  @Override
  public Future<EntryPage> actorEntries(String actor, String name, Optional<Value> from, Optional<Value> through,
      Optional<Value> before, Optional<String> prefix, Optional<Value> after, boolean reverse, int limit) {
    return states.entries(running, actor,
        new EntryRead(name, from, through, before, prefix, after, reverse, limit, false));
  }

  @Override
  public Future<Void> mendState(String actor, long number, List<Value> changes, Optional<DictValue> state,
      Optional<Long> version, boolean delete) {
    return states.mend(running, actor, new StateMend(number, changes, state, version, delete));
  }

  @Override
  public Future<Void> mendEntry(String actor, long number, String name, Value key, List<Value> changes,
      Optional<Value> value, Optional<Long> version, boolean delete) {
    return states.mend(running, actor, new EntryMend(number, name, key, changes, value, version, delete));
  }

  @Override
  public Future<HistoryPage> actorHistory(List<String> names, long sinceMs, String after, int limit, boolean reverse,
      boolean values) {
    return history.changes(new HistoryQuery(names.stream().map(HistoryQuery::pattern).toList(), sinceMs, after, limit,
        reverse, values));
  }

  @Override
  public Future<Long> revertActor(String actor, long number, Optional<PastValue> state, List<ChangedEntries> entries) {
    return states.revert(running, actor, new StateCalls.Revert(number, state, entries));
  }

  @Override
  public Future<TurnPage> actorTurns(List<String> names, long sinceMs, String after, int limit, boolean reverse,
      boolean values) {
    return history.turns(new HistoryQuery(names.stream().map(HistoryQuery::pattern).toList(), sinceMs, after, limit,
        reverse, values));
  }

  @Override
  public Future<Long> undoActor(String actor, ActorUndo undo) {
    return states.undo(running, actor, undo);
  }

  @Override
  public Future<Void> holdActor(String actor, long timeMs) {
    return states.hold(running, actor, timeMs);
  }

  @Override
  public Future<List<Value>> convertStates(List<StoredState> given, long version) {
    return VersionedReads.converted(actors, given, version);
  }

  @Override
  public Future<FreedKeys> freeKeys(String names, Optional<String> key, String user, boolean failed,
      Optional<String> error, boolean undone, boolean dryRun, String after) {
    return states.free(running, HistoryQuery.pattern(names),
        new FreeKeys(key, user, failed, error, undone, dryRun, after));
  }

  @Override
  public Future<List<Pause>> setPaused(String name, boolean paused) {
    return new PauseService(actors, overview).setPaused(name, paused);
  }

  @Override
  public Future<Long> beginMigration(String type, Optional<Long> to) {
    return actors.migrations().begin(type, to);
  }

  @Override
  public Future<MigrationStep> migrateActor(String actor, long version, Optional<Value> after) {
    return states.migrate(running, actor, new Migrate(version, after));
  }

  @Override
  public Future<MigrationTrial> tryMigration(String actor, long version, Optional<Value> after) {
    return states.tryMigration(running, actor, new Migrate(version, after));
  }

  @Override
  public Future<ActorSchemas> actorSchemas(String type) {
    return actors.schemas().of(type);
  }

  @Override
  public Future<List<ActorDescription>> actorClasses(List<String> types) {
    return actors.catalog().describe(types);
  }

  /** @throws BadArguments if no actor can have this name */
  static String typeOfActor(String name) {
    if (ActorNames.type(name) == null) {
      throw new BadArguments("'" + HoldfastException.shortened(name) + "' is not the name of an actor; write TYPE/KEY");
    }
    return ActorNames.type(name);
  }

  private <T> Future<T> repair(String actor, Function<ActorRepair, Future<T>> task, String operation,
      Object... arguments) {
    return atLeader(actor, table -> task.apply(new ActorRepair(table)), operation, arguments);
  }

  /** Runs the task at the leader of the actor. */
  private <T> Future<T> atLeader(String actor, Function<ActorTable, Future<T>> task, String operation,
      Object... arguments) {
    String type = typeOfActor(actor);
    if (!directory.decides(actor)) {
      return alone ? Future.failedFuture(NodeLink.ELSEWHERE) : askOwner(actor, operation, arguments);
    }
    ActorTable table = actors.tableOf(actor);
    if (table == null) {
      throw new NoSuchObject("'" + HoldfastException.shortened(actor) + "' is no actor: "
          + actors.classes().missing(type));
    }
    return task.apply(table);
  }

  // ---------------------------------------------------------------- the cluster

  private ClusterControl cluster() {
    return overview.cluster().orElseThrow(() -> new BadArguments("this host has no cluster; to make it part of "
        + "one, restart it with --cluster HOST:PORT, or with the setting cluster.address"));
  }

  @Override
  public Future<ClusterStatus> clusterStatus() {
    ClusterControl cluster = cluster();
    Optional<String> owner = cluster.owner();
    if (!alone && !cluster.hasLog() && !cluster.isDivided() && owner.isPresent()) {
      return ask(owner.get(), "cluster_status");
    }
    ClusterStatus status = cluster.status();
    return overview.problemsOfClasses(cluster.leaders(status)).map(problems -> problems.isEmpty() ? status
        : new ClusterStatus(status.hosts(), status.available(), status.spare(),
            status.summary() + " " + String.join(" ", problems), status.partitioning()));
  }

  @Override
  public Future<String> clusterAdd(String host) {
    return atOwner(cluster -> cluster.add(host), "cluster_add", host);
  }

  @Override
  public Future<String> clusterRemove(String host) {
    return atOwner(cluster -> cluster.remove(host), "cluster_remove", host);
  }

  @Override
  public Future<String> clusterMove(Optional<String> host) {
    return atOwner(cluster -> cluster.move(host), "cluster_move", host);
  }

  @Override
  public Future<Integer> clusterPartitions(int count) {
    ClusterControl cluster = cluster();
    return atOwner(() -> cluster.divide(count), "cluster_partitions", count);
  }

  @Override
  public Future<List<PartitionStatus>> partitions() {
    return Future.succeededFuture(cluster().partitions());
  }

  /** Changes the cluster here, or has its owner do so once: another owner would misunderstand a repeated call. */
  private Future<String> atOwner(Function<ClusterControl, Future<String>> change, String operation, Object argument) {
    ClusterControl cluster = cluster();
    return atOwner(() -> change.apply(cluster), operation, argument);
  }

  private <T> Future<T> atOwner(Supplier<Future<T>> task, String operation, Object... arguments) {
    if (directory.decides()) {
      return task.get();
    }
    ClusterControl cluster = cluster();
    String owner = cluster.owner().orElseThrow(() -> new Unavailable(cluster.status().summary()));
    return alone ? Future.failedFuture(new Unavailable("another host is the leader now; try again"))
        : ask(owner, operation, arguments);
  }

  /** {@link Router} makes it a call of the first object. */
  @Override
  public Future<List<Value>> batch(List<BatchedCall> calls) {
    throw new IllegalStateException("a batch runs in its objects");
  }

  /** Whether a type has an operation of this name that takes a call to make later. */
  boolean plansCalls(String operation) {
    return types.planCalls(operation);
  }

  // ---------------------------------------------------------------- backups

  /** The owner has all that is stored; other hosts may lack the latest changes. */
  @Override
  public Future<Backup> backup() {
    return atOwner(backups::begin, "backup");
  }

  @Override
  public Future<byte[]> backupRead(String id, long from) {
    return atOwner(() -> backups.read(id, from), "backup_read", id, from);
  }

  @Override
  public Future<ClusterTime> clusterTime() {
    return atOwner(() -> Future.succeededFuture(backups.time(directory.nodeId())), "cluster_time");
  }

  @Override
  public Future<Void> backupReport(String archive, long everyMs, Optional<Long> ageMs, List<Long> copied,
      List<Integer> snapshots, String problem) {
    return archives.report(new BackupReports.Report(archive, everyMs, ageMs.orElse(-1L), copied, snapshots, problem));
  }

  @Override
  public Future<List<String>> backupForget(String archive) {
    return archives.forget(archive);
  }

  @Override
  public Future<Erasure> erase() {
    return eraseStatus(erasures.newId());
  }

  @Override
  public Future<Erasure> eraseStatus(String id) {
    return erasures.status(id, this::clusterStatus);
  }

  // ---------------------------------------------------------------- other nodes

  /** Has the leader of the name's partition run one of these operations. It must be harmless to run it twice. */
  @SuppressWarnings("unchecked") // the model knows the result's type
  private <T> Future<T> askOwner(String name, String operation, Object... arguments) {
    OperationModel model = MODEL.operation(operation);
    return directory.askLeader(name, call(model, operation, arguments)).map(result -> (T) model.resultObject(result));
  }

  private CallData call(OperationModel model, String operation, Object... arguments) {
    return new CallData(CallTarget.of(""), operation, model.arguments(arguments), Caller.anonymous(), deadlineMs, null,
        null);
  }

  /** Has another node run one of these operations, for itself alone. */
  @SuppressWarnings("unchecked") // the model knows the result's type
  private <T> Future<T> ask(String node, String operation, Object... arguments) {
    OperationModel model = MODEL.operation(operation);
    PromisedCall call = new PromisedCall(call(model, operation, arguments));
    directory.forward(node, call);
    return call.answer().map(result -> (T) model.resultObject(result)).recover(e -> Future.failedFuture(
        model.reads() ? HoldfastException.ofCallNotMade(e) : e)); // it does not matter whether a read ran
  }
}
