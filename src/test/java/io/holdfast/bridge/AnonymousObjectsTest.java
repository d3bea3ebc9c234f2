package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostInside;
import io.holdfast.host.HostOptions;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Objects without a name end when nobody calls them, but not while a program that has used them lives. */
class AnonymousObjectsTest extends BridgeHost {
  private static final int IDLE_MS = 50;

  private int calls;

  @Override
  protected Future<Host> startHost(Vertx vertx) {
    return Host.start(vertx, new HostOptions().setAnonymousIdleMs(IDLE_MS));
  }

  private String make(RawClient client) {
    return ((JsonObject) client.call("", new JsonObject().put("op", "create").put("call", ++calls)
        .put("args", new JsonObject().put("type", "counter")))).getString("name");
  }

  @Test
  void theyStayWhileTheirMakerOrACallerLives() throws Exception {
    HostOptions options = HostInside.options(host());
    options.setAnonymousIdleMs(Integer.MAX_VALUE); // a busy machine may need longer than IDLE_MS to create an object
    RawClient stays = client();
    String kept = make(stays);
    RawClient leaves = client();
    String dropped = make(leaves);
    String passedOn = make(leaves);
    stays.call(passedOn, new JsonObject().put("op", "add"));
    SharedObjects local = await(SharedObjects.connect(vertx()));
    String ofLocal = await(local.host().create("counter", Optional.empty(), DictValue.of())).name();
    options.setAnonymousIdleMs(IDLE_MS);
    leaves.ask("holdfast.auth", new JsonObject().put("op", "close"));
    until("the end of the object whose maker has left", () -> !host().has(dropped));
    assertThat(List.of(passedOn, ofLocal)).allMatch(host()::has);
    assertThat(stays.call(kept, new JsonObject().put("op", "add"))).isEqualTo(1);
  }
}
