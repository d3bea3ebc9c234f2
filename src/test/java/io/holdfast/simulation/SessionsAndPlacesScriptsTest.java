package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of sessions, waiting calls and objects in memory when hosts hand over, fall silent or die. */
class SessionsAndPlacesScriptsTest {
  private static final long LEASE_MS = 60_000;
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
    PromisedCall call = new PromisedCall(CallTarget.of(Ledger.NAME), "add", Arguments.positional(Value.of(id)),
        new Caller(session, "", number, number));
    at.entrance.execute(() -> at.host().router().call(call));
    return call.answer();
  }

  // ---------------------------------------------------------------- hand-overs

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
        PromisedCall greet = new PromisedCall(CallTarget.of("greeter"), "greet", Arguments.positional(),
            new Caller(session, "", 2, 2));
        at.entrance.execute(() -> at.host().router().call(greet));
        assertThat(cluster.world.failureOf(greet.answer())).isInstanceOf(Denied.class);
        assertThat(cluster.world.failureOf(numbered(at, session, 1, "once"))).isInstanceOf(Denied.class);
      }
    });
  }

  // ---------------------------------------------------------------- objects in memory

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
    List<String> transcript = SimulatedCluster.run(Seeds.of(1), cluster -> {
      cluster.hosts().forEach(host -> host.pause(true));
      cluster.world.run(60_000);
      cluster.hosts().forEach(host -> host.pause(false));
      cluster.world.run(5_000);
    });
    assertThat(transcript).noneMatch(line -> line.contains("has left the cluster"));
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
