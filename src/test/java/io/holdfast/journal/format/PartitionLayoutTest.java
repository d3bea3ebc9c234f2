package io.holdfast.journal.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionLayoutTest {
  private static final PartitionLayout LAYOUT = new PartitionLayout(1, "cluster", 12, 3, 7,
      Map.of("cart", true, "order", false), Set.of("kept"), List.of(), List.of());

  /** Stored objects would not be found any more if one of these changed. */
  @Test
  void theHashNeverChanges() {
    assertThat(Stream.of("{a}", "{tenant 7}jobs", "{größe}", "cart/42", "cart/43", "cart/").map(LAYOUT::partitionOf))
        .containsExactly(1, 9, 5, 8, 5, 2);
  }

  @ParameterizedTest
  @CsvSource({"{a}jobs, a", "{a}{b}, a", "{a}b/c, a", "cart/42, cart/42", "cart/{a}42, a", "cart/{}42, cart/{}42",
    "jobs,", "jobs{a},", "{}jobs,", "{jobs,", "jobs/{a},", "order/1,", "order/{a}1,", "{kept}jobs,", "cart/{kept}1,",
    "~node.{a},"})
  void whatDecidesThePartitionOfAName(String name, String key) {
    assertThat(LAYOUT.keyOf(name)).isEqualTo(key);
    assertThat(PartitionLayout.UNDIVIDED.keyOf(name)).isNull();
    for (int end = 0; end <= name.length(); end++) {
      assertThat(LAYOUT.mayHave(LAYOUT.partitionOf(name), name.substring(0, end))).isTrue();
    }
  }

  @Test
  void numberedActorsSpreadEvenly() {
    assertThat(IntStream.range(0, 120_000).boxed().collect(Collectors.groupingBy(
        key -> LAYOUT.partitionOf("cart/" + key), Collectors.counting())).values()).hasSize(12)
        .allMatch(count -> Math.abs(count - 10_000) < 400);
  }

  @Test
  void noTwoPartitionsGiveTheSameNumber() {
    LogHead head = new LogHead(2, 0);
    head.divide(5, LAYOUT);
    assertThat(List.of(head.newNumber(), head.newNumber())).containsExactly(17L, 29L);
  }
}
