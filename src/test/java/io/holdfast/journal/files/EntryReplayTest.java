package io.holdfast.journal.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.MemoryReplica;
import io.holdfast.journal.Records;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.snapshot.Checkpoints;
import io.holdfast.journal.snapshot.FollowerSnapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot, and the entries behind it. {@code LoneLogTest} has more about entries. */
class EntryReplayTest {
  @TempDir
  private Path directory;
  private final MemoryReplica replica = new MemoryReplica();
  private final AtomicLong read = new AtomicLong();
  private LogFiles files;
  private EntryReplay replay;

  @BeforeEach
  void open() {
    files = new LogFiles(directory);
    replay = new EntryReplay(files, replica::replay, read::addAndGet);
  }

  private void writeSnapshot(TermIndex at, long numbers, String text) throws IOException {
    Path unfinished = files.unfinishedSnapshot(at);
    try (SnapshotFile.Output out = new SnapshotFile.Output(unfinished, at.getTerm(), new LogHead(1, numbers))) {
      out.object(new Kept(Records.made("ann", 1), 1, List.of(), List.of(), List.of()));
      out.fact(Records.CODEC.encode(new Records.Said(text)));
      out.finish();
    }
    LogFiles.finishSnapshot(unfinished);
  }

  private static LogEntryProto entry(long term, long index, byte[] data) {
    return LogEntryProto.newBuilder().setTerm(term).setIndex(index).setStateMachineLogEntry(
        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data))).build();
  }

  private static byte[] records(long term, long numbers, JournalRecord record) {
    RecordOutput out = Entry.begin(64, term, new LogHead(1, numbers));
    Entry.record(out, RecordCodec.encode(record));
    return Entry.end(out);
  }

  @Test
  void theLatestSnapshotComesBeforeTheEntries() throws IOException {
    writeSnapshot(TermIndex.valueOf(2, 5), 50, "of the earlier snapshot");
    writeSnapshot(TermIndex.valueOf(2, 9), 70, "of the snapshot");
    assertThat(replay.snapshot()).isEqualTo(TermIndex.valueOf(2, 9));
    assertThat(replay.whole()).isEqualTo(TermIndex.valueOf(2, 9));
    assertThat(replay.numbers()).isEqualTo(70);
    assertThat(replay.bytes()).as("of the log").isZero();
    assertThat(read).hasPositiveValue();

    byte[] data = records(3, 60, Records.said("ann", 1, 2, "of the log"));
    replay.entry(entry(3, 10, data));
    assertThat(replica.diaries.get(1L).said).containsExactly("of the snapshot", "of the log");
    assertThat(replica.diaries.get(1L).wrong).isNull();
    assertThat(replay.whole()).isEqualTo(TermIndex.valueOf(3, 10));
    assertThat(replay.numbers()).as("the highest").isEqualTo(70);
    assertThat(replay.bytes()).isEqualTo(data.length);
  }

  @Test
  void theSnapshotOfAFollowerHasTheHighestNumberThatALeaderHasGiven() throws IOException {
    JournalDisk disk = new JournalDisk(new JournalOptions(directory), new LogHead(1, 0), () -> Long.MAX_VALUE,
        Runnable::run);
    replay.entry(entry(3, 0, records(3, 900, Records.made("ann", 1))));
    new FollowerSnapshots(disk, LogHeap.unlimited(), replica, replay, new Checkpoints(disk, () -> ""), () -> false)
        .write();
    disk.stop();
    EntryReplay next = new EntryReplay(files, record -> { }, bytes -> { });
    assertThat(next.snapshot()).isEqualTo(TermIndex.valueOf(3, 0));
    assertThat(next.numbers()).isEqualTo(900);
  }

  @Test
  void aNewLogHasNoSnapshot() throws IOException {
    assertThat(replay.snapshot()).isNull();
    assertThat(replay.whole()).isEqualTo(TermIndex.INITIAL_VALUE);
    replay.passed(TermIndex.valueOf(1, 0));
    assertThat(replay.whole()).isEqualTo(TermIndex.valueOf(1, 0));
  }

  @Test
  void aDamagedEntryIsRefused() {
    byte[] data = records(3, 1, Records.made("ann", 1));
    data[data.length / 2] ^= 1;
    assertThatThrownBy(() -> replay.entry(entry(3, 10, data))).isInstanceOf(MalformedRecord.class);
    assertThat(replica.diaries).isEmpty();
    assertThat(replay.whole()).isEqualTo(TermIndex.INITIAL_VALUE);
  }
}
