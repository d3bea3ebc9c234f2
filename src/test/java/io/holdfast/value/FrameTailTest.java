package io.holdfast.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.kit.Seeds;
import io.holdfast.model.JavaValues;
import io.holdfast.wire.FrameDecoder;
import io.holdfast.wire.FrameJson;
import io.holdfast.wire.FrameOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrameTailTest {
  private static final int LIMIT = 16 << 20;

  private final Random random = Seeds.random(1);

  private static byte[] written(Value value, boolean isBinary, int limit) {
    FrameOutput out = new FrameOutput(limit);
    out.frame(isBinary, json -> json.value(value));
    return Arrays.copyOfRange(out.toBytes(), FrameDecoder.HEADER, out.size());
  }

  private static Value read(byte[] frame) {
    return read(frame, 0, frame.length);
  }

  private static Value read(byte[] bytes, int offset, int length) {
    Value[] read = new Value[1];
    FrameJson.read(bytes, offset, length, in -> {
      in.nextToken();
      read[0] = ValueJson.readArgument(in);
    });
    return read[0];
  }

  private static boolean hasTail(byte[] frame) {
    return FrameJson.tailOf(frame, 0, frame.length) != null;
  }

  private Value any(int depth) {
    int size = random.nextInt(4) == 0 ? random.nextInt(3_000) : PackedNumbers.FEWEST - 2 + random.nextInt(4);
    return switch (random.nextInt(depth == 0 ? 8 : 16)) {
      case 0 -> {
        byte[] bytes = new byte[size * 8];
        random.nextBytes(bytes);
        yield new BytesValue(bytes);
      }
      case 1 -> Value.of(Stream.generate(() -> Samples.text(random)).limit(size).collect(Collectors.joining()));
      case 2 -> Value.of("\"é\0\\💡\ufffd$".repeat(size));
      case 3 -> Value.list(Stream.<Value>generate(() -> Value.of(Samples.number(random))).limit(size).toList());
      case 4 -> Value.list(random.longs(size).<Value>mapToObj(n -> Value.of(n >> random.nextInt(64))).toList());
      case 5 -> PackedNumbers.list(random.doubles(size).map(part -> part < 0.001 ? Double.NaN : 1 / part).toArray());
      case 6 -> PackedNumbers.list(random.longs(size).toArray());
      case 7 -> Value.list(random.ints(size, 0, 99).<Value>mapToObj(n -> n > 0 ? Value.of(n) : Value.of(0.0))
          .toList());
      case 8 -> Value.list(any(depth - 1), any(depth - 1), Value.of(1));
      case 9 -> new TupleValue(List.of(any(depth - 1), any(depth - 1)));
      case 10 -> DictValue.of("$tail", any(depth - 1), "7", any(depth - 1));
      case 11 -> Samples.dict(new BytesValue(new byte[size * 8]), any(depth - 1));
      case 12 -> new ForeignValue("other", "thing", any(depth - 1));
      default -> records(size, depth);
    };
  }

  /** Now and then one has other names. */
  private Value records(int size, int depth) {
    Value[] names = {Value.of("$table"), Value.of(Samples.text(random) + "."), Value.of("price"), Value.of("inner")};
    Value[] inner = {Value.of("n".repeat(random.nextInt(1_000)))};
    return Value.list(Stream.<Value>generate(() -> RecordEntries.dict(random.nextInt(500) == 0 ? names.clone() : names,
        new Value[] {random.nextInt(300) == 0 ? any(depth - 1) : Value.of(random.nextInt()),
            Value.of(Samples.text(random)), Value.of(Samples.number(random)),
            RecordEntries.dict(inner, new Value[] {Value.none()})})).limit(Math.min(size, 200)).toList());
  }

  private static Value rows(int count, String key) {
    return Value.list(Collections.nCopies(count,
        RecordEntries.dict(new Value[] {Value.of(key)}, new Value[] {Value.of(true)})));
  }

  @Test
  void aLongListOfRecordsHasEachKeyOnceExceptInAForeignValue() {
    Value rows = rows(100, "the key");
    assertThat(new String(written(rows, true, LIMIT), ISO_8859_1)).containsOnlyOnce("the key");
    assertThat(written(new ForeignValue("other", "thing", rows), true, LIMIT))
        .isEqualTo(written(new ForeignValue("other", "thing", rows), false, LIMIT));
  }

  @Test
  void tablesStandForNoMoreKeysThanAFrameCouldHave() {
    Value half = rows(1 << 10, "k".repeat(1 << 13));
    assertThat(read(written(Value.list(half, half), true, 100_000))).isEqualTo(Value.list(half, half));
    assertThatThrownBy(() -> written(Value.list(half, half, half), true, 100_000))
        .isInstanceOf(FrameOutput.FrameTooLong.class);
    String table = "{\"$table\":[[\"" + "k".repeat(1 << 13) + "\"],[" + "0,".repeat(1 << 10) + "0]]}";
    assertThatThrownBy(() -> read(("[" + table + "," + table + "]\0").getBytes(ISO_8859_1)))
        .isInstanceOf(MalformedValue.class).hasMessageContaining("send fewer rows");
  }

  @Test
  void bothFormsGiveTheSameValues() {
    int withTail = 0;
    for (int i = 0; i < 1_000; i++) {
      Value value = any(2);
      byte[] binary = written(value, true, LIMIT);
      byte[] json = written(value, false, LIMIT);
      withTail += hasTail(binary) ? 1 : 0;
      assertThat(hasTail(json)).isFalse();
      assertThat(SameKind.of(read(binary), value) && SameKind.of(read(json), value)).as("value %d", i).isTrue();
      assertThat(Weight.of(read(binary), Long.MAX_VALUE)).isEqualTo(Weight.of(read(json), Long.MAX_VALUE));
      assertThat(Weight.inHeap(read(binary))).isEqualTo(Weight.inHeap(read(json)));
      assertThat(ValueJson.toBytes(read(binary))).isEqualTo(ValueJson.toBytes(value));
    }
    assertThat(withTail).isBetween(400, 900);
  }

  @Test
  void framesFollowEachOtherAlsoAfterOneThatWasTooLong() {
    FrameOutput out = new FrameOutput(60_000);
    List<Value> sent = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      Value value = Value.list(any(1), new BytesValue(new byte[random.nextInt(70_000)]), any(1));
      try {
        out.frame(true, json -> json.value(value));
        sent.add(value);
      } catch (FrameOutput.FrameTooLong refused) {
        assertThat(written(value, true, LIMIT).length).isGreaterThan(60_000);
      }
    }
    List<Value> received = new ArrayList<>();
    new FrameDecoder(60_000, (bytes, offset, length) -> received.add(read(bytes, offset, length))).feed(out.take());
    assertThat(sent.size()).isBetween(100, 450);
    assertThat(SameKind.of(Value.list(received), Value.list(sent))).isTrue();
  }

  @Test
  void longValuesTakeTheirOwnSize() {
    assertThat(written(new BytesValue(new byte[1 << 20]), true, LIMIT)).hasSizeLessThan((1 << 20) + 50);
    assertThat(written(Value.of("\"".repeat(10_000)), true, LIMIT)).hasSizeLessThan(10_050);
    assertThat(written(JavaValues.toValue(random.doubles(10_000).toArray()), true, LIMIT)).hasSizeLessThan(80_050);
  }

  @Test
  void numbersThatFitOnlyAsDigitsAreWrittenSo() {
    Value digits = Value.list(Collections.nCopies(1_000, Value.of(7)));
    assertThat(read(written(digits, true, 2_001))).isEqualTo(digits);
    assertThatThrownBy(() -> written(digits, true, 2_000)).isInstanceOf(FrameOutput.FrameTooLong.class);
  }

  @Test
  void anArrayOfNumbersIsCopiedBothWays() {
    double[] numbers = random.doubles(100).toArray();
    double[] before = numbers.clone();
    Value value = JavaValues.toValue(numbers);
    numbers[0]++;
    JavaValues.toJava(value, double[].class)[1]++;
    assertThat(JavaValues.toJava(value, double[].class)).isEqualTo(before);
    assertThat(JavaValues.toJava(JavaValues.toValue(new long[100]), double[].class)).isEqualTo(new double[100]);
    assertThatThrownBy(() -> JavaValues.toJava(value, long[].class)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aListWithNanEqualsItsCopy() {
    double[] numbers = new double[100];
    numbers[3] = Double.NaN;
    ListValue list = (ListValue) read(written(JavaValues.toValue(numbers), true, LIMIT));
    assertThat(Value.list(List.copyOf(list.items()))).isEqualTo(list).hasSameHashCodeAs(list);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"$tail":["bytes",0,17]}                            | has 16
      {"$tail":["bytes",16,1]}                            | has 16
      {"$tail":["bytes",2147483647,2]}                    | has 16
      {"$tail":["floats",0,2147483640]}                   | has 16
      [{"$tail":["bytes",0,16]},{"$tail":["bytes",0,16]}] | used once
      {"$tail":["bytes",-1,1]}                            | [kind, offset, length]
      {"$tail":["bytes",0,4294967297]}                    | [kind, offset, length]
      {"$tail":["bytes",0,1.0]}                           | [kind, offset, length]
      {"$tail":["bytes",0]}                               | [kind, offset, length]
      {"$tail":["bytes",0,1],"more":1}                    | stands alone
      {"more":1,"$tail":["bytes",0,1]}                    | stands alone
      {"$tail":["floats",0,7]}                            | 8 bytes each
      {"$tail":["pickle",0,8]}                            | The kinds are
      {"$table":[]}                                       | distinct texts
      {"$table":[[]]}                                     | distinct texts
      {"$table":[[1],[1]]}                                | distinct texts
      {"$table":[["a","a"],[1],[1]]}                      | distinct texts
      {"$table":[["a","b"],[1]]}                          | for each of them a list
      {"$table":[["a"],[1],[1]]}                          | for each of them a list
      {"$table":[["a"],"text"]}                           | for each of them a list
      {"$table":[["a","b"],[1],[1,2]]}                    | the same length
      {"$tail":["text",15,1]}                             | not UTF-8
      """)
  void aPlaceThatLiesIsRefused(String json, String reason) {
    assertThatThrownBy(() -> read((json + "\0" + "0123456789abcde\u00ff").getBytes(ISO_8859_1)))
        .isInstanceOf(MalformedValue.class).hasMessageContaining(reason);
  }

  @Test
  void theLimitOfNestingIsTheSame() {
    int levels = 0;
    for (Value leaf : List.of(Value.of("x".repeat(1_000)), PackedNumbers.list(new long[100]), rows(100, "key"))) {
      Value deep = leaf;
      for (int depth = levels++; depth < ValueJson.MAX_ARGUMENT_DEPTH; depth++) {
        deep = Value.list(deep);
      }
      Value deeper = Value.list(deep);
      for (boolean isBinary : List.of(false, true)) {
        assertThat(read(written(deep, isBinary, LIMIT))).isEqualTo(deep);
        assertThatThrownBy(() -> read(written(deeper, isBinary, LIMIT))).hasMessageContaining("too deep");
      }
    }
  }

  @Test
  void aDamagedFrameIsAValueOfABoundedSizeOrMalformed() {
    byte[] alphabet = "{}[]\",:$0123456789-.\0".getBytes(ISO_8859_1);
    List<byte[]> frames = Stream.generate(() -> written(any(1), true, LIMIT))
        .filter(frame -> hasTail(frame) && frame.length < 8_000).limit(100).toList();
    int values = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] frame = frames.get(random.nextInt(frames.size())).clone();
      for (int left = random.nextInt(3); left > 0; left--) {
        frame[random.nextInt(random.nextBoolean() ? 80 : frame.length)] = alphabet[random.nextInt(alphabet.length)];
      }
      try {
        Value value = read(frame, 0, random.nextInt(4) == 0 ? random.nextInt(frame.length) : frame.length);
        assertThat(Weight.of(value, Long.MAX_VALUE)).isLessThan(8L * frame.length + FrameTail.MOST_SPARED);
        values++;
      } catch (MalformedValue refused) {
        assertThat(refused.getMessage()).isNotBlank().hasSizeLessThan(400);
      }
    }
    assertThat(values).isBetween(2_000, 18_000);
  }
}
