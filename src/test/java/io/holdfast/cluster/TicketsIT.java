package io.holdfast.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.TicketsExample;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script of {@code examples/tickets}. {@code DrillIT} runs its classes on a cluster. */
@ReleaseTest
@Tag("lane:clusters") @Tag("examples")
class TicketsIT {
  @TempDir
  private Path directory;

  @Test
  void theCommandOfTheExamplePrintsWhatItsReadmeShows() throws Exception {
    try (CommandRun run = CommandRun.program(directory, Map.of("HOLDFAST_JAVA_OPTS", HostJvm.SHORT_LIVED),
        List.of(TicketsExample.DIRECTORY.resolve("run").toAbsolutePath().toString()))) {
      run.awaitLine("the host was killed");
      assertThat(String.join("\n", run.ended().out())).matches("20 orders are placed\nthe host was killed, and starts "
          + "again\n(\\d+) orders are confirmed, and \\d+ are cancelled\n\\1 seats are sold\n"
          + "Ann's latest orders are \\[20, 16, 12]; the search has read 4 states");
    }
  }
}
