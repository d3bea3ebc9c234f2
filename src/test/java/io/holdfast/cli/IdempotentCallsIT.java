package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.http.Program;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.model.Arguments;
import io.holdfast.model.SharedType;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each client repeats the calls of each other one, although they write keys and arguments in their own ways. */
@ReleaseTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("lane:commands") @Tag("actor") @Tag("client")
class IdempotentCallsIT {
  private enum Payer { HTTP, JAVA, PYTHON, NODE, SHELL }

  @SharedType("java_purse")
  public interface Purse {
    Future<Integer> pay(int amount, String note);
  }

  public static class PurseActor extends Actor<PurseActor.Paid> implements Purse {
    public record Paid(int paid) {
    }

    @Override
    protected Paid initial() {
      return new Paid(0);
    }

    @Override
    public Future<Integer> pay(int amount, String note) {
      setState(new Paid(state().paid() + amount));
      return Future.succeededFuture(state().paid());
    }
  }

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private PythonScript.Interpreter python;
  @Closing
  private TestHost host;
  @Closing
  private CommandRun worker;
  private Program http;
  private SharedObjects objects;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    python = PythonScript.assumeForClient();
    host = ServedShop.host(directory, "--actors", PurseActor.class.getName(), "--http", "127.0.0.1:0").start();
    worker = CommandRun.fork(Path.of("src/test/python"), environment(), "worker", "purses", "--at",
        host.at("python"), "--processes", "1");
    http = new Program(vertx, host.port("http")).signedIn();
    objects = await(SharedObjects.connect(vertx, host.at("bridge"), TestHost.KEY));
    until("the worker has offered its class", () -> http.get("/api/objects/python_purse/1").status() == 200);
  }

  private Map<String, String> environment() {
    return Map.of(AuthKey.VARIABLE, TestHost.KEY, "PYTHONDONTWRITEBYTECODE", "1",
        "PATH", python.program().getParent() + File.pathSeparator + System.getenv("PATH"),
        "PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"java_purse", "python_purse"})
  void eachKeyPaysOnce(String type) throws Exception {
    List<String> keys = new ArrayList<>();
    List<String> totals = new ArrayList<>();
    for (Payer first : Payer.values()) {
      keys.add("event \"" + first + "\" \\1");
      totals.add(String.valueOf(20 * keys.size()));
      assertThat(pay(first, type, keys)).as("%s", first).isEqualTo(totals);
    }
    for (Payer again : Payer.values()) {
      assertThat(pay(again, type, keys)).as("%s", again).isEqualTo(totals);
    }
    assertThat(host.call(type + "/1", "pay", "0", "nothing")).isEqualTo("100");
    assertThat(host.run("call", "--idempotency-key", keys.get(0), type + "/1", "pay", "21", "tea").code()).isEqualTo(1);
  }

  @Test
  void aWorkerFinishesTheMethodAfterItsDeadlineAndTheRepeatGetsItsAnswer(@TempDir Path gate) throws Exception {
    Arguments where = Arguments.positional(Value.of(gate.toString()));
    assertThatThrownBy(objects.idempotentCall("a", "python_purse/slow", "pay_slowly", where,
        Duration.ofSeconds(3))::await).isInstanceOf(Unknown.class);
    Future<Value> repeat = objects.idempotentCall("a", "python_purse/slow", "pay_slowly", where, null);
    Files.createFile(gate.resolve("go"));
    assertThat(await(repeat)).isEqualTo(Value.of(1));
    assertThat(gate.resolve("runs")).hasContent("x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"java_purse", "python_purse"})
  void argumentsThatAreRefusedDoNotUseUpTheKey(String type) {
    String path = "/api/actors/" + type + "/wrong/pay";
    assertThat(http.with("Idempotency-Key", "k").post(path, "{\"note\": \"tea\"}").status()).isIn(400, 422);
    assertThat(http.call(path, "[20, \"tea\"]")).isEqualTo(20);
  }

  private List<String> pay(Payer payer, String type, List<String> keys) throws Exception {
    if (payer == Payer.PYTHON) {
      return PythonScript.run(python, environment(), Path.of("src/test/python/purses.py"),
          Stream.concat(Stream.of(host.at("bridge"), type), keys.stream()).toArray());
    }
    if (payer == Payer.NODE) {
      return NodeProgram.run(Stream.concat(Stream.of("src/test/node/purses.mjs", host.at("bridge"), TestHost.KEY,
          type), keys.stream()).toArray(String[]::new));
    }
    List<String> totals = new ArrayList<>();
    for (String key : keys) {
      totals.add(switch (payer) {
        case HTTP -> http.with("Idempotency-Key", key)
            .call("/api/actors/" + type + "/1/pay", "{\"note\": \"tea\", \"amount\": 20}").toString();
        case JAVA -> type.equals("java_purse")
            ? await(objects.idempotent(objects.actor(Purse.class, "1"), key).pay(20, "tea")).toString()
            : ValueJson.toText(await(objects.idempotentCall(key, type + "/1", "pay",
                Arguments.positional(Value.of(20), Value.of("tea")), null)));
        default -> succeeded(host.run("call", "--idempotency-key", key, type + "/1", "pay", "20", "tea")).out().get(0);
      });
    }
    return totals;
  }
}
