package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;

@LongTest
@StartsCluster
class ClusterTurnTest {
  /** Another JVM that runs tests. */
  static final class Rival {
    public static void main(String[] arguments) throws IOException {
      try (FileChannel file = FileChannel.open(ClusterTurn.LOCK, StandardOpenOption.WRITE)) {
        System.out.print(file.tryLock() == null ? "waits" : "runs");
      }
    }
  }

  @Test
  void anotherJvmHasToWait() throws IOException {
    List<String> command = HostJvm.java();
    command.add(Rival.class.getName());
    assertThat(new ProcessBuilder(command).start().getInputStream()).asString(StandardCharsets.UTF_8)
        .isEqualTo("waits");
  }

  @Test
  @StartsCluster(electionTimeoutMs = 2_000)
  void hostsInOtherJvmsGetTheElectionTimeout() {
    assertThat(HostJvm.command()).contains("-D" + ClusterTurn.ELECTION_TIMEOUT + "=2000");
  }

  @Test
  void otherTestsKeepTheUsualTimeout() {
    assertThat(HostJvm.command()).noneMatch(option -> option.contains(ClusterTurn.ELECTION_TIMEOUT));
  }
}
