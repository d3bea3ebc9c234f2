package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.cluster.Room.Post;
import io.holdfast.cluster.RoomActor;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.JavaValues;
import io.holdfast.object.Clock;
import io.holdfast.simulation.SimulatedHost.Deployment;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Entries in partitions that move. */
@LongTest
class EntryScriptsTest {
  private static final Deployment ROOMS = new Deployment(() -> Actors.of(RoomActor.class), List.of(Ledger.TYPE));
  private static final int PARTITIONS = 4;
  private static final int COUNT = 8;
  private static final long MOVES_MS = 120_000;

  @Test
  void eachRoomHasEachPostOnceAfterItsPartitionHasGoneToOtherHosts() {
    SimulatedCluster.run(Seeds.of(1), PARTITIONS, ROOMS, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      SimulatedClient client = cluster.client(at, 60_000);
      List<Future<Value>> answers = new ArrayList<>();
      Clock.Timer work = at.entrance.scheduler().every(50, () -> {
        if (!client.isWaiting()) {
          answers.add(client.call("room/" + answers.size() % COUNT, "post", postOf(answers.size())));
        }
      });
      cluster.world.run(2_000);
      List<Integer> machines = new ArrayList<>(List.of(0, 1, 2));
      for (int lost = 0; lost < 2; lost++) {
        machines.add(cluster.join().machine);
        cluster.awaitBalance(machines, MOVES_MS);
        cluster.hosts().get(machines.remove(0)).kill();
        cluster.awaitBalance(machines, MOVES_MS);
      }
      work.stop();
      cluster.world.until("the last post", 60_000, () -> !client.isWaiting());
      for (int room = 0; room < COUNT; room++) {
        List<Value> posts = new ArrayList<>();
        for (int number = room; number < answers.size(); number += COUNT) {
          posts.add(0, postOf(number));
        }
        assertThat(cluster.world.await("the posts", client.call("room/" + room, "before", Value.of(Long.MAX_VALUE),
            Value.of(10_000)))).isEqualTo(Value.list(posts));
      }
    });
  }

  private static Value postOf(int number) {
    return JavaValues.toValue(new Post("ana", "post " + number));
  }
}
