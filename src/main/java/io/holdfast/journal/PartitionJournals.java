package io.holdfast.journal;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.write.ReplicatedLog;
import io.vertx.core.Future;
import java.io.IOException;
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
