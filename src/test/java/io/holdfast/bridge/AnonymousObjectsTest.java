package io.holdfast.bridge;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.HostInside;
import io.holdfast.host.HostOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

/** Objects without a name end when nobody calls them, but not while the program that made them is connected. */
class AnonymousObjectsTest extends BridgeHost {
  private static final int IDLE_MS = 50;

  @Override
  protected Future<Host> startHost(Vertx vertx) {
    return Host.start(vertx, new HostOptions().setAnonymousIdleMs(IDLE_MS));
  }

  private static String make(RawClient client) {
    return ((JsonObject) client.call("", new JsonObject().put("op", "create").put("call", 1)
        .put("args", new JsonObject().put("type", "counter")))).getString("name");
  }

  @Test
  void theyStayWhileTheirMakerIsConnected() throws Exception {
    HostOptions options = HostInside.options(host());
    options.setAnonymousIdleMs(Integer.MAX_VALUE); // a busy machine may need longer than IDLE_MS to create an object
    RawClient stays = client();
    String kept = make(stays);
    RawClient leaves = client();
    String dropped = make(leaves);
    options.setAnonymousIdleMs(IDLE_MS);
    leaves.ask("holdfast.auth", new JsonObject().put("op", "close"));
    until("the end of the object whose maker has left", () -> !host().has(dropped));
    assertThat(stays.call(kept, new JsonObject().put("op", "add"))).isEqualTo(1);
  }
}
