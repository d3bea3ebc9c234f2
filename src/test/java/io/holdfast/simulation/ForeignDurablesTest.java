package io.holdfast.simulation;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.testing.Comparison;
import io.holdfast.testing.DurableKit;
import io.holdfast.testing.ForeignClasses;
import io.holdfast.testing.KitAnswer;
import io.holdfast.testing.ScriptedCall;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What passes in the kit passes in a cluster: the calls of {@code RestoredClassesTest} get the answers of a local
 * instance while leaders are killed, hand over, and restart together. Only a full run takes all classes.
 */
@LongTest
class ForeignDurablesTest {
  private record Subject(String name, SharedVerticle verticle, List<ScriptedCall> calls, List<KitAnswer> local) {
    static Subject of(DurableKit kit, Vertx vertx) {
      Comparison comparison = new Comparison(vertx, kit.script().deployment());
      List<ScriptedCall> calls = kit.script().calls(comparison.model());
      return new Subject(comparison.name(), kit.script().deployment().on(vertx), calls, comparison.localAnswers(calls));
    }
  }

  private static List<Subject> subjects() {
    Vertx vertx = Vertx.vertx();
    try {
      List<DurableKit> all = Stream.concat(ForeignClasses.ofJdk().stream(), ForeignClasses.ofLibraries().stream())
          .toList();
      return IntStream.range(0, all.size()).filter(i -> TestExtent.isFull() || i % 2 == 0)
          .mapToObj(i -> Subject.of(all.get(i), vertx)).toList();
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void noneDiffers() {
    List<Subject> subjects = subjects();
    Random random = new Random(Seeds.of(1));
    SimulatedCluster.run(Seeds.of(1), 1, cluster -> {
      subjects.forEach(subject -> cluster.world.await(subject.name, deploy(cluster.leader(), subject)));
      cluster.hosts().stream().filter(host -> host.log != null && host != cluster.leader())
          .forEach(host -> subjects.forEach(subject -> deploy(host, subject)));
      cluster.onStart = host -> host.ready().onSuccess(ready -> subjects.forEach(subject -> deploy(host, subject)));
      Map<String, SimulatedClient> clients = new TreeMap<>();
      subjects.forEach(subject -> clients.put(subject.name, cluster.client(cluster.withoutVote(), 60_000)));
      for (int round = 0; round < subjects.get(0).calls.size(); round++) {
        int index = round;
        List<Runnable> checks = subjects.stream()
            .map(subject -> call(cluster, clients.get(subject.name), subject, index)).toList();
        cluster.world.run(random.nextInt(3)); // so some calls are under way
        strike(cluster, random.nextInt(12));
        checks.forEach(Runnable::run);
      }
    });
  }

  private static Future<String> deploy(SimulatedHost at, Subject subject) {
    return at.ask(host -> host.vertx().deployVerticle(subject.verticle));
  }

  private static void strike(SimulatedCluster cluster, int fault) {
    List<SimulatedHost> victims = fault == 0 ? cluster.hosts().subList(0, SimulatedCluster.VOTERS)
        : fault < 3 ? List.of(cluster.leader()) : List.of();
    victims.forEach(SimulatedHost::kill);
    victims.stream().map(dead -> cluster.start(dead.machine)).toList()
        .forEach(back -> cluster.world.await("a restart", back.ready()));
    if (fault == 3) {
      cluster.handOver();
    } else if (fault == 4) {
      cluster.leader().log.snapshot();
    }
  }

  /** Makes one call, and returns the comparison of its answer. */
  private static Runnable call(SimulatedCluster cluster, SimulatedClient client, Subject subject, int index) {
    ScriptedCall call = subject.calls.get(index);
    KitAnswer local = subject.local.get(index);
    Future<Value> answer = client.call(subject.name, call.operation(), call.values().toArray(Value[]::new));
    return () -> {
      Throwable failure = cluster.world.failureOf(answer);
      String what = subject.name + "." + call;
      if (local.thrown() != null) {
        assertThat(failure).as(what).isInstanceOf(Failed.class).hasMessageContaining(local.text() == null ? ""
            : local.text());
      } else {
        assertThat(failure).as(what).isNull();
        assertThat(shown(answer.result())).as(what).isEqualTo(shown(local.value()));
      }
    };
  }

  private static String shown(Value result) {
    return result instanceof RefValue ? "itself" : ValueJson.toText(result);
  }
}
