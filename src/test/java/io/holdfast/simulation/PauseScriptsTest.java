package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.overview.ActorUse;
import io.holdfast.simulation.SimulatedHost.Deployment;
import io.holdfast.simulation.Sleeper.Chores;
import io.holdfast.simulation.Sleeper.QuickChores;
import io.holdfast.simulation.Sleeper.SleeperActor;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator has paused waits, whatever happens to the hosts, and runs once when it is resumed. */
class PauseScriptsTest {
  private static final int PARTITIONS = 3;
  private static final int ACTORS = 8;
  private static final int AMPLE_MS = 3_000;
  private static final Deployment SLEEPERS = with(new QuickChores());

  private static Deployment with(Chores chores) {
    return new Deployment(() -> Actors.of(SleeperActor.class).withTasks(Chores.class, chores, 1), List.of(Ledger.TYPE));
  }

  private static void setPaused(SimulatedCluster cluster, String name, boolean paused) {
    cluster.world.await(name, cluster.command(cluster.follower(), "set_paused", Value.of(name), Value.of(paused)));
  }

  private static List<Value> callAll(SimulatedCluster cluster, String operation) {
    return IntStream.range(0, ACTORS).mapToObj(key -> cluster.world.await(operation,
        cluster.leader().call(Caller.anonymous(), "sleeper/" + key, operation))).toList();
  }

  private static List<Value> done(SimulatedCluster cluster) {
    cluster.world.run(AMPLE_MS);
    return callAll(cluster, "done");
  }

  private static void restartAll(SimulatedCluster cluster) {
    cluster.hosts().forEach(SimulatedHost::kill);
    IntStream.range(0, cluster.hosts().size()).forEach(machine -> cluster.start(machine, SLEEPERS));
    cluster.world.until("all are ready", Scene.HEALING_MS,
        () -> cluster.hosts().stream().allMatch(host -> host.ready().succeeded()));
  }

  @Test
  void eachNameHoldsBackOnlyWhatItCovers() {
    SimulatedCluster.run(Seeds.of(1), PARTITIONS, SLEEPERS, cluster -> {
      for (String[] row : new String[][] {{"all", ""}, {"sleeper/", ""}, {"chores", "r"}, {"chores.wash", "cr"}}) {
        setPaused(cluster, row[0], true);
        callAll(cluster, "begin");
        assertThat(done(cluster)).as(row[0]).containsOnly(Value.of(row[1]));
        setPaused(cluster, row[0], false);
        assertThat(done(cluster)).as(row[0]).containsOnly(Value.of("crw"));
      }
    });
  }

  @Test
  void aPauseCoversLaterClassesAndSurvivesInLogsAndSnapshots() {
    SimulatedCluster.run(Seeds.of(2), PARTITIONS, cluster -> {
      setPaused(cluster, "all", true);
      restartAll(cluster);
      callAll(cluster, "begin");
      assertThat(done(cluster)).containsOnly(Value.of(""));
      IntStream.range(0, PARTITIONS).forEach(each -> cluster.consensus(each).logs.values()
          .forEach(SimulatedLog::snapshot));
      cluster.world.run(AMPLE_MS);
      restartAll(cluster);
      assertThat(done(cluster)).containsOnly(Value.of(""));
      setPaused(cluster, "all", false);
      restartAll(cluster);
      assertThat(done(cluster)).containsOnly(Value.of("crw"));
    });
  }

  @Test
  void overdueActorsWaitOnDisk(@TempDir Path directory) {
    SimulatedCluster.run(Seeds.of(3), 1, SLEEPERS, new SimulatedDisk(directory, 0), cluster -> {
      setPaused(cluster, "sleeper/", true);
      callAll(cluster, "begin");
      cluster.world.until("all are on disk", Scene.HEALING_MS, () -> use(cluster).onDisk() == ACTORS);
      cluster.world.run(AMPLE_MS);
      assertThat(use(cluster).delay()).isEmpty();
      setPaused(cluster, "chores", true); // or their outcomes would bring the actors back
      setPaused(cluster, "sleeper/", false);
      assertThat(done(cluster)).containsOnly(Value.of("r"));
      setPaused(cluster, "chores", false);
      assertThat(done(cluster)).containsOnly(Value.of("crw"));
    });
  }

  private static ActorUse use(SimulatedCluster cluster) {
    return cluster.leader().host().actors().get(0);
  }

  @Test
  void aRunningAttemptFinishesButThoseQueuedBehindItWait() {
    Promise<String> first = Promise.promise();
    SimulatedCluster.run(Seeds.of(4), 1, with(new Chores() {
      @Override
      public Future<String> wash() {
        return first.future();
      }

      @Override
      public Future<String> cook() {
        return Future.succeededFuture("c");
      }
    }), cluster -> {
      callAll(cluster, "begin");
      setPaused(cluster, "chores", true);
      first.complete("w");
      assertThat(done(cluster)).filteredOn(each -> !each.equals(Value.of("r"))).containsExactly(Value.of("rw"));
      assertThat(use(cluster).tasks().get(0).lastError()).isEmpty();
      setPaused(cluster, "chores", false);
      assertThat(done(cluster)).containsOnly(Value.of("crw"));
    });
  }
}
