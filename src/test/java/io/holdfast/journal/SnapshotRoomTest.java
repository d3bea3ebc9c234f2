package io.holdfast.journal;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.snapshot.Snapshots;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotRoomTest extends JournalOnDisk {
  private static final long MIB = 1 << 20;

  @Closing
  private final LogLines warnings = new LogLines(Snapshots.class);

  private List<Path> snapshots(String pattern) {
    try {
      return files(pattern);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What the snapshot that is being written leaves of the disk. */
  private long free() {
    return room.get() - snapshots(".*(snapshot|unfinished).*").stream().mapToLong(file -> file.toFile().length()).sum();
  }

  @Test
  void aSnapshotWithoutRoomSaysWhatItNeedsAndIsMadeOnceThatIsFree() {
    MemoryReplica replica = new MemoryReplica();
    DiskJournal journal = DiskJournal.open(options().setReserveBytes(MIB),
        new DiskJournal.Surroundings(wallClock::get, this::free, Runnable::run, progress -> { }));
    try {
      await(journal.start(replica), "the journal to start");
      fill(journal, replica, "ann", 1, 1);
      replica.say(replica.diaries.get(1L), 2, Collections.nCopies(64, "x".repeat(64 << 10))); // 4 MiB
      room.set(MIB * 3 / 4);
      until("a warning", () -> !warnings.messages().isEmpty());
      room.set(5 * MIB);
      until("a snapshot", () -> !snapshots("snapshot\\.[\\d_]+").isEmpty());
      assertThat(warnings.messages()).singleElement().asString().contains("0.7 MiB free, about 4.5 MiB needed");
    } finally {
      await(journal.close(), "the journal to close");
    }
  }
}
