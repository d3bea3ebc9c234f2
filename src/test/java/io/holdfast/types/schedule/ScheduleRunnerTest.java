package io.holdfast.types.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedSchedule;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs come on time and once, whatever the clock, their targets and other programs do meanwhile. */
class ScheduleRunnerTest extends WithSchedule {
  private static final DictValue PUT = put("jobs");
  private static final long MINUTE = 60_000;
  private static final long DAY = 24 * 60 * MINUTE;
  private static final long YEAR = 365 * DAY;
  private static final Predicate<LocalDate> FIRST_MONDAY =
      day -> day.getDayOfMonth() <= 7 && day.getDayOfWeek() == DayOfWeek.MONDAY;

  private static DictValue put(String queue) {
    return DictValue.of("object", queue, "op", "put", "args", List.of("report"));
  }

  private long callsWithin(long ms, String object) {
    int before = calls().size();
    kit.passTime(ms);
    return calls().stream().skip(before).filter(call -> call.target().name().equals(object)).count();
  }

  private void answer(int call) {
    calls().get(call).succeed(Value.none());
    kit.settle();
  }

  private void moveClock(long ms) {
    kit.clock().setWall(kit.clock().wallMs() + ms);
  }

  // ---------------------------------------------------------------- a clock that jumps

  @ParameterizedTest
  @ValueSource(longs = {4_000, 5 * MINUTE})
  void jobsGoOnAfterTheClockWasAYearAhead(long aheadForMs) {
    succeed();
    call("every", "tick", 1_000, put("every"));
    call("cron", "minutely", "* * * * *", put("cron"));
    moveClock(YEAR);
    kit.passTime(aheadForMs);
    moveClock(-YEAR);
    assertThat(callsWithin(10_000, "every")).isBetween(8L, 10L);
    assertThat(callsWithin(3 * MINUTE, "cron")).isEqualTo(3);
  }

  @Test
  void jobsGoOnAtAHostWhoseClockIsRightAgain() {
    succeed();
    moveClock(YEAR);
    call("every", "tick", 1_000, put("every"));
    call("cron", "nightly", "0 2 * * *", put("cron"));
    call("after", "later", 10 * MINUTE, put("after"));
    kit.passTime(4_000);
    kit = kit.restoredAfter(-YEAR);
    assertThat(callsWithin(10 * MINUTE - 1, "after")).isZero();
    assertThat(callsWithin(5, "after")).as("it waits no longer than was asked").isEqualTo(1);
    assertThat(callsWithin(3_000, "every")).isEqualTo(3);
    call("remove", "tick");
    assertThat(callsWithin(2 * DAY, "cron")).isEqualTo(2);
  }

  @Test
  void aShortJumpRunsNothingEarly() {
    succeed();
    call("every", "tick", 1_000, put("every"), "all");
    call("after", "reminder", 30 * DAY, PUT);
    moveClock(YEAR);
    kit.passTime(4_000);
    moveClock(-YEAR);
    kit.passTime(MINUTE);
    assertThat(calls()).hasSize(64).allMatch(call -> call.target().name().equals("every"));
  }

  @Test
  void aHostThatStartsWithoutTheDateRunsNothingEarly() {
    succeed();
    call("every", "daily", DAY, PUT, "all");
    call("after", "reminder", 30 * DAY, PUT);
    kit.passTime(DAY + MINUTE);
    kit = kit.restartedAfter(-50 * YEAR);
    kit.passTime(MINUTE);
    moveClock(50 * YEAR);
    assertThat(callsWithin(DAY / 2, "jobs")).isZero();
    assertThat(callsWithin(DAY / 2, "jobs")).isEqualTo(1);
  }

