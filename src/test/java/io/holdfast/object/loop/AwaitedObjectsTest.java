package io.holdfast.object.loop;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AwaitedObjectsTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();

  public static final class Relay {
    private final transient SharedObjects objects;
    private long received;

    Relay(SharedObjects objects) {
      this.objects = objects;
    }

    public Future<?> pass() {
      return objects.call("relay/second", "receive");
    }

    public void receive() {
      received++;
    }
  }

  @Test
  void aKeyIsForgottenWhenItsCallInATransactionHasEnded(@TempDir Path data) {
    await(Host.start(vertx, new HostOptions().setData(data)));
    SharedObjects objects = await(SharedObjects.connect(vertx));
    await(vertx.deployVerticle(SharedVerticle.perKey("relay", Relay.class, _ -> new Relay(objects))));
    await(objects.call("relay/first", "pass"));

    List<String> awaited = new ArrayList<>();
    AwaitedObjects.forEach((name, _) -> awaited.add(name));
    assertThat(awaited).doesNotContain("relay/second");
  }
}
