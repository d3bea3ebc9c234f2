package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Shop;
import io.holdfast.client.SharedObjects;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts that verticles start on clustered Vert.x instances which know nothing of Holdfast. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("host/network")
class PlainVertxClusterTest {
  @Closing
  private final PlainNodes nodes = new PlainNodes();

  private static Future<String> share(Vertx vertx, String name) {
    return Host.of(vertx).map(Future::succeededFuture)
        .orElseGet(() -> Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())))
        .compose(host -> ConnectFirstTest.share(vertx, name));
  }

  private static Object request(Vertx vertx, String object, String operation, Object... arguments) {
    return await(vertx.eventBus().<JsonObject>request("holdfast.object." + object, new JsonObject().put("op", operation)
        .put("args", JsonArray.of(arguments))), "a request").body().getValue("result");
  }

  @Test
  void twoNodesAloneFindEachOthersObjectsByTheirAddresses() {
    Vertx first = nodes.add();
    Vertx second = nodes.add();
    await(Future.all(share(first, "ann"), share(second, "bob")), "both verticles");
    assertThat(request(first, "bob", "count")).isEqualTo(1);
    assertThat(request(second, "bob", "count")).isEqualTo(2);
    assertThat(request(second, "ann", "count")).isEqualTo(1);
    assertThatThrownBy(() -> request(second, "nobody", "count")).isInstanceOfSatisfying(ReplyException.class,
        failure -> assertThat(failure.failureType()).isEqualTo(ReplyFailure.NO_HANDLERS));

    await(first.deployVerticle(Actors.of(Shop.StockActor.class)), "the actors");
    assertThat(request(second, "stock/tea", "reserve", "", 2)).isEqualTo(2);

    Vertx withoutHoldfast = nodes.add();
    assertThat(await(withoutHoldfast.eventBus().<JsonObject>request("holdfast.objects",
        new JsonObject().put("op", "count"), new DeliveryOptions().addHeader("object", "bob")), "a request").body()
        .getValue("result")).isEqualTo(3);

    await(first.close(), "the end of the leader");
    String id = await(share(second, "ann"), "the name of the lost object");
    await(second.undeploy(id), "its end");
    assertThat(request(second, "bob", "count")).isEqualTo(4);
  }

  @Test
  void aLockThatIsRecreatedOnAnOlderNodeStillGuardsWrites() {
    Vertx older = nodes.add();
    await(share(older, "ann"), "a host");
    SharedObjects first = await(SharedObjects.connect(older), "a client");
    assertThat(await(first.counter("sales").add(1), "a call")).isEqualTo(1);
    Vertx younger = nodes.add();
    await(share(younger, "bob"), "a host");
    assertThat(guardedSale(await(SharedObjects.connect(younger), "a client"))).isEqualTo(2);

    await(younger.close(), "the end of the lock's node");
    assertThat(guardedSale(first)).isEqualTo(3);
  }

  private static long guardedSale(SharedObjects objects) {
    long token = await(objects.lock("till").lease(), "the lock").token();
    return await(objects.guarded(objects.counter("sales"), "till", token).add(1), "a guarded call");
  }

  @Test
  void aNodeSaysWhatItWaitsForAndALateHostLeavesTheLeaderAlone() {
    try (LogLines log = new LogLines(Host.class)) {
      Vertx oldest = nodes.add();
      Future<SharedObjects> client = SharedObjects.connect(oldest);
      until("a warning", () -> !log.events().isEmpty());
      assertThat(log.messages().get(0)).contains("waits for a host that leads", "inMemory");

      Vertx leader = nodes.add();
      await(leader.deployVerticle(Actors.of(Shop.StockActor.class))
          .compose(id -> Host.start(leader, new HostOptions().setJournal(new MemoryJournal()))), "a host");
      await(await(client, "the client").actor(Shop.Stock.class, "tea").reserve("", 2), "a call");
      JsonObject session = await(oldest.eventBus().<JsonObject>request("holdfast.sessions",
          new JsonObject().put("op", "open")), "a session").body();
      await(oldest.eventBus().request(session.getString("address"), session.copy().put("op", "renew")), "its renewal");

      await(Host.of(oldest).orElseThrow().stop(), "the end of the host that only calls");
      await(share(oldest, "ann"), "a host on the oldest node");
      assertThat(request(oldest, "stock/tea", "reserved")).isEqualTo(2);
    }
  }

  @Test
  void aNodeWithLinksStartsItsHostAfterItsClientAsAPlainOneDoes() {
    try (LocalCluster cluster = new LocalCluster()) {
      Vertx program = cluster.vertx();
      Future<SharedObjects> connecting = SharedObjects.connect(program);
      Future<?> shared = ConnectFirstTest.share(program, "bob");
      cluster.voter(new HostOptions().setExpectedVoters(1));
      await(shared, "the verticle");
      assertThat(await(await(connecting, "the client").counter("hits").add(1), "a call")).isEqualTo(1);
    }
  }

  @Test
  void aVoterThatComesLaterTakesOver(@TempDir Path data) {
    Vertx program = nodes.add();
    await(share(program, "bob"), "a host");
    Vertx voter = nodes.add();
    Host withLog = await(Host.start(voter, new HostOptions().setExpectedVoters(1).setJournal(ClusterJournal.open(
        new JournalOptions(data), DiskJournal.Surroundings.of(data, Runnable::run, progress -> { }),
        PlainNodes.LOOPBACK, nodes.options.getIdentity()))), "a voter");
    assertThat(request(voter, "bob", "count")).isEqualTo(1);
    await(await(SharedObjects.connect(program), "a client").counter("hits").add(1), "a call");
    assertThat(withLog.has("hits")).isTrue();
    nodes.close();
  }
}
