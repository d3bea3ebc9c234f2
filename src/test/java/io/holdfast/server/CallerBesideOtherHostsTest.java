package io.holdfast.server;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.cluster.Role;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.types.SharedCounter;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which cluster a node without a secret joins, beside voters without settings. */
@StartsCluster
@Tag("lane:guides") @Tag("host/network") @Tag("server")
class CallerBesideOtherHostsTest {
  @Closing
  private final LocalManagers cluster = new LocalManagers();
  @Closing
  private final LogLines log = new LogLines("io.holdfast").quiet();
  @TempDir
  private Path directory;

  private Future<String> vote(Vertx vertx, String name, int voters) {
    return vertx.deployVerticle(HostVerticle.voter(directory.resolve(name), voters));
  }

  private static SharedCounter counter(Vertx vertx) {
    return await(SharedObjects.connect(vertx), "a client").counter("hits");
  }

  private Vertx voterWithHits(String name, String side, long hits) {
    Vertx vertx = cluster.join(name, side);
    await(vote(vertx, name, 1));
    await(counter(vertx).set(hits));
    return vertx;
  }

  @Test
  @ReleaseTest
  void aProgramAwaitsItsClientBeforeItDeploysTheVoterThatCompletesTheQuorum() {
    Vertx a = cluster.join("a");
    Vertx b = cluster.join("b");
    Future<String> ofB = vote(b, "b", 2);
    await(Future.all(vote(a, "a", 2), ofB));
    await(counter(a).set(7));
    await(b.undeploy(ofB.result()));
    until("the leader to step down", () -> Host.of(a).orElseThrow().role().orElseThrow() instanceof Role.Follower);

    Future<Long> early = counter(b).add(1);
    assertThat(log.messages()).anyMatch(line -> line.contains("It has found voters, and waits for their leader"));
    await(vote(b, "b", 2));
    assertThat(await(early)).isEqualTo(8);
  }

  @Test
  @ReleaseTest
  void aCallerBecomesAVoterAndItsVerticlesCallWhileVertxCloses() {
    Vertx a = voterWithHits("a", "", 0);
    Vertx b = cluster.join("b");
    SharedCounter early = counter(b);
    await(early.add(1));
    await(b.deployVerticle(new VerticleBase() {
      @Override
      public Future<?> stop() {
        return early.add(1);
      }
    }));
    await(vote(b, "b", 1));
    assertThat(Host.of(b).orElseThrow().isDurable()).isTrue();
    assertThat(await(early.add(1))).isEqualTo(2);

    await(vote(cluster.join("c"), "c", 1));
    await(b.close());
    assertThat(await(counter(a).get())).isEqualTo(3);
  }

  @Test
  @ReleaseTest
  void aHostWithoutAJournalJoinsTheVotersAfterItsNodeHasConnected() {
    voterWithHits("a", "", 7);
    Vertx b = cluster.join("b");
    await(counter(b).get());
    await(Host.start(b, new HostOptions()));
    assertThat(await(counter(b).get())).isEqualTo(7);
  }

  @Test
  @ReleaseTest
  void aHostThatHasChosenMemoryKeepsItsOwnClusterAndItsCallers() {
    Vertx a = voterWithHits("a", "", 7);
    Vertx b = cluster.join("b");
    await(Host.start(b, new HostOptions().setJournal(new MemoryJournal())));
    await(counter(b).set(100));

    assertThat(await(counter(cluster.join("c")).get())).isEqualTo(100);
    assertThat(await(counter(a).get())).isEqualTo(7);
  }

  @Test
  @ReleaseTest
  void aCallerOfHostsInMemoryStaysWithThemWhenTheirLeaderStops() {
    voterWithHits("a", "", 7);
    Host leader = await(Host.start(cluster.join("b"), new HostOptions().setJournal(new MemoryJournal())));
    Vertx caller = cluster.join("caller");
    assertThat(await(counter(caller).get())).isZero();

    await(leader.stop());
    Vertx next = cluster.join("c");
    await(Host.start(next, new HostOptions().setJournal(new MemoryJournal())));
    await(counter(next).set(100));
    assertThat(await(counter(caller).get())).isEqualTo(100);
  }

  @Test
  void aCallerKeepsNoObjectInItsMemoryWhileNewVotersWaitForEachOther() {
    Vertx a = cluster.join("a");
    Future<String> first = vote(a, "a", 2);
    until("it asks the others", () -> cluster.hasConsumer("holdfast.secret.holdfast"));
    Vertx caller = cluster.join("caller");
    Future<Long> added = counter(caller).add(5);

    await(Future.all(first, vote(cluster.join("b"), "b", 2)));
    assertThat(await(added)).isEqualTo(5);
    await(caller.close());
    assertThat(await(counter(a).get())).isEqualTo(5);
  }

  @Test
  @ReleaseTest
  void aCallerStaysWithItsClusterWhenAnotherAppearsAndItsOwnIsAway() {
    Vertx a = voterWithHits("a", "left", 7);
    voterWithHits("b", "right", 100);
    SharedCounter hits = counter(cluster.join("c", "left"));
    assertThat(await(hits.get())).isEqualTo(7);
    await(a.close());

    Future<Long> added = hits.add(1);
    cluster.merge();
    until("the warning", () -> log.messages().stream().anyMatch(line -> line.contains("ignores the cluster")));
    await(vote(cluster.join("a-again"), "a", 1));
    assertThat(await(added)).isEqualTo(8);
  }
}
