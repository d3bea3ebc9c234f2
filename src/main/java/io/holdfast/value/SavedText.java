package io.holdfast.value;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * The text of a file that a person has saved, without its byte order mark. Python's workers have the same rules, in
 * {@code option_files.py}.
 *
 * @param isWhole false if some bytes are not in the charset; the text has {@link #LOST} in their place
 */
@ApiStatus.Internal
public record SavedText(String text, Charset charset, boolean isWhole) {
  public static final String LOST = "\uFFFD";
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** Reads UTF-8, or UTF-16 after its byte order mark. */
  public static SavedText of(byte[] content) {
    int start = content.length < 2 ? 0 : (content[0] & 0xff) << 8 | content[1] & 0xff;
    return of(content, start == 0xfeff || start == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
  }

  public static SavedText of(byte[] content, Charset charset) {
    String text = new String(content, charset);
    return new SavedText(text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text, charset,
        !text.contains(LOST) || fits(content, charset));
  }

  private static boolean fits(byte[] content, Charset charset) {
    try {
      charset.newDecoder().decode(ByteBuffer.wrap(content));
      return true;
    } catch (CharacterCodingException other) {
      return false;
    }
  }

  /** Says what is wrong with a line that has lost a character. It quotes nothing, because a line may hold a key. */
  public String advice() {
    return "this line has a character that is not in " + charset
        + ". Another encoding, such as Latin-1, was used; save the text as UTF-8";
  }

  /** The advice, after the number of the first line that has lost a character. */
  public String problem() {
    return problem(line -> true);
  }

  /** The same, for the first such line that matters. */
  public String problem(Predicate<String> matters) {
    return "line " + (text.lines().takeWhile(line -> !line.contains(LOST) || !matters.test(line)).count() + 1) + ": "
        + advice();
  }
}
