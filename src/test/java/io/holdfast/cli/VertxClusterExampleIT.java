package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The one command of {@code examples/vertx-cluster} prints what its README shows. */
@ReleaseTest
@StartsCluster
@Tag("lane:guides") @Tag("host/network") @Tag("server") @Tag("examples")
class VertxClusterExampleIT {
  private static final Path EXAMPLE = Path.of("examples/vertx-cluster").toAbsolutePath();

  @TempDir
  private Path directory;

  @Test
  void setUpHasFewerThan15Lines() throws Exception {
    String code = Files.readString(EXAMPLE.resolve("Node.java"));
    assertThat((code.substring(code.indexOf("public class")) + Files.readString(EXAMPLE.resolve("node.json"))).lines())
        .hasSizeLessThan(15);
  }

  @Test
  void threeNodesOfTheVertxLauncherLoseTheirLeaderAndNothingElse() throws Exception {
    int port = Integer.parseInt(ClusterOfHosts.freeAddress().split(":")[1]);
    Path file = Files.writeString(directory.resolve("cluster.xml"), Files.readString(Path.of("cluster.xml"))
        .replaceAll("<member>127.0.0.1:(7880|570[23])</member>", "").replace("5701", "" + port));
    List<String> shown = Files.readString(EXAMPLE.resolve("README.md")).split("```text\n")[1].split("```")[0].lines()
        .toList();
    String addresses = String.join(" ", ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress(),
        ClusterOfHosts.freeAddress());
    try (CommandRun run = CommandRun.program(directory,
        Map.of("CLUSTER_XML", file.toString(), "ADDRESSES", addresses), List.of(EXAMPLE.resolve("run").toString()))) {
      run.awaitLine("the leader", CommandRun.BUILD_S);
      Ended ended = run.ended();
      assertThat(ended.code()).as("%s", ended).isZero();
      assertThat(ended.out()).as("%s", ended).isEqualTo(shown);
    }
  }
}
