package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.ScriptedHost.Connection;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.LongTest;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The Java client leaves its host when another one advises it to, and only then. */
class MovingClientTest {
  private static final JsonObject NO_LEADER = new JsonObject().put("type", "pong").put("leader", false);
  /** So long that the client does not give up a silent host by itself. */
  private static final long LEASE_MS = 60_000;

  private final Vertx vertx = Vertx.vertx();
  private SharedObjects objects;

  @AfterEach
  void end() {
    await(objects.close());
    await(vertx.close());
  }

  /** It answers {@code get} with its name. Only a host that is not the client's own answers {@code add}. */
  private ScriptedHost host(String name, BiConsumer<JsonObject, Connection> asked) {
    JsonObject welcome = new JsonObject().put("cluster", true).put("node", name).put("confirms", true);
    return await(new ScriptedHost(vertx, welcome, (frame, from) -> {
      switch (frame.getJsonObject("body").getString("op", "")) {
        case "advise" -> asked.accept(frame, from);
        case "create" -> from.result(frame, ScriptedHost.made(frame, 5));
        case "get" -> from.taken(frame, name);
        case "add" -> {
          if (!name.equals("own")) {
            from.result(frame, 1);
          }
        }
        default -> { }
      }
    }).open());
  }

  private static BiConsumer<JsonObject, Connection> says(boolean move) {
    return (frame, from) -> from.answer(frame, ScriptedHost.proof(frame).put("move", move));
  }

  private ScriptedHost mute(String name) {
    return host(name, (frame, from) -> { });
  }

  private void connect(ScriptedHost... hosts) {
    String all = Stream.of(hosts).map(host -> "127.0.0.1:" + host.port()).collect(Collectors.joining(","));
    objects = await(SharedObjects.connect(vertx,
        BridgeAddress.of(all, new String(RawClient.KEY, StandardCharsets.UTF_8)).withLeaseMs(LEASE_MS)));
  }

  private String hostInUse() {
    return await(objects.queue("jobs", String.class).get());
  }

  @Test
  void itLeavesAHostWithoutALeaderAndRepeatsItsCalls() {
    ScriptedHost own = mute("own");
    ScriptedHost silent = mute("silent");
    ScriptedHost better = host("better", says(true));
    connect(own, silent, better);
    assertThat(hostInUse()).isEqualTo("own");
    own.onPing(from -> from.say(NO_LEADER));

    assertThat(await(objects.counter("hits").add(1))).isEqualTo(1);

    JsonObject question = better.heard("advise").get(0);
    assertThat(question.getString("node")).isEqualTo("own");
    assertThat(question.getBoolean("leader")).isFalse();
    assertThat(better.heard("prove").get(0).getJsonObject("resume").getString("session")).isEqualTo("s");
    assertThat(silent.heard("prove")).isEmpty();
  }

  @Test
  void aPongDoesNotShowThatTheLeaderHasAConfirmation() {
    ScriptedHost own = mute("own");
    Promise<Void> asked = Promise.promise();
    ScriptedHost better = host("better", says(true).andThen((frame, from) -> asked.tryComplete()));
    connect(own, better);
    assertThat(hostInUse()).isEqualTo("own");
    own.onPing(from -> from.say(NO_LEADER));
    await(asked.future());

    await(objects.counter("hits").add(1));

    assertThat(better.heard("holdfast.received")).isEqualTo(own.heard("holdfast.received")).hasSize(1);
  }

  @Test
  @LongTest
  void itLeavesASilentHost() {
    ScriptedHost own = mute("own");
    ScriptedHost better = host("better", says(true));
    own.onPing(from -> { });
    connect(own, better);

    await(objects.counter("hits").add(1));

    assertThat(better.heard("advise").get(0).getBoolean("leader")).isNull();
  }

  @Test
  @LongTest
  void itStaysIfTheOthersSayNoOrAreTooOldOrLackTheKey() {
    ScriptedHost own = mute("own");
    Promise<Void> askedAgain = Promise.promise();
    AtomicInteger questions = new AtomicInteger();
    List<ScriptedHost> others = List.of(
        host("old", (frame, from) -> from.refuse(frame, 5, "BadArguments", "it has no such operation")),
        host("foreign", (frame, from) -> from.answer(frame, new JsonObject().put("proof", "AAAA").put("move", true))),
        host("no", says(false).andThen((frame, from) -> {
          if (questions.incrementAndGet() == 2) {
            askedAgain.complete();
          }
        })));
    own.onPing(from -> from.say(NO_LEADER));
    connect(own, others.get(0), others.get(1), others.get(2));

    await(askedAgain.future());

    assertThat(hostInUse()).isEqualTo("own");
    assertThat(own.heard("prove")).hasSize(1);
    assertThat(others).allSatisfy(other -> assertThat(other.heard("prove")).isEmpty());
  }

  @Test
  @LongTest
  void itWithdrawsItsQuestionWhenItsHostHasALeaderAgain() {
    ScriptedHost own = mute("own");
    Promise<Connection> asked = Promise.promise();
    Promise<Void> withdrawn = Promise.promise();
    ScriptedHost other = host("other", (frame, from) -> {
      from.socket().closeHandler(gone -> withdrawn.tryComplete());
      asked.tryComplete(from);
    });
    own.onPing(from -> from.say(asked.future().isComplete() ? new JsonObject().put("type", "pong") : NO_LEADER));
    connect(own, other);

    await(withdrawn.future());

    assertThat(hostInUse()).isEqualTo("own");
    assertThat(other.heard("advise")).hasSize(1);
  }
}
