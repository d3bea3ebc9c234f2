package io.holdfast.actor;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.java.ActorDeployment;
import io.holdfast.actor.java.DryReader;
import io.holdfast.actor.java.JavaActorClass;
import io.holdfast.actor.java.TaskClass;
import io.holdfast.object.instance.StorageNeeds;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Classes of actors, as something that Vert.x deploys. While it is deployed, the host of that Vert.x instance runs
 * their actors. Immutable.
 *
 * <pre>{@code
 * vertx.deployVerticle(Actors.of(StockActor.class).and(CartActor.class, () -> new CartActor(prices)));
 * }</pre>
 *
 * <p>It can be deployed before the host starts, or after. In a cluster, deploy it on every host that votes: the leader
 * runs all actors. Undeploying it removes no actor. Their calls are {@code Unavailable} until a class is deployed
 * again. If two deployments have a class of the same type, the later one counts.
 *
 * <p>Their code has the id, config, class loader and worker pool of the deployment, and runs on event loops whatever
 * its threading model. Their timers end with it, as soon as the operations that still run on that loop are over.
 */
public final class Actors implements Deployable {
  private final List<Function<ActorDeployment, ActorClass>> classes; // reading one is too slow for an event loop
  private final List<Function<ActorDeployment, TaskCode>> tasks;

  private Actors(List<Function<ActorDeployment, ActorClass>> classes, List<Function<ActorDeployment, TaskCode>> tasks) {
    this.tasks = tasks;
    this.classes = classes;
  }

  /** Classes that have a constructor without parameters. */
  @SafeVarargs
  public static Actors of(Class<? extends Actor<?>>... classes) {
    Actors all = new Actors(List.of(), List.of());
    for (Class<? extends Actor<?>> one : classes) {
      all = all.and(one);
    }
    return all;
  }

  /**
   * A class whose instances a factory makes, for example to give them a database client.
   *
   * @param factory makes a new instance whenever an actor is loaded; runs on an event loop
   */
  public static <A extends Actor<?>> Actors of(Class<A> type, Supplier<A> factory) {
    return of().and(type, factory);
  }

  /** These classes, and one more. */
  public Actors and(Class<? extends Actor<?>> type) {
    return with(deployment -> new JavaActorClass(type, JavaActorClass.constructorOf(type), deployment));
  }

  /** These classes, and one more, as in {@link #of(Class, Supplier)}. */
  public <A extends Actor<?>> Actors and(Class<A> type, Supplier<A> factory) {
    Objects.requireNonNull(factory, "factory");
    return with(deployment -> new JavaActorClass(type, factory, deployment));
  }

  private Actors with(Function<ActorDeployment, ActorClass> more) {
    return new Actors(Stream.concat(classes.stream(), Stream.of(more)).toList(), tasks);
  }

  /**
   * These classes, and the code for the {@link Actor#task tasks} of an interface or a class. At most 100 of them run
   * at once on each host. A method that returns a {@code Future} runs on an event loop; any other on its own thread.
   *
   * @param implementation is called from many threads
   */
  public <T> Actors withTasks(Class<T> type, T implementation) {
    return withTasks(type, implementation, TaskCode.AT_ONCE);
  }

  /** The same with another limit. @param atOnce from 1 to 2,000 */
  public <T> Actors withTasks(Class<T> type, T implementation, int atOnce) {
    Objects.requireNonNull(implementation, "implementation");
    Function<ActorDeployment, TaskCode> more = deployment -> new TaskClass(type, implementation, atOnce, deployment);
    return new Actors(classes, Stream.concat(tasks.stream(), Stream.of(more)).toList());
  }

  /**
   * Checks the classes as a deployment does.
   *
   * @return the names of their types
   * @throws IllegalArgumentException if a class breaks a rule; the message names the method and says what to change
   */
  public List<String> types() {
    readTasks(new ActorDeployment((Vertx) null));
    return read().stream().map(ActorClass::name).toList();
  }

  /**
   * For {@code holdfast preflight}.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public DryReader dryReader(Vertx vertx, LongSupplier wallMs) {
    ActorDeployment deployment = new ActorDeployment(vertx);
    return new DryReader(read(deployment), readTasks(deployment), wallMs);
  }

  /**
   * For {@code holdfast preflight}: these classes and tasks, and those of another deployment.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Actors plus(Actors other) {
    return new Actors(Stream.concat(classes.stream(), other.classes.stream()).toList(),
        Stream.concat(tasks.stream(), other.tasks.stream()).toList());
  }

  /** For no host: their actors have no {@code vertx}. */
  List<ActorClass> read() {
    return read(new ActorDeployment((Vertx) null));
  }

  List<ActorClass> read(ActorDeployment deployment) {
    Map<String, ActorClass> byType = new LinkedHashMap<>();
    for (Function<ActorDeployment, ActorClass> each : classes) {
      ActorClass read = each.apply(deployment);
      ActorClass other = byType.put(read.name(), read);
      if (other != null) {
        throw new IllegalArgumentException(other + " and " + read + " are both of the type '" + read.name()
            + "'; deploy one, or give their interfaces different names in @SharedType");
      }
    }
    return List.copyOf(byType.values());
  }

  List<TaskCode> readTasks(ActorDeployment deployment) {
    return TaskCode.requireDistinct(tasks.stream().map(each -> each.apply(deployment)).toList());
  }

  /**
   * Fails as {@link #types} does. Also fails on a host without a journal, unless the setting {@code inMemory} is on.
   * If such a host starts later, its start fails.
   */
  @Override
  public Future<?> deploy(Context context) {
    ActorDeployment deployment = new ActorDeployment((ContextInternal) context);
    return context.executeBlocking(() -> Map.entry(read(deployment), readTasks(deployment)), false)
        .map(read -> {
          read.getKey().forEach(type -> StorageNeeds.of(context.owner()).add(context, type.name()));
          ActorClasses.of(context.owner()).add(context, read.getKey(), read.getValue());
          return null;
        });
  }

  @Override
  public Future<?> undeploy(Context context) {
    StorageNeeds.of(context.owner()).remove(context);
    return ActorClasses.of(context.owner()).remove(context);
  }
}
