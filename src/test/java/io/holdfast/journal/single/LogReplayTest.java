package io.holdfast.journal.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.MemoryReplica;
import io.holdfast.journal.Records;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.RecordOutput;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** What a start makes of the entries that it finds. */
class LogReplayTest {
  private final MemoryReplica replica = new MemoryReplica();
  private final LogReplay replay = new LogReplay(new LogFiles(Path.of("none")), replica::replay, read -> { });

  private void apply(long term, long index, byte[] entry) {
    LogEntryProto.Builder log = LogEntryProto.newBuilder().setTerm(term).setIndex(index).setStateMachineLogEntry(
        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(entry)));
    replay.applyTransaction(TransactionContext.newBuilder().setStateMachine(replay).setLogEntry(log.build()).build());
  }

  private static byte[] entry(long term, long numbers, JournalRecord... records) {
    RecordOutput out = Entry.begin(64, term, new LogHead(1, numbers));
    for (JournalRecord record : records) {
      Entry.record(out, RecordCodec.encode(record));
    }
    return Entry.end(out);
  }

  @Test
  void anEntryOfTheTermThatItWasWrittenInIsReplayed() {
    apply(3, 10, entry(3, 77, Records.made("ann", 1), Records.said("ann", 1, 1, "hello")));
    assertThat(replica.diaries.get(1L).said).containsExactly("hello");
    assertThat(replay.replayed().numbers()).isEqualTo(77);
    assertThat(replay.replayed().whole()).isEqualTo(TermIndex.valueOf(3, 10));
    assertThat(replay.ready()).isNotDone();
  }

  @Test
  void anEntryThatADeposedOwnerWroteIsLeftOut() {
    apply(3, 10, entry(3, 77, Records.made("ann", 1)));
    apply(4, 11, entry(3, 99, Records.said("ann", 1, 1, "from the grave")));
    apply(4, 12, entry(4, 78, Records.said("ann", 1, 1, "hello")));
    assertThat(replica.diaries.get(1L).said).containsExactly("hello");
    assertThat(replay.replayed().numbers()).isEqualTo(78);
    assertThat(replay.ready()).isNotDone();
  }

  @Test
  void anEntryThatCannotBeReadStopsTheStartAndIsNamed() {
    byte[] entry = entry(3, 1, Records.made("ann", 1));
    entry[entry.length / 2] ^= 1;
    apply(3, 10, entry);
    assertThatThrownBy(replay.ready()::join).hasMessageContaining("entry 10").hasMessageContaining("checksum")
        .hasMessageContaining("journal check");
  }

  @Test
  void aSnapshotDoesNotBeginBetweenTheParts() {
    byte[] record = RecordCodec.encode(Records.said("ann", 1, 1, "x".repeat(3 * Entry.MOST_BYTES / 2)));
    List<byte[]> parts = Entry.parts(record, Entry.MOST_BYTES);
    RecordOutput first = Entry.begin(64, 3, new LogHead(1, 1));
    Entry.record(first, parts.get(0));
    RecordOutput last = Entry.begin(64, 3, new LogHead(1, 1));
    Entry.record(last, parts.get(1));
    apply(3, 10, entry(3, 1, Records.made("ann", 1)));
    apply(3, 11, Entry.end(first));
    assertThat(replay.replayed().whole()).isEqualTo(TermIndex.valueOf(3, 10));
    apply(3, 12, Entry.end(last));
    assertThat(replay.replayed().whole()).isEqualTo(TermIndex.valueOf(3, 12));
    assertThat(replica.diaries.get(1L).said).hasSize(1);
  }

  @Test
  void itIsReadyWhenTheFirstEntryOfItsTermIsApplied() {
    replay.notifyTermIndexUpdated(2, 9);
    replay.notifyLeaderReady();
    assertThat(replay.ready()).isNotDone();
    replay.notifyTermIndexUpdated(3, 10);
    assertThat(replay.ready()).isCompleted();
    assertThat(replay.getLastAppliedTermIndex()).isEqualTo(TermIndex.valueOf(3, 10));
    assertThat(replay.replayed().whole()).isEqualTo(TermIndex.valueOf(3, 10));
  }

  @Test
  void whenRatisStopsLeadingTheJournalDoesNotStart() {
    replay.notifyNotLeader(List.of());
    assertThatThrownBy(replay.ready()::join).hasMessageContaining("no longer owns")
        .hasMessageContaining("restart the host");
  }
}
