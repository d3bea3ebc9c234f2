package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.kit.Closing;
import io.holdfast.model.Arguments;
import io.holdfast.wire.OldestRelease;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which hosts the Java client takes. {@link AuthenticationTest} has the clients that a host takes. */
class ClientVersionTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();

  private static BridgeAddress addressOf(ScriptedHost host) {
    return BridgeAddress.of("127.0.0.1", host.port(), RawClient.KEY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"holdfast/0.9.0", "holdfast/0.10.0", "holdfast/1.0.0", "holdfast/development"})
  void aRecentHostLearnsTheVersionOfTheClient(String server) {
    ScriptedHost host = await(new ScriptedHost(vertx, JsonObject.of("server", server), (frame, from) -> { }).open());
    await(SharedObjects.connect(vertx, addressOf(host)));
    assertThat(host.heard("prove").get(0).getString("version")).isEqualTo(OldestRelease.OF_CLIENT);
  }

  @Test
  void anOlderHostIsRefusedWithTheVersionThatItNeeds() {
    ScriptedHost host =
        await(new ScriptedHost(vertx, JsonObject.of("server", "holdfast/0.8.0"), (frame, from) -> { }).open());
    assertThatThrownBy(() -> await(SharedObjects.connect(vertx, addressOf(host)))).isInstanceOf(Unavailable.class)
        .hasMessageContainingAll("holdfast/0.8.0", "upgrade the host to Holdfast 0.9 or later");
    assertThat(host.heard("prove")).isEmpty();
  }

  /** It might ignore the key, and run the call again. */
  @Test
  void anOlderHostGetsNoRepeatOfACallWithAKey() {
    JsonObject welcome = JsonObject.of("server", "holdfast/0.9.0");
    ScriptedHost host = await(new ScriptedHost(vertx, welcome, (frame, from) -> {
      if (frame.getJsonObject("body").getString("op", "").equals("pay")) {
        welcome.put("server", "holdfast/0.4.0");
        from.socket().close();
      }
    }).open());
    SharedObjects objects = await(SharedObjects.connect(vertx, addressOf(host).withLeaseMs(300).withPatienceMs(300)));

    assertThatThrownBy(() -> await(objects.idempotentCall("k", "account/1", "pay", Arguments.none(), null)))
        .isInstanceOf(Unknown.class);
    assertThat(host.heard("pay")).hasSize(1);
  }
}
