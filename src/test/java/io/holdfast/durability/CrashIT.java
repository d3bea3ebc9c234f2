package io.holdfast.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.durability.CrashRun.Kind;
import io.holdfast.durability.CrashRun.Plan;
import io.holdfast.durability.CrashRun.Report;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Acknowledged means kept: a host is killed at any moment, and nothing that it has said is untrue afterwards.
 *
 * <p>System properties: {@code holdfast.crash.seconds}, how long; {@code holdfast.crash.seed}, for another seed;
 * {@code holdfast.crash.serve}, further arguments of {@code serve}, separated by blanks.
 */
@LongTest
@Tag("lane:objects") @Tag("object") @Tag("journal")
class CrashIT {
  private static final long SECONDS = Long.getLong("holdfast.crash.seconds", TestExtent.of(12, 60));
  private static final long SEED = Long.getLong("holdfast.crash.seed", Seeds.of(1_000));
  private static final List<String> SERVE = Arrays.stream(System.getProperty("holdfast.crash.serve", "").split(" "))
      .filter(argument -> !argument.isBlank()).toList();
  /** What is recorded of one run has to fit into memory; more time is more runs, each with its own seed and data. */
  private static final long SECONDS_OF_A_RUN = 60;
  private static final Kind KILLED = (vertx, directory, arguments, random, log) -> new KilledHost(directory, arguments);
  private static final Kind CUT_OFF = (vertx, directory, arguments, random, log) ->
      new CutOffHost(vertx, new KilledHost(directory, arguments));
  private static final int ANY_NUMBER = Integer.MAX_VALUE;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private Plan plan(long millis, int mostKills, Kind host, boolean keeps) {
    return new Plan(SEED, directory, List.of("--in-memory"), millis, mostKills, host, CrashRun.LONG_LEASE_MS,
        keeps);
  }

  static void assertNothingIsWrong(Plan plan, Report report) {
    assertThat(report.findings()).as("seed %d, data kept in %s:\n%s\n", plan.seed(), plan.directory(),
        String.join("\n\n", report.findings())).isEmpty();
  }

  @ReleaseTest
  @Test
  void whatIsAcknowledgedIsKeptThroughKillsAtAnyMoment() throws Exception {
    killAgainAndAgain(SECONDS / 2, SERVE);
  }

  @Test
  void whatIsAcknowledgedIsKeptThroughKillsWhileSnapshotsAreMade() throws Exception {
    Path config = Files.writeString(directory.resolve("often.json"), """
        {"journal": {"snapshotBytes": 4000, "spillBytes": 1}}
        """);
    List<String> serve = new ArrayList<>(List.of("--config", config.toString()));
    serve.addAll(SERVE);
    killAgainAndAgain(SECONDS / 2, serve);
    assertThat(Directories.walk(directory).map(file -> file.getFileName().toString())).as("what the host wrote")
        .anyMatch(name -> name.matches("snapshot\\.\\d+_\\d+")).anyMatch(name -> name.startsWith("checkpoint"));
  }

  private void killAgainAndAgain(long seconds, List<String> serve) throws Exception {
    int kills = 0;
    for (int i = 0; i * SECONDS_OF_A_RUN < seconds; i++) {
      long run = Math.min(SECONDS_OF_A_RUN, seconds - i * SECONDS_OF_A_RUN);
      Path data = Files.createDirectory(directory.resolve("run-" + i));
      Plan plan = new Plan(SEED + i, data, serve, run * 1_000, ANY_NUMBER, KILLED,
          CrashRun.LONG_LEASE_MS, true);
      Report report = CrashRun.run(plan);
      assertNothingIsWrong(plan, report);
      kills += report.kills();
    }
    assertThat(kills).as("kills in %d s", seconds).isGreaterThanOrEqualTo((int) seconds / 20);
  }

  @ReleaseTest
  @Test
  void aHostThatIsLeftAloneIsRight() throws Exception {
    Plan plan = plan(TestExtent.of(3_000, 5_000), 0, KILLED, true);
    Report report = CrashRun.run(plan);
    assertNothingIsWrong(plan, report);
    assertThat(report.answered()).isGreaterThan(500);
  }

  @ReleaseTest
  @Test
  void aHostThatIsOutOfReachNowAndThenIsRight() throws Exception {
    Plan plan = plan(60_000, 12, CUT_OFF, true);
    Report report = CrashRun.run(plan);
    assertNothingIsWrong(plan, report);
    assertThat(report.kills()).isGreaterThanOrEqualTo(2);
  }

  @ReleaseTest
  @Test
  void aHostThatForgetsIsFoundOut() throws Exception {
    Report report = CrashRun.run(plan(30_000, 1, KILLED, false));
    assertThat(report.kills()).isEqualTo(1);
    assertThat(report.findings()).anyMatch(finding -> finding.startsWith(Objects.VISITS + ": is "))
        .anyMatch(finding -> finding.startsWith(Objects.MARKS + ": wrong are "))
        .anyMatch(finding -> finding.startsWith("violated: no order explains how this call of " + Objects.VISITS));
  }
}
