package io.holdfast.wire;

import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the plain parts of JSON: ASCII texts without escapes, whole numbers, bools and null, and lists and dicts of
 * these. Most frames and facts have nothing else, and a JSON parser would take most of their time. Whoever uses this
 * gives up on all other JSON, valid or not, and reads that with a parser, which alone decides what is refused.
 *
 * <p>Both must read the same; tests compare them. Not thread-safe.
 */
@ApiStatus.Internal
public final class JsonScanner {
  /** Stands for a number that is missing or not plain, and for the byte after the last. */
  public static final int NONE = -1;
  private static final int MOST_DIGITS = 18; // whatever they are, they fit a long

  /** The names of the fields that a reader knows. */
  public static final class KnownFields<E extends Enum<E>> {
    private final E[] fields;
    private final byte[][] names; // with their closing quotes
    private final int[][] byInitial = new int[256][0];

    public KnownFields(E[] fields, Function<E, String> name) {
      this.fields = fields.clone();
      names = new byte[fields.length][];
      for (int i = 0; i < fields.length; i++) {
        names[i] = Json.ascii(name.apply(fields[i]) + '"');
        int[] alike = Arrays.copyOf(byInitial[names[i][0]], byInitial[names[i][0]].length + 1);
        alike[alike.length - 1] = i;
        byInitial[names[i][0]] = alike;
      }
    }
  }

  private final byte[] bytes;
  private final int end;
  private int at;

  public JsonScanner(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    at = offset;
    end = offset + length;
  }

  /** Passes the name of a field and the colon. Null when it is none of these. */
  public <E extends Enum<E>> E field(KnownFields<E> known) {
    if (!skip('"') || at == end) {
      return null;
    }
    for (int candidate : known.byInitial[bytes[at] & 0xff]) {
      if (skip(known.names[candidate])) {
        return skip(':') ? known.fields[candidate] : null;
      }
    }
    return null;
  }

  /** The byte that is next but for white space; {@link #NONE} at the end. */
  public int next() {
    while (at < end) {
      byte b = bytes[at];
      if (b != ' ' && b != '\n' && b != '\r' && b != '\t') {
        return b & 0xff; // no byte is NONE
      }
      at++;
    }
    return NONE;
  }

  /** Passes that byte when it is next. */
  public boolean skip(char wanted) {
    if (at < end && bytes[at] == wanted || next() == wanted) {
      at++;
      return true;
    }
    return false;
  }

  /** Passes these bytes when they are next. For so few, a loop is faster than {@code Arrays.equals}. */
  public boolean skip(byte[] wanted) {
    if (wanted.length > end - at) {
      return false;
    }
    for (int i = 0; i < wanted.length; i++) {
      if (bytes[at + i] != wanted[i]) {
        return false;
      }
    }
    at += wanted.length;
    return true;
  }

  /** Passes the brace that ends the frame, if only white space follows it. */
  public boolean endsFrame() {
    return skip('}') && isAtEnd();
  }

  /** Whether only white space is left. */
  public boolean isAtEnd() {
    return next() == NONE;
  }

  /** The unread bytes without this ending; null if they have another. */
  public byte[] restBefore(byte[] ending) {
    int before = end - ending.length;
    return before >= at && Arrays.equals(bytes, before, end, ending, 0, ending.length)
        ? Arrays.copyOfRange(bytes, at, before) : null;
  }

  /** As {@link #value()}, and takes lists and dicts up to so many levels deep. */
  public Value value(int levels) {
    return switch (next()) {
      case '[' -> levels > 0 ? list(levels - 1) : null;
      case '{' -> levels > 0 ? dict(levels - 1) : null;
      default -> value();
    };
  }

  private Value list(int levels) {
    at++;
    List<Value> items = new ArrayList<>(2);
    while (!skip(']')) {
      Value item = items.isEmpty() || skip(',') ? value(levels) : null;
      if (item == null) {
        return null;
      }
      items.add(item);
    }
    return new ListValue(items.isEmpty() ? Collections.emptyList() : items);
  }

  /** A key that begins with a dollar may be the tag of another kind of value. */
  private Value dict(int levels) {
    at++;
    Map<Value, Value> entries = new LinkedHashMap<>(8);
    while (!skip('}')) {
      String key = entries.isEmpty() || skip(',') ? text() : null;
      Value item = key != null && !key.startsWith("$") && skip(':') ? value(levels) : null;
      if (item == null) {
        return null;
      }
      entries.put(new StringValue(key), item);
    }
    return new DictValue(entries.isEmpty() ? Collections.emptyMap() : entries);
  }

  /** Null when it is not plain, or is a list or a dict. */
  public Value value() {
    switch (next()) {
      case '"':
        String text = text();
        return text == null ? null : new StringValue(text);
      case '-':
        at++;
        long positive = at < end && isDigit(bytes[at]) ? number() : NONE;
        return positive > 0 ? IntValue.of(-positive) : null;
      case 't':
        return word(Json.TRUE) ? BoolValue.TRUE : null;
      case 'f':
        return word(Json.FALSE) ? BoolValue.FALSE : null;
      case 'n':
        return word(Json.NULL) ? NoneValue.NONE : null;
      default:
        long number = number();
        return number == NONE ? null : IntValue.of(number);
    }
  }

  /** Passes a text in quotes. Null unless it is printable ASCII without escapes. */
  @SuppressWarnings("deprecation") // right for ASCII; the constructor with a charset is too long to be inlined
  public String text() {
    int from = passText();
    return from < 0 ? null : new String(bytes, 0, from, at - 1 - from);
  }

  /** The same, without a copy. */
  ByteBuffer textBytes() {
    int from = passText();
    return from < 0 ? null : ByteBuffer.wrap(bytes, from, at - 1 - from);
  }

  /** Returns where the text begins, or -1. */
  private int passText() {
    if (!skip('"')) {
      return -1;
    }
    int from = at;
    for (int i = from; i < end; i++) {
      byte b = bytes[i];
      if (b == '"') {
        at = i + 1;
        return from;
      }
      if (b < ' ' || b == '\\') { // below it are all bytes that are not ASCII, too
        return -1;
      }
    }
    return -1;
  }

  /** A whole number from 0; {@link #NONE} when there is none, or one that is not plain. */
  public long number() {
    next();
    int from = at;
    int to = from;
    long number = 0;
    while (to < end && isDigit(bytes[to])) {
      number = number * 10 + bytes[to++] - '0';
    }
    at = to;
    int digits = to - from;
    boolean plain = digits > 0 && digits <= MOST_DIGITS && (digits == 1 || bytes[from] != '0') && isEndOfWord();
    return plain ? number : NONE;
  }

  private boolean word(byte[] word) {
    return skip(word) && isEndOfWord();
  }

  private static boolean isDigit(byte b) {
    return b >= '0' && b <= '9';
  }

  private boolean isEndOfWord() {
    int after = next();
    return after == ',' || after == ']' || after == '}' || after == NONE;
  }
}
