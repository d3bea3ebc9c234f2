package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.Caller;
import io.holdfast.object.ObjectType;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A host without a log is lost, paused or cut off, and may come back. */
class MergeScriptsTest {
  private static final long UNTIL_LOST_MS = 25_000;

  enum Absence { PAUSE, SPLIT }

  static Stream<Arguments> absences() {
    return Stream.of(Absence.values()).flatMap(how -> IntStream.of(0, 1).mapToObj(who -> Arguments.of(how, who)));
  }

  private static void leave(MemoryScene scene, Absence how, int machine) {
    scene.world.run(1_000);
    if (how == Absence.PAUSE) {
      scene.host(machine).pause(true);
    } else {
      scene.cluster.network.isolate(machine, SimulatedNetwork.Wire.DROPS);
    }
    scene.world.run(UNTIL_LOST_MS);
  }

  private static void comeBack(MemoryScene scene, int machine) {
    scene.host(machine).pause(false);
    scene.cluster.network.heal();
    scene.world.run(5_000);
    scene.settle();
  }

  @ParameterizedTest
  @MethodSource("absences")
  void dictsSetsAndQueuesBecomeTheUnionAndOtherwiseTheOlderObjectStays(Absence how, int absent) {
    MemoryScene.script(scene -> {
      SimulatedClient client = scene.client(2);
      List<String> types = BuiltInTypes.all().stream().map(ObjectType::name).toList();
      types.forEach(type -> TypeSamples.create(scene, absent, client, type));
      Map<String, Value> incarnations = types.stream().collect(Collectors.toMap(type -> type,
          type -> ((DictValue) scene.call(client, type, "describe")).get("incarnation")));
      scene.call(client, "dict", "set", "old", 1);
      leave(scene, how, absent);
      types.forEach(type -> TypeSamples.create(scene, 2, client, type));
      scene.call(client, "dict", "set", "key", 8);
      scene.call(client, "dict", "set", "new", 2);
      scene.call(client, "set", "add", 8);
      scene.call(client, "queue", "put", 8);
      scene.call(client, "counter", "add", 100);
      Future<Value> waiting = scene.client(2).call("event", "await");

      comeBack(scene, absent);

      for (String type : types) {
        assertThat(scene.placesOf(type)).as(type).containsExactly(scene.host(absent));
        assertThat(((DictValue) scene.call(client, type, "describe")).get("incarnation"))
            .isEqualTo(incarnations.get(type));
      }
      assertThat(scene.call(client, "dict", "copy")).isEqualTo(DictValue.of("key", 8, "old", 1, "new", 2));
      assertThat(scene.call(client, "set", "length")).isEqualTo(Value.of(2));
      assertThat(scene.call(client, "queue", "drain")).isEqualTo(Value.from(List.of(7, 7, 8)));
      assertThat(scene.call(client, "joinable_queue", "drain")).isEqualTo(Value.from(List.of(7, 7)));
      assertThat(scene.call(client, "counter", "get")).isEqualTo(Value.of(7));
      assertThat(waiting.succeeded()).isTrue();
      assertThat(scene.logged("'counter': Dropped objects")).hasSize(1);
    });
  }

  @Test
  void aQueueGetsTheOtherHalfsJobsInEveryState() {
    MemoryScene.script(scene -> {
      SimulatedClient client = scene.client(2);
      scene.create(1, "queue", "jobs", "maxsize", 2);
      scene.call(client, "jobs", "put_unique", "first", "same");
      leave(scene, Absence.PAUSE, 1);
      scene.create(2, "queue", "jobs");
      scene.call(client, "jobs", "put", "dead");
      scene.call(client, "jobs", "fail", ((DictValue) scene.call(client, "jobs", "lease", 60_000)).get("id"), "boom",
          false);
      scene.call(client, "jobs", "put", "leased");
      scene.call(client, "jobs", "lease", 60_000);
      scene.call(client, "jobs", "put_unique", "duplicate", "same");
      scene.call(client, "jobs", "put_job", "one", "key", "group");
      scene.call(client, "jobs", "put_job", "two", null, "group");
      scene.call(client, "jobs", "put", "delayed", 0, 12_000);
      long dueMs = scene.world.nowMs() + 12_000;

      comeBack(scene, 1);

      assertThat(scene.call(client, "jobs", "put_unique", "again", "key")).isEqualTo(Value.of(false));
      for (String job : List.of("first", "leased", "one", "two", "delayed")) {
        assertThat(scene.call(client, "jobs", "get")).isEqualTo(Value.of(job));
      }
      assertThat(scene.world.nowMs()).isBetween(dueMs - 300, dueMs + 300);
      assertThat(scene.call(client, "jobs", "dead_letters").toString()).contains("dead", "boom");
      assertThat(((DictValue) scene.call(client, "jobs", "describe")).get("unfinished")).isEqualTo(Value.of(5));
    });
  }

