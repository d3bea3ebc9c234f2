package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** What a host keeps, answers and reports when it becomes the leader or a follower. */
@StartsCluster
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("lane:faults") @Tag("host/cluster")
class LeaderChangeTest {
  @Closing
  private static final LocalCluster CLUSTER = new LocalCluster();
  private static final AtomicLong ROOM_OF_SECOND = new AtomicLong(1L << 40);
  private static Host first;
  private static Host second;

  @BeforeAll
  static void start() {
    first = CLUSTER.voter(new HostOptions().setExpectedVoters(1));
    second = CLUSTER.voter(new HostOptions(), ROOM_OF_SECOND::get);
  }

  @Order(1)
  @Test
  @ReleaseTest
  void aFollowerReportsItsOwnDisk() {
    SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    second.metrics().bindTo(metrics);
    ROOM_OF_SECOND.set(1L << 35);
    until("the gauge falls", () ->
        metrics.get("holdfast.journal.disk.free.bytes").gauge().value() == ROOM_OF_SECOND.get());
  }

  /** The router asks the directory after it has found no object that may run, and a term may begin in between. */
  @Order(2)
  @Test
  @ReleaseTest
  void aCallThatMissedItsObjectJustBeforeTheTermBeganIsNotToldThatThereIsNone() throws Exception {
    await(first.create("counter", "hits", DictValue.of()), "a counter");
    await(first.handOver(), "a hand-over");
    await(TestCall.call(second, "hits", "add", 1), "a call at the next leader");
    until("it knows all names", () -> TestCall.call(second, "nothing", "get").failed());
    TestCall late = new TestCall("hits", "add", Caller.anonymous(), Call.NO_DEADLINE, 1);
    second.parts.directory.call(late);
    assertThat(await(late.answer(), "the late call")).isEqualTo(Value.of(2));
  }

  /** The last, because it takes the quorum away. */
  @Order(3)
  @Test
  void theObjectsOfALeaderThatStepsDownWhileClientsWriteAreCollected() throws Exception {
    await(first.create("queue", "jobs", DictValue.of()), "a queue");
    Host leader = first.has("jobs") ? first : second;
    SharedObjects client = await(SharedObjects.connect(leader.vertx()), "a client");
    await(client.queue("jobs").put(Value.of("the first job")), "a job");
    WeakReference<Object> old = new WeakReference<>(leader.parts.objects.running("jobs").runtime());
    await((leader == first ? second : first).stop(), "the loss of the quorum");
    client.queue("jobs").put(Value.of("a job that finds no quorum"));
    until("it steps down", () -> !leader.has("jobs"));
    long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    while (!old.refersTo(null) && System.nanoTime() - end < 0) {
      System.gc();
    }
    assertThat(old.refersTo(null)).as("the queue of the former term is collected").isTrue();
  }
}
