package io.holdfast.server;

import io.holdfast.actor.Actors;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.ApplicationVerticles;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.Platform;
import io.holdfast.host.VertxHost;
import io.holdfast.host.network.CoreThread;
import io.holdfast.host.objects.Extension;
import io.holdfast.journal.BadJournal;
import io.holdfast.server.settings.ClusterSettings;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.StopSteps;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * One run of a {@link HostVerticle}: starts a host and its listeners in order, reloads their settings, and stops them.
 *
 * <p>It runs on a context that belongs neither to the verticle nor to Vert.x. Both would close all parts at the same
 * time, before the host has handed its objects over.
 */
@ApiStatus.Internal
public final class Server {
  /** Somebody who changes a permission waits for it; looking at a file once a second costs nothing. */
  private static final long USERS_CHECK_MS = 1_000;

  private final HostProgram program;
  private final Callable<HostSetup> opening;
  private final Promise<Host> begun = Promise.promise(); // while it reads its journal or waits for its cluster
  private final Promise<Void> started = Promise.promise();
  private final Promise<Void> toldToStop = Promise.promise();
  private final Promise<Void> stopped = Promise.promise();
  private final AtomicBoolean isStopping = new AtomicBoolean();
  private final Closeable closeHook = done -> stopWithVertx().onComplete(done);
  /** Closes what the start has opened so far, the latest first. */
  private final Deque<Supplier<Future<?>>> toClose = new ConcurrentLinkedDeque<>();
  private VertxInternal vertx;
  private ContextInternal context;
  private HostSetup setup;
  private volatile Settings settings;
  private SettingsReload reload;
  private StartReport report;
  private Host host;
  private Host ofClients; // null unless clients have connected to the hosts of other nodes before this start
  private Listeners listeners;
  private DeclaredObjects declared;
  private volatile Supplier<Future<?>> lastCalls = Future::succeededFuture;

  /** The setup may block while it opens. The server closes its journal. */
  public Server(HostProgram program, Callable<HostSetup> opening) {
    this.program = program;
    this.opening = opening;
  }

  // ---------------------------------------------------------------- start

  /** Starts when the previous server has stopped. After a failure, call {@link #stop}. */
  Future<Void> start(Context verticle, Future<?> previous) {
    vertx = (VertxInternal) verticle.owner();
    ClassLoader loader = ((ContextInternal) verticle).classLoader();
    context = vertx.contextBuilder().withThreadingModel(ThreadingModel.EVENT_LOOP).withClassLoader(loader)
        .withCloseFuture(new CloseFuture()).build();
    toClose.push(context.closeFuture()::close);
    if (!vertx.closeFuture().add(closeHook)) {
      stop();
    }
    VertxHost.of(vertx).setServerStopped(stopped.future());
    Future<?> turn = VertxHost.of(vertx).takeTurn(started.future().recover(failed -> stopped.future()));
    // Steps keep their results in map(). A later listener can overtake onSuccess() if another thread completes.
    List<Supplier<Future<?>>> steps = List.of(
        () -> VertxHost.of(vertx).makeWay().map(inUse -> ofClients = inUse.orElse(null)),
        this::open,
        () -> deployActors(new DeploymentOptions().setConfig(verticle.config()).setClassLoader(loader)),
        () -> ofClients != null ? takeOver() : platform().compose(this::startHost),
        program::restored,
        () -> declared.makeAll(),
        () -> listeners.openForClients(),
        () -> declared.keepPool(),
        this::keepUp);
    Future<?> done = Future.join(previous, turn).otherwiseEmpty();
    for (Supplier<Future<?>> step : steps) {
      done = here(done).compose(before -> isStopping.get()
          ? Future.failedFuture(new Unavailable("Vert.x was closed while the host started; use another instance"))
          : step.get().mapEmpty());
    }
    here(done).onComplete(started).onSuccess(all -> report.whenReady(host, listeners));
    return started.future();
  }

  /** The same outcome on the server's context, so that what the next step opens belongs to it. */
  private Future<Void> here(Future<?> elsewhere) {
    Promise<Void> outcome = context.promise();
    elsewhere.<Void>mapEmpty().onComplete(done -> context.runOnContext(there -> outcome.handle(done)));
    return outcome.future();
  }

  private Future<?> open() {
    if (ofClients == null && Host.of(vertx).isPresent()) {
      throw new IllegalStateException("this Vert.x instance has a host already; wait for the deployment of the "
          + "HostVerticle before you call SharedObjects.connect or Host.start, or deploy a SharedVerticle");
    }
    toClose.push(program::close);
    Future<?> prepared = program.prepare(context, Future.any(started.future(), toldToStop.future()));
    return here(prepared).compose(complete -> OwnThreads.HOST.run(context, opening)).map(opened -> {
      setup = opened;
      settings = setup.settings;
      report = new StartReport(context, program, setup, isStopping::get);
      reload = new SettingsReload(settings, program::readSettings, program.terminal(), vertx, this::use);
      toClose.push(() -> host == null ? setup.journal().close() : Future.succeededFuture()); // else the host has
      return opened;
    });
  }

  /** Before the host starts, so that no call finds it without them. */
  private Future<?> deployActors(DeploymentOptions options) {
    Optional<Actors> actors = setup.input.actors();
    return actors.isEmpty() ? Future.succeededFuture() : vertx.deployVerticle(actors.get(), options).map(id -> {
      toClose.push(() -> new StopSteps().undeploy(vertx, id).done());
      return id;
    });
  }

