package io.holdfast.actor.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PackedRowsTest {
  @Test
  void itIsASortedSetWhileItGrowsAndShrinks() {
    Random random = Seeds.random(7);
    Supplier<String> any = () -> (char) random.nextInt(256) + "x".repeat(random.nextInt(50) == 0 ? 2_000 : 9)
        + random.nextInt(1_000);
    PackedRows rows = new PackedRows();
    TreeSet<String> model = new TreeSet<>();
    for (int i = 0; i < 6_000; i++) {
      String row = any.get();
      if (random.nextInt(3_000) < i % 3_000 && model.ceiling(row) != null) {
        rows.remove(model.ceiling(row));
        model.remove(model.ceiling(row));
      } else if (model.add(row)) {
        rows.add(row);
      }
      String high = String.valueOf((char) (row.charAt(0) + 30));
      NavigableSet<String> expected = model.subSet(row, false, high, false);
      List<String> found = new ArrayList<>();
      rows.between(row, high, i % 2 == 0).forEachRemaining(found::add);
      assertThat(found).isEqualTo(List.copyOf(i % 2 == 0 ? expected.descendingSet() : expected));
    }
  }
}
