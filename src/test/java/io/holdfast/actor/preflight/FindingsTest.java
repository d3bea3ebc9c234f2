package io.holdfast.actor.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.preflight.Trial.RoundTrips;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The size of the report, and what a round trip may change. {@code ChangeReportTest} has the verdicts. */
class FindingsTest {
  private final Reviewer reviewer = new Reviewer(Optional.empty(), List.of());
  private final Findings report = new Findings(List.of());

  FindingsTest() {
    report.expect("t");
  }

  private void upgrade(String actor, Value stored, Value read, RoundTrips back) {
    Review review = reviewer.ofState(actor, 1, stored,
        new Trial(List.of(), 2, Optional.of(read), true, List.of(), Optional.ofNullable(back)));
    assertThat(review.changes()).hasSizeLessThan(110);
    report.add("t", review);
  }

  private static DictValue keysOf(int actor) {
    return new DictValue(IntStream.range(0, 300).boxed()
        .collect(Collectors.toMap(key -> Value.of(actor + "\u001b\n" + key + "x".repeat(500)), key -> Value.of(1))));
  }

  @Test
  void theKeysOfAMapShareOneRow() {
    IntStream.range(0, 20).forEach(actor ->
        upgrade("t/" + actor, DictValue.of("map", keysOf(actor)), DictValue.of("map", keysOf(-1)), null));

    assertThat(report.lines()).hasSize(6).contains("  map.*  is dropped in 20  1  (t/0)");
  }

  @Test
  void everNewFieldsAreCountedTogetherAndEscaped() {
    IntStream.range(0, 20).forEach(actor -> upgrade("t/\u001b" + actor, keysOf(actor), DictValue.of(), null));

    assertThat(report.warnings()).isEqualTo(ChangeTable.MOST_ROWS + 1);
    assertThat(report.lines()).allMatch(line -> line.matches("[ -~]{1,250}"))
        .anyMatch(line -> line.matches(" {2}\\.{3} +is dropped in 19 .*"));
  }

  @Test
  void roundingAndAClockAreNoDrift() {
    upgrade("t/1", DictValue.of("size", 0.3), DictValue.of("size", 3.0, "at", 1),
        new RoundTrips(1, Optional.of(DictValue.of("size", 0.1 + 0.2)), IntStream.of(2, 3, 4)
            .<Value>mapToObj(now -> DictValue.of("size", 3.0, "at", now)).toList(), Optional.empty()));

    assertThat(report.lines()).endsWith("Found no problems.");
  }
}
