package io.holdfast.journal.files;

import io.holdfast.journal.BadJournal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jetbrains.annotations.ApiStatus;

/**
 * Continues a log in the format of Ratis ({@link SegmentFile}). An appended entry is on the disk
 * when the call returns. Use it from one thread, and never again after a failure, because the contents of the disk are
 * then unknown.
 *
 * <p>This class counts where the file ends instead of asking the system. If a program asks before each write, as Ratis
 * does, Linux 6.13 and later change the file's timestamp at that write, and ext4 then writes the inode at each fsync.
 * We measured 0.15 ms instead of 0.1.
 */
@ApiStatus.Internal
public final class SegmentWriter implements Closeable {
  /** A segment is closed before an entry that would make it larger than this. */
  static final long MOST_BYTES = 8 << 20;
  /**
   * Zeros are written in advance, so that an fsync does not have to write the new size of the file: 0.1 ms instead of
   * 0.17.
   */
  private static final int AHEAD_BYTES = 256 << 10;
  /** For such an entry, writing its place twice costs more than that saves. */
  private static final int LARGE_ENTRY_BYTES = 16 << 10;
  private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(AHEAD_BYTES).asReadOnlyBuffer();
  private static final int FEWEST_BUFFER_BYTES = 64 << 10;
  /** The name of the copy that will replace a segment. */
  private static final String COPY = "own";

  /** Waits until the data is on the disk. Tests replace it, to observe it and to let it fail. */
  public interface Fsync {
    void force(FileChannel channel, boolean metadata) throws IOException;
  }

  private final Path directory;
  private final Fsync disk;
  private final ClientId client = ClientId.randomId(); // Ratis requires a client id in each entry
  private final CRC32C checksum = new CRC32C();
  private ByteBuffer buffer = ByteBuffer.allocateDirect(FEWEST_BUFFER_BYTES);
  private FileChannel channel; // of the open segment
  private long first; // the index of the first entry of the segment
  private long next;
  private long end; // of the entries in the segment
  private long size; // of the segment, including the zeros written in advance
  private volatile boolean endsEarly;

  private SegmentWriter(Path directory, Fsync disk, FileChannel channel, long first, long next, long end) {
    this.directory = directory;
    this.disk = disk;
    this.channel = channel;
    this.first = first;
    this.next = next;
    this.end = end;
    size = end;
  }

  /**
   * Continues after the last entry, in a copy of the open segment that replaces the original. After a failed fsync, the
   * system may show entries that it will never write, and copying writes them.
   *
   * @param last the index of that entry
   * @throws BadJournal if the log does not end with it
   */
  public static SegmentWriter after(long last, LogFiles files) throws IOException {
    return after(last, files, FileChannel::force);
  }

  public static SegmentWriter after(long last, LogFiles files, Fsync disk) throws IOException {
    List<SegmentFile> segments = files.segments();
    SegmentFile latest = segments.isEmpty() ? null : segments.get(segments.size() - 1);
    SegmentFile.Scan scan = latest == null || !latest.isOpen() ? null : latest.scan(entry -> { });
    if (scan == null || scan.problem() != null || scan.lastIndex() != last) {
      throw new BadJournal("the log in " + files.directory() + " should end with entry " + last
          + " in an open segment, but " + (scan == null ? "there is none" : scan.problem() != null
          ? scan.problem() : "it ends with entry " + scan.lastIndex()) + ". Run 'holdfast journal check'");
    }
    Path directory = latest.path().getParent();
    Files.deleteIfExists(directory.resolve(COPY)); // left over from an interrupted start
    return new SegmentWriter(directory, disk, ownCopy(latest.path(), scan.end(), disk), latest.first(), last + 1,
        scan.end());
  }

