package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClientPage;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.EndedSession;
import io.holdfast.host.HostOperations.Listed;
import io.holdfast.host.HostOperations.Page;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.HostOptions;
import io.holdfast.host.Quota;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.model.ClientId;
import io.holdfast.model.JavaValues;
import io.holdfast.model.TypeModel;
import io.holdfast.overview.Client;
import io.holdfast.overview.Overview;
import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Who;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What an operator sees of a cluster with partitions, and quotas that span them. */
@LongTest
class OperatorScriptsTest {
  private static final int PARTITIONS = 6;
  private static final List<Integer> THREE = List.of(0, 1, 2);
  private static final List<Integer> FIVE = List.of(0, 1, 2, 4, 5);
  /** Hosts tell each other their figures within this time. */
  private static final long TOLD_MS = 4_000;
  private static final Caller NOBODY = Caller.anonymous();

  /** These scripts have no races to speak of, so a few seeds will do. */
  private static void script(int partitions, Consumer<SimulatedCluster> steps) {
    IntStream.range(0, 3).forEach(seed -> SimulatedCluster.run(Seeds.of(seed), partitions, steps));
  }

  @SuppressWarnings("unchecked") // the model knows the result's type
  private static <T> T ask(SimulatedCluster cluster, SimulatedHost at, String operation, Value... arguments) {
    return (T) TypeModel.of(HostOperations.class).operation(operation)
        .resultObject(cluster.world.await(operation, cluster.command(at, operation, arguments)));
  }

  private static ClusterStatus status(SimulatedCluster cluster) {
    return ask(cluster, cluster.withoutVote(), "cluster_status");
  }

  private static void spread(SimulatedCluster cluster, List<Integer> machines) {
    while (cluster.hosts().size() <= machines.get(machines.size() - 1)) {
      cluster.join();
    }
    cluster.awaitBalance(machines, 120_000);
    cluster.world.run(TOLD_MS);
  }

  /** The name of a new object at that host, in a partition other than the first. */
  private static String madeAt(SimulatedCluster cluster, int machine, String type, String end) {
    String name = cluster.nameIn(IntStream.range(1, PARTITIONS)
        .filter(partition -> cluster.leader(partition).machine == machine).findFirst().orElseThrow(), end);
    cluster.create(type, name);
    return name;
  }

  // ---------------------------------------------------------------- the status

  @Test
  void anUndividedClusterSaysNothingOfPartitions() {
    script(1, cluster -> {
      for (String operation : List.of("cluster_status", "overview")) {
        assertThat(cluster.world.await(operation, cluster.command(cluster.leader(), operation)).toString())
            .doesNotContainIgnoringCase("partition");
      }
    });
  }

  @Test
  void theLossThatTheStatusNamesStopsJustThosePartitions() {
    script(PARTITIONS, cluster -> {
      spread(cluster, FIVE);
      ClusterStatus before = status(cluster);
      assertThat(before.available()).isTrue();
      assertThat(before.spare()).isOne();
      assertThat(before.summary()).startsWith("The cluster survives the loss of any one host. Of its 10 pairs");
      assertThat(before.hosts()).filteredOn(ClusterHost::voter).extracting(ClusterHost::id)
          .containsExactlyInAnyOrder("0", "1", "2", "4", "5");
      assertThat(cluster.withoutVote().host().clusterSize()).containsEntry("voters", 5L);

      HostOperations.HostLoss loss = before.partitioning().orElseThrow().losses().stream()
          .filter(one -> !one.stops().contains(0)).findFirst().orElseThrow();
      loss.hosts().forEach(id -> cluster.hosts().get(Integer.parseInt(id)).kill());
      cluster.world.run(11_000);
      ClusterStatus after = status(cluster);
      assertThat(after.partitioning().orElseThrow().partitions()).filteredOn(one -> !one.runs())
          .extracting(PartitionStatus::partition).isEqualTo(loss.stops());
      assertThat(after.available()).isFalse();
      assertThat(after.summary()).contains("no quorum", "are away");
      cluster.hosts().stream().filter(SimulatedHost::runs).forEach(at -> assertThat(at.host().notReady()).isEmpty());
      Overview overview = ask(cluster, cluster.withoutVote(), "overview");
      assertThat(overview.partitions()).contains(PARTITIONS);
      List<String> findings = overview.stuck().stream().map(Stuck::text).toList();
      assertThat(findings.get(0)).startsWith("Partition").contains("no quorum");
      assertThat(findings.subList(1, findings.size())).map(text -> text.split(" has left the cluster")[0])
          .containsExactlyInAnyOrderElementsOf(
              loss.hosts().stream().map(id -> "Node machine-" + id + ":7880").toList());
    });
  }

