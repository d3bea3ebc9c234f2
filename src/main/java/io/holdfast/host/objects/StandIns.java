package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.host.HostOperations.TypeInfo;
import io.holdfast.host.HostOperations.TypeOption;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.plain.MethodList;
import io.holdfast.object.Clock;
import io.holdfast.object.HostNotes;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.ObjectVerticle.ObjectServices;
import io.holdfast.object.instance.StandIn;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.types.pool.HostedClass;
import io.holdfast.types.pool.HostedClass.HostedMethod;
import io.holdfast.types.pool.HostedObject;
import io.holdfast.types.pool.MethodResult;
import io.holdfast.types.pool.OfferedCode;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The classes that attached workers offer, as types of this host, and the stand-ins of their objects. A stand-in lives
 * on the node of the pool {@code workers}, and ends with the worker that has its object. In a cluster both are in the
 * log, so the next owner has them. Thread-safe.
 */
@ApiStatus.Internal
public final class StandIns {
  /** Types are never forgotten, because their metrics are not. */
  private static final int MOST_TYPES = 1_000;
  private static final int MOST_METHODS = 1_000;
  /** Before the name of a type, it asks for the class of a worker even if the host has a type of that name. */
  private static final String OF_WORKER = "worker:";
  /** Ends the name of a class under which a program offers one instance. The object's type is the rest. */
  private static final Pattern OF_INSTANCE = Pattern.compile("@instance:[0-9a-f]{32}$");
  private static final CallTarget POOL = CallTarget.of(SharedPool.WORKERS);
  private static final TypeModel MODEL = TypeModel.of(SharedPool.class);

  /** A class of which no attached worker says anything. */
  private static final HostedClass UNKNOWN = new HostedClass("", Map.of());

  private final LocalObjects objects;
  private final Directory directory;
  private final Supplier<String> ids;
  private final Clock clock;
  private final Map<String, KnownClass> classes = new ConcurrentHashMap<>();
  private final Map<String, Future<Void>> making = new ConcurrentHashMap<>(); // by the name of the object
  private final Map<Long, Map<WorkerObject, ObjectVerticle>> standIns = new ConcurrentHashMap<>(); // by worker

  private record KnownClass(HostedClass described, ObjectType type) {
  }

  /** Where an object lives, and what it can do: the option {@link HostNotes#PLACE}. */
  record WorkerPlace(HostedObject object, HostedClass described) {
    private static final String MARK = "__reserved";

    /** In the journal, a method with a reserved name, such as drop, has a mark. */
    WorkerPlace stored() {
      return withMethods(method -> CommonNames.RESERVED.contains(method) ? method + MARK : method);
    }

    WorkerPlace restored() {
      return withMethods(method ->
          CommonNames.RESERVED.stream().filter(name -> method.equals(name + MARK)).findAny().orElse(method));
    }

    private WorkerPlace withMethods(UnaryOperator<String> rename) {
      return new WorkerPlace(new HostedObject(object.id(), object.typeid(),
          object.methods().stream().map(rename).toList()), described);
    }
  }

  /** @param ids makes unguessable ids */
  public StandIns(LocalObjects objects, Directory directory, Supplier<String> ids, Clock clock) {
    this.objects = objects;
    this.directory = directory;
    this.ids = ids;
    this.clock = clock;
  }

  // ---------------------------------------------------------------- the pool

  /** Whether the object is of no use without the workers that are attached now, as in a backup. */
  static boolean needsWorkers(Made object) {
    return object.type().equals(MODEL.name()) || HostNotes.isStandIn(object);
  }

  /** Null when it lives on another node, or nowhere. */
  private LocalObject pool() {
    LocalObject named = objects.entry(SharedPool.WORKERS);
    ObjectVerticle verticle = named == null ? null : named.verticle;
    return verticle != null && verticle.runtime().type().name().equals(MODEL.name()) ? named : null;
  }

  /** Whether their pool lives on this node, which then has the stand-ins. */
  public boolean areHere() {
    return pool() != null;
  }

