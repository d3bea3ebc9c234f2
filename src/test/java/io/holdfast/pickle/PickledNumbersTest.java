package io.holdfast.pickle;

import static io.holdfast.pickle.PickleGoldenTest.read;
import static io.holdfast.pickle.PickledRecordsTest.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.kit.Seeds;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PackedNumbers;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Long lists of numbers pass between a pickle and an array without an object for each number. */
class PickledNumbersTest {
  private static final int BATCH = 1_000;
  private final Random random = new Random(Seeds.of(1));

  private List<Value> floats(int count) {
    return random.doubles(count).mapToObj(Value::of).toList();
  }

  private List<Value> integers(int count) {
    return random.longs(count).mapToObj(number -> Value.of(number >> random.nextInt(Long.SIZE))).toList();
  }

  /** As CPython writes a list: in batches, with the start of a frame anywhere. */
  private byte[] instructions(List<Value> items) {
    Assembly list = new Assembly().add("]", 0x94);
    for (int from = 0; from < items.size(); from += BATCH) {
      list.add("(");
      for (Value item : items.subList(from, Math.min(items.size(), from + BATCH))) {
        if (random.nextInt(300) == 0) {
          list.add(0x95, Assembly.int64(2));
        }
        byte[] alone = write(item);
        list.add((Object) Arrays.copyOfRange(alone, 2, alone.length - 1));
      }
      list.add("e");
    }
    return list.bytes();
  }

  @Test
  void longListOfOneKindIsReadIntoAnArrayAndWrittenFromIt() {
    for (List<Value> items : List.of(floats(64), floats(2_001), integers(64), integers(2_001))) {
      ListValue read = (ListValue) read(Assembly.pickle((Object) instructions(items)));
      assertThat(read.items()).isInstanceOf(PackedNumbers.class).isEqualTo(items);
      assertThat(write(read)).isEqualTo(write(new ListValue(items)));
    }
  }

  @Test
  void anotherKindOfItemAtAnyPlaceKeepsAllItemsAndTheirTypes() {
    List<Value> others = List.of(Value.of(1), Value.of(1.0), Value.of(true), Value.of("1"), Value.of(Double.NaN),
        Value.of(-0.0), Value.of(BigInteger.ONE.shiftLeft(63)));
    for (List<Value> numbers : List.of(floats(2_100), integers(2_100))) {
      for (Value other : others) {
        for (int at : new int[] {0, 1, 63, 64, 999, 1_000, 1_001, 2_099}) {
          List<Value> items = new ArrayList<>(numbers);
          items.set(at, other);
          assertThat(read(Assembly.pickle((Object) instructions(items)))).as("%s at %d", other, at)
              .satisfies(read -> assertThat(write(read)).isEqualTo(write(new ListValue(items))));
        }
      }
    }
  }

  @Test
  void batchesOfTwoKindsStayWhatTheyAre() {
    List<Value> items = Stream.concat(integers(BATCH).stream(), floats(BATCH).stream()).toList();
    assertThat(((ListValue) read(Assembly.pickle((Object) instructions(items)))).items()).isEqualTo(items)
        .last().isInstanceOf(FloatValue.class);
  }

  @Test
  void numbersAfterAListThatEndInATupleAreNoItemsOfIt() {
    List<Value> items = integers(100);
    Assembly sevens = new Assembly();
    IntStream.range(0, 100).forEach(each -> sevens.add("K", 7));
    TupleValue read = (TupleValue) read(Assembly.pickle(instructions(items), "(", sevens.bytes(), "t", 0x86));
    assertThat(read.items().getFirst()).isEqualTo(new ListValue(items));
    assertThat(((TupleValue) read.items().getLast()).items()).hasSize(100);
  }

  @Test
  void setOfProtocol3HasTheNumbersOfItsList() {
    List<Value> items = integers(100);
    SetValue read = (SetValue) read(Assembly.pickle("cbuiltins\nset\n", instructions(items), 0x85, "R"));
    assertThat(read.members()).hasSameElementsAs(items);
  }

  @Test
  void listThatIsCutOffAnywhereIsRefused() {
    byte[] whole = Assembly.pickle((Object) instructions(floats(70)));
    IntStream.range(2, whole.length).forEach(length ->
        assertThatThrownBy(() -> read(Arrays.copyOf(whole, length))).isInstanceOf(MalformedPickle.class));
  }

  @Test
  void sharedListCountsAgainstTheLimitEachTimeItIsUsed() {
    Assembly uses = new Assembly();
    IntStream.range(0, 100_000).forEach(each -> uses.add("h", 0));
    assertThatThrownBy(() -> read(Assembly.pickle("(", instructions(floats(10_000)), uses.bytes(), "t")))
        .hasMessageContaining("shared parts");
  }
}
