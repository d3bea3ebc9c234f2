package io.holdfast.overview;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.GeneratedFile;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.value.ValueJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code ActorsPageIT} shows the same samples to the dashboard. */
class FindingTest {

  @ParameterizedTest
  @EnumSource
  void theKindArrivesWhateverTheTextSays(Finding kind) {
    Stuck sent = kind.with(List.of("jobs"), List.of(), "Its operation add has not finished.", 0, 0);
    assertThat(Finding.of(JavaValues.toJava(JavaValues.toValue(sent), Stuck.class))).isEqualTo(kind);
  }

  @Test
  void aFindingWithoutAKindGetsThatOfItsReason() {
    Stuck sent = JavaValues.toJava(ValueJson.fromText("""
        {"reason": "no_taker", "objects": [], "clients": [], "text": "", "since_ms": 0, "waits": 0}"""), Stuck.class);
    assertThat(sent.kind()).isEqualTo("no_taker");
  }

  @ParameterizedTest
  @EnumSource
  void theManualExplainsEachLabel(Finding kind) throws IOException {
    assertThat(Files.readString(Path.of("docs/history.md")) + Files.readString(Path.of("docs/running.md")))
        .contains("`" + kind.label().toUpperCase(Locale.ROOT) + "`");
  }

  @ParameterizedTest
  @EnumSource
  void theReasonInAnAlertIsALabelToo(Reason reason) {
    assertThat(Finding.valueOf(reason.name()).reasons).containsExactly(reason);
  }

  @Test
  void aFindingOfALaterHostGetsAKindOfItsReason() {
    assertThat(FindingSamples.all()).allSatisfy(one -> assertThat(Finding.of(one).reasons).contains(one.reason()));
  }

  @Test
  void aHeadingHasAnAgeOnlyIfTheHostKnowsIt() {
    assertThat(Finding.NO_TAKER.heading(7_000)).isEqualTo("NO TAKER for 7 s");
    assertThat(Finding.DEAD_LETTERS.heading(7_000)).isEqualTo("DEAD LETTERS 7 s ago");
    assertThat(Finding.REFUSES_WRITES.heading(0)).isEqualTo("REFUSES WRITES");
  }

  @Test
  void theDashboardHasTheSameWords() throws IOException {
    GeneratedFile.check(Path.of("src/main/resources/io/holdfast/http/page/labels.js"), """
        /** The words of `holdfast top`. FindingTest generates this file from Finding and Column: do not edit it. */
        export const FINDINGS = [
        %s];

        export const COLUMNS = {
        %s};
        """.formatted(Arrays.stream(Finding.values()).map(FindingTest::row).collect(joining()),
        Arrays.stream(Column.values()).map(one -> "  " + key(one) + ": '" + one.title() + "',\n").collect(joining())),
        getClass());
  }

  private static String row(Finding kind) {
    return "  { kind: '%s', label: '%s', age: '%s', subject: '%s' },\n"
        .formatted(kind.key(), kind.label(), key(kind.age), kind.subject);
  }

  private static String key(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
