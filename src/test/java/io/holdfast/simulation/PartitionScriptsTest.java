package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.Host;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Protocol;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.model.call.Sender;
import io.holdfast.object.Clock;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a cluster is divided, grows and shrinks, and what a partition without a quorum stops. */
@LongTest
class PartitionScriptsTest {
  private static final int PARTITIONS = 6;
  private static final long LEASE_MS = 60_000;
  private static final long MOVES_MS = 60_000;

  private static Future<Value> call(SimulatedHost at, String object, String operation, Value... arguments) {
    return at.call(Caller.anonymous(), object, operation, arguments);
  }

  private static Future<Value> bring(SimulatedCluster cluster, SimulatedHost at, String courier, String id) {
    return call(at, "courier/" + courier, "bring", Value.of(cluster.ledger), Value.of(id), Value.of(2));
  }

  private static List<String> listed(Value page) {
    return ((ListValue) ((DictValue) page).get("objects")).items().stream()
        .map(object -> ((StringValue) ((DictValue) object).get("name")).value()).toList();
  }

  private static Future<Value> batch(SimulatedCluster cluster, String one, String other) {
    return cluster.command(cluster.withoutVote(), "batch", Value.from(Stream.of(one, other)
        .map(name -> Map.of("object", name, "op", "add", "args", List.of(1))).toList()));
  }

  @Test
  void theClusterGrowsLosesAHostAndShrinksWhileActorsWork() {
    script(PARTITIONS, cluster -> {
      List<Future<Value>> answers = new ArrayList<>();
      SimulatedClient client = cluster.client(cluster.withoutVote(), LEASE_MS);
      Clock.Timer work = cluster.withoutVote().entrance.scheduler().every(50, () -> {
        if (!client.isWaiting()) {
          answers.add(client.call("courier/" + answers.size() % 20, "bring", Value.of(cluster.ledger),
              Value.of("id" + answers.size()), Value.of(2)));
        }
      });
      cluster.awaitBalance(List.of(0, 1, 2), MOVES_MS);
      cluster.join();
      cluster.join();
      cluster.awaitBalance(List.of(0, 1, 2, 4, 5), MOVES_MS);
      cluster.hosts().get(0).kill();
      cluster.awaitBalance(List.of(1, 2, 4, 5), MOVES_MS);
      cluster.start(0);
      cluster.awaitBalance(List.of(0, 1, 2, 4, 5), MOVES_MS);
      for (int times = 0; times < 2; times++) {
        SimulatedHost leaving = cluster.leader();
        assertThat(cluster.world.failureOf(cluster.command(cluster.withoutVote(), "cluster_remove",
            Value.of(leaving.log.id())))).isNull();
        assertThat(cluster.disk(leaving.machine).keySet()).containsExactly(0);
        leaving.kill();
        cluster.settle();
      }
      cluster.awaitBalance(cluster.hosts().stream().filter(host -> host.runs() && host.log != null)
          .map(host -> host.machine).toList(), MOVES_MS);
      work.stop();
      cluster.world.until("all messages have arrived", 10_000, () -> !client.isWaiting()
          && cluster.promises.ledger().size() == answers.size());
      assertThat(answers).hasSizeGreaterThan(100).allMatch(Future::succeeded);
    });
  }

  /** Otherwise it would refuse idempotency keys until that host is back, because the host might be an old one. */
  @Test
  void anIdlePartitionKeepsItsProtocolWhenItsLeaderIsLost() {
    script(PARTITIONS, cluster -> {
      int idle = cluster.promises.layout().partitionOf(cluster.ledger) == 1 ? 2 : 1;
      cluster.world.run(200);
      cluster.leader(idle).kill();
      cluster.world.run(5_000);
      assertThat(cluster.leader(idle).log.ofPartition(idle).protocol()).isEqualTo(Protocol.OWN.latest());
    });
  }

