package io.holdfast.wire;

import com.fasterxml.jackson.core.Base64Variant;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Converts between the trees of the event bus and values as their JSON text would, but without making that text. */
@ApiStatus.Internal
public final class BusJson {
  private static final ObjectMapper TREES = new ObjectMapper(ValueJson.FACTORY);

  private BusJson() {
  }

  /** The tokens of {@link JsonObject#encode}. */
  public static JsonParser tokens(JsonObject body) throws IOException {
    TokenBuffer out = new TokenBuffer(null, false);
    write(out, body, 0);
    return out.asParser();
  }

  /** The maps and lists that the value's JSON is decoded to. */
  public static Object tree(Value value) {
    try (TokenBuffer out = new AsDecoded()) {
      ValueJson.write(out, value);
      return TREES.readValue(out.asParser(), Object.class);
    } catch (IOException e) {
      throw new UncheckedIOException("a value cannot be read again", e);
    }
  }

  private static void write(TokenBuffer out, Object node, int depth) throws IOException {
    boolean mayNest = depth < ValueJson.MAX_DEPTH; // Vert.x refuses a tree that contains itself
    switch (node) {
      case null -> out.writeNull();
      case String text -> out.writeString(text);
      case Integer number -> out.writeNumber(number);
      case Long number -> out.writeNumber(number);
      case Double number when Double.isFinite(number) -> out.writeNumber(number);
      case Boolean bool -> out.writeBoolean(bool);
      case JsonObject object -> write(out, object.getMap(), depth);
      case JsonArray array -> write(out, array.getList(), depth);
      case Map<?, ?> map when mayNest && hasTextKeys(map) -> {
        out.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          out.writeFieldName((String) entry.getKey());
          write(out, entry.getValue(), depth + 1);
        }
        out.writeEndObject();
      }
      case List<?> list when mayNest -> {
        out.writeStartArray();
        for (Object item : list) {
          write(out, item, depth + 1);
        }
        out.writeEndArray();
      }
      default -> { // only Vert.x knows its form
        try (JsonParser in = ValueJson.FACTORY.createParser(Json.encode(node))) {
          in.nextToken();
          out.copyCurrentStructure(in);
        }
      }
    }
  }

  private static boolean hasTextKeys(Map<?, ?> map) {
    for (Object key : map.keySet()) {
      if (!(key instanceof String)) {
        return false;
      }
    }
    return true;
  }

  /** A parser of text knows no bytes, and gives each integer the smallest type that holds it. */
  private static final class AsDecoded extends TokenBuffer {
    AsDecoded() {
      super(null, false);
    }

    @Override
    public void writeNumber(long number) throws IOException {
      if (number == (int) number) {
        super.writeNumber((int) number);
      } else {
        super.writeNumber(number);
      }
    }

    @Override
    public void writeBinary(Base64Variant standard, byte[] bytes, int offset, int length) throws IOException {
      writeString(Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, offset, offset + length)));
    }
  }
}
