package io.holdfast.actor.code;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.objects.OnDemandTypes;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.schemas.ClassRevision;
import io.holdfast.object.ObjectType;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The classes of actors that are deployed on a Vert.x instance. The deployments and the host meet here, so either may
 * come first. Thread-safe.
 */
@ApiStatus.Internal
public final class ActorClasses implements OnDemandTypes, Shareable {
  private static final String SHARED_MAP = "io.holdfast.actors";

  private final Map<Object, List<ActorClass>> deployments = new LinkedHashMap<>(); // guarded by this
  private final Map<Object, List<TaskCode>> deployedTasks = new LinkedHashMap<>(); // guarded by this
  private Map<Value, ActorClass> ofWorkers = Map.of(); // by type; guarded by this
  private DictValue offers = DictValue.of(); // of which those were made; guarded by this
  private List<TaskCode> offeredTasks = List.of(); // of those classes; guarded by this
  private volatile Map<String, ActorClass> byType = Map.of();
  private volatile Map<String, TaskCode> tasks = Map.of(); // by name
  private final Map<ActorClass, ObjectType> types = new ConcurrentHashMap<>();
  private final KnownSchemas schemas = new KnownSchemas();
  private final Map<String, Long> storedVersions = new ConcurrentHashMap<>();
  private volatile Supplier<Future<?>> latestVersions = Future::succeededFuture;
  private volatile Function<ActorClass, Future<?>> admission = code -> Future.succeededFuture();
  private volatile BiConsumer<Set<String>, Runnable> removal = (leaving, step) -> step.run();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  public ActorClasses() {
  }

