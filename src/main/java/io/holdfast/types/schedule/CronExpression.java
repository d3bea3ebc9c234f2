package io.holdfast.types.schedule;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The times of day and the dates that an expression of crontab, node-cron or Quartz means. It knows no time zones. */
final class CronExpression {
  private static final int LONGEST = 1_000;
  private static final Pattern NUMBERED_WEEKDAY = Pattern.compile("(^|[,+-])\\d|(^|,)\\*?/(?!1$)");
  private static final Map<String, String> NICKNAMES = Map.of("@YEARLY", "0 0 1 1 *", "@ANNUALLY", "0 0 1 1 *",
      "@MONTHLY", "0 0 1 * *", "@WEEKLY", "0 0 * * 0", "@DAILY", "0 0 * * *", "@MIDNIGHT", "0 0 * * *",
      "@HOURLY", "0 * * * *");

  private final String text;
  private final BitSet seconds;
  private final BitSet minutes;
  private final BitSet hours;
  private final CronDays days;
  private final BitSet months;
  private final BitSet years;
  private final boolean isOfAnyHour;
  private final boolean hasSixFields;
  private final boolean isInDoubt;

  /**
   * Reads an expression, or several in one: {@code 0 7 * * * || 30 8 * * *}, or the same as {@code 0|30 7|8 * * *}.
   *
   * @throws BadArguments when it cannot be read
   */
  static List<CronExpression> allOf(String expression) {
    if (expression.length() > LONGEST) {
      throw new BadArguments("a cron expression has at most " + LONGEST + " characters, not " + expression.length());
    }
    List<CronExpression> all = new ArrayList<>(1);
    for (String part : expression.split("\\|\\|", -1)) {
      List<String[]> fields = Stream.of(part.strip().split("\\s+")).map(field -> field.split("\\|", -1)).toList();
      int count = fields.stream().mapToInt(choices -> choices.length).max().orElseThrow();
      IntStream.range(0, count).forEach(i -> all.add(new CronExpression(fields.stream()
          .map(choices -> choices.length == count ? choices[i] : String.join("|", choices))
          .collect(Collectors.joining(" ")))));
    }
    return all;
  }

  private CronExpression(String expression) {
    text = expression.strip().toUpperCase(Locale.ROOT);
    try {
      List<String> fields = new ArrayList<>(List.of(NICKNAMES.getOrDefault(text, text).split("\\s+")));
      if (fields.size() < 5 || fields.size() > 7) {
        throw new IllegalArgumentException(text.startsWith("@")
            ? "the names are @yearly, @monthly, @weekly, @daily and @hourly"
            : "it needs 5 fields, or 6 with the second first, or 7 with the year last");
      }
      // Quartz, where Sunday is 1, needs a ? for the day of the month if it is given days of the week
      boolean isQuartz = fields.size() == 7 || fields.size() == 6 && fields.get(3).equals("?");
      hasSixFields = fields.size() == 6;
      isInDoubt = isQuartz && hasSixFields && NUMBERED_WEEKDAY.matcher(fields.get(5)).find();
      if (fields.size() == 5) {
        fields.add(0, "0");
      }
      seconds = CronField.SECOND.numbers(fields.get(0));
      minutes = CronField.MINUTE.numbers(fields.get(1));
      hours = CronField.HOUR.numbers(fields.get(2));
      days = new CronDays(fields.get(3), fields.get(5), isQuartz ? CronField.QUARTZ_WEEKDAY : CronField.WEEKDAY);
      months = CronField.MONTH.numbers(fields.get(4));
      years = CronField.YEAR.numbers(fields.size() == 7 ? fields.get(6) : "*");
      isOfAnyHour = fields.get(2).startsWith("*");
    } catch (IllegalArgumentException e) {
      throw new BadArguments("'" + HoldfastException.shortened(expression) + "' is not a cron expression: "
          + e.getMessage() + ". Write minute, hour, day of the month, month and day of the week, such as 30 2 * * 1-5");
    }
  }

  /** Whether the hour begins with {@code *}, so that it means an interval rather than a time of day. */
  boolean isOfAnyHour() {
    return isOfAnyHour;
  }

  /** Whether both Spring and Quartz take it, and mean other days: Spring's 1 is Monday, and that of Quartz Sunday. */
  boolean isInDoubt() {
    return isInDoubt;
  }

  /** Whether it names both kinds of days in the form of node-cron and Spring, where a date must be in both. */
  boolean asksForBothDays() {
    return hasSixFields && days.namesBoth();
  }

  /**
   * The first of its times after this one; empty if there is none.
   *
   * @param bothDays false to take a day of either kind in all forms, as crontab does
   */
  Optional<LocalDateTime> after(LocalDateTime from, boolean bothDays) {
    LocalDateTime time = from.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    while (time.getYear() < years.length()) {
      LocalDate date = time.toLocalDate();
      if (!years.get(time.getYear())) {
        time = date.withDayOfYear(1).plusYears(1).atStartOfDay();
      } else if (!months.get(time.getMonthValue())) {
        time = date.withDayOfMonth(1).plusMonths(1).atStartOfDay();
      } else if (!days.has(date, bothDays && hasSixFields)) {
        time = date.plusDays(1).atStartOfDay();
      } else if (!hours.get(time.getHour())) {
        time = time.truncatedTo(ChronoUnit.HOURS).plusHours(toNext(hours, time.getHour(), CronField.HOUR));
      } else if (!minutes.get(time.getMinute())) {
        time = time.withSecond(0).plusMinutes(toNext(minutes, time.getMinute(), CronField.MINUTE));
      } else if (!seconds.get(time.getSecond())) {
        time = time.plusSeconds(toNext(seconds, time.getSecond(), CronField.SECOND));
      } else {
        return Optional.of(time);
      }
    }
    return Optional.empty();
  }

  /** How far it is to the next of the numbers, or else to the end of the field. */
  private static int toNext(BitSet numbers, int now, CronField field) {
    int next = numbers.nextSetBit(now);
    return (next < 0 ? field.cycle() : next) - now;
  }
}
