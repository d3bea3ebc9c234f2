package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.types.coordination.BarrierObject;
import io.holdfast.types.coordination.EventObject;
import io.holdfast.types.coordination.LatchObject;
import io.holdfast.types.lock.ConditionObject;
import io.holdfast.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Stored calls may have the former names of operations, so those work. No list of operations shows them. */
class FormerNamesTest {
  private static final Value TRUE = Value.of(true);

  @Test
  void whatIsAwaitedTodayWasWaitedFor() {
    for (ObjectKit kit : List.of(ObjectKit.of(EventObject.class), ObjectKit.of(LatchObject.class, "count", 1))) {
      KitCall waiting = kit.callAnonymously("wait", 100);
      assertThat(waiting.isAnswered()).isFalse();
      kit.passTime(100);
      assertThat(waiting.result()).isEqualTo(Value.of(false));
      kit.verify();
    }
    ObjectKit barrier = ObjectKit.of(BarrierObject.class, "parties", 1);
    assertThat(barrier.call("s1", "h", "wait").result()).isEqualTo(Value.of(0));
  }

  @Test
  void conditionsAreNotified() {
    ObjectKit kit = ObjectKit.of(ConditionObject.class);
    kit.call("s1", "h", "acquire").result();
    KitCall waiting = kit.call("s1", "h", "wait");
    kit.call("s2", "h", "acquire").result();
    kit.call("s2", "h", "notify", 1).result();
    kit.call("s2", "h", "notify_all").result();
    kit.call("s2", "h", "release").result();
    assertThat(waiting.result()).isEqualTo(TRUE);
    kit.verify();
  }

  @Test
  void noFormerNameIsListed() {
    ObjectKit event = ObjectKit.of(EventObject.class);
    assertThat(event.callAnonymously("wat").failure()).isInstanceOf(NoSuchOperation.class)
        .hasMessageEndingWith("it has await, clear, is_set, set");
    assertThat(TypeModel.of(SharedCondition.class).operations()).extracting(OperationModel::name)
        .contains("await", "signal", "signal_all").doesNotContain("wait", "notify", "notify_all");
  }
}
