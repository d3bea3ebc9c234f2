package io.holdfast.types.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.format.CommonFact;
import io.holdfast.kit.ObjectKit;
import io.holdfast.types.coordination.LimiterObject;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A time that a user has asked for goes on where it was when another host serves the object. */
class KeptTimesTest {
  private static final long HOUR = 3_600_000;
  private static final long YEAR = 365 * 24 * HOUR;

  private final ObjectKit dict = ObjectKit.of(DictObject.class);

  private static Value ttl(ObjectKit kit, Object key) {
    return kit.callAnonymously("ttl", key).result();
  }

  private static List<ObjectKit> fromLogAndSnapshot(ObjectKit kit, long downMs) {
    kit.verify();
    return List.of(kit.restartedAfter(downMs), kit.restoredAfter(downMs));
  }

  @Test
  void entriesOfADictKeepTheTimeThatWasLeftWhateverSetIt() {
    dict.callAnonymously("put", "put", 1, 600_000);
    dict.callAnonymously("set", 7, 1);
    dict.passTime(1_000);
    dict.callAnonymously("expire", 7, 600_000);
    dict.passTime(1_000);
    dict.callAnonymously("put_many", Map.of("many", 1), 600_000);
    dict.passTime(534_000);
    for (ObjectKit next : fromLogAndSnapshot(dict, 4_000)) {
      assertThat(List.of(ttl(next, "put"), ttl(next, 7), ttl(next, "many")))
          .containsExactly(Value.of(60_000), Value.of(61_000), Value.of(62_000));
      assertThat(ttl(next.restoredAfter(10_000), "put")).isEqualTo(Value.of(50_000));
      next.passTime(60_000);
      assertThat(next.callAnonymously("keys").result()).isEqualTo(Value.from(List.of(7, "many")));
      next.verify();
    }
  }

  @Test
  void whatEndedWithoutAHostIsGoneBeforeTheFirstCall() {
    dict.callAnonymously("put", "a", 1, 1_000);
    for (ObjectKit next : fromLogAndSnapshot(dict, HOUR)) {
      assertThat(next.callAnonymously("keys").result()).isEqualTo(Value.list());
    }
  }

  @Test
  void hostWhoseClockIsBehindWaitsNoLongerThanWasAsked() {
    dict.callAnonymously("put", "a", 1, 1_000);
    dict.callAnonymously("expire_after", 5_000);
    for (ObjectKit next : fromLogAndSnapshot(dict, -YEAR)) {
      assertThat(ttl(next, "a")).isEqualTo(Value.of(1_000));
      next.passTime(5_000);
      assertThat(next.isDropped()).isTrue();
    }
  }

  @Test
  void wallClockThatIsSetWhileTheHostRunsEndsNothing() {
    dict.callAnonymously("put", "a", 1, 1_000);
    dict.clock().setWall(dict.clock().wallMs() + YEAR);
    dict.passTime(400);
    assertThat(ttl(dict, "a")).isEqualTo(Value.of(600));
  }

  @Test
  void timesThatWereStoredWithoutDatesBeginAgainOnce() {
    ObjectKit upgraded = dict.restartedFrom(List.of(new DictFact.StoredFor(Value.of("a"), Value.of(1), 1_000),
        new CommonFact.ExpirySet(2_000, false)), HOUR);
    assertThat(ttl(upgraded, "a")).isEqualTo(Value.of(1_000));
    ObjectKit next = upgraded.restartedAfter(300);
    assertThat(ttl(next, "a")).isEqualTo(Value.of(700));
    next.passTime(1_700);
    assertThat(next.isDropped()).isTrue();
  }

  @Test
  void batchThatFailsLeavesTheDatesAsTheyWere() {
    dict.callAnonymously("put", "a", 1, 1_000);
    dict.passTime(400);
    dict.callAnonymously("batch", List.of(DictValue.of("op", "put", "args", List.of("a", 2, 9_000)),
        DictValue.of("op", "clear", "args", List.of()), DictValue.of("op", "ttl", "args", List.of("missing"))));
    for (ObjectKit next : fromLogAndSnapshot(dict, 100)) {
      assertThat(ttl(next, "a")).isEqualTo(Value.of(500));
    }
  }

  @Test
  void permitsOfALimiterComeBackOnTime() {
    ObjectKit limiter = ObjectKit.of(LimiterObject.class, "limit", 2, "per_ms", 100_000);
    limiter.callAnonymously("try_acquire");
    limiter.passTime(90_000);
    for (ObjectKit next : fromLogAndSnapshot(limiter, 5_000)) {
      next.callAnonymously("try_acquire");
      next.passTime(5_999);
      assertThat(next.callAnonymously("available").result()).isEqualTo(Value.of(0));
      next.passTime(1);
      assertThat(next.callAnonymously("available").result()).isEqualTo(Value.of(1));
      next.verify();
    }
  }

  @Test
  void objectExpiresOnTime() {
    dict.callAnonymously("expire_after", 600_000);
    dict.passTime(536_000);
    for (ObjectKit next : fromLogAndSnapshot(dict, 4_000)) {
      assertEndsAfter(next, 60_000);
    }
  }

  @Test
  void idleTimeGoesOnFromTheLastUseGiveOrTakeAHundredth() {
    dict.callAnonymously("expire_after", 100 * HOUR, true);
    dict.passTime(50 * HOUR);
    dict.callAnonymously("keys");
    dict.passTime(HOUR);
    dict.callAnonymously("keys");
    assertThat(dict.facts()).as("not every use is written").hasSize(2);
    dict.passTime(90 * HOUR);
    for (ObjectKit next : fromLogAndSnapshot(dict, HOUR)) {
      assertEndsAfter(next.restartedAfter(0), 9 * HOUR);
    }
  }

  @Test
  void objectThatEndsWhenIdleWaitsAMinuteForUsersWhoCouldNotReachIt() {
    dict.callAnonymously("expire_after", HOUR, true);
    for (ObjectKit next : fromLogAndSnapshot(dict, 2 * HOUR)) {
      assertEndsAfter(next, 60_000);
    }
  }

  private static void assertEndsAfter(ObjectKit kit, long ms) {
    kit.passTime(ms - 1);
    assertThat(kit.isDropped()).isFalse();
    kit.passTime(1);
    assertThat(kit.isDropped()).isTrue();
  }
}
