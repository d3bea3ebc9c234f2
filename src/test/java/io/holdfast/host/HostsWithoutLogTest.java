package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedLock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts without a log, as {@code serve --cluster FILE} starts them. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("host/network")
class HostsWithoutLogTest {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String KEY = "the key";

  private final Vertx clients = Vertx.vertx();
  private final List<Vertx> started = new ArrayList<>(List.of(clients));
  private final ClusterOptions options = HostsWithoutLog.options(LOOPBACK);

  @AfterEach
  void stop() {
    await(Future.join(started.stream().map(Vertx::close).toList()), "the end");
  }

  private Host host() {
    Vertx vertx = await(Cluster.join(options), "a clustered Vert.x instance");
    started.add(vertx);
    options.addSeed(LOOPBACK + ":"
        + Cluster.memberOf(vertx).orElseThrow().getCluster().getLocalMember().getAddress().getPort());
    return await(Host.start(vertx, new HostOptions()), "a host");
  }

  private SharedObjects client(Host host) {
    BridgeOptions bridge = new BridgeOptions(KEY.getBytes(StandardCharsets.UTF_8)).setAddress(LOOPBACK, 0);
    return await(Bridge.start(host, bridge)
        .compose(open -> SharedObjects.connect(clients, LOOPBACK + ":" + open.port(), KEY)), "a client");
  }

  /** As a program that knows nothing but the file. */
  private Vertx plainVertx() {
    Vertx vertx = PlainNodes.join(options);
    started.add(vertx);
    return vertx;
  }

  @Test
  void aHostThatStopsTakesOnlyItsOwnSessionsWithIt() {
    Host first = host();
    Host second = host();
    Host third = host();
    SharedObjects ann = client(first);
    SharedObjects bob = client(second);
    SharedObjects cat = client(third);
    await(ann.counter("anns").add(1), "a call");
    await(cat.counter("cats").add(1), "a call");
    SharedCounter anns = bob.pinned(bob.counter("anns"));
    assertThat(await(anns.add(1), "a call")).isEqualTo(2);
    await(bob.lock("left").locked().compose(made -> ann.lock("left").acquire()), "a lock");
    SharedLock kept = await(bob.lock("kept").locked().map(made -> cat.lock("kept")), "a lock");
    await(kept.acquire(), "a lock");
    await(cat.lock("far").locked().compose(made -> ann.lock("far").acquire()), "a lock");
    String session = cat.session();
    assertThat(List.of(first.has("anns"), second.has("left"), third.has("cats"))).containsOnly(true);

    await(first.vertx().close(), "the end of the oldest host");
    assertThat(await(anns.add(1), "a call of the object that has moved")).isEqualTo(3);
    assertThat(await(cat.counter("anns").add(1), "a call")).isEqualTo(4);
    assertThat(await(bob.counter("cats").add(1), "a call")).isEqualTo(2);
    assertThat(await(bob.lock("left").acquire(), "the lock of a lost client")).isTrue();
    assertThat(await(bob.lock("far").acquire(), "the lock of a lost client")).isTrue();
    assertThat(await(bob.lock("kept").acquire(Wait.none()), "the lock of a living client")).isFalse();
    await(kept.release(), "a release");
    assertThat(cat.session()).isEqualTo(session);
    assertThat(second.notReady()).isEmpty();
    assertThat(third.clusterStatus().orElseThrow().summary()).startsWith("This cluster keeps no copies");

    Vertx plain = plainVertx();
    assertThat(await(plain.eventBus().<JsonObject>request("holdfast.objects", new JsonObject().put("op", "get"),
        new DeliveryOptions().addHeader("object", "cats")), "a request").body().getLong("result")).isEqualTo(2);
    SharedObjects dan = await(SharedObjects.connect(plain), "a client");
    assertThat(await(dan.counter("cats").add(1), "a call")).isEqualTo(3);
  }
}
