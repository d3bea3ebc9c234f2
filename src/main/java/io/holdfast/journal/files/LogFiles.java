package io.holdfast.journal.files;

import io.holdfast.journal.BadJournal;
import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of the log and its snapshots. A snapshot is named {@code snapshot.TERM_INDEX}, and the log continues it
 * after that index. The latest complete snapshot is in use; older ones are deleted.
 */
@ApiStatus.Internal
public final class LogFiles {
  /** The Raft group of the log. */
  public static final UUID GROUP = new UUID(0x686f6c6466617374L, 0); // "holdfast"

  private static final Logger log = LoggerFactory.getLogger(LogFiles.class);
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");
  private static final Pattern ANY_GROUP = Pattern.compile("\\p{XDigit}+(-\\p{XDigit}+){4}");
  private static final String UNFINISHED = ".unfinished";
  private static final int ATTEMPT_BYTES = 64 << 10;

  private final Path directory;

  /** @param journal the directory of the journal */
  public LogFiles(Path journal) {
    this(journal, GROUP);
  }

  public LogFiles(Path journal, UUID group) {
    directory = journal.resolve("raft").resolve(group.toString());
  }

  public Path directory() {
    return directory;
  }

  /** The directory of the journal. */
  Path journal() {
    return directory.getParent().getParent();
  }

  static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  /** Forces a file to the disk, or the names of the files in a directory. */
  public static void sync(Path path) throws IOException {
    DurableFiles.sync(path);
  }

