package io.holdfast.types.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitPerTest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.Seeds;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueKeysTest extends KitPerTest {
  private static final Value ADDED = Value.of(true);
  private static final Value REFUSED = Value.of(false);

  QueueKeysTest() {
    object(QueueObject.class, "max_deliveries", 2);
  }

  private Value put(String key) {
    return call("put_unique", "item of " + key, key, 0);
  }

  private Value lease() {
    return ((DictValue) kit.call("s1", "h", "lease", 1000, 0).result()).get("id");
  }

  @ParameterizedTest
  @ValueSource(strings = {"fifo", "lifo", "priority"})
  void aKeyIsTakenWhileItsItemWaitsOrIsLeased(String kind) {
    kit = ObjectKit.of(QueueObject.class, "kind", kind);
    assertThat(put("a")).isEqualTo(ADDED);
    assertThat(put("a")).isEqualTo(REFUSED);
    assertThat(put("b")).isEqualTo(ADDED);
    assertThat(call("size")).isEqualTo(Value.of(2));
    Value first = lease();
    Value second = lease();
    assertThat(List.of(put("a"), put("b"))).containsOnly(REFUSED);
    kit.call("s1", "h", "release", first).result();
    assertThat(List.of(put("a"), put("b"))).containsOnly(REFUSED);
    kit.call("s1", "h", "acknowledge", second).result();
    assertThat(Set.of(put("a"), put("b"))).as("one is done, the other is back").containsOnly(ADDED, REFUSED);
  }

  @Test
  void aKeyIsTakenWhileItsItemIsDelayed() {
    assertThat(call("put_unique", 1, "a", 0, 500)).isEqualTo(ADDED);
    assertThat(put("a")).isEqualTo(REFUSED);
    kit.passTime(500);
    assertThat(put("a")).isEqualTo(REFUSED);
    call("get", 0);
    assertThat(put("a")).isEqualTo(ADDED);
  }

  @Test
  void anExpiredLeaseAndTheEndOfASessionKeepTheKeyTaken() {
    put("a");
    lease();
    kit.passTime(1000);
    assertThat(call("size")).isEqualTo(Value.of(1));
    assertThat(put("a")).isEqualTo(REFUSED);
    kit = ObjectKit.of(QueueObject.class);
    put("a");
    lease();
    kit.endSession("s1");
    assertThat(put("a")).isEqualTo(REFUSED);
  }

  @Test
  void aKeyCanStayTakenForATimeAfterItsItemIsDone() {
    call("put_unique", 1, "a", 0, 0, 5_000);
    call("get", 0);
    assertThat(put("a")).isEqualTo(REFUSED);
    kit.passTime(4_000);
    kit = kit.restartedAfter(500).restoredAfter(400);
    kit.passTime(99);
    assertThat(put("a")).as("the time goes on through restarts").isEqualTo(REFUSED);
    kit.passTime(1);
    assertThat(put("a")).isEqualTo(ADDED);
  }

  @Test
  void aRestartForgetsNoKey() {
    put("waits");
    put("leased");
    call("put_unique", 1, "delayed", 0, 1_000);
    lease();
    kit = kit.restarted();
    assertThat(List.of(put("waits"), put("leased"), put("delayed"))).containsOnly(REFUSED);
  }

  private void kill() {
    kit.call("s1", "h", "release", lease()).result();
    kit.call("s1", "h", "release", lease()).result();
  }

  @Test
  void aDeadLetterComesBackOnlyWhileItsKeyIsFree() {
    put("a");
    kill();
    assertThat(call("dead_letter_count")).isEqualTo(Value.of(1));
    assertThat(put("a")).as("nobody works on the dead letter").isEqualTo(ADDED);
    assertThat(kit.callAnonymously("requeue_dead_letter", 1).failure()).isInstanceOf(Failed.class)
        .hasMessageContaining("another item with the key 'a'");
    assertThat(call("requeue_dead_letters")).isEqualTo(Value.of(0));
    call("get", 0);
    assertThat(call("requeue_dead_letters")).isEqualTo(Value.of(1));
    assertThat(put("a")).isEqualTo(REFUSED);
  }

  @Test
  void deadLettersThatAreGoneHaveNoKeys() {
    kit = ObjectKit.of(QueueObject.class, "max_deliveries", 2, "max_dead_letters", 1);
    put("a");
    kill();
    put("b");
    kill();
    call("take_dead_letter");
    put("c");
    kill();
    call("clear_dead_letters");
    kit.verify();
    assertThat(List.of(put("a"), put("b"), put("c"))).containsOnly(ADDED);
  }

  @Test
  void whatIsDroppedGivesItsKeyBack() {
    put("a");
    lease();
    put("b");
    call("put_unique", 1, "c", 0, 1_000, 1_000);
    call("clear");
    assertThat(List.of(put("b"), put("c"))).containsOnly(ADDED);
    assertThat(put("a")).isEqualTo(REFUSED);
    call("shutdown", true);
    assertThat(kit.callAnonymously("put_unique", 1, "b").failure()).hasMessageContaining("shut down");
    kit.endSession("s1");
  }

  @Test
  void manyItemsAreAddedExceptThoseWhoseKeyIsTaken() {
    put("b");
    assertThat(call("put_many_unique", List.of(1, 2, 3, 4), List.of("a", "b", "c", "a"), 0))
        .isEqualTo(Value.from(List.of("b", "a")));
    assertThat(call("peek_many").toString()).isEqualTo("['item of b', 1, 3]");
  }

  @Test
  void onlyWhatIsAddedNeedsRoom() {
    kit = ObjectKit.of(QueueObject.class, "maxsize", 1);
    put("a");
    assertThat(put("a")).as("the queue is full").isEqualTo(REFUSED);
    assertThat(kit.callAnonymously("put_unique", 1, "b", 0).failure()).isInstanceOf(Full.class);
    KitCall first = kit.callAnonymously("put_unique", 1, "b");
    KitCall second = kit.callAnonymously("put_unique", 2, "b");
    call("get", 0);
    assertThat(first.result()).isEqualTo(ADDED);
    assertThat(second.result()).as("its key was taken while it waited").isEqualTo(REFUSED);
  }

  @Test
  void keysThatCannotBeAreRefused() {
    assertThat(put("k".repeat(SharedQueue.LONGEST_KEY))).isEqualTo(ADDED);
    assertThat(kit.callAnonymously("put_unique", 1, "k".repeat(SharedQueue.LONGEST_KEY + 1)).failure())
        .isInstanceOf(TooLarge.class);
    assertThat(kit.callAnonymously("put_unique", 1, "a", 0, 0, -1).failure()).isInstanceOf(BadArguments.class);
    assertThat(kit.callAnonymously("put_many_unique", List.of(1, 2), List.of("a"), 0).failure())
        .isInstanceOf(BadArguments.class).hasMessageContaining("1 keys for 2 items");
  }

  @Test
  void aQueueWithoutKeysWritesNothingOfThem() {
    call("put", 1, 0);
    call("get", 0);
    assertThat(kit.facts()).containsExactly(new QueueFact.Added(Value.of(1)), new QueueFact.Taken());
  }

  @Test
  void whatIsPutBackHasItsKeyAgainUnlessAnotherHasIt() {
    put("a");
    kit.request("get", 0).as("s1", "h").numbered(1, 0).send().result();
    assertThat(put("a")).isEqualTo(ADDED);
    assertThat(kit.call("s1", "h", "put_back", 1).result()).isEqualTo(Value.of(false));
    kit.request("get", 0).as("s1", "h").numbered(2, 0).send().result();
    assertThat(kit.call("s1", "h", "put_back", 2).result()).isEqualTo(Value.of(true));
    assertThat(put("a")).isEqualTo(REFUSED);
  }

  @Test
  void randomCallsNeverLeaveTwoItemsWithOneKey() {
    for (long seed = 1; seed <= 60; seed++) {
      Random random = Seeds.random(seed);
      try (ObjectKit queue = ObjectKit.of(QueueObject.class, "max_deliveries", 2, "max_dead_letters", 2, "kind",
          List.of("fifo", "lifo", "priority").get(random.nextInt(3)))) {
        Set<String> there = new HashSet<>();
        Map<Value, String> leased = new HashMap<>();
        for (int step = 0; step < 60; step++) {
          String as = "seed " + seed + ", step " + step;
          String key = "k" + random.nextInt(5);
          switch (random.nextInt(5)) {
            case 0, 1 -> assertThat(queue.callAnonymously("put_unique", key, key, 0, random.nextInt(2) * 50).result())
                .as(as).isEqualTo(Value.of(there.add(key)));
            case 2 -> {
              KitCall lease = queue.call("s1", "h", "lease", 1_000_000, 0);
              if (!lease.hasFailed()) {
                DictValue delivery = (DictValue) lease.result();
                leased.put(delivery.get("id"), text(delivery.get("item")));
              }
            }
            case 3 -> {
              if (!leased.isEmpty()) {
                Value id = leased.keySet().iterator().next();
                queue.call("s1", "h", "acknowledge", id).result();
                there.remove(leased.remove(id));
              }
            }
            default -> queue.passTime(random.nextInt(60));
          }
        }
      }
    }
  }

  private static String text(Value value) {
    return ((StringValue) value).value();
  }

  @Test
  void anItemWithoutATraceHasNoContext() {
    try (ObjectKit plain = ObjectKit.of(QueueObject.class)) {
      plain.call("ann", "", "put_unique", "item", "key").result();
      Value id = ((DictValue) plain.call("ann", "", "lease").result()).get("id");
      assertThat(plain.call("ann", "", "trace_of", id).result()).isEqualTo(DictValue.of());
    }
  }
}
