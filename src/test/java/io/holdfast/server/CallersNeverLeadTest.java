package io.holdfast.server;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Wait;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has not chosen memory joins the voters of its Vert.x cluster, in any order of starts. */
@StartsCluster
class CallersNeverLeadTest {
  @Closing
  private final LocalManagers cluster = new LocalManagers();
  @Closing
  private final LogLines log = new LogLines("io.holdfast").quiet();
  @TempDir
  private Path data;

  /** Each kind of node that could begin a cluster of its own. Completes when they have their clients. */
  private List<Future<SharedObjects>> startCallers() {
    Vertx connecting = cluster.join("a");
    Vertx sharing = cluster.join("b");
    Vertx hosting = cluster.join("c");
    return List.of(SharedObjects.connect(connecting),
        sharing.deployVerticle(SharedVerticle.ofPlain("meter", new AtomicLong(7)))
            .compose(id -> SharedObjects.connect(sharing)),
        Host.start(hosting, new HostOptions()).compose(host -> SharedObjects.connect(hosting)));
  }

  private SharedObjects startVoter() {
    Vertx vertx = cluster.join("voter");
    await(vertx.deployVerticle(HostVerticle.voter(data, 1)), "the voter");
    return await(SharedObjects.connect(vertx));
  }

  private static Future<Boolean> take(SharedObjects client) {
    return client.lock("till").acquire(Wait.none());
  }

  @Test
  void afterTheVoterTheyFindItsLockTaken() {
    SharedObjects atVoter = startVoter();
    assertThat(await(take(atVoter))).isTrue();
    for (Future<SharedObjects> caller : startCallers()) {
      assertThat(await(caller.compose(CallersNeverLeadTest::take))).isFalse();
    }
    assertThat(await(atVoter.call("meter", "get"))).isEqualTo(Value.of(7));
  }

  @Test
  void beforeTheVoterTheyWaitForIt() {
    List<Future<Long>> calls = startCallers().stream()
        .map(caller -> caller.compose(objects -> objects.counter("hits").add(1))).toList();
    until("a warning", () -> calls.stream().anyMatch(Future::isComplete)
        || log.messages().stream().anyMatch(line -> line.contains("waits for a host") && line.contains("inMemory")));
    assertThat(calls).noneMatch(Future::isComplete);

    SharedObjects atVoter = startVoter();
    assertThat(await(Future.all(calls)).<Long>list()).containsExactlyInAnyOrder(1L, 2L, 3L);
    assertThat(((DictValue) await(atVoter.call("hits", "describe"))).get("durability")).isEqualTo(Value.of("journal"));
    assertThat(await(atVoter.call("meter", "get"))).isEqualTo(Value.of(7));
  }

  @Test
  void inAClusterInMemoryEachNodeWithDurableObjectsMustChooseMemoryItself() {
    await(Host.start(cluster.join("a"), new HostOptions().setJournal(new MemoryJournal())));
    Vertx other = cluster.join("b");
    await(other.deployVerticle(SharedVerticle.durable("names", ArrayList.class, ArrayList::new, "size")));
    assertThat(failureOf(Host.start(other, new HostOptions()))).hasMessageContainingAll("'names'", "inMemory");
    await(Host.start(other, new HostOptions().setJournal(new MemoryJournal())));
    assertThat(await(await(SharedObjects.connect(other)).call("names", "size"))).isEqualTo(Value.of(0));
  }

  @Test
  void aLoneCallerWaitsToo() {
    Future<Long> added = await(SharedObjects.connect(cluster.join("a"))).counter("hits").add(5);
    SharedObjects atVoter = startVoter();
    assertThat(await(added)).isEqualTo(5);
    assertThat(((DictValue) await(atVoter.call("hits", "describe"))).get("durability")).isEqualTo(Value.of("journal"));
  }
}
