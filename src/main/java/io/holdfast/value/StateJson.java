package io.holdfast.value;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The JSON and the {@link Weight} of a state, or of an immutable record in it. Its {@link RecordEntries} keep them, so
 * a state is encoded once, and the next state only where it is new. The bytes are those of {@link ValueJson}.
 */
@ApiStatus.Internal
public final class StateJson {
  private static final int ROOM_TO_GROW = 128;

  private final byte[] bytes;
  private final int depth; // with so many values around it, it is known to stay within the limit on nesting
  final long weight;

  private StateJson(DictValue dict, byte[] bytes, int depth) {
    this.bytes = bytes;
    this.depth = depth;
    weight = Weight.of(dict, Long.MAX_VALUE);
  }

  /**
   * Returns the JSON of a state. Do not change the array.
   *
   * @param depth the number of values that will be around it
   * @param earlier a state that has not changed since it was encoded here, and may be the same; null for none
   * @throws MalformedValue as {@link ValueJson#toBytes}
   */
  public static byte[] encode(DictValue state, int depth, DictValue earlier) {
    StateJson before = earlier == null ? null : keptBy(earlier, depth);
    StateJson json = before != null && isSurelySame(state, earlier) ? before
        : new StateJson(state, write(state, depth, before == null ? 0 : before.bytes.length), depth);
    if (state.entries() instanceof RecordEntries entries) {
      entries.encoded = json;
    }
    return json.bytes;
  }

  /** Returns the JSON of a dict with so many values around it, or null if it keeps none. Do not change the array. */
  public static byte[] kept(DictValue dict, int depth) {
    StateJson json = keptBy(dict, depth);
    return json == null ? null : json.bytes;
  }

  static StateJson keptBy(DictValue dict, int depth) {
    StateJson json = dict.entries() instanceof RecordEntries entries ? entries.encoded : null;
    return json != null && depth <= json.depth ? json : null;
  }

  private static byte[] write(DictValue state, int depth, int expectedBytes) {
    Splicer splicer = new Splicer(expectedBytes + ROOM_TO_GROW);
    try (JsonGenerator out = ValueJson.FACTORY.createGenerator(splicer, JsonEncoding.UTF8)) {
      ValueWriter.dict(out, state.entries(), depth);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return Arrays.copyOf(splicer.bytes, splicer.length);
  }

  /** Returns true only if the two have the same JSON. Unlike {@code equals}, it sees order, and tells 1 from 1.0. */
  private static boolean isSurelySame(Value one, Value other) {
    if (one == other) {
      return true;
    } else if (one.getClass() != other.getClass()) {
      return false;
    } else if (one instanceof DictValue dict) {
      return areSurelySame(dict.entries(), ((DictValue) other).entries());
    } else if (one instanceof ListValue list) {
      return areSurelySame(list.items(), ((ListValue) other).items());
    } else if (one instanceof FloatValue number) {
      return Double.compare(number.value(), ((FloatValue) other).value()) == 0;
    }
    return (one instanceof StringValue || one instanceof IntValue) && one.equals(other);
  }

  private static boolean areSurelySame(Map<Value, Value> one, Map<Value, Value> other) {
    if (one.size() != other.size()) {
      return false;
    }
    Iterator<Map.Entry<Value, Value>> others = other.entrySet().iterator();
    for (Map.Entry<Value, Value> entry : one.entrySet()) {
      Map.Entry<Value, Value> its = others.next();
      if (!isSurelySame(entry.getKey(), its.getKey()) || !isSurelySame(entry.getValue(), its.getValue())) {
        return false;
      }
    }
    return true;
  }

  private static boolean areSurelySame(List<Value> one, List<Value> other) {
    if (one.size() != other.size()) {
      return false;
    }
    Iterator<Value> others = other.iterator();
    for (Value item : one) {
      if (!isSurelySame(item, others.next())) {
        return false;
      }
    }
    return true;
  }

  /** Takes what a generator writes, and between that the bytes that records have kept. */
  static final class Splicer extends OutputStream {
    private byte[] bytes;
    private int length;

    private Splicer(int capacity) {
      bytes = new byte[capacity];
    }

    /** Writes a dict that remembers its record. The generator writes to this stream. */
    void writeRecord(JsonGenerator out, DictValue dict, int depth) throws IOException {
      StateJson kept = keptBy(dict, depth);
      if (kept != null) {
        out.writeRawValue(""); // only the comma or colon before it
        out.flush();
        write(kept.bytes, 0, kept.bytes.length);
        return;
      }
      int before = length + out.getOutputBuffered();
      ValueWriter.dict(out, dict.entries(), depth);
      out.flush();
      int brace = bytes[before] == '{' ? before : before + 1;
      ((RecordEntries) dict.entries()).encoded = new StateJson(dict, Arrays.copyOfRange(bytes, brace, length), depth);
    }

    @Override
    public void write(int octet) {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int count) {
      if (count > bytes.length - length) {
        bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, Math.addExact(length, count)));
      }
      System.arraycopy(source, offset, bytes, length, count);
      length += count;
    }
  }
}
