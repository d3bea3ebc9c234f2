package io.holdfast.journal.files;

import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jetbrains.annotations.ApiStatus;

/**
 * A snapshot file: the eight bytes {@code HFSNAP01}, then {@link Entry}s, each after its length in four bytes, then a
 * length of zero.
 */
@ApiStatus.Internal
public final class SnapshotFile {
  private static final byte[] MAGIC = "HFSNAP01".getBytes(StandardCharsets.US_ASCII);
  /** The most bytes of records in one entry, unless a single record is longer. */
  private static final int ENTRY_BYTES = 256 << 10;
  /**
   * The file is forced to the disk after this many bytes. Otherwise the fsyncs of the log would wait for the whole file
   * at its end.
   */
  private static final int FORCED_BYTES = 2 << 20;
  /** The most bytes of facts in one record. */
  private static final int FACTS_BYTES = 128 << 10;
  /** Room for a full entry whose facts are short. It is less than what G1 takes for a humongous object. */
  private static final int USUAL_BYTES = ENTRY_BYTES + FACTS_BYTES + Entry.Pieces.LONG_BYTES;
  /** A longer entry is checked before it is read, because a damaged length could fill the heap. */
  private static final int UNCHECKED_BYTES = 2 << 20;

  private SnapshotFile() {
  }

  /** Writes a snapshot. Not thread-safe. */
  public static final class Output implements Closeable {
    private final FileChannel channel;
    private final long term;
    private final LogHead head;
    private final Entry.Pieces entry = new Entry.Pieces(USUAL_BYTES);
    private boolean isAmidEntry;
    private long written;
    private long forced;
    private long incarnation; // of the object that is being written
    private final List<byte[]> facts = new ArrayList<>(); // of that object, not yet written
    private long factsBytes;

    public Output(Path file, long term, LogHead head) throws IOException {
      channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.WRITE);
      this.term = term;
      this.head = head;
      write(ByteBuffer.wrap(MAGIC));
      entry(); // even without objects, because the entry contains the head
    }

    /** Adds a session, or a call that dropped an object. */
    public void add(StoredRecord record) throws IOException {
      entry().record(RecordCodec.encodeStored(record));
      flushIfFull();
    }

    /** Begins an object. Its facts follow. */
    public void object(Kept object) throws IOException {
      endFacts();
      incarnation = object.incarnation();
      add(object);
    }

    /** Adds a fact to the current object. */
    public void fact(byte[] encoded) throws IOException {
      facts.add(encoded);
      factsBytes += encoded.length;
      if (factsBytes >= FACTS_BYTES) {
        endFacts();
      }
    }

    private void endFacts() throws IOException {
      if (!facts.isEmpty()) {
        entry().record(new KeptFacts(incarnation, facts));
        flushIfFull();
        facts.clear();
        factsBytes = 0;
      }
    }

    private Entry.Pieces entry() {
      if (!isAmidEntry) {
        entry.begin(term, head);
        isAmidEntry = true;
      }
      return entry;
    }

    private void flushIfFull() throws IOException {
      if (entry.length() >= ENTRY_BYTES) {
        flush();
      }
    }

    private void flush() throws IOException {
      if (isAmidEntry) {
        List<ByteBuffer> pieces = entry.end();
        write(ByteBuffer.allocate(4).putInt(entry.length()).flip());
        isAmidEntry = false;
        for (ByteBuffer piece : pieces) {
          write(piece);
        }
      }
    }

    private void write(ByteBuffer bytes) throws IOException {
      written += bytes.remaining();
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      if (written - forced >= FORCED_BYTES) {
        channel.force(false);
        forced = written;
      }
    }

    public long written() {
      return written;
    }

    /** Completes the snapshot. It is on the disk when this returns. */
    public void finish() throws IOException {
      endFacts();
      flush();
      write(ByteBuffer.allocate(4));
      channel.force(true);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }

