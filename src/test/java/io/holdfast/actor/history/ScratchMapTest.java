package io.holdfast.actor.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.SlowDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A history keeps to its part of the heap, whatever the sizes of its states. */
class ScratchMapTest {
  private static final int WORK_BYTES = 256 << 10;
  private static final int SMALL_ITEMS = 5_000;
  private static final int LARGE_ITEMS = 10;
  private static final int LARGE_BYTES = 400_000;

  @ParameterizedTest
  @ValueSource(ints = {0, SMALL_ITEMS}) // in place of small values, or behind them
  void largeValuesAfterManySmallOnesGoToDiskAtOnce(int first, @TempDir Path directory) {
    SlowDisk disk = new SlowDisk();
    try (ScratchMap map = new ScratchMap(new HistoryLimits(1, WORK_BYTES, 1, disk.in(directory).space()))) {
      for (int key = 0; key < SMALL_ITEMS; key++) {
        map.set("%05d".formatted(key), new byte[20]);
      }
      for (int key = first; key < first + LARGE_ITEMS; key++) {
        long before = disk.writtenBytes;
        map.set("%05d".formatted(key), new byte[LARGE_BYTES]);
        assertThat(disk.writtenBytes - before).isBetween((long) LARGE_BYTES, 5L * LARGE_BYTES);
      }
    }
  }
}
