package io.holdfast.model;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.schema.Spellings;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** The rules of object names, and how Java names become wire names. */
@ApiStatus.Internal
public final class Names {
  /** The longest name, in UTF-16 units as {@link String#length} counts them. */
  public static final int MAX_LENGTH = 255;
  /** The pool that a host has from the start: it hands calls to those who run people's own code. */
  public static final String WORKERS = "workers";
  private static final String RULE = "a name has 1 to " + MAX_LENGTH
      + " printable characters, spaces included, but no * \\ ' or \", and does not begin with ~";
  private static final int ZERO_WIDTH_NON_JOINER = 0x200C; // Persian and Indic words are spelled with these two,
  private static final int ZERO_WIDTH_JOINER = 0x200D; // and so are many emoji

  private Names() {
  }

  /**
   * Returns the name if a user may give it to an object. Names are compared character by character: nothing is trimmed,
   * folded or normalised.
   *
   * @throws BadArguments saying what is wrong with it and what is allowed
   */
  public static String requireValid(String name) {
    if (name == null || name.isEmpty()) {
      throw new BadArguments("the name is empty; " + RULE);
    }
    if (name.length() > MAX_LENGTH) {
      throw new BadArguments("the name '" + printable(name) + "…' has " + name.length() + " characters; at most "
          + MAX_LENGTH + " are allowed");
    }
    if (isAnonymous(name)) {
      throw new BadArguments("the name '" + printable(name) + "' begins with ~, as only the names of anonymous objects "
          + "do; " + RULE);
    }
    int c;
    for (int i = 0; i < name.length(); i += Character.charCount(c)) {
      c = name.codePointAt(i);
      if (!isAllowed(c)) {
        throw new BadArguments("the name '" + printable(name) + "' has " + printable(Character.toString(c))
            + " at position " + i + "; " + RULE);
      }
    }
    return name;
  }

  /** Whether it is the name that the host gave to an object without one: it begins with {@code ~}. */
  public static boolean isAnonymous(String name) {
    return !name.isEmpty() && name.charAt(0) == '~';
  }

  /** Stars end the patterns of permissions; without quotes and backslashes a name reads the same in every language. */
  private static boolean isAllowed(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> false;
      case Character.FORMAT -> c == ZERO_WIDTH_NON_JOINER || c == ZERO_WIDTH_JOINER;
      case Character.SPACE_SEPARATOR -> c == ' ';
      default -> c != '*' && c != '\\' && c != '\'' && c != '"';
    };
  }

  private static String printable(String text) {
    StringBuilder out = new StringBuilder();
    text.codePoints().limit(40).forEach(c -> {
      if (isAllowed(c) || c > ' ' && c < 0x7f) {
        out.appendCodePoint(c);
      } else {
        out.append(String.format("\\u%04x", c));
      }
    });
    return out.toString();
  }

  /** {@code compareAndSet} becomes {@code compare_and_set}. */
  public static String snakeCase(String javaName) {
    return Spellings.snakeCase(javaName);
  }

  /** The names of its {@link Formerly}, in snake case. */
  public static List<String> formerOf(AnnotatedElement marked) {
    Formerly mark = marked.getAnnotation(Formerly.class);
    return mark == null ? List.of() : Arrays.stream(mark.value()).map(Names::snakeCase).toList();
  }
}
