package io.holdfast.types.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Call;
import io.holdfast.model.ObjectCall;
import io.holdfast.types.SharedSchedule;
import io.holdfast.types.SharedSchedule.Missed;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ScheduleObjectTest extends WithSchedule {
  private static final DictValue PUT = DictValue.of("object", "jobs", "op", "put", "args", List.of("report"));
  private static final long HOUR = 3_600_000;
  private static final long DAY = 24 * HOUR;

  // ---------------------------------------------------------------- when

  @Test
  void aJobRunsOnceAtItsTimeAndIsForgottenThen() {
    succeed();
    long time = kit.clock().wallMs() + 5_000;
    assertThat(call("at", "one", time, PUT)).isEqualTo(Value.of(true));
    assertThat(of("one", "next_ms")).isEqualTo(Value.of(time));
    kit.passTime(4_999);
    assertThat(calls()).isEmpty();
    kit.passTime(1);
    assertThat(calls()).singleElement().satisfies(call -> {
      assertThat(call).hasToString("jobs.put");
      assertThat(call.arguments().value(0)).isEqualTo(Value.of("report"));
      assertThat(call.caller().repeatable()).isTrue();
    });
    assertThat(call("size")).isEqualTo(Value.of(0));
    kit.passTime(DAY);
    assertThat(calls()).hasSize(1);
  }

  @Test
  void aJobRunsAfterItsDelayEvenIfTheHostRestartsMeanwhile() {
    succeed();
    call("after", "one", DAY, PUT);
    for (int i = 0; i < 3; i++) {
      kit.passTime(DAY / 4);
      kit = kit.restarted();
    }
    kit.passTime(DAY / 4 - 1);
    assertThat(calls()).isEmpty();
    kit.passTime(1);
    assertThat(calls()).hasSize(1);
  }

  @Test
  void aPausedHostNeitherBeginsARunNorRepeatsOne() {
    call("after", "open", 100, PUT);
    call("after", "later", 1_000, PUT);
    kit.passTime(200);
    kit.client().setPaused(true);
    kit = kit.restarted();
    kit.passTime(120_000);
    assertThat(calls()).hasSize(1);
    kit.client().setPaused(false);
    kit.passTime(1_000);
    assertThat(calls()).hasSize(3);
  }

  @Test
  void aJobRunsAtIntervalsUntilItIsRemoved() {
    succeed();
    call("every", "tick", 1_000, PUT);
    kit.passTime(3_500);
    assertThat(calls()).hasSize(3);
    assertThat(of("tick", "runs")).isEqualTo(Value.of(3));
    assertThat(call("remove", "tick")).isEqualTo(Value.of(true));
    assertThat(call("remove", "tick")).isEqualTo(Value.of(false));
    kit.passTime(10_000);
    assertThat(calls()).hasSize(3);
    assertThat(failure("job", "tick")).isInstanceOf(Failed.class).hasMessageContaining("no job 'tick'");
  }

  @Test
  void aJobRunsAtATimeOfDayWhateverTheClocksDo() {
    ZoneId berlin = ZoneId.of("Europe/Berlin");
    kit.clock().setWall(LocalDate.of(2026, 3, 27).atTime(12, 0).atZone(berlin).toInstant().toEpochMilli());
    List<LocalTime> times = new ArrayList<>();
    kit.client().answers(call -> {
      times.add(Instant.ofEpochMilli(kit.clock().wallMs()).atZone(berlin).toLocalTime());
      call.succeed(Value.none());
    });
    call("cron", "nightly", "0 4 * * *", PUT, "Europe/Berlin");
    kit.passTime(3 * DAY);
    assertThat(times).containsExactly(LocalTime.of(4, 0), LocalTime.of(4, 0), LocalTime.of(4, 0));
  }

  @Test
  void oneTimerServesAllJobs() {
    for (int i = 0; i < 1_000; i++) {
      call("after", "job " + i, 1_000 + i, PUT);
    }
    assertThat(kit.timersSet()).isEqualTo(1);
    succeed();
    kit.passTime(2_000);
    assertThat(calls()).hasSize(1_000);
    assertThat(kit.timersSet()).isZero();
  }

  @Test
  void aClockThatIsSetIsNoticedWithinAMinute() {
    succeed();
    call("after", "one", DAY, PUT);
    kit.clock().setWall(kit.clock().wallMs() + DAY);
    kit.passTime(60_000);
    assertThat(calls()).hasSize(1);
  }

  @Test
  void aClockThatGoesBackRepeatsNoRun() {
    succeed();
    call("every", "hourly", HOUR, PUT);
    kit.passTime(HOUR);
    kit.clock().setWall(kit.clock().wallMs() - HOUR / 2);
    kit.passTime(HOUR);
    assertThat(calls()).hasSize(1);
    kit.passTime(HOUR / 2);
    assertThat(calls()).hasSize(2);
  }

  // ---------------------------------------------------------------- one job for many programs

  @Test
  void whoPlansTheSameJobAgainChangesNothing() {
    succeed();
    assertThat(call("every", "tick", 1_000, PUT)).isEqualTo(Value.of(true));
    kit.passTime(900);
    assertThat(call("every", "tick", 1_000, PUT)).isEqualTo(Value.of(false));
    kit.passTime(100);
    assertThat(calls()).hasSize(1);
    assertThat(call("every", "tick", 2_000, PUT)).as("another interval").isEqualTo(Value.of(true));
    assertThat(call("size")).isEqualTo(Value.of(1));
    long time = kit.clock().wallMs() + 500;
    assertThat(call("at", "one", time, PUT)).isEqualTo(Value.of(true));
    assertThat(call("at", "one", time, PUT)).isEqualTo(Value.of(false));
    assertThat(call("at", "one", time + 1, PUT)).isEqualTo(Value.of(true));
    assertThat(call("after", "one", 7, PUT)).isEqualTo(Value.of(false));
  }

  /** What an object does with calls that are numbered: each takes effect once. */
  private static final class Target {
    private final Set<String> numbers = new HashSet<>();

    void run(Call call) {
      numbers.add(call.caller().session() + " " + call.caller().callId());
    }
  }

  @Test
  void aNightlyJobOfManyProgramsRunsOnceEachNightThoughTheHostIsKilledAtThatSecond() {
    for (long seed = 1; seed <= 100; seed++) {
      Random random = Seeds.random(seed);
      kit = ObjectKit.of(ScheduleObject.class);
      Target target = new Target();
      int nights = 5;
      for (int program = 0; program < 5; program++) {
        call("cron", "nightly", "0 2 * * *", PUT);
      }
      long next = ((IntValue) of("nightly", "next_ms")).value();
      for (int night = 0; night < nights; night++) {
        kit.passTime(next + night * DAY - kit.clock().wallMs() - 1);
        for (int crash = random.nextInt(4); crash > 0; crash--) {
          int fate = random.nextInt(4);
          if (fate == 0) {
            kit.holdTasks(); // killed before the call leaves
          }
          kit.client().answers(call -> {
            if (fate > 1) {
              target.run(call); // killed before the answer comes
            }
            if (fate == 3) {
              call.succeed(Value.none());
            }
          });
          kit.passTime(1 + random.nextInt(3));
          kit = kit.restarted();
          kit.clock().setWall(kit.clock().wallMs() + random.nextInt(10_000));
          call("cron", "nightly", "0 2 * * *", PUT);
        }
        kit.client().answers(call -> {
          target.run(call);
          call.succeed(Value.none());
        });
        kit.passTime(HOUR);
        assertThat(target.numbers).as("seed %s, night %s", seed, night).hasSize(night + 1);
      }
      kit.verify();
    }
  }

  @Test
  void aCallThatCannotBeRepeatedIsShownAsUnknown() {
    call("after", "one", 1, PUT);
    kit.passTime(10);
    assertThat(calls()).hasSize(1);
    kit.client().endSession();
    kit = kit.restarted();
    kit.passTime(10);
    assertThat(calls()).as("it may have run").hasSize(1);
    assertThat(of("one", "error").toString()).contains("Unknown");
  }

  // ---------------------------------------------------------------- what was missed

  private int runsAfterDowntime(String missed, long downMs) {
    kit = ObjectKit.of(ScheduleObject.class);
    succeed();
    call("every", "hourly", HOUR, PUT, missed);
    kit.clock().setWall(kit.clock().wallMs() + downMs);
    kit = kit.restarted();
    kit.passTime(1_000);
    kit.verify();
    return calls().size();
  }

  @Test
  void missedRunsFollowTheRuleOfTheJob() {
    assertThat(runsAfterDowntime("once", 5 * HOUR + 10)).isEqualTo(1);
    assertThat(runsAfterDowntime("all", 5 * HOUR + 10)).isEqualTo(5);
    assertThat(runsAfterDowntime("skip", 5 * HOUR + 10)).isZero();
    assertThat(runsAfterDowntime("skip", HOUR + 10)).as("hardly late").isEqualTo(1);
    kit.passTime(HOUR);
    assertThat(calls()).hasSize(2);
  }

  @Test
  void aJobNeverRunsTwiceAtATime() {
    call("every", "tick", 1_000, PUT);
    kit.passTime(5_500);
    assertThat(calls()).hasSize(1);
    assertThat(of("tick", "running")).isEqualTo(Value.of(true));
    calls().get(0).succeed(Value.none());
    kit.settle();
    assertThat(calls()).as("once for those that were missed").hasSize(2);
  }

  // ---------------------------------------------------------------- what goes wrong

  @Test
  void aTargetThatRefusesIsShownAndTheJobGoesOn() {
    kit.client().answers(call -> call.fail(new NoSuchObject("there is no object 'jobs'")));
    call("every", "tick", 1_000, PUT);
    call("after", "one", 1_000, PUT);
    kit.passTime(1_000);
    assertThat(of("tick", "error").toString()).contains("there is no object 'jobs'");
    assertThat(of("one", "next_ms")).as("it stays, with its error").isEqualTo(Value.none());
    succeed();
    kit.passTime(1_000);
    assertThat(of("tick", "error")).isEqualTo(Value.none());
    assertThat(call("after", "one", 1, PUT)).as("it is planned again").isEqualTo(Value.of(true));
    kit.passTime(1);
    assertThat(call("size")).isEqualTo(Value.of(1));
  }

  @Test
  void aHostThatIsNotReadyIsAskedAgainUnderTheSameNumber() {
    kit.client().refuses(new Unavailable("starting"));
    call("after", "one", 1, PUT);
    kit.passTime(500);
    kit.client().refuses(null);
    kit.client().answers(call -> call.fail(new Unavailable("no owner")));
    kit.passTime(500);
    succeed();
    kit.passTime(200);
    assertThat(calls()).hasSizeGreaterThan(2).allMatch(call -> call.caller().callId() == 1);
    assertThat(call("size")).isEqualTo(Value.of(0));
  }

  @Test
  void aBatchThatFailsPlansNothing() {
    succeed();
    KitCall batch = kit.callAnonymously("batch", List.of(
        DictValue.of("op", "after", "args", List.of("one", 0, PUT)), DictValue.of("op", "job", "args", List.of("no"))));
    assertThat(batch.failure()).isInstanceOf(Failed.class);
    kit.passTime(10_000);
    assertThat(calls()).isEmpty();
    assertThat(call("size")).isEqualTo(Value.of(0));
  }

  @Test
  void whatCannotBePlannedIsRefused() {
    assertThat(failure("after", "", 1, PUT)).isInstanceOf(BadArguments.class);
    assertThat(failure("after", "n".repeat(SharedSchedule.LONGEST_NAME + 1), 1, PUT)).isInstanceOf(BadArguments.class);
    assertThat(failure("after", "x", -1, PUT)).isInstanceOf(BadArguments.class);
    assertThat(failure("every", "x", 99, PUT)).isInstanceOf(BadArguments.class);
    assertThat(failure("every", "x", SharedSchedule.LONGEST_MS + 1, PUT)).isInstanceOf(BadArguments.class);
    assertThat(failure("at", "x", kit.clock().wallMs() * 1_000, PUT)).isInstanceOf(BadArguments.class);
    assertThat(failure("at", "x", 1, DictValue.of("object", "", "op", "create", "args", List.of())))
        .isInstanceOf(BadArguments.class);
    assertThat(failure("at", "x", 1, DictValue.of("object", "order/1", "op", "$mend", "args", List.of())))
        .isInstanceOf(BadArguments.class);
    assertThat(failure("at", "x", 1, DictValue.of("object", "jobs", "op", "put", "args", 7)))
        .isInstanceOf(BadArguments.class).hasMessageContaining("'args'");
    assertThat(call("jobs")).isEqualTo(Value.list());
  }

  @Test
  void jobsAreListedByName() {
    for (String name : List.of("b", "c", "a")) {
      call("cron", name, "0 0 * * *", PUT);
    }
    assertThat(((ListValue) call("jobs", "a", 1)).items()).singleElement()
        .satisfies(job -> assertThat(job.toString()).contains("'name': 'b'", "'when': '0 0 * * * in UTC'"));
  }

  @Test
  void aWeekdayThatSpringAndQuartzCountDifferentlyIsRefused() {
    for (String days : List.of("1", "2-6", "MON,3", "6L", "2#1", "*/2", "MON || 0 0 8 ? * 2")) {
      assertThat(failure("cron", "job", "0 0 7 ? * " + days, PUT)).as(days).hasMessageContainingAll("Spring", "MON");
    }
    for (String days : List.of("MON", "FRI#3", "MON-FRI/2", "*", "2 *")) {
      assertThat(call("cron", days, "0 0 7 ? * " + days, PUT)).isEqualTo(Value.of(true));
    }
  }

  @Test
  void aStoredJobWithSuchAWeekdayKeepsItsDays() {
    kit = kit.restartedFrom(List.of(new ScheduleFact.Planned("job", ObjectCall.of("jobs", "put", "report"),
        Optional.empty(), Optional.of("0 0 7 ? * 1"), Optional.of("UTC"), Missed.ONCE, kit.clock().wallMs() + DAY)), 0);
    assertThat(call("cron", "job", "0 0 7 ? * 1", PUT)).isEqualTo(Value.of(false));
  }
}
