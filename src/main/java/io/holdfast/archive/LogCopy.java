package io.holdfast.archive;

import io.holdfast.archive.HostFiles.File;
import io.holdfast.archive.Round.Log;
import io.holdfast.archive.Round.Piece;
import io.holdfast.archive.Round.Position;
import io.holdfast.archive.Round.Snapshot;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.files.FileCopy;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.files.SegmentFile.RaftEntry;
import io.holdfast.journal.files.SnapshotFile;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.format.Protocol;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * Copies what is new in one partition, for one round. It goes by the indexes of entries and not by files, because the
 * voters have the same entries in different files. It verifies the checksums of all that it copies.
 */
final class LogCopy {
  private static final int PART_BYTES = 8 << 20;

  /** Stores a file of the round. */
  interface Sink {
    Blob put(byte[] bytes) throws IOException;
  }

  /** Where an entry begins in a segment of the host. The next round need not read that segment from its start. */
  record Bookmark(long index, long segment, long offset) {
  }

  /** The host's log is not the one that the archive has. */
  static final class OtherLog extends IOException {
    private static final long serialVersionUID = 1;
  }

  private final HostFiles host;
  private final HostFiles.Partition files;
  private final Log before;
  private final boolean whole;
  private final boolean gap;
  private final boolean takesSnapshot;
  private final long first; // the first entry to store
  private final long firstRead; // the archive's last entry is read again, to compare it
  private final List<Piece> pieces = new ArrayList<>();
  private final ChangeTimes times = new ChangeTimes(false, Long.MAX_VALUE);
  private Position end;
  private Bookmark bookmark;

  /**
   * @param before all that the latest backup has of this partition; null for nothing
   * @param full whether to copy everything again
   * @param bookmark from the round before; null if there is none
   */
  LogCopy(HostFiles host, HostFiles.Partition files, Log before, boolean full, Bookmark bookmark) {
    this.host = host;
    this.files = files;
    this.before = before;
    this.bookmark = bookmark;
    long afterSnapshot = files.snapshot() == null ? 0 : LogFiles.at(files.snapshot().name()).getIndex() + 1;
    long oldest = files.segments().isEmpty() ? afterSnapshot : segmentOf(files.segments().get(0)).first();
    gap = before != null && oldest > before.end().index() + 1;
    whole = before == null || gap || full;
    takesSnapshot = files.snapshot() != null && (whole || afterSnapshot > RestorePoint.firstAfter(before.snapshot()));
    first = before == null || gap ? afterSnapshot
        : full ? Math.min(afterSnapshot, before.end().index() + 1) : before.end().index() + 1;
    firstRead = before == null || gap ? first : Math.max(oldest, Math.min(first, before.end().index()));
    end = before == null || gap ? new Position(afterSnapshot - 1, 0, 0) : before.end();
  }

  private static SegmentFile segmentOf(File file) {
    return SegmentFile.of(file.name());
  }

  private List<File> segments() {
    return files.segments().stream().filter(file -> segmentOf(file).isOpen() || segmentOf(file).last() >= firstRead)
        .toList();
  }

  private long startIn(File file) {
    return bookmark != null && bookmark.index == firstRead && bookmark.segment == segmentOf(file).first()
        && bookmark.offset < file.bytes() ? bookmark.offset : SegmentFile.HEADER_BYTES;
  }

  /** How much {@link #run} will read. */
  long bytes() {
    return (takesSnapshot && whole ? files.snapshot().bytes() : 0)
        + segments().stream().mapToLong(file -> file.bytes() - startIn(file)).sum();
  }

  /** The size of a new snapshot that {@link #run} leaves to {@link SnapshotUploads}; 0 if there is none. */
  long deferredBytes() {
    return takesSnapshot && !whole ? files.snapshot().bytes() : 0;
  }

  /**
   * The round that has stored the entry after that snapshot, if any has. A backup with the snapshot needs that round
   * anyway, and each attempt finds the same one. So the parts are named after it, and an interrupted upload resumes.
   */
  OptionalLong roundAfterSnapshot() {
    long index = LogFiles.at(files.snapshot().name()).getIndex();
    return before.pieces().stream().filter(piece -> piece.last() > index).mapToLong(piece -> piece.file().round())
        .min();
  }

  /** The time of the latest change that is new to the archive; 0 if none has a time. */
  long latestChangeMs() {
    return times.latestMs();
  }

  /** For the next round. */
  Bookmark bookmark() {
    return bookmark;
  }

