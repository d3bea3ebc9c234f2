package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitPerTest;
import io.holdfast.types.coordination.BarrierObject;
import io.holdfast.types.coordination.EventObject;
import io.holdfast.types.coordination.LatchObject;
import io.holdfast.types.lock.ConditionObject;
import io.holdfast.types.lock.LockObject;
import io.holdfast.types.lock.RwLockObject;
import io.holdfast.types.lock.SemaphoreObject;
import io.holdfast.types.queue.JoinableQueueObject;
import io.holdfast.types.queue.QueueObject;
import io.holdfast.types.topic.TopicObject;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import org.junit.jupiter.api.Test;

/** A client that waits in an object loses its connection: nothing is given to it until it is back. */
class AbsentClientTest extends KitPerTest {
  /** A call that its client repeats after it has resumed its session. */
  private KitCall call(String session, String operation, Object... arguments) {
    return kit.request(operation, arguments).as(session, "h").numbered(1, 1).send();
  }

  private Value ask(String operation, Object... arguments) {
    return kit.call("other", "h", operation, arguments).result();
  }

  @Test
  void anItemGoesToTheNextCallerAndTheAbsentOneKeepsItsPlace() {
    object(QueueObject.class);
    KitCall absent = call("absent", "get");
    KitCall second = call("second", "get");
    KitCall third = call("third", "get");
    kit.isAway("absent", true);
    ask("put", "a");
    assertThat(second.result()).isEqualTo(Value.of("a"));
    kit.isAway("absent", false);
    KitCall repeated = call("absent", "get");
    ask("put", "b");
    assertThat(absent.result()).isEqualTo(Value.of("b"));
    assertThat(repeated.result()).isEqualTo(Value.of("b"));
    assertThat(third.isAnswered()).isFalse();
  }

  @Test
  void anItemStaysInTheQueueWhileNobodyIsThere() {
    object(QueueObject.class);
    KitCall absent = call("absent", "get");
    kit.isAway("absent", true);
    ask("put", "a");
    assertThat(ask("size")).isEqualTo(Value.of(1));
    kit.isAway("absent", false);
    assertThat(absent.result()).isEqualTo(Value.of("a"));
  }

  @Test
  void aLaterCallerDoesNotWaitBehindAbsentOnes() {
    object(QueueObject.class);
    KitCall absent = call("absent", "get");
    kit.isAway("absent", true);
    ask("put", "a");
    assertThat(ask("get", 0)).isEqualTo(Value.of("a"));
    kit.endSession("absent");
    assertThat(absent.failure()).isInstanceOf(Cancelled.class);
    ask("put", "b");
    assertThat(ask("size")).isEqualTo(Value.of(1));
  }

  @Test
  void aCallThatArrivesAfterItsConnectionBrokeWaitsLikeTheOthers() {
    object(QueueObject.class);
    kit.isAway("absent", true);
    KitCall late = call("absent", "get");
    ask("put", "a");
    assertThat(late.isAnswered()).isFalse();
    assertThat(ask("get", 0)).isEqualTo(Value.of("a"));
  }

  @Test
  void aWaitThatEndsWhileItsClientIsAbsentLeavesTheLineInOrder() {
    object(QueueObject.class);
    KitCall first = call("first", "get");
    KitCall brief = call("brief", "get", 1000);
    KitCall last = call("last", "get");
    kit.isAway("brief", true);
    kit.passTime(1_000);
    assertThat(brief.hasFailed()).isTrue();
    kit.isAway("brief", false);
    ask("put", "a");
    ask("put", "b");
    assertThat(first.result()).isEqualTo(Value.of("a"));
    assertThat(last.result()).isEqualTo(Value.of("b"));
  }

  @Test
  void aPlaceInAFullQueueGoesToTheNextProducer() {
    object(QueueObject.class, "maxsize", 1);
    ask("put", "a");
    KitCall absent = call("absent", "put", "b");
    KitCall second = call("second", "put", "c");
    kit.isAway("absent", true);
    assertThat(ask("get")).isEqualTo(Value.of("a"));
    assertThat(second.isAnswered()).isTrue();
    assertThat(ask("get")).isEqualTo(Value.of("c"));
    assertThat(absent.isAnswered()).isFalse();
    kit.isAway("absent", false);
    assertThat(absent.isAnswered()).isTrue();
  }

