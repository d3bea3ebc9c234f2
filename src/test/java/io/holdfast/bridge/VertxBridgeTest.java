package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Shop.CartActor;
import io.holdfast.actor.Shop.StockActor;
import io.holdfast.error.ErrorCode;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.bridge.BridgeOptions;
import io.vertx.ext.bridge.PermittedOptions;
import io.vertx.ext.eventbus.bridge.tcp.TcpEventBusBridge;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Vert.x's own bridge in front of a host. {@code ContractTest} runs the contract's cases through it. */
class VertxBridgeTest extends BridgeHost {
  private static final List<String> CALLED = List.of("holdfast.objects", "holdfast.object.jobs",
      "holdfast.object.cart/ann", "holdfast.sessions", "holdfast.sessions.node");
  private static final List<String> INTERNAL = List.of("holdfast.host.node", "holdfast.check.node",
      "holdfast.objectsX", "holdfast.object.", "holdfast.sessionsX", "holdfast.links", "holdfast.links.node");

  private RawClient client;

  @BeforeEach
  void connect() {
    VertxBridge started = await(VertxBridge.start(host(), 0));
    client = closing(new RawClient(started.port()));
    closing(() -> await(started.close()));
  }

  private static JsonObject op(String name, Object... args) {
    return new JsonObject().put("op", name).put("args", JsonArray.of(args));
  }

  private static JsonObject frame(String type, String address) {
    return new JsonObject().put("type", type).put("address", address).put("body", op("status"));
  }

  /** The error that the bridge gives for the frame; null if it lets the frame pass. */
  private static String refusal(RawClient at, String type, String address) {
    JsonObject first = at.send(frame(type, address)).send(new JsonObject().put("type", "ping")).read();
    if (!first.getString("type").equals("pong")) {
      assertThat(at.read().getString("type")).isEqualTo("pong");
    }
    return first.getString("message");
  }

  private static ServerSocket listenAt(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"));
  }

