package io.holdfast.journal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.write.DiskRoom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArrivingSnapshotTest {
  private static final long PART = 1 << 20;
  private static final int PARTS = 4;

  private long free = 100 * PART;
  private long nowNs;
  private boolean replays;
  private LogFiles files;
  private DiskRoom room;
  private ArrivingSnapshot arriving;

  @BeforeEach
  void open(@TempDir Path directory) {
    files = new LogFiles(directory);
    room = new DiskRoom(() -> free, () -> nowNs, 2 * PART);
    arriving = new ArrivingSnapshot(files, room, () -> replays, () -> nowNs);
  }

  /** Returns the directory of the transfer, which it makes as Ratis does. */
  private Path send(String transfer, int part) throws IOException {
    return arriving.take(SnapshotChunkProto.newBuilder().setRequestIndex(part).setTotalSize(PARTS * PART)
        .setDone(part == PARTS - 1).addFileChunks(FileChunkProto.newBuilder().setOffset(part * PART)).build(), () ->
        Files.writeString(Files.createDirectories(tmp().resolve(transfer)).resolve("snapshot.1_9"), "").getParent());
  }

  private Path tmp() {
    return files.directory().resolve("tmp");
  }

  @Test
  void aTransferThatBreaksOffIsRemovedByTheNextOrAfterASilence() throws IOException {
    Path first = send("first", 0);
    Path second = send("second", 0);
    assertThat(first).doesNotExist();
    nowNs += ArrivingSnapshot.GIVEN_UP_NS;
    send("second", 1);
    nowNs += ArrivingSnapshot.GIVEN_UP_NS;
    arriving.look();
    assertThat(second).exists();
    assertThat(arriving.percent()).hasValue(25);
    nowNs++;
    arriving.look();
    assertThat(tmp()).isEmptyDirectory();
    assertThat(arriving.percent()).isEmpty();
  }

  @Test
  void oneThatDoesNotFitIsRefusedAtItsFirstPartOrWhenTheRoomGoes() throws IOException {
    free = PARTS * PART;
    assertThatThrownBy(() -> send("first", 0)).hasMessageContaining("no room for a snapshot that it needs, of 4.0 MiB");
    assertThat(tmp()).doesNotExist();
    assertThat(arriving.problem()).isPresent();
    free += PART;
    send("second", 0);
    assertThat(arriving.problem()).isEmpty();
    free -= 2 * PART;
    room.look();
    assertThatThrownBy(() -> send("second", 1)).hasMessageContaining("no room");
    assertThat(tmp()).isEmptyDirectory();
  }

  @Test
  void noneIsTakenWhileTheOneBeforeIsReplayed() throws IOException {
    replays = true;
    assertThatThrownBy(() -> send("first", 0)).hasMessageContaining("still replays");
    assertThat(tmp()).doesNotExist();
    assertThat(arriving.problem()).isEmpty();
    replays = false;
    assertThat(send("second", 0)).exists();
  }

  @Test
  void aStartRemovesWhatAKillHasLeftAndFindsTheSnapshotThatWasAboutToBeReplaced() throws IOException {
    send("first", 0);
    Path former = Files.createDirectory(files.directory().resolve("sm.tmp20260101-120000_000"));
    Files.writeString(former.resolve("snapshot.1_5"), "");
    files.tidyArrived();
    assertThat(tmp()).isEmptyDirectory();
    assertThat(files.snapshot()).hasFileName("snapshot.1_5");
    Files.writeString(Files.createDirectory(former).resolve("snapshot.1_3"), "");
    files.tidyArrived();
    assertThat(former).doesNotExist();
    assertThat(files.snapshot()).hasFileName("snapshot.1_5");
  }
}
