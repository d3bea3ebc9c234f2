package io.holdfast.cli.terminal;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/** Lines of aligned columns. The cells may come from strangers: they cannot control the terminal. */
@ApiStatus.Internal
public final class TextTable {
  private static final int WIDEST = 100;
  private static final int ZERO_WIDTH_NON_JOINER = 0x200C; // Persian and Indic words are spelled with these two,
  private static final int ZERO_WIDTH_JOINER = 0x200D; // and so are many emoji

  private final List<List<String>> rows = new ArrayList<>();

  public TextTable(Object... heads) {
    add(heads);
  }

  public TextTable add(Object... cells) {
    List<String> row = new ArrayList<>();
    for (Object cell : cells) {
      String text = plain(String.valueOf(cell));
      row.add(text.length() <= WIDEST ? text : text.substring(0, WIDEST - 1) + "…");
    }
    rows.add(row);
    return this;
  }

  public void print(PrintStream out) {
    aligned(rows).forEach(line -> out.println(line.stripTrailing()));
  }

  /** One line for each row, in columns. Unlike {@link #add}, it leaves the cells as they are. */
  public static List<String> aligned(List<List<String>> rows) {
    int[] widths = new int[rows.isEmpty() ? 0 : rows.get(0).size() - 1];
    rows.forEach(row -> Arrays.setAll(widths, column -> Math.max(widths[column], row.get(column).length())));
    return rows.stream().map(row -> IntStream.range(0, widths.length)
        .mapToObj(column -> row.get(column) + " ".repeat(widths[column] - row.get(column).length() + 2))
        .collect(Collectors.joining()) + row.get(widths.length)).toList();
  }

  /** The text without characters that move the cursor, change colours or turn the direction of writing. */
  public static String plain(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    text.codePoints().forEach(c -> plain.appendCodePoint(switch (Character.getType(c)) {
      case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> '?';
      case Character.FORMAT -> c == ZERO_WIDTH_NON_JOINER || c == ZERO_WIDTH_JOINER ? c : '?';
      default -> c;
    }));
    return plain.toString();
  }
}
