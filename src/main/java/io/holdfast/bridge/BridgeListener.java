package io.holdfast.bridge;

import io.holdfast.error.HoldfastException;
import io.holdfast.system.HostPart;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.ServerSSLOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The bridge on one event loop: a server that shares its port with those of the other loops. */
final class BridgeListener implements HostPart {
  private static final long SWEEP_EVERY_MS = 250;
  private static final long WIND_DOWN_MS = 5_000;

  private final BridgeSetup setup;
  private final EventLoop eventLoop;
  private final int port;
  private final Set<BridgeConnection> connections = new HashSet<>();
  private final AtomicReference<ConnectionPlace> visitor = new AtomicReference<>();
  private final Promise<Void> drained = Promise.promise();
  private boolean isStopping;
  private BridgeLoop loop;
  private NetServer server; // null if it gets its connections from elsewhere
  private long sweep;

  /** @param port a negative number means one free port for all listeners with the same number */
  BridgeListener(BridgeSetup setup, EventLoop eventLoop, int port) {
    this.eventLoop = eventLoop;
    this.setup = setup;
    this.port = port;
  }

  /** The loops of the deployments may repeat, if another thread makes a context at the same time. */
  @Override
  public Future<?> deploy(Context deployment) {
    ContextInternal context = ((ContextInternal) deployment).toBuilder().withEventLoop(eventLoop).build();
    loop = new BridgeLoop(context);
    return onLoop(() -> {
      setup.listeners().put(Thread.currentThread(), this);
      sweep = context.owner().setPeriodic(SWEEP_EVERY_MS, tick -> sweep());
      if (setup.isForCallers()) {
        return Future.succeededFuture();
      }
      server = deployment.owner().createNetServer(setup.options().net().setPort(port));
      server.connectHandler(accepted -> connected(new ClientSocket(accepted)));
      return server.listen();
    });
  }

  private <T> Future<T> onLoop(Supplier<Future<T>> task) {
    return loop.context().succeededFuture().compose(there -> task.get());
  }

  BridgeLoop loop() {
    return loop;
  }

  Future<Boolean> useTls(ServerSSLOptions tls) {
    return server.updateSSLOptions(tls, true);
  }

  /** On this loop. */
  void connected(ClientSocket socket) {
    BridgeConnection connection = new BridgeConnection(this, setup, socket);
    HoldfastException full = setup.limiter().enter();
    connection.open(full);
    if (full == null) {
      add(connection);
    }
  }

  /** The connection runs on this loop from now on. */
  void add(BridgeConnection connection) {
    connections.add(connection);
    if (isStopping) {
      connection.stop();
    }
  }

  boolean remove(BridgeConnection connection) {
    boolean wasHere = connections.remove(connection);
    completeIfDrained();
    return wasHere;
  }

  private void completeIfDrained() {
    if (isStopping && connections.isEmpty()) {
      drained.tryComplete();
    }
  }

  /** Whether this loop has room for that visitor, which then has it until {@link #dismiss}. Both on any thread. */
  boolean admits(ConnectionPlace place) {
    return visitor.compareAndSet(null, place);
  }

  void dismiss(ConnectionPlace place) {
    visitor.compareAndSet(place, null);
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
    return onLoop(() -> {
      Future<Void> closed = server != null ? server.shutdown(WIND_DOWN_MS, TimeUnit.MILLISECONDS)
          : Future.any(drained.future(), loop.context().timer(WIND_DOWN_MS, TimeUnit.MILLISECONDS)).mapEmpty();
      stopConnections();
      return closed;
    });
  }

  private void stopConnections() {
    isStopping = true;
    List.copyOf(connections).forEach(BridgeConnection::stop);
    completeIfDrained();
  }

  @Override
  public Future<?> undeploy(Context context) {
    context.owner().cancelTimer(sweep);
    return onLoop(() -> {
      stopConnections();
      if (server != null) {
        return server.close();
      }
      List.copyOf(connections).forEach(BridgeConnection::cut);
      return Future.succeededFuture();
    });
  }
}
