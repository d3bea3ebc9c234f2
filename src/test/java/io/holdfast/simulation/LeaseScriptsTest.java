package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import io.holdfast.model.Caller;
import io.holdfast.value.Value;
import org.junit.jupiter.api.Test;

/** A new leader starts the timed leases of its partition when their holders can resume their sessions. */
@LongTest
class LeaseScriptsTest {
  private static final long LEASE_MS = 5_000;

  private static boolean isLocked(SimulatedCluster cluster, String lock) {
    return cluster.world.await("the lock", cluster.withoutVote().call(Caller.anonymous(), lock, "locked")).truth();
  }

  @Test
  void leaseInAnotherPartitionWaitsForTheLeaderOfSessions() {
    script(3, cluster -> {
      String lock = cluster.nameIn(1, "lock");
      cluster.create("lock", lock);
      SimulatedClient holder = cluster.client(cluster.withoutVote(), 60_000);
      cluster.world.await("the lease", holder.call(lock, "lease", Value.of(LEASE_MS)));

      cluster.stop(0);
      cluster.stop(1);
      cluster.world.run(1_000);
      cluster.consensus(1).holdElections(false);
      cluster.world.run(8 * LEASE_MS); // a question for partition 0 fails meanwhile
      assertThat(isLocked(cluster, lock)).isTrue();

      cluster.consensus.holdElections(false);
      cluster.settle();
      cluster.world.run(LEASE_MS / 2);
      assertThat(isLocked(cluster, lock)).isTrue();
      cluster.world.run(LEASE_MS);
      assertThat(isLocked(cluster, lock)).isFalse();
    });
  }
}