  @Test
  void noHostIsReadyWithoutPartitionZero() {
    script(PARTITIONS, cluster -> {
      spread(cluster, THREE);
      cluster.hosts().subList(0, 2).forEach(SimulatedHost::kill);
      cluster.world.run(11_000);
      cluster.hosts().subList(2, 4).forEach(at -> assertThat(at.host().notReady().orElseThrow())
          .startsWith("Partitions 0-5 have no quorum").contains("no session can begin"));
    });
  }

  @Test
  void anonymousObjectsCountAsNeededWhileAPartitionCannotSayWhatItRefersTo() {
    script(PARTITIONS, cluster -> {
      spread(cluster, THREE);
      SimulatedHost at = cluster.withoutVote();
      String name = OperatorScriptsTest.<HostOperations.Created>ask(cluster, at, "create", Value.of("list")).name();
      assertThat(cluster.world.await("a look", at.ask(Host::references)).values())
          .noneMatch(names -> names.contains(name));
      cluster.hosts().subList(0, 2).forEach(SimulatedHost::kill);
      cluster.world.run(11_000);
      assertThat(cluster.world.await("a look", at.ask(Host::references)).values())
          .anyMatch(names -> names.contains(name));
    });
  }

  @Test
  void aHostIsShownWhileItIsEmptiedAndCanComeBack() {
    script(PARTITIONS, cluster -> {
      spread(cluster, FIVE);
      Future<Value> removed = cluster.command(cluster.withoutVote(), "cluster_remove", Value.of("5"));
      Host seen = cluster.withoutVote().host();
      cluster.world.until("the news", 5_000, () -> !seen.layout().retired().isEmpty());
      assertThat(seen.clusterStatus().orElseThrow().summary()).contains("is being emptied", "do not stop it yet");
      assertThat(cluster.world.failureOf(removed)).isNull();
      cluster.world.run(TOLD_MS);
      assertThat(status(cluster).summary()).doesNotContain("emptied");
      assertThat(status(cluster).partitioning().orElseThrow().removedHosts()).containsExactly("5");
      assertThat(status(cluster).hosts()).filteredOn(ClusterHost::voter).hasSize(4);
      assertThat(OperatorScriptsTest.<String>ask(cluster, cluster.withoutVote(), "cluster_add", Value.of("5")))
          .isEqualTo("5");
      cluster.awaitBalance(FIVE, 120_000);
    });
  }

  @Test
  void changesThatCannotHaveAnEffectAreRefused() {
    script(PARTITIONS, cluster -> {
      spread(cluster, FIVE);
      Value withoutData = Value.of(cluster.withoutVote().nodeId);
      assertThat(cluster.consensus.voters.stream().map(VoterIds::hostOf)).doesNotContain("5");
      assertThat(cluster.world.failureOf(cluster.command(cluster.leader(), "cluster_move", Value.of("5"))))
          .isInstanceOf(BadArguments.class).hasMessageContaining("no copy of partition 0");
      assertThat(cluster.world.failureOf(cluster.command(cluster.leader(), "cluster_add", withoutData)))
          .isInstanceOf(BadArguments.class).hasMessageContaining("no data directory");
      assertThat(cluster.world.failureOf(cluster.command(cluster.leader(), "cluster_remove", withoutData)))
          .isInstanceOf(BadArguments.class).hasMessageContaining("nothing to remove");
    });
  }

  @Test
  void whatStaysInPartitionZeroIsNamed() {
    script(1, cluster -> {
      cluster.create("counter", "{old}hits");
      cluster.world.await("an actor", cluster.leader().call(NOBODY, "courier/1", "bring", Value.of(cluster.ledger),
          Value.of("x"), Value.of(0)));
      cluster.world.run(TOLD_MS);
      ask(cluster, cluster.follower(), "cluster_partitions", Value.of(PARTITIONS));
      Host seen = cluster.withoutVote().host();
      cluster.world.until("all partitions run", 30_000, () -> seen.clusterStatus()
          .filter(now -> now.available() && now.partitioning().isPresent()).isPresent());
      ClusterStatus status = status(cluster);
      assertThat(status.partitioning().orElseThrow().keptTags()).containsExactly("old");
      assertThat(status.partitioning().orElseThrow().keptActorTypes()).containsExactly("courier");
      assertThat(status.summary()).endsWith("The actors of the type courier stay in partition 0.");
    });
  }

