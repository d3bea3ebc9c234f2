package io.holdfast.cli.terminal;

import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Shows UUIDs, decimals, dates, times and durations as their text. It works on lines instead of values, because a host
 * sends the differences of a history as finished lines.
 */
@ApiStatus.Internal
public final class LiteralText {
  private static final String TEXT = "(\"[\\w.:+-]+\")";
  /** Users' data cannot match: JSON escapes the quotes in a string, and a key's leading $ is doubled. */
  private static final Pattern TAGGED = Pattern.compile("\\{\"\\$datetime\":" + TEXT + "}"
      + "|\\{\"\\$foreign\":\\{\"language\":\"python\",\"type\":\"(?:uuid|decimal|datetime)\\.\\w+\",\"parts\":" + TEXT
      + "}}");
  /** The same where a long line was cut short. The group is what is left of the text. */
  private static final Pattern CUT = Pattern.compile(
      "\\{\"\\$(?=fo|da)[\\w\":{,.]*?(?:(?:parts|datetime)\":(\"[\\w.:+-]*\"?)}?)?(?=…)");

  private LiteralText() {
  }

  /** Replaces each such value in the line with a JSON string, so a line of JSON stays valid. */
  public static String untagged(String line) {
    return CUT.matcher(TAGGED.matcher(line).replaceAll("$1$2")).replaceAll("$1");
  }
}
