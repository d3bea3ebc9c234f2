package io.holdfast.types.schedule;

import io.holdfast.error.HoldfastException;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One field of a cron expression. Its methods take text in upper case, and throw {@link IllegalArgumentException}.
 *
 * @param cycle after so many numbers it begins again; 0 if it never does
 * @param names of the numbers from the least one on
 */
record CronField(String title, int least, int most, int cycle, List<String> names) {
  private static final List<String> DAYS = Stream.iterate(DayOfWeek.SUNDAY, day -> day.plus(1)).limit(7)
      .map(DayOfWeek::name).toList();
  private static final Pattern RANGE = Pattern.compile("(?:\\*|\\+?(\\w+)(?:-(\\w+))?|(?=/))(?:/(\\d{1,9}))?");

  static final CronField SECOND = new CronField("second", 0, 59, 60, List.of());
  static final CronField MINUTE = new CronField("minute", 0, 59, 60, List.of());
  static final CronField HOUR = new CronField("hour", 0, 23, 24, List.of());
  static final CronField DAY = new CronField("day of the month", 1, 31, 31, List.of());
  static final CronField MONTH = new CronField("month", 1, 12, 12,
      Arrays.stream(Month.values()).map(Month::name).toList());
  static final CronField WEEKDAY = new CronField("day of the week", 0, 7, 7, DAYS);
  static final CronField QUARTZ_WEEKDAY = new CronField("day of the week, which Quartz counts from Sunday,", 1, 7, 7,
      DAYS);
  static final CronField YEAR = new CronField("year", 1970, 2199, 0, List.of());

  /** The numbers of a list such as {@code 1,10-20/2}. */
  BitSet numbers(String list) {
    BitSet numbers = new BitSet();
    for (String range : list.split(",", -1)) {
      add(range, numbers);
    }
    return numbers;
  }

  /** Adds the numbers of one part of a list. A range may pass the end, as {@code 22-2} does. */
  void add(String range, BitSet numbers) {
    Matcher parts = RANGE.matcher(range);
    if (!parts.matches()) {
      throw new IllegalArgumentException("the " + title + " cannot be '" + HoldfastException.shortened(range) + "'");
    }
    int step = parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3));
    if (step < 1 || step > most - least + 1) {
      throw new IllegalArgumentException("a step of the " + title + " is 1 to " + (most - least + 1) + ", not " + step);
    }
    int first = parts.group(1) == null ? least : number(parts.group(1));
    if (parts.group(2) == null && cycle > 0 && first == least + cycle) { // Sunday as 7
      first = least;
    }
    int last = parts.group(2) != null ? number(parts.group(2))
        : parts.group(1) == null || parts.group(3) != null ? most : first;
    if (this == WEEKDAY && parts.group(2) != null) { // stored jobs have SUN as 7 wherever the range then ascends
      last = parts.group(2).startsWith("SUN") ? most : last;
      first = parts.group(1).startsWith("SUN") && last == most ? most : first;
    }
    if (last < first && cycle == 0) {
      throw new IllegalArgumentException("the range " + range + " ends before it begins");
    }
    for (int each = first; each <= (last < first ? last + cycle : last); each += step) {
      numbers.set(cycle == 0 ? each : least + (each - least) % cycle);
    }
  }

  /** A number, or a name in full or by its first three letters. */
  int number(String text) {
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).equals(text) || text.length() == 3 && names.get(i).startsWith(text)) {
        return least + i;
      }
    }
    int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
    if (number < least || number > most) {
      throw new IllegalArgumentException("the " + title + " is " + least + " to " + most
          + (names.isEmpty() ? "" : " or a name such as " + names.get(1).substring(0, 3)) + ", not '"
          + HoldfastException.shortened(text) + "'");
    }
    return number;
  }
}
