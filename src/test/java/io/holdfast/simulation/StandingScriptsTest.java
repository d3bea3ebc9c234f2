package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.reference.PassedRights;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Durable objects and singletons on three voters. */
class StandingScriptsTest {
  private static final String BOB = "{5}bob";

  private final List<SimulatedHost> made = new ArrayList<>();
  private final List<SimulatedHost> ticked = new ArrayList<>();
  private final List<SimulatedHost> closedAt = new ArrayList<>();
  private int open;
  private int mails;

  public static class Employee {
    long salary = 1000;

    public long raise(int more) {
      return salary += more;
    }
  }

  public static class Temp extends Employee implements AutoCloseable {
    private final transient Runnable onClose;

    Temp(Runnable onClose) {
      this.onClose = onClose;
    }

    @Override
    public void close() {
      onClose.run();
    }
  }

  /** Its salary no longer fits. */
  public static class Retyped {
    boolean salary;

    public long raise(int more) {
      return -1;
    }
  }

  public final class Feed implements AutoCloseable {
    private int calls;

    Feed(SimulatedHost at) {
      made.add(at);
      open++;
      tick(at);
    }

    private void tick(SimulatedHost at) {
      ticked.add(at);
      at.host().vertx().setTimer(100, next -> tick(at));
    }

    public int raise(int more) {
      return ++calls;
    }

    public Future<Void> mail() {
      mails++;
      return Promise.<Void>promise().future();
    }

    @Override
    public void close() {
      open--;
    }
  }

  private static void script(int partitions, Consumer<SimulatedCluster> steps) {
    SimulatedCluster.run(Seeds.of(partitions), partitions, steps);
  }

  private SharedVerticle employee(SimulatedHost at) {
    return SharedVerticle.durable(BOB, Employee.class, () -> {
      made.add(at);
      return new Employee();
    });
  }

  private SharedVerticle feed(SimulatedHost at) {
    return SharedVerticle.singleton(BOB, Feed.class, () -> new Feed(at));
  }

  private static Future<String> deploy(SimulatedHost at, SharedVerticle verticle) {
    return at.ask(host -> host.vertx().deployVerticle(verticle));
  }

  private static List<String> deployOnVoters(SimulatedCluster cluster, Function<SimulatedHost, SharedVerticle> one) {
    return cluster.hosts().subList(0, SimulatedCluster.VOTERS).stream().map(at -> deploy(at, one.apply(at))).toList()
        .stream().map(deployed -> cluster.world.await("a deployment", deployed)).toList();
  }

  private static Future<Value> raising(SimulatedCluster cluster) {
    return cluster.withoutVote().call(Caller.anonymous(), BOB, "raise", Value.of(1));
  }

  @Test
  void theRightsOfACallerReachTheLeaderWithItsReferences() {
    script(1, cluster -> {
      deployOnVoters(cluster, at -> SharedVerticle.singleton("desk", ReferencesWorkload.Desk.class,
          ReferencesWorkload.Desk::new));
      Function<PassedRights, String> open = rights -> cluster.world.await("a ticket", cluster.withoutVote()
          .ask(host -> {
            PromisedCall call = new PromisedCall(CallTarget.of("desk"), "open",
                Arguments.positional(Value.of(""), new RefValue("room", "room", 1)), Caller.anonymous());
            call.passesWith(rights);
            host.router().call(call);
            return call.answer().map("opened").otherwise(Throwable::getMessage);
          }));
      assertThat(open.apply(PassedRights.of(Map.of("room", Set.of("say"))))).isEqualTo("opened");
      assertThat(open.apply(PassedRights.of(Map.of("room", Set.of("size"))))).contains("may not pass 'room'");
      assertThat(open.apply(PassedRights.NONE)).contains("may not pass 'room'");
    });
  }

  private static Object raise(SimulatedCluster cluster) {
    return cluster.world.await("a raise", raising(cluster));
  }

  private static SimulatedHost leader(SimulatedCluster cluster) {
    return cluster.leader(cluster.promises.layout().partitionOf(BOB));
  }

