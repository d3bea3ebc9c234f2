package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Closing;
import io.holdfast.kit.StartsCluster;
import io.holdfast.server.HostVerticle;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real threads and a real log at a stop. {@code OrderlyStopScriptsTest} has the other cases among voters. */
class OrderlyStopTest {
  private static final String KEY = "a key of hosts and clients";
  /** A stop that does not wait for the call has cut it off by then. */
  private static final long HEAD_START_MS = 700;

  @TempDir
  private Path directory;
  @Closing
  private final Vertx outside = Vertx.vertx();
  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> mayFinish = new CompletableFuture<>();

  enum Ending {
    UNDEPLOYMENT_OF_HOST, CLOSE_OF_VERTX
  }

  public static class Invoices implements AutoCloseable {
    private final transient OrderlyStopTest test;
    private int sent;

    Invoices(OrderlyStopTest test) {
      this.test = test;
    }

    public int send() {
      test.effects.add("send");
      test.mayFinish.join();
      return ++sent;
    }

    @Override
    public void close() {
      test.effects.add("close");
    }
  }

  private void deployInvoices(Vertx vertx) {
    await(vertx.deployVerticle(SharedVerticle.durable("invoices", Invoices.class, () -> new Invoices(this)),
        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
  }

  private String deployHost(Vertx vertx) throws IOException {
    Path key = Files.writeString(directory.resolve("key"), KEY);
    return await(vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(JsonObject.of(
        "data", directory.resolve("data").toString(), "authkeyFile", key.toString(), "bridge", "127.0.0.1:0",
        "python", "off", "http", JsonObject.of("address", "off")))));
  }

  @ParameterizedTest
  @EnumSource
  void aSingleHostAnswersAndStoresItsRunningCall(Ending ending) throws IOException {
    Vertx vertx = Vertx.vertx();
    String id = deployHost(vertx);
    deployInvoices(vertx);
    Host host = Host.of(vertx).orElseThrow();
    SharedObjects client = await(SharedObjects.connect(outside, "127.0.0.1:" + host.ports().get("bridge"), KEY));
    Future<Value> answer = client.call("invoices", "send");
    until("the call runs", () -> effects.contains("send"));

    Future<Void> ended = ending == Ending.CLOSE_OF_VERTX ? vertx.close() : vertx.undeploy(id);
    mayFinish.completeOnTimeout(null, HEAD_START_MS, TimeUnit.MILLISECONDS);
    await(ended);

    assertThat(effects).containsExactly("send", "close");
    until("the answer", answer::isComplete);
    assertThat(answer.result()).isEqualTo(Value.of(1));
    await(vertx.close());
    deployHost(outside);
    deployInvoices(outside);
    assertThat(await(await(SharedObjects.connect(outside)).call("invoices", "send"))).isEqualTo(Value.of(2));
  }

  @Test
  void soDoesAHostWithoutAVerticleWhenVertxCloses() {
    Vertx vertx = Vertx.vertx();
    Host host = await(Host.start(vertx, new HostOptions().setData(directory)));
    deployInvoices(vertx);
    Future<Value> answer = TestCall.call(host, "invoices", "send");
    until("the call runs", () -> effects.contains("send"));

    Future<Void> closed = vertx.close();
    mayFinish.completeOnTimeout(null, HEAD_START_MS, TimeUnit.MILLISECONDS);
    await(closed);

    assertThat(answer.result()).isEqualTo(Value.of(1));
    assertThat(effects).containsExactly("send", "close");
  }

  @Test
  @StartsCluster
  void twoVotersThatStopTogetherStoreTheRunningCall() {
    try (LocalCluster cluster = new LocalCluster()) {
      Host leader = cluster.host(new HostOptions());
      Host follower = cluster.voter(new HostOptions());
      await(TestCall.call(leader, "", "cluster_add", follower.clusterStatus().orElseThrow().hosts().stream()
          .filter(each -> each.node().equals(follower.nodeId())).findFirst().orElseThrow().id()));
      deployInvoices(leader.vertx());
      Future<Value> answer = TestCall.call(leader, "invoices", "send");
      until("the call runs", () -> effects.contains("send"));

      leader.stopTime().begin(20_000, false); // both have the signal before either acts on it
      Future<?> stopped = Future.join(follower.stop(), leader.stop());
      mayFinish.completeOnTimeout(null, HEAD_START_MS, TimeUnit.MILLISECONDS);
      await(stopped);

      assertThat(await(answer)).isEqualTo(Value.of(1));
      assertThat(effects).containsExactly("send", "close");
    }
  }
}