  @Test
  void aLockGoesToTheNextCaller() {
    object(LockObject.class);
    ask("acquire");
    KitCall absent = call("absent", "acquire");
    KitCall second = call("second", "acquire");
    kit.isAway("absent", true);
    ask("release");
    assertThat(second.result()).isEqualTo(TRUE);
    kit.call("second", "h", "release").result();
    assertThat(ask("locked")).isEqualTo(Value.of(false));
    kit.isAway("absent", false);
    assertThat(absent.result()).isEqualTo(TRUE);
  }

  @Test
  void aReaderDoesNotWaitForAnAbsentWriter() {
    object(RwLockObject.class);
    ask("acquire_read");
    KitCall writer = call("absent", "acquire_write");
    KitCall reader = call("second", "acquire_read");
    assertThat(reader.isAnswered()).isFalse();
    kit.isAway("absent", true);
    assertThat(reader.result()).isEqualTo(TRUE);
    assertThat(writer.isAnswered()).isFalse();
  }

  @Test
  void aLargeRequestOfAnAbsentClientHoldsNobodyBackUntilItIsBack() {
    object(SemaphoreObject.class, "value", 3);
    ask("acquire", 2);
    KitCall large = call("absent", "acquire", 3);
    KitCall small = call("second", "acquire");
    assertThat(small.isAnswered()).isFalse();
    kit.isAway("absent", true);
    assertThat(small.result()).isEqualTo(TRUE);
    kit.isAway("absent", false);
    KitCall next = call("third", "acquire");
    kit.call("second", "h", "release").result();
    assertThat(next.isAnswered()).as("it is behind the large request again").isFalse();
    ask("release", 2);
    assertThat(large.result()).isEqualTo(TRUE);
  }

  @Test
  void aSignalGoesToAConnectedCallerAndOtherwiseWaitsForTheAbsentOne() {
    object(ConditionObject.class);
    KitCall absent = waitForSignal("absent");
    KitCall second = waitForSignal("second");
    kit.isAway("absent", true);
    signal();
    assertThat(second.result()).isEqualTo(TRUE);
    kit.call("second", "h", "release").result();
    signal();
    assertThat(absent.isAnswered()).isFalse();
    assertThat(ask("locked")).isEqualTo(Value.of(false));
    kit.isAway("absent", false);
    assertThat(absent.result()).isEqualTo(TRUE);
  }

  @Test
  void theSignalOfAClientThatDoesNotComeBackGoesToTheNext() {
    object(ConditionObject.class);
    waitForSignal("absent");
    kit.isAway("absent", true);
    signal();
    KitCall second = waitForSignal("second");
    kit.endSession("absent");
    assertThat(second.result()).isEqualTo(TRUE);
  }

  private KitCall waitForSignal(String session) {
    kit.call(session, "h", "acquire").result();
    return call(session, "await");
  }

  private void signal() {
    ask("acquire");
    ask("signal");
    ask("release");
  }

  @Test
  void anAbsentPartyOfABarrierLearnsItsIndexWhenItIsBack() {
    object(BarrierObject.class, "parties", 2);
    call("absent", "await");
    kit.isAway("absent", true);
    assertThat(ask("await")).isEqualTo(Value.of(1));
    KitCall next = kit.call("third", "h", "await");
    ask("await");
    assertThat(next.result()).isEqualTo(Value.of(0));
    kit.isAway("absent", false);
    assertThat(call("absent", "await").result()).isEqualTo(Value.of(0));
  }

  @Test
  void whoOnlyWaitedForSomethingToHappenLearnsThatItDid() {
    object(EventObject.class);
    call("absent", "await");
    kit.isAway("absent", true);
    ask("set");
    ask("clear");
    kit.isAway("absent", false);
    assertThat(call("absent", "await").result()).isEqualTo(TRUE);
  }

  @Test
  void theLatchTheJoinAndTheTopicAnswerWhoeverComesBack() {
    object(LatchObject.class, "count", 1);
    call("absent", "await");
    kit.isAway("absent", true);
    ask("count_down");
    assertThat(call("absent", "await").result()).isEqualTo(TRUE);
    kit.verify();

    object(JoinableQueueObject.class);
    ask("put", "a");
    call("absent", "join");
    kit.isAway("absent", true);
    ask("get");
    ask("task_done");
    ask("put", "b");
    assertThat(call("absent", "join").isAnswered()).isTrue();
    kit.verify();

    object(TopicObject.class);
    KitCall read = call("absent", "read", 1);
    kit.isAway("absent", true);
    ask("publish", "a");
    assertThat(read.isAnswered()).isTrue();
    assertThat(((DictValue) call("absent", "read", 1).result()).get("messages").toString()).contains("a");
  }
}
