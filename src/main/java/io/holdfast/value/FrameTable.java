package io.holdfast.value;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * A long list of records in a frame with a {@link FrameTail}: {@code {"$table": [keys, column, …]}}. Each key is
 * written once, and a column of numbers goes into the tail.
 */
final class FrameTable {
  static final String KEY = "$table";
  /** A record of Java has no more components. */
  private static final int MOST_COLUMNS = 255;

  private FrameTable() {
  }

  /** Returns false, and writes nothing, unless all items are records with the very same names. */
  static boolean write(JsonGenerator out, FrameTail.Sink sink, List<Value> rows, int depth) throws IOException {
    Value[] names = recordIn(rows.getFirst()) instanceof RecordEntries first ? first.names : new Value[0];
    if (!areKeys(names) || isInForeignValue(out)) {
      return false;
    }
    Value[][] columns = new Value[names.length][rows.size()];
    int index = 0;
    for (Value row : rows) {
      if (!(recordIn(row) instanceof RecordEntries record) || record.names != names) {
        return false;
      }
      for (int column = 0; column < names.length; column++) {
        columns[column][index] = record.parts[column];
      }
      index++;
    }
    if (!sink.takesTable(spared(names, rows.size()))) {
      return false;
    }
    out.writeStartObject();
    out.writeArrayFieldStart(KEY);
    ValueWriter.write(out, new ListValue(Arrays.asList(names)), depth + 1);
    for (Value[] column : columns) {
      ValueWriter.write(out, new ListValue(Arrays.asList(column)), depth + 1);
    }
    out.writeEndArray();
    out.writeEndObject();
    return true;
  }

  private static RecordEntries recordIn(Value row) {
    return row instanceof DictValue dict && dict.entries() instanceof RecordEntries record ? record : null;
  }

  /** A client keeps such a value as it came, and may send it to a host that reads only JSON. */
  private static boolean isInForeignValue(JsonGenerator out) {
    JsonStreamContext around = out.getOutputContext();
    while (around != null && !Tag.FOREIGN.key.equals(around.getCurrentName())) {
      around = around.getParent();
    }
    return around != null;
  }

  private static boolean areKeys(Value[] names) {
    return names.length > 0 && names.length <= MOST_COLUMNS
        && Arrays.stream(names).allMatch(StringValue.class::isInstance)
        && Set.copyOf(Arrays.asList(names)).size() == names.length;
  }

  /** The characters of the keys, if each row had its own. */
  private static long spared(Value[] names, int rows) {
    return rows * Arrays.stream(names).mapToLong(name -> ((StringValue) name).value().length()).sum();
  }

  /** Finds the parser on {@link #KEY}, and leaves it on the end of that object. */
  static Value read(JsonParser in, int depth) throws IOException {
    ValueJson.requireDepth(depth);
    require(in.nextToken() == JsonToken.START_ARRAY);
    List<Value> keys = nextList(in, depth);
    require(keys.size() <= MOST_COLUMNS);
    Value[] names = keys.toArray(Value[]::new);
    require(areKeys(names));
    List<List<Value>> columns = new ArrayList<>(names.length);
    for (int column = 0; column < names.length; column++) {
      columns.add(nextList(in, depth));
      require(columns.getLast().size() == columns.getFirst().size());
    }
    require(in.nextToken() == JsonToken.END_ARRAY && in.nextToken() == JsonToken.END_OBJECT);
    Value[] rows = new Value[columns.getFirst().size()];
    FrameTail.countSpared(in, spared(names, rows.length));
    for (int index = 0; index < rows.length; index++) {
      Value[] parts = new Value[names.length];
      for (int column = 0; column < names.length; column++) {
        parts[column] = columns.get(column).get(index);
      }
      rows[index] = RecordEntries.dict(names, parts);
    }
    return new ListValue(Arrays.asList(rows));
  }

  private static List<Value> nextList(JsonParser in, int depth) throws IOException {
    Value list = in.nextToken() == JsonToken.END_ARRAY ? null : ValueReader.read(in, depth + 1);
    require(list instanceof ListValue);
    return ((ListValue) list).items();
  }

  private static void require(boolean isRight) {
    if (!isRight) {
      throw new MalformedValue(KEY + " stands alone, and takes a list of 1 to " + MOST_COLUMNS + " distinct texts, "
          + "and then for each of them a list. These have the same length");
    }
  }
}
