package io.holdfast.journal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A fact is written without making values of it first, and to the same bytes. */
class FactCodecTest {
  sealed interface SomeFact permits Nothing, OneThing, ManyThings, OddNames, Rows {
  }

  record Nothing() implements SomeFact {
  }

  record OneThing(long howMany) implements SomeFact {
  }

  record ManyThings(String text, Value value, Optional<Long> perhaps, boolean really, double weight)
      implements SomeFact {
  }

  record OddNames(String $x, long caf\u00e9, long $int) implements SomeFact {
  }

  record Rows(List<String> names, List<List<Value>> rows, List<Long> numbers) implements SomeFact {
  }

  private static List<Object> facts() {
    return List.of(new Nothing(), new OneThing(0), new OneThing(-1), new OneThing(Long.MAX_VALUE),
        new ManyThings("plain", Value.list(Value.of(1), Value.of("two")), Optional.of(3L), true, 0.5),
        new ManyThings("q\"uo\\te \u00e9", Value.of(new byte[] {1, 2}), Optional.empty(), false, Double.NaN),
        new ManyThings("x".repeat(300), deep(20), Optional.of(1L << 60), true, 1), new OddNames("v", 5, 6),
        new OddNames("\u00e9", 5, 6), new CommonFact.Expired(),
        new Rows(new LinkedList<>(List.of("a", "b")), List.of(List.of(), List.of(Value.of(1), deep(2))), List.of(7L)),
        new Rows(List.of("a", "\n"), List.of(), List.of()), new Rows(List.of(), List.of(List.of(deep(9))), List.of()));
  }

  private static Value deep(int depth) {
    Value value = Value.of("deep");
    for (int i = 0; i < depth; i++) {
      value = Value.list(value);
    }
    return value;
  }

  @Test
  void aBorrowedBufferHasOneUserAndIsKeptOnlyWhileItIsSmall() {
    RecordOutput outer = RecordOutput.borrow().octet(1);
    RecordOutput inner = RecordOutput.borrow().octet(2);
    assertThat(inner.giveBack()).containsExactly(2);
    assertThat(outer.giveBack()).containsExactly(1);
    assertThat(RecordOutput.borrow()).isSameAs(inner);
    inner.raw(new byte[100_000]).giveBack();
    assertThat(RecordOutput.borrow()).isNotSameAs(inner);
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 14, 21})
  void aLengthTakesAsManyBytesAsItNeeds(int bits) {
    for (int length = (1 << bits) - 1; length <= 1 << bits; length++) {
      Value text = Value.of("x".repeat(length - 2)); // without its quotes
      for (int room : new int[] {0, length + 2}) {
        assertThat(new RecordOutput(room).octet(9).value(text).octet(8).toBytes())
            .isEqualTo(new RecordOutput(4).octet(9).bytes(ValueJson.toBytes(text)).octet(8).toBytes());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("facts")
  void itsBytesAreThoseOfItsForm(Object fact) {
    FactCodec codec = new FactCodec(SomeFact.class);
    byte[] bytes = codec.encode(fact);
    assertThat(bytes).asString(StandardCharsets.UTF_8)
        .isEqualTo(new String(ValueJson.toBytes(codec.form(fact)), StandardCharsets.UTF_8));
    byte[] behindLength = new RecordOutput(4).fact(codec, fact).toBytes();
    assertThat(behindLength).isEqualTo(new RecordOutput(4).bytes(bytes).toBytes());
    assertThat(codec.encode(codec.decode(bytes))).isEqualTo(bytes);
  }
}
