package io.holdfast.journal.files;

import io.holdfast.journal.Scratch;
import io.holdfast.journal.format.MalformedRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Looks for damage in the snapshot and the log of a running host, whose files come, grow and go meanwhile. */
@ApiStatus.Internal
public final class LogDamage {
  private LogDamage() {
  }

  /**
   * Describes each damaged file. Blocks. A file that changes can look damaged for a moment, so trust only what two
   * calls agree on.
   *
   * @param stored an entry that the disk had before this call; -1 if none is known
   * @param pace hears of the bytes that were read, and may wait
   */
  public static List<String> find(LogFiles files, long stored, LongConsumer pace) throws IOException {
    List<String> found = new ArrayList<>();
    List<SegmentFile> segments = files.segments(); // first: a segment is deleted only after its snapshot is there
    Path snapshot = files.snapshot();
    if (snapshot != null) {
      inSnapshot(snapshot, pace).ifPresent(found::add);
    }
    long next = snapshot == null ? 0 : LogFiles.at(snapshot).getIndex() + 1;
    long inLog = stored >= next ? stored : -1; // a voter's log may end before a snapshot that it was sent
    for (SegmentFile segment : segments) {
      if (segment.first() > next) {
        found.add("the entries from " + next + " on are missing before " + segment.path());
      }
      next = segment.isOpen() ? Long.MAX_VALUE : Math.max(next, segment.last() + 1);
      inSegment(segment, inLog, pace).ifPresent(found::add);
    }
    if (stored > 0 && next <= stored) {
      found.add("the entries from " + next + " on are missing in " + files.directory());
    }
    return found;
  }

  /** Checks a snapshot that has come from the leader, before it replaces this voter's own. */
  public static void requireIntactArrival(LogFiles files) throws IOException {
    try (Stream<Path> arrived = Files.walk(files.directory().resolve("tmp"))) {
      Optional<String> damage = arrived.filter(file -> file.getFileName().toString().matches("snapshot\\.[0-9_]+"))
          .flatMap(file -> inSnapshot(file, bytes -> { }).stream()).findAny();
      if (damage.isPresent()) {
        throw new IOException(damage.get());
      }
    }
  }

  /** Describes the damage of a snapshot; empty if it is intact or was deleted. */
  private static Optional<String> inSnapshot(Path snapshot, LongConsumer pace) {
    try {
      SnapshotFile.verify(snapshot, pace);
      return Optional.empty();
    } catch (MalformedRecord e) {
      return Optional.of(e.getMessage());
    } catch (IOException e) {
      return unreadable(snapshot, e);
    }
  }

  private static Optional<String> inSegment(SegmentFile listed, long stored, LongConsumer pace) {
    try {
      SegmentFile segment = listed.current();
      long last = segment.isOpen() ? stored : segment.last();
      OptionalLong verified = segment.verify(segment.isOpen() && stored >= 0 ? stored : Long.MAX_VALUE);
      pace.accept(segment.path().toFile().length());
      if (verified.isPresent() && verified.getAsLong() >= last) {
        return Optional.empty();
      }
      SegmentFile.Scan scan = segment.scan(entry -> { });
      boolean isBeingWritten = segment.isOpen() && scan.torn();
      return scan.problem() != null && !isBeingWritten ? Optional.of(scan.problem())
          : scan.lastIndex() < last ? Optional.of(segment.path() + " lacks the entries after " + scan.lastIndex())
          : Optional.empty();
    } catch (IOException e) {
      return unreadable(listed.path(), e);
    }
  }

  private static Optional<String> unreadable(Path file, IOException why) {
    boolean wasReplaced = why instanceof NoSuchFileException;
    return !wasReplaced && Scratch.isLoss(why) ? Optional.of(file + ": " + why.getMessage()) : Optional.empty();
  }
}
