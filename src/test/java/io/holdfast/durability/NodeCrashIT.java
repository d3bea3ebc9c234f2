package io.holdfast.durability;

import io.holdfast.bridge.RawClient;
import io.holdfast.cli.NodeProgram;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.TestExtent;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients in Node go on by themselves when their host is killed. Nothing acknowledged is lost or runs twice. */
@LongTest
@Tag("clients/node")
class NodeCrashIT {
  private static final int KILLS = Integer.getInteger("holdfast.node.kills", TestExtent.of(1, 2));

  @TempDir
  Path directory;

  @Test
  void busyClientsSurviveTheirHost() throws Exception {
    try (KilledHost host = new KilledHost(directory, List.of())) {
      host.start();
      try (CommandRun clients = NodeProgram.start(Path.of("."), "src/test/node/crash_cases.mjs",
          "127.0.0.1:" + host.awaitUp().getPort(), HexFormat.of().formatHex(RawClient.KEY))) {
        for (int kills = 0; kills < KILLS; kills++) {
          clients.type("next");
          clients.awaitLine("ROUND");
          host.kill();
          host.start();
        }
        clients.type("last");
        clients.awaitLine("ROUND");
        clients.endInput();
        clients.awaitLine("RIGHT");
      }
    }
  }
}
