package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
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
import io.holdfast.model.SharedType;
import io.holdfast.value.Value;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments.ArgumentSet;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A planned change of the leader, and an undeployment, let the running calls of keys and actors finish. */
class KeysAtRestScriptsTest {
  private final Map<SimulatedHost, String> deployments = new HashMap<>();
  private SimulatedCluster cluster;
  private World world;
  private SimulatedClient client;

  enum Code {
    KEY, ACTOR
  }

  enum Leaving {
    STOP, HAND_OVER, UNDEPLOYMENT
  }

  public static class Wallet {
    private int credits;

    public Future<Value> pay(String payee) {
      return creditTwice(payee);
    }

    public int credit() {
      return ++credits;
    }
  }

  @SharedType("wallet")
  public interface WalletView {
    Future<Value> pay(String payee);

    Future<Integer> credit();
  }

  public static final class WalletActor extends Actor<WalletActor.Credits> implements WalletView {
    record Credits(int count) {
    }

    @Override
    protected Credits initial() {
      return new Credits(0);
    }

    @Override
    public Future<Value> pay(String payee) {
      return creditTwice(payee);
    }

    @Override
    public Future<Integer> credit() {
      setState(new Credits(state().count() + 1));
      return Future.succeededFuture(state().count());
    }
  }

  /** The first credit comes before the departure, and the second during it. */
  private static Future<Value> creditTwice(String payee) {
    Vertx vertx = Vertx.currentContext().owner();
    Host host = Host.of(vertx).orElseThrow();
    // Only a call that stays outside the transaction, as one over the bridge does, can change another partition.
    Origin origin = host.role(1).isPresent() ? Origin.current().in(null) : Origin.current();
    return credit(host, payee, origin)
        .compose(first -> Future.<Long>future(due -> vertx.setTimer(200, due::complete)))
        .compose(later -> credit(host, payee, origin));
  }

  /** Calls as a client does from the code of an object. */
  private static Future<Value> credit(Host host, String payee, Origin origin) {
    PromisedCall call = new PromisedCall(new CallData(CallTarget.of(payee), "credit", Arguments.none(),
        Caller.anonymous(), Call.NO_DEADLINE, null, origin));
    host.router().call(call);
    return call.answer();
  }

  private void script(int partitions, Code code, Runnable steps) {
    SimulatedCluster.run(Seeds.of(partitions), partitions, started -> {
      cluster = started;
      world = cluster.world;
      for (SimulatedHost at : voters()) {
        Deployable wallets = code == Code.ACTOR ? Actors.of(WalletActor.class)
            : SharedVerticle.perKey("wallet", Wallet.class, key -> new Wallet());
        deployments.put(at, world.await("a deployment", at.ask(host -> host.vertx().deployVerticle(wallets))));
      }
      world.run(partitions == 1 ? 3_000 : 30_000);
      client = cluster.client(cluster.withoutVote(), 60_000);
      world.await("a first call", client.call("wallet/first", "credit"));
      steps.run();
    });
  }

  private List<SimulatedHost> voters() {
    return cluster.hosts().subList(0, SimulatedCluster.VOTERS);
  }

  private SimulatedHost leaderOf(String name) {
    return cluster.leader(cluster.promises.layout().partitionOf(name));
  }

  /** Payers and payees are in all partitions, so their calls cross in each direction. */
  private List<Future<Value>> beginPayments(int count) {
    List<SimulatedClient> clients = Stream.generate(() -> cluster.client(cluster.withoutVote(), 60_000)).limit(count)
        .toList();
    world.run(500);
    List<Future<Value>> payments = IntStream.range(0, count)
        .mapToObj(i -> clients.get(i).call("wallet/payer" + i, "pay", Value.of("wallet/payee" + 7 * i))).toList();
    world.run(100);
    assertThat(payments).noneMatch(Future::isComplete);
    return payments;
  }

  static Stream<ArgumentSet> departures() {
    return Stream.of(Code.values()).flatMap(code -> Stream.of(Leaving.values()).flatMap(how -> Stream.of(1, 5)
        .map(partitions -> org.junit.jupiter.params.provider.Arguments.argumentSet(code + " " + how + " " + partitions,
            code, how, partitions))));
  }

  @ParameterizedTest
  @MethodSource("departures")
  void aRunningCallHasItsEffectsOnceAndTheNextRunsAtTheNextLeader(Code code, Leaving how, int partitions) {
    script(partitions, code, () -> {
      SimulatedHost first = leaderOf("wallet/payer0");
      List<Future<Value>> payments = beginPayments(40);

      Future<?> departed = switch (how) {
        case STOP -> first.ask(Host::stop).onComplete(done -> world.afterUs(1, first::kill));
        case HAND_OVER -> first.ask(Host::handOver);
        case UNDEPLOYMENT -> first.ask(host -> host.vertx().undeploy(deployments.get(first)));
      };
      world.run(50);
      Future<Value> next = client.call("wallet/payer0", "credit");

      assertThat(payments.stream().map(each -> world.await("a payment", each))).containsOnly(Value.of(2));
      assertThat(world.await("the next call", next)).isEqualTo(Value.of(1));
      assertThat(leaderOf("wallet/payer0")).isNotSameAs(first);
      world.await("the departure", departed);
      assertThat(world.transcript()).noneMatch(line -> line.contains("have not finished in time"));
    });
  }

  @ParameterizedTest
  @EnumSource
  void whenAllVotersStopTheCallsBetweenTheirPartitionsFinish(Code code) {
    script(5, code, () -> {
      List<Future<Value>> payments = beginPayments(40);

      List<? extends Future<?>> stops = voters().stream().map(at -> at.ask(Host::stop)).toList();

      world.until("all have stopped", 8_000, () -> stops.stream().allMatch(Future::isComplete));
      assertThat(payments.stream().map(Future::result)).containsOnly(Value.of(2));
    });
  }

  @ParameterizedTest
  @EnumSource
  void twoLeadersThatHandOverAtOnceDoNotWaitForEachOther(Code code) {
    script(5, code, () -> {
      List<Future<Value>> payments = beginPayments(40);

      voters().subList(0, 2).forEach(at -> at.ask(Host::handOver));

      assertThat(payments.stream().map(each -> world.await("a payment", each))).containsOnly(Value.of(2));
      assertThat(world.transcript()).noneMatch(line -> line.contains("have not finished in time"));
    });
  }

  @ParameterizedTest
  @EnumSource
  void theyServeAgainWhenTheHandOverFails(Code code) {
    script(1, code, () -> {
      SimulatedHost first = cluster.leader();
      SimulatedHost chosen = cluster.follower();
      Future<Value> payment = beginPayments(1).get(0);
      Future<Value> moved = cluster.command(first, "cluster_move", Value.of(chosen.log.id()));
      world.run(50);
      Future<Value> next = cluster.withoutVote().call(Caller.anonymous(), "wallet/idle", "credit");
      chosen.kill();

      assertThat(world.failureOf(moved)).hasMessageContaining("the objects stay where they are");
      assertThat(List.of(world.await("a call", payment), world.await("a call", next)))
          .containsExactly(Value.of(2), Value.of(1));
    });
  }
}
