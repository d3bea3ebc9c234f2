package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** In Berlin the clocks go from 2:00 to 3:00 on 29 March 2026, and from 3:00 back to 2:00 on 25 October. */
class ScheduleTimesTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  private static List<String> next(String expression, String from, int count) {
    ScheduleTimes times = new ScheduleTimes(expression, BERLIN.getId());
    long first = times.after(OffsetDateTime.parse(from).toInstant().toEpochMilli());
    return LongStream.iterate(first, times::after).limit(count)
        .mapToObj(ms -> Instant.ofEpochMilli(ms).atZone(BERLIN).toOffsetDateTime().toString()).toList();
  }

  @Test
  void aTimeThatIsSkippedComesWhenTheClocksChange() {
    assertThat(next("30 2 * * *", "2026-03-28T00:00+01:00", 3)).containsExactly("2026-03-28T02:30+01:00",
        "2026-03-29T03:00+02:00", "2026-03-30T02:30+02:00");
  }

  @Test
  void aTimeThatComesTwiceCountsOnce() {
    assertThat(next("30 2 * * *", "2026-10-24T00:00+02:00", 3)).containsExactly("2026-10-24T02:30+02:00",
        "2026-10-25T02:30+02:00", "2026-10-26T02:30+01:00");
  }

  @Test
  void severalSkippedTimesComeTogether() {
    assertThat(next("15,45 2,3 * * *", "2026-03-29T00:00+01:00", 3)).containsExactly("2026-03-29T03:00+02:00",
        "2026-03-29T03:15+02:00", "2026-03-29T03:45+02:00");
  }

  @Test
  void whatComesEveryHourIsNotDisturbed() {
    assertThat(next("*/30 * * * *", "2026-10-25T01:45+02:00", 6)).containsExactly("2026-10-25T02:00+02:00",
        "2026-10-25T02:30+02:00", "2026-10-25T02:00+01:00", "2026-10-25T02:30+01:00", "2026-10-25T03:00+01:00",
        "2026-10-25T03:30+01:00");
    assertThat(next("*/30 * * * *", "2026-03-29T01:15+01:00", 3)).containsExactly("2026-03-29T01:30+01:00",
        "2026-03-29T03:00+02:00", "2026-03-29T03:30+02:00");
  }

  @Test
  void daysOfTheWeekAndMonthsCount() {
    assertThat(next("0 9 * * 1-5", "2026-05-01T10:00+02:00", 2)).containsExactly("2026-05-04T09:00+02:00",
        "2026-05-05T09:00+02:00");
    assertThat(next("0 0 29 2 *", "2026-05-01T10:00+02:00", 1)).containsExactly("2028-02-29T00:00+01:00");
  }

  @Test
  void whatCannotBeReadIsRefused() {
    for (String expression : List.of("", "often", "61 * * * *", "* * * *", "0 0 0 * * *", "1".repeat(2_000))) {
      assertThatThrownBy(() -> new ScheduleTimes(expression, "UTC")).as(expression).isInstanceOf(BadArguments.class);
    }
    assertThatThrownBy(() -> new ScheduleTimes("* * * * *", "Berlin")).isInstanceOf(BadArguments.class)
        .hasMessageContaining("Europe/Berlin");
  }
}
