package io.holdfast.journal.files;

import io.holdfast.journal.format.MalformedRecord;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
   * @param stored an entry that the disk had before this call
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
    for (SegmentFile segment : segments) {
      if (segment.first() > next) {
        found.add("the entries from " + next + " on are missing before " + segment.path());
      }
      next = segment.isOpen() ? Long.MAX_VALUE : Math.max(next, segment.last() + 1);
      inSegment(segment, stored, pace).ifPresent(found::add);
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
      SegmentFile.Scan scan = segment.scan(entry -> { });
      pace.accept(scan.end());
      if (segment.isOpen()) {
        boolean isBeingWritten = scan.torn() && scan.lastIndex() >= stored;
        return Optional.ofNullable(isBeingWritten ? null : scan.problem());
      }
      return Optional.ofNullable(scan.problem() != null || scan.lastIndex() == segment.last() ? scan.problem()
          : segment.path() + " ends with entry " + scan.lastIndex());
    } catch (IOException e) {
      return unreadable(listed.path(), e);
    }
  }

  /** A file that cannot even be opened was replaced, or the process lacks file descriptors. Neither is damage. */
  private static Optional<String> unreadable(Path file, IOException why) {
    return why instanceof FileSystemException ? Optional.empty() : Optional.of(file + ": " + why.getMessage());
  }
}
