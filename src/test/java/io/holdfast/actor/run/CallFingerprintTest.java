package io.holdfast.actor.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Arguments;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.schema.Fields;
import io.holdfast.schema.TypeParser;
import io.holdfast.value.DictValue;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallFingerprintTest {
  private static final Fields PARAMETERS = TypeParser.parse((DictValue) ValueJson.fromText("""
      {"type": "object", "properties": {
        "item": {"type": "object", "properties": {"sku": {"type": "string"}, "count": {"default": 1}}},
        "tags": {"type": "array", "uniqueItems": true, "items": {}, "default": []}}}""")).fields();

  private static String of(String arguments) {
    return CallFingerprint.of("add", Arguments.of(ValueJson.fromText(arguments)), PARAMETERS);
  }

  @Test
  void theSpellingsOfOneCallHaveOneFingerprintWhichNeverChanges() {
    assertThat(Stream.of("[{\"sku\": \"tea\"}, [\"a\", 2]]",
        "[{\"count\": 1.0, \"sku\": \"tea\"}, {\"$set\": [2.0, \"a\"]}]",
        "{\"tags\": {\"$tuple\": [2, \"a\"]}, \"item\": {\"sku\": \"tea\"}}").map(CallFingerprintTest::of))
        .allMatch(fingerprint -> fingerprint.startsWith("SPSlFG6btmBF"));
  }

  @Test
  void aCallThatIsSentAgainAsItWasMatchesAfterADeployment() {
    String sent = "[{\"sku\": \"tea\"}, []]";
    String before = CallFingerprint.of("add", Arguments.of(ValueJson.fromText(sent)), Fields.UNKNOWN);
    assertThat(CallFingerprint.match(before, of(sent))).isTrue();
    assertThat(CallFingerprint.match(before, of("[{\"sku\": \"tea\"}, [1]]"))).isFalse();
  }

  @Test
  void aDecimalMatchesItsText() {
    Fields price = TypeParser.parse((DictValue) ValueJson.fromText("""
        {"type": "object", "properties": {"price": {"type": "string", "format": "decimal"}}}""")).fields();
    Function<Value, String> paying = value -> CallFingerprint.of("pay", Arguments.positional(value), price);
    String first = paying.apply(PythonLiteral.of(new BigDecimal("10.50")));
    assertThat(Stream.of(Value.of("10.50"), Value.of("10.5"), Value.of(10.5), Value.of("10.51"), Value.of("NaN"),
        Value.none(), Value.list()).map(other -> CallFingerprint.match(first, paying.apply(other))))
        .containsExactly(true, true, true, false, false, false, false);
  }

  @Test
  void otherCallsHaveOthers() {
    assertThat(Stream.of("[]", "[null]", "[1]", "[true]", "[\"1\"]", "[1.5]", "[[1, 2]]", "[[2, 1]]", "[[12]]",
        "[[[1], 2]]", "[[\"a\", \"b\"]]", "[[\"a\\\"\\\"b\"]]", "[{}]", "[{\"count\": 2}]", "[{\"other\": 1}]",
        "{\"tags\": [1]}", "[1, [], 1]").map(arguments -> of(arguments).substring(0, 12))).doesNotHaveDuplicates();
    assertThat(Stream.of("\ud800", "\ud801", "?").map(key -> CallFingerprint.idOf("", new IdempotencyKey(key))))
        .doesNotHaveDuplicates();
  }
}
