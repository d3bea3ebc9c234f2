package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.kit.Closing;
import io.holdfast.object.LedgerObject;
import io.holdfast.value.DictValue;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeployedFromVerticleTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();

  @Test
  void anObjectOutlivesTheVerticleThatMadeIt() {
    await(Host.start(vertx, new HostOptions()));
    String id = await(vertx.deployVerticle(new VerticleBase() {
      @Override
      public Future<?> start() {
        return SharedObjects.connect(vertx).compose(objects -> objects.counter("made-inside").add(5));
      }
    }));
    await(vertx.undeploy(id));
    SharedObjects objects = await(SharedObjects.connect(vertx));
    assertThat(await(objects.counter("made-inside").get())).isEqualTo(5);
    assertThat(request("made-inside", "get")).as("at its address").isEqualTo(5);
  }

  private Object request(String object, String operation) {
    return await(vertx.eventBus().<JsonObject>request("holdfast.object." + object,
        new JsonObject().put("op", operation))).body().getValue("result");
  }

  private void assertIsGone(String object) {
    assertThatThrownBy(() -> request(object, "count")).isInstanceOfSatisfying(ReplyException.class,
        failure -> assertThat(List.of(failure.failureType(), failure.failureCode()))
            .containsExactly(ReplyFailure.NO_HANDLERS, -1));
  }

  /** A plain class. */
  public static class Visits {
    private int count;

    public int count() {
      return ++count;
    }
  }

  private static Deployable sharing(HostOptions options, String name, Supplier<?> instance) {
    return context -> Host.start(context.owner(), options).compose(host -> host.deployPlain(name, instance.get()));
  }

  @Test
  void aVerticleThatStartsTheHostAndDeploysAnObjectCanBeDeployedAgain(@TempDir Path data) {
    Deployable verticle = sharing(new HostOptions().setData(data), "visits", Visits::new);
    for (int round = 0; round < 2; round++) {
      String id = await(vertx.deployVerticle(verticle));
      assertThat(request("visits", "count")).as("a new object").isEqualTo(1);
      await(vertx.undeploy(id));
      assertThat(request("visits", "count")).as("which stays").isEqualTo(2);
    }
    await(vertx.close()); // before its directory is removed
  }

  @Test
  void instancesAndDeploymentsShareTheHostAndTheObject(@TempDir Path data) {
    Supplier<Deployable> verticle = () -> sharing(new HostOptions().setData(data), "visits", Visits::new);
    String first = await(vertx.deployVerticle(verticle, new DeploymentOptions().setInstances(4)));
    String second = await(vertx.deployVerticle(verticle.get()));
    assertThat(request("visits", "count")).isEqualTo(1);
    await(vertx.undeploy(first));
    assertThat(request("visits", "count")).isEqualTo(2);
    await(vertx.undeploy(second));
    await(vertx.deployVerticle(verticle, new DeploymentOptions().setInstances(4)));
    assertThat(request("visits", "count")).isEqualTo(1);
    await(vertx.close());
  }

  @Test
  void theHostOutlivesTheVerticleThatStartedIt() {
    String id = await(vertx.deployVerticle(sharing(new HostOptions().setAnonymousIdleMs(1), "visits", Visits::new)));
    await(vertx.undeploy(id));
    JsonObject session = await(vertx.eventBus().<JsonObject>request("holdfast.sessions",
        new JsonObject().put("op", "open"))).body();
    await(vertx.eventBus().request(session.getString("address"), session.copy().put("op", "renew")));
    Host host = Host.of(vertx).orElseThrow();
    SharedObjects maker = await(SharedObjects.connect(vertx));
    await(maker.host().create("counter", Optional.empty(), DictValue.of()));
    await(maker.close());
    until("its timer drops the idle object", Duration.ofSeconds(9), () -> host.size() == 1);
  }

  @Test
  void whatDoesNotFitTheHostOrTheNameIsRefused(@TempDir Path data) {
    await(vertx.deployVerticle(sharing(new HostOptions(), "visits", Visits::new)));
    assertThatThrownBy(() -> await(vertx.deployVerticle(sharing(new HostOptions().setData(data), "b", Visits::new))))
        .hasMessageContaining("does not have that journal");
    assertThatThrownBy(() -> await(vertx.deployVerticle(sharing(new HostOptions().setMaxObjects(5), "b", Visits::new))))
        .hasMessageContaining("another value of maxObjects");
    assertThatThrownBy(() -> await(vertx.deployVerticle(sharing(new HostOptions(), "visits", () -> new Visits() { }))))
        .isInstanceOf(WrongType.class);
    assertThatThrownBy(() -> await(Host.start(vertx, new HostOptions()))).hasMessageContaining("has a host already");
    assertThat(request("visits", "count")).isEqualTo(1);
  }

  @Test
  void theObjectOfAChildVerticleEndsWithTheLastParent() {
    Deployable parent = context -> vertx.deployVerticle(SharedVerticle.ofPlain("visits", new Visits()));
    String first = await(vertx.deployVerticle(parent));
    String second = await(vertx.deployVerticle(parent));
    await(vertx.undeploy(first));
    assertThat(request("visits", "count")).isEqualTo(1);
    await(vertx.undeploy(second));
    assertIsGone("visits");
  }

  @Test
  void anObjectIsDeployedAndUndeployedAsAVerticle() {
    SharedVerticle plain = SharedVerticle.ofPlain("visits", new Visits());
    SharedVerticle declared = SharedVerticle.of("ledger", LedgerObject.class, LedgerObject::new);
    for (int round = 1; round <= 2; round++) {
      List<String> ids = List.of(await(vertx.deployVerticle(plain)), await(vertx.deployVerticle(declared)));
      assertThat(request("visits", "count")).as("the instance is the same").isEqualTo(round);
      assertThat(request("ledger", "describe")).asString().contains("ledger");
      ids.forEach(id -> await(vertx.undeploy(id)));
      assertIsGone("visits");
      assertIsGone("ledger");
    }
  }
}
