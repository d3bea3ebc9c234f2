package io.holdfast.host;

import static io.holdfast.host.LocalCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** What a host keeps, answers and reports when it becomes the leader or a follower. */
@LongTest
@StartsCluster
class LeaderChangeTest {
  @Test
  void theObjectsOfALeaderThatStepsDownWhileClientsWriteAreCollected() throws Exception {
    try (LocalCluster cluster = new LocalCluster()) {
      Host leader = cluster.voter(new HostOptions().setExpectedVoters(1));
      Host second = cluster.voter(new HostOptions());
      await(leader.create("queue", "jobs", DictValue.of()), "a queue");
      SharedObjects client = await(SharedObjects.connect(leader.vertx()), "a client");
      await(client.queue("jobs").put(Value.of("the first job")), "a job");
      WeakReference<Object> old = new WeakReference<>(part(leader, LocalObjects.class).running("jobs").runtime());
      await(second.stop(), "the loss of the quorum");
      client.queue("jobs").put(Value.of("a job that finds no quorum"));
      until(leader, "it steps down", () -> !leader.has("jobs"));
      long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
      while (!old.refersTo(null) && System.nanoTime() - end < 0) {
        System.gc();
      }
      assertThat(old.refersTo(null)).as("the queue of the former term is collected").isTrue();
    }
  }

  /** The router asks the directory after it has found no object that may run, and a term may begin in between. */
  @Test
  void aCallThatMissedItsObjectJustBeforeTheTermBeganIsNotToldThatThereIsNone() throws Exception {
    try (LocalCluster cluster = new LocalCluster()) {
      Host first = cluster.voter(new HostOptions().setExpectedVoters(1));
      Host next = cluster.voter(new HostOptions());
      await(first.create("counter", "hits", DictValue.of()), "a counter");
      await(first.handOver(), "a hand-over");
      await(TestCall.call(next, "hits", "add", 1), "a call at the next leader");
      until(next, "it knows all names", () -> TestCall.call(next, "nothing", "get").failed());
      TestCall late = new TestCall("hits", "add", Caller.anonymous(), Call.NO_DEADLINE, 1);
      part(next, Directory.class).call(late);
      assertThat(await(late.answer(), "the late call")).isEqualTo(Value.of(2));
    }
  }

  @Test
  void aFollowerReportsItsOwnDisk() {
    try (LocalCluster cluster = new LocalCluster()) {
      AtomicLong room = new AtomicLong(1L << 40);
      cluster.voter(new HostOptions().setExpectedVoters(1));
      Host follower = cluster.voter(new HostOptions(), room::get);
      SimpleMeterRegistry metrics = new SimpleMeterRegistry();
      follower.metrics().bindTo(metrics);
      room.set(1L << 30);
      until(follower, "the gauge falls", () ->
          metrics.get("holdfast.journal.disk.free.bytes").gauge().value() == room.get());
    }
  }

  private static <T> T part(Host host, Class<T> type) throws IllegalAccessException {
    for (Field field : Host.class.getDeclaredFields()) {
      if (field.getType() == type) {
        field.setAccessible(true);
        return type.cast(field.get(host));
      }
    }
    throw new AssertionError("a host has no " + type);
  }

  private static void until(Host host, String what, BooleanSupplier condition) {
    await(LocalCluster.until(host.vertx(), what, Duration.ofSeconds(30), condition), what);
  }
}
