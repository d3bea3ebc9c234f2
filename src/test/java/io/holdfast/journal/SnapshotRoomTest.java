package io.holdfast.journal;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.holdfast.journal.snapshot.Snapshots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class SnapshotRoomTest extends JournalOnDisk {
  private static final long MIB = 1 << 20;

  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> lines = new AppenderBase<>() {
    @Override
    protected void append(ILoggingEvent line) {
      warnings.add(line.getFormattedMessage());
    }
  };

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
    Logger logger = (Logger) LoggerFactory.getLogger(Snapshots.class);
    lines.start();
    logger.addAppender(lines);
    MemoryReplica replica = new MemoryReplica();
    DiskJournal journal = DiskJournal.open(options().setReserveBytes(MIB),
        new DiskJournal.Surroundings(wallClock::get, this::free, Runnable::run, progress -> { }));
    try {
      await(journal.start(replica), "the journal to start");
      fill(journal, replica, "ann", 1, 1);
      replica.say(replica.diaries.get(1L), 2, Collections.nCopies(64, "x".repeat(64 << 10))); // 4 MiB
      room.set(MIB * 3 / 4);
      until("a warning", () -> !warnings.isEmpty());
      room.set(5 * MIB);
      until("a snapshot", () -> !snapshots("snapshot\\.[\\d_]+").isEmpty());
      assertThat(warnings).singleElement().asString().contains("0.7 MiB free, about 4.5 MiB needed");
    } finally {
      logger.detachAppender(lines);
      await(journal.close(), "the journal to close");
    }
  }
}
