package io.holdfast.types.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  void rangesFromSundayToSundayMeanWhatTheyMeantInVersion02() {
    String friday = "2026-01-02T12:00+01:00";
    assertThat(next("0 7 * * 0-SUN", friday, 2)).containsExactly("2026-01-03T07:00+01:00", "2026-01-04T07:00+01:00");
    for (String sunday : List.of("SUN-7", "SUN-SUN")) {
      assertThat(next("0 7 * * " + sunday, friday, 2))
          .containsExactly("2026-01-04T07:00+01:00", "2026-01-11T07:00+01:00");
    }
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

  /** The first of May 2026 is a Friday. */
  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      0 7 * * SUN-THU;          05-03T07:00 05-04T07:00 05-05T07:00
      0 7 * * sat-sun;          05-02T07:00 05-03T07:00 05-09T07:00
      0 7 * * FRI-MON/2;        05-01T07:00 05-03T07:00 05-08T07:00
      0 7 * * 0;                05-03T07:00 05-10T07:00 05-17T07:00
      0 7 * * 7;                05-03T07:00 05-10T07:00 05-17T07:00
      0 7 * * */2;              05-02T07:00 05-03T07:00 05-05T07:00
      0 7 * June Monday;        06-01T07:00 06-08T07:00 06-15T07:00
      0 7 5 * MON;              05-04T07:00 05-05T07:00 05-11T07:00
      0 23-1 * * *;             05-01T01:00 05-01T23:00 05-02T00:00
      5/20 * * * *;             05-01T00:05 05-01T00:25 05-01T00:45
      */60 * * * *;             05-01T01:00 05-01T02:00 05-01T03:00
      0 7 * * * || 30 8 * * *;  05-01T07:00 05-01T08:30 05-02T07:00
      0|30 7|8 * * *;           05-01T07:00 05-01T08:30 05-02T07:00
      @hourly;                  05-01T01:00 05-01T02:00 05-01T03:00
      @daily;                   05-02T00:00 05-03T00:00 05-04T00:00
      @weekly;                  05-03T00:00 05-10T00:00 05-17T00:00
      @monthly;                 06-01T00:00 07-01T00:00 08-01T00:00
      */20 * * * * *;           05-01T00:00:20 05-01T00:00:40 05-01T00:01
      0 0 7 * * 1;              05-04T07:00 05-11T07:00 05-18T07:00
      0 0 7 ? * 1;              05-03T07:00 05-10T07:00 05-17T07:00
      0 0 7 ? * MON-FRI *;      05-01T07:00 05-04T07:00 05-05T07:00
      0 0 7 ? * 6L;             05-29T07:00 06-26T07:00 07-31T07:00
      0 0 7 ? * FRI#3;          05-15T07:00 06-19T07:00 07-17T07:00
      0 0 7 L * ?;              05-31T07:00 06-30T07:00 07-31T07:00
      0 7 1,L-2 * *;            05-01T07:00 05-29T07:00 06-01T07:00
      0 0 7 LW * ?;             05-29T07:00 06-30T07:00 07-31T07:00
      0 0 7 1W 8-11 ? 2026;     08-03T07:00 09-01T07:00 10-01T07:00
      """)
  void theFormsOfCrontabNodeCronAndQuartzAreRead(String expression, String times) {
    assertThat(next(expression, "2026-05-01T00:00+02:00", 3).stream().map(time -> time.substring(5, time.indexOf('+'))))
        .containsExactly(times.split(" "));
  }

  @Test
  void aDayThatNoYearHasNeverComes() {
    for (String expression : List.of("0 0 30 2 *", "0 0 0 * * ? 2020")) {
      assertThat(new ScheduleTimes(expression, BERLIN.getId()).after(1_800_000_000_000L)).isEqualTo(ScheduleFact.NEVER);
    }
  }

  @Test
  void whatCannotBeReadIsRefused() {
    for (String expression : List.of("", "often", "61 * * * *", "* * * *", "1".repeat(2_000), "0 7 * * 1-5/",
        "0 7 * * 1-", "0 7 * * 1,", "*/0 * * * *", "*/61 * * * *", "@reboot", "0 7 * * 8", "0 7 * * FRI#6",
        "0 7 L-40 * *", "0 0 7 ? * 0", "0 12 * * ? *", "0 0 7 * * ? 2030-2028", "1 2 3 4 5 6 7 8",
        "99999999999 * * * *", "0|1|2 7|8 * * *", "0 7 * * * ||", "H * * * *")) {
      assertThatThrownBy(() -> new ScheduleTimes(expression, "UTC")).as(expression).isInstanceOf(BadArguments.class);
    }
    assertThatThrownBy(() -> new ScheduleTimes("* * * * *", "Berlin")).isInstanceOf(BadArguments.class)
        .hasMessageContaining("Europe/Berlin");
  }
}
