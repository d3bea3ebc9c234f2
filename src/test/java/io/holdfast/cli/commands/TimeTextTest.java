package io.holdfast.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.settings.UsageException;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
  private static final Instant NINE = Instant.parse("2026-12-30T09:00:00Z");

  private static long time(String text) {
    return TimeText.time("--time", text, NINE.plusSeconds(5_400).toEpochMilli(), ZoneId.of("Europe/Berlin"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-30T09:00Z", "2026-12-30t09:00:00.000z", "2026-12-30T10:00+01:00", "2026-12-30 10:00",
      "2026-12-30 04:00:00 -0500", "2026-12-30 10:00+01", "2026-12-30 09:00 UTC", " 90m ago", "1h 30min ago",
      "1 hour 30 minutes ago", "90mago", "2026-12-30   10:00  +0100", "2026-12-30T09:00:00.Z", "1.5 hrs ago",
      "2026/12/30 10am", "2026-12-30 9:00 GMT", "2026-12-30T04:00[America/New_York]", "PT90M ago"})
  void readsATime(String text) {
    assertThat(time(text)).isEqualTo(NINE.toEpochMilli());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "09:00", "2026-12-30", "30.12.2026 09:00", "1798621200", "2026-02-30T09:00Z", "ago",
      "1M ago", "2026-10-25 02:30", "2026-03-29 02:30", "+999999999-12-30T09:00Z"})
  void refusesATimeThatItWouldHaveToGuess(String text) {
    assertThatThrownBy(() -> time(text)).isInstanceOf(UsageException.class).hasMessageContaining("--time");
  }

  @ParameterizedTest
  @CsvSource({"500ms,500", "90s,90000", "1m,60000", "1h30m,5400000", "7d,604800000", "2w,1209600000",
      "1 h 5 min,3900000", "1.5h,5400000", "7days,604800000", "PT30S,30000"})
  void readsADuration(String text, long ms) {
    assertThat(TimeText.duration("--keep", text)).isEqualTo(ms);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "7", "0s", "-1d", "1M", "P6M", "1mo", "6 months", "999999999w"})
  void refusesADurationThatItWouldHaveToGuess(String text) {
    assertThatThrownBy(() -> TimeText.duration("--keep", text)).hasMessageContaining("--keep");
  }
}
