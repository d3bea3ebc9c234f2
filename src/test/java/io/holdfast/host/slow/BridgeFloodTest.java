package io.holdfast.host.slow;

import static io.holdfast.kit.Await.await;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.LongTest;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

@LongTest
class BridgeFloodTest extends Floods {
  private final Vertx outside = Vertx.vertx();
  private int port;

  @BeforeAll
  void start() {
    host = await(Host.start(Vertx.vertx(ONE_LOOP), new HostOptions()));
    port = await(Bridge.start(host, new BridgeOptions(KEY.getBytes(StandardCharsets.UTF_8))
        .setAddress("127.0.0.1", 0))).port();
    caller = await(SharedObjects.connect(outside, BridgeAddress.of("127.0.0.1", port,
        KEY.getBytes(StandardCharsets.UTF_8)).withPatience(LONGEST_BURST)));
  }

  @Override
  String entrance() {
    return "bridge 127.0.0.1:" + port;
  }

  @AfterAll
  void stop() {
    await(outside.close());
    await(host.vertx().close());
  }
}
