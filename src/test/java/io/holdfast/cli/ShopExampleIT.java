package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The one command of {@code examples/java-actors} prints what its README shows. */
@ReleaseTest
@StartsCluster
@Tag("lane:guides") @Tag("actor") @Tag("examples")
class ShopExampleIT {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"1", "3"})
  void theShopOutlivesItsHost(String hosts) throws Exception {
    String shown = Files.readString(ShopExample.DIRECTORY.resolve("README.md")).split("```text\n")[1].split("```")[0];
    Map<String, String> environment = Map.of("HOLDFAST_JAVA_OPTS", HostJvm.SHORT_LIVED);
    try (CommandRun run = CommandRun.program(directory, environment,
        List.of(ShopExample.DIRECTORY.resolve("run").toAbsolutePath().toString(), hosts))) {
      run.awaitLine("ann has paid");
      Ended ended = run.ended();
      assertThat(ended.code()).as("%s", ended).isZero();
      assertThat(ended.out()).as("%s", ended).isEqualTo((hosts.equals("3") ? shown
          : shown.replaceAll("the leader .*", "the host was killed, and starts again")).lines().toList());
    }
  }
}
