package io.holdfast.journal.format;

import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;

/**
 * A buffer for writing records. Numbers have a variable length, as in protocol buffers; texts and bytes follow their
 * length.
 */
@ApiStatus.Internal
public final class RecordOutput {
  /** Room for what follows a long value. Its closing quote alone would double the buffer. */
  private static final int SPARE = 256;
  /** A thread keeps no larger buffer. */
  private static final int MOST_KEPT = 16 << 10;
  private static final ThreadLocal<RecordOutput> KEPT = new ThreadLocal<>();

  private byte[] bytes;
  private int length;
  private boolean isBorrowed;

  public RecordOutput(int expected) {
    bytes = new byte[expected];
  }

  /**
   * Returns the empty buffer of this thread, for use until {@link #giveBack}. If that buffer is still borrowed, by a
   * caller further up or by one that has failed, a new one takes its place.
   */
  public static RecordOutput borrow() {
    RecordOutput out = KEPT.get();
    if (out == null || out.isBorrowed) {
      out = new RecordOutput(SPARE);
      KEPT.set(out);
    }
    out.isBorrowed = true;
    return out.cut(0);
  }

  /** Ends the use of a borrowed buffer, and returns a copy of what was written. */
  public byte[] giveBack() {
    isBorrowed = false;
    return Arrays.copyOf(bytes, length);
  }

  /** The same for a buffer whose bytes nobody needs. */
  void discard() {
    isBorrowed = false;
  }

  /** Makes room for so many more bytes. */
  public RecordOutput reserve(int more) {
    if (bytes.length - length < more) {
      grow(more);
    }
    return this;
  }

  private void grow(int more) {
    int doubled = (int) Math.min(2L * bytes.length, 1 << 30);
    bytes = Arrays.copyOf(bytes, more <= doubled - length ? doubled : Math.toIntExact((long) length + more + SPARE));
    if (isBorrowed && bytes.length > MOST_KEPT) {
      KEPT.remove();
    }
  }

  /** Keeps only the first bytes of those that were written. */
  RecordOutput cut(int count) {
    length = count;
    return this;
  }

  public RecordOutput octet(int value) {
    reserve(1);
    bytes[length++] = (byte) value;
    return this;
  }

  /** @param value usually 0 or more; a negative number takes ten bytes */
  RecordOutput number(long value) {
    reserve(widthOf(value));
    long left = value;
    while ((left & ~0x7FL) != 0) {
      bytes[length++] = (byte) (left & 0x7F | 0x80);
      left >>>= 7;
    }
    bytes[length++] = (byte) left;
    return this;
  }

  /** The bytes that {@link #number} takes. */
  static int widthOf(long number) {
    return (Long.SIZE - Long.numberOfLeadingZeros(number | 1) + 6) / 7;
  }

  public RecordOutput raw(byte[] source) {
    return raw(source, 0, source.length);
  }

  public RecordOutput raw(byte[] source, int offset, int count) {
    reserve(count);
    System.arraycopy(source, offset, bytes, length, count);
    length += count;
    return this;
  }

  RecordOutput bytes(byte[] value) {
    return number(value.length).raw(value);
  }

  RecordOutput text(String value) {
    int before = length;
    return number(value.length()).ascii(value) ? this : cut(before).bytes(value.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes the value as JSON. */
  public RecordOutput json(Value value) {
    int before = length;
    return PlainJson.write(this, value) ? this : cut(before).raw(ValueJson.toBytes(value));
  }

  /** Writes the value as JSON, after its length. */
  RecordOutput value(Value value) {
    int before = length;
    octet(0);
    if (PlainJson.write(this, value)) {
      return behindLength(before);
    }
    length = before;
    return bytes(ValueJson.toBytes(value));
  }

  /** Writes the fact as JSON, after its length. */
  RecordOutput fact(FactCodec codec, Object fact) {
    int before = length;
    octet(0);
    if (codec.writePlain(this, fact)) {
      return behindLength(before);
    }
    length = before;
    return bytes(ValueJson.toBytes(codec.form(fact)));
  }

  /**
   * Inserts the length before what was written since. One byte is reserved for the length; if that is too little, the
   * bytes are moved.
   */
  private RecordOutput behindLength(int before) {
    int count = length - before - 1;
    if (count < 0x80) {
      bytes[before] = (byte) count;
      return this;
    }
    int width = widthOf(count);
    reserve(width - 1);
    System.arraycopy(bytes, before + 1, bytes, before + width, count);
    length = before;
    number(count);
    length += count;
    return this;
  }

  /**
   * Writes the characters as bytes.
   *
   * @return false if one of them is not ASCII or needs an escape in JSON; then only a part was written
   */
  boolean ascii(String text) {
    int count = text.length();
    reserve(count);
    for (int i = 0; i < count; i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        return false;
      }
      bytes[length + i] = (byte) c;
    }
    length += count;
    return true;
  }

  /** Writes the number in decimal digits. */
  public RecordOutput digits(long value) {
    if (value < 0) {
      ascii(Long.toString(value));
      return this;
    }
    reserve(19);
    long left = value;
    int digits = 1;
    for (long next = 10; digits < 19 && left >= next; next *= 10) {
      digits++;
    }
    for (int at = length + digits - 1; at >= length; at--) {
      bytes[at] = (byte) ('0' + left % 10);
      left /= 10;
    }
    length += digits;
    return this;
  }

  /** Writes four bytes, the highest first. */
  RecordOutput word(int value) {
    return octet(value >>> 24).octet(value >>> 16).octet(value >>> 8).octet(value);
  }

  public int length() {
    return length;
  }

  /** The bytes written so far; not a copy. */
  byte[] array() {
    return bytes;
  }

  public byte[] toBytes() {
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }
}
