package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.session.Session;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random faults break no promise. System properties: {@code holdfast.simulation.seed} for the first seed, and
 * {@code holdfast.simulation.seeds} for their number.
 */
@LongTest
class SimulationTest {
  private static final long FIRST = Long.getLong("holdfast.simulation.seed", Seeds.of(1));
  private static final int SEEDS = Integer.getInteger("holdfast.simulation.seeds", TestExtent.of(200, 500));

  @Test
  void noSeedBreaksAPromise() {
    assertNoFindings(SEEDS, RandomRun::of);
  }

  /** Such a run takes four times as long. */
  @Test
  void noSeedBreaksAPromiseWithPartitions() {
    assertNoFindings((SEEDS + 4) / 5, RandomRun::withPartitions);
  }

  @Test
  void exactlyOneContinuationOfEachRequestAndTaskTakesEffect() {
    assertNoFindings((SEEDS + 4) / 5, RandomRun::withOrders);
  }

  @Test
  void noSeedBreaksAPromiseWithOutboxesOnDisk(@TempDir Path directory) {
    assertNoFindings((SEEDS + 9) / 10, seed -> RandomRun.withBacklog(seed, directory));
  }

  @Test
  void noSeedBeginsTwoLogsOrLeavesAVoterBehind() {
    assertNoFindings((SEEDS + 4) / 5, FoundingRun::of);
  }

  private static void assertNoFindings(int seeds, LongConsumer run) {
    List<String> findings = new ArrayList<>();
    for (long seed = FIRST; seed < FIRST + seeds; seed++) {
      try {
        run.accept(seed);
      } catch (AssertionError finding) {
        findings.add(findings.isEmpty() ? finding.getMessage() : finding.getMessage().lines().findFirst().orElse(""));
      }
    }
    assertThat(findings).isEmpty();
  }

  @Test
  void assertionsAreOn() {
    assertThat(Session.class.desiredAssertionStatus()).isTrue();
  }

  @Test
  void aSeedReplaysExactly() {
    for (long seed = FIRST; seed < FIRST + 20; seed++) {
      assertThat(RandomRun.of(seed)).as("seed %d", seed).isEqualTo(RandomRun.of(seed)).hasSizeGreaterThan(50);
    }
    for (long seed = FIRST; seed < FIRST + 5; seed++) {
      assertThat(RandomRun.withPartitions(seed)).as("seed %d", seed).isEqualTo(RandomRun.withPartitions(seed));
    }
  }
}
