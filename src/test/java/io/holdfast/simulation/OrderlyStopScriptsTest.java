package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Origin;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments.ArgumentSet;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A planned change of the leader lets the code of singletons and durable objects finish. */
class OrderlyStopScriptsTest {
  private static final String SHOP = "shop";
  private static final String BOOKS = "books";

  /** What the instances have done outside the log. */
  private final List<String> effects = new ArrayList<>();
  private final Map<SimulatedHost, String> deployments = new HashMap<>();
  private SimulatedCluster cluster;
  private World world;
  private SimulatedClient client;
  private Runnable atClose = () -> { };

  enum Style {
    SINGLETON, REENTRANT, DURABLE, SINGLETON_ON_WORKER, DURABLE_ON_WORKER
  }

  enum Departure {
    STOP, HAND_OVER, OPERATOR, UNDEPLOYMENT
  }

  public static class Shop implements AutoCloseable {
    private final transient OrderlyStopScriptsTest test;
    private final transient SimulatedHost at;
    private final transient String name;
    private int sold;

    Shop(OrderlyStopScriptsTest test, SimulatedHost at, String name) {
      this.test = test;
      this.at = at;
      this.name = name;
      test.effects.add("open " + name);
    }

    public Future<Integer> sell(String id, int ms) {
      test.effects.add("begin " + id);
      return Future.<Long>future(due -> at.host().vertx().setTimer(ms, due::complete)).map(over -> {
        test.effects.add("end " + id);
        return ++sold;
      });
    }

    public Future<Value> sellAndBook(String id, int ms) {
      return sell(id, ms).compose(done -> book(at, "booking"));
    }

    @Override
    public void close() {
      test.effects.add("close " + name);
      if (name.equals(SHOP)) {
        test.atClose.run();
      }
    }
  }

  /** Calls as a client does from the code of an object. */
  private static Future<Value> book(SimulatedHost at, String id) {
    PromisedCall call = new PromisedCall(new CallData(CallTarget.of(BOOKS), "sell",
        Arguments.positional(Value.of(id), Value.of(50)), Caller.anonymous(), Call.NO_DEADLINE, null,
        Origin.current()));
    at.host().router().call(call);
    return call.answer();
  }

  private void script(int partitions, Style style, Runnable steps) {
    SimulatedCluster.run(Seeds.of(partitions), partitions, started -> {
      cluster = started;
      world = cluster.world;
      world.run(partitions == 1 ? 0 : 20_000);
      deploy(SHOP, style);
      client = cluster.client(cluster.withoutVote(), 60_000);
      steps.run();
    });
  }

  private void deploy(String name, Style style) {
    for (SimulatedHost at : Stream.concat(Stream.of(leader()), cluster.hosts().stream().limit(SimulatedCluster.VOTERS))
        .distinct().toList()) {
      Supplier<Shop> factory = () -> new Shop(this, at, name);
      SharedVerticle verticle = switch (style) {
        case SINGLETON, SINGLETON_ON_WORKER -> SharedVerticle.singleton(name, Shop.class, factory);
        case REENTRANT -> SharedVerticle.singleton(name, Shop.class, factory).reentrant();
        case DURABLE, DURABLE_ON_WORKER -> SharedVerticle.durable(name, Shop.class, factory);
      };
      DeploymentOptions options = new DeploymentOptions().setWorkerPoolName("shops")
          .setThreadingModel(style.name().endsWith("WORKER") ? ThreadingModel.WORKER : ThreadingModel.EVENT_LOOP);
      deployments.put(at, world.await("a deployment", at.ask(host -> host.vertx().deployVerticle(verticle, options))));
    }
  }

  private SimulatedHost leader() {
    return cluster.leader(cluster.promises.layout().partitionOf(SHOP));
  }

  private Future<Value> begin(String method, String id, int ms) {
    Future<Value> answer = client.call(SHOP, method, Value.of(id), Value.of(ms));
    world.until("the call runs", 1_000, () -> effects.contains("begin " + id));
    return answer;
  }

  private Future<?> stop(SimulatedHost at) {
    return at.ask(Host::stop).onComplete(done -> world.afterUs(1, at::kill));
  }

  private Future<?> depart(Departure how) {
    SimulatedHost at = leader();
    return switch (how) {
      case STOP -> stop(at);
      case HAND_OVER -> at.ask(Host::handOver);
      case OPERATOR -> cluster.command(at, "cluster_move");
      case UNDEPLOYMENT -> at.ask(host -> host.vertx().undeploy(deployments.get(at)));
    };
  }

