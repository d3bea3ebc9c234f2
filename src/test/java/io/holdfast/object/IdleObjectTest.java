package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.kit.ObjectKit;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Objects that were made to end when idle. */
class IdleObjectTest {
  private final ObjectKit kit = ObjectKit.withNotes(BuiltInTypes.all().stream()
      .filter(type -> type.name().equals("counter")).findFirst().orElseThrow(),
      HostNotes.with(DictValue.of("value", 0), HostNotes.IDLE_TTL, Value.of(1_000)));

  @Test
  void theRecordOfItsCreationIsEnoughToEndIt() {
    kit.passTime(1_000);
    assertThat(kit.isDropped()).isTrue();
  }

  @Test
  void aBatchIsAUse() {
    kit.passTime(900);
    kit.callAnonymously("batch", List.of(DictValue.of("op", "add", "args", List.of()))).result();
    kit.passTime(900);
    assertThat(kit.isDropped()).isFalse();
  }

  @Test
  void aCallThatComesBeforeALateTimerIsToldThatItHasNotRun() {
    kit.passTimeWithLateTimers(1_000);
    assertThat(kit.callAnonymously("add").failure())
        .isInstanceOfSatisfying(ObjectGone.class, gone -> assertThat(gone.late() && gone.expired()).isTrue())
        .hasMessageContaining("' has expired");
  }
}
