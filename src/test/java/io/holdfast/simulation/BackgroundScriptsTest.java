package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How soon three voters have what a durable object has changed without a call. */
class BackgroundScriptsTest {
  private static final int TRIES = 6;

  private Meter active;

  public static class Meter {
    private final Vertx vertx;
    private final transient Context context = Vertx.currentContext();
    private long reading;

    Meter(Vertx vertx) {
      this.vertx = vertx;
    }

    /** The second timer fires in the pause that follows the comparison after the first. */
    public void tickTwice() {
      vertx.setTimer(200, first -> {
        reading++;
        vertx.setTimer(3, second -> reading++);
      });
    }

    public long peek() {
      return reading;
    }

    public long get() {
      return reading;
    }
  }

  /** Runs the steps at different moments between two rounds. They get the ids of the deployments. */
  private void script(ThreadingModel model, BiConsumer<SimulatedCluster, List<String>> steps) {
    for (int i = 0; i < TRIES; i++) {
      long delayMs = 130L * i;
      SimulatedCluster.run(Seeds.of(i), 1, cluster -> {
        List<String> ids = cluster.hosts().subList(0, SimulatedCluster.VOTERS).stream().map(at ->
            cluster.world.await("a deployment", at.ask(host -> host.vertx().deployVerticle(
                SharedVerticle.durable("meter", Meter.class, () -> active = new Meter(host.vertx()))
                    .afterRestore(Meter.class, meter -> { }).reading("peek"),
                new DeploymentOptions().setThreadingModel(model))))).toList();
        call(cluster, "get");
        cluster.world.run(delayMs);
        steps.accept(cluster, ids);
      });
    }
  }

  private static Value call(SimulatedCluster cluster, String operation) {
    return cluster.world.await(operation, cluster.withoutVote().call(Caller.anonymous(), "meter", operation));
  }

  /** The second change comes in the pause that follows the comparison after the first, so it is not stored yet. */
  private void changeOnContext(SimulatedCluster cluster, long reading) {
    active.context.runOnContext(first -> active.reading = 1);
    cluster.world.run(10);
    active.context.runOnContext(second -> active.reading = reading);
    cluster.world.until("the change", 10, () -> active.reading == reading);
  }

  private static void assertSurvivesTheLeader(SimulatedCluster cluster, long reading) {
    cluster.leader().kill();
    cluster.world.run(5_000);
    assertThat(call(cluster, "get")).isEqualTo(Value.of(reading));
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aChangeOnItsContextIsDurableAfter100Ms(ThreadingModel model) {
    script(model, (cluster, ids) -> {
      call(cluster, "tick_twice");
      cluster.world.until("the ticks", 1_000, () -> active.reading == 2);
      cluster.world.run(100);
      assertSurvivesTheLeader(cluster, 2);
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aChangeByAnotherThreadIsNeverStored(ThreadingModel model) {
    script(model, (cluster, ids) -> {
      call(cluster, "get");
      active.reading = 7;
      cluster.world.run(1_000);
      assertSurvivesTheLeader(cluster, 0);
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void whatAReadHasShownSurvivesTheLeader(ThreadingModel model) {
    script(model, (cluster, ids) -> {
      changeOnContext(cluster, 7);
      assertThat(call(cluster, "peek")).isEqualTo(Value.of(7));
      assertSurvivesTheLeader(cluster, 7);
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void theLastChangeOutlivesAnUndeploymentAtTheLeader(ThreadingModel model) {
    script(model, (cluster, ids) -> {
      SimulatedHost leader = cluster.leader();
      changeOnContext(cluster, 7);
      cluster.world.await("an undeployment", leader.ask(host -> host.vertx().undeploy(ids.get(leader.machine))));
      assertThat(call(cluster, "get")).isEqualTo(Value.of(7));
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void theLastChangeOutlivesAnOrderlyStop(ThreadingModel model) {
    script(model, (cluster, ids) -> {
      SimulatedHost leader = cluster.leader();
      changeOnContext(cluster, 7);
      cluster.world.await("the stop", leader.ask(Host::stop));
      leader.kill();
      assertThat(call(cluster, "get")).isEqualTo(Value.of(7));
    });
  }
}