  private static FileChannel ownCopy(Path segment, long end, Fsync disk) throws IOException {
    Path copy = segment.resolveSibling(COPY);
    FileChannel own = FileChannel.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    try {
      try (FileChannel from = FileChannel.open(segment, StandardOpenOption.READ)) { // Windows replaces no open file
        if (from.transferTo(0, end, own) != end) {
          throw new IOException(segment + " could not be copied completely; check the disk, then restart the host");
        }
      }
      disk.force(own, true);
      Files.move(copy, segment, StandardCopyOption.ATOMIC_MOVE);
      LogFiles.sync(segment.getParent());
      return own;
    } catch (IOException | RuntimeException e) {
      own.close();
      throw e;
    }
  }

  /**
   * Appends an entry of this owner and waits for the disk.
   *
   * @return its index
   */
  public long append(long term, byte[] entry) throws IOException {
    LogEntryProto log = LogEntryProto.newBuilder().setTerm(term).setIndex(next).setStateMachineLogEntry(
        StateMachineLogEntryProto.newBuilder().setType(StateMachineLogEntryProto.Type.WRITE)
            .setClientId(client.toByteString()).setCallId(next).setLogData(UnsafeByteOperations.unsafeWrap(entry)))
        .build();
    frame(log);
    int bytes = buffer.remaining();
    if (end + bytes > MOST_BYTES || endsEarly) {
      endsEarly = false;
      endSegment();
      beginSegment();
    }
    if (bytes < LARGE_ENTRY_BYTES) {
      writeAhead(end + bytes);
    }
    write(buffer, end);
    disk.force(channel, false);
    end += bytes;
    size = Math.max(size, end);
    return next++;
  }

  /** The next entry begins a new segment. Callable from any thread. */
  public void endSegmentSoon() {
    endsEarly = true;
  }

  private void frame(LogEntryProto log) throws IOException {
    int length = log.getSerializedSize();
    if (length > SegmentFile.MOST_ENTRY_BYTES) {
      throw new IllegalArgumentException("an entry has " + length + " bytes; Ratis reads "
          + SegmentFile.MOST_ENTRY_BYTES);
    }
    int framed = CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    if (buffer.capacity() < framed + SegmentFile.CHECKSUM_BYTES) {
      buffer = ByteBuffer.allocateDirect(framed + FEWEST_BUFFER_BYTES);
    }
    buffer.clear();
    CodedOutputStream out = CodedOutputStream.newInstance(buffer);
    out.writeUInt32NoTag(length);
    log.writeTo(out);
    out.flush();
    checksum.reset();
    checksum.update(buffer.duplicate().flip());
    buffer.putInt((int) checksum.getValue()).flip();
  }

  private void writeAhead(long needed) throws IOException {
    while (size < needed) {
      ByteBuffer zeros = ZEROS.duplicate();
      write(zeros, size);
      size += AHEAD_BYTES;
    }
  }

  private void write(ByteBuffer bytes, long at) throws IOException {
    long to = at;
    while (bytes.hasRemaining()) {
      to += channel.write(bytes, to);
    }
  }

  private void beginSegment() throws IOException {
    first = next;
    channel = FileChannel.open(directory.resolve(SegmentFile.openName(first)), StandardOpenOption.CREATE_NEW,
        StandardOpenOption.WRITE);
    ByteBuffer header = SegmentFile.header();
    end = header.remaining();
    size = 0;
    writeAhead(end);
    write(header, 0);
    disk.force(channel, true);
    LogFiles.sync(directory);
  }

  /**
   * Forces the new name to the disk before the next segment is created, so there is never more than one open segment.
   */
  private void endSegment() throws IOException {
    channel.truncate(end);
    disk.force(channel, true);
    channel.close();
    if (Files.exists(directory.resolve(SegmentFile.openName(first)))) { // else a snapshot will replace it
      Files.move(directory.resolve(SegmentFile.openName(first)),
          directory.resolve(SegmentFile.closedName(first, next - 1)), StandardCopyOption.ATOMIC_MOVE);
      LogFiles.sync(directory);
    }
  }

  /** Leaves the segment open for the next owner, without the trailing zeros. */
  @Override
  public void close() throws IOException {
    try (FileChannel closing = channel) {
      if (closing.isOpen()) {
        closing.truncate(end);
        disk.force(closing, true);
      }
    }
  }
}
