package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.call.WaitingBytes;
import io.holdfast.model.call.WaitingBytes.Load;
import io.holdfast.value.Value;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WaitingBytesTest {
  private final WaitingBytes waiting = new WaitingBytes(150_000);

  private static Load loadOf(String text) {
    return Load.of(Arguments.positional(Value.of(text), Value.list(Value.of(text))));
  }

  @Test
  void aSharedTextCountsUntilItsLastCallHasLeft() {
    String text = "x".repeat(100_000);
    List<Load> loads = Stream.generate(() -> loadOf(text)).limit(20).toList();
    Load other = loadOf("y".repeat(100_000));
    for (int round = 0; round < 100; round++) {
      loads.forEach(load -> {
        assertThat(waiting.admits(load, 0)).isTrue();
        waiting.add(load);
      });
      loads.forEach(load -> {
        assertThat(waiting.admits(other, 0)).isFalse();
        waiting.remove(load);
      });
      assertThat(waiting.admits(other, 0)).isTrue();
    }
  }
}
