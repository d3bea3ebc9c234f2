package io.holdfast.journal.tools;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.JournalLock;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.files.SnapshotFile;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.single.LogReplay;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Creates a journal from a complete state: a snapshot and an empty log. The journal is built in
 * {@code journal.unfinished} and renamed when all of it is on the disk. So a host sees either the whole journal or
 * none.
 */
@ApiStatus.Internal
public final class JournalBuilder implements Closeable {
  private final Path directory;
  private final Path unfinished;
  private final JournalLock lock;
  private final Path snapshot;
  private final SnapshotFile.Output out;

  private JournalBuilder(Path directory, Path unfinished, JournalLock lock, String node, long numbers)
      throws IOException {
    this.directory = directory;
    this.unfinished = unfinished;
    this.lock = lock;
    JournalFile.alone(node, true).write(unfinished);
    LogFiles files = new LogFiles(unfinished);
    LogReplay log = new LogReplay(files, record -> { }, read -> { });
    try {
      log.run(); // Ratis creates the log
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      log.closeRatis();
    }
    snapshot = files.unfinishedSnapshot(log.replayed().whole());
    out = new SnapshotFile.Output(snapshot, log.replayed().whole().getTerm(),
        new LogHead(Protocol.OWN.latest(), numbers));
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
    Path unfinished = directory.resolveSibling(directory.getFileName() + ".unfinished");
    try {
      requireEmpty(directory);
      Files.createDirectories(unfinished, PosixFilePermissions.asFileAttribute(
          PosixFilePermissions.fromString("rwx------")));
      JournalLock lock = JournalLock.take(unfinished);
      try {
        for (Path old : contents(unfinished)) { // left over from an interrupted import
          LogFiles.deleteAll(old);
        }
        return new JournalBuilder(directory, unfinished, lock, node, numbers);
      } catch (IOException | RuntimeException e) {
        lock.close();
        throw e;
      }
    } catch (IOException e) {
      throw new BadJournal("cannot create a journal in " + unfinished + " (" + e + "); choose a data directory on a "
          + "writable disk", e);
    }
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
    SchemaFile.write(unfinished, types);
  }

  /** The form of the facts of a type. */
  public static Map<String, Map<String, String>> schemaOf(FactCodec type) {
    return type.schema();
  }

  /** Adds a session, or a call that dropped an object. */
  public void add(StoredRecord record) throws IOException {
    out.add(record);
  }

  /** Begins an object. Its facts follow. */
  public void object(Kept kept) throws IOException {
    out.object(kept);
  }

  /** Adds a fact to the current object. */
  public void fact(byte[] encoded) throws IOException {
    out.fact(encoded);
  }

  /** Completes the journal: forces it to the disk and moves it into place. */
  public void finish() throws IOException {
    out.finish();
    out.close();
    LogFiles.finishSnapshot(snapshot);
    lock.close();
    try {
      if (Files.isDirectory(directory)) {
        JournalLock.take(directory).close(); // fails if a host is starting here
        requireEmpty(directory);
        Files.delete(directory.resolve("lock"));
      }
      Files.move(unfinished, directory, StandardCopyOption.ATOMIC_MOVE);
    } catch (DirectoryNotEmptyException | FileAlreadyExistsException e) {
      throw new BadJournal("another process created a journal in " + directory + "; stop that host, and use another "
          + "data directory", e);
    }
    LogFiles.sync(directory.toAbsolutePath().getParent());
  }

  /** Deletes an unfinished journal. */
  @Override
  public void close() throws IOException {
    out.close();
    if (Files.isDirectory(unfinished)) {
      lock.close();
      LogFiles.deleteAll(unfinished);
    }
  }
}
