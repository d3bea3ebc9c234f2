package io.holdfast.journal.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.MemoryReplica;
import io.holdfast.journal.Records;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentWriter;
import io.holdfast.journal.files.SnapshotFile;
import io.holdfast.journal.files.VoterFiles;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.RecordOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a start makes of the entries that it finds. */
class LoneLogTest {
  private final MemoryReplica replica = new MemoryReplica();
  private LogFiles files;
  private EntryReplay replay;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    files = new LogFiles(directory);
    replay = new EntryReplay(files, replica::replay, read -> { });
    assertThat(LoneLog.open(files, replay)).isEqualTo(TermIndex.valueOf(1, 0));
  }

  private TermIndex open() throws IOException {
    files.prepare(true);
    replay = new EntryReplay(files, replica::replay, read -> { });
    return LoneLog.open(files, replay);
  }

  private void append(long term, byte[] entry) throws IOException {
    try (SegmentWriter writer = SegmentWriter.after(files.last().getIndex(), files)) {
      writer.append(term, entry);
    }
  }

  private Path file(String name) {
    return files.directory().resolve("current").resolve(name);
  }

  private static byte[] entry(long term, long numbers, JournalRecord... records) {
    RecordOutput out = Entry.begin(64, term, new LogHead(1, numbers));
    for (JournalRecord record : records) {
      Entry.record(out, RecordCodec.encode(record));
    }
    return Entry.end(out);
  }

  @Test
  void anEntryThatADeposedOwnerWroteIsLeftOut() throws IOException {
    append(3, entry(3, 77, Records.made("ann", 1)));
    append(4, entry(3, 99, Records.said("ann", 1, 1, "from the grave")));
    append(4, entry(4, 78, Records.said("ann", 1, 1, "hello")));
    assertThat(open()).isEqualTo(TermIndex.valueOf(5, 4));
    assertThat(replica.diaries.get(1L).said).containsExactly("hello");
    assertThat(replay.numbers()).isEqualTo(78);
  }

  @Test
  void anEntryThatCannotBeReadStopsTheStartAndIsNamed() throws IOException {
    byte[] entry = entry(3, 1, Records.made("ann", 1));
    entry[entry.length / 2] ^= 1;
    append(3, entry);
    assertThatThrownBy(this::open).hasMessageContaining("entry 1 ").hasMessageContaining("checksum")
        .hasMessageContaining("journal check");
  }

  @Test
  void aSnapshotDoesNotBeginBetweenTheParts() throws IOException {
    byte[] record = RecordCodec.encode(Records.said("ann", 1, 1, "x".repeat(3 * Entry.MOST_BYTES / 2)));
    List<byte[]> parts = Entry.parts(record, Entry.MOST_BYTES);
    RecordOutput first = Entry.begin(64, 3, new LogHead(1, 1));
    Entry.record(first, parts.get(0));
    RecordOutput last = Entry.begin(64, 3, new LogHead(1, 1));
    Entry.record(last, parts.get(1));
    append(3, entry(3, 1, Records.made("ann", 1)));
    append(3, Entry.end(first));
    LoneLog.replayRest(replay);
    assertThat(replay.whole()).isEqualTo(TermIndex.valueOf(3, 1));
    append(3, Entry.end(last));
    LoneLog.replayRest(replay);
    assertThat(replay.whole()).isEqualTo(TermIndex.valueOf(3, 3));
    assertThat(replica.diaries.get(1L).said).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"log_inprogress_2.unfinished, Raft", "log_inprogress_2, ''", "log_inprogress_2, Raft",
      "log_inprogress_2, RaftLog1"})
  void aTermBeginsAfterACrashBetweenTwoSegments(String leftover, String contents) throws IOException {
    append(1, entry(1, 1, Records.made("ann", 1)));
    Files.move(file("log_inprogress_0"), file("log_0-1"));
    Files.writeString(file(leftover), contents);
    Files.writeString(file("raft-meta"), "term=7\nvotedFor=\n");
    assertThat(open()).isEqualTo(TermIndex.valueOf(8, 2));
    assertThat(open()).isEqualTo(TermIndex.valueOf(9, 3));
    assertThat(replica.diaries).containsOnlyKeys(1L);
  }

  @Test
  void aSnapshotThatIsAheadOfTheLogLeavesNoGap() throws IOException {
    Path snapshot = files.unfinishedSnapshot(TermIndex.valueOf(2, 9));
    try (SnapshotFile.Output out = new SnapshotFile.Output(snapshot, 2, new LogHead(1, 1))) {
      out.finish();
    }
    LogFiles.finishSnapshot(snapshot);
    assertThat(open()).isEqualTo(TermIndex.valueOf(3, 10));
    assertThat(open()).isEqualTo(TermIndex.valueOf(4, 11));
  }

  @Test
  void aSecondVoterIsFoundThoughOnlyTheLogNamesIt() throws IOException {
    byte[] alone = Files.readAllBytes(file("raft-meta.conf"));
    new VoterFiles(files).beginTerm(List.of("host", "other"));
    Files.write(file("raft-meta.conf"), alone);
    assertThatThrownBy(this::open).hasMessageContaining("belongs to a cluster with the hosts host, other");
  }
}
