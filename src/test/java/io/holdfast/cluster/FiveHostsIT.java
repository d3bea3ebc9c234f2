package io.holdfast.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five hosts lose their owner, move the objects and restart, {@code holdfast.crash.rounds} times. Nobody notices. A
 * single round restarts the owner alone, which has to hand over.
 */
@LongTest
@ExtendWith(HostLogs.class)
@StartsCluster
class FiveHostsIT {
  private static final int ROUNDS = Integer.getInteger("holdfast.crash.rounds", 1);

  @Test
  void noCallFails(@TempDir Path directory) throws Exception {
    Vertx vertx = Vertx.vertx();
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory)) {
      cluster.add(5, "--expect", "5");
      cluster.startAll();
      SharedObjects objects = cluster.connect(vertx, cluster.hosts().toArray(HostProcess[]::new));
      try (CountingClient client = new CountingClient(objects, "of-five")) {
        for (int round = 0; round < ROUNDS; round++) {
          client.awaitAnswer();
          HostProcess next = cluster.others().get(round % 4);
          Calls.await(objects.host().clusterMove(Optional.of(cluster.placeOf(next).cluster())), "the move");
          client.awaitAnswer();
          cluster.owner().kill();
          client.awaitAnswer();
          cluster.startAll();
          for (HostProcess host : ROUNDS == 1 ? List.of(cluster.owner()) : cluster.hosts()) {
            host.stop();
            host.start().awaitReady();
            client.awaitAnswer();
          }
        }
        System.out.println(client.stop());
        assertThat(client.mistakes()).isEmpty();
        assertThat(client.failures()).isEmpty();
      }
    } finally {
      Calls.await(vertx.close(), "the end of Vert.x");
    }
  }
}
