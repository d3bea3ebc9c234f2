package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.KeptHost;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of waiting calls and of answers when their client, or the host, goes away. */
class LostClientsTest extends BridgeHost {
  private static final int LONG_MS = 60_000;

  private RawClient client(int leaseMs, boolean confirms) {
    RawClient client = stranger();
    JsonObject welcome = client.authenticate(new JsonObject().put("lease", leaseMs).put("confirms", confirms));
    assertThat(welcome.getBoolean("confirms")).isEqualTo(confirms ? true : null);
    return client;
  }

  private static JsonObject op(String name, long call) {
    return new JsonObject().put("op", name).put("call", call).put("floor", 1);
  }

  private static void put(RawClient client, String queue, Object item) {
    client.call(queue, new JsonObject().put("op", "put").put("args", new JsonArray().add(item)));
  }

  private static Object size(RawClient client, String queue) {
    return client.call(queue, new JsonObject().put("op", "size"));
  }

  private static Object waiting(RawClient client, String object) {
    return ((JsonObject) client.call(object, new JsonObject().put("op", "describe"))).getValue("waiting");
  }

  @Test
  void aKilledClientThatWaitedGetsNothingAndHoldsNobodyBack() {
    RawClient other = client();
    other.create("queue", "killed");
    other.create("lock", "killed-lock");
    other.call("killed-lock", new JsonObject().put("op", "acquire"));
    RawClient killed = client(LONG_MS, false);
    killed.send(RawClient.send("holdfast.object.killed", "1", op("get", 1)));
    killed.send(RawClient.send("holdfast.object.killed-lock", "2", op("acquire", 2)));
    until("both calls wait", Duration.ofSeconds(10),
        () -> waiting(other, "killed").equals(1) && waiting(other, "killed-lock").equals(1));
    killed.close();
    until("the bridge noticing that it has gone", () -> bridge().connections() == 1);
    until("the queue noticing it, too", () -> waiting(other, "killed").equals(0));
    put(other, "killed", "item");
    assertThat(size(other, "killed")).isEqualTo(1);
    other.call("killed-lock", new JsonObject().put("op", "release"));
    assertThat(client().call("killed-lock", new JsonObject().put("op", "acquire"))).isEqualTo(true);
    assertThat(client().call("killed", new JsonObject().put("op", "get"))).isEqualTo("item");
  }

  @Test
  void anItemThatWasNotReceivedReturnsWhenTheLeaseIsOver() {
    RawClient other = client();
    other.create("queue", "unread");
    put(other, "unread", "a");
    put(other, "unread", "b");
    RawClient killed = client(1, true);
    for (int call = 1; call <= 2; call++) {
      assertThat(killed.ask("holdfast.object.unread", op("get", call)).getJsonObject("body").getBoolean("confirm"))
          .isTrue();
    }
    killed.send(RawClient.send("holdfast.received", null, new JsonObject().put("call", 1)));
    killed.ask("holdfast.object.unread", op("size", 3)); // the host has read it by now
    killed.close();
    until("the item is back", Duration.ofSeconds(10), () -> size(other, "unread").equals(1));
    assertThat(other.call("unread", new JsonObject().put("op", "get"))).isEqualTo("b");
  }

  @Test
  void aBatchIsConfirmedAtAllItsObjects() {
    RawClient other = client();
    List<String> queues = List.of("batch-a", "batch-b");
    for (String queue : queues) {
      other.create("queue", queue);
      put(other, queue, "first");
      put(other, queue, "second");
    }
    JsonArray takes = new JsonArray();
    queues.forEach(queue -> takes.add(new JsonObject().put("object", queue).put("op", "get")));
    RawClient killed = client(1, true);
    for (int call = 1; call <= 2; call++) {
      assertThat(killed.ask("holdfast.objects", op("batch", call).put("args", new JsonArray().add(takes)))
          .getJsonObject("body").getBoolean("confirm")).isTrue();
    }
    killed.send(RawClient.send("holdfast.received", null, new JsonObject().put("call", 1)));
    killed.close();
    for (String queue : queues) {
      until("the item is back", Duration.ofSeconds(10), () -> size(other, queue).equals(1));
      assertThat(other.call(queue, new JsonObject().put("op", "get"))).isEqualTo("second");
    }
  }

  @Test
  void aBatchWhoseAnswerIsOfNoUseReturnsWhatItTook() {
    RawClient client = client(LONG_MS, true);
    client.create("queue", "unused");
    client.create("counter", "unused-count");
    put(client, "unused", "item");
    JsonArray calls = new JsonArray().add(new JsonObject().put("object", "unused").put("op", "get"))
        .add(new JsonObject().put("object", "unused-count").put("op", "add"));
    client.ask("holdfast.objects", op("batch", 1).put("args", new JsonArray().add(calls)));
    JsonObject putBack = op("put_back", 2).put("args", new JsonArray().add(1));
    assertThat(client.ask("holdfast.objects", putBack).getJsonObject("body").getValue("result")).isEqualTo(true);
    assertThat(size(client, "unused")).isEqualTo(1);
    assertThat(client.ask("holdfast.objects", putBack.put("call", 3)).getJsonObject("body").getValue("result"))
        .isEqualTo(false);
  }

