package io.holdfast.bench.values;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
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

/**
 * Serves a {@link Mirror} over the bridge, with RMI, over Holdfast's HTTP and with a plain handler. It prints these
 * four ports, and ends with its input.
 */
public final class MirrorHost implements Mirror {
  static final String NAME = "mirror";
  static final String LOOPBACK = "127.0.0.1";
  private static final int BODY_BYTES = 2 << 20; // 1 MB in base64 is beyond the default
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

    HttpEntrance http = HttpEntrance.start(host, new HttpOptions(key).setAddress(LOOPBACK, 0).setBodyBytes(BODY_BYTES))
        .await();
    Router router = Router.router(vertx);
    router.post().handler(call -> call.request().body()
        .map(body -> JsonObject.of("result", body.toJsonArray().getValue(0))).onComplete(call::json, call::fail));
    HttpServer plain = vertx.createHttpServer().requestHandler(router).listen(0, LOOPBACK).await();

    System.out.println(bridge.port() + " " + rmiPort + " " + http.port() + " " + plain.actualPort());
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
