package io.holdfast.pickle;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.LongTest;
import io.holdfast.value.Iteration;
import io.holdfast.value.Value;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A few bytes that stand for endless items, for huge ones, or for endless work, are refused before they cost much. */
@LongTest
class IteratorBombsTest {
  private static final byte[] ENDLESS = call("itertools.count", "K\0");
  private static final byte[] MANY = call("builtins.range", "K\0J", Assembly.int32(900_000), "K\1");

  /** The instructions for {@code function(*arguments)}. */
  private static byte[] call(String function, Object... arguments) {
    return new Assembly().add("c", function.replace('.', '\n'), "\n(").add(arguments).add("tR").bytes();
  }

  private static void refuses(Object... instructions) {
    byte[] pickle = Assembly.pickle(instructions);
    Value value = Pickled.read(pickle, 0, pickle.length, ProxyTable.NONE, PickleLimits.DEFAULT).value();
    assertTimeoutPreemptively(Duration.ofSeconds(60), () ->
        assertThatThrownBy(() -> Iteration.of(value, Iteration.LONGEST_KEPT)).isInstanceOf(TooLarge.class));
  }

  @Test
  void endlessIteratorsAreRefused() {
    refuses(ENDLESS);
    refuses(call("itertools.repeat", "K\1"));
    refuses(call("itertools.repeat", "K\1J", Assembly.int32(Integer.MAX_VALUE)));
    refuses(call("builtins.zip", ENDLESS, ENDLESS));
  }

  @Test
  void workWithoutItemsHasAnEnd() {
    refuses(call("builtins.filter", "cbuiltins\nbool\n", call("itertools.repeat", "K\0")));
    refuses(call("itertools.islice", ENDLESS, "J", Assembly.int32(Integer.MAX_VALUE), "NK\1"));
  }

  @Test
  void whatIsRepeatedIsWeighed() {
    refuses(call("itertools.repeat", "X", Assembly.int32(1 << 20), new byte[1 << 20], "J", Assembly.int32(100_000)));
    refuses(call("builtins.map", "cbuiltins\ntuple\n", call("itertools.repeat", MANY)));
  }

  @Test
  void rowsWithoutItemsAreCounted() {
    // numpy.zeros((2^30, 0)): no bytes at all
    byte[] type = new Assembly().add(call("numpy.dtype", 0x8c, 2, "f8", 0x89, 0x88), "(K\3", 0x8c, 1, "<NNNK\1K\1K\0tb")
        .bytes();
    refuses("cnumpy.core.multiarray\n_reconstruct\ncnumpy\nndarray\nK\0", 0x85, "C", 1, "b", 0x87, "R(K\1J",
        Assembly.int32(1 << 30), "K\0", 0x86, type, 0x89, "C", 0, "tb");
  }
}
