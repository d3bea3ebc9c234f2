package io.holdfast.types.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitPerTest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.Seeds;
import io.holdfast.object.Replay;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LimiterObjectTest extends KitPerTest {
  LimiterObjectTest() {
    object(LimiterObject.class, "limit", 3, "per_ms", 1000);
  }

  @Test
  void permitsThatAreTakenCountForTheChangedWindowAlsoAfterARestart() {
    call("acquire", 3);
    kit.passTime(500);
    call("change_options", DictValue.of("per_ms", 10_000));
    kit.passTime(4_500);
    kit.verify();
    kit = kit.restarted();
    kit.passTime(5_000);
    assertThat(call("available")).isEqualTo(Value.of(0));
    kit.passTime(101);
    assertThat(call("acquire", 3)).isEqualTo(TRUE);

    KitCall waiting = kit.callAnonymously("acquire");
    kit.passTime(2_000);
    call("change_options", DictValue.of("per_ms", 1_000));
    kit.passTime(1);
    assertThat(waiting.result()).isEqualTo(TRUE);
  }

  @Test
  void givesSoManyPermitsAndTheNextOnesWhenTheirTimeIsOver() {
    assertThat(call("acquire", 2)).isEqualTo(TRUE);
    kit.passTime(400);
    assertThat(call("acquire")).isEqualTo(TRUE);
    assertThat(call("acquire", 1, 0)).isEqualTo(FALSE);
    kit.passTime(599);
    assertThat(call("available")).isEqualTo(Value.of(0));
    kit.passTime(11);
    assertThat(call("available")).isEqualTo(Value.of(2));
    kit.passTime(400);
    assertThat(call("available")).isEqualTo(Value.of(3));
  }

  @Test
  void callersWaitInOrderOfArrival() {
    call("acquire", 3);
    KitCall two = kit.callAnonymously("acquire", 2);
    KitCall one = kit.callAnonymously("acquire");
    KitCall late = kit.callAnonymously("acquire", 1, 500);
    kit.passTime(500);
    assertThat(late.result()).isEqualTo(FALSE);
    assertThat(two.isAnswered()).isFalse();
    kit.passTime(510);
    assertThat(two.result()).isEqualTo(TRUE);
    assertThat(one.result()).isEqualTo(TRUE);
    assertThat(call("available")).isEqualTo(Value.of(0));
  }

  @Test
  void anAttemptThatFailsSaysWhenToComeBack() {
    assertThat(call("try_acquire").toString()).isEqualTo("{'acquired': True, 'retry_after_ms': 0}");
    kit.passTime(300);
    call("acquire", 2);
    assertThat(call("try_acquire").toString()).isEqualTo("{'acquired': False, 'retry_after_ms': 710}");
    assertThat(call("try_acquire", 2).toString()).isEqualTo("{'acquired': False, 'retry_after_ms': 1010}");
    kit.passTime(710);
    assertThat(call("try_acquire").toString()).isEqualTo("{'acquired': True, 'retry_after_ms': 0}");
  }

  @Test
  void anAttemptDoesNotOvertakeThoseWhoWait() {
    call("acquire", 1);
    KitCall all = kit.callAnonymously("acquire", 3);
    assertThat(call("try_acquire").toString()).startsWith("{'acquired': False, 'retry_after_ms': ");
    kit.passTime(1010);
    assertThat(all.result()).isEqualTo(TRUE);
  }

  @Test
  void whatCanNeverBeGivenIsRefused() {
    assertThat(kit.callAnonymously("acquire", 4).failure()).isInstanceOf(BadArguments.class)
        .hasMessageContaining("at most 3 permits in 1000 ms");
    assertThat(kit.callAnonymously("try_acquire", 0).failure()).isInstanceOf(Failed.class);
    for (Object[] options : new Object[][] {{"limit", 0}, {"limit", 1_000_000_001L}, {"limit", 1, "per_ms", 0},
        {"limit", 1, "per_ms", 30L * 24 * 60 * 60 * 1000 + 1}}) {
      assertThatThrownBy(() -> ObjectKit.of(LimiterObject.class, options)).isInstanceOf(BadArguments.class);
    }
  }

  @Test
  void aHighLimitNeedsNoMoreMemoryThanALowOne() {
    kit = ObjectKit.of(LimiterObject.class, "limit", 1_000_000, "per_ms", 60_000);
    for (int i = 0; i < 2_000; i++) {
      call("acquire", 10);
      kit.passTime(30);
    }
    assertThat(Replay.snapshot(kit.runtime())).as("portions and their dates").hasSizeLessThanOrEqualTo(2 * 102);
  }

  @Test
  void noWindowEverHasMoreThanTheLimit() {
    for (long seed = 1; seed <= 40; seed++) {
      Random random = Seeds.random(seed);
      int limit = 1 + random.nextInt(6);
      int perMs = 1 + random.nextInt(300);
      Deque<long[]> given = new ArrayDeque<>();
      List<KitCall> waiting = new ArrayList<>();
      List<Integer> wanted = new ArrayList<>();
      try (ObjectKit limiter = ObjectKit.of(LimiterObject.class, "limit", limit, "per_ms", perMs)) {
        for (int step = 0; step < 700; step++) {
          if (random.nextInt(perMs) < 2 * limit) {
            int permits = 1 + random.nextInt(limit);
            waiting.add(limiter.callAnonymously("acquire", permits));
            wanted.add(permits);
          }
          while (!waiting.isEmpty() && waiting.get(0).isAnswered()) {
            waiting.remove(0);
            given.add(new long[] {limiter.nowMs(), wanted.remove(0)});
          }
          assertThat(waiting).as("seed %s: order", seed).noneMatch(KitCall::isAnswered);
          while (!given.isEmpty() && given.peek()[0] <= limiter.nowMs() - perMs) {
            given.remove();
          }
          assertThat(given.stream().mapToLong(one -> one[1]).sum()).as("seed %s, step %s", seed, step)
              .isLessThanOrEqualTo(limit);
          limiter.passTime(1);
        }
      }
    }
  }
}
