package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.types.coordination.LimiterObject;
import io.holdfast.types.lock.BoundedSemaphoreObject;
import io.holdfast.types.lock.ConditionObject;
import io.holdfast.types.lock.LockObject;
import io.holdfast.types.lock.RLockObject;
import io.holdfast.types.lock.RwLockObject;
import io.holdfast.types.lock.SemaphoreObject;
import io.holdfast.types.queue.QueueObject;
import io.holdfast.value.Value;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An object neither takes away what somebody holds, nor gives anything to a caller that has given up. */
class KeptHoldsTest {
  static Stream<Arguments> holds() {
    Stream<Arguments> usual = Stream.<Class<?>>of(LockObject.class, RLockObject.class, ConditionObject.class,
        SemaphoreObject.class, BoundedSemaphoreObject.class).map(type -> Arguments.of(type, "acquire", "release"));
    return Stream.concat(usual, Stream.of(Arguments.of(RwLockObject.class, "acquire_read", "release_read"),
        Arguments.of(RwLockObject.class, "acquire_write", "release_write")));
  }

  @ParameterizedTest
  @MethodSource("holds")
  void theIdleTimeBeginsWithTheRelease(Class<? extends SharedObject<?>> type, String acquire, String release) {
    ObjectKit kit = ObjectKit.of(type);
    kit.callAnonymously("expire_after", 1_000, true).result();
    kit.call("s", "h", acquire).result();
    kit.passTime(5_500);
    assertThat(kit.isDropped()).isFalse();
    kit.call("s", "h", release).result();
    kit.passTime(999);
    assertThat(kit.isDropped()).isFalse();
    kit.passTime(1);
    assertThat(kit.isDropped()).isTrue();
  }

  @Test
  void aLeasedItemKeepsItsIdleQueue() {
    ObjectKit kit = ObjectKit.of(QueueObject.class);
    kit.callAnonymously("expire_after", 1_000, true).result();
    kit.callAnonymously("put", "job").result();
    kit.call("s", "h", "lease").result();
    kit.passTime(5_000);
    assertThat(kit.isDropped()).isFalse();
  }

  @Test
  void anIdleLimiterStaysUntilItsPermitsAreBack() {
    ObjectKit kit = ObjectKit.of(LimiterObject.class, "limit", 1, "per_ms", 5_000);
    kit.callAnonymously("expire_after", 1_000, true).result();
    kit.call("s", "h", "acquire").result();
    kit.passTime(4_500);
    assertThat(kit.isDropped()).isFalse();
    kit.passTime(3_000);
    assertThat(kit.isDropped()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("holds")
  void aReleaseThatOvertakesACancellationGrantsNothing(Class<? extends SharedObject<?>> type, String acquire,
      String release) {
    ObjectKit kit = ObjectKit.of(type);
    kit.call("s", "h", acquire).result();
    KitCall waiting = kit.call("other", "h", acquire.replace("read", "write"));
    overtake(kit, waiting, () -> kit.call("s", "h", release));
    assertThat(waiting.failure()).isInstanceOf(Cancelled.class);
  }

  @Test
  void aPutThatOvertakesACancellationKeepsItsItem() {
    ObjectKit kit = ObjectKit.of(QueueObject.class);
    KitCall waiting = kit.call("s", "h", "get");
    overtake(kit, waiting, () -> kit.call("s", "h", "put", "job"));
    assertThat(waiting.failure()).isInstanceOf(Cancelled.class);
    assertThat(kit.callAnonymously("get_nowait").result()).isEqualTo(Value.of("job"));
  }

  @Test
  void aPutThatOvertakesTheTimerOfADeadlineKeepsItsItem() {
    ObjectKit kit = ObjectKit.of(QueueObject.class);
    KitCall waiting = kit.request("get").within(100).send();
    kit.passTimeWithLateTimers(101);
    kit.callAnonymously("put", "job").result();
    assertThat(waiting.failure()).isInstanceOf(Timeout.class);
    assertThat(kit.callAnonymously("get_nowait").result()).isEqualTo(Value.of("job"));
  }

  private static void overtake(ObjectKit kit, KitCall waiting, Runnable next) {
    kit.holdTasks();
    waiting.cancel();
    next.run();
    kit.runTasks();
  }
}
