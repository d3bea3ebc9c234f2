package io.holdfast.bridge;

import io.holdfast.error.HoldfastException;
import io.holdfast.system.HostPart;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ServerSSLOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The bridge on one event loop: a server that shares its port with those of the other loops. */
final class BridgeListener implements HostPart {
  private static final long SWEEP_EVERY_MS = 250;
  private static final long WIND_DOWN_MS = 5_000;

  private final BridgeSetup setup;
  private final int port;
  private final Set<BridgeConnection> connections = new HashSet<>();
  private BridgeLoop loop;
  private NetServer server;
  private long sweep;

  /** @param port a negative number means one free port for all listeners with the same number */
  BridgeListener(BridgeSetup setup, int port) {
    this.setup = setup;
    this.port = port;
  }

  @Override
  public Future<?> deploy(Context context) {
    loop = new BridgeLoop((ContextInternal) context);
    server = context.owner().createNetServer(setup.options().net().setPort(port));
    server.connectHandler(this::connected);
    sweep = context.owner().setPeriodic(SWEEP_EVERY_MS, tick -> sweep());
    return server.listen();
  }

  Future<Boolean> useTls(ServerSSLOptions tls) {
    return server.updateSSLOptions(tls, true);
  }

  private void connected(NetSocket socket) {
    BridgeConnection connection = new BridgeConnection(this, setup, loop, socket);
    HoldfastException full = setup.limiter().enter();
    if (full == null) {
      connections.add(connection);
    }
    connection.open(full);
  }

  private void sweep() {
    long now = setup.clock().nowMs();
    for (BridgeConnection connection : List.copyOf(connections)) {
      connection.sweep(now);
    }
  }

  /** The port it listens at. */
  int port() {
    return server.actualPort();
  }

  /** Accepts no more connections and ends the others. */
  Future<Void> stop() {
    return server.shutdown(WIND_DOWN_MS, TimeUnit.MILLISECONDS);
  }

  @Override
  public Future<?> undeploy(Context context) {
    context.owner().cancelTimer(sweep);
    return server.close();
  }

  void left(BridgeConnection connection, boolean stranger) {
    if (connections.remove(connection)) {
      setup.limiter().leave(stranger);
    }
  }
}
