package io.holdfast.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigInteger;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private static final long[] PAUSES_MS = {0, 1, 3, 20, 1_000, Integer.MAX_VALUE, Long.MAX_VALUE / 4};

  @Test
  void thePauseDoublesUpToTheLongest() {
    assertThat(LongStream.range(-1, 5).map(new Backoff(20, 100)::pauseMs))
        .containsExactly(20L, 20L, 40L, 80L, 100L, 100L);
  }

  @Test
  void noCountOverflows() {
    for (long firstMs : PAUSES_MS) {
      for (long longestMs : PAUSES_MS) {
        Backoff backoff = new Backoff(firstMs, longestMs);
        for (int earlier = 0; earlier <= 130; earlier++) {
          BigInteger exact = BigInteger.valueOf(firstMs).shiftLeft(earlier).min(BigInteger.valueOf(longestMs));
          assertThat(backoff.pauseMs(earlier)).as("%s after %d", backoff, earlier).isEqualTo(exact.longValueExact());
        }
        assertThat(backoff.pauseMs(Long.MAX_VALUE)).isEqualTo(backoff.pauseMs(130));
      }
    }
  }

  @Test
  void jitterCoversItsRangeAndNoMore() {
    SplittableRandom random = new SplittableRandom(1);
    Backoff backoff = new Backoff(2, 8);
    assertThat(LongStream.range(2, 500).map(earlier -> backoff.jitteredMs(earlier, random)))
        .containsOnly(4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L);
    assertThat(LongStream.range(2, 500).map(earlier -> backoff.shortenedMs(earlier, random))).containsOnly(6L, 7L, 8L);
    assertThat(new Backoff(0, 8).jitteredMs(3, random)).isZero();
    assertThat(new Backoff(0, 8).shortenedMs(3, random)).isZero();
  }

  @Test
  void negativeAndEndlessPausesAreRefused() {
    assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(-1, 1));
    assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(1, -1));
    assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(1, Long.MAX_VALUE));
  }
}
