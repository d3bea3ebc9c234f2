package io.holdfast.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.archive.Round.Log;
import io.holdfast.archive.Round.Piece;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterTime;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.files.SnapshotFile;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.call.Author;
import io.vertx.core.Future;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** A cluster as a backup sees it: files in the real formats, and clocks that the test sets. Changes count from 0. */
final class LogInMemory {
  final LogHead head = new LogHead(TurnStamp.PROTOCOL, 0);
  /** The true time. */
  long realMs = Instant.parse("2026-12-30T09:00:00Z").toEpochMilli();
  /** How far the cluster's clock is ahead. */
  long aheadMs;
  private final Path scratch;
  private final List<StoredRecord> changes = new ArrayList<>(); // each is one entry
  private final ByteArrayOutputStream entries = new ByteArrayOutputStream();
  private final Map<String, List<byte[]>> copies = new HashMap<>();
  private Map<String, byte[]> snapshot = Map.of();
  private String leader;
  private long startedMs;
  private long startedWallMs;

  LogInMemory(Path scratch) {
    this.scratch = scratch;
    restart("a");
  }

  long wallMs() {
    return realMs + aheadMs;
  }

  void restart(String node) {
    leader = node;
    startedMs = realMs;
    startedWallMs = wallMs();
  }

  /** @param hasTime as the changes of actors have, and those of other objects have not */
  void change(boolean hasTime) throws IOException {
    StoredRecord turn = new StoredRecord.Turn(1, changes.size(), List.of(), List.of(), List.of(),
        hasTime ? new TurnStamp(wallMs(), "change", Author.UNKNOWN) : null);
    RecordOutput entry = Entry.begin(64, 1, head);
    Entry.record(entry, RecordCodec.encodeStored(turn));
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    LogEntryProto.newBuilder().setTerm(1).setIndex(changes.size()).setStateMachineLogEntry(StateMachineLogEntryProto
        .newBuilder().setLogData(ByteString.copyFrom(Entry.end(entry)))).build().writeDelimitedTo(frame);
    CRC32C sum = new CRC32C();
    sum.update(frame.toByteArray());
    frame.writeTo(entries);
    new DataOutputStream(entries).writeInt((int) sum.getValue());
    changes.add(turn);
  }

  void snapshot() throws IOException {
    try (SnapshotFile.Output out = new SnapshotFile.Output(scratch, 1, head)) {
      for (StoredRecord change : changes) {
        out.add(change);
      }
      out.finish();
    }
    snapshot = Map.of("raft/sm/snapshot.1_" + (changes.size() - 1), Files.readAllBytes(scratch));
  }

  /** @param opened runs when the files of a backup are opened */
  HostOperations operations(Runnable opened) {
    return (HostOperations) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {HostOperations.class},
        (proxy, method, given) -> Future.succeededFuture(switch (method.getName()) {
          case "clusterTime" -> new ClusterTime(wallMs(), leader, startedWallMs, realMs - startedMs);
          case "backup" -> {
            opened.run();
            yield copy();
          }
          case "backupRead" -> read((String) given[0], (long) given[1]);
          case "backupReport" -> null;
          default -> throw new AssertionError(method);
        }));
  }

  private HostOperations.Backup copy() {
    Map<String, byte[]> files = new TreeMap<>(snapshot);
    files.put(JournalFile.NAME, "{\"cluster\": \"c\"}".getBytes(UTF_8));
    files.put(SchemaFile.NAME, "{}".getBytes(UTF_8));
    files.put("raft/current/" + SegmentFile.openName(0),
        SegmentFile.withHeader(entries.toByteArray(), 0, entries.size()));
    String id = "copy " + copies.size();
    copies.put(id, List.copyOf(files.values()));
    return new HostOperations.Backup(id, files.entrySet().stream()
        .map(file -> new HostOperations.BackupFile(file.getKey(), file.getValue().length)).toList());
  }

  private byte[] read(String id, long from) {
    int at = (int) from;
    for (byte[] file : copies.get(id)) {
      if (at < file.length) {
        return Arrays.copyOfRange(file, at, file.length);
      }
      at -= file.length;
    }
    return new byte[0];
  }

  /** Replays a backup from its files. Returns how many changes it has, and requires that it skips none. */
  static int restore(Archive archive, RoundName backup) throws IOException {
    Log log = archive.filesOf(archive.read(backup)).logs().get(0);
    Set<Long> found = new LinkedHashSet<>();
    Predicate<byte[]> replay = entry -> {
      new Entry.Joiner().read(entry, record -> found.add(((StoredRecord.Turn) record).firstNumber()));
      return true;
    };
    archive.read(log.schema());
    if (log.snapshot() != null) {
      SnapshotFile.readEntries(new ByteArrayInputStream(archive.read(log.snapshot().parts().get(0))), replay);
    }
    for (Piece piece : log.pieces()) {
      piece.segment().scan(archive.read(piece.file()), entry -> replay.test(entry.records()));
    }
    assertThat(List.copyOf(found)).isEqualTo(LongStream.range(0, found.size()).boxed().toList());
    return found.size();
  }
}
