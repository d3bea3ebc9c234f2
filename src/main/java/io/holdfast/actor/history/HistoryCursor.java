package io.holdfast.actor.history;

import io.holdfast.error.HoldfastException.BadArguments;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where in a log the next page begins. All voters have the same entries, so it holds through a failover.
 *
 * @param index of the entry with the page's first change
 * @param ordinal of that record in its entry
 * @param timeMs of that change
 * @param lastIndex the last entry that the first page could see. Without it, the pages of a busy log would never end
 * @param fromKey the first {@link RawFacts#keyOf key} of the rest of that change; empty for all of it
 */
record HistoryCursor(long index, int ordinal, long timeMs, long lastIndex, String fromKey) {
  static final HistoryCursor START = new HistoryCursor(0, 0, 0, 0, "");

  private static final Pattern FORM = Pattern.compile("(\\d{1,18})-(\\d{1,9})-(\\d{1,18})-(\\d{1,19})-(\\p{XDigit}*)");

  static HistoryCursor of(String text) {
    Matcher parts = FORM.matcher(text);
    try {
      if (parts.matches()) {
        return new HistoryCursor(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)),
            Long.parseLong(parts.group(3)), Long.parseLong(parts.group(4)),
            new String(HexFormat.of().parseHex(parts.group(5)), StandardCharsets.ISO_8859_1));
      }
    } catch (IllegalArgumentException outOfRange) {
      throw malformed();
    }
    throw malformed();
  }

  static BadArguments malformed() {
    return new BadArguments("'after' is not the 'next' of a page; pass that as it is, or begin without it");
  }

  /** Returns a negative number if this comes before that record, and 0 if it is that record. */
  int compareTo(long otherIndex, int otherOrdinal) {
    return index != otherIndex ? Long.compare(index, otherIndex) : Integer.compare(ordinal, otherOrdinal);
  }

  HistoryCursor from(String key) {
    return new HistoryCursor(index, ordinal, timeMs, lastIndex, key);
  }

  HistoryCursor recordBefore() {
    return new HistoryCursor(index, ordinal - 1, timeMs, lastIndex, "");
  }

  String text() {
    return index + "-" + ordinal + "-" + timeMs + "-" + lastIndex + "-"
        + HexFormat.of().formatHex(fromKey.getBytes(StandardCharsets.ISO_8859_1));
  }
}
