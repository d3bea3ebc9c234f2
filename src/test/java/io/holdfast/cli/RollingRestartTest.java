package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.FileSystemXmlConfig;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Wait;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's cluster in memory goes through two deployments under load, beside a map of Vert.x. */
@StartsCluster
class RollingRestartTest {
  private static final int NODES = 3;
  private static final int ENTRIES = 50;

  @Closing
  private final List<Vertx> instances = new ArrayList<>();
  private final List<String> members = new ArrayList<>();
  private final List<JsonObject> settings = new ArrayList<>();
  private final List<Future<?>> loops = new ArrayList<>();
  private final Queue<Integer> consumed = new ConcurrentLinkedQueue<>();
  private final AtomicInteger produced = new AtomicInteger();
  private final AtomicInteger raises = new AtomicInteger();
  private final AtomicInteger holders = new AtomicInteger();
  private final AtomicInteger holds = new AtomicInteger();
  private volatile boolean isOver;
  @TempDir
  private Path directory;

  public static final class Salary {
    private long amount;

    public long raise(int more) {
      return amount += more;
    }
  }

  public interface SalaryView {
    Future<Long> raise(int more);
  }

  @Test
  void noJobIsLostOrDoubledNoCallFailsAndTheLockHasOneHolder() throws IOException {
    for (int node = 0; node < NODES; node++) {
      members.add(ClusterOfHosts.freeAddress());
      settings.add(VerticleHost.config(directory).put("inMemory", true));
      settings.get(node).remove("data");
    }
    for (int node = 0; node < NODES; node++) {
      instances.add(start(node));
    }
    instances.add(Vertx.vertx());
    SharedObjects reader = client(0);
    AsyncMap<Integer, Integer> map = await(instances.get(0).sharedData().getAsyncMap("prices"));
    for (int key = 0; key < ENTRIES; key++) {
      await(map.put(key, key));
      await(reader.dict("prices", Integer.class, Integer.class).set(key, key));
    }
    IntStream.range(0, NODES).forEach(this::load);

    for (int restart = 0; restart < 2 * NODES; restart++) {
      awaitProgress();
      await(instances.get(restart % NODES).close(), "a stop");
      instances.set(restart % NODES, start(restart % NODES));
    }
    awaitProgress();
    isOver = true;
    await(Future.all(loops), "the end of the load");

    until("an empty queue", () -> !consumed.addAll(await(reader.queue("jobs", Integer.class).drain(10_000))));
    assertThat(consumed.stream().sorted()).isEqualTo(IntStream.range(0, produced.get()).boxed().toList());
    assertThat(await(reader.existing(SalaryView.class, "salary").raise(0))).isEqualTo(raises.get());
    assertThat(await(reader.dict("prices", Integer.class, Integer.class).copy())).hasSize(ENTRIES)
        .isEqualTo(await(instances.get(0).sharedData().getAsyncMap("prices").compose(AsyncMap::entries)));
  }

  private Vertx start(int node) throws IOException {
    Config config = new FileSystemXmlConfig("cluster.xml");
    config.getNetworkConfig().setPort(Integer.parseInt(members.get(node).split(":")[1])).getJoin().getTcpIpConfig()
        .setMembers(members);
    VertxOptions options = new VertxOptions();
    options.getEventBusOptions().setHost("127.0.0.1");
    Vertx vertx = await(Vertx.builder().with(options).withClusterManager(new HazelcastClusterManager(config))
        .buildClustered(), "a node");
    await(VerticleHost.deploy(vertx, settings.get(node)));
    await(vertx.deployVerticle(SharedVerticle.durable("salary", Salary.class, Salary::new)));
    return vertx;
  }

  /** It knows all nodes, and tries this one first. */
  private SharedObjects client(int node) {
    return await(SharedObjects.connect(instances.get(NODES), IntStream.range(node, node + NODES)
        .mapToObj(each -> settings.get(each % NODES).getString("bridge")).collect(Collectors.joining(",")),
        directory.resolve("key")));
  }

  private void load(int node) {
    SharedObjects objects = client(node);
    var jobs = objects.queue("jobs", Integer.class);
    var guard = objects.lock("guard");
    SalaryView salary = objects.existing(SalaryView.class, "salary");
    loop(() -> jobs.put(produced.getAndIncrement()));
    loop(() -> jobs.get(Wait.ofMillis(200)).onSuccess(consumed::add)
        .recover(e -> e instanceof Empty ? Future.succeededFuture() : Future.failedFuture(e)));
    loop(() -> salary.raise(1).onSuccess(amount -> raises.incrementAndGet()));
    loop(() -> guard.acquire().compose(acquired -> {
      assertThat(holders.incrementAndGet()).as("the holders").isOne();
      return guard.token();
    }).compose(token -> {
      holders.decrementAndGet();
      holds.incrementAndGet();
      return guard.release();
    }));
  }

  private void loop(Supplier<Future<?>> step) {
    loops.add(Future.<Void>future(done -> repeat(step, done)));
  }

  private void repeat(Supplier<Future<?>> step, Promise<Void> done) {
    if (isOver) {
      done.complete();
    } else { // the pause leaves processors for the nodes that start
      step.get().onFailure(done::fail).onSuccess(ran -> instances.get(NODES).setTimer(5, id -> repeat(step, done)));
    }
  }

  private void awaitProgress() {
    int before = holds.get();
    until("more work", () -> holds.get() > before + 20 || loops.stream().anyMatch(Future::failed));
    loops.stream().filter(Future::failed).forEach(failed -> await(failed, "a call"));
  }
}
