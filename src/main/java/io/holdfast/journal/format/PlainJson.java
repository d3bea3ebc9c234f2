package io.holdfast.journal.format;

import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StateJson;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.JsonScanner;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.jetbrains.annotations.ApiStatus;

/**
 * Writes the same bytes as {@link ValueJson}, but only for the values that most facts consist of: whole numbers, ASCII
 * text without escapes, and lists and dicts of these. For a small record, a JSON generator would take more time than
 * everything else. A state that has its {@link StateJson} is copied, whatever it contains.
 */
@ApiStatus.Internal
public final class PlainJson {
  static final int MOST_DEPTH = 8;
  /** For longer JSON, the start of a parser does not matter, and a scanner that gives up late would. */
  static final int LONGEST_SCANNED = 1_024;
  private static final long GREATEST = (1L << 53) - 1; // greater numbers are written as {"$int": …}

  private PlainJson() {
  }

  /** As {@link ValueJson#toBytes}, for any value. */
  public static byte[] toBytes(Value value) {
    RecordOutput out = RecordOutput.borrow();
    if (write(out, value)) {
      return out.giveBack();
    }
    out.discard();
    return ValueJson.toBytes(value);
  }

  /** As {@link ValueJson#fromBytes}, for any JSON from there to the end of the array. */
  public static Value fromBytes(byte[] json, int from) {
    return fromBytes(json, from, json.length - from);
  }

  static Value fromBytes(byte[] json, int from, int length) {
    JsonScanner in = new JsonScanner(json, from, length);
    Value value = length > LONGEST_SCANNED ? null : in.value(MOST_DEPTH);
    return value != null && in.isAtEnd() ? value : ValueJson.fromBytes(json, from, length);
  }

  /** @return false if the value contains anything else; then discard what was written */
  static boolean write(RecordOutput out, Value value) {
    return write(out, value, 0);
  }

  /** Whether objects of this declared type can be written without a conversion to values. */
  static boolean takes(Type type) {
    return type instanceof ParameterizedType generic
        ? generic.getRawType() == List.class && takes(generic.getActualTypeArguments()[0])
        : type == String.class || type instanceof Class<?> raw && Value.class.isAssignableFrom(raw);
  }

  /**
   * @param value of a type that this class {@link #takes}
   * @param depth the number of lists and dicts around the value
   */
  static boolean write(RecordOutput out, Object value, int depth) {
    if (value instanceof StringValue text) {
      return text(out, text.value());
    } else if (value instanceof IntValue number) {
      return number(out, number.value());
    } else if (value instanceof DictValue dict) {
      byte[] kept = StateJson.kept(dict, depth);
      if (kept != null) {
        out.raw(kept, 0, kept.length);
        return true;
      }
      return depth < MOST_DEPTH && dict(out, dict, depth);
    } else if (value instanceof ListValue list) {
      return depth < MOST_DEPTH && list(out, list.items(), depth);
    } else if (value == NoneValue.NONE) {
      return out.ascii("null");
    } else if (value instanceof BoolValue bool) {
      return out.ascii(bool.value() ? "true" : "false");
    } else if (value instanceof String text) {
      return text(out, text);
    }
    return value instanceof List<?> items && depth < MOST_DEPTH && list(out, items, depth);
  }

  /** Returns false, and writes nothing, if the number needs a tag. */
  public static boolean number(RecordOutput out, long number) {
    if (number < -GREATEST || number > GREATEST) {
      return false;
    }
    out.digits(number);
    return true;
  }

  private static boolean text(RecordOutput out, String text) {
    out.octet('"');
    boolean plain = out.ascii(text);
    out.octet('"');
    return plain;
  }

  private static boolean list(RecordOutput out, List<?> list, int depth) {
    List<?> items = list instanceof RandomAccess ? list : Arrays.asList(list.toArray());
    out.octet('[');
    for (int i = 0, count = items.size(); i < count; i++) {
      if (!write(i == 0 ? out : out.octet(','), items.get(i), depth + 1)) {
        return false;
      }
    }
    out.octet(']');
    return true;
  }

  private static boolean dict(RecordOutput out, DictValue dict, int depth) {
    out.octet('{');
    Iterator<Map.Entry<Value, Value>> entries = dict.entries().entrySet().iterator();
    while (entries.hasNext()) {
      Map.Entry<Value, Value> entry = entries.next();
      if (!(entry.getKey() instanceof StringValue key) || key.value().startsWith("$") || !text(out, key.value())) {
        return false;
      }
      out.octet(':');
      if (!write(out, entry.getValue(), depth + 1)) {
        return false;
      }
      if (entries.hasNext()) {
        out.octet(',');
      }
    }
    out.octet('}');
    return true;
  }
}
