package io.holdfast.types;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.holdfast.error.HoldfastException.BadArguments;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Optional;

/**
 * The times of a cron expression in a zone. The library reads expressions, but does not decide what a change of the
 * clocks means: it only sees zones that have none.
 */
final class ScheduleTimes {
  private static final int LONGEST = 1_000;
  private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

  private final ExecutionTime times;
  private final ZoneRules rules;
  private final boolean runsOn;

  /** @throws BadArguments when the expression or the zone cannot be read */
  ScheduleTimes(String expression, String zone) {
    if (expression.length() > LONGEST) {
      throw new BadArguments("a cron expression has at most " + LONGEST + " characters, not " + expression.length());
    }
    try {
      times = ExecutionTime.forCron(PARSER.parse(expression));
    } catch (IllegalArgumentException e) {
      throw new BadArguments("'" + expression + "' is not a cron expression: " + e.getMessage() + ". Write minute, "
          + "hour, day of the month, month and day of the week, such as 30 2 * * 1-5");
    }
    try {
      rules = ZoneId.of(zone).getRules();
    } catch (DateTimeException e) {
      throw new BadArguments("'" + zone + "' is not a time zone; use a name such as Europe/Berlin, or UTC");
    }
    runsOn = expression.strip().split("\\s+")[1].startsWith("*");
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
      Optional<ZonedDateTime> next = times.nextExecution(local.atZone(ZoneOffset.UTC));
      if (next.isEmpty()) {
        return Optional.empty();
      }
      local = next.get().toLocalDateTime();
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
      Optional<Instant> next = times.nextExecution(looksFrom.atZone(rules.getOffset(since))).map(Instant::from);
      ZoneOffsetTransition change = rules.nextTransition(since);
      if (next.isEmpty() || change == null || next.get().isBefore(change.getInstant())) {
        return next;
      }
      since = change.getInstant();
      looksFrom = since.minusSeconds(1); // the time of the change itself may be one
    }
  }
}
