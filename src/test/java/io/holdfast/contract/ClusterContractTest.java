package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.EvenPartitions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Vertx;
import java.util.Iterator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Every case of {@code clients/contract} in a cluster, before and after it is divided into partitions. */
@ReleaseTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@StartsCluster(electionTimeoutMs = 3_000) // an election would repeat reads, which some cases cannot bear
@Tag("lane:faults") @Tag("object") @Tag("host/cluster")
class ClusterContractTest {
  private static final byte[] KEY = {1, 2, 3};
  private static final int PARTITIONS = 4;

  private final LocalCluster cluster = new LocalCluster();
  private final Vertx client = Vertx.vertx();
  private Bridge bridge;

  @BeforeAll
  void start() {
    cluster.host(new HostOptions()); // it owns the objects
    bridge = bridgeOf(cluster.host(new HostOptions()));
  }

  @AfterAll
  void stop() {
    await(client.close(), "the end of the client");
    cluster.close();
  }

  @Order(1)
  @TestFactory
  Stream<DynamicTest> everyCaseHoldsThroughAnotherHost() {
    return ContractCase.all().stream().map(each -> test(each, "", bridge));
  }

  /** The host of the clients leads some of those partitions, but not partition 0, which has the sessions. */
  @Order(2)
  @TestFactory
  Stream<DynamicTest> everyCaseHoldsInOtherPartitions() {
    cluster.voter(new HostOptions());
    Host third = cluster.voter(new HostOptions());
    Bridge entrance = bridgeOf(third);
    HostOperations host = await(SharedObjects.connect(client, address(entrance)), "a client").host();
    await(host.clusterPartitions(PARTITIONS), "the division");
    EvenPartitions.await(host, PARTITIONS, 3);

    Iterator<String> tags = IntStream.iterate(0, n -> n + 1).mapToObj(n -> "{" + n + "}")
        .filter(tag -> third.layout().partitionOf(tag) != 0).iterator();
    return Stream.concat(ContractCase.all().stream().map(each -> test(each, tags.next(), entrance)),
        Stream.of(DynamicTest.dynamicTest("the objects are in all partitions", () -> until("objects in each partition",
        () -> await(host.partitions(), "the partitions").stream().allMatch(partition -> partition.objects() > 50)))));
  }

  private DynamicTest test(ContractCase each, String tag, Bridge through) {
    return DynamicTest.dynamicTest(each.toString(), () -> CaseRun.tagged(each, tag, "ELSEWHERE" + tag,
        () -> await(BridgePath.connect(client, address(through)), "a client"),
        new CaseRun.Network(client, through.port(), KEY), true));
  }

  private static Bridge bridgeOf(Host host) {
    return await(Bridge.start(host, new BridgeOptions(KEY).setAddress("127.0.0.1", 0)), "a bridge");
  }

  private static BridgeAddress address(Bridge bridge) {
    return BridgeAddress.of("127.0.0.1", bridge.port(), KEY);
  }
}
