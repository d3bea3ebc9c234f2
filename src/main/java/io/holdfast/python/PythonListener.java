package io.holdfast.python;

import io.holdfast.error.HoldfastException;
import io.holdfast.object.Clock;
import io.holdfast.system.HostPart;
import io.holdfast.system.RandomBytes;
import io.holdfast.wire.MutualChallenge;
import io.holdfast.wire.SpareArray;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The python entrance on one event loop: a server that shares its port with those of the other loops. */
final class PythonListener implements HostPart {
  static final Logger LOG = LoggerFactory.getLogger(PythonEntrance.class);
  private static final long SWEEP_EVERY_MS = 250;
  private static final int SCRATCH = 1 << 16;
  private static final long WIND_DOWN_MS = 5_000;

  final PythonSetup setup;
  /** Where long messages are put together. */
  final SpareArray spare = new SpareArray();
  private final int port;
  private final Set<PythonConnection> connections = new HashSet<>();
  private ContextInternal context;
  private ServerFunctions functions;
  private NetServer server;
  private long sweep;
  private byte[] scratch; // null until it is used, and while it is

  /** @param port negative for a free one that all listeners with the same number share */
  PythonListener(PythonSetup setup, int port) {
    this.setup = setup;
    this.port = port;
  }

  @Override
  public Future<?> deploy(Context given) {
    context = (ContextInternal) given;
    functions = new ServerFunctions(setup, context.nettyEventLoop());
    server = given.owner().createNetServer(setup.options().net().setPort(port));
    server.connectHandler(this::connected);
    sweep = given.owner().setPeriodic(SWEEP_EVERY_MS, tick -> {
      long now = setup.clock().nowMs();
      List.copyOf(connections).forEach(connection -> connection.sweep(now));
    });
    return server.listen();
  }

  private void connected(NetSocket socket) {
    byte[] nonce = RandomBytes.of(MutualChallenge.NONCE_BYTES);
    PythonConnection connection = new PythonConnection(this, socket,
        new MutualChallenge(setup.options().keys.admitting(), setup.options().md5, nonce));
    HoldfastException full = setup.limiter().enter();
    if (full == null) {
      connections.add(connection);
    }
    connection.open(full);
  }

  int port() {
    return server.actualPort();
  }

  /** Takes no more connections, and closes the others once they have been answered. */
  Future<Void> stop() {
    return server.shutdown(WIND_DOWN_MS, TimeUnit.MILLISECONDS);
  }

  @Override
  public Future<?> undeploy(Context given) {
    given.owner().cancelTimer(sweep);
    return server.close();
  }

  // ---------------------------------------------------------------- for its connections

  /** Memory to look at what has been received, for as long as that takes. */
  byte[] borrowScratch() {
    byte[] borrowed = scratch == null ? new byte[SCRATCH] : scratch;
    scratch = null; // whoever is called meanwhile, and receives something too, gets other memory
    return borrowed;
  }

  void giveBack(byte[] borrowed) {
    scratch = borrowed;
  }

  ContextInternal context() {
    return context;
  }

  ServerFunctions functions() {
    return functions;
  }

  /** Runs the task on this loop, that many milliseconds from now. */
  Clock.Timer after(long delayMs, Runnable task) {
    return setup.clock().after(delayMs, () -> context.nettyEventLoop().execute(task));
  }

  void left(PythonConnection connection, boolean stranger) {
    if (connections.remove(connection)) {
      setup.limiter().leave(stranger);
    }
  }

  void unexpected(Throwable bug) {
    LOG.error("a request was not handled; please report this", bug);
  }
}
