package io.holdfast.bench.matrix;

import io.holdfast.bench.peers.HttpCaller;
import io.holdfast.client.SharedObjects;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.rmi.registry.LocateRegistry;
import java.util.Map;

/** Drives blocking proxies and HTTP from another process than the host. It takes the inputs' file and the ports. */
public final class MatrixClient {
  private MatrixClient() {
  }

  public static void main(String[] arguments) throws Exception {
    Driver.exitOnFailure();
    System.setProperty("java.rmi.server.hostname", Peer.LOOPBACK);
    JsonObject ports = new JsonObject(arguments[1]);
    String key = System.getenv("HOLDFAST_AUTHKEY");
    Vertx vertx = Vertx.vertx();
    Driver.serve(Input.read(arguments[0]), Map.of(
        "blocking", new BlockingCells(
            SharedObjects.connect(vertx, Peer.LOOPBACK + ":" + ports.getInteger("bridge"), key).await(),
            (PeerCalls) LocateRegistry.getRegistry(Peer.LOOPBACK, ports.getInteger("rmi")).lookup(Peer.NAME)),
        "http", JsonCells.ofHttp(vertx.getOrCreateContext(),
            new HttpCaller(vertx, ports.getInteger("http")).signIn(key),
            new HttpCaller(vertx, ports.getInteger("web")))), JsonObject::of);
  }
}
