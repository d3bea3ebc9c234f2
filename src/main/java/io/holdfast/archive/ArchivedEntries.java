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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.jetbrains.annotations.ApiStatus;

/** The past of one cluster's logs, as far back as the backups go that have not expired. */
@ApiStatus.Internal
public final class ArchivedEntries implements PastEntries {
  /** So that the manifests that it keeps take about a sixteenth of the heap. */
  private static final int HEAP_PER_KEPT_LOG = 8_000;

  private final Archive archive;
  private final Round latest;
  private final long oldest;
  private final Map<Long, Long> backupsByTime = new HashMap<>(); // each partition asks again, for these three
  private final Map<Long, Round> rounds = new ConcurrentHashMap<>();
  private final Map<Long, RestorePoint> beginnings = new HashMap<>();
  /** The first files that were read: the latest of partition 0, which a history reads for the layout, and again. */
  private final Map<Blob, byte[]> firstFiles = new ConcurrentHashMap<>();
  private final AtomicLong roomForFiles = new AtomicLong(Math.min(Runtime.getRuntime().maxMemory() / 16, 256 << 20));

  /** @param latest the last backup that it reads */
  ArchivedEntries(Archive archive, Round latest) {
    this.archive = archive;
    this.latest = latest;
    oldest = Math.max(latest.history(), archive.latest().orElse(latest).kept().oldest());
  }

  /** The same without the backups that only have changes after that time. */
  public ArchivedEntries until(long timeMs) throws IOException {
    long last = archive.backups().stream().filter(name -> name.timeMs() <= timeMs).mapToLong(RoundName::number).max()
        .orElse(oldest) + 2; // a backup may lack the changes of its last moments
    return last >= latest.number() ? this : new ArchivedEntries(archive, archive.read(Math.max(oldest, last)));
  }

  /** The index of the last entry that it has of the partition. */
  public long lastIndex(int partition) {
    return latest.endOf(partition);
  }

  /** The time of its oldest backup. */
  public long firstMs() {
    return archive.rounds().ceilingEntry(oldest).getValue().timeMs();
  }

  /** The time of its latest backup. */
  public long lastMs() {
    return latest.timeMs();
  }

  private Round round(long number) throws IOException {
    Round round = rounds.containsKey(number) ? rounds.get(number) : archive.read(number);
    if ((long) rounds.size() * partitions() < Runtime.getRuntime().maxMemory() / HEAP_PER_KEPT_LOG) {
      rounds.put(number, round);
    }
    return round;
  }

  private ParallelRequests<Blob, byte[]> read(List<Blob> blobs) {
    return new ParallelRequests<>(blobs, ParallelRequests.LARGE, blob -> {
      byte[] bytes = firstFiles.containsKey(blob) ? firstFiles.get(blob) : archive.read(blob);
      if (roomForFiles.addAndGet(-bytes.length) >= 0) {
        firstFiles.put(blob, bytes);
      }
      return bytes;
    });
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
    long first = Math.max(oldest, Math.min(latest.number(), backupsByTime.get(sinceMs)));
    if (!beginnings.containsKey(first)) {
      beginnings.put(first, archive.filesOf(round(first)));
    }
    List<Log> stretches = new ArrayList<>(); // each begins after a gap
    List<Piece> pieces = new ArrayList<>(); // of the last of them
    add(stretches, pieces, beginnings.get(first).logs(), partition);
    try (ParallelRequests<Long, Round> later = new ParallelRequests<>(
        LongStream.rangeClosed(first + 1, latest.number()).boxed().toList(), ParallelRequests.SMALL, this::round)) {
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
    try (ParallelRequests<Blob, byte[]> parts = read(snapshot.parts())) {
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
    try (ParallelRequests<Blob, byte[]> files = read(log.pieces().stream().map(Piece::file).toList())) {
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
