package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.session.Session;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random faults break no promise. System properties: {@code holdfast.simulation.seed} for the first seed, and
 * {@code holdfast.simulation.seeds} for their number.
 */
@LongTest
class SimulationTest {
  /** The continuous build runs the seeds from 1 to this. */
  static final int USUAL_SEEDS = 65;
  /** It also runs this one, which finds a planted bug that those miss. */
  static final long FURTHER_SEED = 113;
  /** Any change of the product shifts what a seed does. So many later seeds may add what the usual ones have missed. */
  private static final int SPARE_SEEDS = 40;
  private static final long FIRST = Long.getLong("holdfast.simulation.seed", Seeds.of(1));
  private static final int SEEDS = Integer.getInteger("holdfast.simulation.seeds", TestExtent.of(USUAL_SEEDS, 500));

  @Test
  void noSeedBreaksAPromise(@TempDir Path directory) {
    Coverage coverage = new Coverage();
    assertNoFindings(SEEDS, seed -> RandomRun.of(seed, directory, coverage));
    if (FIRST == 1 && SEEDS >= USUAL_SEEDS) { // other seeds may miss something by chance
      RandomRun.of(FURTHER_SEED, directory.resolve("further"), coverage);
      LongStream.range(FIRST + SEEDS, FIRST + 10L * SEEDS).filter(seed -> coverage.gainsFrom(Mix.of(seed)))
          .limit(SPARE_SEEDS).forEach(seed -> RandomRun.of(seed, directory, coverage));
      assertThat(coverage.gaps()).as("what no seed has tested").isEmpty();
    }
  }

  @Test
  void noSeedBeginsTwoLogsOrLeavesAVoterBehind() {
    assertNoFindings((SEEDS + 4) / 5, FoundingRun::of);
  }

  @Test
  void noOrderlyStopRepeatsOrCutsOffACall() {
    assertNoFindings((SEEDS + 4) / 5, RollingRun::of);
  }

  @Test
  void noSeedCostsANodeWithoutAHostItsLockItsOrderOrACall() {
    Set<CallerRun.Trouble> met = EnumSet.noneOf(CallerRun.Trouble.class);
    assertNoFindings((SEEDS + 4) / 5, seed -> CallerRun.of(seed, met));
    if (SEEDS >= USUAL_SEEDS) {
      assertThat(met).containsExactly(CallerRun.Trouble.values());
    }
  }

  @Test
  void noSeedShowsHalfATransactionOrAnotherOrderThanASerialOne(@TempDir Path directory) {
    Set<TransactionRun.Situation> met = EnumSet.noneOf(TransactionRun.Situation.class);
    assertNoFindings((SEEDS + 4) / 5, seed -> met.addAll(TransactionRun.of(seed, directory)));
    if (SEEDS >= USUAL_SEEDS) {
      assertThat(met).containsExactly(TransactionRun.Situation.values());
    }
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
  void aSeedReplaysExactly(@TempDir Path one, @TempDir Path other) {
    for (long seed = FIRST; seed < FIRST + 3; seed++) {
      assertThat(RandomRun.of(seed, one, new Coverage())).as("seed %d", seed)
          .isEqualTo(RandomRun.of(seed, other, new Coverage())).hasSizeGreaterThan(50);
    }
    assertThat(CallerRun.of(FIRST, new HashSet<>())).isEqualTo(CallerRun.of(FIRST, new HashSet<>()));
  }
}