  /** Gives the call to the pool of this node. @return false when it has none */
  boolean take(Call call) {
    LocalObject pool = pool();
    if (pool != null) {
      pool.made().onSuccess(verticle -> verticle.dispatch(call))
          .onFailure(e -> call.fail(HoldfastException.ofCallNotMade(e)));
    }
    return pool != null;
  }

  /** Whether the journal keeps new stand-ins. */
  private boolean last() {
    LocalObject pool = pool();
    return pool != null && pool.lasts;
  }

  /** A name for a stand-in without one. */
  public String anonymous() {
    return ObjectPlaces.anonymous(last() ? ObjectPlaces.OWNER : directory.nodeId(), ids.get());
  }

  /** Calls the pool, wherever it lives. */
  @SuppressWarnings("unchecked") // the model knows the result's type
  private <T> Future<T> ask(long deadlineMs, String operation, Value... arguments) {
    OperationModel model = MODEL.operation(operation);
    PromisedCall call = new PromisedCall(new CallData(POOL, operation, Arguments.positional(arguments),
        Caller.anonymous(), deadlineMs, null, null));
    if (!take(call)) {
      directory.call(call);
    }
    return call.answer().map(result -> (T) model.resultObject(result));
  }

  // ---------------------------------------------------------------- types

  /** What workers call the class that a type stands for. */
  public static String classOf(String type) {
    return type.startsWith(OF_WORKER) ? type.substring(OF_WORKER.length()) : type;
  }

  /** Clients choose their proxies by the type, so it must not be that of a built-in object. */
  private static String typeOf(String name) {
    return BuiltInTypes.all().stream().anyMatch(type -> type.name().equals(name)) ? OF_WORKER + name : name;
  }

  /** The classes that they offer now; none if there is no pool. */
  public Future<List<TypeInfo>> types() {
    return this.<OfferedCode>ask(Call.NO_DEADLINE, "offered").map(offered -> offered.classes().entrySet().stream()
        .filter(each -> !OF_INSTANCE.matcher(each.getKey()).find())
        .map(each -> new TypeInfo(each.getKey(), each.getValue().doc(), StandIn.options(each.getKey()).models().stream()
            .map(option -> new TypeOption(option.name(), option.expects(), false)).toList(),
            each.getValue().methods().keySet().stream().filter(name -> !MethodList.isSignature(name)).sorted()
                .toList())).toList())
        .recover(e -> e instanceof NoSuchObject || e instanceof ObjectGone ? Future.succeededFuture(List.of())
            : Future.failedFuture(e));
  }

  /** The type of an object. @param described what a worker says of the class */
  private ObjectType type(String name, List<String> all, HostedClass described) {
    Names.requireValid(name);
    if (all.size() > MOST_METHODS) {
      throw new TooLarge("an object of the class " + name + " has " + all.size() + " methods; at most " + MOST_METHODS
          + " are allowed. Expose fewer");
    }
    Map<String, HostedMethod> methods = new TreeMap<>();
    all.forEach(method -> methods.put(Names.requireValid(method),
        described.methods().getOrDefault(method, new HostedMethod("", false))));
    described.methods().forEach((method, note) -> {
      if (MethodList.isSignature(method)) {
        methods.put(method, note);
      }
    });
    HostedClass own = new HostedClass(described.doc(), methods);
    KnownClass known = classes.get(name);
    if (known == null && classes.size() >= MOST_TYPES) {
      throw new TooLarge("workers have made objects of " + MOST_TYPES + " classes on this host, the limit; restart the "
          + "host to use others");
    } else if (known == null || !known.described().equals(own)) {
      known = new KnownClass(own, type(name, own));
      classes.put(name, known);
    }
    return known.type();
  }

