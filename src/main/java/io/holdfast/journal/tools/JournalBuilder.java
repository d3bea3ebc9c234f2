package io.holdfast.journal.tools;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.JournalLock;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.files.SnapshotFile;
import io.holdfast.journal.files.VoterFiles;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.single.LoneLog;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.system.DurableFiles;
import io.holdfast.system.WorkDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/**
 * Creates a journal from a complete state: a snapshot and an empty log for each partition. The journal is built in
 * a {@link WorkDirectory} and renamed when all of it is on the disk. So a host sees either the whole journal or none.
 */
@ApiStatus.Internal
public final class JournalBuilder implements Closeable {
  private record Log(Path snapshot, SnapshotFile.Output out) {
  }

  private final Path directory;
  private final Path unfinished;
  private final WorkDirectory work;
  private final PartitionLayout layout;
  private final Log[] logs; // of the partitions
  private SnapshotFile.Output ofObject;

  private JournalBuilder(Path directory, WorkDirectory work, PartitionLayout layout) {
    this.directory = directory;
    this.work = work;
    unfinished = work.path().resolve("journal");
    this.layout = layout;
    logs = new Log[layout.count()];
  }

  /**
   * Begins a journal in a directory that has none, or an empty one.
   *
   * @param directory as in {@link JournalOptions#getDirectory}
   * @param node the id of the host that will own the journal
   * @param numbers the highest incarnation or fencing token given out so far
   * @throws BadJournal if there is a journal already, another process uses the directory, or it cannot be written
   */
  public static JournalBuilder begin(Path directory, String node, long numbers) {
    return begin(directory, node, numbers, PartitionLayout.UNDIVIDED);
  }

  /**
   * As above, for a host that begins a cluster with this layout, and is the only voter of each partition.
   *
   * @param layout has the id of the cluster
   */
  public static JournalBuilder begin(Path directory, String node, long numbers, PartitionLayout layout) {
    try {
      requireEmpty(directory);
      removeLegacy(directory.resolveSibling(directory.getFileName() + ".unfinished"));
      Path parent = DurableFiles.createPrivateDirectory(directory.toAbsolutePath().getParent());
      JournalBuilder builder = new JournalBuilder(directory, WorkDirectory.in(parent), layout);
      try {
        builder.createLogs(node, numbers);
        return builder;
      } catch (IOException | RuntimeException e) {
        builder.close();
        throw e;
      }
    } catch (IOException e) {
      throw new BadJournal("cannot create a journal in " + directory + " (" + e + "); choose a data directory on a "
          + "writable disk", e);
    }
  }

  /** Removes what an interrupted import of version 0.4 or earlier has left. */
  static void removeLegacy(Path unfinished) throws IOException {
    if (Files.isDirectory(unfinished)) {
      JournalLock.take(unfinished).close(); // fails if that import still runs
      LogFiles.deleteAll(unfinished);
    }
  }

  /** A directory for other files that are needed until the journal is complete. */
  public Path scratch() {
    return work.path();
  }

  private void createLogs(String node, long numbers) throws IOException {
    JournalLock.take(DurableFiles.createPrivateDirectory(unfinished)).close(); // leaves the file that exports lock
    for (int partition = 0; partition < logs.length; partition++) {
      Path its = Files.createDirectories(PartitionFiles.of(unfinished, partition));
      String voter = voter(LoneLog.FOUNDER, partition);
      (layout.isDivided() ? new JournalFile(node, true, layout.cluster(), voter) : JournalFile.alone(node, true))
          .write(its);
      LogFiles files = new LogFiles(its);
      TermIndex first = new VoterFiles(files).begin(List.of(voter));
      Path snapshot = files.unfinishedSnapshot(first);
      logs[partition] = new Log(snapshot, new SnapshotFile.Output(snapshot, first.getTerm(),
          new LogHead(Protocol.OWN.latest(), numbers)));
    }
    if (layout.isDivided()) {
      add(layout);
    }
  }

  /** The name of a host in a log that it begins. */
  static String voter(String host, int partition) {
    return partition == 0 ? host : VoterIds.ofFounder(host, partition);
  }

  private static void requireEmpty(Path directory) throws IOException {
    if (Files.isDirectory(directory) && !contents(directory).isEmpty()) {
      throw new BadJournal("there is already a journal in " + directory + "; choose an empty data directory, or move "
          + "the existing journal away");
    }
  }

  private static List<Path> contents(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> !file.endsWith("lock")).toList();
    }
  }

  /** Sets the types, as in {@link StoppedJournal#schema}. */
  public void schema(Map<String, Map<String, Map<String, String>>> types) throws IOException {
    for (int partition = 0; partition < logs.length; partition++) {
      SchemaFile.write(PartitionFiles.of(unfinished, partition), types);
    }
  }

  /** The form of the facts of a type. */
  public static Map<String, Map<String, String>> schemaOf(FactCodec type) {
    return type.recordedSchema();
  }

  /** Adds a session or its end, the schemas of a type, or a call that dropped an object. */
  public void add(StoredRecord record) throws IOException {
    logs[0].out.add(record);
    if (record instanceof KeptDrop drop) { // it does not say of which object
      for (int partition = 1; partition < logs.length; partition++) {
        logs[partition].out.add(new SessionFloor(drop.caller().session(), 0)); // so the partition learns of its end
        logs[partition].out.add(drop);
      }
    }
  }

  /** Begins an object. Its facts follow. */
  public void object(Kept kept) throws IOException {
    ofObject = logs[layout.partitionOf(kept.object())].out;
    ofObject.object(kept);
  }

  /** Adds a fact to the current object. */
  public void fact(byte[] encoded) throws IOException {
    ofObject.fact(encoded);
  }

  /** Notes the time at which the history of the actors begins. Call this after the last object. */
  public void madeAt(long wallMs) throws IOException {
    addToEachPartition(new StoredRecord.KeptUntil(wallMs));
  }

  public void addToEachPartition(StoredRecord record) throws IOException {
    for (Log log : logs) {
      log.out.add(record);
    }
  }

  /** Completes the journal: forces it to the disk and moves it into place. */
  public void finish() throws IOException {
    for (Log log : logs) {
      log.out.finish();
      log.out.close();
      LogFiles.finishSnapshot(log.snapshot);
    }
    LogFiles.syncAll(unfinished);
    try {
      if (Files.isDirectory(directory)) {
        JournalLock.take(directory).close(); // fails if a host is starting here
        requireEmpty(directory);
        Files.delete(directory.resolve("lock"));
      }
      DurableFiles.rename(unfinished, directory);
    } catch (DirectoryNotEmptyException | FileAlreadyExistsException e) {
      throw new BadJournal("another process created a journal in " + directory + "; stop that host, and use another "
          + "data directory", e);
    }
  }

  /** Deletes an unfinished journal. */
  @Override
  public void close() throws IOException {
    try (work) {
      for (Log log : logs) {
        if (log != null) {
          log.out.close();
        }
      }
    }
  }
}
