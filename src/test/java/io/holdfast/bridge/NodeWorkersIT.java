package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cli.NodeProgram;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.kit.CommandRun;
import io.holdfast.model.JavaValues;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A worker in Node, clients/node, in a process of its own. Skipped where Node is not installed. */
class NodeWorkersIT extends BridgeHost {
  private SharedObjects caller;

  @Override
  BridgeOptions options() {
    return super.options().setFrameBytes(1 << 20);
  }

  @BeforeEach
  void connect() {
    caller = await(SharedObjects.connect(vertx()));
  }

  private CommandRun worker(int port) throws Exception {
    CommandRun worker = closing(NodeProgram.start(Path.of("."), "src/test/node/worker_cases.mjs",
        "127.0.0.1:" + port, HexFormat.of().formatHex(RawClient.KEY)));
    worker.awaitLine("ATTACHED");
    return worker;
  }

  private Future<Value> call(String function, Object... arguments) {
    return caller.call("workers", "call", function, List.of(arguments));
  }

  private String account(Object... arguments) {
    DictValue made = (DictValue) await(caller.call("workers", "make", "Account", List.of(arguments)));
    return ((StringValue) made.get("id")).value();
  }

  private Future<Value> invoke(String object, String method, Object... arguments) {
    return invoke(object, method, List.of(arguments), Map.of());
  }

  private Future<Value> invoke(String object, String method, List<?> arguments, Map<String, ?> named) {
    return caller.call("workers", "invoke", object, method, arguments, named)
        .map(result -> ((DictValue) result).get("result"));
  }

  @Test
  void valuesArriveAndReturnAsTheyAre() throws Exception {
    worker(bridge().port());
    for (Object each : List.of(1, -2.5, "ü", true, List.of(1, List.of()), Map.of("$a", Map.of("$$b", 2)), Set.of(3, 4),
        new byte[] {0, -1}, Long.MAX_VALUE, Double.POSITIVE_INFINITY, Map.of(7, "seven"),
        Instant.parse("2026-01-31T12:00:00.001Z"))) {
      Value value = JavaValues.toValue(each);
      assertThat(await(call("echo", value))).isEqualTo(value);
    }
    assertThat(await(caller.call("workers", "call", "echo"))).isEqualTo(Value.none());
  }

  @Test
  void anObjectRunsOneMethodAtATime() throws Exception {
    worker(bridge().port());
    String account = account("ann");
    List<Future<Value>> sums = IntStream.range(0, 50).mapToObj(i -> invoke(account, "add", 1)).toList();
    for (int i = 0; i < sums.size(); i++) {
      assertThat(await(sums.get(i))).isEqualTo(Value.of(i + 1));
    }
    assertThat(await(invoke(account, "add", List.of(10), Map.of("times", 5)))).isEqualTo(Value.of(100));
    assertThat(await(invoke(account, "__str__"))).isEqualTo(Value.of("Account { owner: 'ann', sum: 100 }"));
  }

  @Test
  void aCallThatGoesWrongFailsAloneAndSaysWhy() throws Exception {
    worker(bridge().port());
    String account = account("ann");
    assertThatThrownBy(() -> await(invoke(account, "refuse"))).isInstanceOfSatisfying(Failed.class, failed -> {
      assertThat(failed.type()).isEqualTo("NoBudget");
      assertThat(failed).hasMessage("only 4 left");
      assertThat(failed.remoteStack()).contains("worker_cases.mjs");
    });
    assertThatThrownBy(() -> account()).isInstanceOf(Failed.class).hasMessage("an account has an owner");
    for (String hidden : List.of("_hidden", "constructor", "__proto__")) {
      assertThatThrownBy(() -> await(invoke(account, hidden))).hasMessageContaining("there are add, refuse, die");
    }
    assertThatThrownBy(() -> await(call("fail"))).isInstanceOf(Failed.class).hasMessage("just text");
    assertThatThrownBy(() -> await(call("code"))).isInstanceOf(Failed.class)
        .hasMessageContaining("its result cannot be sent: a function is no value");
    assertThatThrownBy(() -> await(call("text", 2 << 20))).isInstanceOf(Failed.class)
        .hasMessageContaining("its result cannot be sent").hasMessageContaining("a frame has at most 1048576");
    assertThat(await(call("text", 3))).isEqualTo(Value.of("xxx"));
  }

  @Test
  void aWorkerThatDiesTakesItsObjectsAlong() throws Exception {
    worker(bridge().port());
    String account = account("ann");
    assertThatThrownBy(() -> await(invoke(account, "die"))).isInstanceOf(Unknown.class);
    assertThatThrownBy(() -> await(invoke(account, "add", 1))).isInstanceOf(ObjectGone.class);
    Future<Value> echo = call("echo", 1); // waits for another worker
    worker(bridge().port());
    assertThat(await(echo)).isEqualTo(Value.of(1));
  }

  @Test
  void aWorkerAttachesAgainWhenItsConnectionWasBroken() throws Exception {
    CuttingProxy network = await(new CuttingProxy(vertx(), bridge().port()).open());
    try {
      worker(network.port());
      String account = account("ann");
      network.cut();
      assertThatThrownBy(() -> await(invoke(account, "add", 1))) // was it taken before the host noticed?
          .isInstanceOfAny(ObjectGone.class, Unknown.class);
      assertThat(await(call("echo", 1))).isEqualTo(Value.of(1));
      assertThatThrownBy(() -> await(invoke(account, "add", 1))).isInstanceOf(ObjectGone.class);
      assertThat(await(invoke(account("bob"), "add", 2))).isEqualTo(Value.of(2));
    } finally {
      await(network.close());
    }
  }

  private int attached() {
    return ((ListValue) ((DictValue) await(caller.call("workers", "offered"))).get("workers")).items().size();
  }

  @Test
  void closingFinishesWhatRunsAndEndsTheProcess() throws Exception {
    CommandRun worker = worker(bridge().port());
    assertThat(await(call("close"))).isEqualTo(Value.of("last"));
    worker.awaitLine("CLOSED");
    assertThat(worker.ended().code()).isZero();
    assertThat(attached()).isZero();
  }
}
