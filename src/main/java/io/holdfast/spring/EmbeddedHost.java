package io.holdfast.spring;

import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.RecipeDeployment;
import io.holdfast.host.SharedVerticle;
import io.holdfast.server.HostVerticle;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * The host in the application's process, with the objects of its beans. The client exists before the host, and its
 * calls wait. So any bean can have it, also one that an object needs. Thread-safe.
 */
final class EmbeddedHost implements HostAccess, SmartLifecycle {
  static final String BEAN = "holdfastHost";
  /** After connection factories, which have 0. Before executors, consumers of messages and the web server. */
  private static final int PHASE = Integer.MAX_VALUE / 4;

  private final Vertx vertx;
  private final JsonObject config;
  private final ThreadingModel threading;
  private final MemoryHostPlace place;
  private final ConfigurableApplicationContext context;
  private final ConfigurableListableBeanFactory beans;
  private final Promise<Host> serving = Promise.promise();
  private final SharedObjects objects;
  private final BlockedStart blockedStart;
  private final Map<String, Deployable> undeployed = new LinkedHashMap<>(); // this and the next four: guarded by this
  private final Set<String> found = new HashSet<>();
  private final Deque<String> deployments = new ArrayDeque<>(); // the latest first
  private Future<String> host; // its deployment; null before that begins
  private RuntimeException failure;
  private volatile boolean isRunning;
  private volatile boolean hasStopped;

  EmbeddedHost(Vertx vertx, HoldfastProperties properties, boolean isVertxProvided,
      ConfigurableApplicationContext context) {
    this.vertx = vertx;
    this.context = context;
    config = properties.hostConfig(isVertxProvided);
    threading = properties.get(HoldfastProperty.THREADING_MODEL);
    place = new MemoryHostPlace(properties);
    place.settings.forEach((setting, value) -> HoldfastProperties.put(config, setting.key(), value));
    beans = context.getBeanFactory();
    objects = SharedObjects.beforeHost(vertx, serving.future());
    RecipeDeployment.useBeans(vertx, new SingletonBeans(beans, System::nanoTime)::get);
    blockedStart = BlockedStart.watch(Thread.currentThread(), this::deploy);
  }

  @Override
  public SharedObjects objects() {
    return objects;
  }

  @Override
  public Optional<String> notReady() {
    return hasStopped ? Optional.of("the host has stopped") : !serving.future().succeeded()
        ? Optional.of("the host is starting") : serving.future().result().notReady();
  }

  // ---------------------------------------------------------------- start

  /** Makes the beans of objects. They are deployed with the host, or at once if that has started. */
  void findObjects() {
    Map<String, Deployable> all = new LinkedHashMap<>();
    for (Class<? extends Deployable> type : List.of(Actors.class, SharedVerticle.class)) {
      all.putAll(beans.getBeansOfType(type, false, true));
    }
    // If the context fails, no lifecycle stops. Spring then destroys this bean before those that the objects use.
    all.keySet().forEach(name -> beans.registerDependentBean(name, BEAN));
    all.values().stream().flatMap(this::prototypesOf).forEach(name -> beans.registerDependentBean(name, BEAN));
    synchronized (this) {
      all.forEach((name, bean) -> {
        if (found.add(name)) {
          undeployed.put(name, bean);
        }
      });
      if (host != null) {
        deploy();
      }
    }
  }

  /** The factory of an object may ask for one of these, so the object uses what they inject. */
  private Stream<String> prototypesOf(Deployable bean) {
    return bean instanceof SharedVerticle object ? RecipeDeployment.classOf(object).stream()
        .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false))).filter(beans::isPrototype)
        : Stream.empty();
  }

  @Override
  public void start() {
    if (hasStopped) {
      throw new IllegalStateException("Holdfast's host has stopped with this context, and the proxies in the beans "
          + "have ended; start a new context instead");
    }
    findObjects();
    blockedStart.stopWatching();
    deploy();
    StartFailure.await(RecipeDeployment.confirm(vertx), "a shared object cannot be made");
    isRunning = true;
  }

  /** Actors, durable objects and singletons come first, so that no call misses them. The others need a host. */
  private synchronized void deploy() {
    if (failure != null) {
      throw failure;
    } else if (hasStopped) {
      return;
    }
    try {
      if (host == null) {
        deployBeans(bean -> !(bean instanceof SharedVerticle object) || object.recipe().isPresent());
        host = vertx.deployVerticle(new HostVerticle(), options().setConfig(config));
        StartFailure.await(host, "the host cannot start");
      }
      deployBeans(bean -> true);
      serving.tryComplete(Host.of(vertx).orElseThrow());
    } catch (RuntimeException e) {
      failure = e;
      serving.tryFail(new Unavailable(e.getMessage()));
      throw e;
    }
  }

  private void deployBeans(Predicate<Deployable> isDue) {
    for (String name : List.copyOf(undeployed.keySet())) {
      if (isDue.test(undeployed.get(name))) {
        Deployable bean = undeployed.remove(name);
        DeploymentOptions options = bean instanceof Actors ? options() : options().setThreadingModel(threading);
        deployments.push(StartFailure.await(vertx.deployVerticle(bean, options),
            "the bean '" + name + "' cannot be deployed"));
      }
    }
  }

  /** The threads of Vert.x may not see the application's classes, as with the restart loader of devtools. */
  private DeploymentOptions options() {
    return new DeploymentOptions().setClassLoader(beans.getBeanClassLoader());
  }

  // ---------------------------------------------------------------- stop

  @Override
  public void stop() {
    try {
      if (isRunning && context.isClosed() && beans instanceof DefaultListableBeanFactory own) {
        ClosingCallers.destroyIn(own);
      }
    } finally {
      destroy();
    }
  }

  /** The host goes first: it needs the objects' code and the client while it finishes their calls and hands over. */
  @Override
  public void destroy() {
    blockedStart.abort();
    synchronized (this) {
      if (hasStopped) {
        return;
      }
      hasStopped = true;
      isRunning = false;
      if (host != null && host.succeeded()) {
        deployments.push(host.result());
      } else if (host != null) {
        host.onSuccess(vertx::undeploy); // it still waits for its cluster
      }
      deployments.forEach(id -> StopStep.await(() -> vertx.deploymentIDs().contains(id) ? vertx.undeploy(id)
          : Future.succeededFuture()));
      StopStep.await(objects::close);
      RecipeDeployment.useBeans(vertx, isForKey -> Map.of());
      place.close();
    }
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }

  /** Spring 7 would stop the host while a cached test context is not in use. Spring 6 lacks this method. */
  public boolean isPauseable() {
    return false;
  }
}
