package io.holdfast.cli;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A word of a command line or of a file of options. Python's workers read such files by the same rules, in
 * {@code option_files.py}.
 *
 * @param text the word after its escapes have been replaced
 * @param asPath the word as it was written if it looks like a Windows path, and otherwise the same as the text
 */
record OptionWord(String text, String asPath) {
  private static final Pattern TOKEN = Pattern.compile(
      "#[^\r\n]*|([\"'])((?:\\\\.|(?!\\1)[^\\\\\r\n])*+)(\\1?)|([^\0- #\"']+)", Pattern.DOTALL);
  /** Nobody would escape these characters in a path. */
  private static final Pattern SEPARATOR = Pattern.compile("(?<!\\\\)\\\\[\\p{L}\\d_.]");

  OptionWord(String text) {
    this(text, text);
  }

  /** By the rules of picocli: white space separates, quotes join and may hold escapes, and # begins a comment. */
  static List<OptionWord> split(String content) {
    List<OptionWord> words = new ArrayList<>();
    Matcher token = TOKEN.matcher(content);
    while (token.find()) {
      if (token.group(4) != null) {
        words.add(new OptionWord(token.group()));
      } else if (token.group(1) != null) {
        words.add(quoted(token.group(1), token.group(2), !token.group(3).isEmpty()));
      }
    }
    return words;
  }

  private static OptionWord quoted(String quote, String written, boolean isClosed) {
    StreamTokenizer escapes = new StreamTokenizer(new StringReader(quote + written));
    try {
      escapes.nextToken();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    if (written.startsWith("/") || !SEPARATOR.matcher(written).find()) {
      return new OptionWord(escapes.sval);
    }
    // The last backslash of "C:\data\" has hidden the closing quote.
    return new OptionWord(escapes.sval, isClosed ? written : written.replaceFirst(quote + "\\s*$", ""));
  }
}
