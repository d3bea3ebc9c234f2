package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.store.StoreAudit;
import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.Host;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Partition;
import io.holdfast.host.objects.ReplayedState;
import io.holdfast.journal.Replica;
import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.MessagePage;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** States in which a part of a divided cluster could wait for ever, or forget something. */
@LongTest
class PartitionCornersTest {
  private static final int PARTITIONS = 4;
  private static final long FOR_EVER_MS = 60_000;

  /** A plain class whose first call fails after it has begun to run. */
  public static final class Failing {
    private final List<String> ids = new ArrayList<>();
    private final ErrorCode error;

    Failing(ErrorCode error) {
      this.error = error;
    }

    public void add(String id) {
      ids.add(id);
      if (ids.size() == 1) {
        throw HoldfastException.of(error, "what it needs is away");
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"UNKNOWN", "UNAVAILABLE"})
  void aMessageThatHasRunAndFailedInAnotherPartitionIsRefused(ErrorCode error) {
    script(PARTITIONS, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      cluster.world.until("the type is known", FOR_EVER_MS, () -> cluster.promises.layout().spreadsActor("courier/0"));
      String name = cluster.nameIn((cluster.promises.layout().partitionOf("courier/0") + 1) % PARTITIONS, "failing");
      Failing target = new Failing(error);
      cluster.world.await("a deployment", at.ask(host -> host.deployPlain(name, target)));
      for (String id : List.of("first", "second")) {
        cluster.world.await("a message", at.call(Caller.anonymous(), "courier/0", "bring", Value.of(name),
            Value.of(id), Value.of(0)));
      }
      cluster.world.until("the next message arrives", 10_000, () -> target.ids.size() > 1);
      assertThat(target.ids).containsExactly("first", "second");
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasureRemovesTheAnswersThatAnotherPartitionHasReceived(boolean losesLeader) {
    script(PARTITIONS, cluster -> {
      World world = cluster.world;
      world.until("the type is known", FOR_EVER_MS, () -> cluster.promises.layout().spreadsActor("courier/0"));
      int own = cluster.promises.layout().partitionOf("courier/0");
      int other = (own + 1) % PARTITIONS;
      String name = cluster.nameIn(other, "ledger");
      cluster.create(Ledger.TYPE.name(), name);
      Supplier<Partition> target = () -> StoreAudit.field(cluster.consensus(other).leader(), "replica");
      for (String id : List.of("before an erasure", "after one")) {
        Future<?> arrived = Future.future(done -> cluster.onWrite = (log, record) -> {
          if (record instanceof TurnRecord turn && turn.object().equals(name)) {
            done.tryComplete();
          }
        });
        cluster.leader(own).call(Caller.anonymous(), "courier/0", "bring", Value.of(name), Value.of(id), Value.of(0));
        world.await("the message " + id, arrived);
        assertThat(world.await("a snapshot", answersOf(name, target.get().capture()))).hasSize(1);
        world.run(100); // the sender stores the answer
        if (losesLeader) {
          cluster.stop(own);
          cluster.consensus(own).holdElections(false);
        }
        Scheduler core = cluster.leader(other).core.scheduler();
        world.await("an erasure", core.ask(() -> target.get().storeWhatIsNeedless(core).mapEmpty()));
        assertThat(world.await("a snapshot", answersOf(name, target.get().capture()))).isEmpty();
      }
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void anErasureRemovesAnswersAndEmptyActorsAlthoughAnEarlierMessageWaits(int distance) {
    script(PARTITIONS, cluster -> {
      World world = cluster.world;
      int own = withPorters(cluster);
      int other = (own + distance) % PARTITIONS;
      String late = cluster.nameIn(other, "late");
      String ledger = cluster.nameIn(other, "ledger");
      String porter = IntStream.range(1, 99).mapToObj(key -> "porter/" + key)
          .filter(name -> cluster.promises.layout().partitionOf(name) == other).findFirst().orElseThrow();
      cluster.create(Ledger.TYPE.name(), ledger);
      send(cluster, late, 1);
      send(cluster, ledger, 1);
      send(cluster, porter, 1);
      world.run(1_000);
      Answer answer = world.await("a snapshot", answersOf(ledger, copyOf(cluster, other).capture())).get(0);

      assertThat(erase(cluster, other)).isEmpty();
      cluster.consensus(other).leader().snapshot();
      world.run(100);

      for (int term = 0; term < 2; term++) {
        assertThat(world.await("a snapshot", answersOf(ledger, copyOf(cluster, other).capture()))).isEmpty();
        assertThat(world.failureOf(answersOf(porter, copyOf(cluster, other).capture())))
            .isInstanceOf(NoSuchElementException.class);
        if (other != own) {
          Caller lateCopy = new Caller(answer.session(), "", answer.callId(), 0);
          assertThat(world.failureOf(cluster.leader(other).call(lateCopy, ledger, "add", Value.of("again"))))
              .hasMessageContaining("was delivered before");
        }
        SimulatedHost leader = cluster.leader(other);
        leader.kill();
        SimulatedHost again = cluster.start(leader.machine);
        world.await("its start", again.ready());
        deployPorters(cluster, again);
        cluster.awaitBalance(List.of(0, 1, 2), FOR_EVER_MS);
      }
      Failing target = new Failing(ErrorCode.FAILED);
      world.await("a deployment", cluster.withoutVote().ask(host -> host.deployPlain(late, target)));
      world.until("the earlier message arrives", FOR_EVER_MS, () -> !target.ids.isEmpty());
    });
  }

  @Test
  void anErasureSaysIfMoreMessagesWaitThanItCanList() {
    script(PARTITIONS, cluster -> {
      int own = withPorters(cluster);
      IntStream.range(0, 99).mapToObj(key -> "porter/" + key)
          .filter(name -> cluster.promises.layout().partitionOf(name) == own).limit(11)
          .forEach(name -> send(cluster, name, "missing", 910));

      assertThat(erase(cluster, (own + 1) % PARTITIONS)).containsExactly(own);
    });
  }

  private static void deployPorters(SimulatedCluster cluster, SimulatedHost at) {
    cluster.world.await("a class", at.ask(host -> host.vertx().deployVerticle(Actors.of(PorterActor.class))));
  }

  /** Returns the partition of the porter that sends. */
  private static int withPorters(SimulatedCluster cluster) {
    cluster.hosts().forEach(at -> deployPorters(cluster, at));
    cluster.world.until("the type is known", FOR_EVER_MS, () -> cluster.promises.layout().spreadsActor("porter/0"));
    return cluster.promises.layout().partitionOf("porter/0");
  }

  private static void send(SimulatedCluster cluster, String target, int count) {
    send(cluster, "porter/0", target, count);
  }

  private static void send(SimulatedCluster cluster, String from, String target, int count) {
    cluster.world.await("messages", cluster.withoutVote().call(Caller.anonymous(), from, "repeat", Value.of(target),
        Value.of(count)));
  }

  private static Partition copyOf(SimulatedCluster cluster, int partition) {
    return StoreAudit.field(cluster.consensus(partition).leader(), "replica");
  }

  private static List<Integer> erase(SimulatedCluster cluster, int partition) {
    Scheduler core = cluster.leader(partition).core.scheduler();
    return cluster.world.await("an erasure", core.ask(() -> copyOf(cluster, partition).storeWhatIsNeedless(core)));
  }

  private static Future<List<Answer>> answersOf(String name, Replica.Capture snapshot) {
    return snapshot.next().map(Optional::orElseThrow).compose(next -> next.made().object().equals(name)
        ? Future.succeededFuture(next.answers()) : answersOf(name, snapshot));
  }

  @Test
  void messagesThatFailOrWaitInOtherPartitionsOutliveALeaderAndAreMendedThroughAnyHost() {
    script(PARTITIONS, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      cluster.world.until("the type is known", FOR_EVER_MS, () -> cluster.promises.layout().spreadsActor("courier/0"));
      int own = cluster.promises.layout().partitionOf("courier/0");
      String name = cluster.nameIn((own + 1) % PARTITIONS, "failing");
      Failing target = new Failing(ErrorCode.FAILED);
      cluster.world.await("a deployment", at.ask(host -> host.deployPlain(name, target)));
      for (String ledger : List.of(name, cluster.nameIn((own + 1) % PARTITIONS, "missing"))) {
        cluster.world.await("a message", at.call(Caller.anonymous(), "courier/0", "bring", Value.of(ledger),
            Value.of("id"), Value.of(0)));
      }
      cluster.world.run(2_000);
      SimulatedHost leader = cluster.leader(own);
      if (leader != at) {
        leader.kill();
        cluster.world.await("its start", cluster.start(leader.machine).ready());
      }
      cluster.world.run(FOR_EVER_MS);
      Function<SimulatedHost, List<FailedMessage>> listed = host -> JavaValues.toJava(
          cluster.world.await("a listing", cluster.command(host, "failed_messages")), MessagePage.class).messages();
      cluster.hosts().forEach(host ->
          assertThat(listed.apply(host)).extracting(FailedMessage::waits).containsExactly(false, true));
      SimulatedHost other = cluster.hosts().stream().filter(host -> host != cluster.leader(own)).findFirst().get();
      cluster.world.await("a retry", cluster.command(other, "retry_messages", Value.of("courier/0")));
      cluster.world.run(2_000);
      assertThat(cluster.world.await("a discard", cluster.command(other, "discard_messages", Value.of("courier/0"),
          Value.of(listed.apply(other).get(0).id())))).isEqualTo(Value.of(1));
      assertThat(target.ids).containsExactly("id", "id");
      assertThat(listed.apply(other)).isEmpty();
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHostStartsAgainThatBeganTheFirstLogAndNeverGotItsVote(boolean isRemoved) {
    script(PARTITIONS, cluster -> {
      SimulatedHost joined = cluster.join();
      cluster.world.await("its start", joined.ready());
      cluster.world.await("its log", joined.log.begin(cluster.leader().log.cluster(), List.of()));
      joined.kill();
      cluster.world.await("its next start", cluster.start(joined.machine).ready());
      if (isRemoved) {
        assertThat(cluster.world.failureOf(cluster.command(cluster.leader(), "cluster_remove",
            Value.of(joined.log.id())))).isNull();
      } else {
        cluster.awaitBalance(List.of(0, 1, 2, joined.machine), FOR_EVER_MS);
      }
    });
  }

  /** An actor that has nothing once its message is delivered. */
  @SharedType("porter")
  public interface Porter {
    Future<Boolean> pass(String ledger, String id);

    Future<Void> repeat(String ledger, int times);

    Future<String> add(String id);
  }

  public static final class PorterActor extends Actor<PorterActor.Nothing> implements Porter {
    record Nothing(int ids) {
    }

    @Override
    protected Nothing initial() {
      return new Nothing(0);
    }

    @Override
    public Future<Boolean> pass(String ledger, String id) {
      send(new ObjectCall(ledger, "add", Value.list(Value.of(id))));
      return Future.succeededFuture(true);
    }

    @Override
    public Future<Void> repeat(String ledger, int times) {
      IntStream.range(0, times).forEach(id -> pass(ledger, "id " + id));
      return Future.succeededFuture();
    }

    @Override
    public Future<String> add(String id) {
      return Future.succeededFuture(id);
    }
  }

  @Test
  void anEmptyActorThatKeepsAnAnswerDoesNotStopItsTypeAtTheDivision() {
    script(cluster -> {
      cluster.hosts().forEach(at -> cluster.world.await("a class",
          at.ask(host -> host.vertx().deployVerticle(Actors.of(PorterActor.class)))));
      SimulatedHost at = cluster.withoutVote();
      cluster.world.await("a call that is never confirmed", cluster.client(at, FOR_EVER_MS)
          .call("porter/1", "pass", Value.of(cluster.ledger), Value.of("before")));
      cluster.world.run(100);

      cluster.world.await("the division", cluster.command(at, "cluster_partitions", Value.of(PARTITIONS)));

      assertThat(cluster.world.failureOf(at.call(Caller.anonymous(), "porter/2", "pass", Value.of(cluster.ledger),
          Value.of("after")))).isNull();
    });
  }

  @Test
  void partitionsBeginAlthoughTheDisksOfTheirFoundersWereFull() {
    script(cluster -> {
      List<SimulatedLog> full = cluster.hosts().subList(0, 2).stream().map(host -> host.log).toList();
      full.forEach(log -> log.refusesCopies = true);
      cluster.command(cluster.withoutVote(), "cluster_partitions", Value.of(PARTITIONS));
      cluster.world.run(3_000);

      full.forEach(log -> log.refusesCopies = false);

      cluster.world.until("each partition has a leader", FOR_EVER_MS, () -> IntStream.range(0, PARTITIONS)
          .allMatch(partition -> cluster.consensus(partition).leader() != null));
    });
  }

  @Test
  void theSnapshotOfAFollowerKeepsADropThatWasTheOnlyChangeOfItsSession(@TempDir Path disk) throws IOException {
    ReplayedState state = ReplayedState.withoutHost(List.of(), ScratchDirectory.temporary(disk));
    CallNumber call = new CallNumber("a session", 7);
    state.replay(new PartitionLayout(1, "a cluster", PARTITIONS, 3, 0, Map.of(), Set.of(), List.of(), List.of()));

    state.replay(new Dropped("{a}jobs", 5, call));

    assertThat(state.sessions().recordsOfPartition()).contains(new KeptDrop(call));
  }

  @Test
  void theLeaderOfTheWorkersHearsOfReferencesInOtherPartitions() {
    script(PARTITIONS, cluster -> {
      cluster.awaitBalance(List.of(0, 1, 2), FOR_EVER_MS);
      String queue = cluster.nameIn(IntStream.range(1, PARTITIONS)
          .filter(partition -> cluster.leader(partition) != cluster.leader()).findFirst().orElseThrow(), "jobs");
      cluster.create("queue", queue);
      String inWorker = "~owner.1";
      cluster.world.await("a put", cluster.leader().call(Caller.anonymous(), queue, "put",
          new RefValue(inWorker, "model", 1)));

      assertThat(cluster.world.await("the references", cluster.leader().ask(Host::references)).values())
          .anyMatch(names -> names.contains(inWorker));
    });
  }
}
