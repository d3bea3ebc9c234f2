package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitPerTest;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.types.collection.ArrayObject;
import io.holdfast.types.collection.DictObject;
import io.holdfast.types.collection.ListObject;
import io.holdfast.types.collection.SetObject;
import io.holdfast.types.queue.QueueObject;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a client has not received returns to its place when the session ends, also after a restart. */
class UnreadAnswersTest extends KitPerTest {
  private long calls;

  /** A call of a client that confirms answers, and has confirmed none. */
  private KitCall take(String operation, Object... arguments) {
    return kit.request(operation, arguments).as("taker", "").numbered(++calls, 1).confirming().send();
  }

  private void received(long call) {
    kit.request(ObjectRuntime.RECEIVED, call).as("taker", "").send().result();
  }

  @Test
  void itemsOfAQueueReturnInTheirOrder() {
    object(QueueObject.class);
    call("put_many", Value.list(Value.of("a"), Value.of("b"), Value.of("c"), Value.of("d"), Value.of("e")));
    assertThat(take("get").isToConfirm()).isTrue();
    take("get_many", 2);
    kit.call("other", "", "get").result();
    kit.endSession("taker");
    assertThat(call("peek_many")).isEqualTo(Value.list(Value.of("a"), Value.of("b"), Value.of("c"), Value.of("e")));
    assertThat(kit.losses()).isEmpty();
  }

  @Test
  void anItemWhoseKeyWasTakenMeanwhileKeepsNoOtherItemAway() {
    object(QueueObject.class);
    call("put_many", List.of("a", "b"));
    call("put_unique", "first", "key");
    take("get_many", 3);
    call("put_unique", "second", "key");
    kit.endSession("taker");
    assertThat(call("peek_many")).isEqualTo(Value.from(List.of("a", "b", "second")));
    assertThat(kit.losses()).singleElement().satisfies(loss -> assertThat(loss.what()).isEqualTo("items"));
  }

  @Test
  void whatWasReceivedIsGone() {
    object(QueueObject.class);
    call("put_many", Value.list(Value.of("a"), Value.of("b"), Value.of("c")));
    take("get");
    take("get");
    take("get");
    received(2);
    kit.answersRead("taker", 2);
    kit.endSession("taker");
    assertThat(call("peek_many")).isEqualTo(Value.list(Value.of("c")));
  }

  @Test
  void aCallWithAHigherFloorConfirmsToo() {
    object(QueueObject.class);
    call("put", "a");
    take("get");
    kit.request("get").as("taker", "").numbered(2, 2).confirming().send();
    kit.endSession("taker");
    assertThat(call("size")).isEqualTo(Value.of(0));
  }

  @Test
  void aClientThatDoesNotConfirmIsTrustedToHaveReceivedEverything() {
    object(QueueObject.class);
    call("put", "a");
    assertThat(kit.request("get").as("taker", "").numbered(1, 1).send().isToConfirm()).isFalse();
    kit.endSession("taker");
    assertThat(call("size")).isEqualTo(Value.of(0));
  }

  @Test
  void onlyAnswersThatContainSomethingRemovedAreToBeConfirmed() {
    object(QueueObject.class);
    assertThat(take("put", "a").isToConfirm()).isFalse();
    assertThat(take("size").isToConfirm()).isFalse();
    KitCall waiting = take("get");
    assertThat(waiting.isToConfirm()).isTrue();
    KitCall later = take("get");
    call("put", "b");
    assertThat(later.isToConfirm()).isTrue();
    assertThat(kit.request("get").as("taker", "").numbered(4, 1).confirming().send().isToConfirm())
        .as("a repeat gets the same answer").isTrue();
  }

  @Test
  void aWaitingCallerGetsWhatReturns() {
    object(QueueObject.class);
    call("put", "a");
    take("get");
    KitCall next = kit.callAnonymously("get");
    kit.endSession("taker");
    assertThat(next.result()).isEqualTo(Value.of("a"));
  }

  @Test
  void whatABatchTookReturnsToo() {
    object(QueueObject.class);
    call("put_many", Value.list(Value.of("a"), Value.of("b"), Value.of("c")));
    KitCall batch = take("batch", List.of(Map.of("op", "get"), Map.of("op", "put", "args", List.of("d")),
        Map.of("op", "get")));
    assertThat(batch.isToConfirm()).isTrue();
    kit.endSession("taker");
    assertThat(call("peek_many")).isEqualTo(Value.from(List.of("a", "b", "c", "d")));
  }

  @Test
  void whatIsPoppedFromCollectionsReturns() {
    object(ListObject.class);
    call("extend", Value.list(Value.of(1), Value.of(2), Value.of(3)));
    take("pop", 0);
    take("pop", 0);
    kit.endSession("taker");
    assertThat(call("copy")).isEqualTo(Value.list(Value.of(1), Value.of(2), Value.of(3)));
    kit.verify();

    object(DictObject.class);
    call("set", "a", 1);
    call("set", "b", 2);
    take("pop", "a");
    take("popitem");
    call("set", "b", 3);
    kit.endSession("taker");
    assertThat(call("get_item", "a")).isEqualTo(Value.of(1));
    assertThat(call("get_item", "b")).as("somebody has set it since").isEqualTo(Value.of(3));
    assertThat(kit.losses()).singleElement().satisfies(loss -> assertThat(loss.what()).isEqualTo("entries"));
    kit.verify();

    object(SetObject.class);
    call("add", "a");
    take("pop");
    kit.endSession("taker");
    assertThat(call("contains", "a")).isEqualTo(Value.of(true));
    kit.verify();

    object(ArrayObject.class, "typecode", "i");
    call("extend", Value.list(Value.of(1), Value.of(2)));
    take("pop", 0);
    kit.endSession("taker");
    assertThat(call("tolist")).isEqualTo(Value.list(Value.of(1), Value.of(2)));
  }
}
