package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All listeners bind arguments in the same way, and a refusal says where the part is that does not fit. */
class ArgumentPathsTest {
  record Line(String sku, int count) {
  }

  record Renamed(@JsonProperty("all_lines") List<Line> lines) {
  }

  sealed interface Payment {
    record Card(List<Integer> digits) implements Payment {
    }
  }

  public static class Address {
    public int zip;
    public List<Line> parcels;
  }

  @SharedType("shop")
  interface Shop {
    Future<Void> list(List<Line> given);

    Future<Void> array(int[][] given);

    Future<Void> map(Map<Integer, Optional<Line>> given);

    Future<Void> prices(Map<BigDecimal, String> given);

    Future<Void> renamed(Renamed given);

    Future<Void> sealed(Payment given);

    Future<Void> bean(Address given);
  }

  private static Object bind(String operation, String json) {
    return TypeModel.of(Shop.class).operation(operation).bind(Arguments.positional(ValueJson.fromText(json)))[0];
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      list    | [{"sku":"a","count":1},{"sku":"b","count":"2"}] | given[1].count
      list    | [{"sku":null,"count":1}]                        | given[0].sku
      list    | [{"count":1}]                                   | given[0].sku
      array   | [[1],[2,2.5]]                                   | given[1][1]
      map     | {"7":{"sku":"a","count":true}}                  | given['7'].count
      map     | {"07":null}                                     | given['07']
      map     | {"3000000000":null}                             | given['3000000000']
      map     | {"$dict":[["7",null],[7,null]]}                 | given[7]
      map     | {"$dict":[[7,null],["7",null]]}                 | given['7']
      prices  | {"$dict":[[7,"a"],["7","b"]]}                   | given['7']
      renamed | {"all_lines":[{"sku":5,"count":1}]}             | given.all_lines[0].sku
      sealed  | {"type":"card","digits":[1,"2"]}                | given.digits[1]
      bean    | {"zip":"5000"}                                  | given.zip
      bean    | {"parcels":[{"sku":"a","count":1.5}]}           | given.parcels[0].count
      """)
  void aRefusalNamesThePath(String operation, String json, String path) {
    assertThatThrownBy(() -> bind(operation, json)).isInstanceOf(BadArguments.class)
        .hasMessageEndingWith("(at " + path + ")");
  }

  @Test
  void aLongKeyIsShortened() {
    assertThatThrownBy(() -> bind("map", "{\"" + "9".repeat(10_000) + "\":null}")).message().hasSizeLessThan(300);
  }

  @Test
  void aWholeNumberAsAKeyMayBeText() {
    assertThat(bind("map", "{\"-7\":null}")).isEqualTo(Map.of(-7, Optional.empty()));
  }
}
