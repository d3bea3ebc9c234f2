package io.holdfast.types.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitPerTest;
import io.holdfast.value.Value;
import org.junit.jupiter.api.Test;

class EventObjectTest extends KitPerTest {
  EventObjectTest() {
    object(EventObject.class);
  }

  @Test
  void isClearUntilSetAndClearAgainAfterClear() {
    assertThat(call("is_set")).isEqualTo(FALSE);
    assertThat(call("set")).isEqualTo(Value.none());
    assertThat(call("is_set")).isEqualTo(TRUE);
    assertThat(call("clear")).isEqualTo(Value.none());
    assertThat(call("is_set")).isEqualTo(FALSE);
  }

  @Test
  void settingTwiceIsOneFact() {
    call("clear");
    call("set");
    call("set");
    call("clear");
    call("clear");
    assertThat(kit.facts()).containsExactly(new EventObject.Raised(), new EventObject.Lowered());
  }

  @Test
  void waitReturnsAtOnceWhenSet() {
    call("set");
    assertThat(call("await")).isEqualTo(TRUE);
    assertThat(call("await", 0)).isEqualTo(TRUE);
  }

  @Test
  void waitWithoutWaitingIsFalseWhenClear() {
    assertThat(call("await", 0)).isEqualTo(FALSE);
  }

  @Test
  void setWakesAllWhoWaitAlsoWhenItIsClearedRightAfter() {
    KitCall first = kit.callAnonymously("await");
    KitCall second = kit.call("s1", "h1", "await", 500);
    KitCall third = kit.callAnonymously("await", 500);
    call("set");
    call("clear");
    assertThat(first.result()).isEqualTo(TRUE);
    assertThat(second.result()).isEqualTo(TRUE);
    assertThat(third.result()).isEqualTo(TRUE);
    assertThat(kit.timersSet()).isZero();
  }

  @Test
  void setWakesAllWhenClearIsAlreadyQueuedBehindIt() {
    KitCall waiting = kit.callAnonymously("await");
    KitCall[] late = new KitCall[1];
    // the first answer of the turn of set makes calls that are queued: clear, then a wait
    kit.whenAnswered("set", () -> {
      kit.callAnonymously("clear");
      late[0] = kit.callAnonymously("await", 10);
    });
    call("set");
    assertThat(waiting.result()).isEqualTo(TRUE);
    kit.passTime(10);
    assertThat(late[0].result()).isEqualTo(FALSE);
  }

  @Test
  void waitIsFalseWhenItsTimeIsOver() {
    KitCall waiting = kit.callAnonymously("await", 100);
    kit.passTime(99);
    assertThat(waiting.isAnswered()).isFalse();
    kit.passTime(1);
    assertThat(waiting.result()).isEqualTo(FALSE);
  }

  @Test
  void deadlineCancelAndSessionEndEndTheWaitWithTheirErrors() {
    KitCall late = kit.request("await").within(50).send();
    KitCall cancelled = kit.callAnonymously("await");
    KitCall orphan = kit.call("s1", "h1", "await");
    kit.cancel(cancelled);
    kit.endSession("s1");
    kit.passTime(50);
    assertThat(late.failure()).isInstanceOf(Timeout.class);
    assertThat(cancelled.failure()).isInstanceOf(Cancelled.class);
    assertThat(orphan.failure()).isInstanceOf(Cancelled.class);
    assertThat(kit.facts()).isEmpty();
  }

  @Test
  void aRepeatedWaitIsOneWaiter() {
    KitCall first = kit.request("await").as("s1", "h").numbered(1, 0).send();
    KitCall repeat = kit.request("await").as("s1", "h").numbered(1, 0).send();
    KitCall another = kit.request("await").as("s1", "h").numbered(2, 0).send();
    assertThat(call("describe").toString()).contains("'waiting': 2");
    call("set");
    assertThat(first.result()).isEqualTo(TRUE);
    assertThat(repeat.result()).isEqualTo(TRUE);
    assertThat(another.result()).isEqualTo(TRUE);
    call("clear");
    assertThat(kit.request("await", 0).as("s1", "h").numbered(1, 0).send().result())
        .as("a read: long after it is asked again").isEqualTo(FALSE);
  }

  @Test
  void staysSetWhenTheSessionThatSetItEnds() {
    kit.call("s1", "h1", "set");
    kit.endSession("s1");
    assertThat(call("is_set")).isEqualTo(TRUE);
    assertThat(call("describe").toString()).contains("'set': True");
  }
}
