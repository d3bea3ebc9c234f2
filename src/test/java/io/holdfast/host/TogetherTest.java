package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.session.Session;
import io.holdfast.kit.Await;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches over several objects: all calls take effect, or none, also after a restart. */
class TogetherTest {
  @TempDir
  Path data;

  @Closing
  private KeptHost host;

  @BeforeEach
  void start() {
    host = KeptHost.start(data);
  }

  private void restart() {
    host.close();
    host = KeptHost.start(data);
  }

  private static DictValue call(String object, String operation, Object... arguments) {
    return DictValue.of("object", object, "op", operation, "args", Arrays.asList(arguments));
  }

  private static DictValue with(DictValue call, String field, Object value) {
    Map<Value, Value> entries = new LinkedHashMap<>(call.entries());
    entries.put(Value.of(field), Value.from(value));
    return new DictValue(entries);
  }

  private static DictValue must(DictValue call, String be, Object value) {
    return with(call, "must", Map.of("be", be, "value", value));
  }

  private Value batch(Object... calls) {
    return host.call("", "batch", List.of(calls));
  }

  private long number(String counter) {
    return ((IntValue) host.call(counter, "get")).value();
  }

  private static Object[] payment(String from, String to, long amount) {
    return new Object[] {must(call(from, "add", -amount), ">=", 0), call(to, "add", amount)};
  }

  @Test
  void anItemMovesFromOneQueueToAnother() {
    host.make("queue", "jobs").make("queue", "done").make("dict", "owners");
    host.call("jobs", "put", "a");
    assertThat(batch(call("jobs", "get"),
        with(call("done", "put", (Object) null), "use", List.of(Map.of("argument", 0, "result", 0))),
        with(call("owners", "set", null, "ann"), "use", List.of(Map.of("argument", 0, "result", 0)))))
        .isEqualTo(Value.from(Arrays.asList("a", null, null)));
    restart();
    assertThat(host.call("jobs", "size")).isEqualTo(Value.of(0));
    assertThat(host.call("owners", "get_item", "a")).isEqualTo(Value.of("ann"));
    assertThat(host.call("done", "get")).isEqualTo(Value.of("a"));
    assertThatThrownBy(() -> batch(call("done", "put", "b"), call("jobs", "get", 0))).isInstanceOf(Empty.class)
        .hasMessageContaining("call 2 of 2 of the batch, 'jobs.get'");
    assertThat(host.call("done", "size")).isEqualTo(Value.of(0));
  }

  @Test
  void aPaymentNeedsEnoughMoney() {
    host.make("counter", "ann", "value", 10).make("counter", "bob");
    assertThat(batch(payment("ann", "bob", 7))).isEqualTo(Value.from(List.of(3, 7)));
    assertThatThrownBy(() -> batch(payment("ann", "bob", 7))).isInstanceOfSatisfying(Failed.class, failed ->
        assertThat(failed.type()).isEqualTo("RequirementError"))
        .hasMessageContaining("'ann.add': the result is -4, but must be >= 0");
    assertThatThrownBy(() -> batch(call("bob", "add", 1), must(call("ann", "get"), "!=", 3)))
        .isInstanceOf(Failed.class);
    assertThat(List.of(number("ann"), number("bob"))).containsExactly(3L, 7L);
  }

