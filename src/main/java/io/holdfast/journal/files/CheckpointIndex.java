package io.holdfast.journal.files;

import io.holdfast.journal.FilePin;
import io.holdfast.system.DurableFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/**
 * The file that says what a checkpoint is of, and what it has. The files of queues are not forced to the disk:
 * after a power cut, a checksum finds what is missing.
 *
 * @param writer who has written the log
 * @param at the log goes on after this entry
 * @param upTo the checkpoint may have changes of entries up to this one, all committed
 * @param files their checksums, by their names. A pinned file is not among them
 */
@ApiStatus.Internal
public record CheckpointIndex(String writer, TermIndex at, Mark upTo, Map<String, Long> files) {
  /**
   * Raise this when a checkpoint stores anything in another way, or when something that it stores is computed in
   * another way, such as the size of an actor or the row of an index. Up to 0.6, a hash of the build was in its place.
   */
  public static final long FORMAT = 1;
  private static final String NAME = "index";
  private static final int BUFFER_BYTES = 256 << 10;
  private static final int TRIES = 3;

  /** Tells an entry from one that another log has in its place. */
  public record Mark(long index, long term, int hash) {
    /** Null if the log does not have this entry. The log may be in use. */
    static Mark of(LogFiles log, long index) throws IOException {
      for (int tries = 1; true; tries++) {
        Mark[] found = {null};
        try {
          for (SegmentFile segment : log.segments()) {
            if (segment.first() <= index && (segment.isOpen() || segment.last() >= index)) {
              segment.read(entry -> found[0] = entry.index() != index ? found[0]
                  : new Mark(index, entry.term(), Arrays.hashCode(entry.records())));
            }
          }
          return found[0];
        } catch (NoSuchFileException closedMeanwhile) {
          if (tries == TRIES) {
            throw closedMeanwhile;
          }
        }
      }
    }
  }

  /** The log lacks an entry that was committed when the checkpoint was written. */
  public static final class LostEnd extends IOException {
    private static final long serialVersionUID = 1;

    private LostEnd(long index) {
      super("the log has lost its end: entry " + index + " was committed, and is missing");
    }
  }

  /** Describes the files that the directory has now, and adds itself to them. @param requireWanted may throw */
  public static CheckpointIndex write(Path directory, String writer, LogFiles log, TermIndex at, long upTo,
      FilePin pin, Runnable requireWanted) throws IOException {
    Mark mark = Mark.of(log, upTo);
    if (mark == null) {
      throw new CancellationException("the log of this host does not have entry " + upTo);
    }
    pin.sync(); // before the index exists, because no start checks all of that file
    Map<String, Long> files = new HashMap<>();
    try (Stream<Path> all = Files.list(directory)) {
      for (Path file : all.filter(each -> !pin.isOf(each)).toList()) {
        OptionalLong known = ScratchDirectory.checksumInName(file.getFileName().toString());
        files.put(file.getFileName().toString(), known.isPresent() ? known.getAsLong() : checksum(file, requireWanted));
        if (known.isEmpty()) {
          DurableFiles.sync(file);
        }
      }
    }
    CheckpointIndex index = new CheckpointIndex(writer, at, mark, files);
    CRC32C sum = new CRC32C();
    try (DataOutputStream out = new DataOutputStream(new CheckedOutputStream(new BufferedOutputStream(
        Files.newOutputStream(directory.resolve(NAME))), sum))) {
      index.writeTo(out);
      out.writeLong(sum.getValue());
    }
    DurableFiles.sync(directory.resolve(NAME));
    DurableFiles.sync(directory);
    return index;
  }

  private void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(FORMAT);
    out.writeUTF(writer);
    for (long number : new long[] {at.getTerm(), at.getIndex(), upTo.index, upTo.term}) {
      out.writeLong(number);
    }
    out.writeInt(upTo.hash);
    out.writeInt(files.size());
    for (Map.Entry<String, Long> file : files.entrySet()) {
      out.writeUTF(file.getKey());
      out.writeLong(file.getValue());
    }
  }

  /** Checks all files, and that they belong to this log. @throws IOException saying why they cannot be used */
  public static CheckpointIndex read(Path directory, String writer, LogFiles log) throws IOException {
    CheckpointIndex index = read(directory.resolve(NAME));
    index.requireCurrent(log);
    if (!index.writer.equals(writer)) {
      throw new IOException("it is of another log, or the host has joined or left a cluster since");
    } else if (!index.upTo.equals(Mark.of(log, index.upTo.index))) {
      boolean isReplaced = log.snapshot() != null && LogFiles.at(log.snapshot()).getIndex() == index.upTo.index;
      throw isReplaced ? new IOException("a snapshot has replaced its entry") : new LostEnd(index.upTo.index);
    }
    for (Map.Entry<String, Long> file : index.files.entrySet()) {
      if (!Files.exists(directory.resolve(file.getKey()))
          || checksum(directory.resolve(file.getKey()), () -> { }) != file.getValue()) {
        throw new IOException("its file " + file.getKey() + " is damaged or missing");
      }
    }
    return index;
  }

  /** The latest committed entry that a checkpoint of this host names. Empty if there is none that can be read. */
  static Optional<TermIndex> lastEntry(Path directory, String node) {
    try {
      return Optional.of(read(directory.resolve(NAME))).filter(index -> index.writer.split(" ")[0].equals(node))
          .map(index -> TermIndex.valueOf(index.upTo.term, index.upTo.index));
    } catch (IOException unusable) {
      return Optional.empty();
    }
  }

  /** @throws IOException if the log may not go back as far any more */
  public void requireCurrent(LogFiles log) throws IOException {
    if (log.snapshot() != null && LogFiles.at(log.snapshot()).getIndex() > at.getIndex()) {
      throw new IOException("a snapshot is later");
    }
  }

  private static CheckpointIndex read(Path file) throws IOException {
    CRC32C sum = new CRC32C();
    try (DataInputStream in = new DataInputStream(new CheckedInputStream(new BufferedInputStream(
        Files.newInputStream(file)), sum))) {
      if (in.readLong() != FORMAT) {
        throw new IOException("another version of Holdfast has written it in another format");
      }
      CheckpointIndex index = new CheckpointIndex(in.readUTF(), TermIndex.valueOf(in.readLong(),
          in.readLong()), new Mark(in.readLong(), in.readLong(), in.readInt()), new HashMap<>());
      for (int left = in.readInt(); left > 0; left--) {
        index.files.put(in.readUTF(), in.readLong());
      }
      if (sum.getValue() != in.readLong()) {
        throw new EOFException();
      }
      return index;
    } catch (EOFException | NoSuchFileException | UTFDataFormatException e) {
      throw new IOException("its file " + NAME + " is damaged or missing", e);
    }
  }

  static long checksum(Path file, Runnable requireWanted) throws IOException {
    CRC32C sum = new CRC32C();
    try (FileChannel in = FileChannel.open(file)) {
      ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, in.size() + 1));
      while (in.read(buffer.clear()) >= 0) {
        requireWanted.run();
        sum.update(buffer.flip());
      }
    }
    return sum.getValue();
  }
}
