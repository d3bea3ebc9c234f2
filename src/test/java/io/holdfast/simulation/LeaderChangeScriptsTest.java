package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.host.cluster.Role;
import io.holdfast.host.session.Session;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.simulation.SimulatedNetwork.Wire;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single races, each as a short script. The seeds vary the order of all other events. */
class LeaderChangeScriptsTest {
  private static final long LEASE_MS = 60_000;
  private static final Value NO_WAIT = Value.of(0);

  /** Elects that host while the entry of the action is on its way. Returns the result of the action. */
  private static <T> T amidItsEntry(SimulatedCluster cluster, SimulatedHost next, Supplier<Future<T>> action) {
    cluster.consensus.holdEntries(true);
    Future<T> outcome = action.get();
    cluster.world.until("an entry is on its way", 1_000, cluster.consensus::hasEntryOnItsWay);
    cluster.consensus.elect(next.log, cluster.world.random.nextBoolean());
    cluster.consensus.holdEntries(false);
    return cluster.world.await("the action", outcome);
  }

  private static Future<Created> create(SimulatedHost at) {
    return at.ask(host -> host.create("counter", "hits", DictValue.of()));
  }

  private static Future<Session> openSession(SimulatedHost at) {
    return at.ask(host -> {
      Session session = host.sessions().open(LEASE_MS, Future::succeededFuture);
      return session.kept().map(session);
    });
  }

  private static Future<Session> resume(SimulatedHost at, Session session) {
    return at.ask(host -> host.sessions().resume(session.id(), session.secret(), Future::succeededFuture));
  }

  // ---------------------------------------------------------------- everything goes on at the next leader

  @Test
  void anObjectThatTheLeadersOwnProgramCreatesIsMadeByTheNext() {
    script(cluster -> assertThat(amidItsEntry(cluster, cluster.follower(), () -> create(cluster.leader())).name())
        .isEqualTo("hits"));
  }

