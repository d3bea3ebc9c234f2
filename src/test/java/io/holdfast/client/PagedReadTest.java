package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.Seeds;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.types.collection.ArrayObject;
import io.holdfast.types.collection.ListObject;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PagedReadTest {
  private static final TooLarge TOO_LARGE = new TooLarge("it does not fit");

  @ParameterizedTest
  @CsvSource({"dict,keys", "dict,values", "set,members"})
  void whatStaysComesOnceAndInOrderWhileOthersComeAndGo(String type, String operation) {
    ObjectKit kit = ObjectKit.of(BuiltInTypes.all().stream().filter(one -> one.name().equals(type)).findFirst()
        .orElseThrow());
    List<Value> staying = new ArrayList<>(IntStream.range(0, 500).<Value>mapToObj(Value::of).toList());
    staying.forEach(key -> add(kit, type, key));
    Random random = Seeds.random(1);
    Value read = new PagedRead(type, operation, (asked, page) -> {
      for (int i = 0; i < 5; i++) {
        Value key = staying.remove(random.nextInt(staying.size()));
        kit.callAnonymously(type.equals("set") ? "remove" : "delete", key).result();
        add(kit, type, key);
      }
      Object[] shorter = IntStream.range(0, page.size()).mapToObj(i -> i == 1 ? Value.of(20) : page.value(i)).toArray();
      return Future.succeededFuture(kit.callAnonymously(asked, shorter).result());
    }).after(TOO_LARGE).result();
    assertThat(((ListValue) read).items()).doesNotHaveDuplicates().containsSubsequence(staying);
  }

  private static void add(ObjectKit kit, String type, Value key) {
    (type.equals("set") ? kit.callAnonymously("add", key) : kit.callAnonymously("set", key, key)).result();
  }

  @ParameterizedTest
  @CsvSource({"dict", "list", "set"})
  void aReadFailsIfAnItemIsTooLargeOrTheObjectIsGone(String type) {
    assertThat(failure(type, new TooLarge("one item"))).hasMessage("one item");
    assertThat(failure(type, new ObjectGone("dropped"))).isInstanceOf(ObjectGone.class);
  }

  private static Throwable failure(String type, Throwable ofPages) {
    return new PagedRead(type, "copy", (asked, page) -> Future.failedFuture(ofPages)).after(TOO_LARGE).cause();
  }

  @ParameterizedTest
  @CsvSource({"list,copy", "list,reversed", "array,tolist"})
  void aSequenceThatChangesBetweenTwoPagesFailsTheRead(String type, String operation) {
    ObjectKit kit = type.equals("list") ? ObjectKit.of(ListObject.class)
        : ObjectKit.of(ArrayObject.class, "typecode", "i");
    kit.callAnonymously("extend", List.of(1, 2, 1)).result();
    assertThat(read(kit, type, operation, () -> { }).result()).isEqualTo(Value.from(List.of(1, 2, 1)));
    assertThat(read(kit, type, operation, () -> kit.callAnonymously("reverse").result()).cause())
        .isInstanceOf(Failed.class).hasMessageContaining("changed while it was read");
  }

  private static Future<Value> read(ObjectKit kit, String type, String operation, Runnable afterPage) {
    return new PagedRead(type, operation, (asked, arguments) -> {
      if (asked.equals("describe")) {
        return Future.succeededFuture(kit.callAnonymously(asked).result());
      }
      Value page = kit.callAnonymously(asked, arguments.value(0), 1).result();
      afterPage.run();
      return Future.succeededFuture(page);
    }).after(TOO_LARGE);
  }
}
