package io.holdfast.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keys order all values as conditions do, in both directions, whatever follows them. */
class SortKeyTest {
  private static final List<String> TEXTS = List.of("", "\0", "\0\0", "\1", "\2", "a", "a\0", "ab", "\u007f", "\u0080",
      "\u00ff", "\u0100", "\ud800", "\uffff", "\ud83c\udfe0");

  @Test
  void keysCompareAsTheirValues() {
    List<Object> all = new ArrayList<>(TEXTS);
    for (String number : "0 1 1.5 9 10 10.01 0.1 0.099 1E+58 1E+59 1E+60 1E-60 1E-61 1E-62 2E+999999999".split(" ")) {
      Stream.of(number, "-" + number).map(BigDecimal::new).map(ScalarKind::key).forEach(all::add);
    }
    all.addAll(List.of(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, Instant.MIN, Instant.MAX));
    for (long nanos : List.of(-1_000_000_000L, -1L, 0L, 1L, 256L, 1_000_000_000L)) {
      all.addAll(List.of(Instant.EPOCH.plusNanos(nanos), Duration.ofNanos(nanos), LocalTime.NOON.plusNanos(nanos),
          YearMonth.of(0, 1).plusMonths(nanos)));
    }
    for (Object one : all) {
      String key = SortKey.of(one);
      assertThat(SortKey.end("x" + key + "rest\0\u00ff", 1)).as("%s", one).isEqualTo(1 + key.length());
      assertThat(List.of(key, SortKey.reversed(key))).allMatch(each -> each.compareTo(SortKey.NULL) < 0);
      all.stream().filter(other -> Objects.requireNonNullElse(ScalarKind.order(one, other), 0) < 0).forEach(other -> {
        assertThat(key + SortKey.ABOVE).as("%s < %s", one, other).isLessThan(SortKey.of(other));
        assertThat(SortKey.reversed(SortKey.of(other)) + SortKey.ABOVE).isLessThan(SortKey.reversed(key));
      });
    }
  }

  @Test
  void namesKeepTheirOrderAndComeBack() {
    List<String> names = TEXTS.stream().map(key -> "order/" + key).sorted().toList();
    assertThat(names.stream().map(SortKey::ofName).sorted().map(key -> SortKey.nameIn("order", key + "7", 0)))
        .containsExactlyElementsOf(names);
  }
}
