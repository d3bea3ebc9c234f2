package io.holdfast.actor.java;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.Index;
import io.holdfast.actor.TimeLimit;
import io.holdfast.actor.UnchangedFields;
import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.ClassVersion;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.code.KnownSchemas;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.FactObject;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Call;
import io.holdfast.model.ChangesTo;
import io.holdfast.model.Internal;
import io.holdfast.model.Names;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OnWorker;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.binding.schemas.CallSchemas;
import io.holdfast.model.binding.schemas.ClassRevision;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.object.Clock;
import io.holdfast.object.Failures;
import io.holdfast.object.ObjectType;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.UnchangedPaths;
import io.holdfast.schema.Warnings;
import io.holdfast.system.PerClass;
import io.holdfast.types.pool.ActorRules;
import io.vertx.core.Future;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** A class of actors in this JVM: its operations, the form of its state, and how to make an instance. Thread-safe. */
@ApiStatus.Internal
public final class JavaActorClass implements ActorClass {
  private static final ClassValue<Boolean> OVERRIDES_REFUSED = new PerClass<>(type -> type != Actor.class
      && (JavaActorClass.OVERRIDES_REFUSED.get(type.getSuperclass()) || Arrays.stream(type.getDeclaredMethods())
          .anyMatch(method -> method.getName().equals("refused")
              && List.of(method.getParameterTypes()).equals(List.of(ObjectCall.class, HoldfastException.class)))));

  public final StateModel state;
  private final ObjectType type;
  private volatile boolean madeHandler; // a factory may make a subclass
  private final Supplier<? extends Actor<?>> factory;
  private final ActorDeployment deployment;
  private final ActorRules rules;
  private final Warnings warnings = new Warnings();
  private volatile ClassSchema schema;
  private volatile boolean knowsEntries;
  private volatile boolean hasNotedEntries;

  /** @throws IllegalArgumentException if the class breaks a rule; the message says what to change */
  public JavaActorClass(Class<?> implementation, Supplier<? extends Actor<?>> factory, ActorDeployment deployment) {
    this.factory = factory;
    this.deployment = deployment;
    Class<?> declaration = TypeModel.declarationOf(implementation);
    if (declaration == null) {
      throw new IllegalArgumentException(implementation.getName() + " implements no interface marked @SharedType; "
          + "declare its operations in one");
    } else if (implementation.isAnnotationPresent(OnWorker.class)) {
      throw new IllegalArgumentException(implementation.getName() + " is marked @OnWorker, but actors run on event "
          + "loops; return the Future of vertx.executeBlocking from the operations that block");
    }
    TypeModel model = TypedProxies.model(declaration);
    if (!ActorNames.TYPE.matcher(model.name()).matches()) {
      throw new IllegalArgumentException(declaration.getName() + " is marked @SharedType(\"" + model.name() + "\"); "
          + "use up to 100 lower-case letters, digits and underscores, a letter first");
    }
    requireMarksInInterface(implementation, model);
    type = FactObject.STORED.withModel(model);
    state = StateModel.ofActor(implementation, recordOf(implementation), warnings);
    // Now, because a deployment may replace the files while the class still runs.
    Long fingerprint = deployment.isOnHost() || downgrades() ? CodeFingerprint.of(implementation) : null;
    NamedRefusals.of(implementation).requireStorable(implementation);
    TimeLimit limit = implementation.getAnnotation(TimeLimit.class);
    if (limit != null && limit.unit().toMillis(limit.value()) < 1) {
      throw new IllegalArgumentException(implementation.getName() + " has a @TimeLimit of less than a millisecond; "
          + "raise it, or remove it for no limit");
    }
    rules = new ActorRules(OVERRIDES_REFUSED.get(implementation),
        Optional.ofNullable(limit).map(given -> given.unit().toMillis(given.value())), Optional.empty(),
        Optional.empty(), Optional.ofNullable(implementation.getAnnotation(ChangesTo.class))
            .or(() -> Optional.ofNullable(declaration.getAnnotation(ChangesTo.class))).map(ChangesTo::value),
        Optional.empty(), Optional.empty(), Optional.empty(), Optional.ofNullable(fingerprint), Optional.empty());
    schema = describe(Map.of());
  }

  private ClassSchema describe(Map<String, EntryForm> entries) {
    Downgrader.requireComplete(state, entries.values());
    CallSchemas schemas = new CallSchemas();
    ClassSchema described = schemas.ofActor(type.model(), state,
        entries.values().stream().collect(Collectors.toMap(EntryForm::name, each -> each.values().type())),
        entries.values().stream().filter(each -> each.upgrade() == null).map(EntryForm::name).sorted().toList())
        .withUnchanged(unchangedSince())
        .withIndexes(Stream.of(type.model().declaration(), state.type())
            .flatMap(each -> Stream.of(each.getAnnotationsByType(Index.class))).map(each -> List.of(each.value()))
            .distinct().toList());
    VersionMarks.refuse(Stream.of(schemas.ignoredMarks(), VersionMarks.ofMethods(state.type(), type.model()),
        VersionMarks.ofState(state, type.model().declaration(), entries.values()))
        .flatMap(Collection::stream).toList());
    return described;
  }

  private Map<String, Long> unchangedSince() {
    Map<String, Long> since = new TreeMap<>();
    Stream.of(type.model().declaration(), state.type())
        .flatMap(each -> Stream.of(each.getAnnotationsByType(UnchangedFields.class)))
        .forEach(mark -> Stream.of(mark.value()).forEach(path -> since.merge(path, mark.since(), Math::max)));
    return since;
  }

