package io.holdfast.schema;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Writes values as strings of bytes that compare as {@link ScalarKind#order} does. No key begins with another, so keys
 * can be joined. Hosts exchange keys, and cursors contain them, so their form must not change.
 */
@ApiStatus.Internal
public final class SortKey {
  /** For null, and for all that has no order. It is the last in both directions. */
  public static final String NULL = "\u00ff";
  /** Appended to a key, it gives a bound above all that begins with that key. */
  public static final String ABOVE = "\u0100";
  /** The characters of a text, or the digits of a number, that count. */
  private static final int LONGEST = 256;
  private static final int SHORT_EXPONENT = 60;
  private static final int SPAN = 1 + Long.BYTES + Integer.BYTES;
  private static final char END = 0;
  private static final int WIDE = 0x80;

  private SortKey() {
  }

  /** Whether each value of this type is null or has an order. */
  public static boolean isSortable(Type type) {
    return type.kind() != null && type.kind() != ScalarKind.BYTES && type.kind() != ScalarKind.PERIOD;
  }

  /** Whether other values may have the same key, because only their beginning counts. */
  public static boolean mayBeCut(String key) {
    return key.length() > LONGEST;
  }

  /** Takes what {@link ScalarKind#key} returns, or null. The first letter keeps the kinds apart. */
  public static String of(Object key) {
    if (key instanceof String text) {
      return text(text);
    } else if (key instanceof BigDecimal number) {
      return number.signum() == 0 ? "e" : number.signum() > 0 ? "f" + size(number) : "d" + reversed(size(number));
    } else if (key instanceof Instant time) {
      return span('i', time.getEpochSecond(), time.getNano());
    } else if (key instanceof Boolean flag) {
      return flag ? "b" : "a";
    } else if (key instanceof Double infinite && !infinite.isNaN()) {
      return infinite < 0 ? "c" : "g";
    } else if (key instanceof LocalTime time) {
      return span('j', time.toSecondOfDay(), time.getNano());
    } else if (key instanceof Duration time) {
      return span('k', time.getSeconds(), time.getNano());
    }
    return key instanceof YearMonth month ? span('l', month.getYear(), month.getMonthValue()) : NULL;
  }

  private static String size(BigDecimal number) {
    long exponent = (long) number.precision() - number.scale();
    String digits = number.scaleByPowerOfTen(number.scale()).abs().toString();
    return (Math.abs(exponent) < SHORT_EXPONENT ? String.valueOf((char) (SHORT_EXPONENT + 1 + exponent))
        : span(exponent < 0 ? '\1' : '\177', exponent, 0)) + digits.substring(0, Math.min(LONGEST, digits.length()))
        + END;
  }

  private static String span(char kind, long whole, int fraction) {
    return new String(ByteBuffer.allocate(SPAN).put((byte) kind)
        .putLong(whole ^ Long.MIN_VALUE).putInt(fraction).array(), StandardCharsets.ISO_8859_1);
  }

  private static String text(String text) {
    StringBuilder key = new StringBuilder(text.length() + 2).append('h');
    for (int at = 0, count = 0; at < text.length() && count < LONGEST; count++) {
      int point = text.codePointAt(at);
      at += Character.charCount(point);
      append(key, point);
    }
    return key.append(END).toString();
  }

  /** UTF-8 would lose the order of half a surrogate pair. */
  private static void append(StringBuilder key, int point) {
    if (point <= 1) {
      key.append('\1').append((char) point);
    } else if (point < WIDE) {
      key.append((char) point);
    } else {
      key.append((char) (WIDE + (point >> 16))).append((char) (point >> 8 & 0xff)).append((char) (point & 0xff));
    }
  }

  /** Returns each of the first keys, followed by each of the second. */
  public static List<String> joined(List<String> first, List<String> second) {
    return first.size() == 1 && second.size() == 1 ? List.of(first.get(0).concat(second.get(0)))
        : first.stream().flatMap(each -> second.stream().map(each::concat)).toList();
  }

  /** The key of an actor among those of its type. Names keep the order that they have in a table. */
  public static String ofName(String actor) {
    StringBuilder key = new StringBuilder(actor.length());
    for (int at = actor.indexOf('/'); at < actor.length(); at++) {
      append(key, actor.charAt(at));
    }
    return key.append(END).toString();
  }

  /** Reads the name whose key begins at this position. */
  public static String nameIn(String type, String keys, int from) {
    StringBuilder name = new StringBuilder(type);
    for (int at = from; at < keys.length() && keys.charAt(at) != END; at++) {
      char first = keys.charAt(at);
      name.append(first == 1 && at + 1 < keys.length() ? keys.charAt(++at)
          : first == WIDE && at + 2 < keys.length() ? (char) (keys.charAt(++at) << 8 | keys.charAt(++at)) : first);
    }
    return name.toString();
  }

  /** Returns where the ascending key of a value or a name ends that begins at this position. Takes any text. */
  public static int end(String keys, int from) {
    int at = from + 1;
    switch (at < keys.length() ? keys.charAt(from) : END) {
      case 'h', '/' -> {
        while (at < keys.length() && keys.charAt(at) != END) {
          at += keys.charAt(at) == 1 ? 2 : keys.charAt(at) < WIDE ? 1 : 3;
        }
        at++;
      }
      case 'd', 'f' -> {
        int sign = keys.charAt(from) == 'd' ? 0xff : 0;
        int exponent = keys.charAt(at) ^ sign;
        at = Math.max(at, keys.indexOf(END ^ sign, at + (exponent == '\1' || exponent == '\177' ? SPAN : 1)) + 1);
      }
      case 'i', 'j', 'k', 'l' -> at = from + SPAN;
      default -> { }
    }
    return Math.min(at, keys.length());
  }

  /** Turns the key of one value into that for the other direction. */
  public static String reversed(String key) {
    if (key.equals(NULL)) {
      return key;
    }
    char[] bytes = key.toCharArray();
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] ^= 0xff;
    }
    return new String(bytes);
  }
}
