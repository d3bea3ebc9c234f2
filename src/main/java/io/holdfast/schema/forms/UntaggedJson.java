package io.holdfast.schema.forms;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** JSON without tags, which generated clients can use. {@code docs/reference/http.md} has the forms as a table. */
@ApiStatus.Internal
public final class UntaggedJson {
  private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
  private static final double MOST_EXACT = 0x1p53;

  private UntaggedJson() {
  }

  /**
   * Returns a parser for which a name that begins with {@code $} is no tag.
   *
   * @param depth the number of arrays and objects around the values; their names stay as they are
   */
  public static JsonParser withoutTags(JsonParser in, int depth) {
    return new JsonParserDelegate(in) {
      @Override
      public String currentName() throws IOException {
        String name = super.currentName();
        return name != null && name.startsWith("$") && getParsingContext().getNestingDepth() > depth ? "$" + name
            : name;
      }
    };
  }

  /** Returns the value that the tag would have made. What does not fit stays, so the class alone refuses it. */
  static Value readScalar(Value given, ScalarKind kind) {
    if (kind == ScalarKind.BYTES && given instanceof StringValue text) {
      try {
        return new BytesValue(Base64.getDecoder().decode(text.value()));
      } catch (IllegalArgumentException noBase64) {
        return given;
      }
    } else if (kind == ScalarKind.REAL && given instanceof StringValue text) {
      return NOT_FINITE.contains(text.value()) ? Value.of(Double.parseDouble(text.value())) : given;
    } else if (kind == ScalarKind.REAL && given instanceof IntValue whole) { // Many languages write 5.0 as 5.
      return Value.of((double) whole.value());
    } else if (kind == ScalarKind.WHOLE && given instanceof FloatValue real) { // JSON Schema allows 5.0.
      return real.value() % 1 == 0 && Math.abs(real.value()) < MOST_EXACT ? Value.of((long) real.value()) : given;
    }
    return given;
  }

  /** A key that is not text is written as its JSON. Returns the key itself if it is no JSON. */
  static Value readKey(StringValue key, ExactJson json) {
    try (JsonParser in = withoutTags(ValueJson.FACTORY.createParser(key.value()), 0)) {
      in.nextToken();
      Value read = ValueJson.readArgument(json.noting(in));
      return in.nextToken() == null ? read : key;
    } catch (IOException | MalformedValue noJson) {
      return key;
    }
  }

  static Value writeKey(Value key) {
    Object written = write(key);
    return Value.of(written instanceof String text ? text : Json.encode(written));
  }

  /** Returns the JSON as maps, lists, text, numbers, booleans and null. */
  static Object write(Value value) {
    if (value instanceof DictValue dict) {
      Map<String, Object> all = new LinkedHashMap<>();
      dict.entries().forEach((key, item) -> all.put(ValueParts.text(key), write(item)));
      return all;
    } else if (ValueParts.hasParts(value)) {
      return ValueParts.itemsOf(value).stream().map(UntaggedJson::write).toList();
    } else if (value instanceof FloatValue number && !Double.isFinite(number.value())) {
      return Double.toString(number.value());
    } else if (value instanceof BytesValue bytes) {
      return Base64.getEncoder().encodeToString(bytes.value());
    }
    Object plain = value instanceof DateTimeValue time ? time.text()
        : value instanceof ForeignValue ? value : ValueParts.scalar(value);
    // References and instances of Python's classes have no other form than their tags.
    return plain instanceof Value ? Json.decodeValue(ValueJson.toText(value)) : plain;
  }
}
