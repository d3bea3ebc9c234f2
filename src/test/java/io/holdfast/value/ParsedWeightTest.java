package io.holdfast.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.JavaValues;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ParsedWeightTest {
  static Stream<Value> parts() {
    return Stream.of(1, -1.5e300, true, "", "a,b:[c]{d}", "US$", "$set", "a \"quote\"", "größer", Long.MAX_VALUE,
        BigInteger.TEN.pow(40), Double.NaN, new byte[9], List.of(), Map.of(), List.of(List.of(), 1, "two"),
        Map.of("a", Map.of("b", List.of(1))), Map.of("$a", 1), Map.of(1, 2), Set.of(1, 2))
        .map(JavaValues::toValue);
  }

  @ParameterizedTest
  @MethodSource("parts")
  void anEncodedDictWeighsAsMuchAsItsParsedCopy(Value part) {
    byte[] json = ValueJson.toBytes(DictValue.of("part", part, "none", Value.none()));
    DictValue encoded = EncodedEntries.withParsedWeight(EncodedEntries.dict(json, 0));
    assertThat(Weight.of(encoded, Long.MAX_VALUE)).isEqualTo(Weight.of(ValueJson.fromBytes(json), Long.MAX_VALUE));
  }
}
