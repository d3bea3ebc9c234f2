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
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

/** A host of version 0.4 would ignore an idempotency key, and run a repeat again. */
class EarlierHostTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();

  @Test
  void itGetsNeitherACallWithAKeyNorItsRepeat() {
    JsonObject welcome = JsonObject.of("idempotency_keys", true);
    ScriptedHost host = await(new ScriptedHost(vertx, welcome, (frame, from) -> {
      if (frame.getJsonObject("body").getString("op", "").equals("pay")) {
        welcome.clear(); // The host is rolled back.
        from.socket().close();
      }
    }).open());
    SharedObjects objects = await(SharedObjects.connect(vertx,
        BridgeAddress.of("127.0.0.1", host.port(), RawClient.KEY)));

    assertThatThrownBy(() -> await(objects.idempotentCall("k", "account/1", "pay", Arguments.none(), null)))
        .isInstanceOf(Unknown.class).hasMessageContaining("upgrade the host");
    assertThatThrownBy(() -> await(objects.idempotentCall("k", "account/1", "pay", Arguments.none(), null)))
        .isInstanceOf(Unavailable.class).hasMessageContaining("upgrade the host");
    assertThat(host.heard("pay")).extracting(call -> call.getString("idempotency_key")).containsExactly("k");
  }
}
