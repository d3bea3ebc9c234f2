package io.holdfast.contract;

import static io.holdfast.kit.Await.await;

import io.holdfast.bridge.VertxBridge;
import io.vertx.core.net.NetClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Every case of {@code clients/contract}, through every entrance. */
class ContractTest extends ContractHost {

  @TestFactory
  Stream<DynamicContainer> everyCaseHoldsThroughEveryEntrance() {
    Map<String, List<ContractCase>> byFile = ContractCase.all().stream()
        .collect(Collectors.groupingBy(ContractCase::file, LinkedHashMap::new, Collectors.toList()));
    return byFile.entrySet().stream().map(file -> DynamicContainer.dynamicContainer(file.getKey(),
        file.getValue().stream().flatMap(each -> entrancesOf(each).map(entrance ->
            DynamicTest.dynamicTest(each.name() + " [" + entrance + "]", () -> run(each, entrance))))));
  }

  /** It does not tell the host of a lost connection, so the cases that lose one are left out. */
  @TestFactory
  Stream<DynamicTest> theCasesHoldThroughTheBridgeOfVertx() {
    int port = await(VertxBridge.start(host(), 0)).port();
    NetClient client = vertx().createNetClient();
    BusPath.Bus bus = await(client.connect(port, "127.0.0.1").map(VertxBridgeConnection::new));
    return ContractCase.all().stream().filter(each -> each.lostClients().isEmpty())
        .map(each -> DynamicTest.dynamicTest(each.toString(),
            () -> CaseRun.of(each, "VERTX_BRIDGE", () -> await(BusPath.open(bus)), false)))
        .onClose(() -> await(client.close()));
  }
}
