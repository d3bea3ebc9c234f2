package io.holdfast.actor.plain;

import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.ClassVersion;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.actor.java.ActorDeployment;
import io.holdfast.actor.java.NamedRefusals;
import io.holdfast.actor.java.TaskClass;
import io.holdfast.actor.store.FactObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.objects.PerKeyDeployment;
import io.holdfast.model.Call;
import io.holdfast.model.StateModel;
import io.holdfast.model.binding.schemas.CallSchemas;
import io.holdfast.model.binding.schemas.ClassRevision;
import io.holdfast.model.fields.FieldSchema;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.KeyedInstance;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.instance.StateLayouts;
import io.holdfast.object.loop.Loop;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Warnings;
import io.holdfast.types.pool.ActorRules;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A plain class that is deployed with {@code perKey}. The cluster remembers no schema of it. */
@ApiStatus.Internal
public final class PerKeyClass implements ActorClass {
  private static final Logger log = LoggerFactory.getLogger(PerKeyClass.class);
  /** How long the running calls get at an undeployment, and then again the instances to close. */
  private static final long FAREWELL_MS = 5_000;
  /** So many instances are watched in any case, which includes all that a developer tries. */
  private static final int FIRST_INSTANCES = 100;
  private static final int MOST_UNTOLD = 10_000;
  private static final String CHANGED_OUTSIDE_CALL = "a callback or a thread has changed its fields after their call "
      + "had ended, and that change was taken back. " + PerKeyRules.AWAIT_CHANGE;

  final PerKeyDeployment deployment;
  final Recipe recipe;
  /** The lives that have an instance, or are about to make one. */
  final Set<InstanceLife> lives = ConcurrentHashMap.newKeySet();
  final NamedRefusals refusals;
  final FullKeys fullKeys = new FullKeys();
  private final List<TaskCode> tasks;
  private final ObjectType type;
  private final ActorRules rules;
  private final ClassRevision revision;
  private final Value methodSchema;
  private final Warnings warnings = new Warnings();
  private final Map<Loop, StateLayouts> layouts = new ConcurrentHashMap<>();
  private final Set<String> untold = ConcurrentHashMap.newKeySet(); // the keys that have lost a change
  private final AtomicInteger watched = new AtomicInteger();
  private final AtomicBoolean hasToldFields = new AtomicBoolean();
  private volatile ClassSchema stateSchema; // it has the entries once an instance has declared them
  private volatile boolean changesOutsideCalls;
  private volatile boolean isUndeployed;

  /** Reads the class, which an event loop must not. @throws IllegalArgumentException if it cannot work */
  public PerKeyClass(PerKeyDeployment deployment) {
    this.deployment = deployment;
    recipe = deployment.recipe();
    PerKeyRules.check(recipe, deployment.model());
    type = FactObject.STORED.withModel(deployment.model());
    refusals = NamedRefusals.of(recipe.type()).and(recipe.keyOptions().refusals()).requireStorable(recipe.type());
    tasks = readTasks();
    long timeLimitMs = PlainMarks.rulesOf(recipe, deployment.rules()).timeLimitMs();
    rules = new ActorRules(false, Optional.of(timeLimitMs).filter(ms -> ms > 0), Optional.empty(),
        Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
        Optional.empty());
    ClassRevision ofForm = recipe.declaredForm().map(StateModel::revision).orElse(ClassRevision.NONE);
    revision = new ClassRevision(ofForm.version() + 1, ofForm.components());
    stateSchema = describeStates(ActorAccess.entriesOfHandle(recipe.triedHandle()));
    methodSchema = describeMethods();
  }

  /** Returns the {@code Self} for a new instance. */
  public static Object newHandle(Class<?> type, String key) {
    return ActorAccess.newSelf(type, key);
  }

  private List<TaskCode> readTasks() {
    ActorDeployment where = deployment.context() == null ? new ActorDeployment((Vertx) null)
        : new ActorDeployment(deployment.context());
    return TaskCode.requireDistinct(recipe.keyOptions().tasks().stream().<TaskCode>map(each ->
        new TaskClass(each.type(), each.implementation(), each.atOnce().orElse(TaskCode.AT_ONCE), where)).toList());
  }

  private Value describeMethods() {
    Value document = new CallSchemas().ofPlainMethods(deployment.model());
    return ClassSchema.isTooLarge(document) ? ClassSchema.partOf(document, List.of(), true) : document;
  }

  private ClassSchema describeStates(Map<String, EntryForm> entries) {
    CallSchemas schemas = new CallSchemas();
    DictValue described = recipe.hasForm() ? (DictValue) schemas.ofState(recipe.declaredForm()
        .<Class<?>>map(StateModel::record).orElse(Map.class))
        : FieldSchema.of(recipe.type(), recipe.fields());
    Map<Value, Value> document = new LinkedHashMap<>(schemas.withEntries(described,
        entries.values().stream().collect(Collectors.toMap(EntryForm::name, each -> each.values().type()))).entries());
    document.putAll(DictValue.of("version", revision.version(), "strict", true, "x-fields", !recipe.hasForm())
        .entries());
    return ClassSchema.parse(new DictValue(document)).withIndexes(PlainMarks.indexesOf(recipe));
  }

