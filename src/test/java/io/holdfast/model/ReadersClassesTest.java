package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.binding.schemas.ReadersClasses;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.ValueJson;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which version a program means, if its classes do not say so. */
class ReadersClassesTest {
  @SharedType("meter")
  interface Meter {
    record State(int battery) { }
  }

  record Part(int battery) { }

  private static ClassSchema schema(int version, String fields, String claims) {
    String properties = fields.replaceAll("(\\w+):(\\w+)", "\"$1\": {\"type\": \"$2\"}");
    return ClassSchema.parse(ValueJson.fromText("""
        {"version": %d, "operations": {}, "x-claims": {%s},
         "state": {"type": "object", "title": "State", "properties": {%s}, "additionalProperties": false}}"""
        .formatted(version, claims, properties)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      battery:integer             | false | [1, 2] | [1, 2]
      battery:integer             | true  | [1]    | [1]
      tenths:integer              | false | [1]    | [1]
      battery:string              | false | [1]    | [1]
      battery:integer,city:string | false | [1]    | [1, 2]
      """)
  void theFieldsAndTheMarkOfTheSecondVersionTell(String fields, boolean isMarked, String ofState, String ofPart) {
    ClassSchema second = schema(2, fields, isMarked ? "\"" + Meter.class.getName() + "\": 2" : "");
    TypedReads host = new TypedReads(second, List.of(schema(1, "battery:integer", ""), second));
    assertThat(new ReadersClasses("meter", Meter.class, Meter.State.class, null).versions(host)).hasToString(ofState);
    assertThat(new ReadersClasses("meter", Meter.class, Part.class, null).versions(host)).hasToString(ofPart);
  }
}
