package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;

import io.holdfast.host.Host;
import io.holdfast.kit.HostPerClass;
import io.vertx.core.Future;
import io.vertx.ext.bridge.PermittedOptions;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** A host with a bridge for the tests of a class, and raw clients that are closed after each test. */
abstract class BridgeHost extends HostPerClass {
  private Bridge bridge;

  BridgeOptions options() {
    return new BridgeOptions(RawClient.KEY).setAddress("127.0.0.1", 0);
  }

  static BridgeOptions permitted(BridgeOptions options, List<String> inbound, List<String> outbound) {
    inbound.forEach(address -> options.addInboundPermitted(new PermittedOptions().setAddress(address)));
    outbound.forEach(address -> options.addOutboundPermitted(new PermittedOptions().setAddress(address)));
    return options;
  }

  Future<Bridge> start(Host on) {
    return Bridge.start(on, options());
  }

  @BeforeAll
  void startBridge() {
    bridge = await(start(host()));
  }

  @AfterAll
  void stopBridge() {
    await(bridge.stop());
  }

  @Override
  protected long openConnections() {
    return bridge.connections();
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
}
