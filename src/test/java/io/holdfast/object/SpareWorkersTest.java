package io.holdfast.object;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Methods that wait for objects cannot starve them of threads. */
class SpareWorkersTest extends HostPerTest {
  private static final int POOL = VertxOptions.DEFAULT_WORKER_POOL_SIZE;

  private Probe probe;

  public interface StageView {
    int arrive();

    int descend(int depth);
  }

  public interface StageWithFutures {
    Future<Integer> arrive();
  }

  public interface StageWithStages {
    CompletableFuture<Integer> arrive();
  }

  /** What the instances share with the test. */
  record Probe(SharedObjects objects, CountDownLatch poolIsFull, Set<Thread> threads) {
    void fillPool() {
      threads.add(Thread.currentThread());
      poolIsFull.countDown();
      try {
        poolIsFull.await();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    int call(String name) {
      fillPool();
      return objects.blocking().existing(StageView.class, name).arrive();
    }
  }

  public static class Stage {
    private final transient Probe probe;

    Stage(Probe probe) {
      this.probe = probe;
    }

    public int arrive() {
      return Context.isOnWorkerThread() ? 1 : 0;
    }

    public int call(String name) {
      return probe.call(name);
    }

    public int join(String name) {
      probe.fillPool();
      return probe.objects.blocking().existing(StageWithStages.class, name).arrive().join();
    }

    public int descend(int depth) {
      return depth == 0 ? 0
          : 1 + probe.objects.blocking().existing(StageView.class, "stage/" + depth).descend(depth - 1);
    }
  }

  /** Runs on an event loop. */
  public static class Passage {
    private final transient Probe probe;

    Passage(Probe probe) {
      this.probe = probe;
    }

    public Future<Integer> arrive() {
      return probe.objects.existing(StageWithFutures.class, "stage/last").arrive();
    }

    public Future<Integer> block() {
      return Vertx.currentContext().executeBlocking(() -> probe.call("stage/last"));
    }
  }

  private void deployKeys(int threads, DeploymentOptions options) {
    Probe shared = new Probe(objects, new CountDownLatch(threads), ConcurrentHashMap.newKeySet());
    probe = shared;
    deploy(SharedVerticle.perKey("stage", Stage.class, key -> new Stage(shared)).without("probe"), options);
    await(vertx.deployVerticle(SharedVerticle.perKey("passage", Passage.class, key -> new Passage(shared))
        .without("probe")));
  }

  private void deploy(Deployable verticle, DeploymentOptions options) {
    await(vertx.deployVerticle(verticle, options.setThreadingModel(ThreadingModel.WORKER)));
  }

  private static DeploymentOptions named(int threads) {
    return new DeploymentOptions().setWorkerPoolName("stages").setWorkerPoolSize(threads);
  }

  private static void allArrive(int count, IntFunction<Future<Value>> call) {
    List<Future<Value>> calls = IntStream.range(0, count).mapToObj(call).toList();
    assertThat(calls.stream().map(each -> await(each))).containsOnly(Value.of(1));
  }

  @Test
  void keysThatFillThePoolReachOtherKeys() {
    deployKeys(POOL, new DeploymentOptions());
    allArrive(POOL, i -> objects.call("stage/from" + i, "call", "stage/to" + i));
  }

  @Test
  void theyMayAlsoJoinACompletableFuture() {
    deployKeys(POOL, new DeploymentOptions());
    allArrive(POOL, i -> objects.call("stage/from" + i, "join", "stage/to" + i));
  }

  @Test
  void theCallMayPassAnObjectOnAnEventLoop() {
    deployKeys(POOL, new DeploymentOptions());
    allArrive(POOL, i -> objects.call("stage/from" + i, "call", "passage/" + i));
  }

  @Test
  void blockingCodeOfAnEventLoopLendsItsPlaceToo() {
    deployKeys(POOL, new DeploymentOptions());
    allArrive(POOL, i -> objects.call("passage/" + i, "block"));
  }

  @Test
  void codeOfNoObjectLendsItsPlaceToo() {
    deployKeys(POOL, new DeploymentOptions());
    allArrive(POOL, i -> vertx.executeBlocking(() -> Value.of(probe.call("stage/to" + i)), false));
  }

  @Test
  void anOutsideCallThatIsAheadAtTheTargetGetsAThreadToo() {
    deployKeys(2, named(1));
    Future<Value> nested = objects.call("stage/from", "call", "stage/to");
    until("the pool is full", () -> probe.poolIsFull.getCount() == 1);
    Future<Value> ahead = objects.call("stage/to", "call", "stage/last");
    probe.poolIsFull.countDown();

    assertThat(List.of(await(nested), await(ahead))).containsOnly(Value.of(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"durable", "singleton", "ofPlain"})
  void otherKindsOfObjectsLendAndGetThreads(String kind) {
    Probe shared = new Probe(objects, new CountDownLatch(1), ConcurrentHashMap.newKeySet());
    for (String name : List.of("from", "to")) {
      deploy(switch (kind) {
        case "durable" -> SharedVerticle.durable(name, Stage.class, () -> new Stage(shared)).without("probe");
        case "singleton" -> SharedVerticle.singleton(name, Stage.class, () -> new Stage(shared));
        default -> SharedVerticle.ofPlain(name, new Stage(shared));
      }, named(1));
    }
    assertThat(await(objects.call("from", "call", "to"))).isEqualTo(Value.of(1));
  }

  @Test
  void aHookMayWaitForAnotherObject() {
    deployKeys(1, named(1));
    deploy(SharedVerticle.durable("first", Stage.class, () -> new Stage(probe)).without("probe")
        .afterRestore(Stage.class, stage -> stage.call("stage/to")), named(1));
    assertThat(await(objects.call("first", "arrive"))).isEqualTo(Value.of(1));
  }

  @Test
  void aBurstOfOutsideCallsStaysInThePool() {
    deployKeys(2, named(2));
    allArrive(300, i -> objects.call("stage/from" + i, "call", "stage/to" + i % 3));
    assertThat(probe.threads).hasSize(2);
  }

  @Test
  void aChainIsRefusedBeyondTheLimitAndWorksUpToIt() {
    deployKeys(1, named(1));
    assertThat(failureOf(objects.call("stage/top", "descend", 300))).hasMessageContaining("256 spare threads");
    assertThat(await(objects.call("stage/top", "descend", 100))).isEqualTo(Value.of(100));
  }
}
