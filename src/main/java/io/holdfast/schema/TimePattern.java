package io.holdfast.schema;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/** The pattern in which a class stores a time, as its schema gives it. Immutable. */
record TimePattern(String text, DateTimeFormatter formatter, ZoneId zone) {
  /** Returns null if there is no pattern, or if Java cannot follow it. The locale and the zone may be empty. */
  static TimePattern of(String text, String locale, String zone) {
    try {
      return text.isEmpty() ? null : new TimePattern(text,
          DateTimeFormatter.ofPattern(text, Locale.forLanguageTag(locale)),
          zone.isEmpty() ? ZoneOffset.UTC : ZoneId.of(zone));
    } catch (RuntimeException unknown) {
      return null;
    }
  }

  /** A part of the fingerprint of an index. */
  @Override
  public String toString() {
    return text + " " + formatter.getLocale().toLanguageTag() + " " + zone;
  }

  /** Returns null for text in another form. */
  TemporalAccessor read(String given, boolean isMoment) {
    return Spellings.valid(given, same -> {
      TemporalAccessor read = formatter.parseBest(given, ZonedDateTime::from, LocalDateTime::from, LocalDate::from,
          OffsetTime::from, LocalTime::from, YearMonth::from);
      if (read instanceof ZonedDateTime) {
        return read;
      } else if (!formatter.format(read).equalsIgnoreCase(given)) { // Java reads 31 February as its last day
        return null;
      }
      return isMoment && read instanceof LocalDateTime local ? local.atZone(zone)
          : isMoment && read instanceof LocalDate date ? date.atStartOfDay(zone) : read;
    });
  }

  /** Returns null if the pattern has parts that the time lacks. */
  String write(TemporalAccessor time) {
    return Spellings.valid(time instanceof ZonedDateTime zoned ? zoned.withZoneSameInstant(zone) : time,
        formatter::format);
  }
}
