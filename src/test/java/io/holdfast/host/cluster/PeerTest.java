package io.holdfast.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.objects.StopStage;
import io.holdfast.journal.format.Protocol;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerTest {
  private final Peer voter = new Peer(true, "v", "h", 1, "c", true, 3, "h:1", "1.0.0", Protocol.OWN.latest(), 7, "", "",
      true, false, HostClasses.UNKNOWN, Share.NONE, Optional.empty(), Map.of(), Peer.HostPhase.SERVING, StopStage.NONE,
      List.of());

  @Test
  void aGreetingBelowTheLeastProtocolIsRefusedWithTheVersionThatItNeeds() {
    assertThat(Peer.tooOld(DictValue.of("protocol", 6, "address", "10.0.0.2:7880", "version", "0.8.0")))
        .contains("the node at 10.0.0.2:7880 has version 0.8.0, and this version needs 0.9 or later on all nodes; "
            + "stop all of them, and start them again with one version");
    assertThat(Peer.tooOld(voter.toValue())).isEmpty();
  }

  @Test
  void aVoterSaysWhatTheLatestReleaseNeedsToLinkToIt() {
    assertThat(voter.toValue().get("consents")).isEqualTo(Value.of(true));
    assertThat(Peer.of(voter.toValue())).isEqualTo(voter);
  }
}
