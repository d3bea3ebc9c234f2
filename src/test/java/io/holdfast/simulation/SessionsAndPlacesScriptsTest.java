package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.cluster.Role;
import io.holdfast.host.session.Session;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.simulation.SimulatedNetwork.Wire;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of sessions, waiting calls and objects in memory when hosts hand over, fall silent or die. */
class SessionsAndPlacesScriptsTest {
  private static final long LEASE_MS = 60_000;
  private static final long SHORT_LEASE_MS = 3_000;
  private static final Value HELLO = Value.of("hello");

  /** A plain class, whose objects live in the memory of a host. */
  public static final class Greeter {
    public String greet() {
      return "hello";
    }
  }

  private static void deploy(SimulatedCluster cluster, SimulatedHost at, String name) {
    cluster.world.await("a deployment", at.ask(host -> host.deployPlain(name, new Greeter())));
  }

  private static Future<Value> numbered(SimulatedHost at, String session, long number, String id) {
    return at.call(new Caller(session, "", number, number), Ledger.NAME, "add", Value.of(id));
  }

  // ---------------------------------------------------------------- hand-overs

  @Test
  void aMoveSucceedsThoughTheLogOfTheFormerLeaderHearsOfTheNextTooLate() {
    script(cluster -> {
      SimulatedHost next = cluster.follower();
      cluster.leader().log.missesNextLeader = true;
      cluster.world.await("the move", cluster.withoutVote().call(Caller.anonymous(), "", "cluster_move",
          Value.of(next.nodeId)));
      assertThat(next.role()).isInstanceOf(Role.Leader.class);
    });
  }

  @Test
  void callsThatWaitGoOnWaitingAtTheNextLeader() {
    script(cluster -> {
      cluster.create("queue", "jobs");
      List<Future<Value>> gets = cluster.hosts().stream().map(host -> cluster.client(host, 0).call("jobs", "get"))
          .toList();
      cluster.world.run(100);
      cluster.handOver();
      List<Value> items = List.of(Value.of(1), Value.of(2), Value.of(3), Value.of(4));
      cluster.client(cluster.follower(), LEASE_MS).call("jobs", "put_many", Value.list(items));
      assertThat(cluster.world.await("the items", Future.all(gets)).<Value>list())
          .containsExactlyInAnyOrderElementsOf(items);
    });
  }

  @Test
  void aSessionWithoutALeaseHoldsItsLockAtEachLeaderUntilItEnds() {
    script(cluster -> {
      cluster.create("lock", "turn");
      for (SimulatedHost at : cluster.hosts()) {
        SimulatedClient holder = cluster.client(at, 0);
        cluster.world.await("the lock", holder.call("turn", "acquire"));
        cluster.handOver();
        SimulatedClient next = cluster.client(cluster.follower(), 0);
        Future<Value> acquired = next.call("turn", "acquire");
        cluster.world.run(12_000);
        assertThat(acquired.isComplete()).isFalse();
        holder.connect(at);
        cluster.world.await("the lock of a session that has ended", acquired);
        cluster.world.await("its release", next.call("turn", "release"));
      }
    });
  }

