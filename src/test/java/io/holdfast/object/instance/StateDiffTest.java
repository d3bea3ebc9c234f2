package io.holdfast.object.instance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.format.FactCodec;
import io.holdfast.kit.Seeds;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.DescribedInstance.StateEdited;
import io.holdfast.value.BytesValue;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Edits between two rows of bytes, as a leader finds them and a follower applies them. */
class StateDiffTest {
  private static final FactCodec FACTS = ObjectType.ofStanding("any").facts();

  private final Random random = Seeds.random(147);

  private byte[] noise(int length, int letters) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = (byte) random.nextInt(letters);
    }
    return bytes;
  }

  /** Replaces, removes, inserts or repeats a part. */
  private byte[] changed(byte[] before, int letters) {
    int at = random.nextInt(before.length + 1);
    int removed = Math.min(before.length - at, random.nextInt(1 << random.nextInt(14)));
    int from = random.nextInt(before.length + 1);
    ByteArrayOutputStream after = new ByteArrayOutputStream();
    after.write(before, 0, at);
    after.writeBytes(noise(random.nextInt(1 << random.nextInt(12)), letters));
    after.write(before, from, Math.min(before.length - from, random.nextInt(1 << random.nextInt(14))));
    after.write(before, at + removed, before.length - at - removed);
    return after.toByteArray();
  }

  @Test
  void eachEditOfAChainGivesTheNextState() {
    int edits = 0;
    for (int chain = 0; chain < 200; chain++) {
      int letters = 1 << random.nextInt(9);
      byte[] before = noise(random.nextInt(1 << 4 + random.nextInt(14)), letters);
      StateChunks follower = new StateChunks(before);
      for (int step = 0; step < 20; step++) {
        byte[] after = before;
        for (int left = random.nextInt(5); left > 0; left--) {
          after = changed(after, letters);
        }
        StateEdited edit = StateDiff.between(before, after);
        follower = edit == null ? new StateChunks(after)
            : new StateChunks(follower, (StateEdited) FACTS.decode(FACTS.encode(edit)));
        assertThat(Arrays.mismatch(follower.toBytes(), after)).as("chain %d, step %d", chain, step).isEqualTo(-1);
        edits += edit == null ? 0 : 1;
        before = after;
      }
    }
    assertThat(edits).isGreaterThan(2_000);
  }

  @Test
  void tenDistantChangesStaySmallHoweverAlikeTheEntriesAre() {
    List<IntFunction<String>> kinds = List.of(n -> "\"a" + n + "\":{\"owner\":\"nobody\",\"balance\":0,\"open\":true}",
        n -> "{\"id\":" + n + ",\"terms\":\"" + "the same for all. ".repeat(20) + "\"}", n -> "0", n -> "" + n,
        n -> n % 500 == 3 ? "7" : "0", n -> "{\"balance\":0,\"open\":true}");
    for (IntFunction<String> kind : kinds) {
      List<String> entries = new ArrayList<>(IntStream.range(0, 7_000).mapToObj(kind).toList());
      for (int round = 0; round < 20; round++) {
        byte[] before = String.join(",", entries).getBytes(UTF_8);
        for (int change = 0; change < 10; change++) {
          int at = random.nextInt(entries.size());
          switch (random.nextInt(4)) {
            case 0 -> entries.remove(at);
            case 1 -> entries.add(at, "" + random.nextInt());
            case 2 -> entries.add(entries.remove(at));
            default -> entries.set(at, entries.get(at).replaceFirst("0", "" + random.nextInt(1_000)));
          }
        }
        byte[] after = String.join(",", entries).getBytes(UTF_8);
        StateEdited edit = StateDiff.between(before, after);
        assertThat(FACTS.encode(edit).length).as("entries such as %s", kind.apply(1)).isLessThan(4_000);
        assertThat(Arrays.mismatch(new StateChunks(new StateChunks(before), edit).toBytes(), after)).isEqualTo(-1);
      }
    }
  }

  /** A search that is quadratic would take hours for these. */
  @Test
  void theWorstCasesEnd() {
    int length = 8 << 20;
    assertThat(StateDiff.between(noise(length, 256), noise(length, 256))).isNull();
    assertThat(StateDiff.between(noise(length, 2), noise(length, 2))).isNull();
    byte[] dotted = new byte[length];
    for (int at = 0; at < length; at += 100) {
      dotted[at] = 1;
    }
    for (byte[][] pair : new byte[][][] {{new byte[length], dotted}, {dotted, new byte[length]}}) {
      StateEdited edit = StateDiff.between(pair[0], pair[1]);
      assertThat(Arrays.mismatch(new StateChunks(new StateChunks(pair[0]), edit).toBytes(), pair[1])).isEqualTo(-1);
    }
  }

  @Test
  void anEditOfAnotherStateIsRefused() {
    byte[] before = noise(50_000, 256);
    byte[] after = before.clone();
    after[100]++;
    StateEdited edit = StateDiff.between(before, after);
    byte[] other = before.clone();
    other[40_000]++;
    for (byte[] wrong : List.of(other, Arrays.copyOf(before, 49_999))) {
      assertThatThrownBy(() -> new StateChunks(new StateChunks(wrong), edit)).hasMessageContaining("does not fit");
    }
    List<Long> huge = IntStream.range(0, 3 * 6_000).mapToObj(i -> i % 3 == 2 ? 50_000L : 0).toList();
    for (List<Long> steps : List.of(List.of(0L), List.of(1L, 0L, 0L), List.of(0L, -1L, 1L), huge)) {
      assertThatThrownBy(() -> new StateChunks(new StateChunks(before),
          new StateEdited(steps, new BytesValue(new byte[0]), 0))).hasMessageContaining("does not fit");
    }
    assertThatThrownBy(() -> new KeptState().apply(edit)).hasMessageContaining("does not fit");
  }

  @Test
  void aLongStateKeepsItsSpelling() {
    byte[] fact = ("[\"state_became\",{\"version\":0,\"state\":{\"a\":\"\\u0041" + "x".repeat(1_024)
        + "\",\"b\":1.50}}]").getBytes(UTF_8);
    assertThat(FACTS.encode(FACTS.decode(fact))).isEqualTo(fact);
  }
}
