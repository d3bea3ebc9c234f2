package io.holdfast.schema;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The ways in which people write numbers, times and the like. Each method returns null for other text. A spelling that
 * has two meanings, such as {@code 1,000} or {@code 01/02/2026}, is not among them.
 */
@ApiStatus.Internal
public final class Spellings {
  /** The limits keep a comparison cheap. */
  private static final int LONGEST = 1_000;
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\d++(_\\d{3})*+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d{1,3})?");
  private static final String CLOCK = "(?<hour>\\d\\d?)"
      + "(:(?<minute>\\d\\d)(:(?<second>\\d\\d)([.,](?<part>\\d{1,9}))?)?)?"
      + " ?(?<half>[ap]m)? ?(?<offset>z|utc|gmt|[-+]\\d\\d(:?\\d\\d){0,2})?";
  private static final Pattern TIME_OF_DAY = Pattern.compile(CLOCK, Pattern.CASE_INSENSITIVE);
  private static final Pattern MOMENT = Pattern.compile("(?<year>\\d{4})([-/])(?<month>\\d\\d?)\\2(?<day>\\d\\d?)([T ]"
      + CLOCK + "(\\[(?<zone>[\\w/+:-]{1,60})])?)?", Pattern.CASE_INSENSITIVE);
  private static final Pattern STOPWATCH = Pattern.compile("(\\d{1,9}):([0-5]\\d):([0-5]\\d(\\.\\d{1,9})?)");
  private static final Pattern AMOUNT = Pattern.compile("\\G(\\d{1,18}(?:\\.\\d{1,9})?) ?([a-zµ]+)(,? )?");
  private static final Pattern YEARS = Pattern.compile("(-?)P(?<years>\\d{1,7})Y((?<days>\\d{1,7})D)?(?<rest>(T.+)?)");
  private static final Pattern ID = Pattern.compile("(\\p{XDigit}{8})" + "-?(\\p{XDigit}{4})".repeat(3)
      + "-?(\\p{XDigit}{12})");
  private static final Set<String> TRUE = Set.of("true", "yes", "on", "1", "y", "t");
  private static final Set<String> FALSE = Set.of("false", "no", "off", "0", "n", "f");
  private static final Map<String, Duration> UNITS = new HashMap<>();

  static {
    Map.of("us µs microsecond microseconds", Duration.ofNanos(1_000), "ms millisecond milliseconds",
        Duration.ofMillis(1), "s sec secs second seconds", Duration.ofSeconds(1), "m min mins minute minutes",
        Duration.ofMinutes(1), "h hr hrs hour hours", Duration.ofHours(1), "d day days", Duration.ofDays(1),
        "w week weeks", Duration.ofDays(7))
        .forEach((names, unit) -> List.of(names.split(" ")).forEach(name -> UNITS.put(name, unit)));
  }

  private Spellings() {
  }

  /** {@code raiseSalary} becomes {@code raise_salary}. */
  public static String snakeCase(String javaName) {
    StringBuilder out = new StringBuilder(javaName.length() + 4);
    for (int i = 0; i < javaName.length(); i++) {
      char c = javaName.charAt(i);
      if (Character.isUpperCase(c)) {
        if (i > 0) {
          out.append('_');
        }
        out.append(Character.toLowerCase(c));
      } else {
        out.append(c);
      }
    }
    return out.toString();
  }

  static Boolean flag(String text) {
    String word = text.toLowerCase(Locale.ROOT);
    return TRUE.contains(word) ? Boolean.TRUE : FALSE.contains(word) ? Boolean.FALSE : null;
  }

  /** A BigDecimal, or a Double that is not finite. */
  public static Number number(String text) {
    if (text.length() <= LONGEST && NUMBER.matcher(text).matches()) {
      return new BigDecimal(text.replace("_", ""));
    }
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
      case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
      case "nan" -> Double.NaN;
      default -> null;
    };
  }

  /** A LocalDate, a LocalDateTime or a ZonedDateTime, by how much the text says. */
  public static Temporal moment(String text) {
    Matcher parts = MOMENT.matcher(text);
    return !parts.matches() ? null : valid(parts, all -> {
      LocalDate date = LocalDate.of(part(all, "year"), part(all, "month"), part(all, "day"));
      if (all.group("hour") == null) {
        return date;
      }
      LocalDateTime local = date.atTime(clock(all));
      ZoneId zone = all.group("zone") == null ? null : ZoneId.of(all.group("zone"));
      ZoneOffset offset = offset(all);
      return offset != null ? ZonedDateTime.ofInstant(local, offset, zone == null ? offset : zone)
          : zone != null ? local.atZone(zone) : local;
    });
  }

  /** A LocalTime or an OffsetTime. */
  static Temporal timeOfDay(String text) {
    Matcher parts = TIME_OF_DAY.matcher(text);
    return !parts.matches() ? null
        : valid(parts, all -> offset(all) == null ? clock(all) : clock(all).atOffset(offset(all)));
  }

  private static LocalTime clock(Matcher parts) {
    int hour = part(parts, "hour");
    if (parts.group("half") != null) {
      if (hour < 1 || hour > 12) {
        throw new DateTimeException("no hour of half a day");
      }
      hour = hour % 12 + (parts.group("half").equalsIgnoreCase("pm") ? 12 : 0);
    }
    String fraction = parts.group("part") == null ? "" : parts.group("part");
    return LocalTime.of(hour, part(parts, "minute"), part(parts, "second"),
        Integer.parseInt(fraction + "0".repeat(9 - fraction.length())));
  }

  private static ZoneOffset offset(Matcher parts) {
    String offset = parts.group("offset");
    return offset == null ? null : Character.isLetter(offset.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(offset);
  }

  private static int part(Matcher parts, String name) {
    return parts.group(name) == null ? 0 : Integer.parseInt(parts.group(name));
  }

  /** As in {@code PT1H30M}, {@code 1h30m}, {@code 90 minutes} or {@code 1:30:00}. */
  public static Duration duration(String text) {
    if (text.startsWith("-") && !text.startsWith("--")) {
      Duration positive = duration(text.substring(1));
      return positive == null ? null : valid(positive, Duration::negated);
    }
    Matcher stopwatch = STOPWATCH.matcher(text);
    if (stopwatch.matches()) {
      return Duration.parse(stopwatch.replaceFirst("PT$1H$2M$3S"));
    }
    return text.isEmpty() || text.length() > LONGEST ? null
        : valid(text, Character.isDigit(text.charAt(0)) ? Spellings::amounts : Duration::parse);
  }

  /** The same, but also with years of 365 days, as pydantic writes them. */
  static Duration durationOfPydantic(String text) {
    Matcher years = YEARS.matcher(text);
    return duration(!years.matches() ? text : years.group(1) + "P"
        + (365L * part(years, "years") + part(years, "days")) + "D" + years.group("rest"));
  }

  /** Units are in lower case, because {@code 1M} could be a month. */
  private static Duration amounts(String text) {
    Duration sum = Duration.ZERO;
    int end = 0;
    for (Matcher amount = AMOUNT.matcher(text); amount.find() && UNITS.containsKey(amount.group(2));) {
      BigDecimal[] seconds = new BigDecimal(amount.group(1))
          .multiply(BigDecimal.valueOf(UNITS.get(amount.group(2)).toNanos(), 9)).divideAndRemainder(BigDecimal.ONE);
      sum = sum.plusSeconds(seconds[0].longValueExact()).plusNanos(seconds[1].movePointRight(9).longValue());
      end = amount.end();
    }
    return end == text.length() ? sum : null;
  }

  static UUID uuid(String text) {
    Matcher parts = ID.matcher(text);
    return parts.matches() ? UUID.fromString(parts.replaceFirst("$1-$2-$3-$4-$5")) : null;
  }

  /** Returns null if the parts make no such time. */
  static <P, T> T valid(P parts, Function<P, T> make) {
    try {
      return make.apply(parts);
    } catch (DateTimeException | ArithmeticException noSuchTime) {
      return null;
    }
  }
}
