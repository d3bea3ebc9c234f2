package io.holdfast.bridge;

import io.holdfast.host.Host;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.ext.bridge.BridgeEventType;
import io.vertx.ext.bridge.BridgeOptions;
import io.vertx.ext.bridge.PermittedOptions;
import io.vertx.ext.eventbus.bridge.tcp.BridgeEvent;
import io.vertx.ext.eventbus.bridge.tcp.TcpEventBusBridge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Vert.x's own {@link TcpEventBusBridge} as a way to a host's objects. Its clients send the messages that verticles
 * send on the event bus.
 *
 * <pre>{@code
 * VertxBridge.start(host, 7000).onSuccess(bridge -> … bridge.port() …);
 * }</pre>
 *
 * <p><b>It has no key, no users and no limit on frames.</b> Whoever can connect may do everything with all objects, and
 * can use up the heap. So it listens on loopback only. {@link Bridge} has all three.
 */
public final class VertxBridge {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int LAST_PORT = 65_535;
  /** Servers that listen at the same negative port share one free port. No other server uses these numbers. */
  private static final AtomicInteger SHARED_FREE_PORTS = new AtomicInteger(-1_000_000);
  private static final String NOT_RESERVED = "(?!" + Pattern.quote(Addresses.RESERVED) + ")";

  private final TcpEventBusBridge bridge;
  private final int port;

  private VertxBridge(TcpEventBusBridge bridge, int port) {
    this.bridge = bridge;
    this.port = port;
  }

  /**
   * Starts to accept connections at 127.0.0.1. Clients can send to the addresses that {@link #permit} names. They can
   * neither publish nor register. If a verticle starts the bridge, it closes when the verticle is undeployed.
   *
   * @param port 0 for any free one
   * @return fails if another program has the port. Servers of one Vert.x instance share a port, so give it its own
   */
  public static Future<VertxBridge> start(Host host, int port) {
    if (port < 0 || port > LAST_PORT) {
      return Future.failedFuture(new IllegalArgumentException("there is no port " + port + "; give one from 1 to "
          + LAST_PORT + ", or 0 for any free one"));
    }
    for (Map.Entry<String, Integer> entrance : host.ports().entrySet()) {
      if (entrance.getValue() == port) { // Vert.x would share it, and some of its connections would need no key
        return Future.failedFuture(new IllegalArgumentException("the host's entrance '" + entrance.getKey()
            + "' has the port " + port + "; give another one, or 0 for any free one"));
      }
    }
    TcpEventBusBridge bridge = TcpEventBusBridge.create(host.vertx(), permit(new BridgeOptions()),
        new NetServerOptions(), VertxBridge::refusePublishing);
    Future<Integer> listening = port == 0 ? listenAtFreePort(host.vertx(), bridge)
        : bridge.listen(port, LOOPBACK).map(port);
    return listening.map(actual -> new VertxBridge(bridge, actual));
  }

  /** Nobody would hear that a published call has failed. */
  private static void refusePublishing(BridgeEvent event) {
    event.complete(event.type() != BridgeEventType.PUBLISH);
  }

  /** Vert.x's bridge does not tell its port. A server that shares the port for a moment does. */
  private static Future<Integer> listenAtFreePort(Vertx vertx, TcpEventBusBridge bridge) {
    int shared = SHARED_FREE_PORTS.getAndDecrement();
    NetServer witness = vertx.createNetServer().connectHandler(socket -> socket.close());
    return bridge.listen(shared, LOOPBACK).compose(listening -> witness.listen(shared, LOOPBACK))
        .map(NetServer::actualPort).eventually(() -> witness.close())
        .recover(failure -> bridge.close().transform(closed -> Future.failedFuture(failure)));
  }

  /**
   * Lets the clients of a bridge of your own send to {@code holdfast.objects}, {@code holdfast.object.NAME} (actors
   * too), {@code holdfast.sessions} and the addresses at which sessions are renewed.
   *
   * <p>Call it after you have added your own rules. They no longer match addresses that begin with {@code holdfast.}: a
   * rule such as {@code .*} would let clients speak for a host of the cluster, or receive the calls of others.
   *
   * @return the given options, changed
   */
  public static BridgeOptions permit(BridgeOptions options) {
    options.setInboundPermitteds(withoutReserved(options.getInboundPermitteds()));
    options.setOutboundPermitteds(withoutReserved(options.getOutboundPermitteds()));
    return options.addInboundPermitted(new PermittedOptions().setAddress(Addresses.OBJECTS))
        .addInboundPermitted(beginningWith(Addresses.OBJECT))
        .addInboundPermitted(new PermittedOptions().setAddress(Addresses.SESSIONS))
        .addInboundPermitted(beginningWith(Addresses.SESSIONS + "."));
  }

  private static PermittedOptions beginningWith(String prefix) {
    return new PermittedOptions().setAddressRegex(Pattern.quote(prefix) + ".+");
  }

  private static List<PermittedOptions> withoutReserved(List<PermittedOptions> rules) {
    List<PermittedOptions> narrowed = new ArrayList<>();
    for (PermittedOptions rule : rules) {
      if (rule.getAddress() == null) {
        String regex = rule.getAddressRegex() == null ? "(?s).*" : rule.getAddressRegex(); // neither: all addresses
        narrowed.add(new PermittedOptions(rule).setAddressRegex(NOT_RESERVED + "(?:" + regex + ")"));
      } else if (!rule.getAddress().startsWith(Addresses.RESERVED)) {
        narrowed.add(rule);
      }
    }
    return narrowed;
  }

  /** The port the bridge listens on. */
  public int port() {
    return port;
  }

  /** Closes the port and all connections. The host keeps running, and calls that wait in objects go on waiting. */
  public Future<Void> close() {
    return bridge.close();
  }
}