  @Test
  void aRepeatedCallRunsOnceAlsoAtAHostThatHasLedBefore() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      String session = cluster.client(at, 0).session();
      for (int leaders = 0; leaders <= SimulatedCluster.VOTERS; leaders++) {
        cluster.world.await("the call", numbered(at, session, 1, "once"));
        cluster.handOver();
      }
      assertThat(cluster.promises.ledger()).containsExactly("once");
    });
  }

  /** An object in memory has its node ask a new leader about the session, which expects to hear of unknown ones. */
  @ParameterizedTest
  @ValueSource(longs = {0, LEASE_MS})
  void aLateCallOfASessionThatHasEndedIsDeniedAtEachLeader(long leaseMs) {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      deploy(cluster, at, "greeter");
      String session = cluster.client(at, leaseMs).session();
      cluster.world.await("a call", numbered(at, session, 1, "once"));
      cluster.world.await("its end", at.ask(host -> host.sessions().end(host.sessions().find(session))));
      for (int leaders = 0; leaders < 2; leaders++) {
        cluster.handOver();
        assertThat(cluster.world.failureOf(at.call(new Caller(session, "", 2, 2), "greeter", "greet")))
            .isInstanceOf(Denied.class);
        assertThat(cluster.world.failureOf(numbered(at, session, 1, "once"))).isInstanceOf(Denied.class);
      }
    });
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void callsThatDoNotWaitForEachOtherStayInOrder(boolean isKilled, boolean atVoter) {
    script(cluster -> {
      SimulatedHost first = cluster.leader();
      List<SimulatedHost> at = !atVoter ? List.of(cluster.withoutVote()) : cluster.hosts().stream()
          .filter(host -> host.log != null && !(isKilled && host == first)).toList();
      List<String> sessions = at.stream().map(host -> cluster.client(host, LEASE_MS).session()).toList();
      List<Future<Value>> answers = new ArrayList<>();
      for (int number = 1; number <= 400; number++) {
        if (number == 20 && isKilled) {
          first.kill();
          cluster.world.after(100, () -> cluster.consensus.elect(cluster.follower().log, true));
        } else if (number == 20) {
          first.ask(Host::handOver);
        }
        for (int i = 0; i < at.size(); i++) {
          answers.add(at.get(i).call(new Caller(sessions.get(i), "", number, 1), Ledger.NAME, "add",
              Value.of(i + "-" + (1_000 + number))));
        }
        cluster.world.run(1);
      }
      cluster.world.await("all answers", Future.all(answers));
      assertThat(cluster.promises.ledger().stream().collect(Collectors.groupingBy(id -> id.charAt(0))).values())
          .hasSize(at.size()).allSatisfy(ids -> assertThat(ids).isSorted());
    });
  }

  // ---------------------------------------------------------------- leases

  @Test
  void aLeaseThatRunsOutAtALeaderThatWasDeposedMeanwhileEndsNoSession() {
    script(cluster -> {
      SimulatedHost first = cluster.leader();
      SimulatedHost at = cluster.withoutVote();
      Session.Attachment connection = Future::succeededFuture;
      Session session = open(cluster, at, connection);
      at.entrance.execute(() -> at.host().sessions().detach(session, connection));
      cluster.world.run(200);
      first.pause(true);
      cluster.network.isolate(first.machine, Wire.HOLDS);
      cluster.world.run(1_000);
      cluster.world.await("the session", resume(at, session));
      cluster.world.run(SHORT_LEASE_MS);
      first.log.applier.hold();
      first.pause(false);
      cluster.world.run(10);
      first.log.applier.release();
      cluster.network.heal();
      cluster.world.run(5_000);
      cluster.world.await("a call", numbered(at, session.id(), 1, "lives"));
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLeaseOfAClientThatLeavesAHostWhileItTakesOverRunsAsAnyOther(boolean comesBack) {
    script(cluster -> {
      SimulatedHost next = cluster.follower();
      Session.Attachment connection = Future::succeededFuture;
      Session session = open(cluster, next, connection);
      cluster.world.await("a call", numbered(next, session.id(), 1, "first"));
      next.core.hold();
      cluster.consensus.elect(next.log, true);
      cluster.world.run(300);
      next.entrance.execute(() -> next.host().sessions().detach(session, connection));
      cluster.world.run(20);
      next.core.release();
      cluster.world.run(1_000);
      if (comesBack) {
        cluster.world.await("the session", resume(cluster.withoutVote(), session));
      }
      cluster.world.run(SHORT_LEASE_MS);
      assertThat(cluster.promises.hasEnded(session.id())).isEqualTo(!comesBack);
    });
  }

  private static Session open(SimulatedCluster cluster, SimulatedHost at, Session.Attachment connection) {
    return cluster.world.await("a session", at.ask(host -> {
      Session session = host.sessions().open(SHORT_LEASE_MS, connection);
      return session.kept().map(session);
    }));
  }

  private static Future<Session> resume(SimulatedHost at, Session session) {
    return at.ask(host -> host.sessions().resume(session.id(), session.secret(), Future::succeededFuture));
  }

  // ---------------------------------------------------------------- objects in memory

  @Test
  void aNewLeaderFindsAnObjectInMemoryThoughTheFirstAnswerOfItsHostIsLost() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      deploy(cluster, at, "greeter");
      SimulatedHost next = cluster.electOneThatMisses(at);
      cluster.world.run(5_000);
      assertThat(cluster.world.await("a greeting", next.call(Caller.anonymous(), "greeter", "greet"))).isEqualTo(HELLO);
    });
  }

  @Test
  void anObjectInMemoryStaysWhereItIs() {
    script(cluster -> {
      deploy(cluster, cluster.leader(), "at-the-leader");
      deploy(cluster, cluster.withoutVote(), "elsewhere");
      cluster.handOver();
      for (SimulatedHost host : cluster.hosts()) {
        SimulatedClient client = cluster.client(host, 0);
        assertThat(cluster.world.await("a call", client.call("at-the-leader", "greet"))).isEqualTo(HELLO);
        assertThat(cluster.world.await("a call", client.call("elsewhere", "greet"))).isEqualTo(HELLO);
      }
    });
  }

  @Test
  void anObjectInTheMemoryOfASlowNodeIsNotSaidToBeMissing() {
    script(cluster -> {
      deploy(cluster, cluster.withoutVote(), "slow");
      cluster.withoutVote().pause(true);
      cluster.handOver();
      Future<Value> greeting = cluster.client(cluster.leader(), 0).call("slow", "greet");
      cluster.world.run(1_000);
      cluster.withoutVote().pause(false);
      assertThat(cluster.world.await("the call", greeting)).isEqualTo(HELLO);
    });
  }

  @Test
  void aCallToANodeThatIsPausedAndTakenForDeadMayStillRun() {
    script(cluster -> {
      deploy(cluster, cluster.withoutVote(), "paused");
      SimulatedClient client = cluster.client(cluster.follower(), LEASE_MS);
      cluster.withoutVote().pause(true);
      assertThat(cluster.world.failureOf(client.call("paused", "greet"))).isInstanceOf(Unknown.class)
          .hasMessageContaining("it may have run");
    });
  }

  // ---------------------------------------------------------------- who is alive

  @Test
  void callsAndSessionsGoOnWhenNoHostIsFoundAnyMoreAndTheLeaderIsKilled() {
    script(cluster -> {
      SimulatedClient client = cluster.client(cluster.withoutVote(), 0);
      String session = client.session();
      cluster.network.blockDiscovery();
      cluster.world.run(15_000);
      cluster.leader().kill();
      cluster.world.await("a change", client.call(Ledger.NAME, "add", Value.of("after")));
      assertThat(client.session()).isEqualTo(session);
    });
  }

  @Test
  void theLockOfAClientIsFreedWhenItsHostIsKilled() {
    script(cluster -> {
      cluster.create("lock", "turn");
      SimulatedClient holder = cluster.client(cluster.withoutVote(), 0);
      cluster.world.await("the lock", holder.call("turn", "acquire"));
      Future<Value> next = cluster.client(cluster.follower(), LEASE_MS).call("turn", "acquire");
      cluster.world.run(1_000);
      assertThat(next.isComplete()).isFalse();
      cluster.withoutVote().kill();
      assertThat(cluster.world.await("the lock again", next).truth()).isTrue();
    });
  }

  @Test
  void aHostThatWasPausedItselfTakesNobodyForDead() {
    List<String> transcript = SimulatedCluster.run(Seeds.of(1), 1, cluster -> {
      cluster.hosts().forEach(host -> host.pause(true));
      cluster.world.run(60_000);
      cluster.hosts().forEach(host -> host.pause(false));
      cluster.world.run(5_000);
    });
    assertThat(transcript).noneMatch(line -> line.contains("has left the cluster"));
  }

  @Test
  void callsThatWaitForALeaderAreBounded() {
    SimulatedCluster.run(Seeds.of(1), 1, cluster -> {
      SimulatedHost at = cluster.follower();
      cluster.consensus.holdElections(true);
      cluster.leader().kill();
      cluster.world.until("it knows no leader", 10_000, () -> at.role().equals(new Role.Follower(null)));
      List<PromisedCall> reads = Stream.generate(() -> new PromisedCall(CallTarget.of(Ledger.NAME), "size",
          Arguments.positional(), Caller.anonymous())).limit(100_001).toList();
      at.core.execute(() -> reads.forEach(at.host().router()::call));
      assertThat(cluster.world.failureOf(reads.get(100_000).answer())).isInstanceOf(Unavailable.class)
          .hasMessageContaining("100000 calls of this node wait");
      // The host's periodic exchange of schemas may be waiting too, and counts towards the limit.
      assertThat(reads.stream().limit(99_999).filter(PromisedCall::isAnswered).count()).isZero();
    });
  }

  @Test
  void callsAtAHostThatIsLeftAloneWaitHalfAMinuteForOthersAndLoseNothing() {
    script(cluster -> {
      SimulatedHost alone = cluster.leader();
      SimulatedHost other = cluster.follower();
      SimulatedClient client = cluster.client(alone, 10 * LEASE_MS);
      cluster.world.await("a change", client.call(Ledger.NAME, "add", Value.of("kept")));
      cluster.hosts().stream().filter(host -> host != alone).forEach(SimulatedHost::kill);
      assertThat(cluster.world.failureOf(client.call(Ledger.NAME, "add", Value.of("perhaps"))))
          .isInstanceOf(Unknown.class);
      long beganMs = cluster.world.nowMs();
      Future<Void> opened = alone.ask(host -> host.sessions().open(LEASE_MS, Future::succeededFuture).kept());
      assertThat(cluster.world.failureOf(client.call(Ledger.NAME, "add", Value.of("refused"))))
          .isInstanceOf(Unavailable.class).hasMessageContaining("cannot reach most hosts");
      assertThat(cluster.world.nowMs() - beganMs).isBetween(30_000L, 31_000L);
      assertThat(cluster.world.failureOf(opened)).as("Denied would keep its client from trying another host")
          .isInstanceOf(Unavailable.class);
      cluster.start(other.machine);
      cluster.world.await("a change", client.call(Ledger.NAME, "add", Value.of("last")));
      assertThat(cluster.promises.ledger()).startsWith("kept").endsWith("last").doesNotContain("refused");
    });
  }
}
