package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Await;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast cluster} with real hosts. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 1_500) // the leader changes by commands, and not by load
@Tag("lane:clusters") @Tag("host/cluster") @Tag("cli")
class ClusterCommandIT {
  private static final long DEADLINE_S = 60;

  @TempDir
  Path directory;

  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private ClusterOfHosts cluster;

  /** What a command has printed, on both outputs. */
  private record Printed(int code, String text) {
    JsonObject json() {
      return new JsonObject(text);
    }
  }

  @BeforeEach
  void open() throws Exception {
    cluster = new ClusterOfHosts(directory);
  }

  private Printed run(TestHost at, String command, String... arguments) throws Exception {
    List<String> line = new ArrayList<>(List.of("cluster", command, "--at", cluster.placeOf(at).bridge()));
    line.addAll(List.of(arguments));
    return run(line.toArray(new String[0]));
  }

  private Printed run(String... line) throws Exception {
    Ended ended = CommandRun.run(directory, TestHost.WITH_KEY, line);
    return new Printed(ended.code(), ended.text() + "\n");
  }

  private Printed done(TestHost at, String command, String... arguments) throws Exception {
    Printed printed = run(at, command, arguments);
    assertThat(printed.code()).as("%s: %s", command, printed.text()).isZero();
    return printed;
  }

  private void journal(String command, String expected, String... arguments) throws Exception {
    List<String> line = new ArrayList<>(List.of("journal", command));
    line.addAll(List.of(arguments));
    Printed printed = run(line.toArray(new String[0]));
    assertThat(printed.code()).as("%s: %s", command, printed.text()).isZero();
    assertThat(printed.text()).contains(expected);
  }

  /** Starts a host without a cluster. */
  private void assertCountedAlone(Path data, TestHost formerly, long expected) throws Exception {
    TestHost alone = new TestHost(data.getParent(), List.of("--bridge", cluster.placeOf(formerly).bridge(),
        "--python", "off")).asProcess();
    try {
      alone.start().awaitReady();
      assertThat(await(cluster.connect(vertx, formerly).counter("hits").get(), "get")).isEqualTo(expected);
    } finally {
      alone.close();
    }
  }

  private String address(TestHost host) {
    return cluster.placeOf(host).cluster();
  }

  /** What the cluster says about a host. */
  private JsonObject described(TestHost at, TestHost host) throws Exception {
    JsonArray hosts = run(at, "status", "--json").json().getJsonArray("hosts");
    return hosts.stream().map(JsonObject.class::cast).filter(each -> address(host).equals(each.getString("address")))
        .findFirst().orElseThrow(() -> new AssertionError("no " + address(host) + " in " + hosts));
  }

  private boolean votes(TestHost at, TestHost host) throws Exception {
    return described(at, host).getBoolean("voter");
  }

  @Test
  void theObjectsMoveAndTheLastVoterCanBeAlone() throws Exception {
    cluster.add(2, "--expect", "2", "--declare", "hits=counter");
    cluster.startAll();
    TestHost before = cluster.owner();
    TestHost next = cluster.others().get(0);
    SharedObjects objects = cluster.connect(vertx, next);
    assertThat(await(objects.counter("hits").add(), "add")).isEqualTo(1);

    assertThat(done(before, "status").text()).contains(address(before)).contains(address(next)).contains("owner")
        .contains("does not survive the loss of a host that votes");
    assertThat(done(next, "move").text()).contains("is the leader");
    assertThat(described(next, next).getBoolean("owner")).isTrue();
    assertThat(await(objects.counter("hits").add(), "add")).isEqualTo(2);
    journal("export", "exported 1 objects", "--at", cluster.placeOf(before).bridge(), "running");
    assertThat(directory.resolve("running")).content().contains("[\"became\",{\"value\":2}]");

    assertThat(run(before, "remove", address(next)).text()).contains("cluster move");
    done(next, "remove", address(before));
    assertThat(votes(next, before)).isFalse();
    assertThat(run(before, "remove", address(next)).text()).contains("the last host that votes");
    assertThat(await(cluster.connect(vertx, before).counter("hits").get(), "get")).isEqualTo(2);
    done(before, "add", address(before));
    assertThat(votes(before, before)).isTrue();
    done(next, "remove", address(before));
    before.kill();
    next.stop();
    journal("check", "no problems", "--data", next.data().toString());
    assertCountedAlone(next.data(), next, 2);
  }

  @Test
  void aLostHostIsReplacedAndAMinorityKnowsThatItIsOne() throws Exception {
    cluster.add(3, "--expect", "3", "--declare", "hits=counter");
    cluster.startAll();
    TestHost owner = cluster.owner();
    TestHost lost = cluster.others().get(0);
    TestHost other = cluster.others().get(1);
    assertThat(done(other, "status").text()).contains("survives the loss of any one host");
    assertThatARemovedHostStaysRemoved(owner, lost, other);

    lost.kill();
    awaitAway(owner, lost);
    assertThat(run(other, "add", address(lost)).code()).isEqualTo(1);
    assertThat(run(owner, "remove", address(other)).text()).contains("First remove or start").contains(address(lost));
    done(other, "remove", address(lost));
    TestHost fresh = cluster.add(1).get(0).host();
    fresh.start().awaitReady();
    awaitVote(owner, fresh);
    assertThat(done(fresh, "status").text()).contains("survives the loss of any one host");
    done(other, "move", address(fresh));
    assertThat(described(other, fresh).getBoolean("owner")).isTrue();

    fresh.kill();
    owner.kill();
    awaitStatus(other, "No majority: 1 of 3 hosts that vote is there");
    Printed refused = run(other, "move");
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.text()).contains("No majority");

    other.kill(); // from here on, the others are lost for ever
    String data = other.data().toString();
    journal("inspect", "log of ", "--data", data);
    journal("check", "no problems", "--data", data);
    journal("export", "exported", "--data", data, "backup");
    Path rescued = directory.resolve("rescued/data");
    journal("import", "imported", "--data", rescued.toString(), "backup");
    assertCountedAlone(rescued, other, 1);
  }

  /** A removed host that comes back does not vote again, unless somebody says so. */
  private void assertThatARemovedHostStaysRemoved(TestHost owner, TestHost away, TestHost there) throws Exception {
    away.stop();
    done(there, "remove", address(away));
    away.start().awaitReady();
    assertThat(votes(owner, away)).isFalse();
    assertThat(await(cluster.connect(vertx, away).counter("hits").add(), "add")).isEqualTo(1);
    done(away, "add", described(owner, away).getString("id").substring(0, 6));
    assertThat(votes(owner, away)).isTrue();
    assertThat(done(away, "status").text()).contains("survives the loss of any one host");
  }

  private void awaitVote(TestHost at, TestHost host) throws Exception {
    until(host + " votes", () -> votes(at, host));
  }

  private void awaitAway(TestHost at, TestHost host) throws Exception {
    until("the cluster notices that " + host + " is away", () -> !described(at, host).getBoolean("present"));
  }

  private void awaitStatus(TestHost at, String text) throws Exception {
    until("the status says '" + text + "'", () -> run(at, "status").text().contains(text));
    assertThat(run(at, "status").code()).isEqualTo(1);
  }

  private void until(String what, Callable<Boolean> isSo) throws Exception {
    Await.until(what, Duration.ofSeconds(DEADLINE_S), isSo);
  }
}