  /** Forces a directory to the disk, with all that is in it. */
  public static void syncAll(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        sync(file);
      }
    }
  }

  /** Tries to write to the disk. */
  public boolean canWrite() {
    Path attempt = directory.resolve("attempt");
    try {
      Files.write(attempt, new byte[ATTEMPT_BYTES]);
      sync(attempt);
      Files.delete(attempt);
      return true;
    } catch (IOException e) {
      log.debug("the disk of {} still fails", directory, e);
      return false;
    }
  }

  /** Cuts off the end of a file, also on the disk. */
  public static void truncate(Path file, long end) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(end);
      channel.force(true);
    }
  }

  // ---------------------------------------------------------------- snapshots

  /** All complete snapshots, the oldest first. */
  public List<Path> snapshots() throws IOException {
    return list(directory.resolve("sm")).stream().filter(file -> SNAPSHOT.matcher(name(file)).matches())
        .sorted(Comparator.comparingLong(file -> at(file).getIndex())).toList();
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  /** The snapshot in use; null if there is none. */
  public Path snapshot() throws IOException {
    List<Path> all = snapshots();
    return all.isEmpty() ? null : all.get(all.size() - 1);
  }

  /** The log entry at which a snapshot stands. */
  public static TermIndex at(Path snapshot) {
    Matcher name = SNAPSHOT.matcher(name(snapshot));
    if (!name.matches()) {
      throw new IllegalArgumentException(snapshot + " does not have the name of a snapshot");
    }
    return TermIndex.valueOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
  }

  /** The file for a snapshot that will be written. */
  public Path unfinishedSnapshot(TermIndex at) throws IOException {
    return DurableFiles.createDirectories(directory.resolve("sm"))
        .resolve("snapshot." + at.getTerm() + "_" + at.getIndex() + UNFINISHED);
  }

  /** Forces a snapshot to the disk that has come from another host, and that Ratis will put to use. */
  public void syncArrived() throws IOException {
    Path arrived = directory.resolve("tmp");
    if (Files.isDirectory(arrived)) {
      syncAll(arrived);
    }
  }

  /** Deletes the parts of such a snapshot. */
  public void deleteArrived() throws IOException {
    for (Path transfer : list(directory.resolve("tmp"))) {
      deleteAll(transfer);
    }
  }

  /**
   * At a start: deletes what a transfer has left. Ratis renames the directory of the snapshots before it puts the new
   * one in its place, so after a crash between the two, the former one must go back.
   */
  public void tidyArrived() throws IOException {
    for (Path former : list(directory).stream().filter(file -> name(file).startsWith("sm.tmp")).toList()) {
      if (Files.exists(directory.resolve("sm"))) {
        deleteAll(former);
      } else {
        DurableFiles.rename(former, directory.resolve("sm"));
      }
    }
    deleteArrived();
  }

  /** Forces the new place of that snapshot to the disk, after Ratis has renamed its directory. */
  public void syncInstalled() throws IOException {
    sync(directory.resolve("sm"));
    sync(directory);
  }

  /** Puts a snapshot to use that is complete and on the disk. */
  public static void finishSnapshot(Path unfinished) throws IOException {
    DurableFiles.rename(unfinished, unfinished.resolveSibling(name(unfinished).replace(UNFINISHED, "")));
  }

  /** Deletes all snapshots except for the one in use, also unfinished ones. */
  public void deleteOldSnapshots() throws IOException {
    Path latest = snapshot();
    for (Path file : list(directory.resolve("sm"))) {
      if (name(file).startsWith("snapshot.") && !file.equals(latest)) {
        Files.deleteIfExists(file); // an abandoned one also deletes itself
      }
    }
  }

  // ---------------------------------------------------------------- the log

  /** The segments of the log, the oldest first. */
  public List<SegmentFile> segments() throws IOException {
    return list(directory.resolve("current")).stream().filter(SegmentFile::isOne).map(SegmentFile::of)
        .sorted(Comparator.comparingLong(SegmentFile::first)).toList();
  }

  /** The entry after the snapshot. */
  private long firstNeeded() throws IOException {
    Path snapshot = snapshot();
    return snapshot == null ? 0 : at(snapshot).getIndex() + 1;
  }

  /** The segments without those that the snapshot replaces. The last one is always among them. */
  public List<SegmentFile> neededSegments() throws IOException {
    List<SegmentFile> segments = segments();
    long needed = firstNeeded();
    int first = 0;
    while (first + 1 < segments.size() && segments.get(first + 1).first() <= needed) {
      first++;
    }
    return segments.subList(first, segments.size());
  }

  /** The last entry before any gap or damage, but at least that of the snapshot, or 0. Reads the whole log. */
  public long lastReachable() throws IOException {
    long last = firstNeeded() - 1;
    for (SegmentFile segment : neededSegments()) {
      if (segment.first() > last + 1) {
        break;
      }
      SegmentFile.Scan scan = segment.scan(found -> { });
      last = Math.max(last, scan.lastIndex());
      if (scan.problem() != null) {
        break;
      }
    }
    return Math.max(last, 0);
  }

  /** The last intact entry, in the log or in the snapshot; null if there is none. */
  public TermIndex last() throws IOException {
    TermIndex[] last = {null};
    List<SegmentFile> segments = segments();
    for (int i = segments.size() - 1; i >= 0 && last[0] == null; i--) {
      segments.get(i).read(entry -> last[0] = TermIndex.valueOf(entry.term(), entry.index()));
    }
    Path snapshot = snapshot();
    return snapshot != null && (last[0] == null || at(snapshot).compareTo(last[0]) > 0) ? at(snapshot) : last[0];
  }

  /** Whether there may have been entries after the {@link #last} one that the host has confirmed. */
  public boolean hasDamagedEnd() throws IOException {
    List<SegmentFile> segments = segments();
    SegmentFile.Scan scan = segments.isEmpty() ? null : segments.get(segments.size() - 1).scan(entry -> { });
    return scan != null && scan.problem() != null && !scan.torn();
  }

  /** The size of all snapshots and segments. */
  public long bytes() throws IOException {
    long bytes = 0;
    for (Path snapshot : snapshots()) {
      bytes += Files.size(snapshot);
    }
    for (SegmentFile segment : segments()) {
      bytes += Files.size(segment.path());
    }
    return bytes;
  }

  // ---------------------------------------------------------------- the start

  /**
   * Makes the files ready to be read.
   *
   * @param begun whether a start has ever succeeded; before that, nothing was stored
   * @throws BadJournal if they are missing or damaged
   */
  public void prepare(boolean begun) throws IOException {
    prepare(begun, -1);
  }

  /** The same, without a look into the segments that end before that entry. */
  public void prepare(boolean begun, long from) throws IOException {
    if (begun) {
      requireFiles();
      repairTornTail(from);
      new VoterFiles(this).repair();
    } else if (Files.isDirectory(directory)) {
      deleteAll(directory); // the log may be incomplete, so a new one is created
    }
  }

  /** Refuses the log of another Raft group beside this one, because its data would be missing. */
  public void requireNoOtherLog() throws IOException {
    for (Path other : list(directory.getParent())) {
      if (!other.equals(directory) && Files.isDirectory(other) && ANY_GROUP.matcher(name(other)).matches()) {
        throw new IOException("there is an unknown log, " + other + "; Holdfast did not write it. Move it away");
      }
    }
  }

  /** Deletes a file, or a directory with its contents. */
  public static void deleteAll(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) { // the contents of a directory before it
        Files.delete(file);
      }
    }
  }

  /** The members of the log's Raft group, as they were when it was last used; empty if that is not known. */
  public List<String> voters() throws IOException {
    try {
      return LogEntryProto.parseFrom(Files.readAllBytes(directory.resolve("current").resolve("raft-meta.conf")))
          .getConfigurationEntry().getPeersList().stream().map(peer -> peer.getId().toStringUtf8()).toList();
    } catch (NoSuchFileException | InvalidProtocolBufferException e) {
      return List.of();
    }
  }

  /**
   * Checks that files exist. Ratis would create a new, empty log if they were missing.
   *
   * @throws BadJournal if they are missing
   */
  public void requireFiles() throws IOException {
    Path current = directory.resolve("current");
    String missing = !Files.isDirectory(directory) ? "the directory is missing"
        : segments().isEmpty() && snapshot() == null ? "its log is missing"
        : !Files.exists(current.resolve("raft-meta")) ? "its raft-meta is missing"
        : !Files.exists(current.resolve("raft-meta.conf")) ? "its raft-meta.conf is missing"
        : Files.size(current.resolve("raft-meta.conf")) > 0 && voters().isEmpty() ? "its raft-meta.conf is damaged"
        : null;
    if (missing != null) {
      throw new BadJournal("cannot read the log of the journal, " + directory + ": " + missing
          + ". Nothing was changed; restore the directory from a backup");
    }
  }

  /**
   * Checks every entry. If the machine failed while it wrote the last one, that entry was never acknowledged. It is
   * then cut off, after a copy was made.
   *
   * @throws BadJournal if anything else is damaged
   */
  public void repairTornTail() throws IOException {
    repairTornTail(-1);
  }

  /**
   * Judges by the names of the segments.
   *
   * @throws BadJournal if one is missing before the last
   */
  public void requireNoGap() throws IOException {
    long next = firstNeeded();
    for (SegmentFile segment : neededSegments()) {
      if (segment.first() > next) {
        throw gapBefore(segment, next);
      }
      next = segment.isOpen() ? Long.MAX_VALUE : segment.last() + 1;
    }
  }

  private BadJournal gapBefore(SegmentFile segment, long next) throws IOException {
    return RecoverAdvice.refusal(this, "the log in " + segment.path().getParent() + " lacks the entries from " + next
        + " to " + (segment.first() - 1));
  }

  private void repairTornTail(long from) throws IOException {
    long next = firstNeeded();
    List<SegmentFile> segments = neededSegments();
    for (int i = 0; i < segments.size(); i++) {
      SegmentFile segment = segments.get(i);
      if (i == 0 ? segment.first() > next : segment.first() != next) {
        throw gapBefore(segment, next);
      } else if (!segment.isOpen() && segment.last() < from) {
        next = segment.last() + 1;
        continue;
      }
      SegmentFile.Scan scan = segment.scan(entry -> { });
      if (scan.problem() != null && !(scan.torn() && i == segments.size() - 1 && segment.isOpen())) {
        throw RecoverAdvice.refusal(this, scan.problem());
      }
      if (scan.problem() != null) {
        Path copy = cutOff(segment, scan.end());
        log.warn("{}: the host or the machine failed while writing this entry, so it was never acknowledged. It has "
            + "been removed; {} is a copy that still has it, and may be deleted", scan.problem(), copy);
      }
      if (!segment.isOpen() && scan.lastIndex() != segment.last()) {
        throw RecoverAdvice.refusal(this, segment.path() + " ends with entry " + scan.lastIndex()
            + ", not with the one in its name");
      }
      next = scan.lastIndex() + 1;
    }
    deleteReplacedIfFlawed(segments.size(), from);
    if (!segments.isEmpty()) { // a killed host may have written entries without forcing them to the disk
      Path last = segments.get(segments.size() - 1).path();
      sync(last);
      sync(last.getParent());
    }
  }

  /** Ratis reads the segments that the snapshot replaces too, and fails at a gap or at damage. */
  private void deleteReplacedIfFlawed(int needed, long from) throws IOException {
    List<SegmentFile> all = segments();
    List<SegmentFile> replaced = all.subList(0, all.size() - needed);
    boolean isFlawed = false;
    for (int i = 0; i < replaced.size() && !isFlawed; i++) {
      SegmentFile segment = replaced.get(i);
      isFlawed = all.get(i + 1).first() != segment.last() + 1
          || segment.last() >= from && !segment.verify(Long.MAX_VALUE).equals(OptionalLong.of(segment.last()));
    }
    if (isFlawed) {
      SnapshotFile.verify(snapshot(), bytes -> { });
      for (SegmentFile segment : replaced) {
        Files.delete(segment.path());
      }
      log.warn("old segments of the log in {} were missing or damaged. No data is lost, because the snapshot replaces "
          + "them; check the disk", directory);
    }
  }

  /** Removes the entries after that one, which is in the last segment. The others would be sent again. */
  public void cutAfter(long index) throws IOException {
    List<SegmentFile> segments = segments();
    if (segments.isEmpty()) {
      return;
    }
    SegmentFile last = segments.get(segments.size() - 1);
    long[] end = {-1};
    last.read(entry -> end[0] = end[0] < 0 && entry.index() > index ? entry.at() : end[0]);
    if (end[0] >= 0) {
      truncate(last.path(), end[0]);
    }
  }

  private static Path cutOff(SegmentFile segment, long end) throws IOException {
    Path copy = segment.path().resolveSibling("torn-" + segment.path().getFileName() + "-at-" + end);
    if (!Files.exists(copy)) {
      DurableFiles.replace(copy, draft -> Files.copy(segment.path(), draft, StandardCopyOption.REPLACE_EXISTING));
    }
    truncate(segment.path(), end);
    return copy;
  }
}
