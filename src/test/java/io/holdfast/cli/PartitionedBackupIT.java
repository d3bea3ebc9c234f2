package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An export is imported with another number of partitions. {@code DrillIT} makes such an export under load. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 2_000)
@Tag("lane:rescues") @Tag("journal")
class PartitionedBackupIT {
  @TempDir
  Path directory;

  /** Under load it is left to chance whether a target has taken a message that is still in an outbox. */
  @Test
  void messagesThatWereTakenDoNotRunAgain() throws Exception {
    Files.writeString(directory.resolve("backup.jsonl"), PartitionedJournalTest.EXPORT);
    succeeded(CommandRun.run(directory, TestHost.WITH_KEY,
        "journal", "import", "--data", "restored", "--partitions", "4", "backup.jsonl"));
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    try (TestHost host = ServedShop.host(directory, "--data", "restored", "--cluster", ClusterOfHosts.freeAddress(),
        "--cluster-secret-file", "secret").start()) {
      host.at("bridge");
      for (String cart : List.of("cart/{a}near", "cart/{b}far")) {
        until(cart + " has sent all", () -> !host.call(cart, "facts", "0").contains("message_sent"));
      }
      assertThat(host.call("{a}hits", "get")).isEqualTo("111");
    }
  }
}
