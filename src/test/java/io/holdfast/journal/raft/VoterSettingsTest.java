package io.holdfast.journal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.kit.StartsCluster;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys.Log.Appender;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.junit.jupiter.api.Test;

class VoterSettingsTest {
  private static List<Long> electionTimeoutsMs() {
    RaftProperties settings = VoterSettings.voter(Path.of("unused"), 1 << 20);
    return List.of(Rpc.timeoutMin(settings).getDuration(), Rpc.timeoutMax(settings).getDuration());
  }

  @Test
  void aVoterAsksForVotesAfter500To700Ms() {
    assertThat(electionTimeoutsMs()).containsExactly(500L, 700L);
  }

  @Test
  void aSnapshotTravelsInPartsOfWhichASmallHeapHoldsSeveralCopies() {
    assertThat(Appender.snapshotChunkSizeMax(VoterSettings.voter(Path.of("unused"), 1 << 20)).getSize())
        .isLessThan(1 << 20);
  }

  @Test
  @StartsCluster(electionTimeoutMs = 2_000)
  void aTestCanLengthenTheElectionTimeout() {
    assertThat(electionTimeoutsMs()).containsExactly(2_000L, 2_800L);
  }

  @Test
  @StartsCluster(electionTimeoutMs = 3_001)
  void theElectionTimeoutHasALimit() {
    assertThatThrownBy(VoterSettingsTest::electionTimeoutsMs).hasMessageContaining("use 500 to 3000");
  }
}
