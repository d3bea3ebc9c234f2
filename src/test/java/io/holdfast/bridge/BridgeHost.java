package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.bridge.PermittedOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** A host with a bridge for the tests of a class, and raw clients that are closed after each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BridgeHost {
  private Vertx vertx;
  private Host host;
  private Bridge bridge;
  private final List<AutoCloseable> clients = new ArrayList<>();

  BridgeOptions options() {
    return new BridgeOptions(RawClient.KEY).setAddress("127.0.0.1", 0);
  }

  static BridgeOptions permitted(BridgeOptions options, List<String> inbound, List<String> outbound) {
    inbound.forEach(address -> options.addInboundPermitted(new PermittedOptions().setAddress(address)));
    outbound.forEach(address -> options.addOutboundPermitted(new PermittedOptions().setAddress(address)));
    return options;
  }

  Future<Host> startHost(Vertx on) {
    return Host.start(on, new HostOptions());
  }

  Future<Bridge> start(Host on) {
    return Bridge.start(on, options());
  }

  @BeforeAll
  void startBridge() {
    vertx = Vertx.vertx();
    host = await(startHost(vertx));
    bridge = await(start(host));
  }

  @AfterAll
  void stopBridge() {
    await(bridge.stop());
    await(vertx.close());
  }

  @AfterEach
  void closeClients() throws Exception {
    for (AutoCloseable client : clients) {
      client.close();
    }
    clients.clear();
    until("the bridge noticing that all clients have gone", () -> bridge.connections() == 0);
  }

  Vertx vertx() {
    return vertx;
  }

  Host host() {
    return host;
  }

  Bridge bridge() {
    return bridge;
  }

  /** A connection that has said nothing yet. */
  RawClient stranger() {
    return closing(new RawClient(bridge.port()));
  }

  RawClient client() {
    return closing(RawClient.known(bridge.port()));
  }

  <T extends AutoCloseable> T closing(T client) {
    clients.add(client);
    return client;
  }
}
