package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.link.StopTime;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.model.Caller;
import io.holdfast.object.ObjectType;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Hosts without a log stop, and hand their objects over. */
@LongTest
class HandOverScriptsTest {
  private static final int SEEDS = Integer.getInteger("holdfast.simulation.seeds", TestExtent.of(4, 12, 100));
  private static final List<String> QUEUES = List.of("alerts", "mails", "orders");

  static LongStream seeds() {
    return LongStream.range(0, SEEDS).map(Seeds::of);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nobodyNoticesTwoRollingRestarts(long seed) {
    MemoryScene.run(seed, scene -> {
      MemoryLoad load = new MemoryLoad(scene);
      int first = scene.world.random.nextInt(3);
      for (int restart = 0; restart < 6; restart++) {
        scene.world.run(scene.world.random.nextInt(300));
        scene.restart((first + restart) % 3);
      }
      load.check();
      scene.assertNothingLost();
    });
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nobodyNoticesAStopDuringAStop(long seed) {
    MemoryScene.run(seed, scene -> {
      MemoryLoad load = new MemoryLoad(scene);
      for (int round = 0; round < 3; round++) {
        scene.world.run(100);
        Future<Void> first = scene.stop(scene.world.any(scene.serving()));
        scene.world.run(scene.world.random.nextInt(25));
        scene.awaitStop(Future.all(first, scene.stop(scene.world.any(scene.serving()))));
        scene.cluster.hosts().stream().filter(SimulatedHost::isDead)
            .forEach(dead -> scene.world.await("a start", scene.cluster.start(dead.machine).ready()));
      }
      load.check();
      scene.assertNothingLost();
    });
  }

  @Test
  void everyBuiltInTypeMovesWithItsStateAndItsIncarnation() {
    MemoryScene.script(scene -> {
      SimulatedClient client = scene.client(2);
      Map<String, Value> before = new TreeMap<>();
      for (ObjectType type : BuiltInTypes.all()) {
        TypeSamples.create(scene, 0, client, type.name());
        before.put(type.name(), TypeSamples.stateOf(scene, client, type.name()));
      }

      scene.restart(0);
      scene.restart(2);

      before.forEach((name, state) -> assertThat(TypeSamples.stateOf(scene, client, name)).as(name).isEqualTo(state));
      scene.assertNothingLost();
    });
  }

  @Test
  void delaysAndExpiriesKeepTheTimeThatTheyHaveLeft() {
    MemoryScene.script(scene -> {
      SimulatedClient client = scene.client(1);
      scene.create(0, "queue", "jobs");
      scene.create(0, "dict", "cache");
      scene.create(0, "counter", "brief", "ttl_ms", 8_000);
      scene.call(client, "jobs", "put", "later", 0, 8_000);
      scene.call(client, "cache", "put", "key", 1, 8_000);
      long dueMs = scene.world.nowMs() + 8_000;
      for (int machine : List.of(0, 0, 2)) {
        scene.world.run(2_000);
        scene.restart(machine);
      }

      assertThat(scene.call(client, "cache", "length")).isEqualTo(Value.of(1));
      assertThat(scene.call(client, "jobs", "get")).isEqualTo(Value.of("later"));
      assertThat(scene.world.nowMs()).isBetween(dueMs - 300, dueMs + 300);
      scene.world.run(300);
      assertThat(scene.call(client, "cache", "length")).isEqualTo(Value.of(0));
      assertThat(scene.placesOf("brief")).isEmpty();
    });
  }

  @Test
  void waitingCallersKeepTheirPlacesAndWatchersContinue() {
    MemoryScene.script(scene -> {
      scene.create(0, "barrier", "gate", "parties", 2);
      scene.create(0, "condition", "ready");
      scene.create(0, "counter", "hits");
      SimulatedClient other = scene.client(2);
      SimulatedClient sleeper = scene.client(1);
      scene.call(sleeper, "ready", "acquire");
      Future<Value> woken = sleeper.call("ready", "await");
      Future<Value> party = scene.client(2).call("gate", "await");
      Future<Value> facts = scene.client(1).call("hits", "facts", Value.of(1), Value.of(10), Value.of(60_000));
      scene.world.run(300);

      scene.restart(0);

      assertThat(scene.call(other, "gate", "await")).isEqualTo(Value.of(1));
      assertThat(scene.world.await("the first party", party)).isEqualTo(Value.of(0));
      Stream.of("acquire", "signal", "release").forEach(step -> scene.call(other, "ready", step));
      assertThat(scene.world.await("the signal", woken)).isEqualTo(Value.of(true));
      scene.call(other, "hits", "add", 5);
      assertThat(scene.world.await("the watcher", facts).toString()).contains("5");
    });
  }

  @Test
  void aPoolMovesWhenItsRunningCallsHaveEnded() {
    MemoryScene.script(scene -> {
      scene.create(0, "pool", "workers");
      SimulatedClient worker = scene.client(1);
      scene.call(worker, "workers", "attach", TypeSamples.WORKER, "one", List.of("twice"), Map.of(), false);
      Future<Value> running = scene.client(2).call("workers", "call", SimulatedClient.values("twice", List.of(1)));
      Value first = taken(scene.call(worker, "workers", "take", TypeSamples.WORKER, List.of(), 1));
      Future<Value> waiting = scene.client(2).call("workers", "call", SimulatedClient.values("twice", List.of(2)));

      Future<Void> stop = scene.stop(scene.host(0));
      scene.world.run(1_000);
      Value second = taken(scene.call(worker, "workers", "take", TypeSamples.WORKER,
          List.of(DictValue.of("id", first, "result", 2)), 1));
      scene.awaitStop(stop);
      scene.call(worker, "workers", "take", TypeSamples.WORKER, List.of(DictValue.of("id", second, "result", 4)), 1, 0);

      assertThat(scene.world.await("the running call", running)).isEqualTo(Value.of(2));
      assertThat(scene.world.await("the waiting call", waiting)).isEqualTo(Value.of(4));
    });
  }

  private static Value taken(Value tasks) {
    return ((DictValue) ((ListValue) tasks).items().get(0)).get("id");
  }

  @Test
  void theLeaseOfAHolderThatHasVanishedStillEndsAfterTheMove() {
    MemoryScene.script(scene -> {
      scene.create(1, "lock", "guard");
      SimulatedClient holder = scene.client(0);
      scene.call(holder, "guard", "acquire");
      Future<Value> next = scene.client(2).call("guard", "acquire");
      scene.vanish(holder);

      scene.restart(0);
      scene.restart(1);

      assertThat(next.isComplete()).isFalse();
      scene.world.until("the next holder", 2 * MemoryScene.LEASE_MS + 5_000, next::succeeded);
    });
  }

  @Test
  void aBatchWaitsForAnObjectThatIsInALaterShipment() {
    MemoryScene.run(Seeds.of(0), scene -> {
      IntStream.range(0, 1_100).forEach(i -> scene.create(1, "event", "middle" + i));
      Stream.of("left", "right").forEach(name -> scene.create(1, "counter", name));
      MemoryLoad load = new MemoryLoad(scene);

      scene.restart(1);

      load.check();
    });
  }

  @Test
  void aReceiverWithoutRoomLeavesTheObjectToTheNextOrItIsReportedAsLost() {
    MemoryScene.script(scene -> {
      SimulatedClient client = scene.client(1);
      scene.create(0, "list", "large");
      scene.call(client, "large", "append", "x".repeat(2_500_000));
      scene.host(2).usedHeap = Long.MAX_VALUE / 2;
      scene.restart(0);
      assertThat(scene.placesOf("large")).containsExactly(scene.host(1));
      assertThat(scene.call(client, "large", "length")).isEqualTo(Value.of(1));

      scene.host(0).usedHeap = Long.MAX_VALUE / 2;
      scene.restart(1);

      assertThat(scene.placesOf("large")).isEmpty();
      assertThat(scene.logged("not handed over")).singleElement().asString()
          .contains("'large'", "memory is nearly full");
    });
  }

  @Test
  void aStopBesidePausedHostsEndsInTimeAndNamesWhatIsLost() {
    MemoryScene.script(scene -> {
      scene.create(0, "dict", "prices");
      scene.world.await("an instance", scene.host(0).ask(host -> host.deployPlain("bits", new BitSet())));
      scene.world.await("an actor", scene.host(0).call(Caller.anonymous(), "courier/a", "describe"));
      scene.host(1).pause(true);
      scene.host(2).pause(true);

      scene.awaitStop(scene.stop(scene.host(0)));

      assertThat(String.join("\n", scene.logged("not handed over"))).contains("'prices'", "'bits'");
    });
  }

  @Test
  void aSlowStopSendsSmallObjectsFirstAndLastsWhileItMakesProgress() {
    MemoryScene.run(Seeds.of(0), scene -> {
      SimulatedClient client = scene.client(1);
      fillBesideSmallQueues(scene, client, 24);
      long beganMs = scene.world.nowMs();
      Future<Void> stop = scene.stop(scene.host(0));

      scene.world.run(1_000);
      QUEUES.forEach(name -> assertThat(scene.placesOf(name)).as(name).containsExactly(scene.host(2)));

      scene.awaitStop(stop);
      assertThat(scene.world.nowMs() - beganMs).isGreaterThan(StopTime.USUAL_MS);
      assertThat(scene.call(client, "archive", "length")).isEqualTo(Value.of(24));
      scene.assertNothingLost();
    });
  }

  @Test
  void anObjectThatIsTooLargeForTheGivenTimeIsLostAlone() {
    MemoryScene.run(Seeds.of(0), scene -> {
      SimulatedClient client = scene.client(1);
      scene.create(0, "value", "a large value");
      scene.call(client, "a large value", "set", "x".repeat(2_000_000));
      fillBesideSmallQueues(scene, client, 8);
      scene.host(0).host().limitHandOver(Duration.ofSeconds(6));
      Future<Void> stop = scene.stop(scene.host(0));

      scene.world.run(1_000);
      QUEUES.forEach(name -> assertThat(scene.placesOf(name)).as(name).containsExactly(scene.host(2)));

      scene.awaitStop(stop);
      assertThat(scene.placesOf("a large value")).hasSize(1);
      QUEUES.forEach(name -> assertThat(scene.call(client, name, "get")).isEqualTo(Value.of("job")));
      assertThat(scene.logged("not handed over")).singleElement().asString().contains("'archive'", "--grace");
    });
  }

  @Test
  void aStopThatKeepsMakingProgressEndsAtTheStatedLimit() {
    MemoryScene.run(Seeds.of(0), scene -> {
      fillBesideSmallQueues(scene, scene.client(1), 67);
      long beganMs = scene.world.nowMs();
      Future<Void> stop = scene.stop(scene.host(0));

      scene.world.until("the stop", 70_000, stop::isComplete);

      assertThat(scene.world.nowMs() - beganMs).isBetween(58_000L, 65_000L);
      assertThat(scene.logged("not handed over")).singleElement().asString().contains("'archive'", "--grace");
    });
  }

  @Test
  void aPausedHostDelaysOnlyTheFirstOfManyShipments() {
    MemoryScene.run(Seeds.of(0), scene -> {
      SimulatedClient client = scene.client(1);
      for (int list = 0; list < 12; list++) {
        scene.create(0, "list", "list" + list);
        scene.call(client, "list" + list, "append", "x".repeat(1_100_000));
      }
      scene.host(2).pause(true);

      scene.awaitStop(scene.stop(scene.host(0)));

      IntStream.range(0, 12).forEach(list -> assertThat(scene.placesOf("list" + list)).containsExactly(scene.host(1)));
    });
  }

  /** Afterwards, each of the megabytes needs a second to travel. */
  private static void fillBesideSmallQueues(MemoryScene scene, SimulatedClient client, int megabytes) {
    scene.create(0, "dict", "archive");
    IntStream.range(0, megabytes).forEach(key -> scene.call(client, "archive", "set", key, "x".repeat(1_000_000)));
    for (String name : QUEUES) {
      scene.create(0, "queue", name);
      scene.call(client, name, "put", "job");
    }
    scene.cluster.network.usPerByte = 1;
  }

  /** Kills the sender or the receiver after each number of messages, until the hand-over is complete before that. */
  @ParameterizedTest
  @CsvSource({"0, 0", "0, 2", "1, 1", "1, 2"})
  void afterAKillAtAnyStepTheObjectExistsOnceOrIsReportedAsLost(int sender, int victim) {
    AtomicBoolean isComplete = new AtomicBoolean();
    for (int steps = 0; !isComplete.get(); steps += TestExtent.of(3, 1, 1)) {
      int before = steps;
      MemoryScene.run(Seeds.of(steps), scene -> {
        scene.create(sender, "counter", "hits");
        scene.world.run(1_000);
        SimulatedHost third = scene.host(1 - sender);
        List<Value> counts = new ArrayList<>();
        count(scene, third, counts, 300);
        Future<Void> stop = scene.stop(scene.host(sender));
        scene.world.run(1);
        long strike = scene.world.steps + before;
        scene.world.until("the kill", 30_000, () -> scene.world.steps >= strike || stop.isComplete());
        isComplete.set(stop.isComplete());
        scene.kill(scene.host(victim));
        scene.world.run(30_000);

        assertThat(counts).as("a second copy would repeat a count").doesNotHaveDuplicates();
        assertThat(scene.placesOf("hits")).hasSizeLessThan(2);
        if (scene.placesOf("hits").isEmpty()) {
          assertThat(scene.logged("'hits'")).anyMatch(line -> line.contains("lost"));
        } else {
          assertThat(((IntValue) scene.call(scene.client(third.machine), "hits", "get")).value())
              .isGreaterThanOrEqualTo(counts.size());
        }
      });
    }
  }

  private static void count(MemoryScene scene, SimulatedHost at, List<Value> counts, int times) {
    at.call(Caller.anonymous(), "hits", "add", Value.of(1)).onSuccess(counts::add).onComplete(done -> {
      if (times > 0) {
        scene.world.after(3, () -> count(scene, at, counts, times - 1));
      }
    });
  }
}
