package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.BridgeOptions;
import io.holdfast.connection.ConnectionOptions;
import io.holdfast.host.HostOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Each time in an option can be a Duration, and means the same as in milliseconds. */
class DurationOptionsTest {
  private static void same(Object durations, Object millis) {
    assertThat(durations).usingRecursiveComparison().ignoringFields("users") // has a random key
        .isEqualTo(millis);
  }

  @Test
  void aDurationMeansTheSameAsMilliseconds() {
    Duration two = Duration.ofSeconds(2);
    Duration three = Duration.ofSeconds(3);
    Duration four = Duration.ofSeconds(4);
    HostOptions host = new HostOptions().setLongestLease(two).setAnonymousIdle(three);
    assertThat(host.getLongestLeaseMs()).isEqualTo(2_000);
    assertThat(host.getAnonymousIdleMs()).isEqualTo(3_000);
    same(new BridgeOptions(new byte[]{1}).setHandshake(two).setStall(three).setIdle(four),
        new BridgeOptions(new byte[]{1}).setHandshakeMs(2_000).setStallMs(3_000).setIdleMs(4_000));
    same(new ConnectionOptions(new byte[]{1}).setHandshake(two),
        new ConnectionOptions(new byte[]{1}).setHandshakeMs(2_000));
    BridgeAddress address = BridgeAddress.of("localhost", "key");
    assertThat(address.withLease(two).withPatience(three))
        .isEqualTo(address.withLeaseMs(2_000).withPatienceMs(3_000));
  }
}