  private static boolean isFree(int port) {
    try {
      listenAt(port).close();
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  @Test
  void clientsCanSendCallsAndNothingElse() {
    for (String address : CALLED) {
      assertThat(refusal(client, "send", address)).as(address).isNull();
      assertThat(refusal(client, "register", address)).as(address).isEqualTo("access_denied");
      assertThat(refusal(client, "publish", address)).as(address).isEqualTo("blocked by bridgeEvent handler");
    }
    for (String address : INTERNAL) {
      assertThat(refusal(client, "send", address)).as(address).isEqualTo("access_denied");
      assertThat(refusal(client, "register", address)).as(address).isEqualTo("access_denied");
    }
    assertThat(refusal(client, "send", "news")).isEqualTo("access_denied");
    assertThat(refusal(client, "send", "holdfastXobjectXjobs")).isEqualTo("access_denied");
  }

  @Test
  void aBridgeOfYourOwnKeepsItsAddressesButOpensNoneOfHoldfastsByAccident() throws IOException {
    BridgeOptions options = new BridgeOptions().addInboundPermitted(new PermittedOptions().setAddressRegex("news|h.*"))
        .addInboundPermitted(new PermittedOptions().setAddress("orders")).addOutboundPermitted(new PermittedOptions())
        .addOutboundPermitted(new PermittedOptions().setAddress("holdfast.objects"));
    int port;
    try (ServerSocket free = listenAt(0)) {
      port = free.getLocalPort();
    }
    TcpEventBusBridge own = await(TcpEventBusBridge.create(vertx(), VertxBridge.permit(options))
        .listen(port, "127.0.0.1"));
    closing(() -> await(own.close()));
    RawClient theirs = closing(new RawClient(port));

    theirs.create("counter", "theirs");
    assertThat(theirs.call("theirs", op("add", 2))).isEqualTo(2);
    assertThat(List.of("news", "help", "orders")).allMatch(address -> refusal(theirs, "send", address) == null);
    assertThat(refusal(theirs, "send", "weather")).isEqualTo("access_denied");
    assertThat(refusal(theirs, "register", "weather")).isNull();
    assertThat(INTERNAL).allMatch(address -> "access_denied".equals(refusal(theirs, "send", address)));
    assertThat(CALLED).allMatch(address -> "access_denied".equals(refusal(theirs, "register", address)));
  }

  @Test
  void aWaitingCallIsAnsweredWhenItsItemComes() {
    client.create("queue", "awaited");
    client.send(RawClient.send("holdfast.object.awaited", "taker", new JsonObject().put("op", "get")
        .put("args", new JsonObject().put("wait", 60_000))));
    assertThat(((JsonObject) client.call("awaited", op("describe"))).getInteger("waiting")).isOne();
    client().call("awaited", op("put", "job"));
    JsonObject answer = client.read();
    assertThat(answer.getString("address")).isEqualTo("taker");
    assertThat(answer.getJsonObject("body").getString("result")).isEqualTo("job");
  }

  @Test
  void theHeaderTimeoutEndsTheCall() {
    client.create("queue", "slow");
    client.send(RawClient.send("holdfast.object.slow", "taker", new JsonObject().put("op", "get")
        .put("args", new JsonObject().put("wait", 60_000))).put("headers", new JsonObject().put("timeout", 1)));
    assertThat(client.read().getString("type")).isEqualTo("err");
    client.call("slow", op("put", "job"));
    assertThat(client.call("slow", op("get_nowait"))).isEqualTo("job");
  }

  @Test
  void errorsHaveTheirCodes() {
    client.create("counter", "grounded");
    JsonObject failed = client.ask("holdfast.object.grounded", op("fly"));
    assertThat(failed.getString("type")).isEqualTo("err");
    assertThat(failed.getInteger("failureCode")).isEqualTo(ErrorCode.NO_SUCH_OPERATION.number());
    assertThat(failed.getString("message")).startsWith("NoSuchOperation: ");
    JsonObject unheard = client.ask("holdfast.object.nobody", op("get"));
    assertThat(unheard.getString("failureType")).isEqualTo("NO_HANDLERS");
    assertThat(unheard.getInteger("failureCode")).isEqualTo(-1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "1.0", "-0.0", "1.0E300", "9007199254740991", "\"ü😀\"", "{\"b\":1,\"a\":null}",
      "{\"$bytes\":\"AP8=\"}", "{\"$tuple\":[1,{\"$set\":[2]}]}", "{\"$int\":\"9007199254740993\"}",
      "{\"$float\":\"nan\"}", "{\"$dict\":[[1,2]]}", "{\"$datetime\":\"2026-01-31T12:00:00.000001+02:00\"}"})
  void valuesComeBackAsTheyWent(String json) {
    client.create("queue", "values");
    client.call("values", op("put", Json.decodeValue(json)));
    client.send(RawClient.send("holdfast.object.values", "value", op("get")));
    assertThat(new String(client.readBytes(), StandardCharsets.UTF_8)).contains("{\"result\":" + json + "}");
  }

  @Test
  void halfASurrogatePairIsStoredButComesBackAsAQuestionMark() {
    client.create("value", "half");
    client.sendBytes(RawClient.frame(RawClient.send("holdfast.object.half", "set", op("set", "HALF")).encode()
        .replace("HALF", "\\ud83d").getBytes(StandardCharsets.UTF_8))).read();
    assertThat(client().call("half", op("get"))).isEqualTo(String.valueOf((char) 0xd83d));
    assertThat(client.call("half", op("get"))).isEqualTo("?");
  }

  @Test
  void theFirstCallMakesAnActor() {
    await(vertx().deployVerticle(Actors.of(CartActor.class, StockActor.class)));
    client.call("cart/ann", op("add", "tea", 2));
    assertThat(client.call("cart/ann", op("items"))).isEqualTo(new JsonObject().put("tea", 2));
  }

  @Test
  void aSessionIsRenewedAndClosedAtItsAddress() {
    JsonObject session = client.ask("holdfast.sessions", new JsonObject().put("op", "open")).getJsonObject("body");
    for (String operation : List.of("renew", "close")) {
      assertThat(client.ask(session.getString("address"), session.copy().put("op", operation)).getString("type"))
          .isEqualTo("message");
    }
  }

  @Test
  void closingEndsTheConnectionsAndFreesThePort() {
    VertxBridge first = await(VertxBridge.start(host(), 0));
    RawClient connected = closing(new RawClient(first.port()));
    connected.create("counter", "kept");
    await(first.close());
    connected.expectClosed();
    until("the port being free", () -> isFree(first.port())); // the selector lets go of it in its next round

    VertxBridge second = await(VertxBridge.start(host(), first.port()));
    closing(() -> await(second.close()));
    assertThat(second.port()).isEqualTo(first.port());
    assertThat(closing(new RawClient(second.port())).call("kept", op("add"))).isEqualTo(1);
  }

  @Test
  void aPortThatCannotBeUsedIsRefused() throws IOException {
    assertThatThrownBy(() -> await(VertxBridge.start(host(), -1))).hasMessageContaining("there is no port -1");
    assertThatThrownBy(() -> await(VertxBridge.start(host(), 65_536))).hasMessageContaining("there is no port");
    assertThatThrownBy(() -> await(VertxBridge.start(host(), bridge().port())))
        .hasMessageContaining("entrance 'bridge' has the port");
    try (ServerSocket taken = listenAt(0)) {
      assertThatThrownBy(() -> await(VertxBridge.start(host(), taken.getLocalPort())))
          .hasCauseInstanceOf(BindException.class);
    }
  }
}