  // ---------------------------------------------------------------- quotas

  /** Two lists at different hosts, with a quota of ten items. They have four each. */
  private static List<String> listsWithQuota(SimulatedCluster cluster) {
    spread(cluster, THREE);
    cluster.hosts().forEach(at -> at.host().setLimits(new HostOptions()
        .setQuotas(List.of(Quota.ofNames("{*").setItems(10)))));
    List<String> lists = List.of(madeAt(cluster, 0, "list", "a"), madeAt(cluster, 1, "list", "b"));
    lists.forEach(list -> IntStream.range(0, 4).forEach(item -> assertThat(append(cluster, list)).isNull()));
    cluster.world.run(1_500);
    return lists;
  }

  private static Throwable append(SimulatedCluster cluster, String list) {
    return cluster.world.failureOf(cluster.withoutVote().call(NOBODY, list, "append", Value.of(1)));
  }

  private static long items(SimulatedHost at) {
    return at.host().quotas().get(0).items().used();
  }

  @Test
  void aQuotaCountsTheObjectsOfAllHosts() {
    script(PARTITIONS, cluster -> {
      List<String> lists = listsWithQuota(cluster);
      assertThat(cluster.hosts()).allSatisfy(at -> assertThat(items(at)).isEqualTo(8));
      assertThat(append(cluster, lists.get(0))).isNull();
      assertThat(append(cluster, lists.get(0))).isNull();
      assertThat(append(cluster, lists.get(0))).isInstanceOf(TooLarge.class).hasMessageContaining("10 of 10 items");
      cluster.world.run(1_500);
      assertThat(append(cluster, lists.get(1))).isInstanceOf(TooLarge.class);
      assertThat(OperatorScriptsTest.<Overview>ask(cluster, cluster.follower(), "overview").quotas()).singleElement()
          .satisfies(use -> assertThat(use.items().used()).isEqualTo(10));
      cluster.world.await("room", cluster.withoutVote().call(NOBODY, lists.get(0), "clear"));
      cluster.world.run(1_500);
      assertThat(append(cluster, lists.get(1))).isNull();
    });
  }

  @Test
  void objectsThatGoToAnotherHostAreNeverCountedTwice() {
    for (boolean hangs : List.of(true, false)) {
      script(PARTITIONS, cluster -> {
        listsWithQuota(cluster);
        SimulatedHost former = cluster.hosts().get(0);
        if (hangs) {
          former.pause(true);
        } else {
          former.ask(Host::handOver);
        }
        List<SimulatedHost> running = cluster.hosts().stream().filter(SimulatedHost::runs).toList();
        long untilMs = cluster.world.nowMs() + 6_000;
        cluster.world.until("the time has passed", 7_000, () -> running.stream().anyMatch(at -> items(at) > 8)
            || cluster.world.nowMs() > untilMs);
        assertThat(running).allSatisfy(at -> assertThat(items(at)).isEqualTo(8));
      });
    }
  }

  @Test
  void whatWasInTheMemoryOfALostHostNoLongerCounts() {
    script(PARTITIONS, cluster -> {
      spread(cluster, THREE);
      cluster.hosts().forEach(at -> at.host().setLimits(new HostOptions().setQuotas(List.of(Quota.ofNames("~*")))));
      ask(cluster, cluster.withoutVote(), "create", Value.of("list"));
      cluster.world.run(1_500);
      assertThat(cluster.leader().host().quotas().get(0).objects().used()).isOne();
      cluster.withoutVote().kill();
      cluster.world.until("its share has gone", 15_000,
          () -> cluster.leader().host().quotas().get(0).objects().used() == 0);
    });
  }

  // ---------------------------------------------------------------- who holds what

  /** A client with a name, at the host that has no objects. */
  private static final class Program implements Session.Attachment {
    private final SimulatedHost at;
    private final Session session;
    private long calls;

    Program(SimulatedCluster cluster, String name) {
      at = cluster.withoutVote();
      session = cluster.world.await("a session", at.ask(host -> {
        Session opened = host.sessions().open(60_000, "", new ClientInfo(name, "python", "", true), this);
        return opened.kept().map(opened);
      }));
    }

    Future<Value> call(String object, String operation, Value... arguments) {
      session.called();
      return at.call(new Caller(session.id(), "", ++calls, calls), object, operation, arguments);
    }

