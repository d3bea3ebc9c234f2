package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Savings;
import io.holdfast.actor.Savings.FirstSavings;
import io.holdfast.actor.Savings.NotedSavings;
import io.holdfast.actor.Savings.SecondSavings;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateReader;
import io.holdfast.simulation.SimulatedHost.Deployment;
import io.holdfast.simulation.SimulatedNetwork.Wire;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** All hosts restart at once in a divided cluster, in which one host has no copy of partition 0. */
@LongTest
class MigrationScriptsTest {
  private static final int PARTITIONS = 4;
  private static final Value TYPE = Value.of("savings");
  private static final List<String> NAMES = IntStream.range(0, 12).mapToObj(key -> "savings/" + key).toList();

  static class CorrectedSavings extends SecondSavings { }

  private static Deployment of(Class<? extends Actor<?>> type) {
    return new Deployment(() -> Actors.of(type), List.of(Ledger.TYPE));
  }

  private static List<Value> callAll(SimulatedCluster cluster, String operation, int... numbers) {
    Value[] arguments = IntStream.of(numbers).mapToObj(Value::of).toArray(Value[]::new);
    return NAMES.stream().map(name -> cluster.world.await("a call",
        cluster.leader().call(Caller.anonymous(), name, operation, arguments))).toList();
  }

  private static Value command(SimulatedCluster cluster, String operation, Value... arguments) {
    return cluster.world.await(operation, cluster.command(cluster.follower(), operation, arguments));
  }

  private static Value storedVersion(SimulatedCluster cluster) {
    return ((DictValue) command(cluster, "actor_schemas", TYPE)).get("stored_version");
  }

  private static List<Integer> grow(SimulatedCluster cluster, Class<? extends Actor<?>> type) {
    SimulatedHost added = cluster.start(cluster.hosts().size(), of(type));
    List<Integer> machines = List.of(0, 1, 2, added.machine);
    cluster.awaitBalance(machines, 120_000);
    return machines;
  }

  @Test
  void everyHostKnowsTheDefaultsOfAClassThatIsGone() {
    SimulatedCluster.run(Seeds.of(0), PARTITIONS, of(NotedSavings.class), cluster -> {
      List<Integer> machines = grow(cluster, NotedSavings.class);
      callAll(cluster, "book", 0, 1, 3);
      cluster.world.run(1_000);
      cluster.leader().log.snapshot();
      cluster.world.run(1_000);
      cluster.hosts().forEach(SimulatedHost::kill); // so that only the snapshot has the schema
      IntStream.range(0, cluster.hosts().size()).forEach(machine -> cluster.start(machine, of(FirstSavings.class)));
      cluster.world.run(20_000);
      cluster.awaitBalance(machines, 120_000);
      assertThat(callAll(cluster, "booked", 0)).containsOnly(Value.of(3));
    });
  }

  /** Searches at each host, in each version, and by the field that only that version has. */
  private static void assertAllAreFound(SimulatedCluster cluster) {
    cluster.hosts().forEach(host -> Map.of(1, "euros=3", 2, "cents=300").forEach((version, condition) -> {
      for (boolean isNamed : List.of(true, false)) {
        List<String> found = new ArrayList<>();
        for (Optional<String> after = Optional.of(""); after.isPresent();) {
          Value[] search = SimulatedClient.values("savings/", List.of(condition), after.get());
          StatePage page = JavaValues.toJava(cluster.world.await("a page", !isNamed
              ? cluster.command(host, "actor_states", search) : cluster.command(host, "read_as",
                  SimulatedClient.values(StateReader.of(version), "actor_states", search))), StatePage.class);
          page.states().stream().filter(each -> !isNamed || each.version() == version)
              .forEach(each -> found.add(each.actor()));
          after = page.next();
        }
        assertThat(found).containsExactlyInAnyOrderElementsOf(NAMES);
      }
    }));
  }

  private static void replace(SimulatedCluster cluster, int machine, Class<? extends Actor<?>> type) {
    cluster.world.await("the stop", cluster.hosts().get(machine).ask(Host::stop));
    cluster.hosts().get(machine).kill();
    cluster.world.await("the start", cluster.start(machine, of(type)).ready());
    cluster.world.run(5_000);
    assertThat(cluster.hosts()).allSatisfy(host -> assertThat(host.host().notReady()).isEmpty());
  }

  @Test
  void allHostsAreReadyAndSearchInBothVersionsWhileOneHasTheLaterClass() {
    SimulatedCluster.run(Seeds.of(3), PARTITIONS, of(FirstSavings.class), cluster -> {
      cluster.awaitBalance(List.of(0, 1, 2), 120_000);
      callAll(cluster, "book", 0, 1, 3);
      for (int machine = 0; machine < 3; machine++) {
        replace(cluster, machine, SecondSavings.class);
        assertAllAreFound(cluster);
        callAll(cluster, "book", machine + 1, 1, 0);
      }
      command(cluster, "begin_migration", TYPE, Value.of(1));
      NAMES.forEach(name -> command(cluster, "migrate_actor", Value.of(name), Value.of(1)));
      for (int machine = 0; machine < 2; machine++) {
        replace(cluster, machine, FirstSavings.class);
        assertAllAreFound(cluster);
      }
    });
  }

