package io.holdfast.cli;

import static io.holdfast.cli.VerticleHost.deploy;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.holdfast.actor.Actors;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.object.ObjectType;
import io.holdfast.server.HostVerticle;
import io.holdfast.value.DictValue;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@link HostVerticle} among the other verticles of an application. */
class HostVerticleTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final LogLines log = LogLines.ofAll();
  @TempDir
  private Path directory;
  private JsonObject config;

  public static class Drawer {
    private long cents;

    public long take(long more) {
      return cents += more;
    }
  }

  /** A durable plain class. */
  @StateVersion(1)
  public static class Till implements StateForm<Till.State> {
    record State(long cents) {
    }

    private long cents;

    public long take(long more) {
      return cents += more;
    }

    @Override
    public State state() {
      return new State(cents);
    }

    @Override
    public void restore(State state) {
      cents = state.cents();
    }
  }

  /** Has an operation that runs until the test lets it end. */
  public static class Oven {
    private final Promise<Void> begun = Promise.promise();
    private final Promise<Integer> loaves = Promise.promise();

    public Future<Integer> bake() {
      begun.complete();
      return loaves.future();
    }
  }

  @BeforeEach
  void configure() throws IOException {
    config = VerticleHost.config(directory);
  }

  private SharedObjects objects() {
    return await(SharedObjects.connect(vertx));
  }

  private List<String> logged(String part) {
    return log.messages().stream().filter(line -> line.contains(part)).toList();
  }

  private void deployTill() {
    await(vertx.deployVerticle(context -> Host.start(vertx, new HostOptions()
        .addType(ObjectType.ofPlainClass("till", Till.class, Set.of())))
        .compose(host -> host.create("till", "front", DictValue.of()))));
  }

  @Test
  void storedObjectsWaitForClassesThatAreDeployedAfterTheRestart() {
    String actors = await(vertx.deployVerticle(Actors.of(DebtActor.class)));
    String first = await(deploy(vertx, config));
    deployTill();
    await(objects().actor(Debt.class, "ann").write("tea"));
    await(objects().call("front", "take", 5));
    await(vertx.undeploy(first).compose(stopped -> vertx.undeploy(actors)));

    await(deploy(vertx, config));
    assertThatThrownBy(() -> await(objects().actor(Debt.class, "ann").read())).isInstanceOf(Unavailable.class);
    await(vertx.deployVerticle(Actors.of(DebtActor.class)));
    deployTill();
    assertThat(await(objects().actor(Debt.class, "ann").read())).isEqualTo(Debt.answerFor("tea"));
    assertThat(await(objects().call("front", "take", 2))).hasToString("7");
    assertThat(logged("without a journal")).isEmpty();
  }

  @Test
  void deploymentsWithOneConfigShareTheHostUntilTheLastEnds() {
    String two = await(vertx.deployVerticle(HostVerticle.class.getName(),
        new DeploymentOptions().setConfig(config).setInstances(2).setThreadingModel(ThreadingModel.WORKER)));
    final String third = await(deploy(vertx, config));
    assertThatThrownBy(() -> await(deploy(vertx, config.copy().put("python", "off"))))
        .hasMessageContaining("with another config");
    await(vertx.undeploy(two));
    SharedObjects remote = await(SharedObjects.connect(vertx, config.getString("bridge"), directory.resolve("key")));
    assertThat(await(remote.counter("hits").add(1))).isEqualTo(1);
    await(remote.close());
    await(vertx.undeploy(third));
    assertThat(Host.of(vertx)).isEmpty();
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @Test
  void verticlesThatComeDuringTheStartGetTheDurableHost() {
    await(vertx.deployVerticle(context -> Future.all(new HostVerticle().deploy(context),
        SharedVerticle.ofPlain("back", new Drawer()).deploy(context)), new DeploymentOptions().setConfig(config)));
    assertThat(Host.of(vertx).orElseThrow()).matches(Host::isDurable).matches(host -> host.has("back"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stopAnswersRunningCallsAndReportsHealthUntilTheEnd(boolean closesVertx) throws IOException {
    Vertx application = Vertx.vertx();
    try {
      final String id = await(deploy(application, config.put("inMemory", true)));
      Host host = Host.of(application).orElseThrow();
      Oven oven = new Oven();
      await(host.deployPlain("oven", oven));
      final Future<?> call = SharedObjects.connect(vertx, config.getString("bridge"), directory.resolve("key"))
          .compose(remote -> remote.call("oven", "bake"));
      await(oven.begun.future());
      assertThat(health()).isEqualTo(200);

      final Future<Void> stopped = closesVertx ? application.close() : application.undeploy(id);
      until("the bridge stops", () -> !host.ports().containsKey("bridge"));
      assertThat(health()).isEqualTo(503);
      oven.loaves.complete(3);
      assertThat(await(call)).hasToString("3");
      await(stopped);
    } finally {
      await(application.close());
    }
  }

  @Test
  void aCallFromOutsideWaitsForTheNextHostWhileTheVerticlesStop() {
    Vertx application = Vertx.vertx();
    await(application.deployVerticle(Actors.of(DebtActor.class)).compose(id -> deploy(application, config)));
    SharedObjects outside = await(SharedObjects.connect(vertx,
        BridgeAddress.of(config.getString("bridge"), Path.of(config.getString("authkeyFile")))));
    Promise<Object> late = Promise.promise();
    await(application.deployVerticle(VerticleHost.savingAtStop("one", Future::succeededFuture, objects -> {
      outside.actor(Debt.class, "one").write("late").mapEmpty().onComplete(late);
      return outside.counter("behind").add(1);
    })));
    await(application.close());

    await(vertx.deployVerticle(Actors.of(DebtActor.class)).compose(id -> deploy(vertx, config)));
    await(late.future());
    assertThat(await(objects().actor(Debt.class, "one").read())).isEqualTo(Debt.answerFor("late"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void verticlesSaveInTheirStopWhenVertxCloses(boolean haveOneParent) {
    Vertx application = Vertx.vertx();
    Supplier<Future<?>> deployAll = () -> application.deployVerticle(Actors.of(DebtActor.class))
        .compose(id -> deploy(application, config))
        .compose(id -> application.deployVerticle(SharedVerticle.ofPlain("back", new Drawer())))
        .compose(id -> application.deployVerticle(VerticleHost.savingAtStop("first", Future::succeededFuture,
            objects -> objects.call("back", "take", 1))));
    if (!haveOneParent) {
      await(deployAll.get());
    }
    await(application.deployVerticle(VerticleHost.savingAtStop("second",
        haveOneParent ? deployAll : Future::succeededFuture, objects -> objects.counter("new").add(1))));
    await(application.close());
    assertThat(application.deploymentIDs()).isEmpty();

    await(vertx.deployVerticle(Actors.of(DebtActor.class)).compose(id -> deploy(vertx, config)));
    for (String key : List.of("first", "second")) {
      assertThat(await(objects().actor(Debt.class, key).read())).isEqualTo(Debt.answerFor("saved"));
    }
    assertThat(log.events()).noneMatch(event -> event.getLevel() == Level.ERROR);
    assertThat(logged("not clean")).isEmpty();
  }

  private int health() throws IOException {
    URI ready = URI.create("http://" + config.getJsonObject("http").getString("address") + "/health/ready");
    return ((HttpURLConnection) ready.toURL().openConnection()).getResponseCode();
  }

  @Test
  void anEarlierHostIsNamedAndLeftRunning() {
    SharedObjects early = objects();
    assertThatThrownBy(() -> await(deploy(vertx, config))).hasMessageContaining("before you call SharedObjects");
    assertThat(await(early.counter("hits").add(1))).isEqualTo(1);
  }

  @Test
  void aSettingOfTheProcessFailsTheStart() {
    JsonObject wrong = config.put("inMemory", true).put("logLevels", JsonArray.of("some.library=off"))
        .put("logFormat", "json").put("eventLoops", 3)
        .put("cluster", JsonObject.of("configFile", "cluster.xml", "eventBusPort", 1));
    assertThatThrownBy(() -> await(deploy(vertx, wrong))).hasMessageContainingAll("logLevels", "logFormat",
        "eventLoops", "cluster.configFile", "cluster.eventBusPort", "a HostVerticle cannot apply");
  }

  @Test
  void theSettingInMemoryAllowsActorsBeforeAndAfterTheHost() {
    await(vertx.deployVerticle(Actors.of(DebtActor.class)));
    await(deploy(vertx, config.put("inMemory", true)));
    await(vertx.deployVerticle(Actors.of(DebtActor.class)));
  }

  @Test
  @LongTest
  void closingVertxEndsTheWaitForQuorum() throws IOException {
    JsonObject first = VerticleHost.config(directory, 3);
    Vertx waiting = Vertx.vertx();
    Future<String> deployment = deploy(waiting, first);
    until("the host has begun", () -> Host.of(waiting).isPresent());
    assertThat(deployment.isComplete()).isFalse();
    await(waiting.close());
    assertThat(deployment.failed()).isTrue();

    first.getJsonObject("cluster").put("expect", 1);
    String again = await(deploy(vertx, first)); // its directory and its ports are free
    SharedObjects stale = objects();
    await(stale.counter("hits").add(1));
    await(vertx.undeploy(again));
    assertThatThrownBy(() -> await(stale.counter("hits").add(1))).isInstanceOf(Unavailable.class);
    await(stale.close());
    assertThat(log.events()).noneMatch(event -> event.getLevel() == Level.ERROR);
    assertThat(logged("not clean")).isEmpty();
  }
}
