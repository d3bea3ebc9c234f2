package io.holdfast.python;

import io.holdfast.host.Host;
import io.holdfast.host.HostOperations.EntranceStats;
import io.holdfast.object.Clock;
import io.holdfast.pickle.Seal;
import io.holdfast.system.StopSteps;
import io.holdfast.wire.ConnectionLimiter;
import io.holdfast.wire.MutualChallenge;
import io.netty.channel.EventLoop;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets unmodified {@code multiprocessing.managers} programs use the objects of a host: they connect to it with
 * {@code BaseManager(address, authkey).connect()}. Thread-safe.
 *
 * <pre>{@code
 * PythonEntrance.start(host, new PythonOptions(key).setAddress("127.0.0.1", 0)).onSuccess(e -> … e.port() …);
 * }</pre>
 */
public final class PythonEntrance {
  private static final Logger LOG = LoggerFactory.getLogger(PythonEntrance.class);
  /** Servers that listen at the same negative port share one free port; numbers above are those of bridges. */
  private static final AtomicInteger SHARED_FREE_PORTS = new AtomicInteger();
  private static final int FIRST_SHARED = 60_002;
  private static final int MOST_PORTS = 5_000;
  /** A Python client takes several times the processor time of what it asks for. */
  private static final int LOOPS_FOR_ONE = 4;
  private static final long SWEEP_EVERY_MS = 1_000;
  /** They use what not every Java has: that should fail the start, and not the first client. */
  private static final List<Class<?>> OF_CONNECTIONS = List.of(PythonConnection.class, QuickAck.class, Loopback.class,
      MutualChallenge.class);

  private final PythonSetup setup;
  private final List<PythonListener> listeners;
  private final String deployment;
  private final Runnable leaveMetrics;
  private final Runnable leaveShortages;
  private final Runnable leaveNeeds;
  private final long sweeping;
  private final long keeping;

  private PythonEntrance(PythonSetup setup, List<PythonListener> listeners, String deployment) {
    this.setup = setup;
    this.listeners = listeners;
    this.deployment = deployment;
    Host host = setup.host();
    long graceMs = setup.options().graceMs;
    Upkeep upkeep = new Upkeep(host, setup.table(), setup.clock()::nowMs, graceMs);
    leaveMetrics = host.metrics().add(this::stats);
    leaveShortages = host.whenShort(upkeep::makeRoom);
    leaveNeeds = host.addNeeds(setup.table()::neededElsewhere);
    sweeping = host.vertx().setPeriodic(Math.min(SWEEP_EVERY_MS, Math.max(50, graceMs / 4)), tick -> upkeep.sweep());
    keeping = host.vertx().setPeriodic(Math.max(50, host.anonymousIdleMs() / 4), tick -> upkeep.keep());
  }

  /** Starts to accept connections. Fails if it cannot listen on the address. */
  public static Future<PythonEntrance> start(Host host, PythonOptions options) {
    return start(host, options, host.clock());
  }

  /** @param clock what time limits are on */
  static Future<PythonEntrance> start(Host host, PythonOptions given, Clock clock) {
    try {
      for (Class<?> each : OF_CONNECTIONS) {
        MethodHandles.privateLookupIn(each, MethodHandles.lookup()).ensureInitialized(each);
      }
    } catch (IllegalAccessException | LinkageError e) {
      return Future.failedFuture(new IllegalStateException("this Java lacks something that the python entrance needs: "
          + e, e));
    }
    PythonOptions options = new PythonOptions(given);
    PythonCalls objects = new PythonCalls(host);
    ObjectTable table = new ObjectTable(host.nodeId(), objects, clock::nowMs);
    Typeids typeids = new Typeids(objects, table, new ActorTypes(host), options.templates);
    Seal seal = Seal.ofFirst(options.keys.sealing());
    ConnectionLimiter limiter = new ConnectionLimiter(LOG, "limits.python.connections", options.connections,
        options.strangers, clock::nowMs);
    PythonSetup setup = new PythonSetup(host, options, clock, limiter, seal, objects, table, typeids,
        new Contents(objects, table, typeids, seal), new ProxyHolds(host.sessions()::end));
    Vertx vertx = host.vertx();
    int port = options.port != 0 ? options.port : -FIRST_SHARED - SHARED_FREE_PORTS.getAndIncrement() % MOST_PORTS;
    List<PythonListener> listeners = new ArrayList<>();
    return vertx.deployVerticle(() -> {
      PythonListener listener = new PythonListener(setup, port);
      listeners.add(listener);
      return listener;
    }, new DeploymentOptions().setInstances(Math.max(1, eventLoops((VertxInternal) vertx) / LOOPS_FOR_ONE)))
        .map(id -> {
          host.ports().put("python", listeners.get(0).port());
          return new PythonEntrance(setup, listeners, id);
        });
  }

  private static int eventLoops(VertxInternal vertx) {
    int[] count = {0};
    vertx.nettyEventLoopGroup().forEach(loop -> count[0]++);
    return count[0];
  }

  private EntranceStats stats() {
    ConnectionLimiter limiter = setup.limiter();
    return new EntranceStats("python", limiter.connections(), limiter.received(), limiter.sent(), limiter.refusals());
  }

  /** The port that it listens on. */
  public int port() {
    return listeners.get(0).port();
  }

  /** Where connections live: an object that they call often is called fastest there. */
  public EventLoop loop() {
    return listeners.get(0).context().nettyEventLoop();
  }

  /** The number of open connections. */
  public int connections() {
    return setup.limiter().connections();
  }

  /** Changes the most connections at a time. Those above a new limit stay. */
  public void setConnections(int most) {
    setup.limiter().setMostConnections(most);
  }

  /** Closes all connections and accepts no more. The host keeps running. */
  public Future<Void> stop() {
    return new StopSteps().run(leaveMetrics).run(() -> setup.host().ports().remove("python", port()))
        .run(leaveShortages).run(leaveNeeds).runEach(List.of(sweeping, keeping), setup.host().vertx()::cancelTimer)
        .awaitAll(listeners, listener -> listener.stop().otherwiseEmpty()) // the next step closes it by force
        .undeploy(setup.host().vertx(), deployment).done();
  }
}
