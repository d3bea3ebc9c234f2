package io.holdfast.journal;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.MissingEnd;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.write.ReplicatedLog;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The logs of the other partitions that a host has open beside that of partition 0. Thread-safe. */
final class PartitionJournals {
  private final JournalOptions options;
  private final Function<JournalDirectory, ClusterJournal> opener;
  private final Map<Integer, ClusterJournal> open = new HashMap<>(); // guarded by this
  private volatile Set<Integer> stored = Set.of();
  private boolean closed; // guarded by this

  /** @param options those of partition 0 */
  PartitionJournals(JournalOptions options, Function<JournalDirectory, ClusterJournal> opener) {
    this.options = options;
    this.opener = opener;
  }

  /** Blocks. */
  void lookAtDisk() throws IOException {
    PartitionFiles.finishDeleting(options.getDirectory());
    stored = PartitionFiles.stored(options.getDirectory());
  }

  /**
   * A host runs without a copy that it cannot open, because other hosts have the partition. Blocks.
   *
   * @throws BadJournal if entries are missing that no other host has
   */
  void requireWholeIfOnlyCopies() throws IOException {
    for (int partition : PartitionFiles.stored(options.getDirectory())) {
      Path copy = PartitionFiles.of(options.getDirectory(), partition);
      LogFiles files = new LogFiles(copy);
      MissingEnd end;
      try {
        end = new MissingEnd(files, JournalFile.read(copy));
      } catch (BadJournal unfinishedOrDamaged) { // opening the copy deals with that
        continue;
      }
      if (end.isOnlyCopy()) {
        files.requireNoGap();
        end.requireNone();
      }
    }
  }

  Set<Integer> stored() {
    return stored;
  }

  /** See {@link ReplicatedLog#openPartition}. Blocks. */
  ClusterJournal open(int partition, String cluster, String voter) throws IOException {
    JournalDirectory directory = JournalDirectory.open(PartitionFiles.of(options.getDirectory(), partition));
    try {
      JournalFile file = directory.file();
      if (file.cluster().isEmpty()) {
        file = file.inCluster(directory.path(), cluster, voter);
        PartitionFiles.sync(options.getDirectory());
      } else if (!file.cluster().equals(cluster)) {
        throw new BadJournal(directory.path() + " belongs to the cluster " + file.cluster() + ", not to " + cluster
            + "; start this host with an empty data directory, or let it join its own cluster");
      }
      return add(partition, new JournalDirectory(directory.path(), directory.lock(), file));
    } catch (IOException | RuntimeException e) {
      directory.lock().close();
      throw e;
    }
  }

  private synchronized ClusterJournal add(int partition, JournalDirectory directory) {
    if (closed) {
      throw new Unavailable("this host is stopping");
    }
    ClusterJournal journal = opener.apply(directory);
    open.put(partition, journal);
    return journal;
  }

  /** Forgets a log that was closed. @return its partition */
  synchronized int closed(ClusterJournal journal) {
    int partition = open.entrySet().stream().filter(each -> each.getValue() == journal).findAny().orElseThrow()
        .getKey();
    open.remove(partition);
    return partition;
  }

  synchronized Future<?> close() {
    closed = true;
    return Future.join(List.copyOf(open.values()).stream().map(ClusterJournal::close).toList());
  }
}