  /**
   * Reads a snapshot.
   *
   * @param entries receives each entry, after its records
   * @param read receives the number of bytes read so far, from time to time
   * @throws MalformedRecord naming the byte at which the file is unreadable
   */
  static void read(Path file, Consumer<Entry.Header> entries, Consumer<StoredRecord> records, LongConsumer read)
      throws IOException {
    Entry.Joiner reader = new Entry.Joiner();
    readEach(file, byte[]::new, (entry, length) -> entries.accept(reader.read(entry, records)), read);
  }

  /** Checks all checksums, and decodes no record. Throws what a read would throw. */
  static void verify(Path file, LongConsumer read) throws IOException {
    byte[] usual = new byte[(int) Math.min(USUAL_BYTES, Files.size(file))];
    readEach(file, length -> length <= usual.length ? usual : new byte[length], Entry::header, read);
  }

  /**
   * Checks a snapshot that is on its way, with little heap.
   *
   * @throws MalformedRecord if it is damaged
   */
  public static void verify(InputStream snapshot) throws IOException {
    DataInputStream in = new DataInputStream(snapshot);
    try {
      requireMagic(in);
      for (int length = in.readInt(); length != 0; length = in.readInt()) {
        requireChecksum(in, length);
      }
    } catch (EOFException e) {
      throw new MalformedRecord("a snapshot ends too early", e);
    }
    if (in.read() >= 0) {
      throw new MalformedRecord("there are bytes after the end of a snapshot");
    }
  }

  /**
   * Passes on the entries of a snapshot that is known to be intact, for as long as the taker returns true.
   *
   * @return whether it has taken all
   */
  public static boolean readEntries(InputStream snapshot, Predicate<byte[]> taker) throws IOException {
    DataInputStream in = new DataInputStream(snapshot);
    requireMagic(in);
    for (int length = in.readInt(); length != 0; length = in.readInt()) {
      if (!taker.test(in.readNBytes(length))) {
        return false;
      }
    }
    return true;
  }

  private static void requireMagic(InputStream in) throws IOException {
    if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
      throw new MalformedRecord("it does not begin with HFSNAP01, the snapshot format that this version reads");
    }
  }

  /** Reads each entry into the array that it gets for that length, and passes on both. */
  private static void readEach(Path file, IntFunction<byte[]> arrays, ObjIntConsumer<byte[]> entries, LongConsumer read)
      throws IOException {
    long position = MAGIC.length;
    try (InputStream stream = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
        DataInputStream in = new DataInputStream(stream)) {
      requireMagic(in);
      while (true) {
        int length = in.readInt();
        if (length == 0) {
          if (in.read() >= 0) {
            throw new MalformedRecord("there are bytes after its end");
          }
          return;
        }
        if (length < 0 || length > Files.size(file) - position) {
          throw new MalformedRecord("it announces " + length + " bytes, but fewer are left");
        }
        if (length > UNCHECKED_BYTES) {
          requireChecksum(file, position + Integer.BYTES, length);
        }
        byte[] entry = arrays.apply(length);
        for (int at = 0; at < length; at += FACTS_BYTES) { // a read takes as much memory again outside the heap
          in.readFully(entry, at, Math.min(FACTS_BYTES, length - at));
        }
        entries.accept(entry, length);
        position += 4L + length;
        read.accept(4L + length);
      }
    } catch (EOFException e) {
      throw new MalformedRecord("the snapshot " + file + " ends at byte " + position + ", before its end", e);
    } catch (MalformedRecord e) {
      throw new MalformedRecord("the snapshot " + file + " cannot be read at byte " + position + ": "
          + e.getMessage(), e);
    }
  }

  private static void requireChecksum(Path file, long position, int length) throws IOException {
    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
      in.skipNBytes(position);
      requireChecksum(in, length);
    }
  }

  private static void requireChecksum(DataInputStream in, int length) throws IOException {
    CRC32C sum = new CRC32C();
    byte[] part = new byte[FACTS_BYTES];
    for (int left = length - Integer.BYTES; left > 0; left -= part.length) {
      in.readFully(part, 0, Math.min(left, part.length));
      sum.update(part, 0, Math.min(left, part.length));
    }
    if (in.readInt() != (int) sum.getValue() || length <= Integer.BYTES) {
      throw new MalformedRecord("the checksum of an entry does not match its bytes");
    }
  }
}
