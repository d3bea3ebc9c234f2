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
import java.util.List;
import java.util.Random;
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

  /** The expected number is what version 0.6 computes. */
  @Test
  void randomCallsAndKeysHaveTheHashesThatJournalsHaveStored() {
    Fields typed = TypeParser.parse((DictValue) ValueJson.fromText("""
        {"type": "object", "properties": {"to": {"type": "string"}, "cents": {"type": "integer", "default": 100},
          "tags": {"type": "string", "format": "decimal"}}}""")).fields();
    Random random = new Random(1);
    StringBuilder all = new StringBuilder();
    for (int i = 0; i < 2_000; i++) {
      Value[] values = Stream.generate(() -> random.nextInt(9) == 0 ? null : anyValue(random))
          .limit(1 + random.nextInt(4)).toArray(Value[]::new);
      Arguments given = i % 4 == 0 ? Arguments.mixed(new String[] {"tags"}, values) : Arguments.positional(values);
      Stream.of(typed, PARAMETERS, Fields.UNKNOWN).forEach(each -> all.append(CallFingerprint.of("add", given, each)));
      all.append(CallFingerprint.idAtTombstone(anyText(random), "k".repeat(i % 600)));
    }
    assertThat(all.toString().hashCode()).isEqualTo(273_765_001);
  }

  private static Value anyValue(Random random) {
    return switch (random.nextInt(9)) {
      case 0 -> Value.list(anyValue(random), anyValue(random));
      case 1 -> DictValue.of(anyText(random), anyValue(random), "count", random.nextInt(3));
      case 2 -> Value.list();
      case 3 -> Value.none();
      case 4 -> Value.of(random.nextInt(9) / 2.0);
      case 5, 6 -> Value.of(random.nextInt(-8, 8) * 25L);
      default -> Value.of(anyText(random));
    };
  }

  private static String anyText(Random random) {
    return List.of("", "sku", "10.50", "a\"b\\", "é", "\ud800", "😀", "x".repeat(480)).get(random.nextInt(8));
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
