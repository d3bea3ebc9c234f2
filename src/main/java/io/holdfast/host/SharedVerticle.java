package io.holdfast.host;

import io.holdfast.object.ObjectDeployment;
import io.holdfast.object.SharedObject;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * One shared object as something that Vert.x deploys. While it is deployed, all clients find it by its name, and every
 * node with Holdfast at the address {@code holdfast.object.NAME}. Immutable.
 *
 * <pre>{@code
 * vertx.deployVerticle(SharedVerticle.of("hall", ThermostatObject.class, () -> new ThermostatObject(21)))
 *     .compose(id -> vertx.undeploy(id));
 * vertx.deployVerticle(SharedVerticle.ofPlain("bob", new Employee()));
 * }</pre>
 *
 * <p>The object lives in memory, and ends when it is undeployed. It uses the {@link Host} of the Vert.x instance. If
 * there is none, it starts one with the default options.
 *
 * <p>Its code has the id, config, class loader and worker pool of the deployment, and its timers end with the object.
 * The methods of a plain class follow the threading model. A declared type never blocks, and stays on an event loop.
 */
public final class SharedVerticle implements Deployable {
  private final String name;
  private final BiFunction<Host, Context, Future<?>> deployment;

  private SharedVerticle(String name, BiFunction<Host, Context, Future<?>> deployment) {
    this.name = name;
    this.deployment = deployment;
  }

  /**
   * An object of a declared type, as in {@link Host#deploy}.
   *
   * @param factory makes a new object for each deployment
   */
  public static <T extends SharedObject<?>> SharedVerticle of(String name, Class<T> type, Supplier<T> factory) {
    return new SharedVerticle(name, (host, context) ->
        host.deploy(name, type, () -> ObjectDeployment.make(context, factory)));
  }

  /**
   * An instance of a plain class, as in {@link Host#deployPlain}. Each deployment shares this same instance.
   *
   * @param exposed the Java names of the methods to expose; if none are given, all public methods
   */
  public static SharedVerticle ofPlain(String name, Object instance, String... exposed) {
    String[] methods = exposed.clone();
    return new SharedVerticle(name, (host, context) -> host.deployPlain(name, instance, methods,
        () -> ObjectDeployment.make(context, () -> SharedObject.ofPlain(instance))));
  }

  /** Fails with {@code WrongType} if another object has the name. */
  @Override
  public Future<?> deploy(Context context) {
    return Host.start(context.owner(), new HostOptions()).compose(host ->
        deployment.apply(host, context).onSuccess(made -> host.ofVerticles().endWithVerticles(name)));
  }
}