  // ---------------------------------------------------------------- targets that do not answer

  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void fullQueuesHoldUpOnlyTheirOwnJobs(int queues) {
    kit.client().answers(call -> {
      if (call.target().name().equals("jobs")) {
        call.succeed(Value.none());
      }
    });
    for (int i = 0; i < 120 * queues; i++) {
      call("after", "reminder " + i, 1, put("full" + i % queues));
    }
    call("every", "tick", 1_000, PUT);
    assertThat(callsWithin(5_000, "jobs")).isEqualTo(5);
    List<Call> held = List.copyOf(calls());
    assertThat(held).hasSize(5 + (queues == 1 ? ScheduleOrder.MOST_CALLS_OF_LANE : ScheduleOrder.CROWDED));
    succeed();
    held.forEach(call -> call.succeed(Value.none()));
    kit.passTime(10);
    assertThat(call("size")).isEqualTo(Value.of(1));
  }

  @Test
  void callsWithoutAnAnswerHaveALimit() {
    for (int i = 0; i <= ScheduleOrder.MOST_CALLS; i++) {
      call("after", "reminder " + i, 1, put("full" + i));
    }
    kit.passTime(10);
    assertThat(calls()).hasSize(ScheduleOrder.MOST_CALLS);
    answer(0);
    assertThat(calls()).hasSize(ScheduleOrder.MOST_CALLS + 1);
  }

  @Test
  void aCallHasTheTimeLimitOfItsJobAlsoAfterARestart() {
    call("after", "short", 1, PUT);
    call("after", "very long", 1, PUT, 10 * MINUTE);
    assertThat(call("after", "very long", 1, PUT, 10 * MINUTE)).isEqualTo(Value.of(false));
    assertThat(call("after", "very long", 1, PUT, 20 * MINUTE)).isEqualTo(Value.of(true));
    kit.passTime(1);
    assertThat(calls()).extracting(call -> call.deadlineMs() - kit.nowMs()).containsExactly(MINUTE, 20 * MINUTE);
    kit = kit.restoredAfter(0);
    kit.passTime(1);
    assertThat(calls().get(3).deadlineMs() - kit.nowMs()).isEqualTo(20 * MINUTE);
    assertThat(failure("after", "x", 1, PUT, 99)).hasMessageContaining("'time_limit_ms'");
    assertThat(failure("after", "x", 1, PUT, SharedSchedule.LONGEST_MS + 1)).isInstanceOf(BadArguments.class);
  }

  // ---------------------------------------------------------------- a job that is changed while it runs

  @Test
  void aJobThatIsPlannedAnewWaitsForItsRun() {
    call("every", "tick", 1_000, PUT);
    kit.passTime(1_000);
    call("every", "tick", 500, put("other"));
    kit.passTime(2_000);
    call("remove", "tick");
    call("every", "tick", 200, put("third"));
    kit.passTime(2_000);
    assertThat(calls()).hasSize(1);
    assertThat(of("tick", "running")).isEqualTo(Value.of(true));
    answer(0);
    assertThat(calls()).extracting(Call::toString).containsExactly("jobs.put", "third.put");
  }

  @Test
  void aJobCanPlanItsNextRunWhileItRuns() {
    call("after", "poll", 1_000, PUT);
    kit.passTime(1_000);
    assertThat(call("after", "poll", 1_000, PUT)).isEqualTo(Value.of(true));
    answer(0);
    assertThat(callsWithin(999, "jobs")).isZero();
    assertThat(callsWithin(1, "jobs")).isEqualTo(1);
  }

  // ---------------------------------------------------------------- pause

  @Test
  void aPauseOutlastsRestartsAndNewPlansButNotItsJob() {
    succeed();
    call("every", "tick", 1_000, PUT);
    call("pause", "tick");
    kit = kit.restoredAfter(0);
    call("every", "tick", 2_000, PUT);
    assertThat(callsWithin(9_000, "jobs")).isZero();
    call("resume", "tick");
    assertThat(callsWithin(1, "jobs")).as("once for those that were missed").isEqualTo(1);
    call("pause", "tick");
    call("remove", "tick");
    call("every", "tick", 1_000, PUT);
    assertThat(callsWithin(1_000, "jobs")).isEqualTo(1);
  }

  // ---------------------------------------------------------------- slips

