package io.holdfast.value;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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
  private static final byte[] MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

  /** Reads UTF-8, or UTF-16 after its byte order mark. */
  public static SavedText of(byte[] content) {
    return of(content, isWide(content) ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
  }

  static SavedText of(byte[] content, Charset charset) {
    byte[] bytes = withoutMark(content);
    String text = new String(bytes, charset);
    return new SavedText(text, charset, !text.contains(LOST) || fits(bytes, charset));
  }

  /** Whether it begins with the byte order mark of UTF-16, which that charset takes away itself. */
  public static boolean isWide(byte[] content) {
    int start = content.length < 2 ? 0 : (content[0] & 0xff) << 8 | content[1] & 0xff;
    return start == 0xfeff || start == 0xfffe;
  }

  /** Takes away the byte order mark of UTF-8. */
  public static byte[] withoutMark(byte[] content) {
    return content.length >= MARK.length && Arrays.equals(content, 0, MARK.length, MARK, 0, MARK.length)
        ? Arrays.copyOfRange(content, MARK.length, content.length) : content;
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