  @Test
  void aHostThatWasRemovedGetsCopiesOnlyWhenItIsAddedAgain() {
    script(PARTITIONS, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      assertThat(cluster.world.failureOf(cluster.command(at, "cluster_remove", Value.of("2")))).isNull();
      cluster.world.run(5_000);
      cluster.awaitBalance(List.of(0, 1), MOVES_MS);
      cluster.world.await("the host is added", cluster.command(at, "cluster_add", Value.of("2")));
      cluster.awaitBalance(List.of(0, 1, 2), MOVES_MS);

      cluster.hosts().get((cluster.leader().machine + 1) % SimulatedCluster.VOTERS).kill();
      cluster.world.run(SimulatedCluster.REPLACE_AFTER_MS);
      assertThat(cluster.world.failureOf(cluster.command(at, "cluster_remove", Value.of(cluster.leader().log.id()))))
          .isInstanceOf(BadArguments.class).hasMessageContaining("only 1 hosts");
    });
  }

  @Test
  void aHostWhoseDiskTakesNoCopyGetsItsShareLater() {
    script(PARTITIONS, cluster -> {
      SimulatedHost joined = cluster.join();
      joined.log.refusesCopies = true;
      cluster.world.run(5_000);
      assertThat(joined.host().notReady()).get().asString().contains("No space left on device");
      joined.log.refusesCopies = false;
      cluster.awaitBalance(List.of(0, 1, 2, 4), MOVES_MS);
      assertThat(joined.host().notReady()).isEmpty();
    });
  }

  @Test
  void aHostWhoseLogPortCannotBeReachedHoldsUpNoOther() {
    script(PARTITIONS, cluster -> {
      cluster.join().log.isUnreachable = true;
      SimulatedHost other = cluster.join();
      cluster.world.until("the other host has its share", MOVES_MS, () -> cluster.disk(other.machine).size() > 4);
    });
  }

  @Test
  void whatExistsBeforeTheDivisionStaysInPartitionZero() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      List<String> names = List.of("{a}one", "{a}two", "{b}one", "jobs/emails");
      names.forEach(name -> cluster.create("counter", name));
      cluster.world.await("an actor", bring(cluster, at, "7", "before"));
      cluster.world.await("the division", cluster.command(at, "cluster_partitions", Value.of(PARTITIONS)));
      cluster.world.await("the same actor", bring(cluster, at, "7", "after"));

      PartitionLayout layout = cluster.promises.layout();
      assertThat(layout.keptTags()).containsExactly("a", "b");
      assertThat(layout.actorTypes()).isEqualTo(Map.of("courier", false));
      cluster.world.await("a batch that worked before", batch(cluster, "{a}one", "jobs/emails"));
      String spread = cluster.nameIn(PARTITIONS - 1, "new");
      cluster.create("counter", spread);
      assertThat(listed(cluster.world.await("a listing", cluster.command(at, "list")))).containsAll(names)
          .contains(spread, "courier/7");
      assertThat(cluster.world.failureOf(cluster.command(at, "cluster_partitions", Value.of(PARTITIONS + 1))))
          .isInstanceOf(BadArguments.class).hasMessageContaining("never changes");
    });
  }

  @Test
  void namesThatAreMadeDuringTheDivisionAreFoundAfterIt() {
    script(cluster -> {
      List<Future<Value>> made = new ArrayList<>();
      IntStream.range(0, 30).forEach(tag -> cluster.world.afterUs(300L * tag, () -> made.add(cluster.command(
          cluster.world.any(cluster.hosts()), "create", Value.of("counter"), Value.of("{" + tag + "}")))));
      cluster.world.await("the division", cluster.command(cluster.follower(), "cluster_partitions",
          Value.of(PARTITIONS)));
      cluster.world.until("all are answered", 10_000, () -> made.size() == 30
          && made.stream().allMatch(Future::isComplete));
      for (Future<Value> answer : made) {
        if (!(answer.cause() instanceof Unavailable)) {
          cluster.world.await("its object", cluster.command(cluster.withoutVote(), "find",
              ((DictValue) answer.result()).get("name")));
        }
      }
    });
  }

  @Test
  void aDivisionHasLimits() {
    SimulatedCluster.run(Seeds.of(1), 1, cluster -> {
      Function<Integer, Throwable> refusal = count -> cluster.world.failureOf(cluster.command(cluster.leader(),
          "cluster_partitions", Value.of(count)));
      assertThat(refusal.apply(PartitionLayout.MOST_PARTITIONS + 1)).hasMessageContaining("1 to 1024 partitions");
      assertThat(refusal.apply(129)).hasMessageContaining("more than 128 copies");
      assertThat(cluster.world.failureOf(Future.all(IntStream.rangeClosed(0, 10_000).mapToObj(tag -> cluster.leader()
          .ask(host -> host.create("counter", "{" + tag + "}", DictValue.of()))).toList()))).isNull();
      assertThat(refusal.apply(2)).hasMessageContaining("more than 10000 different {tags}");
      cluster.create("counter", "{one more}");
    });
  }

  @Test
  void aBatchNeedsOneTagEvenIfItsObjectsAreTogether() {
    script(PARTITIONS, cluster -> {
      String first = cluster.nameIn(0, "a");
      List<String> names = List.of("{t}a", "{t}b", first, "plain", "other");
      names.forEach(name -> cluster.create("counter", name));
      cluster.world.await("a batch of one tag", batch(cluster, "{t}a", "{t}b"));
      cluster.world.await("a batch without tags", batch(cluster, "plain", "other"));
      for (String other : List.of("plain", "{t}a")) {
        assertThat(cluster.world.failureOf(batch(cluster, first, other))).isInstanceOf(BadArguments.class)
            .hasMessageContaining("not bound to be in the same partition");
      }
      assertThat(cluster.world.await("its value", call(cluster.leader(), first, "get"))).isEqualTo(Value.of(0));
    });
  }

  @Test
  void aPartitionWithoutQuorumStopsOnlyItsOwnObjectsAndIsNamed() {
    script(PARTITIONS, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      List<String> names = IntStream.range(0, 3).mapToObj(partition -> cluster.nameIn(partition, "count")).toList();
      names.forEach(name -> cluster.create("counter", name));
      SimulatedClient client = cluster.client(at, LEASE_MS);
      cluster.stop(1);
      cluster.world.run(1_000);
      Future<Value> stopped = call(at, names.get(1), "add", Value.of(1));
      cluster.world.await("a change of partition 0", client.call(names.get(0), "add", Value.of(1)));
      assertThat(listed(cluster.world.await("a listing", cluster.command(at, "list", Value.of(names.get(2))))))
          .containsExactly(names.get(2));
      assertThat(cluster.world.failureOf(cluster.command(at, "list"))).hasMessageContaining("partition 1 has no");
      assertThat(cluster.world.failureOf(stopped)).isInstanceOf(Unavailable.class)
          .hasMessageContaining("partition 1 has no leader");

      cluster.stop(0);
      cluster.world.run(1_000);
      cluster.leader(2).ask(Host::handOver);
      cluster.world.await("a first call of partition 2", client.call(names.get(2), "add", Value.of(1)));
      assertThat(cluster.world.failureOf(new SimulatedClient(cluster, "new", LEASE_MS).connect(at)))
          .hasMessageContaining("partition 0 has no leader");
    });
  }

  @Test
  void tokensOfALockAscendWhileItsPartitionMoves() {
    script(PARTITIONS, cluster -> {
      String lock = cluster.nameIn(3, "turn");
      cluster.create("lock", lock);
      SimulatedClient client = cluster.client(cluster.withoutVote(), LEASE_MS);
      List<Long> tokens = new ArrayList<>();
      for (int leaders = 0; leaders < 4; leaders++) {
        cluster.world.await("the lock", client.call(lock, "acquire"));
        tokens.add(((IntValue) cluster.world.await("its token", client.call(lock, "token"))).value());
        cluster.world.await("a hand-over", cluster.leader(3).ask(Host::handOver));
        cluster.world.await("its release", client.call(lock, "release"));
        cluster.settle();
      }
      assertThat(tokens).isSorted().doesNotHaveDuplicates().allMatch(token -> token % PARTITIONS == 3);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aDropWhoseAnswerWasLostSparesTheNextObjectOfItsName(int partition) {
    script(PARTITIONS, cluster -> {
      String name = cluster.nameIn(partition, "count");
      cluster.create("counter", name);
      cluster.awaitBalance(List.of(0, 1, 2), MOVES_MS);
      SimulatedHost victim = cluster.leader(partition);
      SimulatedClient client = cluster.client(victim, LEASE_MS);
      Consensus log = cluster.consensus(partition);
      log.holdEntries(true);
      Future<Value> dropped = client.call(name, "drop");
      cluster.world.until("its entry is on its way", 1_000, log::hasEntryOnItsWay);
      victim.kill();
      log.elect(log.logs.values().stream().filter(SimulatedLog::isOpen).findFirst().orElseThrow(), true);
      log.holdEntries(false);
      SimulatedHost at = cluster.withoutVote();
      cluster.world.await("the next", cluster.command(at, "create", Value.of("counter"), Value.of(name)));
      client.connect(at);
      cluster.world.await("the first answer", dropped);
      cluster.world.await("the next", cluster.command(at, "find", Value.of(name)));
    });
  }

  @Test
  void aTargetForgetsMessagesOfOtherPartitionsAndRefusesTheirLateCopies() {
    script(PARTITIONS, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      cluster.world.await("the type is known", bring(cluster, at, "0", "first"));
      PartitionLayout layout = cluster.promises.layout();
      int target = layout.partitionOf(cluster.ledger);
      String key = IntStream.iterate(3, next -> next + 1).mapToObj(String::valueOf)
          .filter(each -> layout.partitionOf("courier/" + each) != target).findFirst().orElseThrow();
      cluster.world.await("a message", call(at, "courier/" + key, "bring", Value.of(cluster.ledger), Value.of("once"),
          Value.of(0)));
      cluster.world.run(3_000);
      cluster.world.await("the end of its target", call(at, cluster.ledger, "drop"));
      cluster.create(Ledger.TYPE.name(), cluster.ledger);
      cluster.consensus(target).leader().snapshot();
      cluster.world.await("a hand-over", cluster.leader(target).ask(Host::handOver));

      Caller late = new Caller(new Sender.OtherOutbox(layout.partitionOf("courier/" + key)).session(), "",
          layout.firstNumber() + 1, 1);
      assertThat(cluster.world.failureOf(at.call(late, cluster.ledger, "add", Value.of("once"))))
          .hasMessageContaining("was delivered before");
    });
  }

  @Test
  void anObjectInMemoryWithATagIsFoundAfterItsPartitionHasMoved() {
    script(PARTITIONS, cluster -> {
      String name = cluster.nameIn(2, "greeter");
      cluster.world.await("a deployment", cluster.withoutVote().ask(host ->
          host.deployPlain(name, new SessionsAndPlacesScriptsTest.Greeter())));
      cluster.world.await("a hand-over", cluster.leader(2).ask(Host::handOver));
      for (SimulatedHost at : cluster.hosts()) {
        assertThat(cluster.world.await("a call", call(at, name, "greet"))).isEqualTo(Value.of("hello"));
      }
      assertThat(cluster.world.failureOf(cluster.command(cluster.leader(), "create", Value.of("counter"),
          Value.of(name)))).isInstanceOf(WrongType.class);
    });
  }
}
