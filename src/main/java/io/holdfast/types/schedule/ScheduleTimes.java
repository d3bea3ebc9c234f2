package io.holdfast.types.schedule;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The times of a cron expression in a zone, whose clocks may change. */
final class ScheduleTimes {
  private final List<CronExpression> expressions;
  private final ZoneRules rules;
  private final boolean runsOn;
  private final boolean bothDays;

  ScheduleTimes(String expression, String zone) {
    this(expression, zone, false);
  }

  /**
   * @param bothDays whether the job has {@link ScheduleFact.BothDays}
   * @throws BadArguments when the expression or the zone cannot be read
   */
  ScheduleTimes(String expression, String zone, boolean bothDays) {
    this.bothDays = bothDays;
    expressions = CronExpression.allOf(expression);
    try {
      rules = ZoneId.of(zone).getRules();
    } catch (DateTimeException e) {
      throw new BadArguments("'" + HoldfastException.shortened(zone) + "' is not a time zone; use a name such as "
          + "Europe/Berlin, or UTC");
    }
    runsOn = expressions.get(0).isOfAnyHour();
  }

  /** See {@link CronExpression#isInDoubt}. */
  boolean isInDoubt() {
    return expressions.stream().anyMatch(CronExpression::isInDoubt);
  }

  /** See {@link CronExpression#asksForBothDays}. */
  boolean asksForBothDays() {
    return expressions.stream().anyMatch(CronExpression::asksForBothDays);
  }

  private Optional<LocalDateTime> next(LocalDateTime from) {
    return expressions.stream().flatMap(each -> each.after(from, bothDays).stream()).min(Comparator.naturalOrder());
  }

  /** The first time after this one, both in milliseconds since 1970; {@link ScheduleFact#NEVER} if there is none. */
  long after(long ms) {
    Instant from = Instant.ofEpochMilli(ms);
    return (runsOn ? nextByInterval(from) : nextByClock(from)).map(Instant::toEpochMilli).orElse(ScheduleFact.NEVER);
  }

  /** Each time counts once: one that is skipped, when the clocks change; one that comes twice, the first time. */
  private Optional<Instant> nextByClock(Instant from) {
    LocalDateTime local = LocalDateTime.ofInstant(from, rules.getOffset(from));
    while (true) {
      Optional<LocalDateTime> next = next(local);
      if (next.isEmpty()) {
        return Optional.empty();
      }
      local = next.get();
      ZoneOffsetTransition change = rules.getTransition(local);
      Instant time = change != null && change.isGap() ? change.getInstant()
          : local.toInstant(change == null ? rules.getOffset(local) : change.getOffsetBefore());
      if (time.isAfter(from)) {
        return Optional.of(time);
      }
    }
  }

  /** The clock shows some times twice and others not at all, and the job runs whenever it shows one of its times. */
  private Optional<Instant> nextByInterval(Instant from) {
    Instant since = from;
    Instant looksFrom = from;
    while (true) {
      ZoneOffset offset = rules.getOffset(since);
      Optional<Instant> next = next(LocalDateTime.ofInstant(looksFrom, offset)).map(time -> time.toInstant(offset));
      ZoneOffsetTransition change = rules.nextTransition(since);
      if (next.isEmpty() || change == null || next.get().isBefore(change.getInstant())) {
        return next;
      }
      since = change.getInstant();
      looksFrom = since.minusSeconds(1); // the time of the change itself may be one
    }
  }
}