  private static ObjectType type(String name, HostedClass described) {
    SortedMap<String, String> reasons = new TreeMap<>();
    List<OperationModel> operations = new ArrayList<>();
    Map<String, HostedMethod> methods = new TreeMap<>(described.methods());
    WorkerObject.renamed(methods.keySet()).forEach((operation, method) -> {
      methods.put(operation, methods.remove(method));
      reasons.put(method + "()", ""); // so a proxy's drop() is refused, and does not remove the object
    });
    methods.forEach((method, its) -> {
      if (MethodList.isSignature(method)) {
        reasons.put(method, its.doc());
      } else {
        operations.add(OperationModel.passedOn(name, method, its.doc(), its.reads()));
      }
    });
    // Clients choose their proxy by the name of the type, so they take such an object for a built-in one.
    BuiltInTypes.all().stream().filter(builtIn -> builtIn.name().equals(name))
        .flatMap(builtIn -> builtIn.model().operations().stream()).filter(each -> !methods.containsKey(each.name()))
        .forEach(each -> reasons.put(each.name() + "()", "this " + name + " is a Python object in a worker, and not "
            + "the host's own type. In method_to_typeid, name a typeid that you register with a proxy type"));
    try {
      ObjectType type = ObjectType.ofStandIns(name, described.doc(), operations);
      return type.withModel(type.model().with(new MethodList(reasons)));
    } catch (IllegalArgumentException e) {
      throw new BadArguments(e.getMessage());
    }
  }

  // ---------------------------------------------------------------- objects

  /**
   * Has a worker make an object.
   *
   * @return empty if no worker offers the type
   */
  public Future<Optional<WorkerObject>> make(String type, CreateOptions options, long deadlineMs) {
    return this.<OfferedCode>ask(deadlineMs, "offered").compose(offered -> {
      String name = classOf(type);
      HostedClass described = offered.classes().getOrDefault(name, UNKNOWN);
      if (described != UNKNOWN && options.durable().orElse(false)) {
        throw new BadArguments("durability=journal is not available for type " + type + ": its objects live in a "
            + "worker, and end with it. Leave the option out");
      }
      DictValue given = StandIn.options(type).complete(options.own());
      Matcher instance = OF_INSTANCE.matcher(type);
      String shown = instance.find() ? typeOf(instance.replaceFirst("")) : type;
      return this.<Optional<HostedObject>>ask(deadlineMs, "make", Value.of(name), given.get("args"), given.get("named"))
          .map(made -> made.map(object -> object(object, shown, described, options.withCreator(given))));
    });
  }

  private WorkerObject object(HostedObject object, String type, HostedClass described, DictValue options) {
    try {
      return new WorkerObject(this, object, type(type, object.methods(), described), HostNotes.with(options,
          HostNotes.PLACE, last() ? JavaValues.toValue(new WorkerPlace(object, described).stored()) : null));
    } catch (HoldfastException refused) {
      ask(Call.NO_DEADLINE, "forget", Value.of(object.id()));
      throw refused;
    }
  }

  /** The stand-in that an owner has made, from the log. */
  ObjectVerticle restore(Made made, ObjectServices services) {
    WorkerPlace place = JavaValues.toJava(made.options().entries().get(HostNotes.PLACE), WorkerPlace.class).restored();
    ObjectType type = type(made.type(), place.object().methods(), place.described());
    return new ObjectVerticle(made.object(), made.incarnation(), type, made.options(),
        new StandIn(new WorkerObject(this, place.object(), type, made.options())), true, services);
  }

  /**
   * Lets one caller at a time have the object of a name made, so that no constructor runs in vain.
   *
   * @param look finds the object after somebody else had it made, or comes back here
   */
  public Future<Created> makeOnce(String name, long deadlineMs, Supplier<Future<Created>> make,
      Supplier<Future<Created>> look) {
    Promise<Void> over = Promise.promise();
    Future<Void> other = making.putIfAbsent(name, over.future());
    if (other != null) {
      return within(deadlineMs, name, other).compose(done -> look.get());
    }
    boolean isThere = objects.has(name); // since the caller looked
    Future<Created> made = isThere ? Future.succeededFuture() : Future.succeededFuture().compose(free -> make.get());
    return made.onComplete(done -> {
      making.remove(name, over.future());
      over.complete();
    }).compose(done -> isThere ? look.get() : Future.succeededFuture(done));
  }

