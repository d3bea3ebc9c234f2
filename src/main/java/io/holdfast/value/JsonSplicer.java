package io.holdfast.value;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.value.RecordItems.Encoded;
import io.holdfast.value.RecordItems.Shared;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the JSON of one state. {@link ValueWriter} writes what is new, and between that this copies the bytes that
 * records and lists have kept from earlier states.
 */
final class JsonSplicer extends OutputStream {
  private static final int ROOM_TO_GROW = 256;

  private final List<Consumer<byte[]>> awaitingResult = new ArrayList<>();
  private byte[] bytes;
  private int length;

  private JsonSplicer(int capacity) {
    bytes = new byte[capacity];
  }

  static byte[] encode(DictValue state, int depth, int capacity) {
    JsonSplicer splicer = new JsonSplicer(capacity);
    try (JsonGenerator out = ValueJson.FACTORY.createGenerator(splicer, JsonEncoding.UTF8)) {
      ValueWriter.dict(out, state.entries(), depth);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    byte[] json = splicer.length == splicer.bytes.length ? splicer.bytes : Arrays.copyOf(splicer.bytes, splicer.length);
    splicer.awaitingResult.forEach(list -> list.accept(json));
    return json;
  }

  /** Returns false, and writes nothing, unless the value is of a kind that keeps its JSON. */
  static boolean write(JsonGenerator out, Value value, int depth) throws IOException {
    if (value instanceof DictValue dict && dict.entries() instanceof RecordEntries entries && entries.hasRecord()
        && out.getOutputTarget() instanceof JsonSplicer splicer) {
      entries.encoded = splicer.writeRecord(out, dict, depth);
      return true;
    } else if (value instanceof ListValue list && list.items() instanceof RecordItems items
        && out.getOutputTarget() instanceof JsonSplicer splicer) {
      splicer.writeList(out, items, depth);
      return true;
    }
    return false;
  }

  @Override
  public void write(int octet) {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public void write(byte[] source, int offset, int count) {
    if (count > bytes.length - length) {
      bytes = Arrays.copyOf(bytes, Math.addExact(length, count + Math.max(ROOM_TO_GROW, length / 4)));
    }
    System.arraycopy(source, offset, bytes, length, count);
    length += count;
  }

  private StateJson writeRecord(JsonGenerator out, DictValue dict, int depth) throws IOException {
    StateJson kept = StateJson.keptBy(dict, depth);
    if (kept != null) {
      splice(out, kept.bytes, 0, kept.bytes.length);
      return kept;
    }
    int before = position(out);
    ValueWriter.dict(out, dict.entries(), depth);
    out.flush();
    int brace = bytes[before] == '{' ? before : before + 1; // behind a comma or a colon
    return new StateJson(dict, Arrays.copyOfRange(bytes, brace, length), depth);
  }

  private void writeList(JsonGenerator out, RecordItems items, int depth) throws IOException {
    ValueJson.requireDepth(depth);
    out.writeStartArray();
    int size = items.size();
    Encoded list = new Encoded(null, position(out) - 1, new int[size + 1], new long[size + 1], depth);
    Shared shared = items.shared;
    if (shared == null || depth > shared.list().depth()) {
      shared = new Shared(list, 0, 0);
    }
    copyItems(out, shared.list(), 0, list, 0, shared.head());
    for (int i = shared.head(); i < size - shared.tail(); i++) {
      ValueWriter.write(out, items.get(i), depth + 1);
      list.ends()[i + 1] = position(out) - list.bracket();
      list.weights()[i + 1] = list.weights()[i] + Weight.of(items.get(i), Long.MAX_VALUE);
    }
    copyItems(out, shared.list(), shared.list().size() - shared.tail(), list, size - shared.tail(), shared.tail());
    out.writeEndArray();
    // A list that has not changed also moves to the new bytes, so that it does not keep the old ones in the heap.
    awaitingResult.add(json ->
        items.shared = new Shared(new Encoded(json, list.bracket(), list.ends(), list.weights(), depth), size, 0));
  }

  private void copyItems(JsonGenerator out, Encoded source, int from, Encoded target, int to, int count)
      throws IOException {
    if (count == 0) {
      return;
    }
    int[] ends = source.ends();
    splice(out, source.state(), source.bracket() + ends[from] + 1, ends[from + count] - ends[from] - 1);
    int shift = target.ends()[to] - ends[from];
    long moreWeight = target.weights()[to] - source.weights()[from];
    for (int i = 1; i <= count; i++) {
      target.ends()[to + i] = ends[from + i] + shift;
      target.weights()[to + i] = source.weights()[from + i] + moreWeight;
    }
  }

  private void splice(JsonGenerator out, byte[] json, int offset, int count) throws IOException {
    out.writeRawValue(""); // only the comma or the colon before it
    out.flush();
    write(json, offset, count);
  }

  private int position(JsonGenerator out) {
    return length + out.getOutputBuffered();
  }
}
