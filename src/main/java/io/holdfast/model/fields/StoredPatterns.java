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
  private static final String GROUP = "(?";
  /** A text that clears a flag may have been compiled with it. */
  private static final Pattern CLEARS = Pattern.compile("\\(\\?[a-zA-Z]*-");

  private StoredPatterns() {
  }

  /** A third part says that the flags are the compiler's. Without it, they may be those at the end of the text. */
  static Value write(Object object) {
    Pattern pattern = (Pattern) object;
    boolean hasGroup = pattern.pattern().contains(GROUP);
    int flags = hasGroup ? SerialParts.flagsOf(pattern) : pattern.flags();
    return hasGroup && flags != 0 ? Value.list(Value.of(pattern.pattern()), Value.of(flags), Value.of(true))
        : Value.list(Value.of(pattern.pattern()), Value.of(flags));
  }

  static Pattern read(Value stored) {
    List<Value> parts = ((ListValue) stored).items();
    String text = ((StringValue) parts.get(0)).value();
    int flags = (int) ((IntValue) parts.get(1)).value();
    boolean isExact = parts.size() > 2 || (flags & Pattern.LITERAL) != 0 || !text.contains(GROUP)
        || CLEARS.matcher(text).find();
    return Pattern.compile(text, isExact ? flags : flags & ~setBy(text));
  }

  /** An author who switches a flag on in the text has not set it for the whole pattern, too. */
  private static int setBy(String text) {
    try {
      return Pattern.compile(text).flags();
    } catch (PatternSyntaxException needsItsFlags) {
      return 0;
    }
  }
}
