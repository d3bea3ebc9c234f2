package io.holdfast.bench.values;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.RMIServerSocketFactory;
import java.rmi.server.UnicastRemoteObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Serves a {@link Mirror} over the bridge and with RMI, prints both ports, and ends with its input. */
public final class MirrorHost implements Mirror {
  static final String NAME = "mirror";
  static final String LOOPBACK = "127.0.0.1";
  private static final MirrorHost EXPORTED = new MirrorHost();

  public static void main(String[] arguments) throws IOException {
    Vertx vertx = Vertx.vertx();
    Host host = Host.start(vertx, new HostOptions()).await();
    vertx.deployVerticle(SharedVerticle.ofPlain(NAME, new MirrorHost())).await();
    byte[] key = System.getenv("HOLDFAST_AUTHKEY").getBytes(StandardCharsets.UTF_8);
    Bridge bridge = Bridge.start(host, new BridgeOptions(key).setAddress(LOOPBACK, 0)).await();

    System.setProperty("java.rmi.server.hostname", LOOPBACK);
    AtomicInteger rmiPort = new AtomicInteger();
    RMIServerSocketFactory sockets = any -> {
      ServerSocket socket = new ServerSocket(0, ValueCalls.MOST_THREADS, InetAddress.getLoopbackAddress());
      rmiPort.compareAndSet(0, socket.getLocalPort());
      return socket;
    };
    LocateRegistry.createRegistry(0, null, sockets)
        .rebind(NAME, UnicastRemoteObject.exportObject(EXPORTED, 0, null, sockets));

    System.out.println(bridge.port() + " " + rmiPort);
    System.in.readAllBytes();
    System.exit(0);
  }

  @Override
  public long number(long number) {
    return number;
  }

  @Override
  public Order order(Order order) {
    return order;
  }

  @Override
  public List<Line> lines(List<Line> lines) {
    return lines;
  }

  @Override
  public Map<String, Long> counts(Map<String, Long> counts) {
    return counts;
  }

  @Override
  public String text(String text) {
    return text;
  }

  @Override
  public byte[] bytes(byte[] bytes) {
    return bytes;
  }

  @Override
  public double[] doubles(double[] doubles) {
    return doubles;
  }
}
