package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/orders-in-sql}. */
@ReleaseTest
@Tag("lane:commands") @Tag("actor") @Tag("examples")
class OrdersInSqlIT {
  private static final Path EXAMPLE = Path.of("examples/orders-in-sql").toAbsolutePath();

  @Test
  void theTableEqualsASearchAfterTheCopierAndTheHostWereKilled(@TempDir Path directory) throws Exception {
    String shown = Files.readString(EXAMPLE.resolve("README.md")).split("```text\n")[1].split("```")[0];
    try (CommandRun run = CommandRun.program(directory,
        Map.of("HOLDFAST_JAVA_OPTS", HostJvm.SHORT_LIVED), List.of(EXAMPLE.resolve("run").toString()))) {
      run.awaitLine("the host was killed");
      run.awaitLine("order/42");
      Ended ended = run.ended();
      assertThat(ended.code()).as("%s", ended).isZero();
      assertThat(ended.out()).as("%s", ended).isEqualTo(shown.lines().toList());
    }
  }
}