  @Override
  public ObjectType type() {
    return type;
  }

  @Override
  public boolean isPerKey() {
    return true;
  }

  @Override
  public ActorRules rules() {
    return rules;
  }

  @Override
  public List<TaskCode> tasks() {
    return tasks;
  }

  @Override
  public Warnings warnings() {
    return warnings;
  }

  @Override
  public Optional<ClassSchema> schema() {
    return Optional.empty();
  }

  @Override
  public Optional<ClassSchema> stateSchema() {
    return Optional.of(stateSchema);
  }

  @Override
  public Optional<Value> methodSchema() {
    return Optional.of(methodSchema);
  }

  @Override
  public void dropped(String actor) {
    fullKeys.remove(actor);
  }

  @Override
  public Stream<Stuck> findings(long nowMs) {
    return fullKeys.findings(nowMs).stream();
  }

  @Override
  public ActorCode codeFor(ActorSite actor) {
    return new PerKeyCode(this, actor);
  }

  @Override
  public Future<ClassVersion> latestVersion(Consumer<Call> router, long deadlineMs) {
    return Future.succeededFuture(new ClassVersion(revision.version(), false, null));
  }

  @Override
  public Future<List<ConvertedValue>> convert(ValueBatch batch, ActorClasses classes, Consumer<Call> router,
      Clock clock, boolean waits, long deadlineMs) {
    return Future.succeededFuture(batch.values().stream().map(each -> ConvertedValue.failed("a class that is deployed "
        + "with perKey converts no states for readers")).toList());
  }

  @Override
  public Optional<ClassRevision> revision() {
    return Optional.of(revision);
  }

  @Override
  public Future<?> undeployed() {
    isUndeployed = true;
    return atMost(lives.stream().map(InstanceLife::retireWhenIdle).toList())
        .compose(over -> atMost(lives.stream().map(InstanceLife::retireNow).toList()));
  }

  private Future<Void> atMost(List<Future<Void>> steps) {
    Promise<Void> over = Promise.promise();
    if (deployment.context() == null || steps.isEmpty()) {
      return Future.succeededFuture();
    }
    long timer = deployment.context().setTimer(FAREWELL_MS, late -> over.tryComplete());
    Future.join(steps).onComplete(done -> {
      deployment.context().owner().cancelTimer(timer);
      over.tryComplete();
    });
    return over.future();
  }

  // ---------------------------------------------------------------- for its instances; on any thread

  /** That of its stored states and entries. */
  long version() {
    return revision.version();
  }

  boolean isUndeployed() {
    return isUndeployed;
  }

  /** Each event loop has its own, so that their locks are free unless the methods run on workers. */
  StateLayouts layoutsOf(Loop loop) {
    return layouts.computeIfAbsent(loop, first -> new StateLayouts());
  }

  /** Tells the author of the class what a restored instance has shown. */
  void tellFields(KeyedInstance restored) {
    if (hasToldFields.get() || hasToldFields.getAndSet(true)) {
      return;
    }
    Map<String, EntryForm> entries = ActorAccess.entriesOfHandle(restored.handle());
    if (!stateSchema.entries().keySet().containsAll(entries.keySet())) { // the factory has refused the made-up key
      stateSchema = describeStates(entries);
    }
    if (!restored.leftOut().isEmpty()) {
      log.info("'{}/*' does not store these fields, which come from its factory: {}", name(),
          String.join(", ", restored.leftOut()));
    }
  }

  /** Whether to look for a change before each write. A class needs a dependency, or static code, to make one. */
  boolean watches(KeyedInstance instance) {
    return changesOutsideCalls || !instance.leftOut().isEmpty()
        || watched.get() < FIRST_INSTANCES && watched.incrementAndGet() <= FIRST_INSTANCES;
  }

  /** Tells the operator, and returns the error for the next call of that key. */
  Unavailable changedOutsideCall(String name) {
    changesOutsideCalls = true;
    warnings.add("'" + recipe.name() + "/*': " + CHANGED_OUTSIDE_CALL + ".");
    return new Unavailable("the call of '" + name + "' did not run: " + CHANGED_OUTSIDE_CALL);
  }

  /** The same for a key that leaves the heap, so that its next call may come much later. */
  void leftWithChange(String name) {
    changedOutsideCall(name);
    if (untold.size() < MOST_UNTOLD) {
      untold.add(name);
    }
  }

  /** Throws once after {@link #leftWithChange}. */
  void requireNoLostChange(String name) {
    if (changesOutsideCalls && untold.remove(name)) {
      throw changedOutsideCall(name);
    }
  }

  /** Leaves room for the warning of {@link #changedOutsideCall}. */
  void warn(String sentence) {
    if (warnings.list().size() < Warnings.MOST - 1) {
      warnings.add("'" + recipe.name() + "/*': " + sentence + ".");
    }
  }

  @Override
  public String toString() {
    return recipe.type().getName();
  }
}
