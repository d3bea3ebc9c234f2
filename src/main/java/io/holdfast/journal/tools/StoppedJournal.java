package io.holdfast.journal.tools;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.JournalInUse;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.JournalLock;
import io.holdfast.journal.files.JournalWalk;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.MissingEnd;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.StoredRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A journal that no host is using. It holds the lock, so that no host can start meanwhile. Reading does not change it.
 */
@ApiStatus.Internal
public final class StoppedJournal implements Closeable {
  private final Path directory;
  private final int partition;
  private final JournalLock lock; // null if another one holds it
  private final JournalFile file;

  private StoppedJournal(Path directory, int partition, JournalLock lock, JournalFile file) {
    this.directory = directory;
    this.partition = partition;
    this.lock = lock;
    this.file = file;
  }

  /**
   * Opens and locks a journal.
   *
   * @param directory as in {@link JournalOptions#getDirectory}
   * @throws JournalInUse if a host uses it
   * @throws BadJournal if there is none, or it is unusable
   */
  public static StoppedJournal open(Path directory) {
    try {
      JournalFile file = JournalFile.read(directory);
      return new StoppedJournal(directory, 0, JournalLock.take(directory), file);
    } catch (IOException e) {
      throw new BadJournal("the journal in " + directory + " cannot be opened (" + e + "); this user must be "
          + "able to read its files and to write the file 'lock'", e);
    }
  }

  /** As {@link #open}, but writes nothing, not even its lock. */
  public static StoppedJournal openToRead(Path directory) {
    try {
      JournalFile file = JournalFile.read(directory);
      return new StoppedJournal(directory, 0, JournalLock.takeToRead(directory), file);
    } catch (IOException e) {
      throw new BadJournal("the journal in " + directory + " cannot be opened (" + e + "); this user must be "
          + "able to read its files", e);
    }
  }

  /** The partitions that have files in this directory, in order: 0, and others if its cluster is divided. */
  public List<Integer> partitions() throws IOException {
    return Stream.concat(Stream.of(0), PartitionFiles.stored(directory).stream()).toList();
  }

  /**
   * The journal of one of the {@link #partitions}. The lock of this one protects it, so it need not be closed.
   *
   * @throws BadJournal if it is unusable
   */
  public StoppedJournal partition(int number) throws IOException {
    Path its = PartitionFiles.of(directory, number);
    return new StoppedJournal(its, number, null, JournalFile.read(its));
  }

  int partition() {
    return partition;
  }

  /** Whether this host has a vote in this log. Otherwise the log is incomplete, or old. */
  boolean votes() throws IOException {
    List<String> voters = voters(); // a backup names none
    return file.begun() && (voters.isEmpty() || file.voter().isEmpty() || voters.contains(file.voter()));
  }

  /** The id of its cluster. A host that is alone would begin one with its own id. */
  String cluster() {
    return file.cluster().isEmpty() ? file.node() : file.cluster();
  }

  /** The id of the host that owns this journal. */
  public String node() {
    return file.node();
  }

  /** Whether the journal in that directory, which may be in use, is the same or belongs to the same cluster. */
  public boolean isOf(Path other) throws IOException {
    JournalFile theirs = JournalFile.read(other);
    return file.cluster().isEmpty() ? theirs.node().equals(file.node()) : theirs.cluster().equals(file.cluster());
  }

  /** The hosts that have this log, by their ids in the cluster; one or none for a host without a cluster. */
  public List<String> voters() throws IOException {
    return files().voters();
  }

  /**
   * Makes the log that of another cluster, because it lacks entries that its cluster has stored. The other hosts refuse
   * it from now on; with its vote, they could lose those entries, too.
   */
  void leaveCluster() throws IOException {
    if (!file.cluster().isEmpty()) {
      file.inCluster(directory, JournalFile.newId(), file.voter());
    }
  }

  public Path directory() {
    return directory;
  }

  LogFiles files() {
    return new LogFiles(directory);
  }

  MissingEnd missingEnd() {
    return new MissingEnd(files(), file);
  }

  /** @throws BadJournal if a start would miss the log, or a file beside it */
  void requireFiles() throws IOException {
    if (file.begun()) {
      files().requireFiles();
    }
  }

  /** The facts of all types that the journal may contain, with their form, from {@code schema.json}. */
  public Map<String, Map<String, Map<String, String>>> schema() throws IOException {
    return SchemaFile.of(directory);
  }

  /** The size of all snapshots and logs in bytes, those of other partitions included. */
  public long bytes() throws IOException {
    long bytes = 0;
    for (int each : partitions()) {
      bytes += new LogFiles(PartitionFiles.of(directory, each)).bytes();
    }
    return bytes;
  }

  /**
   * Reads everything that a host would restore at its start, in the same order.
   *
   * @param types the known types
   * @param read receives the number of bytes read so far
   * @return the highest incarnation or fencing token that was given out
   * @throws BadJournal if a host could not start with this journal, because a type has changed or something is
   *     unreadable
   */
  public long replay(Map<String, FactCodec> types, Consumer<StoredRecord> records, LongConsumer read) {
    try {
      SchemaFile.requireReadable(directory, types);
      missingEnd().requireNone();
      long[] numbers = {0};
      JournalWalk.replay(files(), Long.MAX_VALUE, entry -> numbers[0] = Math.max(numbers[0], entry.numbers()),
          records, read);
      return numbers[0];
    } catch (IOException e) {
      throw new BadJournal("the journal in " + directory + " cannot be read: " + e, e);
    }
  }

  @Override
  public void close() throws IOException {
    if (lock != null) {
      lock.close();
    }
  }
}
