package io.holdfast.host;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A voter without room on its disk does not claim to be a copy. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("journal/raft")
class FullVoterTest {
  @Test
  void itIsNotReadyUntilItHasRoomAgain() {
    try (LocalCluster cluster = new LocalCluster()) {
      AtomicLong room = new AtomicLong(Long.MAX_VALUE);
      cluster.host(new HostOptions());
      cluster.voter(new HostOptions());
      Host small = cluster.voter(new HostOptions(), room::get);
      until("it is ready", () -> small.notReady().isEmpty());
      room.set(0);
      until("it is not ready", () -> small.notReady().filter(why -> why.contains("is full")).isPresent());
      assertThat(small.notReady()).get().asString().startsWith("this host keeps no copy of the objects now");
      room.set(Long.MAX_VALUE);
      until("it is ready again", () -> small.notReady().isEmpty());
    }
  }
}