  @Test
  void whatCannotBePartOfABatchIsRefused() {
    host.make("counter", "ann").make("counter", "bob").make("counter", "brief", "durability", "memory");
    assertThatThrownBy(() -> batch(call("ann", "add", 1), call("nobody", "add", 1))).isInstanceOf(NoSuchObject.class);
    assertThatThrownBy(() -> batch(call("ann", "add", 1), call("brief", "add", 1))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("the journal keeps only one of them");
    assertThatThrownBy(() -> batch(call("ann", "add", 1), call("bob", "drop"))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("'bob.drop'");
    assertThatThrownBy(() -> batch(call("ann", "add", 1), call("", "status"))).isInstanceOf(BadArguments.class);
    assertThatThrownBy(() -> batch(must(call("ann", "add", 1), "~", 1), call("bob", "get")))
        .isInstanceOf(BadArguments.class).hasMessageContaining("'must' compares");
    assertThatThrownBy(() -> batch(call("ann", "add", 1), with(call("bob", "add", (Object) null), "use",
        List.of(Map.of("argument", 0, "result", 1))))).isInstanceOf(BadArguments.class).hasMessageContaining("'use'");
    assertThat(batch()).isEqualTo(Value.list());
    assertThat(List.of(number("ann"), number("bob"), number("brief"))).containsExactly(0L, 0L, 0L);
  }

  @Test
  void aRepeatGetsTheFirstAnswerAlsoAfterARestart() {
    host.make("counter", "ann", "value", 10).make("counter", "bob");
    Session session = host.session(60_000);
    Object[] payment = {call("ann", "get"), call("bob", "add", 1)}; // the first object only looks
    Value first = host.call(session, 1, "", "batch", List.of(payment));
    assertThat(host.call(session, 1, "", "batch", List.of(payment))).isEqualTo(first);
    restart();
    assertThat(host.call(host.resume(session), 1, "", "batch", List.of(payment))).isEqualTo(first);
    assertThat(number("bob")).isEqualTo(1);
  }

  private Value unread(Session session, long callId, Object... calls) {
    TestCall batch = new TestCall("", "batch", new Caller(session.id(), "", callId, 1), Call.NO_DEADLINE,
        List.of(calls)).confirming();
    Value results = await(batch.sendTo(host.host()));
    assertThat(batch.isToConfirm()).isTrue();
    return results;
  }

  @LongTest
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatTheCallerHasNotReceivedReturns(boolean afterARestart) {
    host.make("counter", "count").make("queue", "jobs").make("queue", "more").make("queue", "done");
    host.call("jobs", "put_many", List.of("a", "b", "c"));
    host.call("more", "put_many", List.of(1, 2, 3));
    Session session = host.session(60_000);
    unread(session, 1, call("jobs", "get"), call("more", "get"));
    unread(session, 2, call("jobs", "get"), call("more", "get"), call("count", "add"));
    unread(session, 3, call("jobs", "get"), call("more", "get"),
        with(call("done", "put", (Object) null), "use", List.of(Map.of("argument", 0, "result", 1))));
    for (String object : List.of("jobs", "more")) {
      TestCall received = new TestCall(object, ObjectRuntime.RECEIVED, new Caller(session.id(), "", 0, 0),
          Call.NO_DEADLINE, 1);
      await(received.sendTo(host.host()));
    }
    if (afterARestart) {
      restart();
    }
    await(host.host().sessions().end(host.host().sessions().find(session.id())));
    for (int look = 0; look < 2; look++) {
      assertThat(host.call("jobs", "peek_many", 9)).as("the first was received")
          .isEqualTo(Value.from(List.of("b", "c")));
      assertThat(host.call("more", "peek_many", 9)).as("the last was passed on").isEqualTo(Value.from(List.of(2)));
      assertThat(host.call("done", "peek_many", 9)).isEqualTo(Value.from(List.of(3)));
      assertThat(number("count")).isEqualTo(1);
      restart();
    }
  }

  @Test
  void aRepeatDoesNotRunWhenItsFirstObjectWasMadeAgain() {
    host.make("counter", "ann").make("counter", "bob");
    Session session = host.session(60_000);
    Object[] payment = {call("ann", "add", -1), call("bob", "add", 1)};
    host.call(session, 1, "", "batch", List.of(payment));
    host.call("ann", "drop");
    host.make("counter", "ann");
    assertThatThrownBy(() -> host.call(session, 1, "", "batch", List.of(payment))).isInstanceOf(Unknown.class)
        .hasMessageContaining("has run before");
    assertThat(List.of(number("ann"), number("bob"))).containsExactly(0L, 1L);
  }

  @Test
  void whoWaitsIsServedAfterwards() {
    host.make("queue", "jobs").make("counter", "ann");
    Session session = host.session(60_000);
    Future<Value> waiting = host.start(session, 1, "jobs", "get");
    until("a waiting caller", () -> ((DictValue) host.call("jobs", "describe")).get("waiting").equals(Value.of(1)));
    assertThat(batch(call("ann", "add", 1), call("jobs", "put", "x"), call("jobs", "size")))
        .isEqualTo(Value.from(Arrays.asList(1, null, 1)));
    assertThat(await(waiting)).isEqualTo(Value.of("x"));
  }

  /** Each batch needs two of the objects, in any order. */
  @Test
  void batchesThatNeedTheSameObjectsDoNotWaitForEachOther() {
    List<String> accounts = List.of("a", "b", "c", "d", "e");
    accounts.forEach(name -> host.make("counter", name, "value", 100));
    Random random = new Random(7);
    List<Future<?>> payments = new ArrayList<>();
    List<Future<Value>> looks = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      String from = accounts.get(random.nextInt(5));
      String to = accounts.get(random.nextInt(5));
      payments.add(TestCall.call(host.host(), "", "batch", List.of(payment(from, to, random.nextInt(60))))
          .otherwiseEmpty());
      if (i % 50 == 0) {
        looks.add(TestCall.call(host.host(), "", "batch", accounts.stream().map(name -> call(name, "get")).toList()));
      }
    }
    payments.forEach(Await::await);
    looks.forEach(look -> assertThat(sum(await(look))).isEqualTo(500));
    restart();
    assertThat(accounts.stream().mapToLong(this::number).sum()).isEqualTo(500);
  }

  private static long sum(Value numbers) {
    return ((ListValue) numbers).items().stream().mapToLong(number -> ((IntValue) number).value()).sum();
  }
}