  public static ActorClasses of(Vertx vertx) {
    return vertx.sharedData().<String, ActorClasses>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new ActorClasses());
  }

  public synchronized void add(Object deployment, List<ActorClass> classes, List<TaskCode> ofTasks) {
    deployments.put(deployment, classes);
    Optional.ofNullable(deployedTasks.put(deployment, ofTasks)).ifPresent(gone -> gone.forEach(TaskCode::replaced));
    changed();
  }

  /** A running call may still call other actors of its class, so the class stays until such calls have ended. */
  public Future<?> remove(Object deployment) {
    Set<String> leaving = typesOnlyOf(deployment);
    if (leaving.isEmpty()) {
      return removeNow(deployment);
    }
    Promise<Void> removed = Promise.promise();
    removal.accept(leaving, () -> removeNow(deployment).<Void>mapEmpty().onComplete(removed));
    return removed.future();
  }

  /** See {@code OnDemandObjects.beforeUndeployment}. */
  public void removeWith(BiConsumer<Set<String>, Runnable> ofHost) {
    removal = ofHost;
  }

  private synchronized Set<String> typesOnlyOf(Object deployment) {
    Set<String> own = deployments.getOrDefault(deployment, List.of()).stream().map(ActorClass::name)
        .collect(Collectors.toCollection(HashSet::new));
    deployments.forEach((other, classes) -> classes.stream().filter(one -> !other.equals(deployment))
        .forEach(one -> own.remove(one.name())));
    return own;
  }

  private synchronized Future<?> removeNow(Object deployment) {
    List<ActorClass> removed = Objects.requireNonNullElse(deployments.remove(deployment), List.of());
    Optional.ofNullable(deployedTasks.remove(deployment)).ifPresent(gone -> gone.forEach(TaskCode::replaced));
    changed();
    return Future.join(removed.stream().<Future<?>>map(ActorClass::undeployed).toList());
  }

  /**
   * Replaces the classes whose code is in workers. A deployed class comes before one of these.
   *
   * @param reader makes a class of an entry of the types
   * @param ignored hears of an entry that is none, and why
   */
  public synchronized void offered(DictValue types, int most, BiFunction<Value, Value, ActorClass> reader,
      BiConsumer<Value, String> ignored) {
    Map<Value, ActorClass> now = new HashMap<>();
    types.entries().entrySet().stream().limit(most).forEach(each -> {
      try {
        now.put(each.getKey(), classOf(each.getKey(), each.getValue(), reader));
      } catch (RuntimeException e) {
        ignored.accept(each.getKey(), e.getMessage());
      }
    });
    ofWorkers = now;
    offers = types;
    changed();
  }

  /** Keeps the class of an offer that has not changed: another instance would have all its actors loaded anew. */
  private ActorClass classOf(Value type, Value offer, BiFunction<Value, Value, ActorClass> reader) {
    ActorClass known = ofWorkers.get(type);
    Value before = known == null ? null : offers.entries().get(type);
    if (offer == before) {
      return known;
    }
    ActorClass made = reader.apply(type, offer);
    // Equal dicts may differ in their order, which counts for parameters.
    return offer.equals(before) && made.schema().equals(known.schema()) ? known : made;
  }

  /** Returns these new offers as they are to be stored; see {@code ActorRules.keepRatesIn}. */
  public synchronized DictValue withKnownRates(DictValue types) {
    Map<Value, Value> all = new LinkedHashMap<>(types.entries());
    all.replaceAll((type, offer) -> ofWorkers.containsKey(type) ? ofWorkers.get(type).rules().keepRatesIn(offer)
        : offer);
    return new DictValue(all);
  }

  /** How many types of workers there would be with these. */
  public synchronized long countWith(DictValue types) {
    return Stream.concat(ofWorkers.keySet().stream(), types.entries().keySet().stream()).distinct().count();
  }

  /** Whether callers cannot use this operation of a type. */
  public boolean lacks(String type, String operation) {
    TypeModel model = model(type);
    return model == null || model.find(operation) == null || operation.equals(Refusal.NOTICE);
  }

  private void changed() {
    Map<String, ActorClass> now = new HashMap<>();
    ofWorkers.values().forEach(one -> now.put(one.name(), one));
    deployments.values().forEach(classes -> classes.forEach(one -> now.put(one.name(), one)));
    now.forEach((name, one) -> one.schema().filter(its -> !its.isOutline()).ifPresent(its -> schemas.note(name, its)));
    now.forEach((name, one) -> one.stateSchema().filter(ClassSchema::isOfFields)
        .ifPresent(its -> schemas.note(name, ClassSchema.OF_FIELDS)));
    byType = now;
    types.clear();
    Map<String, TaskCode> code = new HashMap<>();
    ofWorkers.values().forEach(type -> type.tasks().forEach(made -> {
      TaskCode known = tasks.get(made.name); // it knows which attempts run
      code.put(made.name, known != null && known.atOnce == made.atOnce ? known : made);
    }));
    List<TaskCode> before = offeredTasks;
    offeredTasks = List.copyOf(code.values());
    deployedTasks.values().forEach(all -> all.forEach(one -> code.put(one.name, one)));
    code.forEach((name, one) -> one.schema().ifPresent(its -> schemas.note(name, its)));
    tasks = code;
    before.stream().filter(one -> code.get(one.name) != one).forEach(TaskCode::replaced);
    listeners.forEach(Runnable::run);
  }

  @Override
  public synchronized Runnable whenChanged(Runnable listener) {
    listeners.add(listener);
    listener.run();
    return () -> listeners.remove(listener);
  }

  /** As {@link #whenChanged}, with the schemas of the states by their types. */
  public Runnable whenSchemasChange(Consumer<Map<String, ClassSchema>> listener) {
    return whenChanged(() -> {
      Map<String, ClassSchema> running = new TreeMap<>();
      byType.forEach((type, code) -> code.stateSchema().ifPresent(its -> running.put(type, its)));
      listener.accept(running);
    });
  }

  public KnownSchemas schemas() {
    return schemas;
  }

  @Override
  public List<ClassSchema> schemasOf(String type) {
    return schemas.of(type);
  }

  @Override
  public void warn(String type, String sentence) {
    Optional.ofNullable(find(type)).ifPresent(its -> its.warnings().add(sentence));
  }

  /** The schema of the class of this type, or of the tasks of this name. */
  @Override
  public Optional<ClassSchema> runningSchema(String name) {
    return Optional.ofNullable(find(name)).flatMap(ActorClass::schema)
        .or(() -> Optional.ofNullable(tasks(name)).flatMap(TaskCode::schema));
  }

  /** The schema that has the indexes of this type. */
  public Optional<ClassSchema> stateSchema(String type) {
    return Optional.ofNullable(find(type)).flatMap(ActorClass::stateSchema);
  }

  public Stream<Stuck> findings(long nowMs) {
    return byType.values().stream().flatMap(each -> each.findings(nowMs));
  }

  /** The state version of the class of this type; 0 if it is not known. */
  public long versionOf(String type) {
    return Optional.ofNullable(find(type)).flatMap(ActorClass::schema).map(ClassSchema::version).orElse(0L);
  }

  @Override
  public long storedVersion(String type) {
    return storedVersions.getOrDefault(type, 0L);
  }

  /**
   * Completes, on any thread, when {@link #storedVersion} holds for this class. A rollback that it finds at its start
   * may belong to code that has stopped.
   */
  public Future<?> admitted(ActorClass code) {
    Future<?> known = versionKnown(code.name());
    return !known.succeeded() ? known.compose(now -> admitted(code))
        : storedVersion(code.name()) == 0 ? known : admission.apply(code);
  }

  /** Completes, on any thread, when this host cannot have missed the beginning of a rollback of the type. */
  public Future<?> versionKnown(String type) {
    return versionOf(type) > 1 ? latestVersions.get() : Future.succeededFuture();
  }

  public void admitWith(Supplier<Future<?>> versions, Function<ActorClass, Future<?>> ofHost) {
    latestVersions = versions;
    admission = ofHost;
  }

  public void storeVersion(String type, long version) {
    storedVersions.put(type, version);
  }

  /** The operations of a class, also under the names that calls have after a rollback. */
  public ObjectType typeOf(ActorClass code) {
    return types.computeIfAbsent(code, its -> its.type().withModel(its.type().model()
        .among(() -> schemas.of(its.name()))));
  }

  /** Null if no class of the type is deployed. */
  public ActorClass find(String type) {
    return byType.get(type);
  }

  /**
   * The deployment of {@code perKey} that has this class; null for none.
   *
   * @throws BadArguments if several have it
   */
  public ActorClass perKeyOf(Class<?> plain) {
    ActorClass found = null;
    for (ActorClass each : byType.values()) {
      if (each.isPerKey() && each.type().model().declaration() == plain) {
        if (found != null) {
          throw new BadArguments(plain.getName() + " is deployed as both '" + found.name() + "' and '" + each.name()
              + "'; name the target by an interface that is marked @SharedType");
        }
        found = each;
      }
    }
    return found;
  }

  /** Null if this host has no code for the tasks of this name. */
  public TaskCode tasks(String name) {
    TaskCode own = tasks.get(name);
    int dot = name.indexOf('.');
    if (own != null || dot < 0) {
      return own;
    }
    String type = name.substring(0, dot);
    return formerNamesOfTask(type, name.substring(dot + 1)).stream().map(function -> tasks.get(type + "." + function))
        .filter(Objects::nonNull).findFirst().orElse(null);
  }

  public List<String> namesOfTasks() {
    return List.copyOf(tasks.keySet());
  }

  /** After a rollback, the tasks of workers may wait under the name that a later version has given their function. */
  public List<String> formerNamesOfTask(String type, String function) {
    return schemas.of(type).stream().map(version -> version.tasks().get(function)).filter(Objects::nonNull)
        .flatMap(later -> later.formerly().stream()).distinct().toList();
  }

  public static String missingTasks(String name) {
    return "this host has no code for the tasks '" + HoldfastException.shortened(name) + "'; deploy it on every host, "
        + "with 'serve --tasks' or withTasks, or start a worker that has it";
  }

  public List<String> problemsOfTasks() {
    return tasks.values().stream().map(TaskCode::problem).filter(Objects::nonNull).toList();
  }

  @Override
  public TypeModel model(String type) {
    ActorClass found = find(type);
    return found == null ? null : found.type().model();
  }

  @Override
  public boolean isPerKey(String type) {
    ActorClass found = find(type);
    return found != null && found.isPerKey();
  }

  @Override
  public List<TypeModel> models() {
    return byType.values().stream().map(one -> one.type().model()).sorted(Comparator.comparing(TypeModel::name))
        .toList();
  }

  @Override
  public Map<String, ClassRevision> deployed() {
    return byType.values().stream().filter(one -> one.revision().isPresent())
        .collect(Collectors.toMap(ActorClass::name, one -> one.revision().orElseThrow()));
  }

  /** Says that no class of this type is deployed, which are, and what to do. */
  public String missing(String type) {
    List<ClassSchema> earlier = schemas.of(type);
    if (!earlier.isEmpty() && earlier.get(earlier.size() - 1).isOfFields()) {
      return "this host has no class for the keys of '" + type + "'; deploy it on every host, with "
          + "SharedVerticle.perKey";
    }
    List<String> known = models().stream().map(TypeModel::name).toList();
    return "this host has no actors of the type '" + HoldfastException.shortened(type) + "'"
        + (known.isEmpty() ? ", nor of any other" : ", but " + String.join(", ", known))
        + "; deploy the class on every host, with SharedVerticle.perKey, Actors.of or 'serve --actors', or start a "
        + "worker that has it";
  }
}
