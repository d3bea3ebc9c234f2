package io.holdfast.archive;

import io.holdfast.archive.Round.Log;
import io.holdfast.archive.Round.Piece;
import io.holdfast.archive.Round.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * All files of one backup. They are what the rounds add up to, from the earliest that it needs.
 *
 * @param logs one for each partition: its latest snapshot, the entries after that, and its schema
 */
record RestorePoint(List<Log> logs) {
  static final RestorePoint NONE = new RestorePoint(List.of());

  /** The backup of the next round, which has added these. */
  RestorePoint after(List<Log> added) {
    List<Log> all = new ArrayList<>();
    for (Log log : added) {
      all.add(sum(log.whole() || all.size() >= logs.size() ? null : logs.get(all.size()), log));
    }
    return new RestorePoint(all);
  }

  private static Log sum(Log before, Log added) {
    Snapshot snapshot = added.snapshot() != null || before == null ? added.snapshot() : before.snapshot();
    List<Piece> pieces = Stream.concat(before == null ? Stream.empty() : before.pieces().stream(),
        added.pieces().stream()).filter(piece -> piece.last() >= firstAfter(snapshot)).toList();
    return new Log(added.end(), true, false, snapshot, pieces,
        added.schema() != null || before == null ? added.schema() : before.schema());
  }

  /**
   * The index of the entry with which the log goes on.
   *
   * @param snapshot null if there is none
   */
  static long firstAfter(Snapshot snapshot) {
    return snapshot == null ? 0 : snapshot.index() + 1;
  }

  Stream<Blob> blobs() {
    return logs.stream().flatMap(Log::blobs);
  }

  long bytes() {
    return blobs().mapToLong(Blob::bytes).sum();
  }

  /** The number of the earliest round with a file of this partition. */
  static long needs(Log log) {
    return log.blobs().mapToLong(Blob::round).min().orElseThrow();
  }

  /** Whether each log goes from its snapshot to its end without a gap. */
  boolean isComplete() {
    return logs.stream().allMatch(log -> {
      long next = firstAfter(log.snapshot());
      for (Piece piece : log.pieces()) {
        if (piece.first() > next) {
          return false;
        }
        next = piece.last() + 1;
      }
      return log.schema() != null && next > log.end().index();
    });
  }
}
