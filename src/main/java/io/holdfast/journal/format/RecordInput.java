package io.holdfast.journal.format;

import io.holdfast.value.DictValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;

/** Reads what {@link RecordOutput} wrote. Checks every length against the remaining bytes. */
@ApiStatus.Internal
public final class RecordInput {
  private final byte[] bytes;
  private final int end;
  private int at;

  public RecordInput(byte[] bytes, int from, int end) {
    this.bytes = bytes;
    this.at = from;
    this.end = end;
  }

  public boolean hasMore() {
    return at < end;
  }

  int at() {
    return at;
  }

  /** @param count must be checked already */
  public void skip(int count) {
    at += count;
  }

  private MalformedRecord ends() {
    return new MalformedRecord("it is shorter than its length says, at byte " + at);
  }

  int octet() {
    if (at >= end) {
      throw ends();
    }
    return bytes[at++] & 0xFF;
  }

  long number() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = octet();
      value |= (long) (next & 0x7F) << shift;
      if ((next & 0x80) == 0) {
        return value;
      }
    }
    throw new MalformedRecord("a number has more than ten bytes, at byte " + at);
  }

  /** Reads the number of items, each of which takes at least one byte. */
  public int count() {
    long count = number();
    if (count < 0 || count > end - at) {
      throw new MalformedRecord("it announces " + count + " bytes, but only " + (end - at) + " are left, at byte "
          + at);
    }
    return (int) count;
  }

  byte[] bytes() {
    int length = count();
    at += length;
    return Arrays.copyOfRange(bytes, at - length, at);
  }

  String text() {
    int length = count();
    at += length;
    return new String(bytes, at - length, length, StandardCharsets.UTF_8);
  }

  Value value() {
    int length = count();
    at += length;
    try {
      return PlainJson.fromBytes(bytes, at - length, length);
    } catch (MalformedValue e) {
      throw new MalformedRecord("cannot read a value: " + e.getMessage(), e);
    }
  }

  DictValue dict() {
    if (value() instanceof DictValue dict) {
      return dict;
    }
    throw new MalformedRecord("a value must be a dict, before byte " + at);
  }
}
