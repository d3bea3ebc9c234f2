package io.holdfast.bench.matrix;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.bench.matrix.Subjects.Order;
import io.holdfast.bench.matrix.Subjects.Row;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The small or the large input, as matrix.py has drawn it. The steps of a cell go round each of the lists. */
record Input(String kind, List<Object> values, List<String> keys, List<String> locks, List<List<Row>> pages) {
  /** Unlike that of Vert.x, it has the standard alphabet of base64. */
  static final ObjectMapper MAPPER = new ObjectMapper();

  /** By their sizes. */
  static Map<String, Input> read(String file) throws IOException {
    JsonObject all = new JsonObject(Files.readString(Path.of(file)));
    return Map.of("small", of(all.getJsonObject("small")), "large", of(all.getJsonObject("large")));
  }

  private static Input of(JsonObject json) {
    Input read = MAPPER.convertValue(json.getMap(), Input.class);
    return new Input(read.kind, read.values.stream().<Object>map(value -> MAPPER.convertValue(value, read.type()))
        .toList(), read.keys, read.locks, read.pages);
  }

  static <T> T at(List<T> items, int step) {
    return items.get(step % items.size());
  }

  /** With records as {@code JsonObject}s. */
  static Object json(Object value) {
    return switch (value) {
      case Record record -> JsonObject.mapFrom(record);
      case List<?> items -> new JsonArray(items.stream().map(Input::json).toList());
      case null, default -> value;
    };
  }

  /** The reverse of {@link #json}, for an order or a page. */
  static Object typed(Object json) {
    return switch (json) {
      case JsonObject order -> order.mapTo(Order.class);
      case JsonArray page -> page.stream().map(row -> ((JsonObject) row).mapTo(Row.class)).toList();
      default -> json;
    };
  }

  Class<?> type() {
    return kind.equals("text") ? String.class : Order.class;
  }

  String key(int step) {
    return at(keys, step);
  }

  String lock(int step) {
    return at(locks, step);
  }

  String customer(int step) {
    return at(pages, step).getFirst().customer();
  }

  int pageSize() {
    return pages.getFirst().size();
  }
}
