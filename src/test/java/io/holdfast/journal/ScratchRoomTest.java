package io.holdfast.journal;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.snapshot.Shrinkage;
import io.holdfast.kit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The room that scratch files take, and what their end says about the journal. */
class ScratchRoomTest extends JournalOnDisk {
  private static final List<byte[]> PAGE = List.of(new byte[100_000]);

  private long nowNs;

  private JournalDisk disk() {
    return new JournalDisk(options().setSnapshotBytes(400_000), new LogHead(3, 1), room::get, Runnable::run);
  }

  @Test
  void aStartHasTheRoomOfTheScratchFilesThatItDeletes() throws IOException {
    Path old = Files.createFile(Files.createDirectories(directory.resolve("scratch")).resolve("facts-1"));
    DiskJournal journal = DiskJournal.open(options(), new DiskJournal.Surroundings(wallClock::get,
        () -> Files.exists(old) ? 0 : Long.MAX_VALUE, Runnable::run, progress -> { }));
    try {
      await(journal.start(new MemoryReplica()), "the journal to start");
      assertThat(journal.refusal()).isNull();
    } finally {
      await(journal.close(), "the journal to close");
    }
  }

  @Test
  void filesOfQueuesAndActorsAreNotRefusedForRoomThatHasComeBack() throws IOException {
    room.set(0);
    JournalDisk disk = disk();
    assertThatThrownBy(() -> disk.scratch().write(PAGE)).hasMessageContaining("the disk is full");
    room.set(50_000);
    for (int i = 0; i < 3; i++) { // as in a replay, which deletes as much as it writes
      assertThat(disk.scratch().write(PAGE).bytes()).isPositive();
      disk.scratch().takeRoom(100_000);
    }
  }

  private boolean callsAfter(Shrinkage shrinkage, int seconds) {
    nowNs += TimeUnit.SECONDS.toNanos(seconds);
    return shrinkage.callsForSnapshot();
  }

  @Test
  void actorsOrEntriesThatAreGoneCallForASnapshot() throws IOException {
    JournalDisk disk = disk();
    Shrinkage shrinkage = new Shrinkage(disk, () -> nowNs);
    disk.scratch().countData(100 << 20);
    assertThat(callsAfter(shrinkage, 60)).isFalse();
    disk.scratch().countData(-99 << 20);
    assertThat(callsAfter(shrinkage, 1)).as("at once").isFalse();
    assertThat(callsAfter(shrinkage, 3)).isTrue();
    assertThat(disk.scratch().factBytes()).as("of queues").isZero();
  }

  @Test
  void aBacklogThatIsGoneCallsForASnapshotUntilThereIsOne() throws IOException {
    JournalDisk disk = disk();
    Shrinkage shrinkage = new Shrinkage(disk, () -> nowNs);
    Scratch.FactFile file = disk.scratch().write(PAGE);
    assertThat(callsAfter(shrinkage, 60)).isFalse();
    file.delete();
    until("the end of the file", () -> disk.scratch().factBytes() == 0);
    assertThat(callsAfter(shrinkage, 1)).as("at once").isFalse();
    assertThat(callsAfter(shrinkage, 3)).isTrue();
    assertThat(callsAfter(shrinkage, 3)).as("soon after a try").isFalse();
    assertThat(callsAfter(shrinkage, 30)).isTrue();
    disk.scratch().snapshotIsComplete();
    assertThat(callsAfter(shrinkage, 60)).isFalse();
  }

  @Test
  @LongTest
  void theSnapshotIsMadeWithoutAnotherCall() throws IOException {
    MemoryReplica replica = new MemoryReplica();
    DiskJournal journal = start(options().setSnapshotBytes(400_000), replica);
    fill(journal, replica, "ann", 1, 1);
    journal.scratch().orElseThrow().write(PAGE).delete();
    until("a snapshot", () -> replica.captured > 0);
    assertThat(replica.captured).isEqualTo(1);
  }
}
