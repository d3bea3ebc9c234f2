package io.holdfast.host.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.JournalLoad;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The metrics of a host with several logs. */
class JournalMeterTest {
  @Test
  void countsAddUpAndStayWhenATermEnds() {
    JournalMeter meter = new JournalMeter();
    assertThat(meter.sum(Map.of(0, new JournalLoad(5, 50, 1, 900), 3, new JournalLoad(7, 70, 2, 800))))
        .contains(new JournalLoad(12, 120, 3, 800));
    assertThat(meter.sum(Map.of(0, new JournalLoad(6, 60, 0, 900), 3, new JournalLoad(0, 0, 0, 900))))
        .contains(new JournalLoad(13, 130, 0, 900));
    assertThat(meter.sum(Map.of(3, new JournalLoad(2, 20, 0, 900)))).contains(new JournalLoad(15, 150, 0, 900));
  }
}
