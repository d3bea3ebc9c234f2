package io.holdfast.server;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.Host;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.SmallDisk;
import io.holdfast.kit.StartsCluster;
import io.holdfast.overview.Finding;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters that were told only their directories and their number. A node has the name of its directory. */
@Tag("lane:faults") @Tag("server")
class VoterTest {
  private static final List<String> THREE = List.of("a", "b", "c");
  private static final String GIVEN = "what the user has chosen";

  @Closing
  private final LocalManagers cluster = new LocalManagers();
  @Closing
  private final Vertx plain = Vertx.vertx();
  @Closing
  private final LogLines log = new LogLines("io.holdfast").withInfo().quiet();
  private final Map<String, Vertx> nodes = new HashMap<>();
  private int starts;
  @TempDir
  private Path directory;

  private Vertx join(String name) {
    return join(name, "");
  }

  private Vertx join(String name, String side) {
    nodes.put(name, cluster.join(name + starts++, side));
    return nodes.get(name);
  }

  private HostVerticle voter(String name, int voters) {
    return HostVerticle.voter(directory.resolve(name), voters);
  }

  private Future<String> start(String name, int voters) {
    return join(name).deployVerticle(voter(name, voters));
  }

  private Future<String> start(String name, int voters, JsonObject config) {
    return join(name).deployVerticle(voter(name, voters), new DeploymentOptions().setConfig(config));
  }

  private void stop(String... names) {
    await(Future.join(Stream.of(names).map(nodes::remove).map(Vertx::close).toList()));
  }

  private static long count(Vertx vertx) {
    return await(await(SharedObjects.connect(vertx)).counter("hits").add(1));
  }

  private long count(String name) {
    return count(nodes.get(name));
  }

  private Host host(String name) {
    return Host.of(nodes.get(name)).orElseThrow();
  }

  private void awaitVoters(String name, long voters) {
    until(voters + " voters", () -> host(name).clusterSize().get("voters").equals(voters));
  }

  private void awaitLogged(String part) {
    until(part, () -> log.messages().stream().anyMatch(line -> line.contains(part)));
  }

  private String stored(String name, String file) throws IOException {
    return Files.readString(directory.resolve(name).resolve(file)).strip();
  }

  private Path given(String name) throws IOException {
    return Files.writeString(directory.resolve(name), GIVEN + " as " + name);
  }

  private void assertShareSecretAndKey(List<String> names) throws IOException {
    for (String file : List.of("cluster-secret", "authkey")) {
      String first = stored(names.get(0), file);
      assertThat(log.messages()).noneMatch(line -> line.contains(first));
      for (String name : names) {
        assertThat(stored(name, file)).isEqualTo(first);
        assertThat(Files.getPosixFilePermissions(directory.resolve(name).resolve(file)))
            .isEqualTo(PosixFilePermissions.fromString("rw-------"));
      }
    }
  }

  @Test
  @StartsCluster
  void oneVoterGrowsToThreeThatStartInAnyOrderOnOtherPorts() throws IOException {
    await(start("b", 1));
    assertThat(count("b")).isEqualTo(1);
    assertThat(host("b").ports()).isEmpty();
    stop("b");

    Future<?> empty = Future.all(start("a", 3), start("c", 3));
    awaitLogged("2 of 3 are there");
    assertThat(directory.resolve("a/cluster-secret")).doesNotExist();
    String former = stored("b", "cluster-port");
    try (ServerSocket taken = new ServerSocket(Integer.parseInt(former), 1, InetAddress.getByName("127.0.0.1"))) {
      await(start("b", 3));
      assertThat(stored("b", "cluster-port")).isNotEqualTo(String.valueOf(taken.getLocalPort()));
    }
    await(empty);
    awaitVoters("a", 3);
    assertShareSecretAndKey(THREE);
    stop("b");
    assertThat(count("c")).isEqualTo(2);
  }

