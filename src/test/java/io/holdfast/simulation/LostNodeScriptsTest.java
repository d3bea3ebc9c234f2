package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.Caller;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Loss;
import io.holdfast.overview.Overview;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator is told when a node is gone, or an object has moved. */
class LostNodeScriptsTest {
  private static Overview overview(SimulatedCluster cluster, SimulatedHost at) {
    return cluster.world.await("the overview", at.ask(Host::overview));
  }

  private static String onlyFinding(SimulatedCluster cluster, SimulatedHost at) {
    List<Stuck> all = overview(cluster, at).stuck();
    assertThat(all).map(one -> Finding.of(one).label()).containsExactly("node left");
    return all.get(0).sentence();
  }

  private static String address(SimulatedHost host) {
    return "machine-" + host.machine + ":7880";
  }

  private static void kill(SimulatedCluster cluster, SimulatedHost host) {
    cluster.world.run(1_000);
    host.kill();
    cluster.world.run(15_000);
  }

  @Test
  void allThatANodeHadInMemoryIsOneFindingWithoutThePool() {
    MemoryScene.run(1, scene -> {
      IntStream.range(10, 35).forEach(n -> scene.create(1, "dict", "d" + n));
      scene.create(1, "pool", "workers");
      kill(scene.cluster, scene.host(1));

      assertThat(onlyFinding(scene.cluster, scene.host(2))).contains("machine-1:7880", "d10, d11", "d29 and 5 more",
          "run three voters").doesNotContain("workers", "courier");
      assertThat(scene.logged("'workers'")).isEmpty();
    });
  }

  @Test
  void aNodeThatHadOnlyThePoolIsNoLoss() {
    MemoryScene.run(1, scene -> {
      scene.create(1, "pool", "workers");
      kill(scene.cluster, scene.host(1));

      Overview overview = overview(scene.cluster, scene.host(2));
      assertThat(overview.stuck()).isEmpty();
      assertThat(overview.losses()).isEmpty();
    });
  }

  @Test
  void aLeaderWithoutAJournalTakesAllKeysWithIt() {
    MemoryScene.run(1, scene -> {
      scene.create(0, "dict", "prices");
      kill(scene.cluster, scene.host(0));

      assertThat(onlyFinding(scene.cluster, scene.host(2))).contains("prices", "courier/*");
      assertThat(overview(scene.cluster, scene.host(2)).losses()).map(Loss::object).contains("prices");
    });
  }

  @Test
  void aLostVoterIsOneFindingWithItsMemoryUntilItIsBack() {
    SimulatedCluster.run(1, 1, cluster -> {
      SimulatedHost lost = cluster.follower();
      cluster.world.await("a deployment", lost.ask(host ->
          host.vertx().deployVerticle(SharedVerticle.ofPlain("bits", new BitSet()))));
      SimulatedHost other = cluster.withoutVote();
      kill(cluster, lost);

      assertThat(onlyFinding(cluster, other)).contains("memory: bits.", "holdfast cluster remove " + address(lost))
          .doesNotContain("run three voters", "courier");

      cluster.world.await("a start", cluster.start(lost.machine).ready());
      assertThat(overview(cluster, other).stuck()).allSatisfy(one -> assertThat(one.text()).doesNotContain("remove"));
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theNextLeaderKnowsWhatTheLostOneHadInMemory(int partitions) {
    SimulatedCluster.run(1, partitions, cluster -> {
      SimulatedHost lost = cluster.leader();
      for (String name : List.of("kept", "dropped")) {
        cluster.world.await("a dict",
            lost.ask(host -> host.create("dict", name, DictValue.of("durability", "memory"))));
        cluster.world.run(1_000);
      }
      cluster.world.await("the drop", lost.call(Caller.anonymous(), "dropped", "drop"));
      kill(cluster, lost);

      assertThat(onlyFinding(cluster, cluster.leader())).contains("Lost with its memory: kept.");
      assertThat(cluster.world.transcript()).filteredOn(line -> line.contains("with these objects")).hasSize(1);
    });
  }

  @Test
  void theAdviceForALostVoterEndsTheFinding() {
    SimulatedCluster.run(1, 1, cluster -> {
      SimulatedHost lost = cluster.follower();
      kill(cluster, lost);
      assertThat(onlyFinding(cluster, cluster.leader())).contains("Nothing that the journal keeps is lost");
      assertThat(overview(cluster, cluster.leader()).lately()).map(Overview.Event::text)
          .containsOnlyOnce("Node " + address(lost) + " has left the cluster.");

      cluster.world.await("the removal", cluster.command(cluster.leader(), "cluster_remove", Value.of(address(lost))));
      cluster.world.run(2_000);
      assertThat(overview(cluster, cluster.leader()).stuck()).isEmpty();
    });
  }

  @Test
  void aStoredObjectSaysWhyItsLeaderHasChanged() {
    SimulatedCluster.run(1, 1, cluster -> {
      cluster.create("dict", "prices");
      assertThat(lastMove(cluster, "prices")).isEmpty();

      SimulatedHost first = cluster.leader();
      cluster.handOver();
      cluster.settle();
      assertThat(lastMove(cluster, "prices")).startsWith("from " + address(first) + ", which kept running");

      SimulatedHost second = cluster.leader();
      kill(cluster, second);
      assertThat(lastMove(cluster, "prices")).isEqualTo("from " + address(second) + ", which no longer answered");

      cluster.world.await("a start", cluster.start(second.machine).ready());
      cluster.settle();
      SimulatedHost third = cluster.leader();
      third.isStopping = true;
      cluster.world.await("the stop", third.ask(host -> host.handOverInTime().compose(over -> host.stop())));
      kill(cluster, third);
      assertThat(lastMove(cluster, "prices")).isEqualTo("from " + address(third) + ", which was stopped");
    });
  }

  @Test
  void anObjectInMemorySaysWhichNodeHasHandedItOver() {
    MemoryScene.run(1, scene -> {
      scene.create(1, "dict", "prices");
      assertThat(lastMove(scene.cluster, "prices")).isEmpty();
      scene.awaitStop(scene.stop(scene.host(1)));
      assertThat(lastMove(scene.cluster, "prices")).isEqualTo("from machine-1:7880, which was stopped");
    });
  }

  private static String lastMove(SimulatedCluster cluster, String name) {
    return cluster.world.await("a summary", cluster.anyReadyHost().ask(host -> host.summaries(List.of(name)))).get(0)
        .moved().map(Overview.Event::text).orElse("");
  }

  @Test
  void aVoterThatStopsInOrderIsNoFinding() {
    SimulatedCluster.run(1, 1, cluster -> {
      SimulatedHost stopped = cluster.follower();
      stopped.isStopping = true;
      cluster.world.await("the stop", stopped.ask(Host::stop));
      kill(cluster, stopped);
      assertThat(overview(cluster, cluster.leader()).stuck()).isEmpty();
    });
  }
}
