package io.holdfast.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A worker's state takes over what is equal in the earlier one, and has the JSON that it would have without that. */
class UntypedStateTest {
  private static final int DEPTH = 3;
  /** Many of these are equal in Python, and differ in JSON. */
  private static final List<Value> PARTS = List.of(Value.of(0), Value.of(0.0), Value.of(-0.0), Value.of(false),
      Value.of(1), Value.of(1.0), Value.of(true), Value.none(), Value.of("ü"), Value.list(Value.of(1)),
      Value.tuple(Value.of(1)), DictValue.of("a", 1, "b", 2), DictValue.of("b", 2, "a", 1));

  private static Value record(String name, Value part) {
    return RecordEntries.dict(new Value[] {Value.of(name)}, new Value[] {part});
  }

  private static List<Value> records(int count) {
    return new ArrayList<>(IntStream.range(0, count).mapToObj(number -> record("n", Value.of(number))).toList());
  }

  private static DictValue stored(DictValue earlier, List<Value> lines) {
    DictValue whole = DictValue.of("lines", Value.list(List.copyOf(lines)), "total", lines.size());
    DictValue state = UntypedState.after(earlier, whole);
    assertThat(StateJson.encode(state, DEPTH, earlier)).isEqualTo(ValueJson.toBytes(whole));
    assertThat(ValueJson.toBytes(state)).isEqualTo(ValueJson.toBytes(whole));
    assertThat(Weight.of(state, Long.MAX_VALUE)).isEqualTo(Weight.of(whole, Long.MAX_VALUE));
    return state;
  }

  private static List<Value> linesOf(DictValue state) {
    return ((ListValue) state.get("lines")).items();
  }

  @Test
  void recordsThatHaveNotChangedAreThoseOfTheEarlierState() {
    DictValue earlier = stored(null, records(50));
    List<Value> lines = records(50);
    lines.set(20, record("n", Value.of(20.0)));
    DictValue later = stored(earlier, lines);
    assertThat(IntStream.range(0, 50).filter(at -> linesOf(later).get(at) != linesOf(earlier).get(at)))
        .containsExactly(20);
    assertThat(StateJson.kept(later, DEPTH)).isNotNull();
  }

  @Test
  void anyChangesGiveTheJsonAndTheWeightOfTheWholeState() {
    Random random = new Random(77);
    List<Value> lines = records(18);
    DictValue state = null;
    for (int i = 0; i < 1_000; i++) {
      Value part = PARTS.get(random.nextInt(PARTS.size()));
      Value item = random.nextBoolean() ? part : record(random.nextBoolean() ? "n" : "m", part);
      int at = random.nextInt(lines.size());
      switch (random.nextInt(4)) {
        case 0 -> lines.add(at, item);
        case 1 -> lines.set(at, item);
        case 2 -> lines.subList(at, lines.size() > 14 ? at + 1 : at).clear();
        default -> lines.set(at, ValueJson.fromBytes(ValueJson.toBytes(lines.get(at))));
      }
      state = stored(state, lines);
    }
  }

  @Test
  void stateWithVeryManyAttributesKeepsItsHashTable() {
    Map<Value, Value> attributes = new LinkedHashMap<>();
    IntStream.range(0, 1_000).forEach(number -> attributes.put(Value.of("a" + number), Value.of(number)));
    DictValue state = new DictValue(attributes);
    assertThat(UntypedState.after(null, state)).isSameAs(state);
  }
}
