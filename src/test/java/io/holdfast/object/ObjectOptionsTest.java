package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObjectOptionsTest {
  /** Was written before every object had this operation. */
  public static final class Printer {
    public String changeOptions(String paper) {
      return "now " + paper;
    }
  }

  private static ObjectKit kit(String type, Object... options) {
    return ObjectKit.of(BuiltInTypes.all().stream().filter(one -> one.name().equals(type)).findFirst().orElseThrow(),
        options);
  }

  private static KitCall change(ObjectKit kit, String option, long value) {
    return kit.callAnonymously("change_options", DictValue.of(option, value));
  }

  @Test
  void theFirstValueAndTheLatestOnesFindTheObjectAlsoAfterARestart() {
    try (ObjectKit kit = kit("limiter", "limit", 1)) {
      int last = ObjectOptions.MOST_CHANGES + 2;
      IntStream.rangeClosed(2, last).forEach(limit -> change(kit, "limit", limit).result());
      assertThat(Replay.snapshot(kit.runtime())).hasSize(ObjectOptions.MOST_CHANGES);
      ObjectRuntime restarted = kit.restarted().runtime();
      IntStream.of(1, 3, last).forEach(limit -> restarted.requireOptions(DictValue.of("limit", limit)));
      assertThatThrownBy(() -> restarted.requireOptions(DictValue.of("limit", 2))).isInstanceOf(WrongType.class)
          .hasMessageContaining("limit=" + last + ", not 2");
    }
  }

  @Test
  void nothingChangesWhileSomeHostsCouldNotReadIt() {
    try (ObjectKit kit = kit("limiter", "limit", 1)) {
      kit.faults().protocol(2);
      assertThat(change(kit, "limit", 2).failure()).isInstanceOf(Unavailable.class);
      assertThat(kit.facts()).isEmpty();
    }
  }

  @Test
  void aSemaphoreWithoutOwnersKeepsItsCountAndCannotOverflow() {
    try (ObjectKit kit = kit("semaphore", "value", 2, "owned", false)) {
      kit.callAnonymously("release", 5);
      assertThat(change(kit, "value", Long.MAX_VALUE).failure()).isInstanceOf(BadArguments.class);
      change(kit, "value", 4);
      assertThat(kit.restarted().callAnonymously("available").result()).isEqualTo(Value.of(9));
    }
  }

  @Test
  void aClassWithAMethodOfThatNameKeepsIt() {
    assertThat(ObjectKit.ofPlain(new Printer()).callAnonymously("change_options", "A4").result())
        .isEqualTo(Value.of("now A4"));
  }
}
