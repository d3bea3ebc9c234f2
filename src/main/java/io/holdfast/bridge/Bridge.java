package io.holdfast.bridge;

import io.holdfast.host.Host;
import io.holdfast.host.HostOperations.EntranceStats;
import io.holdfast.host.monitor.ListenerTls;
import io.holdfast.object.Clock;
import io.holdfast.system.RandomBytes;
import io.holdfast.system.StopSteps;
import io.holdfast.wire.AuthProof;
import io.holdfast.wire.ConnectionLimiter;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetServerOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entrance for clients in any language: a TCP server that speaks the frames of the Vert.x event-bus bridge,
 * authenticates clients, and passes their calls to the host. It runs one server for each event loop, all on one port.
 *
 * <pre>{@code
 * Bridge.start(host, new BridgeOptions(key).setAddress("127.0.0.1", 0)).onSuccess(bridge -> … bridge.port() …);
 * }</pre>
 */
public final class Bridge {
  private static final Logger LOG = LoggerFactory.getLogger(Bridge.class);
  /** Servers that listen at the same negative port share one free port: every bridge needs a number of its own. */
  private static final AtomicInteger SHARED_FREE_PORTS = new AtomicInteger();
  private static final int MOST_PORTS = 60_000;

  private final BridgeSetup setup;
  private final List<BridgeListener> listeners;
  private final String deployment;
  private final Runnable leaveMetrics;
  private final ListenerTls tls; // null without TLS
  private final AtomicInteger accepted = new AtomicInteger();

  private Bridge(BridgeSetup setup, List<BridgeListener> listeners, String deployment) {
    this.setup = setup;
    this.listeners = listeners;
    this.deployment = deployment;
    leaveMetrics = setup.host().metrics().add(this::stats);
    NetServerOptions net = setup.options().net();
    tls = !net.isSsl() ? null : new ListenerTls(setup.host().vertx(), setup.host().clock(), "bridge",
        net.getSslOptions(), next -> Future.join(listeners.stream().map(each -> each.useTls(next)).toList()));
  }

  private EntranceStats stats() {
    ConnectionLimiter limiter = setup.limiter();
    return new EntranceStats(setup.isForCallers() ? "callers" : "bridge", limiter.connections(), limiter.received(),
        limiter.sent(), limiter.refusals() + setup.options().users.refusals());
  }

  /** Starts to accept connections. Fails if the address is in use or the certificate cannot be read. */
  public static Future<Bridge> start(Host host, BridgeOptions options) {
    return start(host, options, host.clock(), Bridge::newChallenge);
  }

  /** Starts a bridge without a port, for a {@link CallerBridge}. */
  static Future<Bridge> startForCallers(Host host, BridgeOptions options) {
    return start(host, options, host.clock(), Bridge::newChallenge, true);
  }

  private static byte[] newChallenge() {
    return RandomBytes.of(AuthProof.CHALLENGE_BYTES);
  }

  /** @param clock what time limits are on */
  static Future<Bridge> start(Host host, BridgeOptions given, Clock clock, Supplier<byte[]> challenges) {
    return start(host, given, clock, challenges, false);
  }

  private static Future<Bridge> start(Host host, BridgeOptions given, Clock clock, Supplier<byte[]> challenges,
      boolean isForCallers) {
    BridgeOptions options = new BridgeOptions(given);
    Vertx vertx = host.vertx();
    String version = Bridge.class.getPackage().getImplementationVersion();
    BridgeSetup setup = new BridgeSetup(host, options, new ConnectionLimiter(LOG, "limits.bridge.connections",
        options.connections, options.strangers, clock::nowMs), clock,
        "holdfast/" + (version == null ? "development" : version), challenges, eventLoops(vertx),
        new ConcurrentHashMap<>(), new OwedMemory(Runtime.getRuntime().maxMemory()),
        PickledValues.ofTrusted(options.keys), PickledValues.ofUsers(), isForCallers);
    int port = options.net().getPort() != 0 ? options.net().getPort()
        : -1 - SHARED_FREE_PORTS.getAndIncrement() % MOST_PORTS;
    List<BridgeListener> listeners = new ArrayList<>();
    return vertx.deployVerticle(() -> {
      BridgeListener listener = new BridgeListener(setup, (EventLoop) setup.loops().get(listeners.size()), port);
      listeners.add(listener);
      return listener;
    }, new DeploymentOptions().setInstances(setup.loops().size())).compose(id -> {
      if (!isForCallers) {
        host.ports().put("bridge", listeners.get(0).port());
      }
      Bridge bridge = new Bridge(setup, listeners, id);
      return bridge.tls == null ? Future.succeededFuture(bridge) : host.certificates().add(bridge.tls).map(bridge);
    });
  }

  /** Takes a channel that is registered at the current event loop. */
  void acceptHere(Channel channel) {
    setup.listeners().get(Thread.currentThread()).connected(new ClientSocket(channel));
  }

  /** Takes a connection from the port of the log, which has read the zero that it begins with. On any thread. */
  void acceptFromLog(SocketChannel channel) {
    EventLoop loop = (EventLoop) setup.loops().get(Math.floorMod(accepted.getAndIncrement(), setup.loops().size()));
    channel.config().setTcpNoDelay(true).setKeepAlive(true);
    loop.execute(() -> { // in one task, or the first bytes could arrive before their reader
      loop.register(channel);
      acceptHere(channel);
      channel.pipeline().fireChannelRead(Unpooled.wrappedBuffer(new byte[1]));
    });
  }

  private static List<EventExecutor> eventLoops(Vertx vertx) {
    List<EventExecutor> loops = new ArrayList<>();
    ((VertxInternal) vertx).nettyEventLoopGroup().forEach(loops::add);
    return List.copyOf(loops);
  }

  /**
   * Uses the certificates of these options for new connections. Has no effect without TLS. Files that are replaced at
   * the same path take effect without this call.
   *
   * @return fails if they cannot be read; then the bridge goes on with those that it has
   */
  public Future<Void> renewTls(BridgeOptions options) {
    return tls == null || !options.net().isSsl() ? Future.succeededFuture() : tls.renew(options.net().getSslOptions());
  }

  /** The port the bridge listens on. */
  public int port() {
    return listeners.get(0).port();
  }

  /** The current number of connections. */
  public int connections() {
    return setup.limiter().connections();
  }

  /** Changes the most connections at a time. Those above a new limit stay. */
  public void setConnections(int most) {
    setup.limiter().setMostConnections(most);
  }

  /**
   * Stops accepting connections and calls. Running calls are answered, waiting calls fail with {@code Unavailable}, and
   * all connections close within 5 s. The host keeps running.
   */
  public Future<Void> stop() {
    return new StopSteps().run(leaveMetrics)
        .run(() -> setup.host().ports().remove("bridge", setup.isForCallers() ? null : port()))
        .run(() -> setup.host().certificates().remove(tls))
        .awaitAll(listeners, listener -> listener.stop().otherwiseEmpty()) // the next step closes it by force
        .undeploy(setup.host().vertx(), deployment).done();
  }
}