  private Future<Void> within(long deadlineMs, String name, Future<Void> other) {
    if (deadlineMs == Call.NO_DEADLINE) {
      return other;
    }
    Promise<Void> first = Promise.promise();
    Clock.Timer deadline = clock.after(Math.max(1, deadlineMs - clock.nowMs()), () -> first.tryFail(new Timeout(
        "the deadline of create passed while another caller had '" + name + "' made")));
    other.onComplete(done -> {
      deadline.stop();
      first.tryComplete();
    });
    return first.future();
  }

  /** Makes the stand-in of an object, unless the name is taken here. */
  public LocalObjects.Registered standIn(String name, WorkerObject object, long ttlMs) {
    LocalObjects.Registered registered = objects.make(name, object.type(), object.options(), ttlMs,
        object.options().entries().containsKey(HostNotes.PLACE), () -> new StandIn(object), null);
    if (registered.created()) {
      registered.entry().made().onFailure(e -> {
        if (!registered.entry().lasts || !(e instanceof Unknown)) { // else the next owner may have it
          object.forget();
        }
      });
    }
    return registered;
  }

  /**
   * Gives an object that a method has returned a stand-in without a name.
   *
   * @param answer of {@code invoke}
   * @param hasProxyTypes whether the caller has Python's own proxy for a typeid such as {@code list}. Others use their
   *     proxy of the built-in type
   */
  Future<Value> share(Value answer, String parent, String method, boolean hasProxyTypes) {
    HostedObject returned = ((MethodResult<?>) MODEL.operation("invoke").resultObject(answer)).object().orElseThrow();
    String type = hasProxyTypes ? typeOf(returned.typeid()) : returned.typeid();
    WorkerObject object = object(returned, type, UNKNOWN, DictValue.of());
    object.wasReturnedBy(parent, method);
    return standIn(anonymous(), object, CreateOptions.FOR_EVER).entry().made().map(verticle -> {
      ObjectRuntime made = verticle.runtime();
      return new RefValue(made.name(), made.type().name(), made.incarnation());
    });
  }

  void forget(WorkerObject object, String id) {
    standIns.computeIfPresent(object.worker(), (worker, all) -> {
      all.remove(object);
      return all;
    });
    ask(Call.NO_DEADLINE, "forget", Value.of(id));
  }

  // ---------------------------------------------------------------- the end of a worker

  /** Lets the stand-in of that name end when the worker of its object does. */
  void endWithWorker(WorkerObject object, String name) {
    LocalObject entry = objects.entry(name);
    if (entry != null) {
      entry.made().onSuccess(standIn -> endWithWorker(object, standIn));
    }
  }

  private void endWithWorker(WorkerObject object, ObjectVerticle standIn) {
    boolean[] isFirst = {false};
    standIns.compute(object.worker(), (worker, all) -> {
      isFirst[0] = all == null;
      Map<WorkerObject, ObjectVerticle> more = all == null ? new ConcurrentHashMap<>() : all;
      more.put(object, standIn);
      if (object.isForgotten()) { // it was dropped in the meantime
        more.remove(object);
      }
      return more;
    });
    if (isFirst[0]) {
      ask(Call.NO_DEADLINE, "lost", Value.of(object.worker())).onComplete(lost -> {
        Map<WorkerObject, ObjectVerticle> all = standIns.remove(object.worker());
        boolean hasMoved = standIn.lasts() && lost.cause() instanceof Unavailable; // with the pool, to the next owner
        if (!hasMoved && !objects.isEnding()) { // otherwise the host ends the stand-ins
          all.forEach(StandIns::lose);
        }
      });
    }
  }

  /** The worker, or the pool, is gone. */
  private static void lose(WorkerObject object, ObjectVerticle standIn) {
    object.lost();
    standIn.dropBecause("was lost with its worker");
  }
}
