package io.holdfast.host;

import io.holdfast.host.link.BusTransport;
import io.holdfast.object.instance.Recipes;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Shareable;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The one place that knows the host of a Vert.x instance: which one runs, whose start is next, and which clients and
 * verticles wait for it or share it. The host belongs to no verticle, because Vert.x would end its timers and its
 * addresses with that verticle. Thread-safe.
 */
@ApiStatus.Internal
public final class VertxHost implements Shareable {
  private static final String SHARED_MAP = "io.holdfast.host";

  private final Vertx vertx;
  private final AtomicReference<Host> host = new AtomicReference<>();
  private final AtomicReference<Future<?>> latestStart = new AtomicReference<>(Future.succeededFuture());
  private final AtomicReference<ClientHost> clients = new AtomicReference<>();
  private final Recipes recipes = new Recipes();
  private final Set<Context> sharers = new HashSet<>(); // this and the rest: guarded by this
  private Future<?> lastStop = Future.succeededFuture();
  private Served served; // null without sharers
  private int servers;
  private ApplicationVerticles application; // null until Vert.x closes without a server, as is the next
  private Future<?> lastCalls;
  private volatile Future<?> serverStopped = Future.succeededFuture();

  /** The server that deployments of {@code HostVerticle} share. */
  public record Served(Object config, Future<Void> started, Supplier<Future<?>> stop) {
  }

  private VertxHost(Vertx vertx) {
    this.vertx = vertx;
  }