  UnchangedPaths unchanged() {
    return schema.unchanged();
  }

  /** It has the entries once an instance has declared them. */
  @Override
  public Optional<ClassSchema> schema() {
    return Optional.of(schema);
  }

  /** Call this when an instance exists. */
  void noteEntries(KnownSchemas known) {
    if (!hasNotedEntries) {
      known.note(name(), schema);
      hasNotedEntries = true;
    }
  }

  /** Clients could call an operation that has the mark only in the class. */
  private static void requireMarksInInterface(Class<?> implementation, TypeModel model) {
    for (Method method : implementation.getMethods()) {
      OperationModel operation = model.find(Names.snakeCase(method.getName()));
      Internal mark = method.getAnnotation(Internal.class);
      if (mark != null && mark.value() && operation != null && !operation.isInternal()) {
        throw new IllegalArgumentException(implementation.getName() + "." + method.getName() + " is marked @Internal "
            + "in the class, where that has no effect; mark it in " + model.declaration().getName());
      }
    }
  }

  private static Class<?> recordOf(Class<?> implementation) {
    JavaType[] declared = TypeFactory.defaultInstance().constructType(implementation).findTypeParameters(Actor.class);
    if (declared.length == 0 || !declared[0].getRawClass().isRecord() || declared[0].hasGenericTypes()) {
      throw new IllegalArgumentException(implementation.getName() + " must extend Actor<State>, where State is a "
          + "record class without type parameters");
    }
    return declared[0].getRawClass();
  }

  /** @throws IllegalArgumentException if the class has no constructor without parameters */
  public static Supplier<Actor<?>> constructorOf(Class<? extends Actor<?>> type) {
    if (Modifier.isAbstract(type.getModifiers())) {
      throw new IllegalArgumentException(type.getName() + " is abstract; give a class that can be instantiated");
    }
    Constructor<? extends Actor<?>> constructor;
    try {
      constructor = type.getDeclaredConstructor();
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(type.getName() + " has no constructor without parameters; add one, or give a "
          + "factory: Actors.of(" + type.getSimpleName() + ".class, () -> new " + type.getSimpleName() + "(…))", e);
    }
    constructor.setAccessible(true);
    return () -> {
      try {
        return constructor.newInstance();
      } catch (ReflectiveOperationException e) {
        throw Failures.of(e.getCause() == null ? e : e.getCause());
      }
    };
  }

  @Override
  public ObjectType type() {
    return type;
  }

  @Override
  public ActorRules rules() {
    return rules;
  }

  @Override
  public Warnings warnings() {
    return warnings;
  }

  @Override
  public ActorCode codeFor(ActorSite actor) {
    return new JavaCode(this, actor, deployment.on(actor.clock()));
  }

  @Override
  public Future<ClassVersion> latestVersion(Consumer<Call> router, long deadlineMs) {
    return Future.succeededFuture(new ClassVersion(state.version(), downgrades(), fingerprint()));
  }

  private boolean downgrades() {
    return Downgrade.class.isAssignableFrom(state.type());
  }

  @Override
  public Long fingerprint() {
    return downgrades() ? rules.fingerprint().orElse(null) : null;
  }

  @Override
  public Future<List<ConvertedValue>> convert(ValueBatch batch, ActorClasses classes, Consumer<Call> router,
      Clock clock, boolean waits, long deadlineMs) {
    return batch.leastVersionOfClass() > state.version() ? Future.succeededFuture() : deployment.convert(() ->
        clock.nowMs() > deadlineMs ? null : new ReadConversion(this, batch, classes.schemas(), clock).all());
  }

  @Override
  public boolean handlesRefusals() {
    return rules.handlesRefusals() || madeHandler;
  }

  @Override
  public Optional<String> refusalOfVersion(long version) {
    return Optional.of(version).filter(kept -> kept > state.version()).map(state::isOlderThan);
  }

  @Override
  public Optional<ClassRevision> revision() {
    return Optional.of(state.revision());
  }

  /** Reads a stored state, through the upgrade of this instance if it is old. */
  Written read(Actor<?> actor, StateSet stored, SortedParts sorted, List<ClassSchema> known) {
    Object record = readRecord(actor, stored, sorted, known);
    return state.write(() -> record);
  }

  Object readRecord(Actor<?> actor, StateSet stored, SortedParts sorted, List<ClassSchema> known) {
    Object[] record = new Object[1];
    state.read(stored.version(), stored.state(), sorted, known, ActorAccess.upgradeOf(actor), read -> {
      unchanged().requireKept(stored.version(), stored.state(), state.version(), () -> state.partsOf(read));
      record[0] = read;
    });
    return record[0];
  }

  /** Throws what the factory throws. */
  Actor<?> newInstance() {
    Actor<?> made = ActorAccess.make(() -> Objects.requireNonNull(factory.get(),
        () -> "the factory of " + this + " has returned null"), deployment.vertx);
    if (!madeHandler && OVERRIDES_REFUSED.get(made.getClass())) {
      madeHandler = true;
    }
    if (!knowsEntries) {
      schema = describe(ActorAccess.entriesOf(made));
      knowsEntries = true;
    }
    return made;
  }

  @Override
  public String toString() {
    return state.type().getName();
  }
}
