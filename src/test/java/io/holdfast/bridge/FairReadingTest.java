package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.Closing;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Connections on one event loop do not disturb each other. */
class FairReadingTest {
  private static final int ITEMS = 100_000;
  private static final int CALLS = 300;

  @Closing
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

  @Test
  void anotherConnectionIsServedAmongTheLongCallsOfOne() throws Exception {
    Host host = await(Host.start(vertx, new HostOptions()));
    Bridge bridge = await(Bridge.start(host, new BridgeOptions(RawClient.KEY).setAddress("127.0.0.1", 0)));
    try (RawClient greedy = RawClient.known(bridge.port()); RawClient other = RawClient.known(bridge.port())) {
      other.create("list", "long");
      other.create("counter", "run");
      other.call("long", new JsonObject().put("op", "extend").put("args", new JsonArray().add(new JsonArray().add(0))));
      other.call("long", new JsonObject().put("op", "repeat_in_place").put("args", new JsonArray().add(ITEMS)));
      ByteArrayOutputStream burst = new ByteArrayOutputStream();
      for (int i = 0; i < CALLS; i++) {
        burst.writeBytes(RawClient.frame(call("long", "count", new JsonArray().add("none"))));
        burst.writeBytes(RawClient.frame(call("run", "add", new JsonArray())));
      }
      greedy.sendBytes(burst.toByteArray());
      JsonObject get = new JsonObject().put("op", "get");
      int run = 0;
      while (run == 0) { // until the first of them has run
        run = (Integer) other.call("run", get);
      }
      assertThat(run).as("calls of the burst that ran before another connection was served").isLessThan(CALLS);
      while ((Integer) other.call("run", get) < CALLS) { // all of them run
        assertThat(bridge.connections()).isEqualTo(2);
      }
    }
  }

  @Test
  void goodbyesThatArriveTogetherAreEachAnswered() throws Exception {
    Host host = await(Host.start(vertx, new HostOptions()));
    Bridge bridge = await(Bridge.start(host, new BridgeOptions(RawClient.KEY).setAddress("127.0.0.1", 0)));
    List<RawClient> clients = Stream.generate(() -> RawClient.known(bridge.port())).limit(8).toList();
    CountDownLatch sent = new CountDownLatch(1);
    vertx.runOnContext(wait -> {
      try {
        sent.await(60, TimeUnit.SECONDS); // so that the loop finds all of them at once
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    });
    for (int i = 0; i < clients.size(); i++) {
      clients.get(i).send(RawClient.send("holdfast.auth", "goodbye-" + i, new JsonObject().put("op", "close")));
    }
    sent.countDown();
    for (int i = 0; i < clients.size(); i++) {
      assertThat(clients.get(i).read().getString("address")).isEqualTo("goodbye-" + i);
      clients.get(i).close();
    }
  }

  private static JsonObject call(String object, String operation, JsonArray args) {
    return new JsonObject().put("type", "send").put("address", "holdfast.object." + object)
        .put("body", new JsonObject().put("op", operation).put("args", args));
  }
}
