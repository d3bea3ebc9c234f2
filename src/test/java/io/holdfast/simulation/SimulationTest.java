package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Random faults break no promise. System properties: {@code holdfast.simulation.seed} for the first seed, and
 * {@code holdfast.simulation.seeds} for their number.
 */
class SimulationTest {
  private static final long FIRST = Long.getLong("holdfast.simulation.seed", Seeds.of(1));
  private static final int SEEDS = Integer.getInteger("holdfast.simulation.seeds", 500);

  @Test
  void noSeedBreaksAPromise() {
    List<String> findings = new ArrayList<>();
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      try {
        RandomRun.of(seed);
      } catch (AssertionError finding) {
        findings.add(findings.isEmpty() ? finding.getMessage() : finding.getMessage().lines().findFirst().orElse(""));
      }
    }
    assertThat(findings).isEmpty();
  }

  @Test
  void aSeedReplaysExactly() {
    for (long seed = FIRST; seed < FIRST + 20; seed++) {
      assertThat(RandomRun.of(seed)).as("seed %d", seed).isEqualTo(RandomRun.of(seed)).hasSizeGreaterThan(50);
    }
  }
}
