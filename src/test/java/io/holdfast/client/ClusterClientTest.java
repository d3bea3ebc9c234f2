package io.holdfast.client;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.call.CallNumbers;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program that is a node of a cluster and calls the objects of another node. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("client")
class ClusterClientTest {
  @Closing
  private static LocalCluster cluster;
  private static Host owner;
  private static SharedObjects objects;

  @BeforeAll
  static void join() {
    cluster = new LocalCluster();
    owner = cluster.host(new HostOptions());
    objects = await(SharedObjects.connect(cluster.vertx()));
  }

  /** An object keeps 10,000 answers of a session. */
  @Test
  void anyNumberOfCallsAtOnce() {
    SharedCounter counter = objects.counter("many");
    SharedQueue<String> queue = objects.queue("waited-for", String.class);
    List<Future<String>> waiting = new ArrayList<>();
    for (int i = 0; i < CallNumbers.MOST_OPEN; i++) { // with more, the client can confirm no later answer
      waiting.add(queue.get());
    }
    List<Future<Long>> calls = new ArrayList<>();
    for (int i = 0; i < 25_000; i++) {
      calls.add(counter.add());
    }
    await(Future.all(calls));
    assertThat(calls.stream().map(Future::result)).isSorted().doesNotHaveDuplicates();
    assertThat(waiting).noneMatch(Future::isComplete);
    await(queue.put("x"));
    assertThat(await(waiting.get(0))).isEqualTo("x");
  }

  /** As when its node was cut off from the others for too long. */
  @Test
  void aProgramWhoseSessionWasEndedGoesOnWithAnother() {
    SharedLock lock = objects.lock("held-by-a-node");
    assertThat(await(lock.acquire())).isTrue();
    String before = objects.session();
    LocalCluster.endSessions(owner, "java");
    until("the next session", () -> !objects.session().equals(before));
    assertThat(await(objects.counter("seen").add())).isEqualTo(1);
    assertThat(await(lock.acquire(Wait.none()))).as("the lock, which was released").isTrue();
  }

  @Test
  void aProxyMeansTheNameAndAPinnedOneItsObject() {
    SharedCounter hits = objects.counter("hits");
    SharedCounter pinned = objects.pinned(hits);
    assertThat(await(pinned.add(5))).isEqualTo(5);
    await(objects.drop("hits"));
    assertThat(await(hits.add())).isEqualTo(1);
    assertThatThrownBy(() -> await(pinned.add())).isInstanceOf(ObjectGone.class);
    assertThat(await(hits.add())).isEqualTo(2);
  }
}
