package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs register a class with a state after their hosts have started, in any order. */
class LateClassScriptsTest {
  private static final String NAME = "{7}tally";

  private static void script(int partitions, Consumer<SimulatedCluster> steps) {
    SimulatedCluster.run(Seeds.of(partitions), partitions, cluster -> {
      if (partitions > 1) {
        cluster.awaitBalance(List.of(0, 1, 2), 60_000);
      }
      steps.accept(cluster);
    });
  }

  private static Future<Created> create(SimulatedHost at, Object... options) {
    return at.ask(host -> host.register(Tally.TYPE).create("tally", NAME, DictValue.of(options)));
  }

  private static List<SimulatedHost> voters(SimulatedCluster cluster) {
    return cluster.hosts().subList(0, SimulatedCluster.VOTERS);
  }

  private static SimulatedHost leader(SimulatedCluster cluster) {
    return cluster.leader(cluster.promises.layout().partitionOf(NAME));
  }

  private static Future<Value> add(SimulatedHost at) {
    return at.call(Caller.anonymous(), NAME, "add", Value.of("id"));
  }

  private static Value durability(SimulatedCluster cluster) {
    return ((DictValue) cluster.world.await("a description",
        cluster.withoutVote().call(Caller.anonymous(), NAME, "describe"))).get("durability");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aFollowerThatIsFirstWaitsForTheClassOfTheLeader(int partitions) {
    script(partitions, cluster -> {
      SimulatedHost leader = leader(cluster);
      Future<Created> created = create(cluster.hosts().get((leader.machine + 1) % SimulatedCluster.VOTERS));
      cluster.world.run(5_000);
      assertThat(created.isComplete()).isFalse();
      leader.host().register(Tally.TYPE);
      assertThat(cluster.world.await("the object", created).created()).isTrue();
      assertThat(durability(cluster)).isEqualTo(Value.of("journal"));
    });
  }

  @Test
  void aFollowerGivesUpWithTheReasonAndMakesNothing() {
    script(1, cluster -> {
      assertThat(cluster.world.failureOf(create(cluster.follower()))).isInstanceOf(Unavailable.class)
          .hasMessageContaining("the leader has no class of the type 'tally'").hasMessageContaining("every voter");
      assertThat(cluster.hosts()).noneMatch(host -> host.host().has(NAME));
    });
  }

  @Test
  void wrongOptionsAreRefusedAtOnce() {
    script(1, cluster -> {
      Future<Created> created = create(cluster.follower(), "colour", "red");
      cluster.world.run(500);
      assertThat(created.cause()).isInstanceOf(BadArguments.class).hasMessageContaining("colour");
    });
  }

  @Test
  void aProgramMayAskForMemory() {
    script(1, cluster -> {
      cluster.world.await("the object", create(cluster.follower(), "durability", "memory"));
      assertThat(cluster.follower().host().has(NAME)).isTrue();
      assertThat(durability(cluster)).isEqualTo(Value.of("memory"));
    });
  }

  @Test
  void aProgramWithoutAVoteKeepsItsOwnObjectOnlyIfItAsksForMemory() {
    script(1, cluster -> {
      SimulatedHost program = cluster.withoutVote();
      Future<?> unchosen = create(program);
      cluster.world.until("the refusal", 40_000, unchosen::isComplete);
      assertThat(unchosen.cause()).hasMessageContaining("durability=memory");
      cluster.world.await("the object", create(program, "durability", "memory"));
      assertThat(durability(cluster)).isEqualTo(Value.of("memory"));
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void followersThatRegisterAfterTheLeaderServeAfterAFailover(int partitions) {
    script(partitions, cluster -> {
      SimulatedHost first = leader(cluster);
      cluster.world.await("the object", create(first));
      cluster.world.await("a call", add(first));
      cluster.world.run(1_000);
      voters(cluster).forEach(voter -> cluster.world.await("the object", create(voter)));
      first.kill();
      cluster.world.run(3_000);
      assertThat(cluster.world.await("a call", add(cluster.withoutVote()))).isEqualTo(Value.of(2));
    });
  }

  @Test
  void theObjectIsServedThroughARollingRestart() {
    script(1, cluster -> {
      voters(cluster).forEach(voter -> voter.host().register(Tally.TYPE));
      cluster.world.await("the object", create(cluster.leader()));
      for (int step = 0; step < 2 * SimulatedCluster.VOTERS; step++) {
        SimulatedHost before = cluster.hosts().get(step % SimulatedCluster.VOTERS);
        cluster.world.await("the stop", before.ask(Host::stop));
        before.kill();
        SimulatedHost back = cluster.start(before.machine);
        cluster.world.await("the start", back.ready());
        cluster.world.await("the object", create(back));
        assertThat(cluster.world.await("a call", add(cluster.withoutVote()))).isEqualTo(Value.of(step + 1));
      }
    });
  }

  @Test
  void callsWaitForAClassThatComesAfterAllHaveRestarted() {
    script(1, cluster -> {
      cluster.world.await("the object", create(cluster.leader()));
      voters(cluster).forEach(SimulatedHost::kill);
      voters(cluster).stream().map(dead -> cluster.start(dead.machine)).toList()
          .forEach(back -> cluster.world.await("the start", back.ready()));
      Future<Value> early = add(cluster.follower());
      cluster.world.run(2_000);
      cluster.follower().host().register(Tally.TYPE);
      assertThat(cluster.world.await("the call", early)).isEqualTo(Value.of(1));
    });
  }

  @Test
  void everyTaskOfWhenOwningRunsAlsoIfOneThrows() {
    script(1, cluster -> {
      AtomicInteger first = new AtomicInteger();
      AtomicInteger last = new AtomicInteger();
      for (SimulatedHost voter : voters(cluster)) {
        voter.host().whenOwning(first::incrementAndGet);
        voter.host().whenOwning(() -> {
          throw new IllegalStateException("a fault of the program");
        });
        voter.host().whenOwning(last::incrementAndGet);
      }
      cluster.world.run(100);
      cluster.handOver();
      assertThat(List.of(first.get(), last.get())).containsExactly(2, 2);
    });
  }
}
