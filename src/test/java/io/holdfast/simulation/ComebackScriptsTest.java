package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.host.Host;
import io.holdfast.host.cluster.Role;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.model.StateVersion;
import io.holdfast.simulation.SimulatedHost.Deployment;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host comes back with other classes, with an empty disk, or with much to read. */
@LongTest
class ComebackScriptsTest {
  private static final int PARTITIONS = 6;
  private static final List<Integer> THREE = List.of(0, 1, 2);
  private static final Deployment NO_ACTORS = new Deployment(() -> context -> Future.succeededFuture(),
      List.of(Ledger.TYPE));
  private static final Deployment NO_LEDGER = new Deployment(Deployment.USUAL.actors(), List.of());
  private static final Deployment LATER = new Deployment(() -> Actors.of(LaterCourier.class), List.of(Ledger.TYPE));
  private static final Deployment WIDER = new Deployment(() -> Actors.of(WiderCourier.class), List.of(Ledger.TYPE));

  /** The next version of the state. */
  @StateVersion(2)
  static final class LaterCourier extends Actor<LaterCourier.Trips> implements Courier {
    record Trips(int trips) {
    }

    @Override
    protected Trips initial() {
      return new Trips(0);
    }

    @Override
    protected Trips upgrade(long version, Map<String, Object> parts) {
      return new Trips(((Number) parts.get("ids")).intValue());
    }

    @Override
    public Future<Boolean> bring(String ledger, String id, int hops) {
      setState(new Trips(state().trips() + 1));
      return Future.succeededFuture(true);
    }

    @Override
    public Future<Boolean> bringIfEven(String ledger, String id) {
      return Future.succeededFuture(false);
    }
  }

  /** The same version, with a component more. */
  static final class WiderCourier extends Actor<WiderCourier.Wider> implements Courier {
    record Wider(int ids, Optional<String> latest) {
    }

    @Override
    protected Wider initial() {
      return new Wider(0, Optional.empty());
    }

    @Override
    public Future<Boolean> bring(String ledger, String id, int hops) {
      setState(new Wider(state().ids() + 1, Optional.of(id)));
      return Future.succeededFuture(true);
    }

    @Override
    public Future<Boolean> bringIfEven(String ledger, String id) {
      return Future.succeededFuture(false);
    }
  }

  private static void script(int partitions, Consumer<SimulatedCluster> steps) {
    IntStream.range(0, 2).forEach(seed -> SimulatedCluster.run(Seeds.of(seed), partitions, steps));
  }

  private static SimulatedHost restart(SimulatedCluster cluster, int machine, Deployment classes) {
    SimulatedHost before = cluster.hosts().get(machine);
    cluster.world.await("the stop", before.ask(Host::stop));
    before.kill();
    SimulatedHost back = cluster.start(machine, classes);
    cluster.world.await("the start", back.ready());
    cluster.world.run(5_000);
    return back;
  }

  private static long leads(SimulatedHost host) {
    return IntStream.range(0, PARTITIONS).filter(partition -> host.role(partition) instanceof Role.Leader).count();
  }

  private static void callCouriers(SimulatedCluster cluster) {
    IntStream.range(0, 12).mapToObj(key -> cluster.withoutVote().call(Caller.anonymous(), "courier/" + key, "bring",
        Value.of(cluster.ledger), Value.of(cluster.world.nowUs() + "-" + key), Value.of(0))).toList()
        .forEach(call -> assertThat(cluster.world.await("a courier", call)).isEqualTo(Value.of(true)));
  }

  // ---------------------------------------------------------------- classes

