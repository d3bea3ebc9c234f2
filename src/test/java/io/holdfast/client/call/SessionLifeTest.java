package io.holdfast.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SessionLifeTest {
  private final SessionLife life = new SessionLife(10_000, 500);

  @Test
  void theLeaseCountsFromWhenTheLastAnsweredMessageWasSent() {
    assertThat(life.mayHaveEnded(500 + 9_000)).isFalse();
    assertThat(life.mayHaveEnded(500 + 10_000)).isTrue();
    life.answered(4_000);
    life.answered(3_000);
    assertThat(life.mayHaveEnded(4_000 + 9_000)).isFalse();
    assertThat(life.mayHaveEnded(4_000 + 10_000)).isTrue();
  }

  @Test
  void clocksMayDriftAndTimersMayBeLate() {
    assertThat(life.mayHaveEnded(500 + 10_000 - 200)).isTrue();
    assertThat(SessionLife.surely(30_000)).isBetween(29_500L, 29_600L);
    assertThat(SessionLife.surely(20)).isBetween(17L, 19L);
  }

  @Test
  void aLongAnswerKeepsTheSessionWhileItComes() {
    for (long ms = 500; ms < 60_000; ms += 100) {
      life.heardSince(ms);
      assertThat(life.mayHaveEnded(ms + 100)).isFalse();
    }
    assertThat(life.mayHaveEnded(60_000 + 5_000)).isTrue();
  }

  @Test
  void aSessionWithoutALeaseEndsWithItsConnectionOnly() {
    SessionLife none = new SessionLife(0, 500);
    assertThat(none.mayHaveEnded(1_000_000)).isFalse();
    assertThat(none.pingEveryMs()).isPositive();
  }

  @Test
  void anIdleSessionIsAskedForOftenEnough() {
    for (long leaseMs : new long[] {200, 1_000, 10_000, 600_000}) {
      SessionLife some = new SessionLife(leaseMs, 0);
      assertThat(some.mayHaveEnded(2 * (some.pingEveryMs() + some.tickMs()))).isFalse();
      assertThat(some.pingEveryMs()).isLessThan(some.silenceMs());
    }
  }
}
