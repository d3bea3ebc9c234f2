package io.holdfast.archive;

import io.holdfast.archive.Round.Log;
import io.holdfast.archive.Round.Piece;
import io.holdfast.archive.Round.Snapshot;
import io.holdfast.journal.files.SnapshotFile;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.PastEntries;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The past of one cluster's logs, as far back as the backups go that have not expired. */
final class ArchivedEntries implements PastEntries {
  private final Archive archive;
  private final Round latest;
  private final Map<Long, Long> backupsByTime = new HashMap<>(); // each page asks again

  ArchivedEntries(Archive archive, Round latest) {
    this.archive = archive;
    this.latest = latest;
  }

  @Override
  public int partitions() {
    return latest.logs().size();
  }

  @Override
  public void read(int partition, long sinceMs, Reader reader) throws IOException {
    if (!backupsByTime.containsKey(sinceMs)) {
      backupsByTime.put(sinceMs, archive.backupAt(sinceMs).map(RoundName::number).orElse(0L));
    }
    long first = Math.max(Math.max(latest.history(), latest.kept().oldest()),
        Math.min(latest.number(), backupsByTime.get(sinceMs)));
    List<Log> stretches = new ArrayList<>(); // each begins after a gap
    List<Piece> pieces = new ArrayList<>(); // of the last of them
    add(stretches, pieces, archive.filesOf(archive.read(first)).logs(), partition);
    try (ParallelRequests<Long, Round> later = archive.read(first + 1, latest.number())) {
      while (later.hasNext()) {
        add(stretches, pieces, later.next().logs(), partition);
      }
    }
    endStretch(stretches, pieces);
    for (Log stretch : stretches) {
      if (!snapshot(stretch.snapshot(), reader) || !entries(stretch, reader)) {
        return;
      }
    }
  }

  private static void add(List<Log> stretches, List<Piece> pieces, List<Log> logs, int partition) {
    if (partition >= logs.size()) { // the cluster was divided later
      return;
    }
    Log log = logs.get(partition);
    if (stretches.isEmpty() || log.gap()) {
      endStretch(stretches, pieces);
      stretches.add(log);
    }
    pieces.addAll(log.pieces());
  }

  private static void endStretch(List<Log> stretches, List<Piece> pieces) {
    if (!stretches.isEmpty()) {
      Log first = stretches.remove(stretches.size() - 1);
      stretches.add(new Log(first.end(), true, false, first.snapshot(), pieces, null));
      pieces.clear();
    }
  }

  /** @return false if the reader has had enough */
  private boolean snapshot(Snapshot snapshot, Reader reader) throws IOException {
    if (snapshot == null) {
      return true;
    }
    reader.snapshot(snapshot.index());
    try (ParallelRequests<Blob, byte[]> parts = archive.read(snapshot.parts())) {
      return SnapshotFile.readEntries(new Concatenation(() -> parts.hasNext() ? parts.next() : null),
          entry -> reader.entry(snapshot.index(), true, entry));
    }
  }

  /**
   * Pieces overlap after a round that has copied everything again.
   *
   * @return false if the reader has had enough
   */
  private boolean entries(Log log, Reader reader) throws IOException {
    long[] next = {RestorePoint.firstAfter(log.snapshot())};
    try (ParallelRequests<Blob, byte[]> files = archive.read(log.pieces().stream().map(Piece::file).toList())) {
      for (Piece piece : log.pieces()) {
        piece.segment().scan(files.next(), entry -> {
          if (entry.index() >= next[0]) {
            boolean counts = entry.records() != null && Entry.header(entry.records()).term() == entry.term();
            next[0] = !counts || reader.entry(entry.index(), false, entry.records()) ? entry.index() + 1
                : Long.MAX_VALUE;
          }
        });
        if (next[0] == Long.MAX_VALUE) {
          return false;
        }
      }
    }
    return true;
  }
}
