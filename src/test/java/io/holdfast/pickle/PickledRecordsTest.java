package io.holdfast.pickle;

import static io.holdfast.pickle.PickleGoldenTest.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.value.DictValue;
import io.holdfast.value.UntypedState;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Small dicts with text keys share their names, in the heap and in pickles. */
class PickledRecordsTest {
  static byte[] write(Value value) {
    return PickleWriter.pickle(value, ProxyTable.NONE, PickleLimits.DEFAULT);
  }

  @Test
  void lastValueOfARepeatedKeyCountsAtThePlaceOfTheFirst() {
    byte[] pickle = Assembly.pickle("}(", 0x8c, 1, "aK", 1, 0x8c, 1, "bK", 2, 0x8c, 1, "aK", 3, "u");
    assertThat(ValueJson.toText(read(pickle))).isEqualTo("{\"a\":3,\"b\":2}");
  }

  @Test
  void recordsWithTheSameNamesInAnotherOrderOrNumberKeepTheirOwn() {
    byte[] pickle = Assembly.pickle("](}(", 0x8c, 1, "a", 0x94, "K", 1, 0x8c, 1, "b", 0x94, "K", 2, "u",
        "}(h", 1, "K", 3, "h", 0, "K", 4, "u", "}(h", 1, "K", 5, "u", "}(h", 1, "}(h", 0, "K", 6, "uu", "e");
    assertThat(ValueJson.toText(read(pickle)))
        .isEqualTo("[{\"a\":1,\"b\":2},{\"b\":3,\"a\":4},{\"b\":5},{\"b\":{\"a\":6}}]");
  }

  @Test
  void pickleOfAStateHasEachNameOnceAlsoAfterARecordWasReplaced() {
    DictValue first = UntypedState.after(null, cart(0));
    DictValue second = UntypedState.after(first, cart(7));
    byte[] pickle = write(second);
    assertThat(new String(pickle, StandardCharsets.ISO_8859_1)).containsOnlyOnce("quantity");
    assertThat(read(pickle)).isEqualTo(cart(7));
  }

  /** As Python pickles it: the name is written for the first of 50 records, and the others refer to it. */
  private static DictValue cart(int quantityOfLast) {
    Assembly lines = new Assembly().add("}", 0x8c, 8, "quantity", 0x94, "K", 0, "s");
    IntStream.range(1, 50).forEach(at -> lines.add("}h", 0, "K", at == 49 ? quantityOfLast : at, "s"));
    return DictValue.of("lines", read(Assembly.pickle("](", lines.bytes(), "e")));
  }
}
