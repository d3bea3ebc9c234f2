package io.holdfast.value;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Remembers how the floats of JSON were written, so that a decimal can be made of their digits. For one thread. */
@ApiStatus.Internal
public final class ExactJson {
  private final Map<Value, String> digits = new IdentityHashMap<>();

  /** A parser whose floats {@link ValueReader} reports. */
  final class NotingParser extends JsonParserDelegate {
    private NotingParser(JsonParser in) {
      super(in);
    }

    Value noted(FloatValue read) throws IOException {
      digits.put(read, getText());
      return read;
    }
  }

  /** Returns a parser to use in place of this one. */
  public JsonParser noting(JsonParser in) {
    return new NotingParser(in);
  }

  /** Reads what {@link HandwrittenJson} accepts. Throws a {@link MalformedValue} that says what to change. */
  public Value read(String json) {
    try {
      ValueJson.fromText(json);
    } catch (MalformedValue notStrict) {
      try {
        HandwrittenJson.read(json);
      } catch (BadJson e) {
        throw new MalformedValue("no JSON: " + e.getMessage());
      }
    }
    try (JsonParser in = ValueJson.FACTORY.createParser(json)) {
      in.enable(JsonReadFeature.ALLOW_JAVA_COMMENTS.mappedFeature());
      in.enable(JsonReadFeature.ALLOW_YAML_COMMENTS.mappedFeature());
      in.enable(JsonReadFeature.ALLOW_TRAILING_COMMA.mappedFeature());
      in.nextToken();
      return ValueJson.read(noting(in));
    } catch (IOException e) {
      throw ValueJson.malformed(e);
    }
  }

  /** Returns null unless this very object is a float that was read here. */
  public String digitsOf(Value value) {
    return digits.get(value);
  }
}
