package io.holdfast.wire;

import java.nio.charset.StandardCharsets;
import org.jetbrains.annotations.ApiStatus;

/** Pieces of JSON that occur in frames, encoded once. */
@ApiStatus.Internal
public final class Json {
  public static final byte[] NULL = ascii("null");
  public static final byte[] TRUE = ascii("true");
  public static final byte[] FALSE = ascii("false");

  private Json() {
  }

  /** Converts ASCII text, such as a piece of JSON, to bytes. */
  public static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