  @ParameterizedTest
  @ValueSource(ints = {1, PARTITIONS})
  void aHostWithoutTheActorsIsNotReadyLeadsNothingAndIsNamed(int partitions) {
    script(partitions, cluster -> {
      callCouriers(cluster);
      SimulatedHost bare = restart(cluster, 1, NO_ACTORS);
      assertThat(bare.host().notReady().orElseThrow()).contains("has no class for the actors of the type courier");
      assertThat(cluster.world.transcript()).anyMatch(line -> line.contains("this host is not ready: it has no class"));
      assertThat(cluster.leader().host().clusterStatus().orElseThrow().summary())
          .contains("Host " + bare.host().clusterStatus().orElseThrow().hosts().get(1).address() + " has no class");
      Value described = cluster.world.await("the classes", cluster.command(bare, "actor_classes"));
      assertThat(described).as("it describes the class of the others")
          .isEqualTo(cluster.world.await("the classes", cluster.command(cluster.leader(), "actor_classes")))
          .asString().contains("'courier'", "'bring'", "'parameters'");
      cluster.world.afterEachEvent(() -> cluster.world.require(leads(bare) == 0, () -> bare + " leads"));
      assertThat(cluster.world.failureOf(cluster.command(cluster.leader(), "cluster_move", Value.of("1"))))
          .hasMessageContaining("has no class");
      IntStream.range(0, partitions).forEach(one -> cluster.consensus(one).elect(bare.log.ofPartition(one), true));
      cluster.world.run(300);
      callCouriers(cluster);
      cluster.world.run(20_000);

      restart(cluster, 0, Deployment.USUAL);
      restart(cluster, 2, Deployment.USUAL);
      assertThat(bare.host().notReady()).as("also when all others have started after it").isPresent();
      assertThat(restart(cluster, 1, Deployment.USUAL).host().notReady()).isEmpty();
      callCouriers(cluster);
    });
  }

