package io.holdfast.journal.files;

import io.holdfast.journal.format.Entry;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jetbrains.annotations.ApiStatus;

/**
 * One segment of a Raft log, in the format of Ratis: {@code RaftLog1}, the entries, then zeros up to the end of the
 * file. An entry is its length as a variable-length number, its bytes, and the CRC-32C of both. {@code log_FIRST-LAST}
 * is a closed segment, {@code log_inprogress_FIRST} the open one.
 *
 * @param first the index of the first entry
 * @param last the index of the last entry, according to the file's name; -1 for an open segment
 */
@ApiStatus.Internal
public record SegmentFile(Path path, long first, long last) {
  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  /** The offset of the first entry. */
  public static final int HEADER_BYTES = HEADER.length;
  private static final Pattern NAME = Pattern.compile("log(?:_inprogress)?_(\\d+)(?:-(\\d+))?");
  /** The most bytes of an entry, with what Raft adds to it. Ratis is configured to read no larger ones. */
  public static final int MOST_ENTRY_BYTES = Entry.MOST_BYTES + (64 << 10);
  static final int CHECKSUM_BYTES = 4;
  static final int MOST_LENGTH_BYTES = 5;
  private static final int BUFFER_BYTES = 64 << 10;

  public static boolean isOne(Path path) {
    return NAME.matcher(path.getFileName().toString()).matches();
  }

  public static SegmentFile of(Path path) {
    Matcher name = NAME.matcher(path.getFileName().toString());
    if (!name.matches()) {
      throw new IllegalArgumentException(path + " does not have the name of a log segment");
    }
    return new SegmentFile(path, Long.parseLong(name.group(1)), name.group(2) == null ? -1
        : Long.parseLong(name.group(2)));
  }

  /** The name of an open segment. */
  public static String openName(long first) {
    return "log_inprogress_" + first;
  }

  /** The name of a closed segment with these entries. */
  public static String closedName(long first, long last) {
    return "log_" + first + "-" + last;
  }

  /** The first bytes of every segment. */
  static ByteBuffer header() {
    return ByteBuffer.wrap(HEADER).asReadOnlyBuffer();
  }

  /** The bytes of a segment with the entries that lie between these offsets. */
  public static byte[] withHeader(byte[] entries, int from, int to) {
    return ByteBuffer.allocate(HEADER.length + to - from).put(HEADER).put(entries, from, to - from).array();
  }

  /** The bytes of a segment with one entry. */
  static byte[] withOnly(LogEntryProto entry) throws IOException {
    ByteArrayOutputStream framed = new ByteArrayOutputStream();
    entry.writeDelimitedTo(framed);
    CRC32C sum = new CRC32C();
    sum.update(framed.toByteArray());
    return ByteBuffer.allocate(HEADER.length + framed.size() + CHECKSUM_BYTES).put(HEADER).put(framed.toByteArray())
        .putInt((int) sum.getValue()).array();
  }

  /** Whether the segment is open, or was open when its host ended. */
  public boolean isOpen() {
    return last < 0;
  }

  /** This segment under its present name: a running host may have closed it since it was listed. */
  SegmentFile current() throws IOException {
    if (!isOpen() || Files.exists(path)) {
      return this;
    }
    try (Stream<Path> all = Files.list(path.getParent())) {
      return all.filter(SegmentFile::isOne).map(SegmentFile::of).filter(other -> other.first == first).findAny()
          .orElse(this);
    }
  }

  /**
   * An entry.
   *
   * @param at the offset in the file at which it begins
   * @param end the offset at which it ends
   * @param records the bytes of an {@link Entry}; null for an entry of Raft's own
   */
  public record RaftEntry(long index, long term, long at, long end, byte[] records) {
    private static RaftEntry of(LogEntryProto entry, long at, long end) {
      return new RaftEntry(entry.getIndex(), entry.getTerm(), at, end, entry.hasStateMachineLogEntry()
          ? entry.getStateMachineLogEntry().getLogData().toByteArray() : null);
    }
  }

  /**
   * The result of reading a segment.
   *
   * @param lastIndex the index of the last intact entry; if there is none, one less than the first index
   * @param end the offset at which that entry ends
   * @param problem why reading stopped; null if the segment is intact
   * @param torn whether the last write was interrupted: see {@link TornTail}
   * @param resume the offset of the entry after the unreadable one; 0 if unknown
   */
  public record Scan(long lastIndex, long end, String problem, boolean torn, long resume) {
  }