  @ParameterizedTest
  @MethodSource("absences")
  void aHealthyNodeKeepsItsLockAndTheAbsentOnesClientLosesItsOwn(Absence how, int absent) {
    MemoryScene.script(scene -> {
      Stream.of("kept", "released").forEach(name -> scene.create(2, "lock", name));
      scene.create(absent, "lock", "far");
      SimulatedClient healthy = scene.client(2);
      SimulatedClient away = scene.client(absent);
      String session = healthy.session();
      String ended = away.session();
      scene.call(healthy, "kept", "acquire");
      scene.call(healthy, "far", "acquire");
      scene.call(away, "released", "acquire");
      leave(scene, how, absent);

      comeBack(scene, absent);
      scene.world.run(UNTIL_LOST_MS);

      assertThat(healthy.session()).isEqualTo(session);
      assertThat(scene.call(healthy, "released", "locked")).isEqualTo(Value.of(false));
      scene.call(healthy, "kept", "release");
      assertThat(away.session()).isNotEqualTo(ended);
    });
  }

  @Test
  void ofTwoHostsTheOneThatWasNotPausedStaysTheLeader() {
    MemoryScene.script(scene -> {
      scene.awaitStop(scene.stop(scene.host(2)));
      leave(scene, Absence.PAUSE, 0);

      comeBack(scene, 0);

      assertThat(scene.settle()).isSameAs(scene.host(1));
    });
  }

  @Test
  void theVerticleOfAnInstanceThatHasLostItsNameIsUndeployed() {
    MemoryScene.script(scene -> {
      scene.world.await("a deployment", scene.host(1).ask(host -> host.deployPlain("bits", new BitSet())));
      leave(scene, Absence.SPLIT, 1);
      Vertx vertx = scene.host(2).host().vertx();
      String id = scene.world.await("a deployment", scene.host(2).ask(host ->
          vertx.deployVerticle(SharedVerticle.ofPlain("bits", new BitSet()))));

      comeBack(scene, 1);

      assertThat(scene.placesOf("bits")).containsExactly(scene.host(1));
      assertThat(vertx.deploymentIDs()).doesNotContain(id);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aLossIsNamedInTheLogTheOverviewAMetricAndTheErrors(int killed) {
    MemoryScene.script(scene -> {
      scene.create(killed, "dict", "prices");
      scene.world.run(1_000);

      scene.kill(scene.host(killed));
      scene.world.run(5_000);

      String address = "machine-" + killed + ":7880";
      SimulatedHost leader = scene.settle();
      assertThat(scene.logged("'prices'")).singleElement().asString().contains(address);
      assertThat(scene.world.await("the overview", scene.host(2).ask(Host::overview)).losses())
          .filteredOn(loss -> !loss.object().endsWith("/*")).singleElement()
          .satisfies(loss -> assertThat(loss.object() + loss.text()).contains("prices", address));
      SimpleMeterRegistry meters = new SimpleMeterRegistry();
      leader.host().metrics().bindTo(meters);
      assertThat(meters.get("holdfast.objects.lost").tag("node", address).functionCounter().count()).isEqualTo(1);
      assertThat(scene.world.failureOf(scene.cluster.command(scene.host(2), "find", Value.of("prices"))))
          .isInstanceOf(NoSuchObject.class).hasMessageContaining("lost with its node");
      assertThat(scene.world.failureOf(scene.host(2).call(Caller.anonymous(), "prices", "length")))
          .isInstanceOf(ObjectGone.class).hasMessageContaining("lost with its node");
    });
  }
}