  /** The Vert.x of {@code serve} is made for its cluster. On that of an application, the host brings its own links. */
  private Future<Platform> platform() {
    if (setup.cluster().isEmpty() || settings.embedding().isEmpty()) {
      return Future.succeededFuture(Platform.of(vertx, setup.journal()));
    }
    ClusterSettings cluster = setup.cluster().get();
    return OwnThreads.HOST.run(context, () -> {
      AutoCloseable port = cluster.holdPort();
      toClose.push(() -> OwnThreads.HOST.run(context, () -> {
        port.close();
        return null;
      }));
      CoreThread core = new CoreThread(vertx);
      toClose.push(core::close);
      return Platform.withLinksOnly(core, cluster.options(), setup.journal());
    });
  }

  private Future<?> startHost(Platform platform) {
    setup.cluster().ifPresent(ClusterSettings::warn);
    HostOptions options = setup.hostOptions(settings).setReload(this::reload).setListening(started.future());
    Future<Host> starting = Host.start(vertx, options, this::own, platform)
        .recover(failure -> Future.failedFuture(failure instanceof BadJournal bad
            ? HostSetup.problem(settings, bad) : failure))
        .onFailure(begun::tryFail);
    report.whileWaiting(starting);
    Promise<Void> outcome = Promise.promise();
    starting.onSuccess(ready -> outcome.tryComplete()).onFailure(outcome::tryFail);
    program.waitsInVain().onFailure(outcome::tryFail);
    return here(begun.future()).compose(there -> listeners.openHttp(started.future()::succeeded))
        .compose(open -> outcome.future());
  }

  private Future<?> takeOver() {
    if (setup.cluster().isPresent()) {
      throw new IllegalStateException("clients of this Vert.x instance already use hosts outside the cluster of this "
          + "config; deploy a HostVerticle with cluster.address on those nodes, too, or leave it out here");
    }
    return ofClients.takeOver(setup.hostOptions(settings).setReload(this::reload)).compose(taken -> {
      own(taken);
      return listeners.openHttp(started.future()::succeeded);
    });
  }

  private void own(Host starting) {
    host = starting;
    host.ignoreCloseOfVertx();
    program.starting(host);
    listeners = new Listeners(host, setup, program.terminal());
    declared = new DeclaredObjects(host, listeners, setup.input);
    toClose.push(() -> listeners.stopWithHost(lastCalls));
    begun.complete(host);
  }

  /** Begins the work that goes on for as long as the host runs. */
  private Future<?> keepUp() {
    setup.input.users().ifPresent(file -> {
      file.start(vertx, USERS_CHECK_MS);
      toClose.push(() -> new StopSteps().run(file::stop).done());
    });
    return Future.succeededFuture();
  }

  // ---------------------------------------------------------------- new settings

  /** Reads the settings again when the host has started, and gives the changed ones that need a restart. */
  public Future<List<String>> reload() {
    return started.future().compose(running -> reload.run());
  }

  /** Applies what {@link SettingsReload#AT_ONCE} lists. If that fails, the limits are as before. */
  private Future<Void> use(Settings now, ServeInput input) {
    Settings before = settings;
    return useLimits(now) // first, because new objects may need a higher one
        .compose(limited -> declared.update(input))
        .compose(made -> listeners.renewTls())
        .recover(failure -> useLimits(before).transform(undone -> Future.failedFuture(failure)));
  }

  private Future<Void> useLimits(Settings now) {
    return OwnThreads.HOST.run(vertx, () -> {
      settings = now;
      program.apply(now);
      host.setLimits(setup.hostOptions(now));
      listeners.use(now);
      return null;
    });
  }

  // ---------------------------------------------------------------- stop

  /** Ends a start that is under way, and closes all that is open. Never fails. Callable from any thread, and twice. */
  Future<Void> stop() {
    if (!isStopping.getAndSet(true)) {
      toldToStop.complete();
      if (!started.future().isComplete()) {
        begun.future().onSuccess(Host::stop); // it might wait for its cluster for ever
      } else if (started.future().succeeded()) {
        boolean isFixed = settings.isGiven(Setting.GRACE);
        host.stopTime().begin(program.usualHandOver().toMillis() + (isFixed ? settings.whole(Setting.GRACE) : 0),
            isFixed);
      }
      here(started.future()).transform(settled -> closeAll())
          .onFailure(problem -> LogLevels.logger("Server").warn("the stop was not clean", problem))
          .onComplete(over -> stopped.complete());
    }
    return stopped.future();
  }

  private Future<Void> stopWithVertx() {
    if (isStopping.get() || !started.future().succeeded()) {
      return stop();
    }
    ApplicationVerticles application = new ApplicationVerticles(context,
        each -> Extension.isInstalled() && each instanceof Actors);
    lastCalls = application::stopBeforeHost;
    return stop().eventually(application::finish);
  }

  private Future<Void> closeAll() {
    StopSteps steps = new StopSteps();
    for (Supplier<Future<?>> step : toClose) {
      steps = steps.await(() -> here(step.get()));
    }
    return steps.run(() -> vertx.removeCloseHook(closeHook)).done();
  }
}
