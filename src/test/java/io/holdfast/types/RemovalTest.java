package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.object.SharedObject;
import io.holdfast.types.collection.DictObject;
import io.holdfast.types.collection.ListObject;
import io.holdfast.types.collection.SetObject;
import io.holdfast.types.queue.QueueObject;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a caller cannot receive stays in the object. */
class RemovalTest {
  private static final TooLarge REFUSAL = new TooLarge("too long for this caller");

  private static Object[] arguments(String text) {
    return text == null ? new Object[0] : Stream.of(text.split(" "))
        .map(each -> each.matches("\\d+") ? (Object) Long.valueOf(each) : each.equals("null") ? null : each).toArray();
  }

  private static ObjectKit filled(String type) {
    Class<? extends SharedObject<?>> implementation = switch (type) {
      case "queue" -> QueueObject.class;
      case "list" -> ListObject.class;
      case "dict" -> DictObject.class;
      default -> SetObject.class;
    };
    ObjectKit kit = ObjectKit.of(implementation);
    for (String item : List.of("a", "b", "c")) {
      switch (type) {
        case "queue" -> kit.call("s", "h", "put", item).result();
        case "list" -> kit.call("s", "h", "append", item).result();
        case "dict" -> kit.call("s", "h", "set", item, 1).result();
        default -> kit.call("s", "h", "add", item).result();
      }
    }
    return kit;
  }

  @ParameterizedTest
  @CsvSource({"queue, get, , peek_many", "queue, get_nowait, , peek_many", "queue, get_many, 2, peek_many",
      "queue, drain, , peek_many", "queue, lease, , peek_many", "queue, lease_many, 2, peek_many",
      "list, pop, , copy", "list, pop, 0, copy", "dict, pop, b, copy", "dict, pop_or, b null, copy",
      "dict, popitem, , copy", "set, pop, , copy"})
  void anOperationWhoseCallerCannotReceiveTheResultHasNoEffect(String type, String operation, String arguments,
      String read) {
    try (ObjectKit kit = filled(type)) {
      Value before = kit.call("s", "h", read).result();
      Value facts = ((DictValue) kit.call("s", "h", "describe").result()).get("facts");
      KitCall refused = kit.request(operation, arguments(arguments)).as("s", "h").refusing(REFUSAL).send();
      assertThat(refused.failure()).isSameAs(REFUSAL);
      assertThat(kit.call("s", "h", read).result()).isEqualTo(before);
      assertThat(((DictValue) kit.call("s", "h", "describe").result()).get("facts")).isEqualTo(facts);
      kit.call("s", "h", operation, arguments(arguments)).result(); // another caller receives it
      kit.verify();
    }
  }

  @Test
  void theNextWaiterGetsWhatTheFirstCannotReceive() {
    try (ObjectKit kit = ObjectKit.of(QueueObject.class)) {
      KitCall first = kit.request("get").as("s1", "h").refusing(REFUSAL).send();
      KitCall second = kit.call("s2", "h", "get");
      assertThat(kit.call("s3", "h", "put", "item").hasFailed()).isFalse();
      assertThat(first.failure()).isSameAs(REFUSAL);
      assertThat(second.result()).isEqualTo(Value.of("item"));
      kit.verify();
    }
  }

  @Test
  void anItemThatNoWaiterCanReceiveStays() {
    try (ObjectKit kit = ObjectKit.of(QueueObject.class)) {
      KitCall waiting = kit.request("get").as("s1", "h").refusing(REFUSAL).send();
      kit.call("s3", "h", "put", "item");
      assertThat(waiting.failure()).isSameAs(REFUSAL);
      assertThat(kit.call("s3", "h", "get").result()).isEqualTo(Value.of("item"));
      kit.verify();
    }
  }

  @Test
  void aRepeatThatWaitsWithARefusedCallIsRefusedToo() {
    try (ObjectKit kit = ObjectKit.of(QueueObject.class)) {
      KitCall first = kit.request("get").as("s1", "h").numbered(1, 1).refusing(REFUSAL).send();
      KitCall repeat = kit.request("get").as("s1", "h").numbered(1, 1).refusing(REFUSAL).send();
      kit.call("s3", "h", "put", "item");
      assertThat(first.failure()).isSameAs(REFUSAL);
      assertThat(repeat.failure()).isSameAs(REFUSAL);
      assertThat(kit.call("s3", "h", "size").result()).isEqualTo(Value.of(1));
      kit.verify();
    }
  }

  @Test
  void aBatchWhoseResultsCannotBeReceivedHasNoEffect() {
    try (ObjectKit kit = filled("queue")) {
      KitCall batch = kit.request("batch", List.of(DictValue.of("op", "get"), DictValue.of("op", "put", "args",
          List.of("d")))).as("s", "h").refusing(REFUSAL).send();
      assertThat(batch.failure()).isSameAs(REFUSAL);
      assertThat(kit.call("s", "h", "peek_many").result()).hasToString("['a', 'b', 'c']");
      kit.verify();
    }
  }
}