  static Stream<ArgumentSet> departures() {
    return Stream.of(1, 3).flatMap(partitions -> Stream.of(Departure.values())
        .filter(how -> partitions == 1 || how == Departure.STOP).flatMap(how -> Stream.of(Style.values()).map(style ->
            org.junit.jupiter.params.provider.Arguments.argumentSet(how + " " + style + " " + partitions, how, style,
                partitions))));
  }

  @ParameterizedTest
  @MethodSource("departures")
  void aRunningCallEndsOnceAndTheCallsBehindItRunAtTheNextLeader(Departure how, Style style, int partitions) {
    script(partitions, style, () -> {
      SimulatedHost first = leader();
      SimulatedClient other = cluster.client(cluster.withoutVote(), 60_000);
      Future<Value> slow = begin("sell", "slow", 3_000);
      Future<?> departed = depart(how);
      world.run(500);
      Future<Value> queued = other.call(SHOP, "sell", Value.of("next"), Value.of(100));

      assertThat(world.await("the slow call", slow)).isEqualTo(Value.of(1));
      assertThat(world.await("the next call", queued)).isEqualTo(Value.of(style.name().startsWith("DURABLE") ? 2 : 1));
      world.await("the departure", departed);
      assertThat(leader()).isNotSameAs(first);
      assertThat(effects).containsExactly("open shop", "begin slow", "end slow", "close shop", "open shop",
          "begin next", "end next");
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"SINGLETON", "DURABLE"})
  void aRunningCallStillReachesOtherObjects(Style style) {
    script(1, style, () -> {
      deploy(BOOKS, Style.DURABLE);
      Future<Value> slow = begin("sell_and_book", "slow", 300);
      stop(leader());

      assertThat(world.await("the slow call", slow)).isEqualTo(Value.of(1));
      assertThat(effects).containsOnlyOnce("begin slow", "begin booking");
    });
  }

  @Test
  void whatASingletonSavesInADurableObjectAsItClosesIsThereForItsSuccessor() {
    script(1, Style.SINGLETON, () -> {
      deploy(BOOKS, Style.DURABLE);
      SimulatedHost first = leader();
      atClose = () -> book(first, "saving");

      world.await("the stop", stop(first));

      assertThat(world.await("a call", client.call(BOOKS, "sell", Value.of("next"), Value.of(1))))
          .isEqualTo(Value.of(2));
      assertThat(effects).containsSequence("close shop", "begin saving", "end saving", "close books");
    });
  }

  @ParameterizedTest
  @EnumSource
  void theSuccessorWaitsForACloseThatTakesSeconds(Departure how) {
    script(1, Style.SINGLETON_ON_WORKER, () -> {
      leader().namedPool.hold();
      world.after(7_000, leader().namedPool::release);

      depart(how);

      world.until("the successor", 15_000, () -> effects.size() == 3);
      assertThat(effects).containsExactly("open shop", "close shop", "open shop");
    });
  }

  @Test
  void withoutALogTheSuccessorWaitsForSuchACloseToo() {
    SimulatedCluster.inMemory(Seeds.of(1), started -> {
      for (SimulatedHost at : started.hosts()) {
        started.world.await("a deployment", at.ask(host -> host.vertx().deployVerticle(
            SharedVerticle.singleton(SHOP, Shop.class, () -> new Shop(this, at, SHOP)),
            new DeploymentOptions().setWorkerPoolName("shops").setThreadingModel(ThreadingModel.WORKER))));
      }
      SimulatedHost first = started.hosts().get(0);
      first.namedPool.hold();
      started.world.after(7_000, first.namedPool::release);

      first.ask(Host::stop);

      started.world.until("the successor", 15_000, () -> effects.size() == 3);
      assertThat(effects).containsExactly("open shop", "close shop", "open shop");
    });
  }

  @Test
  void aCloseThatHangsEndsWithTheTimeOfTheStop() {
    script(1, Style.SINGLETON_ON_WORKER, () -> {
      leader().namedPool.hold();

      stop(leader());

      world.until("the successor", 20_000, () -> effects.size() == 2);
      assertThat(world.transcript()).anyMatch(line -> line.contains("'shop' did not close in time"));
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"SINGLETON", "REENTRANT", "DURABLE"})
  void aCallThatHangsIsCutOffAndDoesNotRunAgain(Style style) {
    script(1, style, () -> {
      Future<Value> hanging = begin("sell", "hanging", 3_600_000);

      Future<?> stopped = stop(leader());

      world.until("the stop", 15_000, stopped::isComplete);
      assertThat(world.failureOf(hanging)).isInstanceOf(Unknown.class);
      assertThat(world.await("a call", begin("sell", "next", 1))).isEqualTo(Value.of(1));
      assertThat(effects).containsExactly("open shop", "begin hanging", "close shop", "open shop", "begin next",
          "end next");
      assertThat(world.transcript()).anyMatch(line -> line.contains("calls of 'shop' have not finished in time"));
    });
  }

  @Test
  void theObjectServesAgainWhenTheHandOverFails() {
    script(1, Style.DURABLE, () -> {
      SimulatedHost first = leader();
      SimulatedHost chosen = cluster.follower();
      Future<Value> slow = begin("sell", "slow", 1_000);
      Future<Value> moved = cluster.command(first, "cluster_move", Value.of(chosen.log.id()));
      world.run(100);
      Future<Value> queued = cluster.withoutVote().call(Caller.anonymous(), SHOP, "sell", Value.of("next"),
          Value.of(1));
      chosen.kill();

      assertThat(world.failureOf(moved)).hasMessageContaining("the objects stay where they are");
      assertThat(List.of(world.await("a call", slow), world.await("a call", queued)))
          .containsExactly(Value.of(1), Value.of(2));
      assertThat(leader()).isSameAs(first);
    });
  }

  @Test
  void whenAllVotersStopTheFollowersStayUntilTheLeaderHasStoredItsCall() {
    script(1, Style.DURABLE, () -> {
      Future<Value> slow = begin("sell", "slow", 3_000);

      List<? extends Future<?>> stops = cluster.hosts().stream().limit(SimulatedCluster.VOTERS).map(this::stop)
          .toList();

      world.until("all have stopped", 4_000, () -> stops.stream().allMatch(Future::isComplete));
      assertThat(slow.result()).isEqualTo(Value.of(1));
      assertThat(effects).containsExactly("open shop", "begin slow", "end slow", "close shop");
    });
  }

  @Test
  void aLeaderDoesNotHandOverToAVoterThatStops() {
    SimulatedCluster.script(started -> {
      world = started.world;
      long term = started.consensus.term();
      started.hosts().get((started.follower().machine + 1) % SimulatedCluster.VOTERS).kill();
      world.run(11_000);
      started.follower().host().stopTime().begin(20_000, false);

      world.await("the stop", stop(started.leader()));

      assertThat(started.consensus.term()).isEqualTo(term);
    });
  }

  @Test
  void aFactoryThatHasFailedEverywhereIsTriedAgainSoon() {
    script(1, Style.DURABLE, () -> {
      List<SimulatedHost> tried = new ArrayList<>();
      boolean[] isDown = {false};
      for (SimulatedHost at : cluster.hosts().subList(0, SimulatedCluster.VOTERS)) {
        at.ask(host -> host.vertx().deployVerticle(SharedVerticle.durable(BOOKS, Shop.class, () -> {
          tried.add(at);
          if (isDown[0]) {
            throw new IllegalStateException("no database");
          }
          return new Shop(this, at, BOOKS);
        })));
      }
      world.run(2_000);
      isDown[0] = true;
      depart(Departure.OPERATOR);
      world.until("each voter has tried", 20_000, () -> tried.stream().skip(1).distinct().count() == 3);
      world.run(20_000);
      assertThat(world.transcript()).noneMatch(line -> line.contains("has classes that") || line.contains("no class"))
          .anyMatch(line -> line.contains("over to host") && line.contains("no database"));
      assertThat(cluster.hosts()).noneMatch(at -> at.host().clusterStatus().orElseThrow().summary().contains("class"));

      isDown[0] = false;
      world.run(65_000);

      assertThat(cluster.withoutVote().host().clusterStatus().orElseThrow().summary()).doesNotContain("factory");
      SimulatedHost chosen = cluster.follower();
      leader().kill();
      cluster.consensus.elect(chosen.log, true);
      world.await("a call", client.call(BOOKS, "sell", Value.of("next"), Value.of(1)));
      assertThat(leader()).isSameAs(chosen);
    });
  }
}