  @Test
  void aSlipThatCanBeKnownIsRefused() {
    kit.client().knows("hits", SharedCounter.class);
    assertThat(failure("after", "x", 1, put("hits"))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("counter has no operation 'put'");
    assertThat(failure("after", "x", 1, DictValue.of("object", "hits", "op", "add", "args", List.of("one"))))
        .isInstanceOf(BadArguments.class).hasMessageContaining("'amount'");
    assertThat(failure("after", "x", 1, put("jobs*"))).isInstanceOf(BadArguments.class);
    assertThat(call("after", "x", 1, DictValue.of("object", "hits", "op", "drop", "args", List.of())))
        .isEqualTo(Value.of(true));
  }

  @Test
  void eachFailedRunIsReportedAndItsErrorStaysDuringTheNext() {
    kit.client().answers(call -> call.fail(new NoSuchObject("there is no object 'jbos'")));
    call("every", "tick", 1_000, put("jbos"));
    kit.passTime(2_000);
    assertThat(kit.losses()).hasSize(2).allSatisfy(loss -> assertThat(loss.text()).contains("'tick'", "'jbos'"));
    kit.client().answers(call -> { });
    kit.passTime(1_000);
    assertThat(of("tick", "running")).isEqualTo(Value.of(true));
    assertThat(of("tick", "error").toString()).contains("'jbos'");
  }

  @Test
  void aScheduleThatGetsNoSessionSaysSo() {
    kit.client().refuses(new Unavailable("too many sessions"));
    call("after", "one", 1, PUT);
    kit.passTime(MINUTE + 1);
    assertThat(kit.losses()).singleElement().satisfies(loss -> assertThat(loss.text()).contains("too many sessions"));
  }

  // ---------------------------------------------------------------- hosts of an earlier version

  /** Plans a job, and returns the days of its next three runs. */
  private List<LocalDate> daysOf(String expression, String queue) {
    call("cron", "job", expression, put(queue));
    succeed();
    List<LocalDate> days = new ArrayList<>();
    while (days.size() < 3) {
      long nextMs = ((IntValue) of("job", "next_ms")).value();
      days.add(LocalDate.ofEpochDay(nextMs / DAY));
      moveClock(nextMs - kit.clock().wallMs());
      kit.passTime(2 * MINUTE);
    }
    assertThat(days).doesNotHaveDuplicates();
    return days;
  }

  @Test
  void sixFieldsNeedBothDaysAndTheOtherFormsEither() {
    assertThat(daysOf("0 0 9 1-7 * MON", "jobs")).allMatch(FIRST_MONDAY);
    assertThat(call("cron", "job", "0 0 9 1-7 * MON", PUT)).isEqualTo(Value.of(false));
    assertThat(daysOf("0 0 9 1-7 * MON", "others")).allMatch(FIRST_MONDAY);
    assertThat(of("job", "when")).isEqualTo(Value.of("0 0 9 1-7 * MON in UTC, if both days match"));
    kit.verify();
    for (String either : List.of("0 9 1-7 * MON", "0 0 9 1-7 * MON *", "0 0 9 1-7 * MON#2")) {
      assertThat(daysOf(either, "jobs")).as(either).anyMatch(FIRST_MONDAY.negate());
    }
  }

  @Test
  void aJobOfVersion03KeepsEitherDayUntilItIsRemoved() {
    call("cron", "job", "0 0 9 1-7 * MON", PUT);
    kit = kit.restartedFrom(kit.facts().stream().filter(fact -> !(fact instanceof ScheduleFact.BothDays)).toList(), 0);
    assertThat(call("cron", "job", "0 0 9 1-7 * MON", PUT)).isEqualTo(Value.of(false));
    assertThat(daysOf("0 0 9 1-7 * MON", "others")).anyMatch(FIRST_MONDAY.negate());
    call("remove", "job");
    assertThat(daysOf("0 0 9 1-7 * MON", "jobs")).allMatch(FIRST_MONDAY);
  }
}
