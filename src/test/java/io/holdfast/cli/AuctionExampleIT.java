package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/auction}. It tests a loss, so it is not among the examples of a release. */
@LongTest
class AuctionExampleIT {
  private static final Path EXAMPLE = Path.of("examples/auction").toAbsolutePath();
  private static final String HAMMER = "the hammer falls on the lamp";

  @TempDir
  Path directory;

  private List<String> runUntilSold() throws Exception {
    List<String> command = HostJvm.java("-Dlogback.configurationFile=" + Path.of("conf/logback.xml").toAbsolutePath());
    command.add(EXAMPLE.resolve("AuctionExample.java").toString());
    try (CommandRun run = CommandRun.program(directory, Map.of(), command)) {
      run.awaitLine("lamp is sold to ");
      return run.kill().ended().out();
    }
  }

  @Test
  void theAuctionStaysClosedThroughAKill() throws Exception {
    List<String> first = runUntilSold();
    assertThat(first).containsOnlyOnce(HAMMER);
    assertThat(runUntilSold()).containsOnly(first.get(first.size() - 1));
    assertThat(Files.readAllLines(EXAMPLE.resolve("README.md"))).contains(HAMMER);
  }
}
