package io.holdfast.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.holdfast.value.FrameTail;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.ValueJson;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the JSON of frames. A parser that caches field names comes first, because this nearly halves the work; if it
 * reaches one of its limits, a parser without a cache reads the frame again.
 *
 * <p>The cache is shared and outlives the frame, so it holds only short names: clients can replace its content but not
 * make it grow.
 */
@ApiStatus.Internal
public final class FrameJson {
  private static final int LONGEST_REMEMBERED = 64;

  private static final JsonFactory REMEMBERING = JsonFactory.builder()
      .streamReadConstraints(StreamReadConstraints.builder()
          .maxNestingDepth(ValueJson.FACTORY.streamReadConstraints().getMaxNestingDepth())
          .maxNumberLength(ValueJson.MAX_DIGITS)
          .maxStringLength(Integer.MAX_VALUE)
          .maxNameLength(LONGEST_REMEMBERED)
          .build())
      .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
      .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
      .disable(JsonFactory.Feature.CHARSET_DETECTION)
      .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
      .enable(StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
      .build();

  /** Reads a frame. It may be called twice for the same frame. */
  public interface TokenReader {
    void read(JsonParser in) throws IOException;
  }

  private FrameJson() {
  }

  /**
   * @throws MalformedValue when the frame is not valid JSON, or the reader does not find a value where it expects one
   */
  public static void read(byte[] bytes, int offset, int length, TokenReader reader) {
    ByteBuffer tail = tailOf(bytes, offset, length);
    int json = tail == null ? length : length - tail.remaining() - 1;
    try (JsonParser in = REMEMBERING.createParser(bytes, offset, json)) {
      reader.read(tail == null ? in : FrameTail.behind(in, tail));
      return;
    } catch (IOException e) {
      // a name too long to be remembered, half of a surrogate pair in a name, or a mistake: the next parser tells
    }
    try (JsonParser in = ValueJson.FACTORY.createParser(bytes, offset, json)) {
      reader.read(tail == null ? in : FrameTail.behind(in, tail));
    } catch (IOException e) {
      throw ValueJson.malformed(e);
    }
  }

  /** What follows the first zero byte, which JSON cannot contain. Null if the frame has none. */
  public static ByteBuffer tailOf(byte[] bytes, int offset, int length) {
    int zero = Unpooled.wrappedBuffer(bytes).indexOf(offset, offset + length, (byte) 0);
    return zero < 0 ? null : ByteBuffer.wrap(bytes, zero + 1, offset + length - zero - 1).slice();
  }
}
