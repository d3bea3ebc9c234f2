package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Actors whose code is in workers stop with partition 0, which has the pool, although their own partition runs. */
class StoppedPoolScriptsTest {
  private static final String WORKER = "a worker with a long id";
  private static final long TIMEOUT_MS = 12_000;

  @Test
  void eachErrorAndTheOverviewNamePartitionZero() {
    SimulatedCluster.run(Seeds.of(0), 3, cluster -> {
      Value number = storeOneActor(cluster);
      cluster.stop(0);
      cluster.world.run(11_000);
      Future<Value> patient = cluster.withoutVote().call(Caller.anonymous(), actor(cluster, "busy"), "add");
      cluster.world.run(1_000);

      Map<String, Future<Value>> calls = new LinkedHashMap<>();
      calls.put("a call", call(cluster, null, actor(cluster, "plain"), "add"));
      calls.put("a call with a key", call(cluster, new IdempotencyKey("k"), actor(cluster, "keyed"), "add"));
      calls.put("a call behind another", call(cluster, null, actor(cluster, "busy"), "add"));
      calls.put("an edit", call(cluster, null, "", "mend_state", actor(cluster, "stored"), number, List.of(),
          Map.of("count", 7)));
      calls.put("a call of the pool", call(cluster, null, "workers", "offered"));
      cluster.world.run(TIMEOUT_MS + 2_000);
      assertSoftly(softly -> {
        calls.forEach((what, answer) -> softly.assertThat(answer.toString()).as(what).contains("partition 0")
            .doesNotContain("start one"));
        cluster.world.run(60_000);
        Overview overview = JavaValues.toJava(cluster.world.await("top",
            cluster.command(cluster.withoutVote(), "overview")), Overview.class);
        softly.assertThat(overview.stuck()).extracting(Finding::of).startsWith(Finding.STOPPED)
            .doesNotContain(Finding.ACTOR_HANGS);
        softly.assertThat(overview.stuck().toString()).contains("Python actors");
      });
      assertThat(patient.isComplete()).isFalse();
    });
  }

  /** Plays a worker for one call, and returns the number of the state. */
  private static Value storeOneActor(SimulatedCluster cluster) {
    cluster.create("pool", "workers");
    SimulatedClient worker = cluster.client(cluster.withoutVote(), 600_000);
    ask(cluster, worker, "attach", WORKER, "w");
    ask(cluster, worker, "offer_actor", "note", WORKER,
        Map.of("doc", "", "methods", Map.of("add", Map.of("doc", "", "reads", false)), "rules",
            Map.of("handles_refusals", false, "state", Map.of("version", 1, "components", Map.of()))));
    Future<Value> first = call(cluster, null, actor(cluster, "stored"), "add");
    Value task = ((ListValue) ask(cluster, worker, "take", WORKER, List.of(), 1)).items().get(0);
    ask(cluster, worker, "take", WORKER, List.of(Map.of("id", field(task, "id"), "result", 1, "effects",
        Map.of("deleted", false, "version", 1, "state", Map.of("count", 1), "reminders", List.of(), "cancelled",
            List.of(), "to_actors", List.of()))), 0, 0);
    cluster.world.await("the first call", first);
    return field(cluster.world.await("its state", call(cluster, null, "", "actor_state", actor(cluster, "stored"))),
        "number");
  }

  private static Value ask(SimulatedCluster cluster, SimulatedClient worker, String operation, Object... arguments) {
    return cluster.world.await(operation, worker.call("workers", operation, SimulatedClient.values(arguments)));
  }

  private static Value field(Value record, String name) {
    return ((DictValue) record).entries().get(Value.of(name));
  }

  private static String actor(SimulatedCluster cluster, String key) {
    return "note/" + cluster.nameIn(1, key);
  }

  private static Future<Value> call(SimulatedCluster cluster, IdempotencyKey key, String object, String operation,
      Object... arguments) {
    return cluster.withoutVote().ask(host -> {
      PromisedCall call = new PromisedCall(new CallData(CallTarget.of(object), operation,
          Arguments.positional(SimulatedClient.values(arguments)), Caller.anonymous(),
          host.clock().nowMs() + TIMEOUT_MS, null, null).withIdempotencyKey(key));
      host.router().call(call);
      return call.answer();
    });
  }
}
