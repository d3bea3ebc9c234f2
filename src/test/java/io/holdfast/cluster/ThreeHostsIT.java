package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts.Place;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Three hosts of one cluster, each a process, that are killed, paused and stopped while clients use them. */
@ReleaseTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@StartsCluster
@Tag("lane:clusters") @Tag("journal/raft") @Tag("host/cluster")
class ThreeHostsIT {
  /** An election takes 1 to 2 s. This allows for machines that are busy with other tests. */
  private static final long LONGEST_CHANGE_MS = 15_000;
  private static final long LONG_LEASE_MS = 120_000;
  private static final long LONGEST_RETURN_S = 60;

  @TempDir
  private static Path directory;

  @Closing
  private Vertx vertx;
  @Closing
  private ClusterOfHosts cluster;

  @BeforeAll
  void begin() throws Exception {
    vertx = Vertx.vertx();
    cluster = new ClusterOfHosts(directory);
    cluster.add(3, "--expect", "3", "--declare", "appended=list");
  }

  @BeforeEach
  void startAll() throws Exception {
    cluster.startAll();
  }

  private static void print(String what, long ms) {
    System.out.println(what + ": " + ms + " ms");
  }

  private static void assertNothingWasLost(CountingClient... clients) throws InterruptedException {
    for (CountingClient client : clients) {
      System.out.println(client.stop());
      assertThat(client.mistakes()).isEmpty();
    }
  }

  private static void assertUnnoticed(CountingClient... clients) throws InterruptedException {
    assertNothingWasLost(clients);
    for (CountingClient client : clients) {
      assertThat(client.failures()).as("failures of %s", client).isEmpty();
    }
  }

  private CountingClient counting(String name, TestHost... hosts) throws Exception {
    CountingClient client = new CountingClient(await(SharedObjects.connect(vertx, cluster.address(hosts)
        .withLeaseMs(LONG_LEASE_MS)), "a connection to " + hosts[0]), name);
    client.awaitAnswer();
    return client;
  }

  /** As above, at a host that the others took for dead: it refuses clients until it is in the cluster again. */
  private CountingClient countingWhenBack(String name, TestHost host) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LONGEST_RETURN_S);
    while (true) {
      try {
        return counting(name, host);
      } catch (Unavailable notYet) {
        if (System.nanoTime() > end) {
          throw notYet;
        }
      }
    }
  }

  // ---------------------------------------------------------------- one host is gone

  @Test
  void clientsDoNotNoticeThatTheOwnerWasKilled() throws Exception {
    TestHost victim = cluster.owner();
    List<TestHost> left = cluster.hosts().stream().filter(host -> host != victim).toList();
    Optional<StockPythonClient> python = StockPythonClient.start(cluster.placeOf(left.get(0)).python(), "appended");
    try (CountingClient one = counting("killed-1", left.get(0));
        CountingClient two = counting("killed-2", left.get(1));
        CountingClient moves = counting("killed-3", victim, left.get(1))) {
      for (StockPythonClient client : python.stream().toList()) {
        client.awaitAnswer();
      }
      victim.kill();
      long start = System.nanoTime();
      one.awaitAnswer();
      two.awaitAnswer();
      long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      print("kill -9 of the owner, next answers of other hosts", ms);
      assertThat(ms).isLessThan(LONGEST_CHANGE_MS);
      moves.awaitAnswer();
      print("and of the client that it had", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
      for (StockPythonClient client : python.stream().toList()) {
        client.awaitAnswer();
      }
      assertUnnoticed(one, two, moves);
    } finally {
      python.ifPresent(StockPythonClient::close);
    }
  }

  /** Its connection stays open, so the client notices only that nothing comes any more. */
  @Test
  void aClientOfAHostThatIsPausedGoesOnAtTheNext() throws Exception {
    TestHost paused = cluster.others().get(0);
    try (CountingClient client = new CountingClient(cluster.connect(vertx, paused, cluster.owner()), "left-paused")) {
      client.awaitAnswer();
      paused.signal("STOP");
      print("pause of a host, next answer of its client", client.awaitAnswer());
      paused.signal("CONT");
      try (CountingClient next = countingWhenBack("of-the-paused", paused)) {
        assertNothingWasLost(next);
      }
      client.awaitAnswer();
      assertUnnoticed(client);
    } finally {
      paused.signal("CONT");
    }
  }

  // ---------------------------------------------------------------- stopped and started again

  @Test
  void everythingAcknowledgedIsThereAfterAllHostsWereKilled() throws Exception {
    TestHost[] hosts = cluster.hosts().toArray(TestHost[]::new);
    try (CountingClient one = counting("all-killed-1", hosts);
        CountingClient two = counting("all-killed-2", hosts[1], hosts[2], hosts[0])) {
      for (TestHost host : hosts) {
        host.signal("KILL");
      }
      for (TestHost host : hosts) {
        host.awaitExit();
      }
      long start = System.nanoTime();
      cluster.startAll();
      one.awaitAnswer();
      two.awaitAnswer();
      print("start of all hosts after kill -9", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
      assertNothingWasLost(one, two);
    }
  }

  // ---------------------------------------------------------------- who belongs to the cluster

  @Test
  void aFourthHostReachesEveryObjectWithoutAVote() throws Exception {
    Place fourth = cluster.add(1).get(0);
    try (CountingClient client = counting("before-the-fourth", cluster.owner())) {
      JsonObject ready = fourth.host().start().awaitReady();
      assertThat(ready.getJsonObject("cluster").getMap()).isEqualTo(Map.of("members", 4, "voters", 3));
      client.stop();
      SharedObjects objects = cluster.connect(vertx, fourth.host());
      assertThat(await(objects.counter("before-the-fourth").get(), "a read")).isEqualTo(client.value());
      assertThat(await(objects.counter("before-the-fourth").add(), "a call")).isEqualTo(client.value() + 1);
      await(objects.close(), "the end of the client");
      fourth.host().stop();
    } finally {
      cluster.forget(fourth);
    }
  }

  @Test
  void hostsThatDoNotBelongTogetherSayWhatIsDifferent() throws Exception {
    Path other = Files.writeString(directory.resolve("other"), "something else that is long enough");
    Map<String, List<String>> strangers = Map.of(
        "cluster secret", List.of("--cluster-secret-file", other.toString()),
        "cluster name", List.of("--cluster-name", "another"),
        "authkey", List.of("--authkey-file", other.toString()));
    for (Map.Entry<String, List<String>> each : strangers.entrySet()) {
      Place stranger = cluster.add(1, each.getValue().toArray(String[]::new)).get(0);
      try {
        assertThat(stranger.host().start().awaitExit()).as("exit code with another " + each.getKey()).isNotZero();
        assertThat(stranger.host().log()).contains(" has another " + each.getKey());
        for (TestHost host : cluster.hosts()) {
          if (host != stranger.host()) {
            host.await("the refusal of another " + each.getKey(), line -> line.contains("refused the host at ")
                && line.endsWith("it has another " + each.getKey()));
          }
        }
      } finally {
        cluster.forget(stranger);
      }
    }
  }
}
