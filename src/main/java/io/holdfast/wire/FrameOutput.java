package io.holdfast.wire;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.value.BoolValue;
import io.holdfast.value.FrameTail;
import io.holdfast.value.IntValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Writes frames, one after another, to be sent together. Small things are written by hand, the rest by Jackson. Not
 * thread-safe.
 *
 * <p>Long output is held in pieces: a value of several megabytes must still get out when the heap is nearly full, and
 * an array that grows would need a multiple of its size in one place.
 */
@ApiStatus.Internal
public final class FrameOutput extends OutputStream implements FrameTail.Sink {
  private static final byte[] NOTHING = {};
  private static final int SMALLEST = 256;
  /** Enough for the end of a frame, which would otherwise double the array after a long value. */
  private static final int SPARE = 64;
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
  private static final long GREATEST_PLAIN = (1L << 53) - 1;
  /** An array that holds at least this much does not grow any more; the next piece begins. */
  private static final int PIECE = 1 << 16;
  /** Longer texts and arrays are written in steps of this size. */
  private static final int STEP = 1 << 14;

  /** The frame would be longer than allowed. It has been removed from the output. */
  public static final class FrameTooLong extends RuntimeException {
    FrameTooLong(int limit) {
      super("longer than " + limit + " bytes", null, false, false);
    }
  }

  private enum TailUse { NONE, WITHOUT_NUMBERS, OPEN, HAS_NUMBERS }

  private final int limit;
  private final List<ByteBuf> pieces = new ArrayList<>(0); // full, before the one that is being filled
  private int piecesSize;
  private byte[] bytes = NOTHING;
  private int size; // of bytes
  // where the frame that is being written begins
  private byte[] startBytes = NOTHING;
  private int start;
  private int startPieces;
  private int startSize; // of everything before it
  private int expected;
  private TailUse tailUse = TailUse.NONE; // of the frame that is being written
  private final List<ByteBuffer> tail = new ArrayList<>(0);
  private int tailSize;
  private long spared; // by its tables

  /** @param limit the greatest length of a frame, in bytes, without its header */
  public FrameOutput(int limit) {
    this(limit, SMALLEST);
  }

  /** @param expected how many bytes will probably be written before the first {@link #take} */
  public FrameOutput(int limit, int expected) {
    this.limit = limit;
    this.expected = expected;
  }

  /** The greatest length of a frame, in bytes. */
  public int limit() {
    return limit;
  }

  /** Bytes of finished frames, and of the one being written. */
  public int size() {
    return piecesSize + size;
  }

  /** Begins a frame. */
  public FrameOutput begin() {
    reserve(FrameDecoder.HEADER);
    startBytes = bytes;
    start = size;
    startPieces = pieces.size();
    startSize = size();
    size += FrameDecoder.HEADER;
    return this;
  }

  /**
   * Writes a whole frame, whose long values may go into a {@link FrameTail}.
   *
   * @param isBinary whether the receiver reads tails
   * @throws FrameTooLong when it does not fit, and is then removed
   */
  public void frame(boolean isBinary, Consumer<FrameOutput> json) {
    tailUse = isBinary ? TailUse.OPEN : TailUse.NONE;
    try {
      json.accept(begin());
      end();
    } catch (FrameTooLong e) {
      if (tailUse != TailUse.HAS_NUMBERS) {
        throw e;
      }
      tailUse = TailUse.WITHOUT_NUMBERS; // their digits may be shorter
      json.accept(begin());
      end();
    } finally {
      tailUse = TailUse.NONE;
    }
  }

  @Override
  public boolean takesTail(boolean ofNumbers) {
    tailUse = ofNumbers && tailUse == TailUse.OPEN ? TailUse.HAS_NUMBERS : tailUse;
    return ofNumbers ? tailUse == TailUse.HAS_NUMBERS : tailUse != TailUse.NONE;
  }

  @Override
  public boolean takesTable(long keys) {
    if (spared + keys > FrameTail.MOST_SPARED) {
      return false;
    }
    spared += keys;
    addToTail(ByteBuffer.allocate(0)); // only a frame with a tail may have tables
    return true;
  }

