package io.holdfast.actor;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.java.JavaActorClass;
import io.holdfast.actor.java.KitReader;
import io.holdfast.actor.java.TaskClass;
import io.holdfast.actor.preflight.Findings;
import io.holdfast.actor.preflight.Preflight;
import io.holdfast.actor.preflight.Review;
import io.holdfast.actor.run.ActorRepair;
import io.holdfast.actor.state.ActorMigration;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.Migrate;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorDisk;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.binding.schemas.ReadersClasses;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.object.Failures;
import io.holdfast.object.loop.ManualLoop;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.MigrationStep;
import io.holdfast.overview.MigrationTrial;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Tests actors without Vert.x and without a host, with the same code that runs them there. When a call returns, it has
 * run and its messages are delivered. Time passes only by {@link #advance}.
 *
 * <pre>{@code
 * ActorKit<Cart> kit = ActorKit.of(CartActor.class, "42");
 * kit.actor().add("tea", 2);
 * assertEquals(List.of(ObjectCall.of("stock/tea", "reserve", "42", 2)), kit.sent());
 * kit.restart().advance(Duration.ofMinutes(30));
 * assertTrue(kit.isDeleted());
 * }</pre>
 *
 * <p>Objects that the kit does not have take every message, and give no result. {@link #stub} changes that.
 *
 * <p>An actor's {@code vertx.executeBlocking} runs its code at once. Timers and clients are those of a real Vert.x, and
 * take real time: await the {@code Future} of a call that uses them.
 *
 * @param <T> the interface of the actor that is tested
 */
public final class ActorKit<T> {
  private final Class<T> declaration;
  private final String key;
  private final String name;
  private final KitTable kit = new KitTable(false);
  private final ManualLoop loop = kit.loop;
  private final ActorClasses classes = kit.classes;
  private final KitReader reader;

  private ActorKit(Actors actors, Class<T> declaration, String key) {
    this.declaration = declaration;
    this.key = key;
    name = ActorNames.of(declaration, key);
    reader = new KitReader(classes, ActorNames.type(name), key, loop::wallMs);
    classes.add(this, actors.read(kit.deployment), actors.readTasks(kit.deployment));
    start(new ReplayedActors(ActorDisk.NONE));
  }

  /**
   * A kit for the actor with this key, of a class that has a constructor without parameters.
   *
   * @throws IllegalArgumentException if a deployment would refuse the class
   */
  @SuppressWarnings("unchecked") // checked here; T is the interface that the class implements
  public static <T> ActorKit<T> of(Class<? extends T> type, String key) {
    if (!Actor.class.isAssignableFrom(type)) {
      throw new IllegalArgumentException(type.getName() + " does not extend Actor; give the class of the actor");
    }
    Actors actors = Actors.of((Class<? extends Actor<?>>) type);
    return of(actors, (Class<T>) actors.read().get(0).type().model().declaration(), key);
  }

  /**
   * A kit with several classes, or with a factory. Their actors send each other messages as on a host.
   *
   * @param declaration the interface of the actor that is tested
   */
  public static <T> ActorKit<T> of(Actors actors, Class<T> declaration, String key) {
    return new ActorKit<>(actors, declaration, key);
  }

  private void start(ReplayedActors stored) {
    reader.started();
    kit.start(stored);
  }

  // ---------------------------------------------------------------- what happens

  /** A proxy for the actor. Arguments and results are converted as on a host. */
  public T actor() {
    return actor(declaration, key);
  }

  /** A proxy for any actor of the kit's classes. */
  public <O> O actor(Class<O> type, String otherKey) {
    return proxy(type, otherKey, null);
  }

  /**
   * A proxy for the actor whose calls have this idempotency key. The actor keeps the first answer for 24 hours of the
   * kit's time.
   */
  public T idempotent(String idempotencyKey) {
    return proxy(declaration, key, new IdempotencyKey(idempotencyKey));
  }

  private <O> O proxy(Class<O> type, String otherKey, IdempotencyKey idempotencyKey) {
    String target = ActorNames.of(type, otherKey);
    return type.cast(TypedProxies.of(TypedProxies.model(type), (operation, arguments) -> {
      if (!kit.table.covers(target)) {
        throw new IllegalArgumentException("this kit has no class for '" + target + "'; make it with "
            + "ActorKit.of(Actors.of(…), …)");
      }
      PromisedCall call = new PromisedCall(new CallData(CallTarget.of(target), operation.name(), arguments,
          Caller.anonymous(), Call.NO_DEADLINE, null, null).withIdempotencyKey(idempotencyKey));
      kit.table.call(call);
      return call.answer();
    }));
  }

  /**
   * Plays the object of this name, for messages, requests and questions.
   *
   * @param answer returns the result of a call. If it throws, the call is refused; {@code Unavailable} lets a message
   *     wait, to be tried again as time passes
   */
  public ActorKit<T> stub(String object, Function<ObjectCall, ?> answer) {
    kit.host.stub(object, answer);
    return this;
  }

  /**
   * Plays the tasks of an interface, in place of the code that {@link Actors#withTasks} has given. Blocking methods run
   * at once. A {@code Future} that never completes meets its time limit as time passes. Without code, tasks wait.
   */
  public <I> ActorKit<T> stub(Class<I> tasks, I implementation) {
    TaskClass code = new TaskClass(tasks, Objects.requireNonNull(implementation), TaskCode.AT_ONCE, kit.deployment);
    classes.add(tasks, List.of(), List.of(code));
    return this;
  }

  /** Gives the actors the event bus, timers and clients of this instance, in place of one that all kits share. */
  public ActorKit<T> use(Vertx own) {
    kit.vertx.ofTest = own;
    return this;
  }

  /** Lets time pass. Each reminder comes at its own time, and idle actors are unloaded. */
  public ActorKit<T> advance(Duration time) {
    loop.advance(time);
    return this;
  }

  /** Does what a restart of the host does: all that was not stored is forgotten. Proxies go on to work. */
  public ActorKit<T> restart() {
    start(kit.stop());
    return this;
  }

  /** Restarts with other classes, for example with their next versions. */
  public ActorKit<T> restart(Actors next) {
    List<ActorClass> read = next.read(kit.deployment);
    List<TaskCode> tasks = next.readTasks(kit.deployment);
    ReplayedActors stored = kit.stop();
    read.stream().filter(code -> !(classes.find(code.name()) instanceof JavaActorClass before
        && before.state.type() == ((JavaActorClass) code).state.type()))
        .forEach(code -> classes.storeVersion(code.name(), 0));
    classes.add(this, read, tasks);
    start(stored);
    return this;
  }

  /**
   * Says what these classes would do to the kit's states, entries and waiting calls, as {@code holdfast preflight}
   * does. It changes nothing, and leaves out what running callers would meet.
   *
   * @param accepted the warnings and cautions that are meant, as for {@code --accept}
   */
  public PreflightReport preflight(Actors next, String... accepted) {
    Findings found = new Findings(List.of(accepted));
    new Preflight(kit.data(), next.dryReader(kit.vertx(), loop::wallMs), Optional.empty(), found,
        checked -> { }).run();
    return new PreflightReport(found.problems(), found.warnings(), found.lines());
  }

  /**
   * Stores all states and entries of the actor's type anew, as {@code holdfast migrate} does.
   *
   * @throws io.holdfast.error.HoldfastException for the first actor that cannot be converted
   */
  public ActorKit<T> migrate() {
    return migrateTo(classes.versionOf(ActorNames.type(name)));
  }

  /**
   * Does what {@code holdfast migrate --to} does: the type stores this version, through its {@link Downgrade}, until
   * the kit {@link #restart(Actors) restarts} with another class. Throws as {@link #migrate()} does.
   */
  public ActorKit<T> migrateTo(long version) {
    String type = ActorNames.type(name);
    if (classes.find(type) == null) {
      throw new NoSuchObject("there is nothing to migrate: " + classes.missing(type));
    } else if (version < 1) {
      throw new BadArguments("versions start at 1; call migrate() for the version of the class");
    }
    long stored = ActorMigration.versionToStore(type, version,
        List.of(classes.find(type).latestVersion(kit.table::call, Call.NO_DEADLINE).result()));
    List<String> actors = kit.data().actorsOf(type);
    if (stored > 0) {
      inSteps(actors, StateCalls.TRY_MIGRATION, version, MigrationTrial.class, trial -> {
        trial.reviews().forEach(each -> JavaValues.toJava(each, Review.class).requireSteady());
        return trial.next();
      });
    }
    classes.storeVersion(type, stored);
    inSteps(actors, StateCalls.MIGRATE, version, MigrationStep.class, MigrationStep::next);
    return this;
  }

  private <S> void inSteps(List<String> actors, String operation, long version, Class<S> step,
      Function<S, Optional<Value>> next) {
    for (String actor : actors) {
      Optional<Value> after = Optional.empty();
      do {
        after = next.apply(kit.data().call(actor, operation, new Migrate(version, after), step));
      } while (after.isPresent());
    }
  }

  /** Sends the {@link #failed} message again, or tries it now if it waits, as {@code holdfast failed --retry} does. */
  public ActorKit<T> retry(FailedMessage message) {
    return done(new ActorRepair(kit.table).retry(message.actor(), message.id()));
  }

  /** Removes the {@link #failed} message, as {@code holdfast failed --discard} does. */
  public ActorKit<T> discard(FailedMessage message) {
    return done(new ActorRepair(kit.table).discard(message.actor(), message.id(), false));
  }

  /** Ends the operation that the actor has run for a second or more, as {@code holdfast abort} does. */
  public ActorKit<T> abort() {
    return done(new ActorRepair(kit.table).abort(name));
  }

  private ActorKit<T> done(Future<?> repair) {
    if (repair.failed()) {
      throw Failures.of(repair.cause());
    }
    return this;
  }

  /** As {@link ManualLoop#moveWall}. */
  ActorKit<T> moveClock(Duration by) {
    loop.moveWall(by);
    return this;
  }

  // ---------------------------------------------------------------- what has happened

  /** The time on the kit's clock. It begins at midnight, UTC, on 1 January 2025. */
  public Instant now() {
    return Instant.ofEpochMilli(loop.wallMs());
  }

  /** The messages and requests of all actors that have left so far, each once, the earliest first. */
  public List<ObjectCall> sent() {
    return kit.host.sent();
  }

  /**
   * The state of the actor; empty if it has none. Reading it stores nothing.
   *
   * @param record that of the running class, to see what an operation sees after the upgrade. Any other record shows
   *     what is stored. So does one that both versions share, after {@link #migrateTo} or if the upgrade throws
   */
  public <S extends Record> Optional<S> state(Class<S> record) {
    return Optional.ofNullable(data().state()).map(stored -> reader.state(stored, data().sorted(), record));
  }

  /** Searches the states of all actors of the tested actor's type. */
  public <S> KitSearch<S> states(Class<S> record) {
    return states(reader.declarationFor(record, declaration), record);
  }

  /** Searches the states of all actors that have this interface. */
  public <S> KitSearch<S> states(Class<?> type, Class<S> record) {
    return new KitSearch<>(kit::data, loop,
        new ReadersClasses(ActorNames.type(ActorNames.of(type, "")), type, record, null), record, List.of(), List.of());
  }

  /** The entries of this name, in the order of their keys. Their values are read as {@link #state} says. */
  public <K, V> Map<K, V> entries(String entries, Class<K> keys, Class<V> values) {
    Map<K, V> all = new LinkedHashMap<>();
    kit.entries(name, entries)
        .forEach(entry -> all.put(JavaValues.toJava(entry.key(), keys), reader.entry(entries, entry, values)));
    return all;
  }

  /** When the reminders of the actor come next, by their names. */
  public Map<String, Instant> reminders() {
    Map<String, Instant> times = new TreeMap<>();
    data().reminders().forEach((reminder, set) -> times.put(reminder, Instant.ofEpochMilli(set.atMs())));
    return times;
  }

  /** Whether the actor has neither a state nor a reminder: it has deleted itself, or has never stored anything. */
  public boolean isDeleted() {
    return data().state() == null && data().reminders().isEmpty();
  }

  /** What {@code holdfast top} would show of the actor's type: messages that wait, and those that have failed. */
  public ActorUse use() {
    return kit.table.use().stream().filter(use -> use.type().equals(ActorNames.type(name))).findAny().orElseThrow();
  }

  /** The warnings that {@code holdfast top} would show for the kit's classes, each once. */
  public List<String> warnings() {
    return kit.table.use().stream().flatMap(use -> use.warnings().stream()).toList();
  }

  /** What {@code holdfast failed} would list: the messages and reminders of all actors that have failed, or wait. */
  public List<FailedMessage> failed() {
    return kit.failed();
  }

  private ActorData data() {
    return kit.table.dataOf(name).result();
  }
}
