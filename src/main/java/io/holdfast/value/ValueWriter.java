package io.holdfast.value;

import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;

/** Writes a value as JSON tokens. {@code depth} is the number of values around the one being written. */
final class ValueWriter {
  private static final int LAST_OF_ASCII = 127;

  private ValueWriter() {
  }

  static void write(JsonGenerator out, Value value, int depth) throws IOException {
    if (value instanceof StringValue string) {
      if (string.value().length() < FrameTail.SHORTEST || !FrameTail.write(out, value, depth)) {
        text(out, string.value());
      }
    } else if (value instanceof IntValue number) {
      integer(out, number.value());
    } else if (JsonSplicer.write(out, value, depth) || isLong(value, depth) && FrameTail.write(out, value, depth)) {
      return;
    } else if (value instanceof DictValue dict) {
      dict(out, dict.entries(), depth);
    } else if (value instanceof ListValue list) {
      items(out, list.items(), depth);
    } else if (value == NoneValue.NONE) {
      out.writeNull();
    } else if (value instanceof BoolValue bool) {
      out.writeBoolean(bool.value());
    } else if (value instanceof FloatValue number) {
      floating(out, number.value());
    } else {
      tagged(out, value, depth);
    }
  }

  /** Whether these are many bytes, or a long list that is not too deep. */
  private static boolean isLong(Value value, int depth) {
    return value instanceof ListValue list ? list.items().size() >= PackedNumbers.FEWEST && depth < ValueJson.MAX_DEPTH
        : value instanceof BytesValue bytes && bytes.value().length >= FrameTail.SHORTEST;
  }

  private static void integer(JsonGenerator out, long number) throws IOException {
    if (ValueJson.isPlain(number)) {
      out.writeNumber(number);
    } else {
      tagged(out, Tag.INT, Long.toString(number));
    }
  }

  private static void floating(JsonGenerator out, double number) throws IOException {
    if (!Double.isFinite(number)) {
      tagged(out, Tag.FLOAT, FloatText.of(number));
    } else if (out instanceof TokenBuffer) {
      out.writeNumber(number);
    } else {
      out.writeNumber(FloatText.of(number));
    }
  }

  private static void text(JsonGenerator out, String text) throws IOException {
    escapeIfNeeded(out, text);
    out.writeString(text);
    out.setHighestNonEscapedChar(0);
  }

  /** Python's text may contain half a surrogate pair. UTF-8 has no bytes for it, so JSON needs an escape. */
  private static void escapeIfNeeded(JsonGenerator out, String text) {
    if (Surrogates.hasLone(text)) {
      out.setHighestNonEscapedChar(LAST_OF_ASCII);
    }
  }

  private static void items(JsonGenerator out, Collection<Value> items, int depth) throws IOException {
    ValueJson.requireDepth(depth);
    out.writeStartArray();
    for (Value item : items) {
      write(out, item, depth + 1);
    }
    out.writeEndArray();
  }

  static void dict(JsonGenerator out, Map<Value, Value> entries, int depth) throws IOException {
    ValueJson.requireDepth(depth);
    if (!ValueJson.hasTextKeys(entries)) {
      pairs(out, entries, depth);
      return;
    }
    out.writeStartObject();
    for (Map.Entry<Value, Value> entry : entries.entrySet()) {
      String key = Tag.escape(((StringValue) entry.getKey()).value());
      escapeIfNeeded(out, key);
      out.writeFieldName(key);
      out.setHighestNonEscapedChar(0);
      write(out, entry.getValue(), depth + 1);
    }
    out.writeEndObject();
  }

  private static void pairs(JsonGenerator out, Map<Value, Value> entries, int depth) throws IOException {
    out.writeStartObject();
    out.writeArrayFieldStart(Tag.DICT.key);
    for (Map.Entry<Value, Value> entry : entries.entrySet()) {
      out.writeStartArray();
      write(out, entry.getKey(), depth + 1);
      write(out, entry.getValue(), depth + 1);
      out.writeEndArray();
    }
    out.writeEndArray();
    out.writeEndObject();
  }

  private static void tagged(JsonGenerator out, Value value, int depth) throws IOException {
    if (value instanceof BigIntValue big) {
      tagged(out, Tag.INT, ValueJson.digits(big));
    } else if (value instanceof DateTimeValue time) {
      tagged(out, Tag.DATETIME, time.text());
    } else if (value instanceof BytesValue bytes) {
      out.writeStartObject();
      out.writeFieldName(Tag.BYTES.key);
      out.writeBinary(Base64Variants.MIME_NO_LINEFEEDS, bytes.value(), 0, bytes.value().length);
      out.writeEndObject();
    } else if (value instanceof TupleValue tuple) {
      tagged(out, Tag.TUPLE, tuple.items(), depth);
    } else if (value instanceof SetValue set) {
      tagged(out, set.frozen() ? Tag.FROZENSET : Tag.SET, set.members(), depth);
    } else if (value instanceof RefValue ref) {
      startFields(out, Tag.REF, depth);
      field(out, "name", ref.name());
      field(out, "type", ref.type());
      out.writeFieldName("incarnation");
      integer(out, ref.incarnation());
      endFields(out);
    } else if (value instanceof ForeignValue foreign) {
      startFields(out, Tag.FOREIGN, depth);
      field(out, "language", foreign.language());
      field(out, "type", foreign.type());
      out.writeFieldName("parts");
      write(out, foreign.parts(), depth + 1);
      endFields(out);
    } else {
      throw new IllegalArgumentException("no JSON form: " + value);
    }
  }

  private static void tagged(JsonGenerator out, Tag tag, String text) throws IOException {
    out.writeStartObject();
    out.writeStringField(tag.key, text);
    out.writeEndObject();
  }

  private static void tagged(JsonGenerator out, Tag tag, Collection<Value> items, int depth) throws IOException {
    out.writeStartObject();
    out.writeFieldName(tag.key);
    items(out, items, depth);
    out.writeEndObject();
  }

  private static void startFields(JsonGenerator out, Tag tag, int depth) throws IOException {
    ValueJson.requireDepth(depth);
    out.writeStartObject();
    out.writeObjectFieldStart(tag.key);
  }

  private static void field(JsonGenerator out, String name, String text) throws IOException {
    out.writeFieldName(name);
    text(out, text);
  }

  private static void endFields(JsonGenerator out) throws IOException {
    out.writeEndObject();
    out.writeEndObject();
  }
}