  @Override
  public int addToTail(ByteBuffer part) {
    if ((long) tailSize + part.remaining() > limit) {
      throw tooLong();
    }
    tail.add(part);
    tailSize += part.remaining();
    return tailSize - part.remaining();
  }

  /** Long parts are not copied. */
  private void writeTail() {
    if (length() + 1L + tailSize > limit) {
      throw tooLong();
    }
    raw('\0');
    for (ByteBuffer part : tail) {
      if (part.remaining() < STEP) {
        write(part.array(), part.arrayOffset() + part.position(), part.remaining());
      } else {
        pieces.add(Unpooled.wrappedBuffer(bytes, 0, size));
        pieces.add(Unpooled.wrappedBuffer(part));
        piecesSize += size + part.remaining();
        bytes = new byte[0];
        size = 0;
      }
    }
    clearTail();
  }

  private void clearTail() {
    tail.clear();
    tailSize = 0;
    spared = 0;
  }

  /** Ends the frame and writes its length. */
  public void end() {
    if (!tail.isEmpty()) {
      writeTail();
    }
    int length = length();
    if (length > limit) {
      throw tooLong();
    }
    byte[] header = startBytes;
    header[start] = (byte) (length >>> 24);
    header[start + 1] = (byte) (length >>> 16);
    header[start + 2] = (byte) (length >>> 8);
    header[start + 3] = (byte) length;
  }

  /** Bytes of the frame that is being written, so far. */
  private int length() {
    return size() - startSize - FrameDecoder.HEADER;
  }

  /** Removes the unfinished frame. */
  public void abandon() {
    while (pieces.size() > startPieces) {
      piecesSize -= pieces.remove(pieces.size() - 1).readableBytes();
    }
    bytes = startBytes;
    size = start;
    clearTail();
  }

  /** Writes a whole frame from existing JSON. */
  public void frame(byte[] json, int offset, int length) {
    begin();
    write(json, offset, length);
    end();
  }

  /** Returns everything written so far and starts a new buffer. */
  public Buffer take() {
    ByteBuf last = Unpooled.wrappedBuffer(bytes, 0, size);
    expected = Math.max(SMALLEST, Math.min(size() + SPARE, PIECE));
    ByteBuf taken = last;
    if (!pieces.isEmpty()) {
      pieces.add(last);
      taken = Unpooled.wrappedBuffer(pieces.size(), pieces.toArray(new ByteBuf[0]));
      pieces.clear();
      piecesSize = 0;
    }
    bytes = NOTHING;
    size = 0;
    startBytes = NOTHING;
    start = 0;
    startPieces = 0;
    startSize = 0;
    return BufferInternal.buffer(taken);
  }

  /** A copy of everything written so far. */
  public byte[] toBytes() {
    ByteBuffer all = ByteBuffer.allocate(size());
    pieces.forEach(piece -> all.put(piece.nioBuffer()));
    return all.put(bytes, 0, size).array();
  }

  /** Writes a piece of JSON unchanged. */
  public FrameOutput raw(byte[] ascii) {
    reserve(ascii.length);
    System.arraycopy(ascii, 0, bytes, size, ascii.length);
    size += ascii.length;
    return this;
  }

  public FrameOutput raw(char ascii) {
    reserve(1);
    bytes[size++] = (byte) ascii;
    return this;
  }

  /** Writes text as a JSON string. */
  public FrameOutput text(String text) {
    raw('"');
    int length = text.length();
    for (int from = 0; from < length; from += STEP) {
      int to = Math.min(length, from + STEP);
      reserve(to - from);
      int at = size;
      byte[] into = bytes;
      for (int i = from; i < to; i++) {
        char c = text.charAt(i);
        if (c < 0x20 || c == '"' || c == '\\' || c > 0x7e) {
          size = at;
          return restOfText(text, i);
        }
        into[at++] = (byte) c;
      }
      size = at;
    }
    return raw('"');
  }