  public static VertxHost of(Vertx vertx) {
    return vertx.sharedData().<String, VertxHost>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new VertxHost(vertx));
  }

  /** The context of the verticle whose code runs on this thread; null if it is none of this Vert.x instance. */
  ContextInternal currentVerticle() {
    ContextInternal context = ContextInternal.current();
    return context != null && context.owner() == vertx && context.deploymentID() != null ? context.unwrap() : null;
  }

  // ---------------------------------------------------------------- the host that runs

  Optional<Host> host() {
    return Optional.ofNullable(host.get());
  }

  /** Whether no host that could run objects has begun to start. */
  synchronized boolean lacksHost() {
    return served == null && (host.get() == null || ofClients().isPresent());
  }

  /** Whether a host runs, starts or is awaited. */
  public synchronized boolean isInUse() {
    return served != null || host.get() != null || isAwaited();
  }

  /** Whether the program has made this clustered instance itself, so that its node has no secret. */
  public boolean isOnPlainCluster() {
    return Platform.isPlainCluster(vertx);
  }

  /** How many servers have begun to start so far. */
  synchronized int servers() {
    return servers;
  }

  /** The singletons and durable objects that are deployed for it. */
  Recipes recipes() {
    return recipes;
  }

  /** Returns false if the instance has a host already. */
  boolean enter(Host starting) {
    return host.compareAndSet(null, starting);
  }

  void leave(Host stopping) {
    host.compareAndSet(stopping, null);
  }

  // ---------------------------------------------------------------- starts

  /** Starts the host. For a verticle, and after clients, it may find one instead, and completes on their context. */
  Future<Host> start(HostOptions options, Supplier<Future<Host>> start) {
    boolean joinsFirst = mustJoinFirst(options);
    ContextInternal caller = joinsFirst || isAwaited() || ofClients().isPresent()
        ? (ContextInternal) vertx.getOrCreateContext() : currentVerticle();
    if (caller == null) {
      return start.get();
    }
    Promise<Host> started = caller.promise();
    Future<?> joined = joinsFirst ? await().serving() : Future.succeededFuture();
    joined.compose(cluster -> inTurn(() -> findOrStart(options, start))).onComplete(started);
    return started.future();
  }

  /**
   * A host that has not chosen memory must not begin a cluster, because voters may be there or come later, and each
   * lock would then have two holders. So it finds its leader as a client does, and only then takes objects.
   */
  private boolean mustJoinFirst(HostOptions options) {
    return !options.hasChosenJournal() && options.getData() == null && !options.isCallsOnly()
        && options.getExpectedVoters() == 0 && Platform.isPlainCluster(vertx)
        && !((VertxInternal) vertx).closeFuture().isClosed() && (host().isEmpty() || isAwaited());
  }

  private Future<Host> findOrStart(HostOptions options, Supplier<Future<Host>> start) {
    Future<Optional<Host>> ofClients = options.isCallsOnly() ? Future.succeededFuture(Optional.empty()) : makeWay();
    return ofClients.compose(inUse -> inUse.isPresent() ? inUse.get().takeOver(options)
        : outsideVerticles(() -> host().map(running -> running.life.sharedWith(options)).orElseGet(start)));
  }

  /** Runs a start after the earlier ones. */
  <T> Future<T> inTurn(Supplier<Future<T>> start) {
    Promise<T> over = Promise.promise();
    takeTurn(over.future()).transform(free -> outsideVerticles(start)).onComplete(over);
    return over.future();
  }

  private <T> Future<T> outsideVerticles(Supplier<Future<T>> step) {
    return Future.future(done -> ((VertxInternal) vertx).createEventLoopContext().runOnContext(ofNoVerticle ->
        Future.succeededFuture().compose(now -> step.get()).onComplete(done)));
  }

  /**
   * Lets later starts wait until {@code over} is complete, or two would open the same journal. Completes when the
   * earlier ones are over.
   */
  public Future<?> takeTurn(Future<?> over) {
    return latestStart.getAndSet(over);
  }

  // ---------------------------------------------------------------- clients that come before the host

  /** Joins the clients that wait for a host, or begins to wait. */
  public ClientHost await() {
    ClientHost fresh = new ClientHost(vertx, this);
    ClientHost current = clients.updateAndGet(old -> old == null || old.isOver() ? fresh : old);
    if (current == fresh) {
      fresh.seek();
    }
    return current;
  }

  /** Whether clients wait for a host. Then {@link Host#of} may return one that will make way. */
  public boolean isAwaited() {
    return Optional.ofNullable(clients.get()).filter(waiting -> !waiting.serving().isComplete()).isPresent();
  }

  /**
   * Prepares the start of a host that owns objects. Call it in the {@link #takeTurn turn} of that start.
   *
   * @return the host to take over, if clients already use one that only passes calls on
   */
  public Future<Optional<Host>> makeWay() {
    return Optional.ofNullable(clients.get()).map(ClientHost::stopIfUnused).orElseGet(Future::succeededFuture)
        .map(free -> ofClients());
  }

  /** The host, if a client has started it and nobody has taken it over. */
  Optional<Host> ofClients() {
    return Optional.ofNullable(clients.get()).flatMap(waiting -> host().filter(waiting::owns))
        .filter(host -> host.parts.options.isCallsOnly());
  }

  // ---------------------------------------------------------------- verticles that share a server

  /**
   * Starts a server for the first verticle. Completes when that accepts calls.
   *
   * @param start gets the stop of the previous server
   */
  public synchronized Future<Void> share(Context verticle, Object config, Function<Future<?>, Served> start) {
    if (served == null) {
      servers++;
      served = start.apply(lastStop);
    } else if (!served.config.equals(config)) {
      return Future.failedFuture(new IllegalStateException("this Vert.x instance has a HostVerticle with another "
          + "config; undeploy that first, or give both the same config so that they share the host"));
    }
    sharers.add(verticle);
    return served.started.recover(failure -> release(verticle).transform(stopped -> Future.failedFuture(failure)));
  }

  /** While Vert.x closes, closes a client of other hosts when the verticles have made their last calls. */
  public synchronized Future<?> afterLastCalls(Supplier<Future<?>> close) {
    if (!serverStopped.isComplete()) { // which undeploys them
      return serverStopped.transform(over -> close.get().mapEmpty());
    } else if (application == null) {
      application = new ApplicationVerticles(BusTransport.lastingContext((VertxInternal) vertx), each -> false);
      lastCalls = application.stopBeforeHost();
    }
    return lastCalls.eventually(close::get).eventually(application::finish);
  }

  public void setServerStopped(Future<?> stopped) {
    serverStopped = stopped;
  }

  /** Stops the server with the last verticle. */
  public synchronized Future<?> release(Context verticle) {
    if (!sharers.remove(verticle) || !sharers.isEmpty()) {
      return Future.succeededFuture();
    }
    lastStop = served.stop.get();
    served = null;
    return lastStop;
  }
}
