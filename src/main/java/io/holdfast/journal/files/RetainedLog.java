package io.holdfast.journal.files;

import io.holdfast.journal.LogRetention;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments that a snapshot has replaced, and that a backup has not copied yet. They are hard links in a directory
 * of their own, so the log is shortened as ever, and a start never reads them. The directory exists while the host has
 * an archive. If segments are lost, only the archive's history has a gap, so no failure here stops anything.
 */
@ApiStatus.Internal
public final class RetainedLog implements LogRetention {
  public static final String DIRECTORY = "retained";
  static final long MOST_BYTES = 1L << 30;
  /** They may take one part in so many of the room that the journal does not need. */
  static final int PART_OF_ROOM = 8;

  private static final Logger log = LoggerFactory.getLogger(RetainedLog.class);
  private static final String NOTE = "backups.json";
  /** Deleting many files at once would hold up the log's writes. */
  private static final int DELETED_AT_ONCE = 4;

  private final Path journal;
  private final Path directory;
  private final LogFiles files;
  private final DiskRoom room;
  private final AtomicBoolean wantsSnapshot = new AtomicBoolean();
  private final AtomicBoolean hasNewNote = new AtomicBoolean();
  private volatile long from;
  private volatile long copiedWithinMs;
  private volatile byte[] note;
  private boolean exists; // the directory; guarded by this
  private boolean isEmpty; // likewise
  private boolean hasWarned; // likewise

  /** Blocks for a moment, because it reads the disk. */
  public RetainedLog(Path journal, LogFiles files, DiskRoom room) {
    this.journal = journal;
    this.files = files;
    this.room = room;
    directory = journal.resolve(DIRECTORY);
    exists = Files.isDirectory(directory);
    isEmpty = !exists;
    from = exists ? 0 : NOTHING;
    try {
      note = Files.readAllBytes(journal.resolve(NOTE));
    } catch (IOException none) {
      note = new byte[0];
    }
  }

  @Override
  public void keepFrom(long index) {
    from = index;
  }

  @Override
  public void expectCopyWithin(long ms) {
    copiedWithinMs = ms;
  }

  /** Whether a backup may yet copy segments that begin before that entry, and have waited for so long. Blocks. */
  public boolean awaitsBackup(long index, long waitedMs) throws IOException {
    return waitedMs < copiedWithinMs && segments().stream().anyMatch(segment -> segment.first() < index);
  }

  @Override
  public void wantSnapshot(boolean wanted) {
    wantsSnapshot.set(wanted);
  }

  /** Returns whether a backup has asked for a snapshot since the last call. */
  public boolean takeWish() {
    return wantsSnapshot.getAndSet(false);
  }

  @Override
  public byte[] note() {
    return note;
  }

  @Override
  public void note(byte[] bytes) {
    note = bytes;
    hasNewNote.set(true);
  }

  /** The oldest first. There may be gaps between them, and the log may still have some. Blocks. */
  public List<SegmentFile> segments() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(SegmentFile::isOne).map(SegmentFile::of).sorted(Comparator.comparingLong(SegmentFile::first))
          .toList();
    }
  }

  /** Call this before a snapshot at that entry is put to use. Blocks. */
  public synchronized void beforeSnapshot(long index) {
    try {
      for (SegmentFile segment : from == NOTHING ? List.<SegmentFile>of() : files.segments()) {
        Path link = directory.resolve(segment.path().getFileName());
        if (!segment.isOpen() && segment.last() <= index && segment.last() >= from && !Files.exists(link)) {
          makeDirectory();
          isEmpty = false;
          DurableFiles.link(link, segment.path());
        }
      }
    } catch (IOException | UncheckedIOException e) {
      warn(e);
    }
  }

  private void makeDirectory() throws IOException {
    if (!exists) {
      DurableFiles.createDirectories(directory);
      exists = true;
    }
  }

  /** Deletes the segments that begin before that entry, whether a backup has them or not. Blocks. */
  public synchronized void deleteBefore(long index) throws IOException {
    for (SegmentFile segment : segments()) {
      if (segment.first() < index) {
        Files.deleteIfExists(segment.path());
      }
    }
  }

  /** Deletes what has been copied, and the oldest segments beyond the limit. Called regularly. Blocks. */
  synchronized void look() {
    try {
      if (!isEmpty) {
        shorten();
      } else if (exists && from == NOTHING) {
        LogFiles.deleteAll(directory);
        exists = false;
      } else if (from != NOTHING && room.forCalls()) {
        makeDirectory();
      }
      if (room.forLess() && hasNewNote.getAndSet(false)) {
        JournalFile.writeWhole(journal.resolve(NOTE), note);
      }
    } catch (IOException | UncheckedIOException e) {
      warn(e);
    }
  }

  private void shorten() throws IOException {
    List<SegmentFile> segments = segments();
    isEmpty = segments.isEmpty();
    long bytes = lengthOf(segments.stream().map(SegmentFile::path));
    long ofJournal = lengthOf(Stream.concat(files.snapshots().stream(),
        files.segments().stream().map(SegmentFile::path)));
    long most = !room.forCalls() ? 0
        : Math.min(MOST_BYTES, (room.bytes() + bytes - 2 * room.neededFor(ofJournal)) / PART_OF_ROOM);
    int deleted = 0;
    for (SegmentFile segment : segments) {
      if (bytes <= most && (segment.last() >= from || deleted == DELETED_AT_ONCE)) {
        return;
      }
      bytes -= segment.path().toFile().length();
      Files.deleteIfExists(segment.path());
      deleted++;
    }
  }

  /** A file that has gone meanwhile counts as empty. */
  private static long lengthOf(Stream<Path> files) {
    return files.mapToLong(file -> file.toFile().length()).sum();
  }

  private void warn(Exception e) {
    if (!hasWarned) {
      hasWarned = true;
      log.warn("the host cannot keep its log for backups ({}). Backups stay complete, but their history may have "
          + "gaps; check the disk of {}", e.getMessage(), journal);
    }
  }
}