  /**
   * @param read receives the number of bytes that have been dealt with
   * @throws OtherLog if the host has not the entry with which the archive ends
   */
  Log run(Sink sink, LongConsumer read) throws IOException {
    try {
      long last = firstRead - 1;
      for (File segment : segments()) { // before the snapshot, because the host may delete those that it retains
        long bytes = segment.bytes() - startIn(segment);
        last = copy(segment, sink);
        read.accept(bytes);
      }
      if (before != null && last < before.end().index()) {
        throw new OtherLog();
      }
      byte[] schema = host.read(files.schema());
      Snapshot snapshot = takesSnapshot && whole ? copySnapshot(sink, read) : null;
      return new Log(end, whole, gap, snapshot, pieces,
          whole || takesSnapshot || !before.schema().has(schema) ? sink.put(schema) : null);
    } catch (MalformedRecord.LaterProtocol e) {
      throw new Unavailable("the host writes a later log protocol than " + Protocol.OWN.latest() + ", the latest that "
          + "this version reads; upgrade this command to the host's version. It then continues the same archive");
    } catch (MalformedRecord e) {
      throw FileCopy.damaged(e.getMessage());
    }
  }

  /** Returns the index of its last entry. */
  private long copy(File file, Sink sink) throws IOException {
    SegmentFile segment = segmentOf(file);
    long start = startIn(file);
    byte[] bytes = host.read(file, start, Store.MOST_BYTES);
    bytes = SegmentFile.withHeader(bytes, 0, bytes.length);
    NewEntries found = new NewEntries();
    SegmentFile.Scan scan = new SegmentFile(segment.path(), start == SegmentFile.HEADER_BYTES ? segment.first()
        : firstRead, segment.last()).scan(bytes, found::add);
    if (scan.problem() != null && start != SegmentFile.HEADER_BYTES) { // the bookmark was of another file
      bookmark = null;
      return copy(file, sink);
    } else if (scan.problem() != null || !segment.isOpen() && scan.lastIndex() != segment.last()) {
      throw new MalformedRecord(scan.problem() != null ? scan.problem() : file.path() + " ends too early");
    } else if (found.differs) {
      throw new OtherLog();
    }
    // Each backup adds an empty entry to the log. Those wait for a real one, or an idle host would never be idle.
    if (found.from >= 0 && (found.hasRecords || whole || takesSnapshot || segments().size() > 1)) {
      pieces.add(new Piece(Math.max(first, segment.first()), scan.lastIndex(),
          sink.put(SegmentFile.withHeader(bytes, (int) found.from, (int) scan.end()))));
      end = found.last;
    }
    long offset = end.equals(found.last) ? found.offsetOfLast : found.offsetOfKnown;
    if (offset >= 0) {
      bookmark = new Bookmark(end.index(), segment.first(), start + offset - SegmentFile.HEADER_BYTES);
    }
    return scan.lastIndex();
  }

  /** What one segment has for the archive. */
  private final class NewEntries {
    private long from = -1; // the offset of the first entry to store
    private boolean hasRecords;
    private Position last;
    private long offsetOfLast;
    private long offsetOfKnown = -1; // of the archive's last entry
    private boolean differs;

    void add(RaftEntry entry) {
      byte[] records = entry.records();
      last = new Position(entry.index(), entry.term(),
          records == null ? 0 : ByteBuffer.wrap(records).getInt(records.length - Integer.BYTES));
      offsetOfLast = entry.at();
      if (before != null && entry.index() == before.end().index()) {
        differs = !last.equals(before.end());
        offsetOfKnown = entry.at();
      } else if (before == null || entry.index() > before.end().index()) {
        times.add(entry);
      }
      if (entry.index() >= first) {
        from = from < 0 ? entry.at() : from;
        hasRecords |= records != null && !isEmpty(records);
      }
    }
  }

  /** An empty record is its length, a zero. */
  private static boolean isEmpty(byte[] entry) {
    Entry.Header header = Entry.header(entry);
    int at = header.recordsFrom();
    while (at < header.recordsEnd() && entry[at] == 0) {
      at++;
    }
    return at == header.recordsEnd();
  }

  Snapshot copySnapshot(Sink sink, LongConsumer read) throws IOException {
    File file = files.snapshot();
    List<Blob> parts = new ArrayList<>();
    Concatenation copying = new Concatenation(() -> {
      long from = (long) parts.size() * PART_BYTES;
      if (from >= file.bytes()) {
        return null;
      }
      byte[] part = host.read(file, from, PART_BYTES);
      parts.add(sink.put(part));
      read.accept(part.length);
      return part;
    });
    try {
      SnapshotFile.verify(copying);
    } catch (MalformedRecord e) {
      throw FileCopy.damaged(e.getMessage());
    }
    return new Snapshot(LogFiles.at(file.name()).getTerm(), LogFiles.at(file.name()).getIndex(), parts);
  }
}
