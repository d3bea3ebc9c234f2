package io.holdfast.model.fields;

import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A pattern as its text and the flags that it was compiled with. {@code Pattern.flags()} does not tell those: it also
 * has what a group such as {@code (?i)} has set or cleared by the end of the text.
 */
final class StoredPatterns {
  /** With {@code COMMENTS}, spaces and comments may come between the parenthesis and its question mark. */
  private static final Pattern MAY_SET_FLAGS = Pattern.compile("\\([?#\\s]");

  private StoredPatterns() {
  }

  /** Without the third part, a host of the {@code OldestRelease} drops a flag that the text sets again. */
  static Value write(Object object) {
    Pattern pattern = (Pattern) object;
    boolean maySetFlags = MAY_SET_FLAGS.matcher(pattern.pattern()).find();
    int flags = maySetFlags ? SerialParts.flagsOf(pattern) : pattern.flags();
    return maySetFlags && flags != 0 ? Value.list(Value.of(pattern.pattern()), Value.of(flags), Value.of(true))
        : Value.list(Value.of(pattern.pattern()), Value.of(flags));
  }

  /**
   * Version 0.8 stored the flags at the end of the text, from which nobody can tell the original ones. They apply to
   * the whole pattern, as they did there after a restart.
   */
  static Pattern read(Value stored) {
    List<Value> parts = ((ListValue) stored).items();
    String text = ((StringValue) parts.get(0)).value();
    int flags = (int) ((IntValue) parts.get(1)).value();
    try {
      return Pattern.compile(text, flags);
    } catch (PatternSyntaxException switchedByTheText) { // no other flag decides whether a text is valid
      return Pattern.compile(text, flags ^ Pattern.COMMENTS);
    }
  }
}
