package io.holdfast.value;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;

/**
 * The binary form of long bytes, texts and lists of numbers. They follow the JSON of a frame as they are, and
 * {@code {"$tail": [kind, offset, length]}} takes their place. All else stays JSON, so both forms share their rules.
 *
 * <p>A long list of records goes by columns, so that its numbers are such lists. CBOR would need a codec in Python and
 * Node, and Spring MVC would find Jackson's on the class path, and begin to serve it.
 */
@ApiStatus.Internal
public final class FrameTail {
  /** Shorter bytes and texts gain nothing. */
  public static final int SHORTEST = 512;
  /** The characters of the keys of all rows in a frame's tables. A frame could otherwise stand for terabytes. */
  public static final int MOST_SPARED = 16 << 20;
  static final String KEY = "$tail";

  /** An output that can have a tail. */
  public interface Sink {
    /** Whether the value that is being written may use the tail; with {@code ofNumbers}, for a list of numbers. */
    boolean takesTail(boolean ofNumbers);

    /** Whether it takes a {@link FrameTable} whose rows have keys of so many characters in all. */
    boolean takesTable(long spared);

    /** Keeps the bytes until the frame ends, and returns their offset in its tail. */
    int addToTail(ByteBuffer part);
  }

  private static final class TailParser extends JsonParserDelegate {
    private final ByteBuffer tail;
    private long unread; // so that parts which overlap cannot multiply the frame
    private long spared;

    TailParser(JsonParser in, ByteBuffer tail) {
      super(in);
      this.tail = tail;
      unread = tail.remaining();
    }
  }

  private FrameTail() {
  }

  /** Returns a parser to use in place of this one. Values are copied out of the tail, which must have an array. */
  public static JsonParser behind(JsonParser in, ByteBuffer tail) {
    return new TailParser(in, tail.slice());
  }

  // ---------------------------------------------------------------- writing

  /** Returns false, and writes nothing, unless the value belongs into a tail and the output has one. */
  static boolean write(JsonGenerator out, Value value, int depth) throws IOException {
    if (!(out.getOutputTarget() instanceof Sink sink) || !sink.takesTail(false)) {
      return false;
    }
    return switch (value) {
      case BytesValue bytes -> refer(out, sink, "bytes", ByteBuffer.wrap(bytes.value()));
      case StringValue text -> !Surrogates.hasLone(text.value())
          && refer(out, sink, "text", ByteBuffer.wrap(text.value().getBytes(StandardCharsets.UTF_8)));
      case ListValue list -> numbers(out, sink, list) || FrameTable.write(out, sink, list.items(), depth);
      default -> false;
    };
  }

  private static boolean numbers(JsonGenerator out, Sink sink, ListValue list) throws IOException {
    Object numbers = PackedNumbers.pack(list);
    if (numbers == null || !sink.takesTail(true)) {
      return false;
    }
    ByteBuffer part = ByteBuffer.allocate(Math.multiplyExact(list.items().size(), Long.BYTES))
        .order(ByteOrder.LITTLE_ENDIAN);
    if (numbers instanceof double[] doubles) {
      part.asDoubleBuffer().put(doubles);
      return refer(out, sink, "floats", part);
    }
    part.asLongBuffer().put((long[]) numbers);
    return refer(out, sink, "integers", part);
  }

  private static boolean refer(JsonGenerator out, Sink sink, String kind, ByteBuffer part) throws IOException {
    int length = part.remaining();
    out.writeStartObject();
    out.writeArrayFieldStart(KEY);
    out.writeString(kind);
    out.writeNumber(sink.addToTail(part));
    out.writeNumber(length);
    out.writeEndArray();
    out.writeEndObject();
    return true;
  }

  // ---------------------------------------------------------------- reading

  static boolean isBehind(JsonParser in) {
    return in instanceof TailParser;
  }

  static void countSpared(JsonParser json, long characters) {
    TailParser in = (TailParser) json;
    in.spared += characters;
    if (in.spared > MOST_SPARED) {
      throw new MalformedValue("the rows of the frame's tables have keys of more than " + MOST_SPARED + " characters "
          + "in all; send fewer rows");
    }
  }

  /** Finds the parser on {@link #KEY}, and leaves it on the end of that object. */
  static Value read(JsonParser json, int depth) throws IOException {
    TailParser in = (TailParser) json;
    require(in.nextToken() == JsonToken.START_ARRAY && in.nextToken() == JsonToken.VALUE_STRING);
    String kind = in.getText();
    int offset = count(in);
    int length = count(in);
    require(in.nextToken() == JsonToken.END_ARRAY && in.nextToken() == JsonToken.END_OBJECT);
    in.unread -= length;
    if (in.unread < 0 || offset > in.tail.limit() - length) {
      throw new MalformedValue(KEY + " names " + length + " bytes from " + offset + " on, but the tail of the "
          + "frame has " + in.tail.limit() + ", and each may be used once");
    }
    int from = in.tail.arrayOffset() + offset;
    return switch (kind) {
      case "bytes" -> new BytesValue(Arrays.copyOfRange(in.tail.array(), from, from + length));
      case "text" -> text(in.tail.array(), from, length);
      default -> numbers(kind, in.tail.slice(offset, length).order(ByteOrder.LITTLE_ENDIAN), depth);
    };
  }

  private static int count(JsonParser in) throws IOException {
    require(in.nextToken() == JsonToken.VALUE_NUMBER_INT && in.getNumberType() == JsonParser.NumberType.INT
        && in.getIntValue() >= 0);
    return in.getIntValue();
  }

  private static Value text(byte[] bytes, int from, int length) {
    try {
      return new StringValue(StrictUtf8Factory.decode(bytes, from, length));
    } catch (CharacterCodingException e) {
      throw new MalformedValue("a text in the tail of the frame is not UTF-8; write half a surrogate pair in JSON");
    }
  }

  private static Value numbers(String kind, ByteBuffer part, int depth) {
    require(part.limit() % Long.BYTES == 0 && (kind.equals("floats") || kind.equals("integers")));
    ValueJson.requireDepth(depth);
    if (kind.equals("floats")) {
      double[] numbers = new double[part.limit() / Long.BYTES];
      part.asDoubleBuffer().get(numbers);
      return PackedNumbers.list(numbers);
    }
    long[] numbers = new long[part.limit() / Long.BYTES];
    part.asLongBuffer().get(numbers);
    return PackedNumbers.list(numbers);
  }

  private static void require(boolean isRight) {
    if (!isRight) {
      throw new MalformedValue(KEY + " stands alone, and takes [kind, offset, length]. The kinds are bytes and text, "
          + "and floats and integers of 8 bytes each");
    }
  }
}
