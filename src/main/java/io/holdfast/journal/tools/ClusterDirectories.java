package io.holdfast.journal.tools;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.files.VoterFiles;
import io.holdfast.system.DurableFiles;
import io.holdfast.system.WorkDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes the data directories of a new cluster from one imported journal. Each partition goes to three hosts, whose logs
 * name each other as voters, so the hosts start as those of a cluster that was stopped. The cluster and its hosts get
 * new ids: a host of the old cluster that comes back is refused.
 */
@ApiStatus.Internal
public final class ClusterDirectories implements Closeable {
  /** Of each partition. */
  public static final int COPIES = 3;

  private final Path directory;
  private final Path unfinished;
  private final WorkDirectory work;
  private final String id = JournalFile.newId();
  private final List<String> hosts;

  /**
   * @param directory gets {@code host-1}, {@code host-2} and so on
   * @throws BadJournal if it has one of them already
   */
  public ClusterDirectories(Path directory, int count) throws IOException {
    this.directory = directory;
    hosts = Stream.generate(JournalFile::newId).limit(count).toList();
    for (int host = 0; host < count; host++) {
      if (Files.exists(dataOf(directory, host))) {
        throw new BadJournal(dataOf(directory, host) + " exists already; choose an empty directory, or move it away");
      }
    }
    JournalBuilder.removeLegacy(directory.resolve("hosts.unfinished"));
    work = WorkDirectory.in(DurableFiles.createPrivateDirectory(directory));
    unfinished = work.path();
  }

  private static Path dataOf(Path parent, int host) {
    return parent.resolve("host-" + (host + 1));
  }

  /** That of the new cluster. */
  public String id() {
    return id;
  }

  /** Where to make the journal with all partitions. */
  public Path whole() {
    return unfinished.resolve("whole");
  }

  /** Spreads the copies evenly. @return the partitions of each data directory */
  public Map<Path, List<Integer>> finish(int partitions) throws IOException {
    Map<Path, List<Integer>> shares = new LinkedHashMap<>();
    for (int host = 0; host < hosts.size(); host++) {
      shares.put(dataOf(directory, host), new ArrayList<>());
      DurableFiles.createPrivateDirectory(dataOf(unfinished, host));
      JournalFile.alone(hosts.get(host), false).write(DurableFiles.createPrivateDirectory(journalOf(host)));
    }
    int copies = Math.min(COPIES, hosts.size());
    for (int partition = 0; partition < partitions; partition++) {
      List<Integer> keepers = IntStream.range(partition * copies, (partition + 1) * copies)
          .mapToObj(place -> place % hosts.size()).toList();
      copy(partition, keepers);
      for (int host : keepers) {
        shares.get(dataOf(directory, host)).add(partition);
      }
    }
    LogFiles.syncAll(unfinished);
    work.moveOut(IntStream.range(0, hosts.size()).mapToObj(host -> dataOf(unfinished, host)).toList(), directory);
    return shares;
  }

  private Path journalOf(int host) {
    return dataOf(unfinished, host).resolve("journal");
  }

  private void copy(int partition, List<Integer> keepers) throws IOException {
    Path from = PartitionFiles.of(whole(), partition);
    Path snapshot = new LogFiles(from).snapshot();
    List<String> voters = keepers.stream().map(host -> JournalBuilder.voter(hosts.get(host), partition)).toList();
    for (int host : keepers) {
      Path to = Files.createDirectories(PartitionFiles.of(journalOf(host), partition));
      new JournalFile(hosts.get(host), true, id, JournalBuilder.voter(hosts.get(host), partition)).write(to);
      SchemaFile.write(to, SchemaFile.of(from));
      LogFiles files = new LogFiles(to);
      LogFiles.finishSnapshot(Files.copy(snapshot, files.unfinishedSnapshot(new VoterFiles(files).begin(voters))));
    }
    Files.delete(snapshot);
  }

  /** Deletes what is unfinished. */
  @Override
  public void close() throws IOException {
    work.close();
  }
}