  @Test
  void callsThatWaitAtALeaderWhichStopsWithoutAHandOverGoOnAtTheNext() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      SimulatedHost leader = cluster.leader();
      cluster.create("queue", "jobs");
      Future<Value> item = at.call(Caller.anonymous(), "jobs", "get");
      Future<Value> state = cluster.command(at, "actor_state", Value.of("courier/0"), Value.of(0));
      cluster.world.run(200);
      cluster.consensus.refusesTransfers = true;
      cluster.world.await("the stop", leader.ask(Host::stop));
      leader.kill();
      cluster.settle();
      cluster.world.await("a put", at.call(Caller.anonymous(), "jobs", "put", Value.of(7)));
      cluster.world.await("a change", at.call(Caller.anonymous(), "courier/0", "bring", Value.of(cluster.ledger),
          Value.of("id"), Value.of(0)));
      assertThat(cluster.world.await("the item", item)).isEqualTo(Value.of(7));
      cluster.world.await("the state", state);
    });
  }

  @Test
  void aSessionThatIsOpenedAtAnotherHostIsKeptByTheNextLeader() {
    script(cluster -> {
      Session session = amidItsEntry(cluster, cluster.follower(), () -> openSession(cluster.withoutVote()));
      assertThat(cluster.world.failureOf(resume(cluster.leader(), session))).isNull();
    });
  }

  @Test
  void aSessionThatIsOpenedAtTheLeaderItselfIsKeptByTheNext() {
    script(cluster -> {
      Session session = amidItsEntry(cluster, cluster.follower(), () -> openSession(cluster.leader()));
      assertThat(cluster.world.failureOf(resume(cluster.leader(), session))).isNull();
    });
  }

  @Test
  void createAndFindOfClientsGoOn() {
    for (boolean atLeader : List.of(true, false)) {
      script(cluster -> {
        SimulatedHost at = atLeader ? cluster.leader() : cluster.withoutVote();
        SimulatedClient maker = cluster.client(at, LEASE_MS);
        SimulatedClient finder = cluster.client(at, LEASE_MS);
        Throwable notFound = amidItsEntry(cluster, cluster.follower(), () -> {
          Future<Value> made = maker.call("", "create", Value.of("counter"), Value.of("hits"));
          cluster.world.until("the name is taken", 1_000, cluster.consensus::hasEntryOnItsWay);
          Future<Value> found = finder.call("", "find", Value.of("hits"));
          cluster.world.run(100);
          return made.compose(created -> found.transform(done -> Future.succeededFuture(done.cause())));
        });
        assertThat(notFound == null || notFound instanceof NoSuchObject).as("find gave %s", notFound).isTrue();
      });
    }
  }

  @Test
  void createGoesOnIfTheSameHostIsElectedAgain() {
    script(cluster -> assertThat(amidItsEntry(cluster, cluster.leader(),
        () -> Future.all(create(cluster.leader()), create(cluster.withoutVote()))).succeeded()).isTrue());
  }

  @Test
  void theEndOfASessionIsKeptByTheNextLeader() {
    script(cluster -> {
      SimulatedHost first = cluster.leader();
      Session session = cluster.world.await("a session", openSession(first));
      amidItsEntry(cluster, cluster.follower(), () -> first.ask(host -> host.sessions().end(session)));
      assertThat(cluster.world.failureOf(resume(cluster.withoutVote(), session))).isInstanceOf(Denied.class);
    });
  }

  @Test
  void aNumberedCallRunsOnceAndAnyOtherIsUnknown() {
    script(cluster -> {
      SimulatedClient numbered = cluster.client(cluster.withoutVote(), LEASE_MS);
      amidItsEntry(cluster, cluster.follower(), () -> numbered.call(Ledger.NAME, "add", Value.of("once")));
      assertThat(cluster.promises.ledger()).containsExactly("once");
      SimulatedClient plain = cluster.client(cluster.withoutVote(), SimulatedClient.WITHOUT_SESSION);
      assertThatThrownBy(() -> amidItsEntry(cluster, cluster.follower(),
          () -> plain.call(Ledger.NAME, "add", Value.of("perhaps")))).hasCauseInstanceOf(Unknown.class);
    });
  }

  @Test
  void aCallThatMayHaveRunIsNotSaidToBeCancelled() {
    script(cluster -> {
      SimulatedClient client = cluster.client(cluster.leader(), LEASE_MS);
      cluster.consensus.holdEntries(true);
      cluster.consensus.holdElections(true);
      Future<Value> added = client.call(Ledger.NAME, "add", Value.of("stored"));
      cluster.world.until("its entry is on its way", 1_000, cluster.consensus::hasEntryOnItsWay);
      cluster.consensus.elect(null, true);
      cluster.world.run(2_000);
      client.cancel();
      assertThat(cluster.world.failureOf(added)).isInstanceOf(Unknown.class);
    });
  }

  @Test
  void aCallThatMayHaveRunIsNotSaidToBeCancelledByALeaderThatStillTakesOver() {
    script(cluster -> {
      SimulatedHost first = cluster.leader();
      SimulatedHost next = cluster.follower();
      SimulatedClient client = cluster.client(cluster.withoutVote(), LEASE_MS);
      cluster.consensus.holdEntries(true);
      Future<Value> added = client.call(Ledger.NAME, "add", Value.of("stored"));
      cluster.world.until("its entry is on its way", 1_000, cluster.consensus::hasEntryOnItsWay);
      first.pause(true);
      cluster.consensus.elect(next.log, true);
      cluster.world.until("it takes over", 1_000, () -> next.role() instanceof Role.TakingOver);
      cluster.world.run(40);
      client.cancel();
      cluster.consensus.holdEntries(false);
      Throwable failure = cluster.world.failureOf(added);
      assertThat(failure == null || failure instanceof Unknown).as("it failed with %s", failure).isTrue();
    });
  }

  // ---------------------------------------------------------------- what comes late changes nothing

  @ParameterizedTest
  @CsvSource({"ledger, false", "ledger, true", "courier/0, false", "courier/0, true"})
  void aLateCopyDoesNotRunWhenTheRepeatHasChangedNothing(String object, boolean atNextLeader) {
    script(cluster -> {
      SimulatedClient other = cluster.client(cluster.follower(), LEASE_MS);
      Function<String, Future<Value>> add = id -> object.equals(Ledger.NAME) ? other.call(object, "add", Value.of(id))
          : other.call(object, "bring", Value.of(Ledger.NAME), Value.of(id), Value.of(0));
      cluster.world.await("an odd size", add.apply("first"));
      SimulatedClient client = cluster.client(cluster.withoutVote(), LEASE_MS);
      cluster.network.isolate(cluster.withoutVote().machine, Wire.HOLDS);
      Future<Value> answer = object.equals(Ledger.NAME) ? client.call(object, "add_if_even", Value.of("late"), NO_WAIT)
          : client.call(object, "bring_if_even", Value.of(Ledger.NAME), Value.of("late"));
      cluster.world.run(100);
      client.connect(cluster.follower());
      cluster.world.until("the repeat is answered", 5_000, answer::isComplete);
      cluster.promises.neverRuns("late", "its client was told " + answer);
      if (atNextLeader) {
        cluster.consensus.elect(cluster.leader().log, true);
      }
      cluster.world.await("an even size", add.apply("second"));
      cluster.network.heal();
      cluster.world.run(3_000);
      assertThat(cluster.promises.ledger()).containsExactly("first", "second");
    });
  }

  /** Clients send the release of a lock again under its number until it has run. */
  @Test
  void aRepeatThatComesAfterItsDeadlineMayBeSentAgain() {
    script(cluster -> {
      SimulatedHost leader = cluster.leader();
      SimulatedClient client = cluster.client(cluster.follower(), LEASE_MS);
      cluster.world.await("a first call", client.call(Ledger.NAME, "add", Value.of("first")));
      cluster.world.await("another connection", client.connect(leader));
      Caller caller = new Caller(client.session(), "", 2, 2);
      PromisedCall late = new PromisedCall(new CallData(CallTarget.of(Ledger.NAME), "add",
          Arguments.positional(Value.of("again")), caller, cluster.world.nowMs(), null, null));
      leader.entrance.execute(() -> leader.host().router().call(late));
      assertThat(cluster.world.failureOf(late.answer())).isInstanceOf(HoldfastException.Timeout.class);
      cluster.world.await("the same call", leader.call(caller, Ledger.NAME, "add", Value.of("again")));
    });
  }

  @Test
  void aLateCopyDropsNoObjectThatWasMadeAfterTheRepeatFoundNone() {
    script(cluster -> {
      SimulatedClient client = cluster.client(cluster.withoutVote(), LEASE_MS);
      cluster.network.isolate(cluster.withoutVote().machine, Wire.HOLDS);
      Future<Value> dropped = client.call("hits", "drop");
      cluster.world.run(100);
      client.connect(cluster.follower());
      assertThat(cluster.world.failureOf(dropped)).isInstanceOf(NoSuchObject.class);
      cluster.create("counter", "hits");
      cluster.network.heal();
      cluster.world.run(3_000);
      assertThat(cluster.leader().host().has("hits")).isTrue();
    });
  }

  @Test
  void aSessionStaysEndedWhenItsOwnHostIsElected() {
    script(cluster -> {
      SimulatedHost own = cluster.follower();
      SimulatedClient client = cluster.client(own, 0);
      String session = endWhileCutOff(cluster, client);
      cluster.leader().kill();
      cluster.consensus.elect(own.log, true);
      cluster.network.heal();
      cluster.world.until("the client has another session", 10_000, () -> !session.equals(client.session()));
    });
  }

  @Test
  void aSessionStaysEndedWhenASnapshotHasReplacedTheRecordOfItsEnd() {
    script(cluster -> {
      SimulatedClient client = cluster.client(cluster.withoutVote(), 0);
      String session = endWhileCutOff(cluster, client);
      cluster.leader().log.snapshot();
      cluster.world.run(1_000);
      cluster.consensus.elect(cluster.leader().log, true);
      cluster.world.run(1_000);
      cluster.network.heal();
      cluster.world.until("the client has another session", 10_000, () -> !session.equals(client.session()));
    });
  }

  private static String endWhileCutOff(SimulatedCluster cluster, SimulatedClient client) {
    cluster.world.await("a change", client.call(Ledger.NAME, "add", Value.of("first")));
    cluster.network.isolate(client.host().machine, Wire.DROPS);
    cluster.world.until("its session ends", 15_000, () -> cluster.promises.hasEnded(client.session()));
    return client.session();
  }

  @Test
  void aLeaderThatWakesUpDeposedAnswersNoReadFromItsOwnState() {
    script(cluster -> {
      SimulatedHost first = cluster.leader();
      SimulatedClient reader = cluster.client(first, LEASE_MS);
      SimulatedClient writer = cluster.client(cluster.withoutVote(), LEASE_MS);
      first.pause(true);
      cluster.world.await("a change at the next leader", writer.call(Ledger.NAME, "add", Value.of("new")));
      Future<Value> size = reader.call(Ledger.NAME, "size");
      cluster.network.isolate(first.machine, Wire.HOLDS);
      first.pause(false);
      cluster.world.run(1_000);
      cluster.network.heal();
      assertThat(cluster.world.await("the read", size)).isEqualTo(Value.of(1));
    });
  }

  @Test
  void aLeaderThatWakesUpBeforeItsFirstWordDoesNotDrawTheOthersAway() {
    script(cluster -> {
      SimulatedHost late = cluster.follower();
      SimulatedHost last = cluster.leader();
      late.core.hold();
      cluster.consensus.elect(late.log, true);
      cluster.world.until("its term begins", 1_000, () -> late.log.ownTerm().isPresent());
      late.pause(true);
      cluster.consensus.elect(last.log, true);
      cluster.world.run(2_000);
      late.core.release();
      late.pause(false);
      cluster.world.run(2_000);
      cluster.settle();
      assertThat(cluster.leader()).isSameAs(last);
    });
  }

  @Test
  void aLeaderThatIsDeposedAmidAChangeDoesNotAdviseToDropTheObject() {
    assertThat(SimulatedCluster.run(Seeds.of(1), 1, cluster -> {
      SimulatedClient client = cluster.client(cluster.leader(), LEASE_MS);
      amidItsEntry(cluster, cluster.follower(), () -> client.call(Ledger.NAME, "add", Value.of("once")));
    })).noneMatch(line -> line.contains("broken"));
  }

  @Test
  void theLogSaysHowLongEachPhaseOfAFailoverTook() {
    assertThat(SimulatedCluster.run(Seeds.of(1), 1, cluster -> {
      cluster.leader().kill();
      cluster.world.run(2_000);
    })).anyMatch(line -> line.matches(".* term 2, after \\d+ ms: restoring objects 0, hearing the other nodes \\d+"));
  }
}
