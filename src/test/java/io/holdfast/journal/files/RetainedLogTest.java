package io.holdfast.journal.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.LogRetention;
import io.holdfast.journal.write.DiskRoom;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetainedLogTest {
  private static final long MIB = 1 << 20;

  @TempDir
  private Path journal;
  private final AtomicLong free = new AtomicLong(1L << 40);
  private final DiskRoom room = new DiskRoom(free::get, () -> 0, 64 * MIB);
  private RetainedLog retained;

  @BeforeEach
  void open() {
    retained = new RetainedLog(journal, new LogFiles(journal), room);
  }

  /** Writes sparse segments of ten entries each, and has a snapshot replace them. */
  private void replace(int segments, long bytes) throws IOException {
    Path current = Files.createDirectories(new LogFiles(journal).directory().resolve("current"));
    for (int i = 0; i < segments; i++) {
      try (RandomAccessFile file = new RandomAccessFile(
          current.resolve(SegmentFile.closedName(10L * i, 10L * i + 9)).toFile(), "rw")) {
        file.setLength(bytes);
      }
    }
    retained.beforeSnapshot(10L * segments);
    LogFiles.deleteAll(current);
  }

  private List<Long> kept() throws IOException {
    room.look();
    retained.look();
    return retained.segments().stream().map(SegmentFile::first).toList();
  }

  @Test
  void aHostWithoutAnArchiveKeepsNothing() throws IOException {
    replace(3, MIB);
    assertThat(kept()).isEmpty();
    assertThat(journal.resolve(RetainedLog.DIRECTORY)).doesNotExist();
  }

  @Test
  void aSegmentStaysUntilItIsCopiedOrTheArchiveIsForgotten() throws IOException {
    retained.keepFrom(19);
    replace(4, MIB);
    assertThat(kept()).containsExactly(10L, 20L, 30L);
    retained.keepFrom(20);
    assertThat(kept()).containsExactly(20L, 30L);
    open();
    assertThat(kept()).as("after a restart").containsExactly(20L, 30L);
    retained.keepFrom(LogRetention.NOTHING);
    assertThat(kept()).isEmpty();
    kept();
    kept();
    assertThat(journal.resolve(RetainedLog.DIRECTORY)).doesNotExist();
  }

  @Test
  void aDeadArchiveTakesOnlyAShareOfTheFreeDisk() throws IOException {
    retained.keepFrom(0);
    replace(20, 100 * MIB);
    assertThat(kept()).as("the latest gibibyte").hasSize(10).endsWith(190L);
    free.set(1_000 * MIB);
    assertThat(kept()).as("an eighth of the room").containsExactly(180L, 190L);
    free.set(63 * MIB);
    assertThat(kept()).as("nothing of a full disk").isEmpty();
  }
}
