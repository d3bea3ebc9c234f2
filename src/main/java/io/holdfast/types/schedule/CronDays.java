package io.holdfast.types.schedule;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The two fields of a cron expression that choose days. */
final class CronDays {
  private static final Pattern LAST_DAY = Pattern.compile("L(?:-(\\d+))?(W)?");
  private static final Pattern NEAREST_WORKDAY = Pattern.compile("(\\d+)W");
  private static final Pattern OF_THE_MONTH = Pattern.compile("(\\w+)(?:L|#([1-5]))");
  private static final int WEEK = 7;

  private final List<Predicate<LocalDate>> monthRules = new ArrayList<>(); // none if the field is open
  private final List<Predicate<LocalDate>> weekRules = new ArrayList<>();

  /** @throws IllegalArgumentException when a field cannot be read */
  CronDays(String ofMonth, String ofWeek, CronField week) {
    if (!isAny(ofMonth)) {
      BitSet days = new BitSet();
      for (String part : ofMonth.split(",", -1)) {
        addOfMonth(part, days);
      }
      monthRules.add(date -> days.get(date.getDayOfMonth()));
    }
    if (!isAny(ofWeek)) {
      BitSet days = new BitSet();
      for (String part : ofWeek.split(",", -1)) {
        addOfWeek(part.equals("L") ? "SAT" : part, week, days);
      }
      weekRules.add(date -> days.get(week.least() + sinceSunday(date)));
    }
  }

  private static boolean isAny(String field) {
    return field.equals("*") || field.equals("?") || field.equals("*/1");
  }

  private void addOfMonth(String part, BitSet days) {
    Matcher last = LAST_DAY.matcher(part);
    Matcher nearest = NEAREST_WORKDAY.matcher(part);
    if (last.matches()) {
      int before = last.group(1) == null ? 0 : CronField.DAY.number(last.group(1));
      boolean works = last.group(2) != null;
      monthRules.add(date -> works ? isNearestWorkday(date, date.lengthOfMonth() - before)
          : date.getDayOfMonth() == date.lengthOfMonth() - before);
    } else if (nearest.matches()) {
      int day = CronField.DAY.number(nearest.group(1));
      monthRules.add(date -> isNearestWorkday(date, day));
    } else {
      CronField.DAY.add(part, days);
    }
  }

  /** Monday to Friday, and never in another month. */
  private static boolean isNearestWorkday(LocalDate date, int day) {
    if (day < 1 || day > date.lengthOfMonth()) {
      return false;
    }
    DayOfWeek weekday = date.withDayOfMonth(day).getDayOfWeek();
    int shift = weekday == DayOfWeek.SATURDAY ? day == 1 ? 2 : -1
        : weekday == DayOfWeek.SUNDAY ? day == date.lengthOfMonth() ? -2 : 1 : 0;
    return date.getDayOfMonth() == day + shift;
  }

  private void addOfWeek(String part, CronField week, BitSet days) {
    Matcher one = OF_THE_MONTH.matcher(part);
    if (one.matches()) {
      int weekday = (week.number(one.group(1)) - week.least()) % WEEK;
      int nth = one.group(2) == null ? 0 : Integer.parseInt(one.group(2));
      weekRules.add(date -> sinceSunday(date) == weekday && (nth == 0
          ? date.getDayOfMonth() + WEEK > date.lengthOfMonth() : (date.getDayOfMonth() - 1) / WEEK + 1 == nth));
    } else {
      week.add(part, days);
    }
  }

  private static int sinceSunday(LocalDate date) {
    return date.getDayOfWeek().getValue() % WEEK;
  }

  /** Whether neither field is open. */
  boolean namesBoth() {
    return !monthRules.isEmpty() && !weekRules.isEmpty();
  }

  /** @param needsBoth if both fields name days: whether the date must be in both, or in either */
  boolean has(LocalDate date, boolean needsBoth) {
    return namesBoth() && !needsBoth ? isIn(monthRules, date) || isIn(weekRules, date)
        : isIn(monthRules, date) && isIn(weekRules, date);
  }

  private static boolean isIn(List<Predicate<LocalDate>> rules, LocalDate date) {
    return rules.isEmpty() || rules.stream().anyMatch(rule -> rule.test(date));
  }
}