  @Test
  void answersOfAnEarlierConnectionCanBeConfirmedAndPutBack() {
    RawClient other = client();
    other.create("queue", "earlier");
    put(other, "earlier", "received");
    put(other, "earlier", "of no use");
    RawClient first = stranger();
    JsonObject welcome = first.authenticate(new JsonObject().put("lease", LONG_MS).put("confirms", true));
    first.ask("holdfast.object.earlier", op("get", 1));
    first.ask("holdfast.objects", op("batch", 2).put("args", new JsonArray().add(new JsonArray()
        .add(new JsonObject().put("object", "earlier").put("op", "get")))));
    first.close();

    RawClient second = stranger();
    AuthenticationTest.resume(second, welcome.getString("session"),
        Base64.getDecoder().decode(welcome.getString("secret")));
    second.send(RawClient.send("holdfast.received", null, new JsonObject().put("call", 1)));
    assertThat(second.ask("holdfast.objects", op("put_back", 3).put("args", new JsonArray().add(2)))
        .getJsonObject("body").getValue("result")).isEqualTo(true);
    second.ask("holdfast.auth", new JsonObject().put("op", "close"));
    assertThat(other.call("earlier", new JsonObject().put("op", "get"))).isEqualTo("of no use");
    assertThat(size(other, "earlier")).isEqualTo(0);
  }

  @Test
  void confirmationsOfAnswersThatAConnectionDidNotGetHaveALimit() {
    RawClient client = client(LONG_MS, true);
    JsonObject body = new JsonObject().put("call", 1);
    for (int i = 0; i < UnreadAnswers.MOST_REPEATED; i++) {
      client.send(RawClient.send("holdfast.received", null, body));
    }
    assertThat(client.ask("holdfast.received", body).getString("message")).contains("TooLarge", "floor");
  }

  @Test
  void aGoodbyeConfirmsWhatItsFloorSays() {
    RawClient other = client();
    other.create("queue", "goodbye");
    put(other, "goodbye", "first");
    put(other, "goodbye", "second");
    RawClient leaving = client(LONG_MS, true);
    for (int call = 1; call <= 2; call++) {
      leaving.ask("holdfast.object.goodbye", op("get", call));
    }
    leaving.ask("holdfast.auth", new JsonObject().put("op", "close").put("floor", 2));
    assertThat(other.call("goodbye", new JsonObject().put("op", "get"))).isEqualTo("second");
    assertThat(size(other, "goodbye")).isEqualTo(0);
  }

  @Test
  void aConfirmationNeedsTheNumberOfItsCall() {
    RawClient client = client(LONG_MS, true);
    assertThat(client.ask("holdfast.received", new JsonObject().put("call", "1")).getString("message"))
        .contains("BadArguments").contains("{\"call\": number}");
    client.send(RawClient.send("holdfast.received", null, new JsonObject().put("call", 77))); // of no call: ignored
    client.create("counter", "after-a-wrong-confirmation");
  }

  @Test
  void numberedCallsGoOnAfterAnOrderlyRestart(@TempDir Path data) {
    String session;
    try (KeptHost host = KeptHost.start(data)) {
      host.make("queue", "jobs");
      Bridge bridge = await(Bridge.start(host.host(), options()));
      RawClient client = closing(new RawClient(bridge.port()));
      session = client.authenticate(new JsonObject().put("lease", LONG_MS)).getString("session");
      client.send(RawClient.send("holdfast.object.jobs", "unnumbered", new JsonObject().put("op", "get")));
      client.send(RawClient.send("holdfast.object.jobs", "numbered", op("get", 1)));
      client.send(new JsonObject().put("type", "register").put("address", "holdfast.watch.jobs"));
      assertThat(client.read().getString("address")).isEqualTo("holdfast.watch.jobs");
      until("both calls and the watch wait", Duration.ofSeconds(10), () -> waiting(client, "jobs").equals(2));
      await(bridge.stop());
      JsonObject unnumbered = client.read();
      assertThat(unnumbered.getString("address")).isEqualTo("unnumbered");
      assertThat(unnumbered.getString("message")).startsWith("Unavailable");
      JsonObject end = client.read();
      assertThat(end.getString("address")).as("nothing is said of the other call").isNull();
      assertThat(end.getString("message")).startsWith("Unavailable").contains("stopping");
      client.expectClosed();
    }
    try (KeptHost host = KeptHost.start(data)) {
      assertThat(host.host().sessions().find(session)).as("the session can be resumed").isNotNull();
    }
  }
}
