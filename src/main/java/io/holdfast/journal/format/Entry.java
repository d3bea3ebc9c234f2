package io.holdfast.journal.format;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jetbrains.annotations.ApiStatus;

/**
 * The bytes of one entry of the log. An entry holds the records of many objects that are written together:
 *
 * <pre>
 * 1 byte    the {@link Protocol} in which it is written
 * number    the term in which its owner wrote it
 * number    the highest incarnation or fencing token that the owner had given out
 * records   each after its length
 * 4 bytes   CRC-32C of everything before
 * </pre>
 *
 * <p>A record of more than {@link #MOST_BYTES} is split into parts, with nothing between them. If
 * the last part is missing, the owner died while it wrote the record. The other parts are then ignored.
 */
@ApiStatus.Internal
public final class Entry {
  /** The most bytes of records in one entry, or of a record in one part. */
  public static final int MOST_BYTES = 1 << 20;
  /** An empty record. Its writer only waits for the records before it. */
  private static final int NOTHING = 0;
  private static final int FIRST_PART = 253;
  private static final int NEXT_PART = 254;
  private static final int LAST_PART = 255;
  private static final int CHECKSUM_BYTES = 4;

  private Entry() {
  }

  /** Begins an entry. If its records take exactly the expected bytes, it is never copied. */
  public static RecordOutput begin(int expected, long term, LogHead head) {
    byte[] header = writeHeader(RecordOutput.borrow(), term, head).giveBack();
    return new RecordOutput(header.length + expected + CHECKSUM_BYTES).raw(header);
  }

  private static RecordOutput writeHeader(RecordOutput out, long term, LogHead head) {
    return out.octet(head.protocol()).number(term).number(head.numbers());
  }

  /** The bytes that a record takes in an entry, or a fact in a record. */
  public static int withLength(byte[] bytes) {
    return RecordOutput.widthOf(bytes.length) + bytes.length;
  }

  public static void record(RecordOutput entry, byte[] record) {
    entry.bytes(record);
  }

  /** Splits a record that is too long for an entry. The parts are written one after the other, like records. */
  public static List<byte[]> parts(byte[] record, int mostBytes) {
    List<byte[]> parts = new ArrayList<>();
    for (int from = 0; from < record.length; from += mostBytes) {
      int count = Math.min(mostBytes, record.length - from);
      int kind = from == 0 ? FIRST_PART : from + count == record.length ? LAST_PART : NEXT_PART;
      parts.add(new RecordOutput(count + 1).octet(kind).raw(record, from, count).toBytes());
    }
    return parts;
  }

  /** Whether this is a part of a record after which another one must follow. */
  public static boolean isContinued(byte[] record) {
    int kind = record.length == 0 ? NOTHING : record[0] & 0xFF;
    return kind == FIRST_PART || kind == NEXT_PART;
  }

  public static byte[] end(RecordOutput entry) {
    return entry.word(checksum(entry.array(), 0, entry.length())).toBytes();
  }

  /**
   * Builds one entry after the other in the same buffer. It does not copy long records and facts, since the heap may
   * have no room for a copy.
   */
  public static final class Pieces {
    /** Shorter pieces are joined, so that they need no write of their own. */
    public static final int LONG_BYTES = 32 << 10;

    private final RecordOutput joined;
    private final List<ByteBuffer> pieces = new ArrayList<>();
    private int listed; // so many of the joined bytes are among the pieces
    private int longBytes;

    public Pieces(int expected) {
      joined = new RecordOutput(expected);
    }

    /** Begins an entry. The pieces of the one before become invalid. */
    public void begin(long term, LogHead head) {
      writeHeader(joined.cut(0), term, head);
      listed = 0;
      longBytes = 0;
    }

    public void record(byte[] record) {
      add(record);
    }

    public void record(StoredRecord.KeptFacts record) {
      byte[] beginning = RecordCodec.beforeFacts(RecordOutput.borrow(), record).giveBack();
      long bytes = beginning.length;
      for (byte[] fact : record.facts()) {
        bytes += withLength(fact);
      }
      joined.number(bytes).raw(beginning);
      record.facts().forEach(this::add);
    }

    private void add(byte[] piece) {
      joined.number(piece.length);
      if (piece.length < LONG_BYTES) {
        joined.raw(piece);
      } else {
        listJoined();
        pieces.add(ByteBuffer.wrap(piece));
        longBytes = Math.addExact(longBytes, piece.length);
      }
    }

