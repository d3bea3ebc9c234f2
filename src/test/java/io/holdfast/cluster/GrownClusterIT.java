package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts.Place;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Replays;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts with data that were alone, and what becomes of the data in a cluster. */
@ReleaseTest
@StartsCluster
@Tag("lane:upgrades") @Tag("journal/raft") @Tag("host/cluster")
class GrownClusterIT {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/journal/970a4f76/host");
  private static final int LONG = (1 << 20) + 100; // characters of an item of the golden journal

  @TempDir
  private Path directory;

  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private ClusterOfHosts cluster;

  @BeforeEach
  void begin() throws Exception {
    cluster = new ClusterOfHosts(directory);
  }

  /** The journal is one that the first version of its format wrote. */
  @Test
  void aHostThatWasAloneIsTheFirstOfThreeAndTheLastIsAloneAgain() throws Exception {
    Place founder = cluster.add(3, "--expect", "3").get(0);
    Files.createDirectories(founder.host().data().getParent());
    Replays.copy(GOLDEN, founder.host().data());
    TestHost alone = founder.host().with("--bridge", founder.bridge(), "--python", founder.python()).start();
    alone.awaitReady();
    SharedObjects objects = cluster.connect(vertx, founder.host());
    await(objects.dict("new", String.class, String.class).put("a", "b", Optional.empty()), "an entry");
    await(objects.close(), "the end of the client");
    alone.stop();

    JsonObject ready = founder.host().start().awaitReady();
    assertThat(ready.getJsonObject("cluster").getMap()).isEqualTo(Map.of("members", 1, "voters", 1));
    try (CountingClient client = new CountingClient(cluster.connect(vertx, cluster.hosts().toArray(TestHost[]::new)),
        "grown")) {
      client.awaitAnswer();
      cluster.startAll();
      founder.host().await("the vote of the third host", line -> line.endsWith("vote now: 3"));
      client.awaitAnswer();
      founder.host().kill();
      client.awaitAnswer();
      client.stop();
      System.out.println(client);
      assertThat(client.failures()).isEmpty();
      assertThat(client.mistakes()).isEmpty();
    }
    Place last = cluster.placeOf(cluster.hosts().get(1));
    assertEverythingIsAt(last.host());

    assertThat(alone.start().awaitExit()).isNotZero();
    assertThat(alone.log()).contains("the journal belongs to a cluster with the hosts ",
        "start it with --cluster, or first take the others out with 'holdfast cluster remove'");

    reduceTo(last);
    last.host().stop();
    TestHost aloneAgain = last.host().with("--bridge", last.bridge(), "--python", last.python()).start();
    aloneAgain.awaitReady();
    assertEverythingIsAt(last.host());
    aloneAgain.stop();
  }

  private void assertEverythingIsAt(TestHost host) throws Exception {
    SharedObjects objects = cluster.connect(vertx, host);
    assertThat(await(objects.call("counter", "get"), "a counter")).isEqualTo(Value.of(44));
    assertThat(await(objects.call("long", "get", 0), "an item")).isEqualTo(Value.of("x".repeat(LONG)));
    assertThat(await(objects.call("new", "get", "a"), "an entry")).isEqualTo(Value.of("b"));
    await(objects.close(), "the end of the client");
  }

  /** Takes the votes of all other hosts away, first of those that are gone. */
  private void reduceTo(Place last) throws Exception {
    SharedObjects objects = cluster.connect(vertx, last.host());
    HostOperations operations = objects.host();
    await(operations.clusterMove(Optional.of(last.cluster())), "the hand-over");
    await(objects.call("counter", "get"), "a call, which waits for the next owner");
    List<ClusterHost> others = await(operations.clusterStatus(), "the hosts").hosts().stream()
        .filter(host -> !host.address().equals(last.cluster()))
        .sorted(Comparator.comparing(ClusterHost::present)).toList();
    assertThat(others).hasSize(2);
    for (ClusterHost other : others) {
      await(operations.clusterRemove(other.id()), "the removal of " + other);
    }
    await(objects.close(), "the end of the client");
  }

  /** Ratis would step down, and the host would read all its objects again. */
  @Test
  void theOnlyVoterKeepsItsTermThoughItsJvmIsPaused() throws Exception {
    TestHost only = cluster.add(1, "--expect", "1").get(0).host();
    cluster.startAll();
    try (CountingClient client = new CountingClient(cluster.connect(vertx, only), "paused")) {
      only.signal("STOP");
      await(vertx.timer(2_000), "the end of the pause");
      only.signal("CONT");
      for (int i = 0; i < 5; i++) {
        client.awaitAnswer();
      }
    }
    assertThat(only.log()).containsOnlyOnce("this host owns the objects");
  }

  @Test
  void dataOfAnotherClusterIsRefused() throws Exception {
    cluster.add(1, "--expect", "1");
    cluster.startAll();
    Place stranger = cluster.add(1).get(0);
    TestHost alone = stranger.host().with("--bridge", stranger.bridge(), "--python", stranger.python()).start();
    alone.awaitReady();
    alone.stop();
    try (CountingClient client = new CountingClient(cluster.connect(vertx, cluster.hosts().get(0)), "at-home")) {
      client.awaitAnswer();
      assertThat(stranger.host().start().awaitExit()).isNotZero();
      assertThat(stranger.host().log()).contains("belong to different clusters",
          "start the one that shall join with an empty data directory");
      client.awaitAnswer();
      client.stop();
      assertThat(client.failures()).isEmpty();
      assertThat(client.mistakes()).isEmpty();
    }
  }

  @Test
  void twoClustersThatMeetWhileTheyServeKeepTheirOwnObjectsAndWarnOnce() throws Exception {
    TestHost first = cluster.add(1, "--expect", "1").get(0).host();
    TestHost second = cluster.add(1, "--expect", "1").get(0).host(); // only this one knows the other's address
    second.start().awaitReady();
    second.signal("STOP");
    first.start().awaitReady();
    second.signal("CONT");
    for (TestHost host : cluster.hosts()) {
      host.await("the warning", line -> line.contains("different clusters"));
    }
    await(vertx.timer(1_500), "three more greetings");
    for (TestHost host : cluster.hosts()) {
      assertThat(await(cluster.connect(vertx, host).counter("own").add(1), "a change")).isEqualTo(1);
      assertThat(host.log()).containsOnlyOnce("different clusters");
    }
  }
}
