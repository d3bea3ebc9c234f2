package io.holdfast.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonParser;
import io.holdfast.kit.Seeds;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BusJsonTest {
  private static final List<Object> LEAVES = Arrays.asList(null, true, "", "é\"\0💡", "half \ud83d", 7, 7L, -1L << 31,
      1L << 31, 1L << 53, Long.MIN_VALUE, (short) 3, 0.1f, 1.0, -0.0, 1e22, 5e-324, Double.NaN,
      Double.NEGATIVE_INFINITY, new BigDecimal("2"), new BigDecimal("0.10"), BigInteger.TEN.pow(30),
      new byte[] {-1, -2}, Buffer.buffer("bytes"), Instant.EPOCH, DayOfWeek.MONDAY, Set.of(1), Map.of(1, "one"),
      Map.of("$bytes", "/+8A".repeat(40)), Map.of("$float", "nan"), Map.of("$$own", 1),
      Map.of("$dict", List.of(List.of(1, 2))));

  private final Random random = Seeds.random(1);

  private Object any(int depth) {
    return switch (depth == 0 ? 0 : random.nextInt(7)) {
      case 0, 1 -> LEAVES.get(random.nextInt(LEAVES.size()));
      case 2 -> random.nextGaussian() * Math.pow(10, random.nextInt(-20, 20));
      case 3 -> new JsonArray(Arrays.asList(any(depth - 1), any(depth - 1)));
      case 4 -> Arrays.asList(any(depth - 1), any(depth - 1));
      case 5 -> JsonObject.of("$tuple", Arrays.asList(any(depth - 1), 1));
      default -> new JsonObject().put("b", any(depth - 1)).put("a", any(depth - 1));
    };
  }

  private static Value read(JsonObject body) throws IOException {
    try (JsonParser in = BusJson.tokens(body)) {
      in.nextToken();
      return ValueJson.read(in);
    }
  }

  @Test
  void bothDirectionsAgreeWithTheText() throws IOException {
    for (int round = 0; round < 2_000; round++) {
      JsonObject body = new JsonObject().put("args", any(4));
      Value value = ValueJson.fromText(body.encode());
      String text = ValueJson.toText(value);
      assertThat(ValueJson.toText(read(body))).isEqualTo(text);
      assertThat(BusJson.tree(value)).isEqualTo(((JsonObject) Json.decodeValue(text)).getMap());
    }
  }

  @Test
  void aTreeThatContainsItselfIsRefused() {
    JsonObject body = new JsonObject();
    body.put("args", body.getMap());
    assertThatThrownBy(() -> read(body)).isInstanceOf(EncodeException.class);
  }
}
