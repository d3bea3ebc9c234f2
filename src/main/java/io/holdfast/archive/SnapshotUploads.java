package io.holdfast.archive;

import io.holdfast.archive.ArchiveObserver.Progress;
import io.holdfast.archive.Round.Log;
import io.holdfast.archive.Round.Snapshot;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The new snapshots of those partitions whose log the archive has without a gap. A backup is complete without them, so
 * further backups can be made while they are uploaded. A manifest names them only when all their parts are stored.
 */
final class SnapshotUploads {
  /** Gives the sink for the files that have the number of a round in their names. */
  interface Sinks {
    LogCopy.Sink of(long round) throws IOException;
  }

  private final Map<Integer, Snapshot> uploaded = new HashMap<>(); // by partition

  /**
   * Uploads the snapshots that these copies have left for later.
   *
   * @param next the number of the next round
   */
  void run(List<LogCopy> copies, long next, Sinks sinks, ArchiveObserver observer) throws IOException {
    try (Progress progress = observer.progress("copied", copies.stream().mapToLong(LogCopy::deferredBytes).sum())) {
      for (int partition = 0; partition < copies.size(); partition++) {
        LogCopy copy = copies.get(partition);
        if (copy.deferredBytes() > 0) {
          uploaded.put(partition, copy.copySnapshot(sinks.of(copy.roundAfterSnapshot().orElse(next)), progress));
        }
      }
    }
  }

  /** Adds the snapshots to the logs of a round that continues the backup {@code before}, in the same history. */
  List<Log> addTo(List<Log> logs, RestorePoint before) {
    return IntStream.range(0, logs.size()).mapToObj(partition -> {
      Log log = logs.get(partition);
      Snapshot snapshot = uploaded.get(partition);
      return snapshot != null && !log.whole() && improves(snapshot, before.logs().get(partition))
          ? new Log(log.end(), false, false, snapshot, log.pieces(), log.schema()) : log;
    }).toList();
  }

  /** Another writer may have stored a later snapshot meanwhile, or may have let the parts of this one expire. */
  private static boolean improves(Snapshot snapshot, Log before) {
    return snapshot.index() >= RestorePoint.firstAfter(before.snapshot())
        && snapshot.parts().get(0).round() >= RestorePoint.needs(before);
  }
}
