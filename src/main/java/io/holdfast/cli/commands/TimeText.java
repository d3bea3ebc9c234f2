package io.holdfast.cli.commands;

import io.holdfast.server.settings.UsageException;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the times and durations that people give to a command. */
final class TimeText {
  private static final long DAY_MS = 86_400_000;
  private static final long LONGEST_MS = 36_500 * DAY_MS;
  private static final Map<String, Long> UNITS = Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "min", 60_000L,
      "h", 3_600_000L, "d", DAY_MS, "w", 7 * DAY_MS);
  /** In lower case only: to some tools, 1M is a month. */
  private static final Pattern PART = Pattern.compile("\\G(\\d{1,9}) ?(ms|min|[smhdw]) ?");
  private static final Pattern WITH_OFFSET = Pattern.compile(".*T.*(Z|[+-]\\d\\d:\\d\\d)");

  private TimeText() {
  }

  /** Reads a duration such as {@code 90s}, {@code 1h30m} or {@code 7d}, in milliseconds. */
  static long duration(String option, String text) {
    long ms = durationOrZero(text.strip());
    if (ms == 0) {
      throw UsageException.of(option, text, "use a number above 0 with one of the units ms, s, m, h, d and w, such as "
          + "90s or 7d, up to 100 years");
    }
    return ms;
  }

  private static long durationOrZero(String text) {
    long ms = 0;
    int end = 0;
    for (Matcher part = PART.matcher(text); ms <= LONGEST_MS && part.find(); end = part.end()) {
      ms += Long.parseLong(part.group(1)) * UNITS.get(part.group(2));
    }
    return end == text.length() && ms <= LONGEST_MS ? ms : 0;
  }

  /**
   * Reads a time, in milliseconds since 1970: {@code 2026-12-30T09:00Z}, the same with an offset or with none, or
   * {@code 10m ago}.
   *
   * @param zone that of a time without an offset
   */
  static long time(String option, String text, long nowMs, ZoneId zone) {
    String typed = text.strip();
    long agoMs = !typed.endsWith("ago") ? 0 : durationOrZero(typed.substring(0, typed.length() - "ago".length())
        .replaceAll("(?<=[\\d ])(?:(s)econd|(m)inute|(h)our|(d)ay|(w)eek)s?\\b", "$1$2$3$4$5"));
    if (agoMs > 0) {
      return nowMs - agoMs;
    }
    String iso = typed.toUpperCase(Locale.ROOT).replaceFirst("(?<=\\d) +(?=\\d)", "T").replaceFirst(" *UTC$", "Z")
        .replaceFirst(" *([+-]\\d\\d):?(\\d\\d)$", "$1:$2").replaceFirst("(T.*[+-]\\d\\d)$", "$1:00");
    try {
      if (WITH_OFFSET.matcher(iso).matches()) {
        return OffsetDateTime.parse(iso).toInstant().toEpochMilli();
      }
      LocalDateTime local = LocalDateTime.parse(iso);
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
