package io.holdfast.host.routing;

import io.holdfast.access.Decision;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.host.HostOperations.Page;
import io.holdfast.host.HostOperations.TypeInfo;
import io.holdfast.host.HostOperations.TypeOption;
import io.holdfast.host.HostOptions;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.monitor.HostOverview;
import io.holdfast.host.objects.CreateOptions;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.KnownTypes;
import io.holdfast.host.objects.LocalObject;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.Missing;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.host.objects.OnDemandNames;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.RecipeObjects;
import io.holdfast.host.objects.StandIns;
import io.holdfast.host.objects.WorkerObject;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.HostNotes;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.SharedObject;
import io.holdfast.object.UnnamedReferences;
import io.holdfast.object.instance.Recipes;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Creates, finds and lists objects. Thread-safe; atomicity is left to {@link LocalObjects} and the directory. */
@ApiStatus.Internal
public final class ObjectService {
  /** It also stands for creating an anonymous object, which a permission covers with {@code ~*}. */
  private static final String ANONYMOUS_PREFIX = "~";
  /** Classes of every Python worker whose objects run functions that callers send. */
  private static final Set<String> RUN_CODE = Set.of("Pool", "Barrier");
  private static final String ABORT = "abort_operation";
  private static final int TRIES = 5;
  /** The programs of a cluster start at different speeds. A call waits as long for a leader. */
  private static final long LEADERS_CLASS_WAIT_MS = 30_000;
  private static final long POLL_MS = 100;

  final RecipeObjects recipeObjects;
  final KnownTypes types;
  private final HostOptions settings;
  private final LocalObjects objects;
  private final OnDemandObjects extension;
  private final Directory directory;
  private final Supplier<String> ids;
  private final StandIns standIns;
  private final HostOverview overview;
  private final Listing listing;
  private final HostCall ofHost;
  private final Scheduler clock;

  /** @param ids makes unguessable ids */
  public ObjectService(HostOptions settings, KnownTypes types, LocalObjects objects, OnDemandObjects extension,
      Directory directory, Supplier<String> ids, StandIns standIns, HostOverview overview, Scheduler clock,
      RecipeObjects recipeObjects) {
    this.recipeObjects = recipeObjects;
    this.clock = clock;
    this.settings = settings;
    this.types = types;
    this.objects = objects;
    this.extension = extension;
    this.directory = directory;
    this.ids = ids;
    this.standIns = standIns;
    this.overview = overview;
    listing = new Listing(objects, extension, directory, clock);
    ofHost = HostCall.trusted(directory, false);
  }

  /** What objects of that type can do; null when the type is not known here. */
  public TypeModel model(String type) {
    ObjectType known = types.find(type);
    return known == null ? extension.classes().model(type) : known.model();
  }

  /** What the singleton or durable object of this name can do; null unless it is deployed here. */
  public TypeModel modelOfRecipe(String name) {
    Recipes.Deployed recipe = types.recipes().find(name);
    return recipe == null ? null : recipe.type.model();
  }

  boolean isSingleton(String name) {
    Recipes.Deployed recipe = types.recipes().find(name);
    return recipe != null && recipe.recipe.kind().equals("singleton");
  }

  /** As {@link #modelOfRecipe}, of an object that was found. A type of actors may have the name of another type. */
  TypeModel model(Created found) {
    TypeModel ofRecipe = modelOfRecipe(found.name());
    return found.incarnation() == CallTarget.ANY ? extension.classes().model(found.type())
        : ofRecipe != null && ofRecipe.name().equals(found.type()) ? ofRecipe : model(found.type());
  }

  // ---------------------------------------------------------------- create

  @Needs(Right.OWN_CHECK)
  Future<Created> create(HostCall asked, String type, Optional<String> name, DictValue options) {
    DictValue signed = asked.isTrusted() ? options : permitted(asked, type, name.orElse(ANONYMOUS_PREFIX), options);
    return directory.inAnyTerm(name.orElse(""), () -> createNow(asked, type, name, signed, null, classWaitEnd()))
        .onSuccess(made -> {
          if (name.isEmpty() && asked.session() != null) {
            asked.session().made(made.name());
          }
          ObjectVerticle unnamed = name.isEmpty() ? objects.running(made.name()) : null;
          if (unnamed != null) {
            unnamed.usedBy(asked.call().caller().session());
          }
        });
  }