  /** That host would go on storing the later version, because only the leader of partition 0 can tell it not to. */
  @Test
  void noRollbackBeginsWhileTheLeaderOfAPartitionIsCutOff() {
    SimulatedCluster.run(Seeds.of(4), PARTITIONS, of(SecondSavings.class), cluster -> {
      cluster.awaitBalance(List.of(0, 1, 2), 120_000);
      callAll(cluster, "book", 0, 1, 3);
      SimulatedHost first = cluster.leader();
      SimulatedHost cutOff = IntStream.range(1, PARTITIONS).mapToObj(cluster::leader).filter(host -> host != first)
          .findFirst().orElseThrow();
      cluster.network.set(cutOff.machine, first.machine, Wire.DROPS);
      cluster.world.run(15_000); // until the two take each other for gone
      Future<Value> begun = cluster.command(first, "begin_migration", TYPE, Value.of(1));
      cluster.world.until("the command ends", 60_000, begun::isComplete);
      assertThat(begun.cause()).isInstanceOf(Unavailable.class).hasMessageContaining("has no leader that this host");

      cluster.network.heal();
      cluster.world.run(15_000);
      assertThat(storedVersion(cluster)).isEqualTo(Value.none());
      command(cluster, "begin_migration", TYPE, Value.of(1));
      NAMES.forEach(name -> command(cluster, "migrate_actor", Value.of(name), Value.of(1)));
    });
  }

  @Test
  void aHostThatHasMissedARollbackStoresNothingWhenItIsElected() {
    SimulatedCluster.run(Seeds.of(5), PARTITIONS, of(SecondSavings.class), cluster -> {
      cluster.awaitBalance(List.of(0, 1, 2), 120_000);
      callAll(cluster, "book", 0, 1, 3);
      SimulatedHost first = cluster.leader();
      SimulatedHost cutOff = cluster.follower();
      cluster.network.set(cutOff.machine, first.machine, Wire.DROPS);
      cluster.world.run(15_000); // until the two take each other for gone
      IntStream.range(1, PARTITIONS).filter(partition -> cluster.leader(partition) != first)
          .forEach(partition -> cluster.consensus(partition).elect(first.log.ofPartition(partition), true));
      cluster.world.run(2_000);
      cluster.world.await("the rollback", cluster.command(first, "begin_migration", TYPE, Value.of(1)));

      cluster.consensus(1).elect(cutOff.log.ofPartition(1), true);
      cluster.world.run(1_000);
      String name = NAMES.stream().filter(each -> cluster.promises.layout().partitionOf(each) == 1).findFirst()
          .orElseThrow();
      Future<Value> booked = cutOff.call(Caller.anonymous(), name, "book", Value.of(1), Value.of(1), Value.of(1));
      cluster.world.until("the call ends", 60_000, booked::isComplete);
      assertThat(booked.cause()).isInstanceOf(Unavailable.class).hasMessageContaining("is rolled back");

      cluster.network.heal();
      cluster.world.run(15_000);
      assertThat(callAll(cluster, "book", 1, 1, 1)).containsOnly(Value.of(4));
    });
  }

  /** Workers are away like this while the hosts restart, and must then go on downgrading. */
  @Test
  void aRollbackOutlastsAnyTimeWithoutAClass() {
    SimulatedCluster.run(Seeds.of(1), PARTITIONS, of(SecondSavings.class), cluster -> {
      cluster.awaitBalance(List.of(0, 1, 2), 120_000);
      command(cluster, "begin_migration", TYPE, Value.of(1));
      cluster.hosts().forEach(SimulatedHost::kill);
      IntStream.range(0, cluster.hosts().size()).forEach(machine -> cluster.start(machine, Deployment.USUAL));
      cluster.world.run(60_000);
      assertThat(storedVersion(cluster)).isEqualTo(Value.of(1));
    });
  }

  @Test
  void aRollbackOutlastsARestartOfAllHostsAndEndsWithOtherCode() {
    SimulatedCluster.run(Seeds.of(2), PARTITIONS, of(SecondSavings.class), cluster -> {
      List<Integer> machines = grow(cluster, SecondSavings.class);
      command(cluster, "begin_migration", TYPE, Value.of(1));
      for (Class<? extends Actor<?>> type : List.of(SecondSavings.class, CorrectedSavings.class)) {
        cluster.hosts().forEach(SimulatedHost::kill);
        IntStream.range(0, cluster.hosts().size()).forEach(machine -> cluster.start(machine, of(type)));
        cluster.world.run(20_000);
        cluster.awaitBalance(machines, 120_000);
        assertThat(storedVersion(cluster)).isEqualTo(type == SecondSavings.class ? Value.of(1) : Value.none());
      }
      assertThat(callAll(cluster, "book", 0, 1, Savings.NO_DOWNGRADE)).containsOnly(Value.of(Savings.NO_DOWNGRADE));
    });
  }
}
