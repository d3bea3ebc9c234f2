package io.holdfast.journal.format;

import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads what {@link PlainJson} writes, as {@link ValueJson} would. It gives up on all other JSON, valid or not. */
final class PlainReader {
  /** For longer JSON, the start of a parser does not matter, and to give up late would. */
  static final int LONGEST = 1_024;
  /** Whatever they are, they fit a long. */
  private static final int MOST_DIGITS = 18;
  private static final byte[] NULL = PlainJson.toBytes(Value.none());
  private static final byte[] TRUE = PlainJson.toBytes(BoolValue.TRUE);
  private static final byte[] FALSE = PlainJson.toBytes(BoolValue.FALSE);

  private final byte[] json;
  private int at;

  PlainReader(byte[] json, int from) {
    this.json = json;
    at = from;
  }

  boolean isAtEnd() {
    return at == json.length;
  }

  /** Passes these bytes if they come next. */
  boolean skip(byte[] wanted) {
    if (wanted.length > json.length - at) {
      return false;
    }
    for (int i = 0; i < wanted.length; i++) {
      if (json[at + i] != wanted[i]) {
        return false;
      }
    }
    at += wanted.length;
    return true;
  }

  /** The unread bytes without this ending; null if they have another. */
  byte[] restBefore(byte[] ending) {
    int end = json.length - ending.length;
    return end >= at && Arrays.equals(json, end, json.length, ending, 0, ending.length)
        ? Arrays.copyOfRange(json, at, end) : null;
  }

  private boolean skip(char wanted) {
    boolean isNext = at < json.length && json[at] == wanted;
    at += isNext ? 1 : 0;
    return isNext;
  }

  /** Returns null to give up. The caller must check what follows, which may be the fraction of a number. */
  Value value(int depth) {
    return isAtEnd() || depth > PlainJson.MOST_DEPTH ? null : switch (json[at]) {
      case '"' -> text();
      case '[' -> list(depth);
      case '{' -> dict(depth);
      case 'n' -> skip(NULL) ? Value.none() : null;
      case 't' -> skip(TRUE) ? BoolValue.TRUE : null;
      case 'f' -> skip(FALSE) ? BoolValue.FALSE : null;
      default -> number();
    };
  }

  private Value number() {
    int sign = skip('-') ? -1 : 1;
    int from = at;
    long number = 0;
    while (at < json.length && json[at] >= '0' && json[at] <= '9') {
      number = 10 * number + json[at++] - '0';
    }
    int digits = at - from;
    return digits == 0 || digits > MOST_DIGITS || digits > 1 && json[from] == '0' ? null : IntValue.of(sign * number);
  }

  private StringValue text() {
    if (!skip('"')) {
      return null;
    }
    for (int end = at; end < json.length && json[end] >= ' ' && json[end] != '\\'; end++) { // others are negative
      if (json[end] == '"') {
        String text = new String(json, at, end - at, StandardCharsets.ISO_8859_1);
        at = end + 1;
        return new StringValue(text);
      }
    }
    return null;
  }

  private Value list(int depth) {
    at++;
    List<Value> items = new ArrayList<>(2);
    while (!skip(']')) {
      Value item = items.isEmpty() || skip(',') ? value(depth + 1) : null;
      if (item == null) {
        return null;
      }
      items.add(item);
    }
    return new ListValue(items.isEmpty() ? Collections.emptyList() : items);
  }

  private Value dict(int depth) {
    at++;
    Map<Value, Value> entries = new LinkedHashMap<>(8);
    while (!skip('}')) {
      StringValue key = entries.isEmpty() || skip(',') ? text() : null;
      Value item = key != null && !key.value().startsWith("$") && skip(':') ? value(depth + 1) : null;
      if (item == null) {
        return null;
      }
      entries.put(key, item);
    }
    return new DictValue(entries.isEmpty() ? Collections.emptyMap() : entries);
  }
}
