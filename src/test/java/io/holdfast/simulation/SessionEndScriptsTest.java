package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The end of a session crosses logs. Each script is run with a crash between each two of its messages and entries. */
@LongTest
class SessionEndScriptsTest {
  private static final int PARTITIONS = 4;
  private static final int OF_QUEUE = 1;
  private static final int OF_LOCK = 2;
  private static final long LEASE_MS = 1_000;
  private static final long FOR_EVER_MS = 60_000;
  private static final Value ITEM = Value.of("the item");

  /** A client has a lock, has taken an item, and dies with its host. */
  private static final class Scene {
    private final SimulatedCluster cluster;
    private final World world;
    private final String queue;
    private final String lock;
    private final String session;

    /** @param confirms whether its last call goes to the lock, so that only that partition knows it has the item */
    Scene(SimulatedCluster cluster, boolean confirms) {
      this.cluster = cluster;
      world = cluster.world;
      queue = cluster.nameIn(OF_QUEUE, "jobs");
      lock = cluster.nameIn(OF_LOCK, "turn");
      cluster.create("queue", queue);
      cluster.create("lock", lock);
      world.await("a put", cluster.leader().call(Caller.anonymous(), queue, "put", ITEM));
      cluster.awaitBalance(List.of(0, 1, 2), FOR_EVER_MS);
      SimulatedClient client = cluster.client(cluster.withoutVote(), LEASE_MS);
      session = client.session();
      for (String object : confirms ? List.of(queue, lock) : List.of(lock, queue)) {
        world.await("a call", client.call(object, object.equals(queue) ? "get" : "acquire"));
      }
      cluster.withoutVote().kill();
    }

    void runUntilTheEndIsOnItsWay() {
      world.until("the lease is over", FOR_EVER_MS, cluster.consensus::hasEntryOnItsWay);
    }

    long size(SimulatedHost at) {
      return ((IntValue) world.await("the size", at.call(Caller.anonymous(), queue, "size"))).value();
    }

    void requireLockIsReleased(SimulatedHost at) {
      assertThat(world.failureOf(cluster.client(at, FOR_EVER_MS).call(lock, "acquire"))).isNull();
    }
  }

  /** How many steps it takes without a crash, until the queue's partition has stored what became of the item. */
  private static long steps(long seed, boolean confirms) {
    long[] steps = {0};
    SimulatedCluster.run(seed, PARTITIONS, cluster -> {
      Scene scene = new Scene(cluster, confirms);
      scene.runUntilTheEndIsOnItsWay();
      long before = cluster.world.steps;
      Consensus log = cluster.consensus(OF_QUEUE);
      cluster.world.until("all have stored the end", FOR_EVER_MS, () -> IntStream.range(0, PARTITIONS).allMatch(
          partition -> cluster.promises.hasEndedAt(cluster.nameIn(partition, ""), scene.session)));
      int entries = log.entries.size();
      cluster.world.until("the queue has decided", FOR_EVER_MS, () -> log.entries.size() > entries);
      cluster.world.run(10);
      steps[0] = cluster.world.steps - before;
    });
    return steps[0];
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "true, 1", "true, 2", "false, 0", "false, 1", "false, 2"})
  void anItemComesBackOnlyIfItWasNotConfirmedWheneverALeaderDies(boolean confirms, int ofVictim) {
    long seed = Seeds.of(ofVictim);
    long steps = steps(seed, confirms);
    assertThat(steps).isGreaterThan(10);
    LongStream.rangeClosed(0, steps).forEach(step -> SimulatedCluster.run(seed, PARTITIONS, cluster -> {
      Scene scene = new Scene(cluster, confirms);
      scene.runUntilTheEndIsOnItsWay();
      long at = cluster.world.steps + step;
      cluster.world.until("step " + step, FOR_EVER_MS, () -> cluster.world.steps >= at);
      SimulatedHost victim = cluster.leader(ofVictim);
      victim.kill();
      SimulatedHost other = cluster.hosts().get((victim.machine + 1) % SimulatedCluster.VOTERS);
      scene.requireLockIsReleased(other);
      cluster.world.run(3_000);
      assertThat(scene.size(other)).as("items after a crash at step %d", step).isEqualTo(confirms ? 0 : 1);
    }));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anItemWaitsForAPartitionWithoutQuorumAlsoThroughASnapshot(boolean confirms) {
    SimulatedCluster.script(PARTITIONS, cluster -> {
      Scene scene = new Scene(cluster, confirms);
      cluster.stop(OF_LOCK);
      cluster.world.until("the session ends", FOR_EVER_MS, () -> cluster.promises.hasEndedAt(scene.queue,
          scene.session));
      cluster.world.run(100);
      SimulatedHost victim = cluster.leader(OF_QUEUE);
      cluster.consensus(OF_QUEUE).leader().snapshot();
      cluster.world.until("a snapshot", 1_000, () -> cluster.consensus(OF_QUEUE).snapshot.entries() > 0);
      victim.kill();
      cluster.world.run(40_000);
      SimulatedHost other = cluster.leader(OF_QUEUE);
      assertThat(scene.size(other)).isZero();

      cluster.consensus(OF_LOCK).holdElections(false);
      scene.requireLockIsReleased(other);
      cluster.world.run(3_000);
      assertThat(scene.size(other)).isEqualTo(confirms ? 0 : 1);
    });
  }

  @Test
  void aLockDoesNotWaitForAPartitionWithoutQuorum() {
    SimulatedCluster.script(PARTITIONS, cluster -> {
      Scene scene = new Scene(cluster, false);
      cluster.stop(OF_QUEUE);
      scene.requireLockIsReleased(cluster.leader());
    });
  }
}
