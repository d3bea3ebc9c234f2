package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.kit.ObjectKit;
import io.holdfast.types.BuiltInTypes;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeapEstimateTest {
  private static final long MB = 1_000_000;
  private static final ObjectType QUEUE = BuiltInTypes.all().stream().filter(type -> type.name().equals("queue"))
      .findFirst().orElseThrow();

  private static long estimateOfTwentyMegabytes(ObjectKit kit) {
    for (int i = 0; i < 200; i++) {
      kit.callAnonymously("put_many", Collections.nCopies(100, "x".repeat(1_000))).result();
    }
    return kit.runtime().heapBytes(Long.MAX_VALUE);
  }

  @Test
  void aSampleStandsForAllItems() {
    assertThat(estimateOfTwentyMegabytes(ObjectKit.of(QUEUE))).isBetween(20 * MB, 28 * MB);
  }

  @Test
  void itemsOnDiskDoNotCount(@TempDir Path directory) {
    DiskRoom room = new DiskRoom(() -> Long.MAX_VALUE, () -> 0, 1_000);
    ObjectKit kit = ObjectKit.onDisk(QUEUE, thread -> new ScratchDirectory(directory, MB, room, thread));
    assertThat(estimateOfTwentyMegabytes(kit)).isLessThan(3 * MB);
  }
}
