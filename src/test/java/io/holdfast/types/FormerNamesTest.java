package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.types.coordination.BarrierObject;
import io.holdfast.types.coordination.EventObject;
import io.holdfast.types.coordination.LatchObject;
import io.holdfast.types.lock.ConditionObject;
import io.holdfast.types.lock.LockObject;
import io.holdfast.types.lock.RwLockObject;
import io.holdfast.types.lock.SemaphoreObject;
import io.holdfast.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Names and arguments of version 0.1 work. Nobody who learns today's operations sees them. */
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
  void acquireTakesALease() {
    ObjectKit lock = ObjectKit.of(LockObject.class);
    assertThat(lock.call("s1", "h", "acquire", null, 0).result()).isEqualTo(TRUE); // as the client of 0.1 calls it
    KitCall waiting = lock.call("s2", "h", "acquire", null, 5_000);
    lock.call("s1", "h", "release").result();
    assertThat(waiting.result()).isEqualTo(TRUE);
    lock.passTime(5_000);
    assertThat(lock.callAnonymously("locked").result()).isEqualTo(Value.of(false));
    assertThat(lock.call("s2", "h", "acquire", null, 0, 0).failure()).isInstanceOf(BadArguments.class)
        .hasMessageContaining("[wait], [lease_ms]");
    ObjectKit semaphore = ObjectKit.of(SemaphoreObject.class, "value", 2);
    assertThat(semaphore.call("s1", "h", "acquire", 2, null, 1_000).result()).isEqualTo(TRUE);
    semaphore.passTime(1_000);
    assertThat(semaphore.callAnonymously("available").result()).isEqualTo(Value.of(2));
    ObjectKit rwlock = ObjectKit.of(RwLockObject.class);
    assertThat(rwlock.call("s1", "h", "acquire_read", 0, 1_000).result()).isEqualTo(TRUE);
    rwlock.passTime(1_000);
    assertThat(rwlock.call("s2", "h", "acquire_write", 0, 0).result()).isEqualTo(TRUE);
  }

  @Test
  void aFormerArgumentCanBeNamed() {
    TypeModel lock = TypeModel.of(SharedLock.class);
    ObjectKit kit = ObjectKit.of(LockObject.class);
    assertThat(lock.operation("acquire").parameters()).hasSize(1);
    assertThat(kit.request("acquire").with("lease_ms", 7).as("s1", "h").send().result()).isEqualTo(TRUE);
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