  @Test
  @StartsCluster
  void twoClustersThatMeetSaySoAndKeepTheirObjects() throws IOException {
    for (String name : List.of("a", "b")) { // the voters of former single hosts all have the same name
      await(plain.deployVerticle(voter(name, 1)).compose(plain::undeploy));
    }
    String http = ClusterOfHosts.freeAddress();
    await(Future.all(join("a", "left").deployVerticle(voter("a", 1).http(http)),
        join("b", "right").deployVerticle(voter("b", 1))));
    final List<String> secrets = List.of(stored("a", "cluster-secret"), stored("b", "cluster-secret"));
    assertThat(List.of(count("a"), count("a"), count("b"))).containsExactly(1L, 2L, 1L);
    assertThat(health(http)).isEqualTo(JsonObject.of("ready", true));

    cluster.merge();
    for (String name : List.of("a", "b")) {
      until("the finding", () -> await(host(name).overview()).stuck().stream().map(Finding::of).toList()
          .equals(List.of(Finding.OTHER_CLUSTER)));
      assertThat(host(name).notReady()).isEmpty();
    }
    String met = "has met another cluster, at 127.0.0.1:" + stored("b", "cluster-port");
    assertThat(health(http).getString("warning")).contains(met);
    assertThat(host("a").clusterStatus().orElseThrow().summary()).contains(met);
    awaitLogged(met);
    assertThat(List.of(count("a"), count("b"))).containsExactly(3L, 2L);
    assertThat(secrets).doesNotHaveDuplicates()
        .containsExactly(stored("a", "cluster-secret"), stored("b", "cluster-secret"));
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void formerSingleHostsWithOneGivenSecretKeepRunningSideBySide() throws IOException {
    for (String name : List.of("a", "b")) {
      await(plain.deployVerticle(voter(name, 1)).compose(plain::undeploy));
      await(join(name).deployVerticle(voter(name, 1).cluster(ClusterOfHosts.freeAddress(), List.of(), given("secret")),
          new DeploymentOptions().setConfig(JsonObject.of("authkeyFile", given("key").toString()))));
    }
    assertThat(List.of(count("a"), count("a"), count("b"))).containsExactly(1L, 2L, 1L);
  }

  private static JsonObject health(String address) throws IOException {
    try (InputStream body = URI.create("http://" + address + "/health/ready").toURL().openStream()) {
      return new JsonObject(new String(body.readAllBytes()));
    }
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void votersThatStartApartFormOneClusterAndSurviveEachLoss() throws IOException {
    final Future<?> all = Future.all(THREE.stream().map(name -> join(name, name.equals("a") ? "left" : "right")
        .deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(JsonObject.of(
            "data", directory.resolve(name).toString(), "cluster", JsonObject.of("expect", 3))))).toList());
    awaitLogged("1 of 3 is there");
    awaitLogged("2 of 3 are there");
    cluster.merge();
    await(all);
    assertShareSecretAndKey(THREE);
    long hits = 0;
    for (String name : THREE) {
      assertThat(host(name).ports()).isEmpty();
      final String port = stored(name, "cluster-port");
      stop(name);
      assertThat(count(name.equals("a") ? "b" : "a")).isEqualTo(++hits);
      await(start(name, 3));
      assertThat(stored(name, "cluster-port")).isEqualTo(port);
    }

    stop("a", "b", "c");
    Files.writeString(directory.resolve("a/cluster-port"), "garbage");
    Files.delete(directory.resolve("b/cluster-port"));
    await(Future.all(start("new", 3), start("a", 3), start("b", 3)));
    assertThat(count("new")).isEqualTo(++hits);
    assertShareSecretAndKey(List.of("a", "new"));

    stop("a", "b");
    Files.delete(directory.resolve("a/authkey"));
    Files.delete(directory.resolve("b/cluster-secret"));
    await(Future.all(start("a", 3), start("b", 3)));
    assertShareSecretAndKey(List.of("new", "a", "b"));

    await(start("memory", 3, JsonObject.of("inMemory", true)));
    assertThat(count("memory")).isEqualTo(++hits);
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void twoVotersThatEachExpectOneFormOneCluster() throws IOException {
    join("a");
    join("b");
    await(Future.all(nodes.keySet().stream().map(name -> nodes.get(name).deployVerticle(voter(name, 1))).toList()));
    assertThat(List.of(count("a"), count("b"))).containsExactly(1L, 2L);
    assertShareSecretAndKey(List.of("a", "b"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @ReleaseTest
  @StartsCluster
  void warningOfAnotherClusterLastsWhileThatRuns(boolean haveOneSecret) throws IOException {
    DeploymentOptions options = new DeploymentOptions().setConfig(JsonObject.of("cluster",
        JsonObject.of("secretFile", haveOneSecret ? given("secret").toString() : null)));
    await(Future.all(Stream.of("a", "b").map(name -> join(name, name).deployVerticle(voter(name, 1), options))
        .toList()));
    cluster.merge();
    until("both say it", () -> host("a").otherCluster().isPresent() && host("b").otherCluster().isPresent());
    assertThat(List.of(count("a"), count("b"))).containsExactly(1L, 1L);
    stop("b");
    until("the end of the warning", () -> host("a").otherCluster().isEmpty());
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void secretWithoutLogGivesWayToTheClusterThatHasBegun() throws IOException {
    JsonObject withKey = JsonObject.of("authkeyFile", given("key").toString());
    final Future<?> early = start("a", 2, withKey);
    failureOf(start("b", 2)); // it lacks the key, so the first stays alone with what it has drawn
    await(join("c", "apart").deployVerticle(voter("c", 1), new DeploymentOptions().setConfig(withKey)));
    assertThat(count("c")).isEqualTo(1);
    assertThat(stored("a", "cluster-secret")).isNotEqualTo(stored("c", "cluster-secret"));

    cluster.merge();
    assertThat(failureOf(early)).hasMessageContaining("start it again");
    await(nodes.get("a").deployVerticle(voter("a", 2), new DeploymentOptions().setConfig(withKey)));
    assertThat(count("a")).isEqualTo(2);
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void voterThatHasHeardOfALogNeverBeginsAnother() {
    Standing slowToStart = new Standing("", true, "x", true, "1".repeat(64), GIVEN.getBytes());
    await(new SecretExchange(join("a").getOrCreateContext(), "holdfast")
        .open(asker -> Future.succeededFuture(slowToStart)));
    Future<?> joining = start("b", 1);
    awaitLogged("waiting for a voter that has the log");
    await(plain.timer(3_000), "the time in which it would have begun a log");
    assertThat(joining.isComplete()).isFalse();
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void secretThatCannotBeStoredIsNotUsed() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("a"), 1)) {
      Future<?> first = start("a", 2);
      until("it asks the others", () -> cluster.hasConsumer("holdfast.secret.holdfast"));
      assertThatThrownBy(() -> Files.write(disk.path().resolve("filler"), new byte[2 << 20]))
          .isInstanceOf(IOException.class);
      start("b", 2);
      assertThat(failureOf(first)).hasMessageContaining("cannot be stored there").hasMessageContaining("make room");
      assertThat(directory.resolve("a/cluster-secret")).doesNotExist();
      assertThat(directory.resolve("b/cluster-secret")).doesNotExist();
    }
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void singleHostGrowsWithItsObjectsAndItsKey() throws IOException {
    String single = await(plain.deployVerticle(voter("c", 1)));
    assertThat(count(plain)).isEqualTo(1);
    await(plain.undeploy(single));
    final String key = stored("c", "authkey");
    await(Future.all(THREE.stream().map(name -> start(name, 3)).toList()));
    assertThat(count("a")).isEqualTo(2);
    assertThat(stored("a", "authkey")).isEqualTo(key);
    assertShareSecretAndKey(THREE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--hosts 3", "--hosts 4 --partitions 2"})
  @ReleaseTest
  @StartsCluster
  void importedDirectoriesAgreeOnANewSecretAndKeepTheKeyThatIsCopiedThere(String shape) throws IOException {
    await(start("old", 1));
    assertThat(count("old")).isEqualTo(1);
    stop("old");
    for (String command : List.of("export --data old file", "import --data . " + shape + " file")) {
      assertThat(CommandRun.run(directory, Map.of(), ("journal " + command).split(" ")).code()).isZero();
    }
    List<String> hosts = Stream.of("host-1", "host-2", "host-3", "host-4")
        .filter(name -> Files.exists(directory.resolve(name))).toList();
    for (String name : hosts) {
      Files.copy(directory.resolve("old/authkey"), directory.resolve(name).resolve("authkey"));
    }

    await(Future.all(hosts.stream().map(name -> start(name, hosts.size())).toList()));
    assertThat(count("host-3")).isEqualTo(2);
    assertShareSecretAndKey(hosts);
    assertThat(stored("host-1", "authkey")).isEqualTo(stored("old", "authkey"));
    assertThat(stored("host-1", "cluster-secret")).isNotEqualTo(stored("old", "cluster-secret"));
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void votersWithAddressesNeedNoClusteredVertxAndCanGiveThemUp() throws IOException {
    Path secret = given("secret");
    List<String> addresses = new ArrayList<>();
    for (String name : THREE) {
      addresses.add(ClusterOfHosts.freeAddress());
      nodes.put(name, Vertx.vertx());
    }
    try {
      await(Future.all(THREE.stream().map(name -> nodes.get(name)
          .deployVerticle(voter(name, 3).cluster(addresses.get(THREE.indexOf(name)), addresses, secret))).toList()));
      assertThat(count("a")).isEqualTo(1);
      assertThat(host("a").ports()).isEmpty();
    } finally {
      stop("a", "b", "c");
    }
    await(Future.all(THREE.stream().map(name -> start(name, 3)).toList()));
    assertThat(count("b")).isEqualTo(2);
  }

  @Test
  @StartsCluster
  void givenSecretAndKeyAreNeverPassedOn() throws IOException {
    JsonObject withKey = JsonObject.of("authkeyFile", given("key").toString());
    Future<?> keyed = start("a", 2, withKey);
    assertThat(failureOf(start("b", 2))).hasMessageContaining("give this host the same, as HOLDFAST_AUTHKEY or as "
        + "authkeyFile in the config of the deployment").hasMessageNotContaining(GIVEN);
    assertThat(directory.resolve("b")).isDirectoryNotContaining("glob:**/{authkey,cluster-secret}");
    stop("a", "b");
    assertThat(keyed.failed()).isTrue();

    start("c", 2, JsonObject.of("cluster", JsonObject.of("secretFile", given("secret").toString())));
    until("the host has begun", () -> Host.of(nodes.get("c")).isPresent());
    Future<?> waiting = start("d", 1);
    awaitLogged("give this host the same, as cluster.secretFile");
    stop("d");
    assertThat(waiting.failed()).isTrue();
    assertThat(directory.resolve("c/cluster-secret")).doesNotExist();
    assertThat(directory.resolve("d/cluster-secret")).doesNotExist();
  }

  @Test
  void programMayUndeployAllVerticlesInAnyOrder() {
    String host = await(plain.deployVerticle(voter("a", 1).bridge("127.0.0.1:0").python("127.0.0.1:0")));
    List.copyOf(plain.deploymentIDs()).stream().filter(id -> !id.equals(host))
        .forEach(id -> await(plain.undeploy(id)));
    await(plain.undeploy(host));
    assertThat(log.messages()).noneMatch(line -> line.contains("the stop was not clean"));
  }

  @Test
  void keyInTheDirectoryIsNeverReplaced() throws IOException {
    for (String name : List.of("a", "b")) {
      Files.writeString(Files.createDirectory(directory.resolve(name)).resolve("authkey"), GIVEN + name);
    }
    start("a", 2);
    assertThat(failureOf(start("b", 2))).hasMessageContaining("another key for clients").hasMessageNotContaining(GIVEN);
    assertThat(stored("b", "authkey")).isEqualTo(GIVEN + "b");
  }

  @Test
  void mistakesFailAtOnceInTheWordsOfTheUser() throws IOException {
    assertThatThrownBy(() -> voter("a", 0)).hasMessageContaining("use 1, or 3");
    assertThat(failureOf(plain.deployVerticle(voter("a", 3)))).hasMessageStartingWith("HostVerticle.voter: 3 voters")
        .hasMessageContaining("call cluster(address, join, secretFile)");
    assertThat(failureOf(plain.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(
        JsonObject.of("cluster", JsonObject.of("expect", 3)))))).hasMessageStartingWith("config: cluster.expect: 3")
        .hasMessageContaining("give cluster.address, cluster.join and cluster.secretFile");

    assertThat(failureOf(cluster.join("anywhere", "apart", "0.0.0.0").deployVerticle(voter("a", 1))))
        .hasMessageContaining("it stands for every address").hasMessageContaining("as cluster.address");

    Vertx node = join("a");
    assertThat(failureOf(node.deployVerticle(voter("a", 10)))).hasMessageContaining("HostVerticle.voter: invalid");
    assertThat(failureOf(node.deployVerticle(voter("a", 3).bridge("7870"))))
        .hasMessageStartingWith("HostVerticle.bridge: invalid value '7870'");
    Path secret = Files.writeString(Files.createDirectory(directory.resolve("a")).resolve("cluster-secret"), GIVEN);
    assertThat(failureOf(node.deployVerticle(voter("a", 3)))).hasMessageContaining("damaged; delete the file")
        .hasMessageNotContaining(GIVEN);

    Files.delete(secret);
    node.deployVerticle(voter("a", 3));
    until("it asks the others", () -> cluster.hasConsumer("holdfast.secret.holdfast"));
    assertThat(failureOf(join("b").deployVerticle(voter("a", 3)))).hasMessageContaining("process");
  }
}
