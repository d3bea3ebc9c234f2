package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Seeds;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Methods whose Futures take long, or never complete, on three voters. */
class SlowMethodScriptsTest {
  private final List<Promise<Integer>> asked = new ArrayList<>();

  public static class Till {
    private final transient List<Promise<Integer>> asked;
    private int total;

    Till(List<Promise<Integer>> asked) {
      this.asked = asked;
    }

    public int add(int more) {
      return total += more;
    }

    public Future<Integer> charge() {
      total += 100;
      Promise<Integer> bank = Promise.promise();
      asked.add(bank);
      return bank.future().map(this::add);
    }
  }

  private SharedVerticle durable() {
    return SharedVerticle.durable("till", Till.class, () -> new Till(asked));
  }

  private SharedVerticle reentrant() {
    return SharedVerticle.singleton("till", Till.class, () -> new Till(asked)).reentrant();
  }

  private static List<String> deploy(SimulatedCluster cluster, SharedVerticle verticle) {
    return cluster.hosts().subList(0, SimulatedCluster.VOTERS).stream().map(at ->
        cluster.world.await("a deployment", at.ask(host -> host.vertx().deployVerticle(verticle)))).toList();
  }

  private static void script(BiConsumer<SimulatedCluster, SimulatedClient> steps) {
    SimulatedCluster.run(Seeds.of(1), 1, cluster -> steps.accept(cluster, newClient(cluster)));
  }

  private static SimulatedClient newClient(SimulatedCluster cluster) {
    return cluster.client(cluster.withoutVote(), 60_000);
  }

  private static Future<Value> charge(SimulatedCluster cluster) {
    return newClient(cluster).call("till", "charge");
  }

  @Test
  void theLogNamesAMethodThatHangsAndAnAbortStoresNothingOfIt() {
    script((cluster, client) -> {
      deploy(cluster, durable());
      cluster.world.await("a call", client.call("till", "add", Value.of(1)));
      Future<Value> hanging = charge(cluster);
      Future<Value> behind = newClient(cluster).call("till", "add", Value.of(2));
      cluster.world.run(35_000);
      assertThat(cluster.world.transcript()).filteredOn(line -> line.contains("stood still")).singleElement()
          .asString().contains("'till'", "call of charge", " in add", "holdfast abort");

      assertThat(cluster.world.await("an abort", client.command(String.class, "abort_operation", "till")))
          .isEqualTo("charge");

      assertThat(cluster.world.await("the next call", behind)).isEqualTo(Value.of(3));
      assertThat(hanging.cause()).isInstanceOf(Unknown.class).hasMessageContaining("Nothing of it is stored");
      asked.get(0).complete(1_000);
      assertThat(cluster.world.await("a call", client.call("till", "add", Value.of(1)))).isEqualTo(Value.of(4));
    });
  }

  @Test
  void aTimeLimitDoesTheSameAndTheNextLeaderAgrees() {
    script((cluster, client) -> {
      deploy(cluster, durable().timeLimit(Duration.ofSeconds(2)));
      Future<Value> hanging = charge(cluster);
      assertThat(cluster.world.await("a call", client.call("till", "add", Value.of(2)))).isEqualTo(Value.of(2));
      assertThat(hanging.cause()).isInstanceOf(Unknown.class).hasMessageContaining("2000 ms");

      cluster.leader().kill();

      assertThat(cluster.world.await("a call", client.call("till", "add", Value.of(1)))).isEqualTo(Value.of(3));
      assertThat(asked).hasSize(1);
    });
  }

  @Test
  void overlappingCallsRunOnceThroughAReconnectAndAFailover() {
    script((cluster, client) -> {
      deploy(cluster, reentrant());
      List<Future<Value>> calls = List.of(charge(cluster), client.call("till", "charge"), charge(cluster));
      cluster.world.run(2_000);
      cluster.world.await("a connection", client.connect(cluster.hosts().get((cluster.leader().machine + 1) % 3)));
      cluster.world.run(2_000);

      cluster.leader().ask(host -> Future.succeededFuture(asked.get(1).tryComplete(5)));
      assertThat(cluster.world.await("the second call", calls.get(1))).isEqualTo(Value.of(305));
      cluster.leader().kill();
      cluster.world.run(10_000);

      assertThat(List.of(calls.get(0).cause(), calls.get(2).cause())).hasOnlyElementsOfType(Unknown.class);
      assertThat(asked).hasSize(3);
    });
  }

  @Test
  void anUndeploymentLetsOverlappingCallsFinish() {
    script((cluster, client) -> {
      String atLeader = deploy(cluster, reentrant()).get(cluster.leader().machine);
      List<Future<Value>> calls = List.of(charge(cluster), charge(cluster));
      cluster.world.run(2_000);
      SimulatedHost leader = cluster.leader();
      Future<Void> undeployed = leader.ask(host -> host.vertx().undeploy(atLeader));
      cluster.world.run(20);
      Future<Value> later = client.call("till", "add", Value.of(1));
      cluster.world.run(50);

      leader.ask(host -> Future.succeededFuture(asked.get(0).tryComplete(5)));

      assertThat(cluster.world.await("the first call", calls.get(0))).isEqualTo(Value.of(205));
      cluster.world.await("the undeployment", undeployed);
      assertThat(cluster.world.await("a call of the next instance", later)).isEqualTo(Value.of(1));
      assertThat(calls.get(1).cause()).isInstanceOf(Unknown.class);
    });
  }

  @Test
  void aDurableObjectCannotBeReentrant() {
    assertThatThrownBy(durable()::reentrant).isInstanceOf(IllegalStateException.class).hasMessageContaining("state");
  }
}
