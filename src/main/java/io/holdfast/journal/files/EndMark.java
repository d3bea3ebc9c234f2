package io.holdfast.journal.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code last-entry}, in which the only voter of a log notes how far that log reaches. See {@link MissingEnd}.
 *
 * <p>The mark is written after the fsync of its entry, and gets no fsync of its own until it is closed. So it is exact
 * after a stop or a kill. After a power failure it may be behind or unreadable, but never ahead. Thread-safe.
 */
@ApiStatus.Internal
public final class EndMark implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(EndMark.class);
  private static final String NAME = "last-entry";
  private static final int CHECKED_BYTES = 2 * Long.BYTES;
  private static final int BYTES = CHECKED_BYTES + Integer.BYTES;

  private final Path file;
  private FileChannel channel; // null until the first mark
  private boolean isClosed;
  private boolean hasWarned;

  public EndMark(LogFiles files) {
    file = files.directory().resolve(NAME);
  }

  /** Reads the mark in the directory of a log, or in a copy of that. Empty if it is missing or damaged. */
  static Optional<TermIndex> read(Path directory) throws IOException {
    if (!Files.exists(directory.resolve(NAME))) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(directory.resolve(NAME))) {
      ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(BYTES));
      return bytes.limit() == BYTES && bytes.getInt(CHECKED_BYTES) == checksum(bytes)
          ? Optional.of(TermIndex.valueOf(bytes.getLong(), bytes.getLong())) : Optional.empty();
    }
  }

  private static int checksum(ByteBuffer mark) {
    CRC32C sum = new CRC32C();
    sum.update(mark.array(), 0, CHECKED_BYTES);
    return (int) sum.getValue();
  }

  /** Notes an entry that is committed and on this disk. Never throws, because that entry is safe without the mark. */
  public synchronized void set(TermIndex entry) {
    if (isClosed) {
      return;
    }
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(entry.getTerm()).putLong(entry.getIndex());
    bytes.putInt(checksum(bytes)).flip();
    try {
      if (channel == null || !channel.isOpen()) { // an interrupt closes it
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      }
      channel.write(bytes, 0);
    } catch (IOException e) {
      failed(e);
    }
  }

  private void failed(IOException why) {
    if (!hasWarned) {
      hasWarned = true;
      log.warn("{} cannot be written ({}). No data is lost, but a start may not notice if the end of the log goes "
          + "missing; check the disk", file, why.toString());
    }
  }

  /** Forces the mark to the disk. */
  @Override
  public synchronized void close() {
    isClosed = true;
    if (channel != null && channel.isOpen()) {
      try {
        channel.close();
        LogFiles.sync(file);
        LogFiles.sync(file.getParent());
      } catch (IOException e) {
        log.debug("{} was not forced to the disk", file, e);
      }
    }
  }
}
