package io.holdfast.journal.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * Distinguishes an interrupted write from damage. An unreadable entry is an interrupted write if no intact entry
 * follows it, and if one of these is true:
 *
 * <ul>
 * <li>the file ends within the entry;
 * <li>the entry ends at the end of a disk sector, and only zeros follow;
 * <li>a whole sector of the entry is zero, because a disk may write the sectors of an entry in any order.
 * </ul>
 *
 * <p>An interrupted write was never acknowledged, so it may be removed. Everything else was intact once, and a program
 * must not remove it.
 */
final class TornTail {
  private static final int SECTOR_BYTES = 512;
  /** The most zeros that an intact entry may have before the end of a sector. */
  private static final int ZEROS = 16;
  /** The length of an entry with its length field and checksum. */
  private static final int LONGEST = SegmentFile.MOST_LENGTH_BYTES + SegmentFile.MOST_ENTRY_BYTES
      + SegmentFile.CHECKSUM_BYTES;
  /** How many entries after the last intact one to look for. */
  private static final int NEAR = 100_000;
  private static final int TERM_TAG = 0x08;
  private static final int INDEX_TAG = 0x10;

  private final byte[] bytes;
  private final int content;

  /** @param content the offset at which the trailing zeros begin */
  TornTail(byte[] bytes, int content) {
    this.bytes = bytes;
    this.content = content;
  }

  /** Whether the entry after {@code last} is an interrupted write. */
  boolean isAt(int at, SegmentFile.Frame frame, long last) {
    boolean cut = content > bytes.length - ZEROS && (frame.length() == 0 || frame.end() > bytes.length);
    boolean unwritten = content > at && frame.end() > content && endsWithASector();
    boolean holed = content - at <= LONGEST && hasAnEmptySector(at);
    return (cut || unwritten || holed) && !hasOnlyAWrongLength(at) && !comesAfter(at + 1, last);
  }

  private boolean hasAnEmptySector(int at) {
    for (int from = at; from < content; ) {
      int to = (from / SECTOR_BYTES + 1) * SECTOR_BYTES;
      if (to < content && isEmpty(from, to)) {
        return true;
      }
      from = to;
    }
    return false;
  }

  private boolean isEmpty(int from, int to) {
    for (int at = from; at < to; at++) {
      if (bytes[at] != 0) {
        return false;
      }
    }
    return true;
  }

  private boolean endsWithASector() {
    int sector = (content + SECTOR_BYTES - 1) / SECTOR_BYTES * SECTOR_BYTES;
    return sector - content < ZEROS;
  }

  /** Whether the existing part of the entry is intact, apart from its length field. */
  private boolean hasOnlyAWrongLength(int at) {
    for (int zeros = 0; zeros < SegmentFile.CHECKSUM_BYTES && content + zeros <= bytes.length; zeros++) {
      int sumAt = content + zeros - SegmentFile.CHECKSUM_BYTES;
      for (int lengthBytes = 1; lengthBytes <= SegmentFile.MOST_LENGTH_BYTES && at + lengthBytes < sumAt;
          lengthBytes++) {
        int length = sumAt - at - lengthBytes;
        if (CodedOutputStream.computeUInt32SizeNoTag(length) == lengthBytes && fits(at + lengthBytes, length, sumAt)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean fits(int from, int length, int sumAt) {
    CRC32C sum = new CRC32C();
    for (int left = length; ; left >>>= 7) {
      boolean last = (left & ~0x7F) == 0;
      sum.update(last ? left : left & 0x7F | 0x80);
      if (last) {
        break;
      }
    }
    sum.update(bytes, from, length);
    return (int) sum.getValue() == ByteBuffer.wrap(bytes, sumAt, SegmentFile.CHECKSUM_BYTES).getInt();
  }

  /** Whether an intact entry follows. */
  private boolean comesAfter(int from, long last) {
    for (int at = from; at < content; at++) {
      if (looksLikeOne(at, last) && SegmentFile.Frame.at(bytes, at).wrong() == null) {
        return true;
      }
    }
    return false;
  }

  private boolean looksLikeOne(int at, long last) {
    CodedInputStream in = CodedInputStream.newInstance(bytes, at, Math.min(40, bytes.length - at));
    try {
      if (in.readRawVarint32() <= 0 || in.readTag() != TERM_TAG) {
        return false;
      }
      in.readUInt64();
      if (in.readTag() != INDEX_TAG) {
        return false;
      }
      long index = in.readUInt64();
      return index > last && index <= last + NEAR;
    } catch (IOException e) {
      return false;
    }
  }
}
