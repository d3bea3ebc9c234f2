package io.holdfast.host;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.actor.Self;
import io.holdfast.host.objects.Extension;
import io.holdfast.model.StateForm;
import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.model.plain.TypeArguments;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.object.ObjectDeployment;
import io.holdfast.object.SharedObject;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.KeyOptions;
import io.holdfast.object.instance.PlainObject;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.reference.InstanceReferences;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * One shared object as something that Vert.x deploys. While it is deployed, all clients find it by its name, and every
 * node with Holdfast at the address {@code holdfast.object.NAME}. Immutable.
 *
 * <pre>{@code
 * // the same lines on every node
 * vertx.deployVerticle(SharedVerticle.durable("bob", Employee.class, Employee::new));
 * vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account(key)));
 * vertx.deployVerticle(SharedVerticle.singleton("prices", PriceFeed.class, () -> new PriceFeed(vertx)));
 * // on one node
 * vertx.deployVerticle(SharedVerticle.ofPlain("sensor", new Thermometer()));
 * }</pre>
 *
 * <p>A {@link #durable} object and a {@link #singleton} are active on one node, and another takes over. They can be
 * deployed before the host, and start none. The object of {@link #ofPlain} and {@link #of} lives in the memory of its
 * node, and ends when it is undeployed. If the Vert.x instance has no {@link Host}, these two start one with the
 * default options. On a clustered Vert.x, that host waits until another one leads the cluster.
 *
 * <p>Its code has the id, config, class loader and worker pool of the deployment, and its timers end with the instance.
 * The methods of a plain class follow the threading model. A declared type never blocks, and stays on an event loop.
 */
public final class SharedVerticle implements Deployable {
  private final String name;
  private final OnOneNode deployment; // null if there is a recipe
  private final Recipe recipe;
  private final Set<Class<?>> remote; // null for a declared type
  private final JavaType typed; // null unless type arguments were given
  private final CallRules rules;

  private interface OnOneNode {
    Future<?> deploy(Host host, Context context, SharedVerticle options);
  }

  private SharedVerticle(String name, Set<Class<?>> remote, JavaType typed, CallRules rules, OnOneNode deployment) {
    this.name = name;
    this.remote = remote;
    this.typed = typed;
    this.rules = rules;
    this.deployment = deployment;
    recipe = null;
  }

  private SharedVerticle(CallRules rules, Recipe recipe) {
    name = recipe.name();
    remote = recipe.remote();
    typed = recipe.typed();
    deployment = null;
    this.rules = rules;
    this.recipe = recipe;
  }

  /**
   * An object whose fields are stored after each call, before the answer. Deploy it on every node. When its node is
   * lost, another one calls the factory, and gives the new instance the stored fields. Undeploying keeps them.
   *
   * <p>Transient fields, and dependencies such as loggers, locks and clients, come from the factory. A class that
   * implements {@code StateForm} stores that instead of its fields. By default it may have 1 MiB as JSON.
   *
   * @param type has the methods that callers can use
   * @param factory makes a new instance each time, and only on the active node. It runs where the methods run
   * @param exposed the Java names of the methods to expose; none or {@code "*"} for all public methods. The {@code
   *     close()} of an {@link AutoCloseable} and the method of an {@link #afterRestore} hook are shared only if named
   */
  public static <T> SharedVerticle durable(String name, Class<T> type, Supplier<? extends T> factory,
      String... exposed) {
    return standing(name, type, factory, true, exposed);
  }

  /**
   * A durable object for each key, with the name {@code NAME/KEY}. It exists from its first change, leaves the heap
   * when it is idle, and is in the partition of its name. Callers and tools treat it as an actor. Deploy this on every
   * node.
   *
   * <p>Its fields are stored as those of a {@link #durable} object, and it takes the same options. But a method that
   * throws changes nothing, and only calls may change it: in place of timers, it sets reminders with its {@link Self}.
   *
   * @param name up to 100 lower-case letters, digits and underscores, a letter first
   * @param factory makes a new instance for a key whenever one is needed, so it should be quick and have no effects
   * @param exposed as for {@link #durable}
   */
  public static <T> SharedVerticle perKey(String name, Class<T> type, Function<String, ? extends T> factory,
      String... exposed) {
    return new SharedVerticle(CallRules.DEFAULT,
        Recipe.perKey(name, type, factory).withExposed(with(Set.of(), exposed)));
  }

  /**
   * The same for a class that sets reminders, sends messages, starts tasks, keeps entries or deletes itself:
   * {@code perKey("seat", Seat.class, (key, self) -> new Seat(self))}.
   *
   * @param factory gets the key, and the handle for the instance that it makes
   */
  @SuppressWarnings("unchecked") // the handle is made for that class
  public static <T> SharedVerticle perKey(String name, Class<T> type, BiFunction<String, Self<T>, ? extends T> factory,
      String... exposed) {
    return new SharedVerticle(CallRules.DEFAULT, Recipe.perKey(name, type, factory,
        (key, self) -> factory.apply(key, (Self<T>) self), key -> Extension.INSTALLED.newHandle(type, key))
        .withExposed(with(Set.of(), exposed)));
  }

  /**
   * An object that starts afresh on another node when its own is lost, such as a service that holds connections. Deploy
   * it on every node. A class that implements {@code StateForm} keeps its state. An instance that loses its place is
   * closed if it is {@link AutoCloseable}. The parameters are those of {@link #durable}.
   */
  public static <T> SharedVerticle singleton(String name, Class<T> type, Supplier<? extends T> factory,
      String... exposed) {
    return standing(name, type, factory, false, exposed);
  }

  private static SharedVerticle standing(String name, Class<?> type, Supplier<?> factory, boolean storesFields,
      String[] exposed) {
    return new SharedVerticle(CallRules.DEFAULT,
        new Recipe(name, type, factory, storesFields).withExposed(with(Set.of(), exposed)));
  }

  /**
   * Returns a durable object or singleton whose methods of these Java names change nothing. Their calls write nothing
   * to the log, may run again after a failover, and need only the permission to read.
   *
   * @throws IllegalStateException for any other kind of object
   */
  public SharedVerticle reading(String... methods) {
    Recipe own = recipe().orElseThrow(() -> new IllegalStateException("reading() is for durable objects and "
        + "singletons; mark the methods @Operation(reads = true) instead"));
    return new SharedVerticle(rules, own.withReading(with(own.reading(), methods)));
  }

  /**
   * Returns a durable object that does not store these fields. Each is a dependency, or may start afresh: after a
   * restart, it has what the factory gives it. A static field that can change must be named here, too.
   *
   * @param fields the name of a field of the instance's class, or {@code Class.field} for any class in the state
   * @throws IllegalStateException for any other kind of object
   */
  public SharedVerticle without(String... fields) {
    return declaring(Declaration.WITHOUT, fields);
  }

  /**
   * Returns a durable object that stores only these fields. The other fields of their classes come from the factory,
   * as with {@link #without}. A class of which no field is named stores all its fields.
   *
   * @param fields as for {@link #without}
   * @throws IllegalArgumentException if no field is given
   * @throws IllegalStateException for any other kind of object
   */
  public SharedVerticle only(String... fields) {
    SharedVerticle declared = declaring(Declaration.ONLY, fields);
    if (fields.length == 0) {
      throw new IllegalArgumentException("only() names no field; name at least one, or deploy a singleton");
    }
    return declared;
  }

  /**
   * Returns a durable object for which these fields are state, and come back as they were stored. Name a field here
   * when Holdfast cannot tell, as for a repository that the factory was handed.
   *
   * @param fields as for {@link #without}
   * @throws IllegalStateException for any other kind of object
   */
  public SharedVerticle storing(String... fields) {
    return declaring(Declaration.STORING, fields);
  }

  /**
   * Returns a durable object whose {@code close()} sends what these fields hold. They are state, and an orderly stop
   * stores them once more after {@code close()}, so that the next instance does not send the same again.
   *
   * @param fields as for {@link #without}
   * @throws IllegalStateException for any other kind of object
   */
  public SharedVerticle flushing(String... fields) {
    return declaring(Declaration.FLUSHING, fields).storing(fields);
  }

  /**
   * Returns a durable object whose {@link #afterRestore} hook computes these fields from the others, such as a
   * transient index, or a new total that the stored state lacks. The deployment fails if it has no hook.
   *
   * @param fields as for {@link #without}
   * @throws IllegalStateException for any other kind of object
   */
  public SharedVerticle rebuilding(String... fields) {
    return declaring(Declaration.REBUILDING, fields);
  }

  /**
   * Returns a durable object whose class has given up these fields, and has not renamed them. Their stored values are
   * deleted.
   *
   * @param fields their former names, as for {@link #without}
   * @throws IllegalStateException for any other kind of object
   */
  public SharedVerticle retired(String... fields) {
    return declaring(Declaration.RETIRED, fields);
  }

  private SharedVerticle declaring(Declaration declaration, String[] fields) {
    Recipe own = recipe().filter(Recipe::hasState).orElseThrow(() -> new IllegalStateException(declaration.method()
        + "() is for durable objects, because no others store their fields; leave it out"));
    return new SharedVerticle(rules, own.withFields(own.fields().with(declaration, fields)));
  }

  /**
   * Returns a durable object or singleton that runs this hook on each new instance, when that has its stored state and
   * before its first call. Start timers there, and compute the fields that {@link #rebuilding} names:
   * {@code durable("auctions", Auctions.class, factory).afterRestore(Auctions.class, Auctions::startTimers)}.
   *
   * <p>The hook also runs for a new object, but never in {@code holdfast preflight}. It runs where the methods run, and
   * what it changes is stored. If it throws, the same happens as if the factory had thrown. Several hooks run in order.
   *
   * @param type the class of the instance, or a supertype. Otherwise the deployment fails
   * @throws IllegalStateException for any other kind of object
   */
  public <T> SharedVerticle afterRestore(Class<T> type, Consumer<? super T> hook) {
    Recipe own = recipe().orElseThrow(() -> new IllegalStateException("afterRestore() is for durable objects and "
        + "singletons; run the code before you deploy the instance"));
    return new SharedVerticle(rules, own.withHook(type, hook));
  }

  /**
   * Returns keys with the code for their {@linkplain Self#task tasks}: any object, such as a bean. At most 100 of them
   * run at once on each host. A method that returns a {@code Future} runs on an event loop, and any other on a thread
   * of its own.
   *
   * @param type an interface, or a class, whose public methods are the tasks. Waiting tasks find it by its simple name
   * @param implementation is called from many threads
   * @throws IllegalStateException unless this is a deployment of {@link #perKey}
   */
  public <T> SharedVerticle withTasks(Class<T> type, T implementation) {
    return withTasks(type, implementation, OptionalInt.empty());
  }

  /**
   * The same with another limit.
   *
   * @param atOnce from 1 to 2,000
   */
  public <T> SharedVerticle withTasks(Class<T> type, T implementation, int atOnce) {
    return withTasks(type, implementation, OptionalInt.of(atOnce));
  }

  private SharedVerticle withTasks(Class<?> type, Object implementation, OptionalInt atOnce) {
    Objects.requireNonNull(implementation, "implementation");
    return forKeys("withTasks", own -> own.with(new KeyOptions.Tasks(type, implementation, atOnce)));
  }

  /**
   * Returns keys with an index on these fields, as if their class had the annotation {@code Index}.
   *
   * @param paths one to four, such as {@code "customer", "placed"}
   * @throws IllegalStateException unless this is a deployment of {@link #perKey}
   */
  public SharedVerticle index(String... paths) {
    return forKeys("index", own -> own.withIndex(List.of(paths)));
  }

  /**
   * Returns keys that refuse calls on purpose with these exceptions, as if their class had the annotation {@code
   * Refusals}. Any other exception counts as a bug, and leaves an idempotency key free.
   *
   * @throws IllegalStateException unless this is a deployment of {@link #perKey}
   */
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only copied
  public final SharedVerticle refusals(Class<? extends Throwable>... exceptions) {
    return forKeys("refusals", own -> own.withRefusals(List.of(exceptions)));
  }

  private SharedVerticle forKeys(String option, UnaryOperator<KeyOptions> change) {
    Recipe own = recipe().filter(Recipe::isPerKey).orElseThrow(() -> new IllegalStateException(option + "() is for "
        + "perKey; deploy the class with that, or leave the option out"));
    return new SharedVerticle(rules, own.withKeyOptions(change.apply(own.keyOptions())));
  }

  /**
   * Returns an object whose methods take and return these interfaces by reference. An interface that extends {@code
   * java.rmi.Remote}, or whose methods return Futures, need not be named.
   *
   * @throws IllegalArgumentException for a class, an interface of the JDK, or one that is always a value
   * @throws IllegalStateException for an object of a declared type
   */
  public SharedVerticle remote(Class<?>... interfaces) {
    if (remote == null) {
      throw new IllegalStateException("remote() is for plain classes; let a declared type take a RefValue instead");
    }
    for (Class<?> each : interfaces) {
      if (!RemoteTypes.canBeRemote(each)) {
        throw new IllegalArgumentException(each.getName() + " cannot travel by reference; name an interface of your "
            + "own that is neither sealed, nor a collection, nor annotated for Jackson");
      }
    }
    return changed(with(remote, interfaces), typed, rules);
  }

  /**
   * Returns an object of a generic class whose methods get arguments of these types, from callers in any language:
   * {@code ofPlain("prices", cache).typeArguments(Cache.class, Integer.class, Price.class)}.
   *
   * @param generic the object's class, or a class or interface that it inherits from. Otherwise the deployment fails
   * @throws IllegalArgumentException unless there is one argument for each type parameter
   * @throws IllegalStateException for an object of a declared type
   */
  public SharedVerticle typeArguments(Class<?> generic, Type... arguments) {
    requirePlain("typeArguments");
    return changed(remote, TypeArguments.of(generic, arguments), rules);
  }

  /**
   * Returns an object whose calls are aborted when their method has run for so long, as by {@code holdfast abort}. The
   * caller gets {@code Unknown}, or for a key {@code Timeout}. The host stops waiting for the method's Future, or
   * interrupts its thread. A durable object continues with a new instance, from the stored state. Nothing can end a
   * method that blocks an event loop.
   *
   * @throws IllegalArgumentException unless the limit is between a millisecond and a year
   * @throws IllegalStateException for an object of a declared type
   */
  public SharedVerticle timeLimit(Duration limit) {
    requirePlain("timeLimit");
    if (limit.compareTo(Duration.ofMillis(1)) < 0 || limit.compareTo(ChronoUnit.YEARS.getDuration()) > 0) {
      throw new IllegalArgumentException("the time limit is " + limit + "; give one between a millisecond and a year");
    }
    return changed(remote, typed, new CallRules(limit.toMillis(), rules.isReentrant(), rules.listenerRemoval()));
  }

  /**
   * Returns an object that runs other calls while the Future of a method is pending, as a service proxy of Vert.x does.
   * Methods and their callbacks still run one at a time on the object's context, but fields may change between them.
   *
   * @throws IllegalStateException for a durable object, a singleton with a {@code StateForm}, or a declared type
   */
  public SharedVerticle reentrant() {
    requirePlain("reentrant");
    if (recipe != null && recipe.hasState()) {
      throw new IllegalStateException(CallRules.NOT_WITH_STATE);
    }
    return changed(remote, typed, new CallRules(rules.timeLimitMs(), true, rules.listenerRemoval()));
  }

  /**
   * Returns an object whose ended listeners are removed by this method, as in {@code listenerRemoval(News.class,
   * "removeListener")}. The host calls it in a turn when a listener's client has gone. Name one method for each kind of
   * listener. A class of {@code durable} or {@code perKey} that takes listeners needs this.
   *
   * @param type the class of the instance or of its children, or a supertype
   * @param method takes only the listener, and may be private. It must accept a listener that the object does not have
   * @throws IllegalArgumentException if the class has no such method
   * @throws IllegalStateException for an object of a declared type
   */
  public SharedVerticle listenerRemoval(Class<?> type, String method) {
    requirePlain("listenerRemoval");
    CallRules declared =
        new CallRules(rules.timeLimitMs(), rules.isReentrant(), rules.listenerRemoval().with(type, method));
    return recipe == null ? changed(remote, typed, declared)
        : new SharedVerticle(declared, recipe.withListenerRemoval());
  }

  private void requirePlain(String option) {
    if (remote == null) {
      throw new IllegalStateException(option + "() is for plain classes; leave it out");
    }
  }

  private SharedVerticle changed(Set<Class<?>> newRemote, JavaType newTyped, CallRules newRules) {
    return recipe == null ? new SharedVerticle(name, newRemote, newTyped, newRules, deployment)
        : new SharedVerticle(newRules, recipe.withRemote(newRemote).withTyped(newTyped));
  }

  private static <T> Set<T> with(Set<T> names, T[] more) {
    return Stream.concat(names.stream(), Stream.of(more)).collect(Collectors.toUnmodifiableSet());
  }

  /**
   * An object of a declared type, as in {@link Host#deploy}.
   *
   * @param factory makes a new object for each deployment
   */
  public static <T extends SharedObject<?>> SharedVerticle of(String name, Class<T> type, Supplier<T> factory) {
    return new SharedVerticle(name, null, null, CallRules.DEFAULT, (host, context, options) ->
        host.deploy(name, type, () -> ObjectDeployment.make(context, factory)));
  }

  /**
   * An instance of a plain class, as in {@link Host#deployPlain}. Each deployment shares this same instance. The
   * deployment fails if its class implements {@code StateForm}, unless the setting {@code inMemory} is on.
   *
   * @param exposed the Java names of the methods to expose; none or {@code "*"} for all public methods. The {@code
   *     close()} of an {@link AutoCloseable} is shared only if named
   */
  public static SharedVerticle ofPlain(String name, Object instance, String... exposed) {
    String[] methods = exposed.clone();
    return new SharedVerticle(name, Set.of(), null, CallRules.DEFAULT, (host, context, options) ->
        options.rules.isReentrant() && instance instanceof StateForm
            ? Future.failedFuture(new IllegalStateException(CallRules.NOT_WITH_STATE))
            : host.deployPlain(name, instance, methods, options.remote, options.typed, () -> ObjectDeployment.make(
                context, () -> ((PlainObject<?>) SharedObject.ofPlain(instance)).following(options.rules))));
  }

  /**
   * Whether this is a listener that a shared object has been given, and whose client has gone. Use this where such a
   * listener stays, unless you name its {@link #listenerRemoval} (docs/references.md).
   */
  public static boolean hasEnded(Object listener) {
    return InstanceReferences.hasEnded(listener);
  }

  /**
   * For {@code holdfast preflight}. Empty unless this is a durable object, a singleton, or has one for each key.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Optional<Recipe> recipe() {
    return Optional.ofNullable(recipe);
  }

  /**
   * Fails with {@code WrongType} if another object has the name. A durable object or singleton also fails on a node
   * that can never run it, and if this node calls its factory at once and that fails.
   *
   * <p>What has a state to store fails on a host without a journal, unless the setting {@code inMemory} is on. If such
   * a host starts later, its start fails.
   */
  @Override
  public Future<?> deploy(Context context) {
    if (recipe != null) {
      return RecipeDeployment.deploy(recipe, rules, (ContextInternal) context);
    }
    return Host.start(context.owner(), new HostOptions()).compose(host ->
        deployment.deploy(host, context, this).onSuccess(made -> host.parts.ofVerticles.endWithVerticles(name)));
  }

  @Override
  public Future<?> undeploy(Context context) {
    return recipe == null ? Future.succeededFuture() : RecipeDeployment.undeploy(recipe, (ContextInternal) context);
  }
}
