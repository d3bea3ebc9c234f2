package io.holdfast.actor.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.schema.Type;
import io.holdfast.schema.TypeParser;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatePathTest {
  private static final Type STATE = TypeParser.parse(dict("""
      {"type": "object", "required": [], "properties": {
        "lines": {"type": "object", "additionalProperties": {"type": "integer"}, "default": {"tea": 2}},
        "customer": {"type": "object", "required": [], "properties": {
          "vip": {"type": "boolean", "default": false, "x-formerly": ["gold"]},
          "visits": {"type": "integer", "default": 0}}}}}
      """));

  private static DictValue dict(String json) {
    return (DictValue) ValueJson.fromText(json);
  }

  @Test
  void aNewKeyInAModelIsText() {
    Type model = TypeParser.parse(DictValue.of("$ref", "#/$defs/M", "$defs", dict("""
        {"M": {"x-model": true, "properties": {"m": {"type": "object", "propertyNames": {"type": "integer"}}}}}""")));
    assertThat(StatePath.of(Value.of("m.08")).with(dict("{\"m\": {}}"), Value.of(1), model))
        .isEqualTo(dict("{\"m\": {\"8\": 1}}"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      customer.visits | {"customer": {"vip": true, "visits": 1}}
      lines.milk      | {"customer": {"vip": true}, "lines": {"tea": 2, "milk": 1}}
      """)
  void anAddedPartLeavesTheOtherFieldsUnset(String text, String wanted) {
    StatePath path = StatePath.of(Value.of(text));
    DictValue state = path.prepared(dict("{\"customer\": {\"gold\": true}}"), STATE, List::of);
    assertThat(path.with(state, Value.of(1), STATE)).isEqualTo(dict(wanted));
  }
}
