package io.holdfast.cli.serve;

import io.holdfast.access.NamePattern;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Cluster;
import io.holdfast.host.Host;
import io.holdfast.host.link.StopTime;
import io.holdfast.server.HostProgram;
import io.holdfast.server.HostSetup;
import io.holdfast.server.HostVerticle;
import io.holdfast.server.Server;
import io.holdfast.server.settings.ClusterSettings;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.tracing.TracingOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The process of {@code holdfast serve}: makes Vert.x, deploys a {@link HostVerticle}, and takes signals. */
final class ServeProcess implements HostProgram {
  /** With only one, a long operation would hold up every client. */
  private static final int FEWEST_LOOPS = 2;
  /** A small call takes less, and waking a thread that sleeps takes about as long. */
  private static final long SPIN_NANOS = 50_000;
  /** More removed objects are only counted. */
  private static final int MOST_NAMED = 10;
  private static final long LONGEST_STOP_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Supplier<Settings> again;
  private final List<NamePattern> fresh;
  private final Terminal terminal;
  private final Systemd systemd;
  private final ForcedExit forcedExit;
  private final LogLevels logLevels = new LogLevels();
  private volatile Vertx vertx;
  private volatile StopTime stopTime; // null until there is a host

  /**
   * A process that has not started yet.
   *
   * @param again reads the settings once more, on SIGHUP and {@code holdfast reload}
   * @param fresh the objects to remove first
   */
  ServeProcess(Supplier<Settings> again, List<NamePattern> fresh, Terminal terminal) {
    this.again = again;
    this.fresh = fresh;
    this.terminal = terminal;
    systemd = new Systemd(terminal, System::nanoTime);
    forcedExit = new ForcedExit(terminal, LONGEST_STOP_NANOS);
  }

  /** Of the 10 s, the rest is for naming the objects that have not moved, and for saying goodbye. */
  @Override
  public Duration usualHandOver() {
    return Duration.ofSeconds(8);
  }

  /** Serves until SIGTERM or Ctrl-C, and gives the exit code. */
  Future<Integer> run(Settings settings) {
    HostSetup setup = new HostSetup(settings, this);
    terminal.say(HostVerticle.STARTING);
    Server server = new Server(this, () -> setup);
    Promise<Void> stopRequested = Promise.promise();
    // The default grace is part of the 10 s within which a host exits.
    long graceMs = settings.isGiven(Setting.GRACE) ? settings.whole(Setting.GRACE) : 0;
    terminal.signals().onStop(stopRequested::tryComplete,
        () -> graceMs + (stopTime == null ? 0 : stopTime.extensionMs()));
    terminal.signals().onHangUp(server::reload);
    Promise<Void> served = Promise.promise(); // of no context, because what follows it outlives Vert.x
    openVertx(settings, setup).compose(opened -> {
      vertx = opened;
      ProcessReads reads = new ProcessReads(ProcessReads.OWN);
      long polling = vertx.setPeriodic(ProcessReads.POLL_EVERY_MS, timer -> OwnThreads.HOST.run(vertx,
          Executors.callable(() -> reads.poll().ifPresent(this::progressed))));
      return vertx.deployVerticle(new HostVerticle(server)).andThen(started -> vertx.cancelTimer(polling));
    }).compose(deployed -> {
      setup.cluster().ifPresent(ready -> Cluster.joinEventBus(vertx)); // earlier, it would slow the start
      // Vert.x refuses new work as soon as it begins to close, but the host serves until it has handed over.
      return stopRequested.future().compose(stop -> vertx.undeploy(deployed).otherwiseEmpty());
    }).onComplete(served);
    return served.future().eventually(() -> vertx == null ? closeUnused(setup) : vertx.close()).map(ExitCode.OK);
  }

  /** Waits for the journal: its threads are daemons, so without Vert.x the JVM would end before it has an exit code. */
  private static Future<Void> closeUnused(HostSetup setup) {
    return Future.succeededFuture(setup.journal().close().otherwiseEmpty().toCompletionStage().toCompletableFuture()
        .join());
  }

  private static Future<Vertx> openVertx(Settings settings, HostSetup setup) {
    Optional<ClusterSettings> cluster = setup.cluster();
    return cluster.isEmpty() ? Future.succeededFuture(loneVertx(vertxOptions(settings), setup.journal()::isWriting))
        : Cluster.start(cluster.get().options(), vertxOptions(settings))
            .recover(failure -> Future.failedFuture(cluster.get().cannotJoin(failure)));
  }

  /** Its loops spin. Those of a cluster wait for its network, which takes longer than they would spin. */
  static Vertx loneVertx(VertxOptions options, BooleanSupplier isWriting) {
    return Vertx.builder().with(options).withTransport(new SpinningTransport(SPIN_NANOS, isWriting)).build();
  }

  static VertxOptions vertxOptions(Settings settings) {
    int loops = settings.count(Setting.EVENT_LOOPS);
    VertxOptions options = new VertxOptions().setEventLoopPoolSize(loops > 0 ? loops
        : Math.max(FEWEST_LOOPS, Runtime.getRuntime().availableProcessors())).setPreferNativeTransport(true);
    if (Vertx.class.getResource("/io/vertx/tracing/opentelemetry/OpenTelemetryTracingFactory.class") != null) {
      options.setTracingOptions(new TracingOptions()); // without a tracer, Vert.x would warn
    }
    return options;
  }

  @Override
  public Terminal terminal() {
    return terminal;
  }

  @Override
  public Settings readSettings() {
    return again.get();
  }

  @Override
  public void apply(Settings settings) {
    logLevels.apply(settings.texts(Setting.LOG_LEVELS));
  }

  @Override
  public void starting(Host host) {
    stopTime = host.stopTime();
    host.replayHeap().afterRefusal(forcedExit);
  }

  @Override
  public void progressed(String status) {
    systemd.tellProgress(status);
  }

  @Override
  public Future<Void> restored() {
    return fresh.isEmpty() ? Future.succeededFuture() : SharedObjects.connect(vertx).compose(objects ->
        new FreshStart(objects).remove(fresh).eventually(objects::close)).map(removed -> {
          terminal.say("--fresh removed " + (removed.isEmpty() ? "nothing"
              : removed.size() > MOST_NAMED ? removed.size() + " objects" : String.join(", ", removed)));
          return null;
        });
  }

  @Override
  public void ready(JsonObject addresses) {
    terminal.out().println("READY " + addresses.encode());
    systemd.tellReady();
  }
}
