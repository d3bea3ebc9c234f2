package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.overview.HostErasure;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast erase} on three hosts, each in a process of its own. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 2_000)
@Tag("lane:rescues") @Tag("journal") @Tag("journal/raft")
class EraseClusterIT {
  private static final Path RELEASED = Path.of("src/test/released/49d6d624/host.jar").toAbsolutePath();
  private static final List<String> PATIENTS = List.of("--actors", PatientActor.class.getName(), "--classpath",
      Path.of("target/test-classes").toAbsolutePath().toString());

  @TempDir
  private Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final List<ErasingHost> hosts = new ArrayList<>();
  private List<String> options;

  private final class ErasingHost {
    private final String cluster = ClusterOfHosts.freeAddress();
    private final String bridge = ClusterOfHosts.freeAddress();
    private final Path data = Files.createDirectory(directory.resolve("host" + hosts.size()));
    private CommandRun process;
    private boolean isReleased;

    ErasingHost() throws Exception {
      Files.setPosixFilePermissions(Files.writeString(data.resolve("authkey"), TestHost.KEY),
          PosixFilePermissions.fromString("rw-------"));
    }

    void start() throws IOException {
      List<String> serve = new ArrayList<>(List.of("serve", "--config", "settings.json", "--data", data.toString(),
          "--bridge", bridge, "--python", "127.0.0.1:0", "--http", "off",
          "--cluster", cluster, "--cluster-secret-file", "secret", "--expect", "3",
          "--join", hosts.stream().map(each -> each.cluster).collect(Collectors.joining(","))));
      serve.addAll(options);
      List<String> command = HostJvm.command();
      if (isReleased) { // with the libraries of this version
        command.set(command.indexOf("-cp") + 1, RELEASED + File.pathSeparator + HostJvm.CLASS_PATH);
      }
      command.addAll(serve);
      process = CommandRun.program(directory, Map.of(), command);
    }

    SharedObjects connect() {
      return SharedObjects.connect(vertx, bridge, TestHost.KEY).await();
    }

    CommandRun erase() throws IOException {
      return CommandRun.fork(directory, TestHost.WITH_KEY, "erase", "--at", bridge);
    }
  }

  @AfterEach
  void stop() {
    hosts.forEach(host -> host.process.close());
    vertx.close().await();
  }

  private void prepare(List<String> ofAll) throws Exception {
    options = ofAll;
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Files.writeString(directory.resolve("settings.json"), MarkedData.SETTINGS);
    while (hosts.size() < 3) {
      hosts.add(new ErasingHost());
    }
  }

  private static void start(List<ErasingHost> some) throws Exception {
    for (ErasingHost host : some) {
      host.start();
    }
    for (ErasingHost host : some) {
      host.process.awaitBridge();
    }
  }

  private MarkedData store(SharedObjects client) {
    return new MarkedData(client).store(hosts.stream().map(host -> host.data).toList());
  }

  private static void assertErased(List<ErasingHost> some) {
    some.forEach(host -> assertThat(MarkedData.findIn(host.data)).as("%s", host.data).isEmpty());
  }

  private void assertAllSurvivesKills() throws Exception {
    for (ErasingHost host : hosts) {
      assertThat(host.process.kill().ended().err()).noneMatch(line -> line.contains("ERROR"));
    }
    start(hosts);
    MarkedData.assertTheRestIsWhole(hosts.get(1).connect());
    assertErased(hosts);
  }

  @Test
  void aHostOfTheLatestReleaseIsNamedAndGoesOn() throws Exception {
    prepare(List.of());
    ErasingHost first = hosts.get(0);
    ErasingHost released = hosts.get(2);
    released.isReleased = true;
    start(hosts);
    SharedObjects client = first.connect();
    client.host().clusterMove(Optional.of(first.cluster)).await();
    client.dict("addresses", String.class, String.class).set("ann", "GONE-address").await();
    client.dict("addresses", String.class, String.class).delete("ann").await();

    Ended incomplete = first.erase().ended();

    assertThat(incomplete.code()).as("%s", incomplete).isEqualTo(1);
    assertThat(String.join("\n", incomplete.out())).contains("(" + released.cluster + "): failed", "upgrade it",
        "on 1 of 3 hosts");
    assertErased(hosts.subList(0, 2));
    client.host().clusterMove(Optional.of(released.cluster)).await();
    assertThat(client.counter("later").add().await()).isEqualTo(1);
    assertThat(String.join("\n", first.erase().ended().out())).contains("the leader runs a version", "on 3 of 3 hosts");
  }

  @Test
  void theOthersFinishWhenTheLeaderIsKilledMeanwhile() throws Exception {
    prepare(PATIENTS);
    start(hosts);
    String address = hosts.get(0).connect().host().clusterStatus().await().hosts().stream().filter(ClusterHost::owner)
        .findAny().orElseThrow().address();
    ErasingHost leader = hosts.stream().filter(host -> host.cluster.equals(address)).findAny().orElseThrow();
    List<ErasingHost> others = hosts.stream().filter(host -> host != leader).toList();
    SharedObjects client = others.get(0).connect();
    store(client).remove();

    String id = client.host().erase().await().id();
    until("a host has come to its snapshot", () -> client.host().eraseStatus(id).await().hosts().stream()
        .anyMatch(host -> host.percent() > 0));
    leader.process.kill().ended();
    until("the end of the erasure", () -> client.host().eraseStatus(id).await().over());

    assertThat(client.host().eraseStatus(id).await().hosts()).allSatisfy(host -> assertThat(host.state())
        .as("%s", host).isEqualTo(host.address().equals(address) ? HostErasure.AWAY : HostErasure.ERASED));
    assertErased(others);
    start(List.of(leader));
    succeeded(leader.erase().ended());
    assertErased(hosts);
    MarkedData.assertTheRestIsWhole(client);
    assertAllSurvivesKills();
  }
}
