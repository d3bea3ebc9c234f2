package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Session;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.simulation.SimulatedNetwork.Wire;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A client that gets no answer gives its attempt up and makes another. The hosts may still run the earlier attempts, in
 * any order. Whatever that is, the session lives while the client is connected, and ends when it has gone.
 */
@LongTest
class ResumeScriptsTest {
  private static final long LEASE_MS = 15_000;
  private static final int ATTEMPTS = 4;
  private static final int ROUNDS = 6;

  /** @param pauseUs the longest between two attempts */
  private static void attemptAgainAndAgain(SimulatedCluster cluster, SimulatedClient client, int pauseUs) {
    World world = cluster.world;
    List<SimulatedHost> hosts = List.of(world.any(cluster.hosts()), world.any(cluster.hosts()));
    for (int i = 0; i < ATTEMPTS; i++) {
      client.connect(world.any(hosts));
      long nextUs = world.nowUs() + world.random.nextInt(pauseUs);
      world.afterUs(nextUs - world.nowUs(), () -> { });
      world.until("the next attempt", LEASE_MS, () -> world.nowUs() >= nextUs);
    }
  }

  private static void requireLivesAsLongAsItsClient(SimulatedCluster cluster, SimulatedClient client, String session) {
    cluster.world.run(2 * LEASE_MS);
    cluster.world.require(!cluster.promises.hasEnded(session), () -> "the session of a connected client has ended");
    assertThat(client.session()).isEqualTo(session);
    client.vanish();
    cluster.world.until("the end of the session", 2 * LEASE_MS, () -> cluster.promises.hasEnded(session));
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 1_000, 3_000, 10_000})
  void attemptsOverlap(int pauseUs) {
    script(cluster -> {
      SimulatedClient client = cluster.client(cluster.anyReadyHost(), LEASE_MS);
      String session = client.session();
      for (int round = 0; round < ROUNDS; round++) {
        cluster.world.run(LEASE_MS + 5_000); // so that a round cannot mend what the one before has done
        attemptAgainAndAgain(cluster, client, pauseUs);
      }
      requireLivesAsLongAsItsClient(cluster, client, session);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 1_000_000})
  void attemptsWaitForALeaderAndThenRunAtOnce(int pauseUs) {
    script(cluster -> {
      SimulatedClient client = cluster.client(cluster.anyReadyHost(), LEASE_MS);
      String session = client.session();
      for (int round = 0; round < ROUNDS; round++) {
        cluster.world.run(LEASE_MS + 5_000);
        cluster.stop(0);
        cluster.world.run(1_000);
        attemptAgainAndAgain(cluster, client, pauseUs);
        cluster.consensus.holdElections(false);
      }
      requireLivesAsLongAsItsClient(cluster, client, session);
    });
  }

  @Test
  void tooManyAttemptsAtOnceAreRefusedAndTheSessionGoesOn() {
    SimulatedCluster.run(Seeds.of(1), 1, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      SimulatedClient client = cluster.client(at, LEASE_MS);
      Session known = at.host().sessions().find(client.session());
      List<Future<Session>> attempts = cluster.world.await("the attempts", at.ask(host -> Future.succeededFuture(
          Stream.generate(() -> host.sessions().resume(known.id(), known.secret(), Future::succeededFuture))
              .limit(3_000).toList())));
      cluster.world.failureOf(Future.join(attempts));
      // The client that they displace connects again meanwhile, so others fail because it displaces them.
      assertThat(attempts).filteredOn(Future::failed).extracting(Future::cause).hasOnlyElementsOfType(Unavailable.class)
          .anyMatch(refusal -> refusal.getMessage().contains("1000 times at once"));
      client.connect(at); // the last attempt may have won, and it has no connection that could end
      requireLivesAsLongAsItsClient(cluster, client, known.id());
    });
  }

  @Test
  void theNewsOfAnOldConnectionsEndIsLostAndSentAgain() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      SimulatedClient client = cluster.client(at, LEASE_MS);
      Connections sessions = at.host().sessions();
      Session known = sessions.find(client.session());
      cluster.network.set(at.machine, cluster.leader().machine, Wire.DROPS);
      at.entrance.execute(() -> sessions.detach(known, known.attachment()));
      cluster.world.run(100);
      cluster.network.heal();
      client.connect(at);
      requireLivesAsLongAsItsClient(cluster, client, known.id());
    });
  }

  @Test
  void aSessionEndsWhoseClientLeavesBeforeTheLeaderHasHeardOfIt() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      Connections sessions = at.host().sessions();
      Session.Attachment connection = Future::succeededFuture;
      cluster.network.set(at.machine, cluster.leader().machine, Wire.DROPS);
      Session session = cluster.world.await("a session", at.ask(host ->
          Future.succeededFuture(sessions.open(LEASE_MS, connection))));
      cluster.world.run(100);
      cluster.network.heal();
      at.entrance.execute(() -> sessions.detach(session, connection));
      cluster.world.until("its end", 2 * LEASE_MS, () -> cluster.promises.hasEnded(session.id()));
    });
  }

  /** Resumes follow each other closely, so that one is under way when the host names its sessions again. */
  @Test
  void aRepeatedIntroductionDisplacesNoConnectionOfItsOwnHost() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      Session known = cluster.world.await("a session", at.ask(host -> {
        Session session = host.sessions().open(LEASE_MS, Future::succeededFuture);
        return session.kept().map(session);
      }));
      cluster.electOneThatMisses(at);
      for (long endMs = cluster.world.nowMs() + 4_000; cluster.world.nowMs() < endMs;) {
        Promise<Void> displaced = Promise.promise();
        cluster.world.await("a resume", at.ask(host -> host.sessions().resume(known.id(), known.secret(), () -> {
          displaced.tryComplete();
          return Future.succeededFuture();
        })));
        cluster.world.run(2);
        assertThat(displaced.future().isComplete()).as("the latest connection is displaced").isFalse();
      }
    });
  }

  @Test
  void aNewLeaderMissesThatTheClientIsConnected() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      SimulatedClient client = cluster.client(at, LEASE_MS);
      cluster.electOneThatMisses(at);
      requireLivesAsLongAsItsClient(cluster, client, client.session());
    });
  }

  /** So many sessions fill a message of their own, and the answer that follows them arrives. */
  @Test
  void aNewLeaderMissesOnlyTheSessionsOfAHostWithManyClients() {
    SimulatedCluster.run(Seeds.of(1), 1, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      SimulatedClient client = cluster.client(at, LEASE_MS);
      cluster.world.await("more sessions", at.ask(host -> Future.all(Stream.generate(() ->
          host.sessions().open(LEASE_MS, Future::succeededFuture).kept()).limit(4_000).toList())));
      cluster.network.loseOneLongerThan(200_000);
      cluster.consensus.elect(cluster.follower().log, true);
      cluster.world.until("the loss", 1_000, cluster.network::hasLostIt);
      requireLivesAsLongAsItsClient(cluster, client, client.session());
    });
  }

  @Test
  void theHostOfTheClientMissesThatAnAttemptElsewhereHasRun() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      SimulatedClient client = cluster.client(at, LEASE_MS);
      String session = client.session();
      SimulatedHost leader = cluster.leader();
      Connections sessions = leader.host().sessions();
      byte[] secret = sessions.find(session).secret();
      Session.Attachment givenUp = Future::succeededFuture;
      cluster.network.set(leader.machine, at.machine, Wire.DROPS);
      Session known = cluster.world.await("the late attempt",
          leader.ask(host -> sessions.resume(session, secret, givenUp)));
      leader.entrance.execute(() -> sessions.detach(known, givenUp));
      cluster.world.run(200);
      cluster.network.heal();
      requireLivesAsLongAsItsClient(cluster, client, session);
    });
  }

  /** Otherwise the client would take its locks for held, until it makes a call. */
  @Test
  void thatHostIsToldAlsoIfTheSessionHasEndedMeanwhile() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      String session = cluster.client(at, 100).session();
      SimulatedHost leader = cluster.leader();
      Connections sessions = leader.host().sessions();
      byte[] secret = sessions.find(session).secret();
      Session.Attachment givenUp = Future::succeededFuture;
      cluster.network.set(leader.machine, at.machine, Wire.DROPS);
      Session known = cluster.world.await("the late attempt",
          leader.ask(host -> sessions.resume(session, secret, givenUp)));
      leader.entrance.execute(() -> sessions.detach(known, givenUp));
      cluster.world.until("its end", 2_000, () -> cluster.promises.hasEnded(session));
      cluster.network.heal();
      cluster.world.until("its host knows", LEASE_MS, () -> at.host().sessions().find(session) == null);
    });
  }
}
