package io.holdfast.value;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Decodes arrays itself. Jackson without its shared table of names reads them through a reader that guesses UTF-16 and
 * UTF-32 and turns what is no UTF-8 into U+FFFD; here it is refused, and nothing is guessed.
 * Measured no slower than Jackson with its table.
 */
final class StrictUtf8Factory extends JsonFactory {
  private static final long serialVersionUID = 1;

  StrictUtf8Factory(JsonFactoryBuilder builder) {
    super(builder);
  }

  @Override
  public JsonParser createParser(byte[] data) throws IOException {
    return createParser(data, 0, data.length);
  }

  /** @throws CharacterCodingException when the bytes are not UTF-8 */
  @Override
  public JsonParser createParser(byte[] data, int offset, int length) throws IOException {
    return createParser(decode(data, offset, length));
  }

  static String decode(byte[] data, int offset, int length) throws CharacterCodingException {
    String text = new String(data, offset, length, StandardCharsets.UTF_8);
    if (text.indexOf('\ufffd') >= 0) { // said so in the bytes, or stands for what could not be decoded
      StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(data, offset, length));
    }
    return text;
  }

  /** Python's text may have half of a surrogate pair. Jackson refuses its escape in a name, but takes the character. */
  @Override
  public JsonParser createParser(String json) throws IOException {
    return super.createParser(withoutEscapedSurrogates(json));
  }

  private static String withoutEscapedSurrogates(String json) {
    StringBuilder text = null;
    int copied = 0;
    for (int at = json.indexOf('\\'); at >= 0; at = json.indexOf('\\', at + 2)) {
      if (isEscapedSurrogate(json, at)) {
        text = text == null ? new StringBuilder(json.length()) : text;
        text.append(json, copied, at).append((char) Integer.parseInt(json, at + 2, at + 6, 16));
        copied = at + 6;
      }
    }
    return text == null ? json : text.append(json, copied, json.length()).toString();
  }

  private static boolean isEscapedSurrogate(String json, int at) {
    return at + 6 <= json.length() && json.charAt(at + 1) == 'u' && Character.digit(json.charAt(at + 2), 16) == 0xd
        && Character.digit(json.charAt(at + 3), 16) >= 8 && Character.digit(json.charAt(at + 4), 16) >= 0
        && Character.digit(json.charAt(at + 5), 16) >= 0;
  }
}
