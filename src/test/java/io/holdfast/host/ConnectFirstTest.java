package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.link.BusTransport;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Wait;
import io.holdfast.server.HostVerticle;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client on a clustered Vert.x connects before its node has a host. */
@StartsCluster
class ConnectFirstTest {
  private static final PlainNodes NODES = new PlainNodes();
  private static Vertx here;
  private static Vertx there;
  @TempDir Path directory;

  enum Start {
    SHARED_VERTICLE, HOST_START, HOST_VERTICLE, DURABLE_HOST_VERTICLE
  }

  @BeforeAll
  static void join() {
    here = NODES.add();
    there = NODES.add();
  }

  @AfterAll
  static void leave() {
    NODES.close();
  }

  @AfterEach
  void stopHosts() {
    for (Vertx vertx : List.of(here, there)) {
      Host.of(vertx).ifPresent(host -> await(host.stop(), "the stop"));
      vertx.deploymentIDs().forEach(id -> await(vertx.undeploy(id).otherwiseEmpty(), "an undeployment"));
    }
  }

  private Future<?> start(Start how, Vertx vertx) throws IOException {
    Path key = Files.writeString(directory.resolve("key"), "a key of hosts and clients");
    JsonObject config = JsonObject.of("data", directory.resolve("data").toString(), "authkeyFile", key.toString(),
        "bridge", "off", "python", "off", "http", JsonObject.of("address", "off"));
    return switch (how) {
      case SHARED_VERTICLE -> share(vertx, "first");
      case HOST_START -> Host.start(vertx, new HostOptions().setJournal(new MemoryJournal()));
      case HOST_VERTICLE -> deploy(vertx, config.put("inMemory", true));
      case DURABLE_HOST_VERTICLE -> deploy(vertx, config.put("cluster", JsonObject.of("expect", 1,
          "address", ClusterOfHosts.freeAddress(),
          "secretFile", Files.writeString(directory.resolve("secret"), "a secret that all hosts have").toString())));
    };
  }

  private static Future<?> deploy(Vertx vertx, JsonObject config) {
    return vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(config));
  }

  static Future<String> share(Vertx vertx, String name) {
    return vertx.deployVerticle(SharedVerticle.ofPlain(name, new DeployedFromVerticleTest.Visits()));
  }

  /** The other node connects too, or each start would wait for it to say whether it runs Holdfast. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SHARED_VERTICLE")
  void aHostStartsWhileAVerticleConnects(Start how) throws IOException {
    SharedObjects.connect(there);
    Promise<Void> waits = Promise.promise();
    Future<?> caller = here.deployVerticle(context -> {
      Future<SharedObjects> connecting = SharedObjects.connect(here);
      waits.complete();
      return connecting.compose(objects -> objects.counter("hits").add(1));
    });
    await(waits.future(), "the client to wait");
    await(start(how, here), "the host");
    await(caller, "the call");
    Host host = Host.of(here).orElseThrow();
    assertThat(host.has("hits")).isTrue();
    assertThat(host.isDurable()).isEqualTo(how == Start.DURABLE_HOST_VERTICLE);
  }

  /** Several times, because new contexts take the event loops in turn. */
  @Test
  void theCoreRunsOnTheEventLoopOfTheEventBus() {
    ContextInternal bus = BusTransport.readingContext((VertxInternal) here);
    for (int i = 0; i < 2; i++) {
      assertThat(await(Platform.of(here, new MemoryJournal()).clock()
          .ask(() -> Future.succeededFuture(bus.inThread())), "the core")).isTrue();
    }
  }

  @Test
  void aProgramAwaitsItsClientBeforeItSharesAnything() throws IOException {
    Future<SharedObjects> other = SharedObjects.connect(there);
    SharedObjects objects = await(SharedObjects.connect(here), "a client without a host");
    SharedQueue<Integer> queue = objects.queue("jobs", Integer.class);
    IntStream.range(0, 3).forEach(job -> queue.put(job, Wait.forever()));
    SharedQueue<Integer> remote = await(other, "the other client").queue("jobs", Integer.class);
    List<Future<Integer>> taken = Stream.generate(() -> remote.get(Wait.forever())).limit(3).toList();

    assertThatThrownBy(() -> await(deploy(here, JsonObject.of("nonsense", 1)), "a wrong config"))
        .hasStackTraceContaining("nonsense");
    Future<?> shared = start(Start.SHARED_VERTICLE, here);
    await(Future.all(shared, start(Start.HOST_VERTICLE, here)), "the host, and the object that waits for it");
    assertThat(await(Future.all(taken), "the jobs").list()).containsExactly(0, 1, 2);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DURABLE_HOST_VERTICLE")
  void aClientOfAnotherNodeKeepsItsSessionWhenItsOwnNodeBecomesAHost(Start how) throws IOException {
    Future<SharedObjects> connecting = SharedObjects.connect(here);
    await(start(Start.HOST_VERTICLE, there), "the other host");
    SharedObjects objects = await(connecting, "the client");
    await(objects.counter("hits").add(1), "a call");
    Future<String> job = objects.queue("jobs", String.class).get(Wait.forever());
    String session = objects.session();

    await(start(how, here).compose(started -> share(here, "bob")), "this host");
    assertThat(await(there.eventBus().<JsonObject>request("holdfast.object.bob", JsonObject.of("op", "count")),
        "a call from there").body().getValue("result")).isEqualTo(1);
    await(SharedObjects.connect(there), "a producer").queue("jobs", String.class).put("bake", Wait.forever());
    assertThat(await(job, "the job")).isEqualTo("bake");
    assertThat(objects.session()).isEqualTo(session);
  }

  /** The options of the later host replace those of the client's, which only passes calls on. */
  @Test
  void aNodeThatBeganAsAClientTakesDurableObjectsAndKnowsThatItHasChosenMemory() throws IOException {
    Future<SharedObjects> connecting = SharedObjects.connect(here);
    await(start(Start.HOST_VERTICLE, there), "the other host");
    await(connecting, "the client");
    await(start(Start.HOST_VERTICLE, here), "this host");

    await(here.deployVerticle(SharedVerticle.durable("visits", DeployedFromVerticleTest.Visits.class,
        DeployedFromVerticleTest.Visits::new)), "the deployment");
    assertThat(await(connecting.result().call("visits", "count"), "a call")).isEqualTo(Value.of(1));
  }
}