    @Override
    public Future<Void> displaced() {
      return Future.succeededFuture();
    }
  }

  private static List<String> events(SimulatedCluster cluster) {
    return OperatorScriptsTest.<Overview>ask(cluster, cluster.leader(), "overview").lately().stream().map(Event::text)
        .toList();
  }

  @Test
  void aDeadlockOverTwoPartitionsIsShownWithNamesAndEnded() {
    script(PARTITIONS, cluster -> {
      spread(cluster, THREE);
      String stock = madeAt(cluster, 0, "lock", "stock");
      String prices = madeAt(cluster, 1, "lock", "prices");
      Program ana = new Program(cluster, "ana");
      Program bob = new Program(cluster, "bob");
      cluster.world.await("both locks", Future.all(ana.call(stock, "acquire"), bob.call(prices, "acquire")));
      Future<Value> waits = ana.call(prices, "acquire");
      bob.call(stock, "acquire");
      cluster.world.run(16_000);

      Who who = JavaValues.toJava(cluster.world.await("who", cluster.follower().call(NOBODY, stock, "who")), Who.class);
      assertThat(who.holders()).extracting(Who.Holds::name).containsExactly("ana");
      assertThat(who.waiting()).extracting(Who.Waits::name).containsExactly("bob");
      assertThat(OperatorScriptsTest.<Page>ask(cluster, cluster.follower(), "list", Value.of(""), Value.of("lock"))
          .objects()).extracting(Listed::name).containsExactlyInAnyOrder(stock, prices);
      assertThat(OperatorScriptsTest.<ClientPage>ask(cluster, cluster.follower(), "clients").clients())
          .allMatch(client -> client.holds() == 1 && client.waits() == 1).extracting(Client::name)
          .containsExactly("ana", "bob");
      assertThat(OperatorScriptsTest.<Overview>ask(cluster, cluster.follower(), "overview").stuck()).singleElement()
          .satisfies(one -> assertThat(one.reason()).isEqualTo(Reason.DEADLOCK)).extracting(Stuck::text).asString()
          .contains("ana holds " + stock + " and waits for " + prices);
      assertThat(events(cluster)).singleElement().asString().startsWith("Deadlock.");

      EndedSession ended = ask(cluster, cluster.follower(), "end_session", Value.of(ClientId.of(bob.session.id())));
      assertThat(ended.freed()).containsExactly(prices);
      assertThat(cluster.world.await("the lock", waits).truth()).isTrue();
    });
  }

  @Test
  void aHolderThatCallsOtherPartitionsIsNotSilent() {
    script(PARTITIONS, cluster -> {
      spread(cluster, THREE);
      int other = cluster.follower().machine;
      String lock = madeAt(cluster, other, "lock", "stock");
      String hits = madeAt(cluster, (other + 1) % THREE.size(), "counter", "hits");
      Program ana = new Program(cluster, "ana");
      cluster.world.await("the lock", ana.call(lock, "acquire"));
      new Program(cluster, "bob").call(lock, "acquire");
      for (int calls = 0; calls < 8; calls++) {
        cluster.world.run(10_000);
        cluster.world.await("a call", ana.call(hits, "get"));
      }
      assertThat(events(cluster)).isEmpty();
      cluster.world.run(75_000);
      assertThat(events(cluster)).singleElement().asString().contains("ana holds it without a lease");
    });
  }

  @Test
  void aScheduleCallsAnotherPartitionAndAWatcherSeesItAfterAFailover() {
    script(PARTITIONS, cluster -> {
      spread(cluster, THREE);
      String plans = madeAt(cluster, 0, "schedule", "plans");
      String hits = madeAt(cluster, 1, "counter", "hits");
      SimulatedHost at = cluster.withoutVote();
      Value next = ((DictValue) cluster.world.await("the state", at.call(NOBODY, hits, "facts"))).get("next");
      Future<Value> watched = new Program(cluster, "ana").call(hits, "facts", next);
      cluster.world.await("a job", at.call(NOBODY, plans, "after", Value.of("job"), Value.of(3_000),
          DictValue.of("object", hits, "op", "add", "args", Value.list(Value.of(7)))));
      cluster.hosts().get(cluster.world.random.nextInt(2)).kill();
      assertThat(cluster.world.failureOf(watched)).isNull();
      cluster.world.run(15_000);
      assertThat(cluster.world.await("the count", at.call(NOBODY, hits, "get"))).isEqualTo(Value.of(7));
    });
  }
}