  private FrameOutput restOfText(String text, int from) {
    for (int i = from; i < text.length(); i++) {
      char c = text.charAt(i);
      reserve(6);
      if (c == '"' || c == '\\') {
        bytes[size++] = '\\';
        bytes[size++] = (byte) c;
      } else if (c < 0x20 || c == 0x7f) {
        escaped(c);
      } else if (c < 0x80) {
        bytes[size++] = (byte) c;
      } else if (c < 0x800) {
        bytes[size++] = (byte) (0xc0 | c >> 6);
        bytes[size++] = (byte) (0x80 | c & 0x3f);
      } else if (Character.isHighSurrogate(c) && i + 1 < text.length()
          && Character.isLowSurrogate(text.charAt(i + 1))) {
        int point = Character.toCodePoint(c, text.charAt(++i));
        bytes[size++] = (byte) (0xf0 | point >> 18);
        bytes[size++] = (byte) (0x80 | point >> 12 & 0x3f);
        bytes[size++] = (byte) (0x80 | point >> 6 & 0x3f);
        bytes[size++] = (byte) (0x80 | point & 0x3f);
      } else if (Character.isSurrogate(c)) {
        escaped(c); // half a pair, which UTF-8 cannot say and Python's text may hold
      } else {
        bytes[size++] = (byte) (0xe0 | c >> 12);
        bytes[size++] = (byte) (0x80 | c >> 6 & 0x3f);
        bytes[size++] = (byte) (0x80 | c & 0x3f);
      }
    }
    return raw('"');
  }

  private void escaped(char c) {
    bytes[size++] = '\\';
    bytes[size++] = 'u';
    for (int shift = 12; shift >= 0; shift -= 4) {
      bytes[size++] = HEX[c >> shift & 0xf];
    }
  }

  public FrameOutput number(long number) {
    if (number < 0) {
      return raw(Json.ascii(Long.toString(number)));
    }
    int digits = 1;
    for (long bound = 10; digits < 19 && number >= bound; bound *= 10) {
      digits++;
    }
    reserve(digits);
    long rest = number;
    for (int at = size + digits - 1; at >= size; at--) {
      bytes[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    size += digits;
    return this;
  }

  /**
   * Writes a value in its JSON form.
   *
   * @throws io.holdfast.value.MalformedValue when it is nested too deep
   * @throws FrameTooLong when it does not fit into a frame, which is then removed
   */
  public FrameOutput value(Value value) {
    if (value instanceof IntValue number && number.value() >= -GREATEST_PLAIN && number.value() <= GREATEST_PLAIN) {
      return number(number.value());
    } else if (value instanceof StringValue string
        && (tailUse == TailUse.NONE || string.value().length() < FrameTail.SHORTEST)) {
      if (string.value().length() > limit) {
        throw tooLong();
      }
      return text(string.value());
    } else if (value == NoneValue.NONE) {
      return raw(Json.NULL);
    } else if (value instanceof BoolValue bool) {
      return raw(bool.value() ? Json.TRUE : Json.FALSE);
    }
    try {
      generate(value);
    } catch (RuntimeException e) {
      abandon(); // only now: closing the generator has flushed what it still had
      throw e;
    }
    return this;
  }

  private void generate(Value value) {
    try (JsonGenerator out = ValueJson.FACTORY.createGenerator(this, JsonEncoding.UTF8)) {
      ValueJson.write(out, value);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
  }

  @Override
  public void write(int b) {
    raw((char) (b & 0xff));
  }

  @Override
  public void write(byte[] source, int offset, int length) {
    if (length() + (long) length > limit) {
      throw tooLong();
    }
    for (int done = 0; done < length;) {
      int step = Math.min(STEP, length - done);
      reserve(step);
      System.arraycopy(source, offset + done, bytes, size, step);
      size += step;
      done += step;
    }
  }

  private FrameTooLong tooLong() {
    abandon();
    return new FrameTooLong(limit);
  }

  /** Makes room for so many bytes in one array. */
  private void reserve(int more) {
    if (bytes.length - size < more) {
      grow(more);
    }
  }

  private void grow(int more) {
    if (size >= PIECE) {
      if (length() > limit) { // before it takes any more memory
        throw tooLong();
      }
      pieces.add(Unpooled.wrappedBuffer(bytes, 0, size));
      piecesSize += size;
      bytes = new byte[Math.max(PIECE + STEP, more)];
      size = 0;
      return;
    }
    boolean startsHere = startBytes == bytes;
    bytes = Arrays.copyOf(bytes, Math.max(size + more + SPARE, bytes.length == 0 ? expected : 2 * bytes.length));
    if (startsHere) {
      startBytes = bytes;
    }
  }
}
