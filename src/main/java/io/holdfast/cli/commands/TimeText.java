package io.holdfast.cli.commands;

import io.holdfast.schema.Spellings;
import io.holdfast.server.settings.UsageException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;

/** Reads the times and durations that people give to a command, in the {@link Spellings} that states have, too. */
final class TimeText {
  private static final Duration LONGEST = Duration.ofDays(36_500);

  private TimeText() {
  }

  /** Reads a duration such as {@code 90s}, {@code 1h30m} or {@code 7d}, in milliseconds. */
  static long duration(String option, String text) {
    long ms = durationOrZero(text);
    if (ms == 0) {
      throw UsageException.of(option, text, "use a number above 0 with one of the units ms, s, m, h, d and w, such as "
          + "90s or 7d, up to 100 years");
    }
    return ms;
  }

  private static long durationOrZero(String text) {
    Duration read = Spellings.duration(text.strip());
    return read == null || read.isNegative() || read.compareTo(LONGEST) > 0 ? 0 : read.toMillis();
  }

  /**
   * Reads a time, in milliseconds since 1970: {@code 2026-12-30T09:00Z}, the same with an offset or with none, or
   * {@code 10m ago}.
   *
   * @param zone that of a time without an offset
   */
  static long time(String option, String text, long nowMs, ZoneId zone) {
    String typed = text.strip();
    long agoMs = !typed.endsWith("ago") ? 0 : durationOrZero(typed.substring(0, typed.length() - "ago".length()));
    if (agoMs > 0) {
      return nowMs - agoMs;
    }
    String iso = typed.toUpperCase(Locale.ROOT).replaceFirst("(?<=\\d) +(?=\\d)", "T").replaceFirst(" *UTC$", "Z")
        .replaceFirst(" *([+-]\\d\\d):?(\\d\\d)$", "$1:$2").replaceFirst("(T.*[+-]\\d\\d)$", "$1:00");
    try {
      TemporalAccessor read = Spellings.moment(typed);
      if (read == null) { // options also take further spaces, and years of any length
        read = DateTimeFormatter.ISO_DATE_TIME.parseBest(iso, ZonedDateTime::from, LocalDateTime::from);
      }
      if (read instanceof ZonedDateTime zoned) {
        return zoned.toInstant().toEpochMilli();
      }
      LocalDateTime local = LocalDateTime.from(read); // refuses a mere date, which may mean its start or its end
      List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
      if (offsets.size() != 1) {
        throw UsageException.of(option, text, "the clocks of " + zone + " were changed then; add the offset, such as Z "
            + "or +01:00");
      }
      return local.toInstant(offsets.get(0)).toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw UsageException.of(option, text, "use a date and a time, such as 2026-12-30T09:00Z, 2026-12-30T10:00+01:00 "
          + "or, in this machine's time zone, '2026-12-30 10:00'; or a duration such as '10m ago'");
    }
  }
}
