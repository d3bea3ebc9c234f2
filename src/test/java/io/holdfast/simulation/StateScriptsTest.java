package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Auction;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.StoredState;
import io.holdfast.simulation.SimulatedHost.Deployment;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

/** States in a divided cluster whose leaders are lost. */
@LongTest
class StateScriptsTest {
  private static final int PARTITIONS = 4;

  private static void bring(SimulatedCluster cluster, SimulatedHost at, String courier, String id) {
    cluster.world.await("a call", at.call(Caller.anonymous(), courier, "bring", Value.of(Ledger.NAME), Value.of(id),
        Value.of(0)));
  }

  private static SimulatedHost caller(SimulatedCluster cluster) {
    cluster.world.until("the type is known", 60_000, () -> cluster.promises.layout().spreadsActor("courier/0"));
    return cluster.withoutVote();
  }

  private static void loseLeader(SimulatedCluster cluster, int partition, SimulatedHost caller) {
    SimulatedHost leader = cluster.leader(partition);
    if (leader != caller) {
      leader.kill();
      cluster.start(leader.machine);
    }
  }

  private static StoredState state(SimulatedCluster cluster, Future<Value> read) {
    return JavaValues.toJava(cluster.world.await("a state", read), StoredState.class);
  }

  @Test
  void eachHostSaysWhetherAnOperationOnlyReads() {
    Deployment classes = new Deployment(() -> Actors.of(Auction.AuctionActor.class), List.of(Ledger.TYPE));
    SimulatedCluster.run(Seeds.of(0), PARTITIONS, classes, cluster -> {
      cluster.world.until("the type is known", 60_000, () -> cluster.promises.layout().spreadsActor("auction/0"));
      for (SimulatedHost at : cluster.hosts()) {
        Future<Value> refused = cluster.command(at, "require_reading", Value.of("auction/0"), Value.of("close"));
        cluster.world.await("a check", cluster.command(at, "require_reading", Value.of("auction/0"),
            Value.of("highest")));
        cluster.world.until("the refusal", 60_000, refused::isComplete);
        assertThat(refused.cause()).hasMessageContaining("auction.close is not marked");
      }
    });
  }

  @Test
  void aReaderWaitsThroughAFailoverAndAMendTakesEffectOnce() {
    script(PARTITIONS, cluster -> {
      SimulatedHost at = caller(cluster);
      Value name = Value.of("courier/0");
      bring(cluster, at, "courier/0", "first");
      Value number = Value.of(state(cluster, cluster.command(at, "actor_state", name)).number());
      SimulatedClient client = cluster.client(at, 60_000);
      Future<Value> next = cluster.command(at, "actor_state", name, number);
      cluster.world.run(100);
      Future<Value> mended = client.call("", "mend_state", name, number, Value.from(List.of("ids=7")));
      cluster.world.run(cluster.world.delayUs(3_000) / 1_000);
      loseLeader(cluster, cluster.promises.layout().partitionOf("courier/0"), at);
      cluster.world.await("the mend", mended);
      assertThat(state(cluster, next).state()).contains(DictValue.of("ids", 7));
      assertThat(state(cluster, cluster.command(at, "actor_state", name))).isEqualTo(state(cluster, next));
    });
  }
}
