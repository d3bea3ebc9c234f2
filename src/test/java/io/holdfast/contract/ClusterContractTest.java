package io.holdfast.contract;

import static io.holdfast.host.LocalCluster.await;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Vertx;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/** Every case of {@code clients/contract}, through a host of a cluster that does not own the objects. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@StartsCluster
class ClusterContractTest {
  private static final byte[] KEY = {1, 2, 3};

  private final LocalCluster cluster = new LocalCluster();
  private final Vertx client = Vertx.vertx();
  private Bridge bridge;

  @BeforeAll
  void start() {
    cluster.host(new HostOptions()); // it owns the objects
    Host other = cluster.host(new HostOptions());
    bridge = await(Bridge.start(other, new BridgeOptions(KEY).setAddress("127.0.0.1", 0)), "a bridge");
  }

  @AfterAll
  void stop() {
    await(client.close(), "the end of the client");
    cluster.close();
  }

  @TestFactory
  Stream<DynamicTest> everyCaseHoldsThroughAnotherHost() {
    return ContractCase.all().stream().map(each ->
        DynamicTest.dynamicTest(each.file() + ": " + each.name(), () ->
        CaseRun.of(each, "ELSEWHERE", () -> await(BridgePath.connect(client,
            BridgeAddress.of("127.0.0.1", bridge.port(), KEY)), "a client"),
            new CaseRun.Network(client, bridge.port(), KEY), true)));
  }
}