  @Test
  void allAreReadyWhenNoneHasTheClassAndStaySoWhileItComesBack() {
    script(PARTITIONS, cluster -> {
      callCouriers(cluster);
      THREE.forEach(machine -> restart(cluster, machine, NO_ACTORS));
      cluster.awaitBalance(THREE, 60_000);
      for (int machine : THREE) {
        assertThat(cluster.hosts()).allSatisfy(host -> assertThat(host.host().notReady()).isEmpty());
        restart(cluster, machine, Deployment.USUAL);
        callCouriers(cluster);
      }
      cluster.awaitBalance(THREE, 60_000);
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRollingUpdateKeepsAllReadyAndAnOlderClassAfterItIsNot(boolean hasNewVersion) {
    Deployment next = hasNewVersion ? LATER : WIDER;
    script(PARTITIONS, cluster -> {
      for (int machine : THREE) {
        SimulatedHost updated = restart(cluster, machine, next);
        assertThat(cluster.hosts()).allSatisfy(host -> assertThat(host.host().notReady()).isEmpty());
        assertThat(leads(updated)).as("its share, and not all").isBetween(1L, PARTITIONS / 2L);
        callCouriers(cluster);
      }
      SimulatedHost older = restart(cluster, 1, Deployment.USUAL);
      assertThat(older.host().notReady().orElseThrow()).contains("has an older class than host");
      assertThat(leads(older)).isZero();
      callCouriers(cluster);
      restart(cluster, 2, Deployment.USUAL); // so it was meant, and the third host stops next
      assertThat(cluster.hosts()).allSatisfy(host -> assertThat(host.host().notReady()).isEmpty());
      callCouriers(cluster);
    });
  }

  @Test
  void anOlderHostThatIsElectedAmidAnUpdateHandsOverIfItCannotTakeAState() {
    script(1, cluster -> {
      SimulatedHost older = cluster.leader();
      SimulatedHost updated = restart(cluster, cluster.follower().machine, LATER);
      assertThat(cluster.leader()).isSameAs(older);
      cluster.handOver();
      assertThat(cluster.leader()).as("the host that can run most").isSameAs(updated);
      callCouriers(cluster);
      cluster.consensus.elect(older.log, true);
      cluster.world.run(300);
      callCouriers(cluster);
      assertThat(cluster.leader()).isSameAs(updated);
    });
  }

  @Test
  void aHostWithoutTheClassOfAnObjectGivesItsPartitionAwayForGood() {
    script(PARTITIONS, cluster -> {
      String ledger = cluster.nameIn(1, "more");
      cluster.create(Ledger.TYPE.name(), ledger);
      SimulatedHost bare = restart(cluster, 1, NO_LEDGER);
      cluster.consensus(1).elect(bare.log.ofPartition(1), true);
      cluster.world.run(10_000);
      long term = cluster.consensus(1).term();
      cluster.world.run(10_000);
      assertThat(cluster.consensus(1).term()).isEqualTo(term);
      assertThat(cluster.world.await("a read", bare.call(Caller.anonymous(), ledger, "size"))).isEqualTo(Value.of(0));
      assertThat(bare.host().notReady()).isEmpty();
      assertThat(cluster.leader().host().clusterStatus().orElseThrow().summary())
          .contains("objects of the type ledger");
    });
  }

  // ---------------------------------------------------------------- copies

  @ParameterizedTest
  @ValueSource(ints = {1, PARTITIONS})
  void anEmptyHostIsReadyWhenItHasTheCopiesOfTheLostOne(int partitions) {
    script(partitions, cluster -> {
      SimulatedHost lost = cluster.follower();
      lost.kill();
      SimulatedHost empty = cluster.join();
      // Only the first copy has to come before the other host counts as lost: one may take 10 s to catch up.
      cluster.world.until("a copy", SimulatedCluster.REPLACE_AFTER_MS,
          () -> cluster.consensus.voters.contains(empty.log.id()));
      // A later entry may be on its way to any follower, so only these must be there.
      int[] missed = IntStream.range(0, partitions).map(one -> cluster.consensus(one).entries.size()).toArray();
      cluster.world.await("the start", empty.ready());
      IntStream.range(0, partitions).forEach(one ->
          assertThat(empty.log.ofPartition(one).votesWith(missed[one])).as("partition %d", one).isTrue());
      IntStream.range(0, partitions).forEach(one -> assertThat(cluster.consensus(one).voters).hasSize(3)
          .noneMatch(voter -> VoterIds.hostOf(voter).equals(lost.log.id())));
      cluster.world.run(4_000);
      Future<Value> removed = cluster.command(cluster.leader(), "cluster_remove", Value.of(lost.log.id()));
      assertThat(cluster.world.await("a script of earlier versions", removed)).isEqualTo(Value.of(lost.log.id()));
    });
  }

  @Test
  void anEmptyHostGetsTheVoteThoughItHasWaitedLongForALeader() {
    script(1, cluster -> {
      cluster.follower().kill();
      cluster.stop(0);
      SimulatedHost empty = cluster.join();
      cluster.world.run(40_000);
      cluster.consensus.holdElections(false);
      cluster.world.await("the start", empty.ready());
      assertThat(cluster.consensus.voters).hasSize(3).contains(empty.log.id());
    });
  }

  @Test
  void aSpareHostTakesNoVoteFromOneThatRestarts() {
    script(1, cluster -> {
      cluster.world.await("the start", cluster.join().ready());
      cluster.world.run(1_000);
      cluster.follower().kill();
      cluster.world.run(20_000);
      restart(cluster, 4, Deployment.USUAL);
      assertThat(cluster.consensus.voters).containsExactlyInAnyOrder("0", "1", "2");
    });
  }

  @Test
  void aHostIsNotReadyWhileItReplaysAPartitionAndSaysHowFarItIs() {
    script(PARTITIONS, cluster -> {
      cluster.create(Ledger.TYPE.name(), cluster.nameIn(2, "more"));
      cluster.hosts().get(1).kill();
      SimulatedHost back = cluster.start(1);
      cluster.world.until("it opens the partition", 10_000, () -> back.log.ofPartition(2) != null);
      back.log.ofPartition(2).applier.hold();
      cluster.world.run(45_000);
      assertThat(back.ready().isComplete()).isFalse();
      assertThat(back.host().notReady()).contains("reading the journal, 83 %");
      back.log.ofPartition(2).applier.release();
      cluster.world.await("the start", back.ready());
    });
  }
}
