package io.holdfast.value;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What belongs to a key or a secret, for every host and client. If it is one line of text, a byte order mark and white
 * space around it do not: editors add them. Anything else may be random bytes that only look like white space at their
 * ends. They all count, except for one line end that closes a file.
 */
@ApiStatus.Internal
public final class Keys {
  /** The longest key in a file or a variable. */
  public static final int MAX_BYTES = 4096;

  private Keys() {
  }

  /** The key in bytes that a program gives, as a copy. May be empty. */
  public static byte[] of(byte[] given) {
    return line(Objects.requireNonNull(given, "'key' is null")).orElseGet(given::clone);
  }

  /** The key in the content of a file, as a copy. May be empty. */
  public static byte[] ofContent(byte[] content) {
    return of(withoutLineEnd(content));
  }

  /** The content of a file without the line end that closes it. */
  public static byte[] withoutLineEnd(byte[] content) {
    int length = content.length;
    if (length > 0 && content[length - 1] == '\n') {
      length -= length > 1 && content[length - 2] == '\r' ? 2 : 1;
    }
    return Arrays.copyOf(content, length);
  }

  /** The key in a file. Blocks, and throws what {@link #content} does. */
  public static byte[] read(Path file) {
    return ofContent(content(file));
  }

  /**
   * All bytes of a file with a key. Blocks.
   *
   * @throws UncheckedIOException if it cannot be read
   * @throws IllegalArgumentException if it has no usable key
   */
  public static byte[] content(Path file) {
    byte[] content;
    try (InputStream in = Files.newInputStream(Objects.requireNonNull(file, "the path of the key file is null"))) {
      content = in.readNBytes(MAX_BYTES * 2);
    } catch (IOException e) {
      throw new UncheckedIOException("the key file '" + file + "' cannot be read: " + e
          + "; give the file that holds the key", e);
    }
    int length = ofContent(content).length;
    String problem = length == 0 ? "is empty"
        : length > MAX_BYTES ? "has more than " + MAX_BYTES + " bytes"
        : isWide(content) ? "is saved as UTF-16, so clients would read another key; save it as UTF-8"
        : null;
    if (problem != null) {
      throw new IllegalArgumentException("the key file '" + file + "' " + problem + "; a key has 1 to " + MAX_BYTES
          + " bytes");
    }
    return content;
  }

  /** The one line of text in these bytes; empty if they are something else. */
  private static Optional<byte[]> line(byte[] bytes) {
    SavedText saved = SavedText.of(bytes, StandardCharsets.UTF_8);
    String key = saved.text().strip();
    return !saved.isWhole() || key.chars().anyMatch(Character::isISOControl) ? Optional.empty()
        : Optional.of(key.getBytes(StandardCharsets.UTF_8));
  }

  /** Whether it begins with the byte order mark of UTF-16, and then a character that every language has. */
  private static boolean isWide(byte[] content) {
    return content.length >= 4 && SavedText.isWide(content) && content[content[0] == (byte) 0xFF ? 3 : 2] == 0;
  }
}
