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

/** Runs {@code examples/transfer}, which the README and the guide to transactions quote. */
@LongTest
class TransferExampleIT {
  private static final Path EXAMPLE = Path.of("examples/transfer").toAbsolutePath();

  @Test
  void itPrintsWhatItsPageShows(@TempDir Path directory) throws Exception {
    List<String> command = HostJvm.java("-Djava.io.tmpdir=" + directory);
    command.add(EXAMPLE.resolve("Transfers.java").toString());
    assertThat(CommandRun.program(directory, Map.of(), command).ended().out()).containsSubsequence(
        ReadmeIT.blocks("text", Files.readString(EXAMPLE.resolve("README.md"))).getFirst().split("\n"));
  }

  @Test
  void theGuideQuotesIt() throws Exception {
    List<String> example = (Files.readString(EXAMPLE.resolve("Account.java"))
        + Files.readString(EXAMPLE.resolve("Transfers.java"))).lines().map(String::strip).toList();
    for (String block : ReadmeIT.blocks("java", Files.readString(Path.of("docs/transactions.md")))) {
      assertThat(example).containsSubsequence(block.lines().map(String::strip).toList());
    }
  }
}
