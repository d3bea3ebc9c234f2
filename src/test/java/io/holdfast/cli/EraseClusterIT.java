package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.cluster.ClusterOfHosts.Place;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.overview.HostErasure;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast erase} on three hosts, each in a process of its own. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 2_000)
@Tag("lane:rescues") @Tag("journal") @Tag("journal/raft")
class EraseClusterIT {
  private static final List<String> PATIENTS = List.of("--actors", PatientActor.class.getName(), "--classpath",
      Path.of("target/test-classes").toAbsolutePath().toString());

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final List<TestHost> hosts = new ArrayList<>();

  private void prepare(List<String> options) throws Exception {
    Path settings = Files.writeString(directory.resolve("settings.json"), MarkedData.SETTINGS);
    for (Place place : new ClusterOfHosts(directory).add(3, "--config", settings.toString(), "--expect", "3")) {
      hosts.add(place.host().plus(options.toArray(String[]::new)).withKeyInFile());
    }
  }

  private MarkedData store(SharedObjects client) {
    return new MarkedData(client).store(hosts.stream().map(TestHost::data).toList());
  }

  private static void assertErased(List<TestHost> some) {
    some.forEach(host -> assertThat(MarkedData.findIn(host.data())).as("%s", host.data()).isEmpty());
  }

  private void assertAllSurvivesKills() throws Exception {
    for (TestHost host : hosts) {
      assertThat(host.kill()).noneMatch(line -> line.contains("ERROR"));
    }
    TestHost.startAll(hosts);
    MarkedData.assertTheRestIsWhole(hosts.get(1).connect(vertx));
    assertErased(hosts);
  }

  @Test
  void theOthersFinishWhenTheLeaderIsKilledMeanwhile() throws Exception {
    prepare(PATIENTS);
    TestHost.startAll(hosts);
    String address = hosts.get(0).connect(vertx).host().clusterStatus().await().hosts().stream()
        .filter(ClusterHost::owner).findAny().orElseThrow().address();
    TestHost leader = hosts.stream().filter(host -> host.address("cluster").equals(address)).findAny().orElseThrow();
    List<TestHost> others = hosts.stream().filter(host -> host != leader).toList();
    SharedObjects client = others.get(0).connect(vertx);
    store(client).remove();

    String id = client.host().erase().await().id();
    until("a host has come to its snapshot", () -> client.host().eraseStatus(id).await().hosts().stream()
        .anyMatch(host -> host.percent() > 0));
    leader.kill();
    until("the end of the erasure", () -> client.host().eraseStatus(id).await().over());

    assertThat(client.host().eraseStatus(id).await().hosts()).allSatisfy(host -> assertThat(host.state())
        .as("%s", host).isEqualTo(host.address().equals(address) ? HostErasure.AWAY : HostErasure.ERASED));
    assertErased(others);
    TestHost.startAll(List.of(leader));
    succeeded(leader.run("erase"));
    assertErased(hosts);
    MarkedData.assertTheRestIsWhole(client);
    assertAllSurvivesKills();
  }
}
