package io.holdfast.host.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.MemoryJournal;
import org.junit.jupiter.api.Test;

class NumberFloorTest {
  private static final long NOW_MS = 1_800_000_000_000L;
  private static final long DAY_MS = 86_400_000;
  private static final long EXPORTED = MemoryJournal.firstNumber(NOW_MS);

  @Test
  void aClockThatIsADayBehindStillGivesEachImportAHigherFloor() {
    NumberFloor first = NumberFloor.above(EXPORTED, NOW_MS - DAY_MS);
    assertThat(first.value()).isGreaterThan(EXPORTED)
        .isLessThan(NumberFloor.above(EXPORTED, NOW_MS - DAY_MS + 1).value());
    assertThat(first.isFromClock()).isTrue();
  }

  @Test
  void withAClockThatWasNeverSetTheNumbersStillRise() {
    assertThat(NumberFloor.above(EXPORTED, 0)).isEqualTo(new NumberFloor(EXPORTED + (1L << 40), false));
  }
}