  /** Returns the options with the user as the creator, if the user may create the object. */
  private DictValue permitted(HostCall asked, String type, String name, DictValue options) {
    if (name.isEmpty()) {
      throw asked.user().denied(ANONYMOUS_PREFIX, "create");
    }
    asked.require(name, type, "create", false);
    if (RUN_CODE.contains(StandIns.classOf(type)) && model(type) == null) {
      asked.require(Names.WORKERS, "pool", "run", false);
    }
    return HostNotes.with(options, HostNotes.CREATOR, Value.of(asked.user().name()));
  }

  /** For the host itself. If the object is made here, it runs on that loop, or with null on the next one. */
  public Future<Created> create(String type, Optional<String> name, DictValue options, EventLoop loop) {
    return directory.inAnyTerm(name.orElse(""), () -> createNow(ofHost, type, name, options, loop, classWaitEnd()));
  }

  /** As above, but fails with {@code Unavailable} at once if the leader lacks the class. */
  public Future<Created> tryCreate(String type, String name, DictValue options) {
    return directory.inAnyTerm(name, () -> createNow(ofHost, type, Optional.of(name), options, null, clock.nowMs()));
  }

  private long classWaitEnd() {
    return clock.nowMs() + LEADERS_CLASS_WAIT_MS;
  }

  private Future<Created> createNow(HostCall asked, String type, Optional<String> name, DictValue options,
      EventLoop loop, long classWaitEndMs) {
    try {
      name.ifPresent(Names::requireValid);
      ObjectType known = types.find(type);
      boolean isOwners = name.isPresent() && !directory.spreadsObjects();
      boolean isForWorker = known == null && asked.alone() && directory.spreadsObjects() && standIns.areHere();
      if (!directory.decides(name.orElse("")) && !isForWorker
          && (isOwners || settings.isCallsOnly() || known == null)) {
        return retry(TRIES, () -> createElsewhere(asked, type, name, options, known, classWaitEndMs));
      }
      boolean isFree = name.isEmpty() || !objects.has(name.get()) && directory.placeOf(name.get()).isEmpty();
      boolean isReserved = isFree && name.isPresent() && extension.reserves(name.get());
      if (isReserved && !type.equals(ActorNames.type(name.get()))) {
        throw OnDemandNames.refusalOfReserved(name.get());
      } else if (isReserved || isFree && known == null && extension.classes().model(type) != null) {
        return Future.succeededFuture(OnDemandNames.created(type, name, CreateOptions.of(type, options).own()));
      } else if (known == null || !isFree && known.lacksOptions(options)) { // only a new object needs them
        CreateOptions wanted = CreateOptions.of(type, options);
        return retry(TRIES, () -> ofOtherType(asked, type, name, wanted));
      }
      CreateOptions wanted = CreateOptions.of(type, options);
      if (isFree && name.isPresent() && settings.getJournal().durable()) {
        wanted.refuseUnchosenMemory(known);
      }
      boolean lasts = wanted.lasts(known, name.isPresent(), settings.getJournal().durable())
          || known.isReplicated() && isOwners && wanted.durable().isEmpty() && overview.cluster().isPresent();
      if (isFree && lasts) {
        UnnamedReferences.refuseIn(wanted.own());
      }
      String id = name.orElseGet(() -> ObjectPlaces.anonymous(directory.nodeId(), ids.get()));
      DictValue complete = wanted.withCreator(known.completeOptions(wanted.own()));
      Supplier<LocalObjects.Registered> maker = () -> objects.make(id, known, complete, wanted.ttlMs(), lasts,
          () -> known.createNew(complete), loop);
      return name.isEmpty() ? made(maker.get().entry())
          : retry(TRIES, () -> findOrMake(asked, id, type, wanted, maker));
    } catch (HoldfastException refused) {
      return Future.failedFuture(refused);
    }
  }

  /** The object may end while it is being looked for. */
  private static Future<Created> retry(int tries, Supplier<Future<Created>> attempt) {
    return attempt.get().recover(e -> e instanceof ObjectGone && tries > 1 ? retry(tries - 1, attempt)
        : Future.failedFuture(e));
  }

