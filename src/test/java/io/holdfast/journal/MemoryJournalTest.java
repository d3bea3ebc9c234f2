package io.holdfast.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryJournalTest {
  private long nowMs = 1_800_000_000_000L;

  @Test
  void tokensIncreaseFromHostToHostAndWhenTheClockGoesBack() {
    Journal older = new MemoryJournal(() -> nowMs);
    nowMs += 60_000;
    Journal younger = new MemoryJournal(() -> nowMs);
    assertThat(List.of(tokenAfter(0, younger), tokenAfter(1, older), tokenAfter(0, older), tokenAfter(1, younger),
        tokenAfter(-3_600_000, younger))).isSorted().doesNotHaveDuplicates();
  }

  private long tokenAfter(long ms, Journal journal) {
    nowMs += ms;
    return journal.newToken();
  }
}