  @Test
  void allDeployAtOnceAndOnlyTheLeaderCallsTheFactory() {
    script(1, cluster -> {
      deployOnVoters(cluster, this::employee);
      SimulatedClient client = cluster.client(cluster.withoutVote(), 60_000);
      assertThat(raise(cluster)).isEqualTo(Value.of(1001));
      SimulatedHost first = cluster.leader();
      first.kill();
      assertThat(cluster.world.await("a raise", client.call(BOB, "raise", Value.of(1)))).isEqualTo(Value.of(1002));
      assertThat(made).containsExactly(first, cluster.leader());
      DictValue described = (DictValue) cluster.world.await("a description",
          cluster.withoutVote().call(Caller.anonymous(), BOB, "describe"));
      assertThat(described.get("node")).isEqualTo(Value.of("machine-" + cluster.leader().machine + ":7880"));
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aLeaderWithoutTheRecipeHandsOverForGood(int partitions) {
    script(partitions, cluster -> {
      cluster.world.run(partitions == 1 ? 0 : 20_000);
      SimulatedHost only = cluster.hosts().get((leader(cluster).machine + 1) % SimulatedCluster.VOTERS);
      cluster.world.await("a deployment", deploy(only, employee(only)));
      assertThat(raise(cluster)).isEqualTo(Value.of(1001));
      cluster.world.run(40_000);
      assertThat(made).containsExactly(only);
      assertThat(only.host().clusterStatus().orElseThrow().summary()).contains("objects of the type employee");
    });
  }

  @Test
  void anUndeployedObjectContinuesOnAnotherNodeAndCanBeDroppedWithoutItsClass() {
    script(1, cluster -> {
      List<String> ids = deployOnVoters(cluster, this::employee);
      for (int left = SimulatedCluster.VOTERS; left > 0; left--) {
        assertThat(raise(cluster)).isEqualTo(Value.of(1004 - left));
        SimulatedHost active = cluster.leader();
        cluster.world.await("an undeployment", active.ask(host -> host.vertx().undeploy(ids.get(active.machine))));
      }
      assertThat(cluster.world.failureOf(raising(cluster))).isInstanceOf(Unavailable.class)
          .hasMessageContaining("it is not deployed at machine-").hasMessageContaining("holdfast call NAME drop");
      cluster.world.await("a drop", cluster.withoutVote().call(Caller.anonymous(), BOB, "drop"));
      deployOnVoters(cluster, this::employee);
      assertThat(raise(cluster)).isEqualTo(Value.of(1001));
    });
  }

  @Test
  void aSingletonStartsAfreshAndItsEarlierInstanceIsClosedWithItsTimers() {
    script(1, cluster -> {
      deployOnVoters(cluster, this::feed);
      assertThat(List.of(raise(cluster), raise(cluster))).containsExactly(Value.of(1), Value.of(2));
      cluster.handOver();
      assertThat(raise(cluster)).isEqualTo(Value.of(1));
      cluster.world.run(500);
      ticked.clear();
      cluster.world.run(500);
      assertThat(ticked).containsOnly(cluster.leader());
      assertThat(open).isEqualTo(1);
    });
  }

  @Test
  void aCallOfASingletonDoesNotRunAgainAtTheNextLeader() {
    script(1, cluster -> {
      deployOnVoters(cluster, this::feed);
      Future<Value> mailed = cluster.client(cluster.withoutVote(), 60_000).call(BOB, "mail");
      cluster.world.until("the mail", 1_000, () -> mails == 1);
      cluster.leader().kill();
      assertThat(cluster.world.failureOf(mailed)).isInstanceOf(Unknown.class);
      assertThat(mails).isEqualTo(1);
    });
  }

  @Test
  void aCallThatHangsDoesNotKeepItsInstanceFromLeaving() {
    script(1, cluster -> {
      List<String> ids = deployOnVoters(cluster, this::feed);
      Future<Value> mailed = cluster.client(cluster.withoutVote(), 60_000).call(BOB, "mail");
      cluster.world.until("the mail", 1_000, () -> mails == 1);
      SimulatedHost active = cluster.leader();
      cluster.world.await("an undeployment", active.ask(host -> host.vertx().undeploy(ids.get(active.machine))));
      assertThat(cluster.world.failureOf(mailed)).isInstanceOf(Unknown.class);
      assertThat(raise(cluster)).isEqualTo(Value.of(1));
      assertThat(List.of(open, mails)).containsExactly(1, 1);
    });
  }

  /** Each voter has a worker pool that a script can hold up. */
  private void deployOnWorkers(SimulatedCluster cluster) {
    DeploymentOptions options = new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)
        .setWorkerPoolName("staff");
    for (SimulatedHost at : cluster.hosts().subList(0, SimulatedCluster.VOTERS)) {
      cluster.world.await("a deployment", at.ask(host -> host.vertx().deployVerticle(
          SharedVerticle.durable(BOB, Temp.class, () -> {
            made.add(at);
            return new Temp(() -> closedAt.add(at));
          }), options)));
    }
    cluster.world.run(2_000);
    assertThat(raise(cluster)).isEqualTo(Value.of(1001));
    made.clear();
    closedAt.clear();
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 7_000})
  void anInstanceThatIsRetiredWhileItWaitsForItsContextIsNeverMade(int busyMs) {
    script(1, cluster -> {
      deployOnWorkers(cluster);
      SimulatedHost first = cluster.leader();
      SimulatedHost busy = cluster.follower();
      busy.namedPool.hold();
      cluster.consensus.elect(busy.log, true);
      cluster.world.run(1_000);
      assertThat(cluster.leader()).isSameAs(busy);

      cluster.consensus.elect(first.log, true);
      cluster.world.run(busyMs);
      busy.namedPool.release();
      cluster.world.run(1_000);

      assertThat(raise(cluster)).isEqualTo(Value.of(1002));
      assertThat(made).containsExactly(first);
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInstanceWhoseLastComparisonIsHeldUpIsClosedOnceWhenItsContextIsFree(boolean losesLeadership) {
    script(1, cluster -> {
      deployOnWorkers(cluster);
      SimulatedHost busy = cluster.leader();
      SimulatedHost next = cluster.follower();
      busy.namedPool.hold();

      cluster.command(busy, "cluster_move", Value.of(next.log.id()));
      cluster.world.run(500);
      if (losesLeadership) {
        cluster.consensus.elect(next.log, true);
      }
      cluster.world.run(7_000);
      assertThat(closedAt).isEmpty();
      busy.namedPool.release();
      cluster.world.run(1_000);

      assertThat(closedAt).containsExactly(busy);
      assertThat(raise(cluster)).isEqualTo(Value.of(1002));
      assertThat(cluster.world.transcript().stream().anyMatch(line -> line.contains("its context was busy for 5 s")))
          .isEqualTo(!losesLeadership);
    });
  }

  @Test
  void aHostWhoseClassDoesNotFitLeavesTheObjectToTheOthersAndLosesNothing() {
    script(1, cluster -> {
      deployOnVoters(cluster, this::employee);
      for (int machine = 0; machine < SimulatedCluster.VOTERS; machine++) {
        assertThat(raise(cluster)).isEqualTo(Value.of(1001 + machine));
        restart(cluster, machine, SharedVerticle.durable(BOB, Retyped.class, Retyped::new));
      }
      assertThat(cluster.world.failureOf(raising(cluster))).isInstanceOf(Unavailable.class)
          .hasMessageContaining("its field salary is declared as boolean");
      restart(cluster, cluster.follower().machine, SharedVerticle.durable(BOB, Employee.class, Employee::new));
      cluster.world.run(3_000);
      assertThat(raise(cluster)).isEqualTo(Value.of(1004));
    });
  }

  private static void restart(SimulatedCluster cluster, int machine, SharedVerticle verticle) {
    SimulatedHost before = cluster.hosts().get(machine);
    cluster.world.await("the stop", before.ask(Host::stop));
    before.kill();
    SimulatedHost back = cluster.start(machine);
    cluster.world.await("the start", back.ready());
    assertThat(cluster.world.failureOf(deploy(back, verticle))).isNull();
  }

  @Test
  void aFactoryThatFailsOnOneNodeLeavesTheObjectToAnother() {
    script(1, cluster -> {
      SimulatedHost broken = cluster.follower();
      deployOnVoters(cluster, at -> at != broken ? employee(at) : SharedVerticle.durable(BOB, Employee.class, () -> {
        throw new IllegalStateException("no database");
      }));
      raise(cluster);
      cluster.consensus.elect(broken.log, true);
      cluster.world.run(300);
      assertThat(raise(cluster)).isEqualTo(Value.of(1002));
      assertThat(cluster.world.transcript()).anyMatch(line -> line.contains("no database"));
    });
  }

  @Test
  void aDeploymentFailsWhereTheObjectCanNeverRun() {
    script(1, cluster -> {
      assertThat(cluster.world.failureOf(deploy(cluster.withoutVote(), employee(null))))
          .isInstanceOf(BadArguments.class).hasMessageContaining("can never run on this node, which has no journal");
      cluster.create("dict", BOB);
      for (SimulatedHost at : List.of(cluster.leader(), cluster.follower())) {
        assertThat(cluster.world.failureOf(deploy(at, employee(at)))).isInstanceOf(WrongType.class)
            .hasMessageContaining("is taken by an object of the type 'dict'");
      }
      assertThat(made).isEmpty();
    });
  }

  @Test
  void itReplacesThePlainInstanceOfAnEarlierReleaseWhenThatIsGone() {
    script(1, cluster -> {
      SimulatedHost old = cluster.follower();
      cluster.world.await("a deployment", deploy(old, SharedVerticle.ofPlain(BOB, new Employee())));
      assertThat(cluster.world.failureOf(deploy(cluster.leader(), SharedVerticle.ofPlain(BOB, new Employee()))))
          .isInstanceOf(WrongType.class).hasMessageContaining("SharedVerticle.durable");
      cluster.world.await("a deployment", deploy(cluster.leader(), employee(cluster.leader())));
      assertThat(raise(cluster)).isEqualTo(Value.of(1001));
      cluster.world.await("the stop", old.ask(Host::stop));
      assertThat(raise(cluster)).isEqualTo(Value.of(1001));
      assertThat(made).containsExactly(cluster.leader());
    });
  }

  @Test
  void aDeclaredObjectWhoseClassOnlyAFollowerHasIsMadeThere() {
    script(1, cluster -> {
      SimulatedHost first = cluster.follower();
      cluster.world.await("the declaration", first.ask(host -> host.register(Tally.TYPE).standing().keep(BOB,
          () -> host.tryCreate("tally", BOB, DictValue.of()), true, why -> why instanceof Unavailable)));
      cluster.world.run(600);
      assertThat(cluster.world.await("a call", cluster.withoutVote().call(Caller.anonymous(), BOB, "add",
          Value.of("id")))).isEqualTo(Value.of(1));
      assertThat(cluster.leader()).isSameAs(first);
    });
  }
}
