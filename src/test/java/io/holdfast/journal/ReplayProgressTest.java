package io.holdfast.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReplayProgressTest {
  private static long secondsLeft(long read, long all, long elapsedMs) {
    return new ReplayProgress(1, 1, read, all, elapsedMs).secondsLeft();
  }

  @Test
  void thereIsNoEstimateFromTheFirstFewBytes() {
    assertThat(secondsLeft(0, 1_000_000_000, 2_000)).isEqualTo(-1);
    assertThat(secondsLeft(90, 1_000_000_000, 2_000)).isEqualTo(-1);
  }

  @Test
  void laterItFollowsTheSpeedSoFar() {
    assertThat(secondsLeft(100_000_000, 1_000_000_000, 2_000)).isEqualTo(18);
    assertThat(secondsLeft(1_000_000_000, 1_000_000_000, 20_000)).isZero();
    assertThat(secondsLeft(Long.MAX_VALUE / 4, Long.MAX_VALUE / 2, 60_000)).isEqualTo(60);
    assertThat(secondsLeft(11, 10, 1_000)).as("a log that grew").isZero();
  }
}
