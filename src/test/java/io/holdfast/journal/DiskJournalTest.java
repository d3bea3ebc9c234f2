package io.holdfast.journal;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.MemoryReplica.Diary;
import io.holdfast.journal.files.FileCopy;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.format.LogHead;
import io.holdfast.kit.LongTest;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@LongTest
class DiskJournalTest extends JournalOnDisk {
  @Test
  void whatWasKeptComesBackInOrder() {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 500);
    fill(journal, new MemoryReplica(), "bob", 2, 300);
    await(append(journal, Records.opened("s/1")), "the session");
    stop(journal);
    MemoryReplica back = new MemoryReplica();
    start(back);
    assertThat(back.diaries.get(1L).said).isEqualTo(said("ann", 500));
    assertThat(back.diaries.get(2L).said).isEqualTo(said("bob", 300));
    assertThat(back.diaries.get(1L).made).isEqualTo(Records.made("ann", 1));
    assertThat(back.diaries.get(1L).wrong).isNull();
    assertThat(back.others).hasSize(1);
  }

  @Test
  void aHostHasTheSameIdAtEveryStart() {
    DiskJournal journal = start(new MemoryReplica());
    String node = journal.node().orElseThrow();
    stop(journal);
    assertThat(start(new MemoryReplica()).node()).contains(node);
  }

  @Test
  void aRecordOfManyMegabytesIsKeptWhole() {
    DiskJournal journal = start(new MemoryReplica());
    MemoryReplica replica = new MemoryReplica();
    fill(journal, replica, "ann", 1, 1);
    String long5 = "x".repeat(5_000_000);
    await(append(journal, Records.said("ann", 1, 2, long5)), "the long one");
    await(append(journal, Records.said("ann", 1, 3, "after")), "the next");
    stop(journal);
    MemoryReplica back = new MemoryReplica();
    start(back);
    assertThat(back.diaries.get(1L).said).containsExactly("ann 1", long5, "after");
  }

  @Test
  void numbersGoOnAboveAllThatWereGivenThoughTheClockIsSetBack() {
    DiskJournal journal = start(new MemoryReplica());
    long last = 0;
    for (int i = 0; i < 1_000; i++) {
      last = journal.newNumber();
    }
    fill(journal, new MemoryReplica(), "ann", last, 1);
    stop(journal);
    wallClock.addAndGet(-3_600_000);
    journal = start(new MemoryReplica());
    long next = journal.newNumber();
    assertThat(next).isGreaterThan(last);
    fill(journal, new MemoryReplica(), "bob", next, 1);
    stop(journal);
    wallClock.addAndGet(2 * 3_600_000);
    assertThat(start(new MemoryReplica()).newNumber()).isGreaterThan(next).isLessThan(1L << 53);
  }

  // ---------------------------------------------------------------- snapshots

  private void untilASnapshot() {
    until("exactly one snapshot", () -> {
      try {
        return files("snapshot\\.\\d+_\\d+").size() == 1 && files(".*unfinished").isEmpty();
      } catch (IOException e) {
        return false;
      }
    });
  }

  @Test
  void aSnapshotShortensTheLogAndIsReadBeforeIt() throws IOException {
    MemoryReplica replica = new MemoryReplica();
    JournalOptions small = options().setSnapshotBytes(200_000).setSnapshotRecords(1_000_000);
    DiskJournal journal = start(small, replica);
    for (int i = 1; i <= 20; i++) {
      fill(journal, replica, "diary-" + i, i, 2_000);
    }
    untilASnapshot();
    stop(journal);
    assertThat(files(".*unfinished")).isEmpty();
    MemoryReplica back = new MemoryReplica();
    journal = start(small, back);
    for (int i = 1; i <= 20; i++) {
      assertThat(back.diaries.get((long) i).said).isEqualTo(said("diary-" + i, 2_000));
      assertThat(back.diaries.get((long) i).wrong).isNull();
    }
    fill(journal, back, "later", 99, 5);
    stop(journal);
    MemoryReplica again = new MemoryReplica();
    start(small, again);
    assertThat(again.diaries).hasSize(21);
  }

  @Test
  void theLogIsBoundedWhateverIsWritten() throws IOException {
    MemoryReplica replica = new MemoryReplica();
    DiskJournal journal = start(options().setSnapshotBytes(1_000_000).setSnapshotRecords(1_000_000),
        replica);
    Diary diary = new Diary(Records.made("ann", 1));
    replica.diaries.put(1L, diary);
    await(append(journal, diary.made), "the making");
    long written = 0;
    String text = "y".repeat(100_000);
    for (int i = 1; written < 60_000_000; i++) {
      synchronized (replica) {
        diary.factNumber = i; // of which the state keeps nothing
      }
      await(append(journal, Records.said("ann", 1, i, text)), "a turn");
      written += text.length();
    }
    long log = 0;
    for (Path file : files("log_.*")) {
      log += Files.size(file);
    }
    assertThat(log).isLessThan(30_000_000);
    stop(journal);
    MemoryReplica back = new MemoryReplica();
    start(back);
    assertThat(back.diaries.get(1L).factNumber).isEqualTo(diary.factNumber);
  }

  @Test
  void whatAnEarlierRunDidNotGetRoundToDeletingIsDeleted() throws IOException {
    MemoryReplica replica = new MemoryReplica();
    for (int run = 1; run <= 3; run++) {
      DiskJournal journal = start(replica);
      fill(journal, replica, "run-" + run, run, 20);
      stop(journal);
    }
    JournalOptions often = options().setSnapshotBytes(1).setSnapshotRecords(1_000_000);
    MemoryReplica back = new MemoryReplica();
    DiskJournal journal = start(often, back);
    List<Path> old = files("log_\\d+-\\d+");
    Path copies = Files.createDirectory(directory.resolve("copies"));
    for (Path segment : old) {
      Files.copy(segment, copies.resolve(segment.getFileName()));
    }
    fill(journal, back, "run-4", 4, 20);
    until("the log to be shortened", () -> old.stream().noneMatch(Files::exists));
    stop(journal);
    for (Path segment : old) { // as after a kill in the midst of it
      Files.move(copies.resolve(segment.getFileName()), segment);
    }
    MemoryReplica again = new MemoryReplica();
    journal = start(often, again);
    fill(journal, again, "run-5", 5, 1_000); // more than the snapshot has
    until("the log to be shortened", () -> old.stream().noneMatch(Files::exists));
    fill(journal, again, "run-6", 6, 20);
    assertThat(journal.refusal()).isNull();
    stop(journal);
    MemoryReplica last = new MemoryReplica();
    start(last);
    assertThat(last.diaries).hasSize(6);
    assertThat(last.diaries.get(1L).said).isEqualTo(said("run-1", 20));
  }

  @Test
  void aSnapshotThatWasNotFinishedIsForgotten() throws IOException {
    MemoryReplica replica = new MemoryReplica();
    DiskJournal journal = start(replica);
    fill(journal, replica, "ann", 1, 10);
    stop(journal);
    Path sm = files("sm").get(0);
    Files.writeString(sm.resolve("snapshot.1_5.unfinished"), "HFSNAP01 half of it");
    MemoryReplica back = new MemoryReplica();
    start(back);
    assertThat(back.diaries.get(1L).said).hasSize(10);
    assertThat(files(".*unfinished")).isEmpty();
  }

  @Test
  void aSnapshotWithAFlippedBitIsRefused() throws IOException {
    MemoryReplica replica = new MemoryReplica();
    JournalOptions small = options().setSnapshotBytes(50_000).setSnapshotRecords(1_000_000);
    DiskJournal journal = start(small, replica);
    fill(journal, replica, "ann", 1, 5_000);
    untilASnapshot();
    stop(journal);
    Path snapshot = new LogFiles(directory).snapshot(); // a stop may leave the one before, which no start reads
    byte[] bytes = Files.readAllBytes(snapshot);
    bytes[bytes.length / 2] ^= 4;
    Files.write(snapshot, bytes);
    DiskJournal refused = open(small);
    assertThatThrownBy(() -> await(refused.start(new MemoryReplica()), "the start")).isInstanceOf(BadJournal.class)
        .hasMessageContaining(snapshot.getFileName().toString()).hasMessageContaining("byte");
  }

  // ---------------------------------------------------------------- the disk

  @Test
  void withoutRoomNothingIsTakenAndWhatWaitsIsKeptOnceThereIs() {
    DiskJournal journal = start(new MemoryReplica());
    MemoryReplica replica = new MemoryReplica();
    fill(journal, replica, "ann", 1, 3);
    room.set(249); // less than a quarter of the reserve
    until("the journal to see that the disk is full", () -> journal.refusal() != null);
    assertThat(journal.refusal()).contains("disk").contains("full").contains("Free some space")
        .contains("0.0 MiB free");
    Future<Void> waits = append(journal, Records.said("ann", 1, 4, "late")); // of a call that was let in before
    assertThat(waits.isComplete()).isFalse();
    room.set(Long.MAX_VALUE);
    await(waits, "what waited");
    until("the journal to take calls again", () -> journal.refusal() == null);
    stop(journal);
    MemoryReplica back = new MemoryReplica();
    start(back);
    assertThat(back.diaries.get(1L).said).containsExactly("ann 1", "ann 2", "ann 3", "late");
  }

  @Test
  void aBackupOfAFullDiskHasWhatWasAcknowledged() throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 3);
    room.set(0);
    until("the journal to see that the disk is full", () -> journal.refusal() != null);
    append(journal, Records.said("ann", 1, 4, "finds no room"));
    assertThat(textOf(journal.copy())).contains(said("ann", 3)).doesNotContain("finds no room");
  }

  @Test
  void aBackupLacksTheEntriesThatAreOnDiskButNotCommitted() throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 3);
    JournalDisk disk = new JournalDisk(options(), new LogHead(1, 0), room::get, Runnable::run);
    List<SegmentFile> segments = disk.files().segments();
    long committed = segments.get(segments.size() - 1).scan(entry -> { }).lastIndex();
    await(append(journal, Records.said("ann", 1, 4, "may be replaced")), "the next entry");
    assertThat(textOf(FileCopy.of(disk, Future.succeededFuture(), () -> committed))).contains(said("ann", 3))
        .doesNotContain("may be replaced");
    disk.stop();
  }

  private static String textOf(Future<JournalCopy> backup) throws IOException {
    try (JournalCopy copy = await(backup, "the backup")) {
      StringBuilder all = new StringBuilder();
      while (all.length() < copy.parts().stream().mapToLong(JournalCopy.Part::bytes).sum()) {
        all.append(new String(await(copy.read(all.length()), "a piece"), StandardCharsets.ISO_8859_1));
      }
      return all.toString();
    }
  }

  @Test
  void onANearlyFullDiskTheLogIsShortenedEarly() throws IOException {
    MemoryReplica replica = new MemoryReplica();
    DiskJournal journal = start(options().setSnapshotBytes(1L << 40).setSnapshotRecords(1_000_000), replica);
    fill(journal, replica, "ann", 1, 10);
    assertThat(files("snapshot\\..*")).isEmpty();
    room.set(900); // the reserve is 1,000
    until("the journal to see that the disk is full", () -> journal.refusal() != null);
    assertThat(journal.refusal(true)).as("what only makes data smaller").isNull();
    untilASnapshot();
  }

  @Test
  void theDiskIsSeenToBeFullBeforeAnythingIsWritten() {
    DiskJournal journal = start(new MemoryReplica());
    room.set(0);
    until("the journal to see that the disk is full", () -> journal.refusal() != null);
    room.set(Long.MAX_VALUE);
    until("the journal to see that there is room", () -> journal.refusal() == null);
  }

  @Test
  void whenMoreWaitsThanMayTheJournalRefuses() {
    DiskJournal journal = start(options().setWaitingBytes(10_000), new MemoryReplica());
    room.set(0);
    until("the journal to see that the disk is full", () -> journal.refusal() != null);
    List<Future<Void>> waiting = new ArrayList<>();
    waiting.add(append(journal, Records.made("ann", 1)));
    for (int i = 1; i < 200; i++) {
      waiting.add(append(journal, Records.said("ann", 1, i, "z".repeat(100))));
    }
    room.set(Long.MAX_VALUE);
    await(Future.all(waiting), "all that waited");
    assertThat(journal.refusal()).isNull();
  }

  @Test
  void aSecondProcessIsToldWhoHasTheDirectory() {
    start(new MemoryReplica());
    assertThatThrownBy(() -> open(options())).isInstanceOf(BadJournal.class)
        .hasMessageContaining("in use by process " + ProcessHandle.current().pid())
        .hasMessageContaining("another data directory");
  }

  @Test
  void aClosedJournalTakesNothing() {
    DiskJournal journal = start(new MemoryReplica());
    stop(journal);
    assertThatThrownBy(() -> await(append(journal, Records.made("ann", 1)), "a record")).isInstanceOf(
        Unavailable.class);
  }

  @Test
  void itIsForItsOwnerOnly() throws IOException {
    Path made = directory.resolve("a").resolve("journal");
    open(new JournalOptions(made));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(made))).isEqualTo("rwx------");
  }

  @Test
  void manyShortRunsMakeNoLogWithoutEnd() throws IOException {
    JournalOptions small = options().setSnapshotBytes(100_000).setSnapshotRecords(1_000_000);
    MemoryReplica replica = new MemoryReplica();
    for (int run = 1; run <= 5; run++) { // each writes half of what makes a snapshot
      DiskJournal journal = start(small, replica);
      fill(journal, replica, "diary-" + run, run, 1_200);
      stop(journal);
      MemoryReplica back = new MemoryReplica();
      DiskJournal look = open(small);
      await(look.start(back), "the journal to start");
      stop(look);
      replica = back;
    }
    DiskJournal journal = start(small, replica);
    fill(journal, replica, "last", 99, 3);
    untilASnapshot();
    stop(journal);
  }

  // ---------------------------------------------------------------- formats

  @Test
  void aDirectoryOfAnotherFormatIsRefused() throws IOException {
    stop(start(new MemoryReplica()));
    Path file = directory.resolve("journal.json");
    Files.writeString(file, Files.readString(file).replace("\"format\" : 1", "\"format\" : 2"));
    assertThatThrownBy(() -> open(options())).isInstanceOf(BadJournal.class).hasMessageContaining("format 2")
        .hasMessageContaining("version that wrote it");
  }

  @Test
  void aFileThatSaysNothingIsRefused() throws IOException {
    stop(start(new MemoryReplica()));
    Files.writeString(directory.resolve("journal.json"), "{");
    assertThatThrownBy(() -> open(options())).isInstanceOf(BadJournal.class).hasMessageContaining("not valid JSON");
    Files.delete(directory.resolve("journal.json"));
    assertThatThrownBy(() -> open(options())).isInstanceOf(BadJournal.class).hasMessageContaining("has logs but no");
  }
}
