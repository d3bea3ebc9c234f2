package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.DurableObjectTest.Employee;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LongTest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Durable objects and singletons in a cluster without a log. */
@LongTest
class StandingInMemoryTest {
  @Closing
  private final LocalManagers cluster = new LocalManagers();
  private final List<Vertx> made = new CopyOnWriteArrayList<>();

  public interface EmployeeView {
    Future<Long> raise(int more);
  }

  private static Future<Host> start(Vertx node) {
    return Host.start(node, new HostOptions().setJournal(new MemoryJournal()));
  }

  private Future<String> deploy(Vertx node) {
    return node.deployVerticle(SharedVerticle.durable("bob", Employee.class, () -> {
      made.add(node);
      return new Employee();
    }).without("calls").storing("badge"));
  }

  private static EmployeeView bob(Vertx node) {
    return await(SharedObjects.connect(node)).existing(EmployeeView.class, "bob");
  }

  @Test
  void oneOfAllThatDeployAtOnceRunsItAndEachHandsItOverWithItsState() {
    Vertx caller = cluster.join("a");
    await(start(caller));
    List<Vertx> nodes = Stream.of("b", "c", "d").map(cluster::join).toList();
    List<String> ids = await(Future.all(nodes.stream().map(node -> start(node).compose(host -> deploy(node)))
        .toList())).list();
    EmployeeView bob = bob(caller);
    assertThat(await(bob.raise(1))).isEqualTo(1001);
    assertThat(made).hasSize(1);

    long salary = 1001;
    Future<?> undeployed = made.get(0).undeploy(ids.get(nodes.indexOf(made.get(0))));
    while (!undeployed.isComplete() || made.size() < 2) {
      assertThat(await(bob.raise(1))).isEqualTo(++salary);
    }
    Future<?> stopped = Host.of(made.get(1)).orElseThrow().stop();
    while (!stopped.isComplete() || made.size() < 3) {
      assertThat(await(bob.raise(1))).isEqualTo(++salary);
    }
    assertThat(await(bob.raise(1))).isEqualTo(++salary);
    assertThat(made).containsExactlyInAnyOrderElementsOf(nodes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aChangeWithoutACallMovesWithIt(boolean stops) throws Exception {
    Vertx next = cluster.join("a");
    await(start(next));
    Vertx first = cluster.join("b");
    Host leaving = await(start(first));
    Employee instance = new Employee();
    CompletableFuture<ExecutorService> itsTurns = new CompletableFuture<>();
    String id = await(first.deployVerticle(SharedVerticle.durable("bob", Employee.class, () -> {
      itsTurns.complete(ObjectExecutor.current());
      return instance;
    }).without("calls")));
    await(deploy(next));
    assertThat(await(bob(next).raise(1))).isEqualTo(1001);

    itsTurns.get().submit(() -> instance.raise(10)).get();
    await(stops ? leaving.stop() : first.undeploy(id));
    assertThat(await(bob(next).raise(1))).isEqualTo(1012);
  }

  @Test
  void itMayBeDeployedBeforeTheHostOfAnEarlyClientAndOutlivesTheLeader() {
    Vertx first = cluster.join("a");
    await(deploy(first));
    await(start(first));
    Vertx second = cluster.join("b");
    EmployeeView bob = bob(second);
    assertThat(await(bob.raise(1))).isEqualTo(1001);
    await(deploy(second));
    await(start(second));
    await(Host.of(first).orElseThrow().stop());
    assertThat(await(bob.raise(1))).isEqualTo(1002);
    assertThat(made).containsExactly(first, second);
  }
}
