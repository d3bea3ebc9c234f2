package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.NodeProgram;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every case of {@code clients/contract} through the client for Node, in a process of its own. {@code
 * -Dholdfast.lossy.seconds=600} runs longer.
 */
@LongTest
@Tag("bridge") @Tag("clients/node")
class NodeContractIT extends ContractHost {
  private static final int SECONDS = Integer.getInteger("holdfast.lossy.seconds", TestExtent.of(0, 5));

  private static void assertHolds(int port, String extent, int seconds) throws Exception {
    String key = HexFormat.of().formatHex(KEY.getBytes(StandardCharsets.US_ASCII));
    try (CommandRun client = NodeProgram.start(Path.of("."), "src/test/node/contract_cases.mjs",
        "127.0.0.1:" + port, key, extent, Integer.toString(seconds))) {
      String done = client.awaitLine("DONE ", seconds + 60);
      assertThat(client.ended().out()).as("what failed").containsExactly(done);
      assertThat(Integer.parseInt(done.replace("DONE ", ""))).isGreaterThan(200);
    }
  }

  @Test
  void everyCaseHolds() throws Exception {
    assertHolds(bridgePort(), "all", 0);
  }

  @Test
  void everyCaseHoldsWhenConnectionsBreakAndRequestsAreRepeated() throws Exception {
    LossyNetwork network = await(new LossyNetwork(vertx(), bridgePort(), Seeds.of(1)).open());
    try {
      assertHolds(network.port(), "lossy", SECONDS);
      assertThat(network.broken()).isGreaterThan(100);
      assertThat(network.repeated()).isPositive();
    } finally {
      await(network.close());
    }
  }
}
