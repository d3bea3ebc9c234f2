package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.store.BacklogRows.Row;
import io.holdfast.kit.Seeds;
import java.util.Comparator;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BacklogRowsTest {
  @Test
  void theyBehaveAsASortedMap() {
    Random random = Seeds.random(1);
    BacklogRows rows = new BacklogRows();
    TreeMap<Row, Row> model = new TreeMap<>(Comparator.comparingLong(Row::target).thenComparingLong(Row::number));
    for (int step = 0; step < 8_000; step++) {
      Row row = new Row(random.nextInt(3) - 1, random.nextInt(150), step, random.nextInt(200), step - 100, step % 999);
      boolean adds = step / 2_000 % 2 == 0 && random.nextInt(5) > 0;

      assertThat(rows.get(row)).isEqualTo(model.get(row));
      assertThat(rows.set(row, adds ? row : null)).isEqualTo(adds ? model.put(row, row) : model.remove(row));
      assertThat(rows.size()).isEqualTo(model.size());
      assertThat(rows.next(row, 3))
          .isEqualTo(model.tailMap(row).values().stream().filter(one -> one.dueMs() <= 3).findFirst().orElse(null));
      assertThat(rows.lowestNumber())
          .isEqualTo(model.values().stream().mapToLong(Row::number).min().orElse(Long.MAX_VALUE));
    }
  }
}
