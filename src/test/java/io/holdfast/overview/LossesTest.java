package io.holdfast.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LossesTest {
  private static final String TYPE = "type_of_this_test";

  private final Losses losses = new Losses();
  @Closing
  private final LogLines log = new LogLines(Losses.class);

  private void drop(long nowMs, String object, String why) {
    losses.add(nowMs, new Loss(object, TYPE, Loss.Outcome.DROPPED, "jobs", 1, 0, why));
  }

  private List<String> lines() {
    synchronized (log) {
      return log.messages().stream().filter(line -> line.startsWith(TYPE)).toList();
    }
  }

  @Test
  void theFirstIsLoggedAtOnceAndTheRestInOneLineAMinuteLater() {
    IntStream.range(0, 1_500).forEach(ms -> drop(ms, "mail", "No room."));
    losses.logOverdue(Losses.LOG_EVERY_MS - 1);
    assertThat(lines()).containsExactly(TYPE + " 'mail': Dropped jobs: 1. No room.");
    losses.logOverdue(Losses.LOG_EVERY_MS);
    losses.logOverdue(5 * Losses.LOG_EVERY_MS);
    assertThat(lines()).hasSize(2).last().isEqualTo(TYPE + " 'mail': Dropped jobs: 1500. No room.");
  }

  @Test
  void manyObjectsFillNeitherTheLogNorTheMemory() {
    IntStream.range(0, 1_000).forEach(number -> drop(0, "visitor-" + number, "No room."));
    assertThat(lines()).hasSize(Losses.MOST_LINES);
    assertThat(losses.lately(0)).hasSize(Losses.MOST_KEPT).first().extracting(Loss::object).isEqualTo("visitor-999");
  }

  @Test
  void aCauseIsOneShortLineAndIsForgottenAfterADay() {
    drop(0, "mail", "a\nb\033[2J" + "x".repeat(5_000));
    assertThat(lines().get(0)).contains("a b [2J");
    assertThat(losses.lately(Losses.KEPT_MS).get(0).latest()).hasSize(Losses.LONGEST_CAUSE + 1);
    assertThat(losses.lately(Losses.KEPT_MS + 1)).isEmpty();
  }
}