  /**
   * Reads all entries in order, up to the end or the first damaged one. Only one of them is in the heap at a time.
   *
   * @return the index of the last of them; if there is none, one less than the first index
   */
  long read(Consumer<RaftEntry> entries) throws IOException {
    long index = first - 1;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES)) {
      if (!Arrays.equals(in.readNBytes(HEADER.length), HEADER)) {
        return index;
      }
      for (long at = HEADER.length; true; index++) {
        byte[] bytes = Frame.nextIn(in);
        Frame frame = Frame.at(bytes, 0);
        LogEntryProto entry = frame.wrong != null ? null
            : LogEntryProto.parser().parseFrom(bytes, frame.from, frame.length);
        if (entry == null || entry.getIndex() != index + 1) {
          return index;
        }
        entries.accept(RaftEntry.of(entry, at, at + frame.end()));
        at += frame.end();
      }
    } catch (InvalidProtocolBufferException damaged) {
      return index;
    }
  }

  /**
   * As {@link #read}, but also says what is damaged. For that, it needs the whole file in one array, for which the heap
   * of a busy host may have no room.
   */
  public Scan scan(Consumer<RaftEntry> entries) throws IOException {
    return scan(Files.readAllBytes(path), entries);
  }

  /** The same, for a segment whose bytes come from elsewhere than its path. */
  public Scan scan(byte[] bytes, Consumer<RaftEntry> entries) {
    return scan(bytes, HEADER.length, first - 1, entries);
  }

  /**
   * Checks the checksums with little heap, up to that entry or the end of the entries.
   *
   * @return the index of the last entry that was checked; empty if there is a problem, which a {@link #scan} describes
   */
  OptionalLong verify(long upTo) throws IOException {
    CRC32C sum = new CRC32C();
    byte[] part = new byte[BUFFER_BYTES];
    try (DataInputStream in = new DataInputStream(new CheckedInputStream(
        new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES), sum))) {
      boolean isIntact = Arrays.equals(in.readNBytes(HEADER.length), HEADER);
      long index = first - 1;
      for (; isIntact && index < upTo; index++) {
        sum.reset();
        int firstByte = in.read();
        if (firstByte <= 0) { // only zeros may follow
          for (int read = in.read(part); read > 0; read = in.read(part)) {
            isIntact &= endOfContent(Arrays.copyOf(part, read)) == 0;
          }
          break;
        }
        int length = CodedInputStream.readRawVarint32(firstByte, in);
        for (int left = length; left > 0; left -= part.length) {
          in.readFully(part, 0, Math.min(left, part.length));
        }
        isIntact = (int) sum.getValue() == in.readInt();
      }
      return isIntact ? OptionalLong.of(index) : OptionalLong.empty();
    } catch (EOFException | InvalidProtocolBufferException cutOrGarbled) {
      return OptionalLong.empty();
    }
  }

  /** Continues after a damaged entry, if the end of that entry is known. */
  Scan scanOn(Scan problem, Consumer<RaftEntry> entries) throws IOException {
    return scan(Files.readAllBytes(path), problem.resume(), problem.lastIndex() + 1, entries);
  }

  private Scan scan(byte[] bytes, long from, long before, Consumer<RaftEntry> entries) {
    int content = endOfContent(bytes);
    long last = before;
    if (!Arrays.equals(bytes, 0, Math.min(bytes.length, HEADER.length), HEADER, 0, HEADER.length)) {
      boolean unwritten = content < HEADER.length && Arrays.equals(bytes, 0, content, HEADER, 0, content);
      return new Scan(last, 0, path + ", byte 0: the file does not begin with the header of a log", unwritten, 0);
    }
    int at = Math.toIntExact(from);
    while (at < bytes.length && bytes[at] != 0) {
      Frame frame = Frame.at(bytes, at);
      String wrong = frame.wrong;
      LogEntryProto entry = null;
      if (wrong == null) {
        try {
          entry = LogEntryProto.parseFrom(ByteBuffer.wrap(bytes, frame.from, frame.length));
          if (entry.getIndex() != last + 1) {
            wrong = "an entry has the index " + entry.getIndex() + ", but " + (last + 1) + " is expected";
          }
        } catch (InvalidProtocolBufferException e) {
          wrong = "an entry is not a Raft entry (" + e.getMessage() + ")";
        }
      }
      if (wrong != null) {
        return new Scan(last, at, path + ", byte " + at + ", after entry " + last + ": " + wrong,
            new TornTail(bytes, content).isAt(at, frame, last), frame.isIn(bytes) ? frame.end() : 0);
      }
      last = entry.getIndex();
      entries.accept(RaftEntry.of(entry, at, frame.end()));
      at = frame.end();
    }
    if (content > at) {
      return new Scan(last, at, path + ", byte " + at + ", after entry " + last + ": there are bytes after the end "
          + "of the log",
          new TornTail(bytes, content).isAt(at, Frame.at(bytes, at), last), 0);
    }
    return new Scan(last, at, null, false, 0);
  }

  /**
   * An entry as bytes.
   *
   * @param from the offset of its contents
   * @param wrong why it is damaged; null if it is intact
   */
  record Frame(int from, int length, String wrong) {
    static Frame at(byte[] bytes, int at) {
      int length;
      int from;
      try {
        CodedInputStream head = CodedInputStream.newInstance(bytes, at, Math.min(MOST_LENGTH_BYTES, bytes.length - at));
        length = head.readRawVarint32();
        from = at + head.getTotalBytesRead();
      } catch (IOException e) {
        return new Frame(at, 0, "the length of an entry cannot be read");
      }
      if (length <= 0 || length > MOST_ENTRY_BYTES) {
        return new Frame(from, 0, "an entry announces " + length + " bytes");
      } else if (from + (long) length + CHECKSUM_BYTES > bytes.length) {
        return new Frame(from, length, "an entry of " + length + " bytes is cut off by the end of the file");
      }
      CRC32C sum = new CRC32C();
      sum.update(bytes, at, from + length - at);
      return new Frame(from, length, (int) sum.getValue() == ByteBuffer.wrap(bytes, from + length, CHECKSUM_BYTES)
          .getInt() ? null : "the checksum of an entry does not match its bytes");
    }

    /** Returns as many bytes of the next entry as the stream has. The stream must support marks. */
    static byte[] nextIn(InputStream in) throws IOException {
      in.mark(MOST_LENGTH_BYTES);
      byte[] head = in.readNBytes(MOST_LENGTH_BYTES);
      in.reset();
      return in.readNBytes(at(head, 0).end());
    }

    /** Whether all bytes of the entry exist, right or wrong. */
    boolean isIn(byte[] bytes) {
      return length > 0 && end() <= bytes.length;
    }

    /** The offset of the next entry. */
    int end() {
      return from + length + CHECKSUM_BYTES;
    }
  }

  /** The offset at which the trailing zeros begin. */
  private static int endOfContent(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0) {
      end--;
    }
    return end;
  }
}