  private Future<Created> findOrMake(HostCall asked, String name, String type, CreateOptions wanted,
      Supplier<LocalObjects.Registered> maker) {
    LocalObject local = objects.entry(name);
    return local != null ? existing(asked, local, name, type, wanted)
        : claim(name, maker, at -> at.equals(directory.nodeId()) // another call of this node made it meanwhile
            ? Future.failedFuture(Missing.gone(name))
            : askPlace(asked, at, name, "create", type, Optional.of(name), wanted.given()));
  }

  /** Fails with {@code ObjectGone} also if that node has stopped meanwhile, so that its objects may be elsewhere. */
  private Future<Created> askPlace(HostCall asked, String node, String name, String operation, Object... arguments) {
    return asked.<Created>ask(node, operation, arguments).recover(e -> Future.failedFuture(
        e instanceof ObjectGone || directory.hasStopped(node) ? Missing.gone(name) : e));
  }

  /**
   * The owner of the cluster's objects makes those with a name, and has the workers. If it does not have the class, the
   * object lives in the memory of this node, unless the cluster has a log and nobody has chosen memory.
   */
  private Future<Created> createElsewhere(HostCall asked, String type, Optional<String> name, DictValue options,
      ObjectType known, long classWaitEndMs) {
    LocalObject local = name.isEmpty() ? null : objects.entry(name.get());
    if (local != null && !local.lasts) {
      return existing(asked, local, name.get(), type, CreateOptions.of(type, options));
    } else if (asked.alone()) {
      return Future.failedFuture(NodeLink.ELSEWHERE);
    }
    Future<Created> made = asked.askOwner(name.orElse(""), "create", type, name, options);
    return known == null || name.isEmpty() || settings.isCallsOnly() ? made : made.recover(e -> {
      if (!(e instanceof BadArguments refusal)) {
        return Future.failedFuture(e);
      }
      CreateOptions wanted = CreateOptions.of(type, options);
      if (!directory.spreadsObjects()) {
        wanted.refuseUnchosenMemory(known);
      }
      if (directory.spreadsObjects() || !wanted.lasts(known, true, true)) {
        return createHere(name.get(), type, options, known, e);
      }
      known.completeOptions(wanted.own()); // no leader would take wrong options
      return !type.equals(refusal.about()) ? Future.failedFuture(e)
          : awaitLeadersClass(asked, type, name, options, classWaitEndMs);
    });
  }

  private Future<Created> awaitLeadersClass(HostCall asked, String type, Optional<String> name, DictValue options,
      long endMs) {
    if (clock.nowMs() + 2 * POLL_MS > Math.min(endMs, asked.deadlineMs())) {
      return Future.failedFuture(HoldfastException.about(type, false, new Unavailable("'" + name.orElseThrow()
          + "' was not made: the leader has no class of the type '" + type + "'. Register the class on every voter, "
          + "or give the option durability=memory for an object that ends with this node")));
    }
    return clock.pause(POLL_MS).compose(paused ->
        directory.inAnyTerm(name.orElseThrow(), () -> createNow(asked, type, name, options, null, endMs)));
  }

  private Future<Created> createHere(String name, String type, DictValue options, ObjectType known, Throwable refusal) {
    CreateOptions wanted = CreateOptions.of(type, options);
    DictValue complete = wanted.withCreator(known.completeOptions(wanted.own()));
    if (wanted.durable().orElse(false)) {
      return Future.failedFuture(refusal);
    }
    return claim(name, () -> objects.make(name, known, complete, wanted.ttlMs(), false,
        () -> known.createNew(complete), null), at -> Future.failedFuture(Missing.gone(name)));
  }

