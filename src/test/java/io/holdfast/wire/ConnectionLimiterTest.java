package io.holdfast.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ConnectionLimiterTest {
  private final AtomicLong now = new AtomicLong(1_000_000);
  @Closing
  private final LogLines log = new LogLines(ConnectionLimiter.class);
  private final ConnectionLimiter limiter = new ConnectionLimiter(LoggerFactory.getLogger(ConnectionLimiter.class),
      "limits.bridge.connections", 3, 2, now::get);

  @Test
  void wrongKeysAreAnsweredLaterEachTimeAndForgivenInTime() {
    assertThat(limiter.wrongKey("a")).isEqualTo(50);
    assertThat(limiter.wrongKey("a")).isEqualTo(100);
    assertThat(limiter.wrongKey("b")).as("another peer").isEqualTo(50);
    for (int i = 0; i < 100; i++) {
      limiter.wrongKey("a");
    }
    assertThat(limiter.wrongKey("a")).isEqualTo(5_000);
    now.addAndGet(600_001);
    assertThat(limiter.wrongKey("a")).isEqualTo(50);
  }

  @Test
  void onePeerGetsFiveLinesAMinute() {
    for (int i = 0; i < 1_000; i++) {
      limiter.log("noisy", "did it again");
    }
    limiter.log("quiet", "did something");
    assertThat(log.events()).hasSize(6);
    now.addAndGet(60_000);
    limiter.log("noisy", "is still there");
    assertThat(log.messages().get(6))
        .isEqualTo("noisy: is still there (995 more refusals of this peer were not logged)");
  }

  @Test
  void whatAPeerSaidBeginsNoLineOfTheLogAndControlsNoTerminal() {
    limiter.log("liar", "asked for 'x\n2026-01-01 ERROR forged \r\u001b[31m\u009b\u2028\u202eend\u65e5'");
    assertThat(log.messages().get(0)).isEqualTo("liar: asked for 'x?2026-01-01 ERROR forged ??[31m???end\u65e5'");
  }

  @Test
  void placesAreGivenBack() {
    assertThat(limiter.enter()).isNull();
    assertThat(limiter.enter()).isNull();
    assertThat(limiter.enter()).hasMessageContaining("2 connections that are not authenticated");
    limiter.authenticated();
    assertThat(limiter.enter()).isNull();
    assertThat(limiter.enter()).hasMessageContaining("3 connections, its limit");
    limiter.leave(false);
    limiter.leave(true);
    limiter.leave(true);
    assertThat(limiter.connections()).isZero();
    assertThat(limiter.enter()).isNull();
  }

  @Test
  void peersAreForgottenRatherThanCollected() {
    for (int i = 0; i < 20_000; i++) {
      limiter.wrongKey("peer-" + i);
    }
    assertThat(limiter.wrongKey("peer-0")).as("forgotten").isEqualTo(50);
    assertThat(limiter.wrongKey("peer-19999")).as("remembered").isEqualTo(100);
  }
}