    private void listJoined() {
      pieces.add(ByteBuffer.wrap(joined.array(), listed, joined.length() - listed));
      listed = joined.length();
    }

    public int length() {
      return Math.addExact(longBytes, joined.length());
    }

    /** Adds the checksum, and returns all pieces in the order in which they are written. */
    public List<ByteBuffer> end() {
      listJoined();
      CRC32C sum = new CRC32C();
      pieces.forEach(piece -> sum.update(piece.duplicate()));
      joined.word((int) sum.getValue());
      listJoined();
      List<ByteBuffer> all = List.copyOf(pieces);
      pieces.clear();
      return all;
    }
  }

  private static int checksum(byte[] bytes, int from, int count) {
    CRC32C sum = new CRC32C();
    sum.update(bytes, from, count);
    return (int) sum.getValue();
  }

  /** The header of an entry. */
  public record Header(int protocol, long term, long numbers, int recordsFrom, int recordsEnd) {
  }

  /** @throws MalformedRecord if the entry is damaged or has another format */
  public static Header header(byte[] entry) {
    return header(entry, entry.length);
  }

  /** The same for an entry in the first bytes of the array. */
  public static Header header(byte[] entry, int length) {
    int end = length - CHECKSUM_BYTES;
    if (end < 3) {
      throw new MalformedRecord("an entry has only " + length + " bytes, which is too short");
    }
    int said = (entry[end] & 0xFF) << 24 | (entry[end + 1] & 0xFF) << 16 | (entry[end + 2] & 0xFF) << 8
        | entry[end + 3] & 0xFF;
    if (said != checksum(entry, 0, end)) {
      throw new MalformedRecord("the checksum of an entry does not match its bytes");
    }
    RecordInput in = new RecordInput(entry, 0, end);
    int protocol = in.octet();
    if (protocol < 1 || protocol > Protocol.OWN.latest()) {
      String message = "an entry has format " + protocol + "; this version reads formats up to "
          + Protocol.OWN.latest() + ". Use the version that wrote it, or a later one";
      throw protocol < 1 ? new MalformedRecord(message) : new MalformedRecord.LaterProtocol(message);
    }
    return new Header(protocol, in.number(), in.number(), in.at(), end);
  }

  /** Takes the bytes of whole records. */
  interface EncodedRecords {
    void take(byte[] bytes, int from, int end);
  }

  /**
   * Joins the parts of long records, so that all records come out whole. Use one instance per log, and pass the entries
   * in order.
   */
  public static final class Joiner {
    private RecordOutput parts; // the parts so far; null if no record is incomplete

    /** Whether the next entry should begin with another part. */
    public boolean isAmidRecord() {
      return parts != null;
    }

    /** @throws MalformedRecord if the entry or one of its records cannot be read */
    public Header read(byte[] entry, Consumer<StoredRecord> records) {
      return split(entry, (bytes, from, end) -> RecordCodec.decode(bytes, from, end, records));
    }

    /** The same without decoding the records. */
    Header split(byte[] entry, EncodedRecords records) {
      Header header = header(entry);
      RecordInput in = new RecordInput(entry, header.recordsFrom(), header.recordsEnd());
      while (in.hasMore()) {
        int length = in.count();
        int from = in.at();
        int kind = length == 0 ? NOTHING : entry[from] & 0xFF;
        if (kind >= FIRST_PART) {
          part(entry, from + 1, length - 1, kind, records);
        } else if (kind == NOTHING) {
          parts = null;
        } else {
          parts = null; // the owner died before it wrote the last part
          records.take(entry, from, from + length);
        }
        in.skip(length);
      }
      return header;
    }

    private void part(byte[] entry, int from, int length, int kind, EncodedRecords records) {
      if (kind == FIRST_PART) {
        parts = new RecordOutput(4 * MOST_BYTES); // the parts before are from an owner that died
      } else if (parts == null) {
        throw new MalformedRecord("a record continues here, but its beginning is missing");
      }
      parts.raw(entry, from, length);
      if (kind == LAST_PART) {
        RecordOutput whole = parts;
        parts = null;
        records.take(whole.array(), 0, whole.length());
      }
    }
  }
}
