package io.holdfast.journal.files;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.format.StoredRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads everything in the files of a journal: the snapshots, then the log. After an unreadable part it continues, if
 * possible.
 */
@ApiStatus.Internal
public final class JournalWalk {
  private static final int SNAPSHOT_HEADER = 8;

  /**
   * A place in the files.
   *
   * @param at the offset of the entry in the file
   * @param index the index of the entry in the log, or of the snapshot that contains it
   * @param inSnapshot whether the entry is in a snapshot
   * @param counts whether a start reads the entry; false for old snapshots, and for log entries that the latest
   *     snapshot replaces
   */
  public record Location(Path file, long at, long index, long term, boolean inSnapshot, boolean counts) {
    @Override
    public String toString() {
      return file + ", byte " + at + ", " + (inSnapshot ? "snapshot at " : "entry ") + index;
    }
  }

  /** Receives the contents. */
  public interface Visitor {
    /** An entry. Its records were passed before it. */
    default void entry(Location at, Entry.Header header) {
      // most want records
    }

    void record(Location at, StoredRecord record);

    /** Something is damaged. */
    void problem(Location at, String what);

    /** Entries are missing. The location is that of the first of them. */
    default void missing(Location at, String what) {
      problem(at, what);
    }

    /** The last entry is incomplete. The next start removes it. */
    default void torn(Location at, String what) {
      problem(at, what);
    }
  }

  private final LogFiles files;
  private final Visitor visitor;
  private final LongConsumer read;
  private final Entry.Joiner older = new Entry.Joiner();
  private final Entry.Joiner counting = new Entry.Joiner();
  private long from; // the first index that a start reads
  private Location place; // in a snapshot

  /** @param read receives the number of bytes read so far */
  public JournalWalk(LogFiles files, Visitor visitor, LongConsumer read) {
    this.files = files;
    this.visitor = visitor;
    this.read = read;
  }

  /**
   * Reads what a start restores, in the same order.
   *
   * @param upTo the last log entry to read; later ones may be incomplete
   * @param entries receives each entry, after its records
   * @return the index of the last entry in the log
   * @throws BadJournal if something is unreadable
   */
  public static long replay(LogFiles files, long upTo, Consumer<Entry.Header> entries, Consumer<StoredRecord> records,
      LongConsumer read) throws IOException {
    return new JournalWalk(files, new Visitor() {
      private boolean isWanted(Location at) {
        return at.counts && at.index <= upTo;
      }

      @Override
      public void entry(Location at, Entry.Header header) {
        if (isWanted(at)) {
          entries.accept(header);
        }
      }

      @Override
      public void record(Location at, StoredRecord record) {
        if (isWanted(at)) {
          records.accept(record);
        }
      }

      @Override
      public void problem(Location at, String what) {
        if (isWanted(at)) {
          throw BadJournal.ofDamage(at + ": " + what);
        }
      }

      @Override
      public void torn(Location at, String what) {
        // was never acknowledged; the next start cuts it off
      }
    }, read).go();
  }

  /** Returns the index of the last entry. */
  public long go() throws IOException {
    Path latest = files.snapshot();
    for (Path snapshot : files.snapshots()) {
      snapshot(snapshot, snapshot.equals(latest));
    }
    from = latest == null ? 0 : LogFiles.at(latest).getIndex() + 1;
    return log();
  }

  private void snapshot(Path file, boolean latest) throws IOException {
    TermIndex of = LogFiles.at(file);
    place = new Location(file, SNAPSHOT_HEADER, of.getIndex(), of.getTerm(), true, latest);
    try {
      SnapshotFile.read(file, header -> visitor.entry(place, header), record -> visitor.record(place, record),
          bytes -> {
            place = new Location(file, place.at + bytes, place.index, place.term, true, latest);
            read.accept(bytes);
          });
    } catch (MalformedRecord e) {
      visitor.problem(place, e.getMessage());
    }
  }

  // ---------------------------------------------------------------- the log

  private long log() throws IOException {
    List<SegmentFile> segments = files.segments();
    long next = from;
    for (int i = 0; i < segments.size(); i++) {
      SegmentFile segment = segments.get(i).current();
      if (segment.first() > from && (i == 0 || segment.first() != next)) {
        long first = Math.max(next, from);
        visitor.missing(place(segment, 0, first, 0), "the entries from " + first + " to " + (segment.first() - 1)
            + " are missing before this file");
      }
      boolean mayBeTorn = i == segments.size() - 1 && segment.isOpen();
      SegmentFile.Scan scan = segment.scan(found -> entry(segment, found));
      while (scan.problem() != null) {
        Location where = place(segment, scan.end(), scan.lastIndex() + 1, 0);
        if (scan.torn() && mayBeTorn) {
          visitor.torn(where, scan.problem());
        } else {
          visitor.problem(where, scan.problem());
        }
        if (scan.resume() == 0) {
          break;
        }
        scan = segment.scanOn(scan, found -> entry(segment, found));
      }
      next = scan.lastIndex() + 1;
      if (i == segments.size() - 1 && scan.problem() == null && next <= segment.last()) {
        visitor.missing(place(segment, scan.end(), next, 0), "the file ends before the last entry in its name");
      }
      read.accept(segment.path().toFile().length());
    }
    return next - 1;
  }

  private Location place(SegmentFile segment, long at, long index, long term) {
    return new Location(segment.path(), at, index, term, false, index >= from);
  }

  private void entry(SegmentFile segment, SegmentFile.RaftEntry found) {
    if (found.records() == null) {
      return;
    }
    Location place = place(segment, found.at(), found.index(), found.term());
    Entry.Joiner reader = place.counts ? counting : older;
    boolean mayBeDeleted = false; // the first part of its first record
    try {
      Entry.Header header = Entry.header(found.records());
      mayBeDeleted = !place.counts;
      if (header.term() == found.term()) { // otherwise a former owner wrote it
        reader.read(found.records(), record -> visitor.record(place, record));
        visitor.entry(place, header);
      }
    } catch (MalformedRecord e) {
      if (!mayBeDeleted) {
        visitor.problem(place, e.getMessage());
      }
    }
  }
}
