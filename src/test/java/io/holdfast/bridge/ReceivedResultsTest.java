package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bridge.ScriptedHost.Connection;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What a call removed goes to the program, which the host is told, or back to its place. A release is made although
 * nobody waits for it any more.
 */
class ReceivedResultsTest {
  private static final String RECEIVED = "holdfast.received";

  private final Map<String, BiConsumer<JsonObject, Connection>> script = new ConcurrentHashMap<>();
  private final Map<String, Promise<JsonObject>> awaited = new ConcurrentHashMap<>();
  private final Vertx vertx = Vertx.vertx();
  private ScriptedHost host;
  private SharedObjects objects;

  @BeforeEach
  void begin() {
    script.put("create", (frame, from) -> from.result(frame, ScriptedHost.made(frame, 5)));
  }

  @AfterEach
  void end() {
    host.accept();
    await(objects.close());
    await(host.close());
    await(vertx.close());
  }

  private void connect(JsonObject welcome, long leaseMs) {
    host = await(new ScriptedHost(vertx, welcome, (frame, from) -> {
      String operation = frame.getJsonObject("body").getString("op", frame.getString("address"));
      script.getOrDefault(operation, (unused, nobody) -> { }).accept(frame, from);
      heard(operation).tryComplete(frame.getJsonObject("body"));
    }).open());
    objects = await(SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", host.port(), RawClient.KEY)
        .withLeaseMs(leaseMs)));
  }

  private void connect() {
    connect(new JsonObject().put("confirms", true), 10_000);
  }

  /** Completes when the host has heard this operation, or something at this address. */
  private Promise<JsonObject> heard(String what) {
    return awaited.computeIfAbsent(what, first -> Promise.promise());
  }

  /** Answers the first call of an operation in one way, and later ones in another. */
  private static BiConsumer<JsonObject, Connection> first(BiConsumer<JsonObject, Connection> one,
      BiConsumer<JsonObject, Connection> later) {
    boolean[] asked = {false};
    return (frame, from) -> {
      BiConsumer<JsonObject, Connection> now = asked[0] ? later : one;
      asked[0] = true;
      now.accept(frame, from);
    };
  }

  @Test
  void theHostIsToldWhatTheProgramHas() {
    connect();
    script.put("get", (frame, from) -> from.taken(frame, "item"));
    script.put("put", (frame, from) -> from.result(frame, null));
    SharedQueue<String> jobs = objects.queue("jobs", String.class);
    await(jobs.put("item"));
    assertThat(await(jobs.get())).isEqualTo("item");
    JsonObject received = await(heard(RECEIVED).future());
    assertThat(received.getLong("call")).isEqualTo(host.heard("get").get(0).getLong("call"));
    assertThat(host.heard(RECEIVED)).hasSize(1);
    assertThat(host.heard("prove").get(0).getBoolean("confirms")).isTrue();
  }

  @Test
  void whatIsToldAsTheConnectionBreaksIsToldAgain() {
    connect();
    script.put("get", (frame, from) -> from.taken(frame, "item"));
    Promise<JsonObject> again = Promise.promise();
    script.put(RECEIVED, first((frame, from) -> from.socket().close(), (frame, from) -> again.complete(frame)));
    assertThat(await(objects.queue("jobs", String.class).get())).isEqualTo("item");
    await(again.future());
    assertThat(host.heard(RECEIVED).stream().distinct()).hasSize(1);
  }

  @Test
  void theGoodbyeConfirmsWhatTheProgramHasAndNothingThatComesLater() {
    connect();
    Promise<Runnable> asked = Promise.promise();
    script.put("get", first((frame, from) -> from.taken(frame, "first"),
        (frame, from) -> asked.complete(() -> from.taken(frame, "second"))));
    SharedQueue<String> jobs = objects.queue("jobs", String.class);
    assertThat(await(jobs.get())).isEqualTo("first");
    Future<String> second = jobs.get();
    Runnable answer = await(asked.future());
    script.put("close", (frame, from) -> answer.run());
    await(objects.close());
    assertThatThrownBy(() -> await(second)).isInstanceOf(Unavailable.class).hasMessageContaining("goes back");
    assertThat(host.heard("close").get(0).getLong("floor")).isEqualTo(host.heard("get").get(1).getLong("call"));
    assertThat(host.heard(RECEIVED)).hasSize(1);
  }

  @Test
  void anItemThatDoesNotFitGoesBackHoweverOftenThatIsRefused() {
    connect();
    script.put("get", (frame, from) -> from.taken(frame, "text"));
    script.put("put_back", first((frame, from) -> from.refuse(frame, 16, "Unavailable", "no owner"),
        (frame, from) -> from.result(frame, true)));
    assertThatThrownBy(() -> await(objects.queue("jobs", Integer.class).get())).isInstanceOf(Failed.class)
        .hasMessageContaining("had no effect");
    long taken = host.heard("get").get(0).getLong("call");
    assertThat(host.heard("put_back")).hasSize(2).allSatisfy(body -> {
      assertThat(body.getJsonArray("args")).isEqualTo(new JsonArray().add(taken));
      assertThat(body.getLong("floor")).as("the host still knows the call").isLessThanOrEqualTo(taken);
    });
    assertThat(host.heard(RECEIVED)).isEmpty();
  }

  @Test
  void anItemThatComesTooLateGoesBack() {
    connect();
    script.put("get", first((frame, from) -> host.leave(), (frame, from) -> from.taken(frame, "late")));
    script.put("put_back", (frame, from) -> from.result(frame, true));
    SharedQueue<String> jobs = objects.queue("jobs", String.class);
    assertThatThrownBy(() -> await(objects.within(jobs, Duration.ofMillis(50)).get())).isInstanceOf(Unknown.class);
    host.accept();
    long taken = host.heard("get").get(0).getLong("call");
    assertThat(await(heard("put_back").future()).getJsonArray("args")).isEqualTo(new JsonArray().add(taken));
    assertThat(host.heard(RECEIVED)).isEmpty();
  }

  @Test
  void aReleaseGoesOnWhenNobodyWaitsForItAnyMore() {
    connect();
    Promise<JsonObject> again = Promise.promise();
    script.put("acquire", (frame, from) -> from.result(frame, true));
    script.put("release", first((frame, from) -> host.leave(), (frame, from) -> again.tryComplete(frame)));
    SharedLock door = objects.lock("door");
    await(door.acquire());
    assertThatThrownBy(() -> await(objects.within(door, Duration.ofMillis(50)).release())).isInstanceOf(Unknown.class)
        .hasMessageContaining("it goes on");
    host.accept();
    await(again.future());
    assertThat(host.heard("release").stream().map(body -> body.getLong("call")).distinct()).hasSize(1);
  }

  @Test
  void aReleaseThatIsRefusedForAWhileIsMadeAgain() {
    connect();
    script.put("acquire", (frame, from) -> from.result(frame, true));
    script.put("release", first((frame, from) -> from.refuse(frame, 16, "Unavailable", "no owner"),
        (frame, from) -> from.result(frame, null)));
    SharedLock door = objects.lock("door");
    await(door.acquire());
    await(door.release());
    assertThat(host.heard("release")).hasSize(2);
  }

  /** The client holds nothing, so that it may trust its session for longer than the lease. */
  @Test
  void callsThatWaitGoOnAfterARestartThatTakesLongerThanTheLease() {
    connect(new JsonObject().put("confirms", true), 100);
    script.put("get", first((frame, from) -> host.leave(), (frame, from) -> from.taken(frame, "item")));
    Future<String> waiting = objects.queue("jobs", String.class).get();
    await(heard("get").future());
    await(vertx.timer(300));
    assertThat(waiting.isComplete()).isFalse();
    host.accept();
    assertThat(await(waiting)).isEqualTo("item");
    List<Long> numbers = host.heard("get").stream().map(body -> body.getLong("call")).toList();
    assertThat(numbers).hasSize(2).allMatch(numbers.get(0)::equals);
  }

  @Test
  void aCallThatWasSentToAnObjectThatIsGoneNowMayHaveRun() {
    connect();
    script.put("add", first((frame, from) -> from.socket().close(),
        (frame, from) -> from.refuse(frame, 3, "ObjectGone", "the object 'hits' is gone; ask for the name again to "
            + "get a new one")));
    assertThatThrownBy(() -> await(objects.counter("hits").add())).isInstanceOf(Unknown.class);
    assertThat(host.heard("create")).as("it did not go on at another object").hasSize(1);
  }
}