  /** Makes a named object of an instance that the caller has; the name must be free. */
  public Future<Created> deploy(String name, ObjectType type, Supplier<SharedObject<?>> factory) {
    if (settings.isCallsOnly()) {
      return Future.failedFuture(new BadArguments("'" + name
          + "' cannot be deployed here, because this node owns no objects; start its host "
          + "without callsOnly(), or deploy on another node"));
    } else if (name != null && extension.reserves(name)) {
      return Future.failedFuture(OnDemandNames.refusalOfReserved(name));
    }
    return Future.succeededFuture(name).map(Names::requireValid).compose(valid -> claim(name,
        () -> keptHere(objects.make(name, type, new DictValue(Map.of()), CreateOptions.FOR_EVER, false, factory, null)),
        owner -> Future.failedFuture(new WrongType("the name '" + name + "' is taken by an object on node " + owner
            + "; drop that first, or use another name. To deploy one object on several nodes, so that another takes "
            + "over, use SharedVerticle.durable or SharedVerticle.singleton"))));
  }

  private static LocalObjects.Registered keptHere(LocalObjects.Registered made) {
    if (made.created()) {
      made.entry().keepHere();
    }
    return made;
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
  private Future<Created> ofOtherType(HostCall asked, String type, Optional<String> name, CreateOptions wanted) {
    LocalObject local = name.isEmpty() ? null : objects.entry(name.get());
    Optional<String> at = name.isEmpty() ? Optional.empty() : directory.placeOf(name.get());
    if (local != null) {
      return existing(asked, local, name.get(), type, wanted);
    } else if (at.isPresent()) {
      return askPlace(asked, at.get(), name.get(), "create", type, name, wanted.given());
    } else if (name.isPresent() && directory.layout().keyOf(name.get()) != null) {
      return Future.failedFuture(unknownType(type, "An object that lives in a worker needs a name without a {tag}"));
    } else if (!standIns.areHere()) {
      return directory.placeOf(Names.WORKERS).filter(pool -> directory.spreadsObjects())
          .map(pool -> asked.<Created>ask(pool, "create", type, name, wanted.given()))
          .orElseGet(() -> Future.failedFuture(unknownType(type)));
    }
    return name.isEmpty() ? makeByWorker(asked, type, name, wanted)
        : standIns.makeOnce(name.get(), asked.deadlineMs(), () -> makeByWorker(asked, type, name, wanted),
            () -> ofOtherType(asked, type, name, wanted));
  }

  private Future<Created> makeByWorker(HostCall asked, String type, Optional<String> name, CreateOptions wanted) {
    return standIns.make(type, wanted, asked.deadlineMs()).compose(made -> {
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
  private Future<ObjectRuntime> there(HostCall asked, LocalObject entry, String name) {
    return madeForCall(entry, asked.deadlineMs()).compose(verticle -> verticle.isThere().compose(there -> there
        ? Future.succeededFuture(verticle.runtime()) : Future.failedFuture(Missing.gone(name))));
  }

  Future<ObjectVerticle> madeForCall(LocalObject entry, long deadlineMs) {
    return entry.madeForCall(clock, deadlineMs);
  }

  /** The object that is under the name, if it is what the caller wants. */
  private Future<Created> existing(HostCall asked, LocalObject entry, String name, String type, CreateOptions wanted) {
    return there(asked, entry, name).map(object -> {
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

  @Needs(Right.OWN_CHECK)
  Future<Created> find(HostCall asked, String name) {
    Decision decision = asked.isTrusted() || asked.session() != null && asked.session().hasMade(name) ? Decision.ALLOWED
        : name.isEmpty() ? Decision.DENIED : asked.user().decide(name, "find");
    if (decision == Decision.DENIED) {
      throw asked.user().denied(name, "find");
    }
    Future<Created> found = directory.inAnyTerm(name, () -> findNow(asked, name));
    return decision == Decision.ALLOWED ? found : found.map(object -> {
      asked.require(name, object.type(), "find", true);
      return object;
    });
  }

  /** For the host itself. */
  public Future<Created> find(String name) {
    return directory.inAnyTerm(name, () -> findNow(ofHost, name));
  }

  private Future<Created> findNow(HostCall asked, String name) {
    boolean led = directory.decides(name); // before the lookup: a term that begins after it brings objects with it
    LocalObject local = objects.entry(name);
    return local == null || local.lasts && !led ? findElsewhere(asked, name, led)
        : there(asked, local, name).map(object -> described(object, false))
            .recover(e -> e instanceof ObjectGone ? findElsewhere(asked, name, led) : Future.failedFuture(e));
  }

  private Future<Created> findElsewhere(HostCall asked, String name, boolean led) {
    return objects.whenGone(name).compose(gone -> {
      if (directory.decides(name) && extension.tableOf(name) != null) {
        return Future.succeededFuture(OnDemandNames.found(name));
      }
      NoSuchObject unknownType = extension.unknownType(name);
      Optional<String> at = directory.placeOf(name);
      if (led && at.isEmpty() && (recipeObjects.makeNow(name) || recipeObjects.isExpected(name))) {
        return clock.pause(POLL_MS).compose(paused -> findNow(asked, name));
      }
      return at.isPresent() ? askPlace(asked, at.get(), name, "find", name)
          .recover(e -> e instanceof ObjectGone && directory.forgetPlace(name, at.get()) ? findNow(asked, name)
              : Future.failedFuture(e))
          : led && directory.decides(name)
              ? Future.failedFuture(unknownType == null ? directory.notFound(name) : unknownType)
          : asked.askOwner(name, "find", name);
    });
  }

  /** Drops the anonymous objects and children that have not been called since that time. */
  public void dropIdle(long sinceMs) {
    for (ObjectVerticle verticle : objects.running()) {
      if (verticle.runtime().name().startsWith(ANONYMOUS_PREFIX)) {
        verticle.dropIfIdle(sinceMs);
      }
      verticle.dropIdleChildren(sinceMs);
    }
  }

  /** For a plain object, only a permission without types counts, because this host may not know its type. */
  @Needs(Right.OWN_CHECK)
  Future<Optional<String>> abortOperation(HostCall asked, String name) {
    asked.require(name, Objects.requireNonNullElse(ActorNames.type(name), ""), ABORT, false);
    ObjectVerticle object = objects.running(name);
    if (object != null && (!object.lasts() || directory.decides(name))) {
      return object.abort();
    } else if (!directory.decides(name)) {
      return asked.askOwner(name, ABORT, name);
    }
    Optional<String> node = directory.placeOf(name).filter(place -> !place.equals(directory.nodeId()));
    if (node.isEmpty() && ActorNames.type(name) == null) {
      throw new BadArguments("'" + HoldfastException.shortened(name) + "' is not the name of an actor, nor of an "
          + "object; write TYPE/KEY for an actor");
    }
    return node.isPresent() ? asked.passTo(node.get()) : extension.abort(name);
  }

  // ---------------------------------------------------------------- list and types

  @Needs(Right.OWN_CHECK)
  Future<Page> list(HostCall asked, String prefix, String type, String after, int limit) {
    HostService.requireLimit(limit);
    Listing.Query query = new Listing.Query(prefix, type, after, limit);
    Future<Page> all = asked.alone() ? listing.here(query).map(Listing.Part::page)
        : listing.everywhere(query, asked.deadlineMs(), asked::passTo);
    return all.map(page -> new Page(page.objects().stream()
        .filter(listed -> asked.user().sees(listed.name(), listed.type())).toList(), page.next()));
  }

  @Needs(Right.NOTHING) // describes the program, not its data
  Future<List<TypeInfo>> types(HostCall asked) {
    List<TypeInfo> own = types.sorted().stream().map(type -> new TypeInfo(type.name(), type.model().doc(),
        type.options().stream().map(o -> new TypeOption(o.name(), o.expects(), o.absent() == null)).toList(),
        type.model().operations().stream().map(OperationModel::name).sorted().toList())).toList();
    List<TypeInfo> ofActors = extension.classes().models().stream().map(model -> new TypeInfo(model.name(),
        ("Actors, called by the names " + model.name() + "/KEY. " + model.doc()).strip(), List.of(),
        model.operations().stream().map(OperationModel::name).sorted().toList())).toList();
    return standIns.types().map(offered -> Stream.concat(Stream.concat(own.stream(), ofActors.stream()),
        offered.stream().filter(type -> model(type.name()) == null))
        .sorted(Comparator.comparing(TypeInfo::name)).toList());
  }

  /** {@link Router} makes it a call of the first object, and {@link AccessFilter} checks each of its calls. */
  @Needs(Right.OWN_CHECK)
  Future<List<Value>> batch(HostCall asked, List<BatchedCall> calls) {
    throw new IllegalStateException("a batch runs in its objects");
  }
}
