package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.ActorSearch;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts.Place;
import io.holdfast.host.HostOperations.Listed;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.Release;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.overview.StateReader;
import io.holdfast.types.SharedCounter;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three hosts of the latest release, with its own libraries, are replaced by those of this build while clients use
 * them. See {@code src/test/released/README.md}.
 */
@StartsCluster
@Tag("lane:upgrades") @Tag("host/cluster")
class ReleasedUpgradeIT {
  private static final Path RELEASED = Release.DIRECTORY;
  private static final Path JAR = Release.LATEST.file("host.jar");
  private static final String PROGRAMS = Release.LATEST.file("programs.jar").toString();
  private static final int PARTITIONS = 12;
  /** Braces and slashes mean nothing in a name until the cluster is divided. */
  private static final List<String> EARLY_NAMES = List.of("{ann}visits", "{ann}/cart", "{bob}", "{a/b}c", "{{x}}y",
      "{}empty", "{open", "late{tag}", "cart/7", "cart/{ann}7", "/", "a/b/c");

  private static String releasedClassPath; // null until Maven has been asked

  @TempDir
  private Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final List<CountingClient> clients = new ArrayList<>();
  private ClusterOfHosts cluster;

  @BeforeEach
  void begin() throws Exception {
    cluster = new ClusterOfHosts(directory);
  }

  @AfterEach
  void end() throws Exception {
    cluster.close();
    await(vertx.close(), "the end of Vert.x");
    for (CountingClient client : clients) {
      client.stop();
    }
  }

  /** While the second host is away, each partition needs a released host and a new one for its quorum. */
  @LongTest
  @Test
  void hostsOfTheLatestReleaseAreReplacedWithTheirPartitionsAndActorsAndNoCallFails() throws Exception {
    List<String> scripts = List.of("pending.py", "clerks.py");
    startCluster("--partitions", "3", "--config", RELEASED + "/small.json", "--classpath", PROGRAMS, "--actors",
        "Postman,Clerk", "--tasks", "Clerk$JammedPrinter");
    List<TestHost> hosts = cluster.hosts();
    assertThat(values("write", hosts.get(0))).endsWith("values are written");
    for (String script : scripts) {
      assertThat(pending(script, "write", hosts.get(0))).isEqualTo("all work is pending");
    }
    for (TestHost host : hosts) {
      clients.add(new CountingClient(cluster.connect(vertx, host, hosts.get(0), hosts.get(1), hosts.get(2)),
          "{" + host + "}calls"));
    }

    for (TestHost host : hosts) {
      awaitAnswers();
      host.stop();
      awaitAnswers();
      startUpgraded(host);
    }

    requireThatNoCallFailed();
    assertThat(values("check", hosts.get(2))).endsWith("values are there");
    for (String script : scripts) {
      assertThat(pending(script, "check", hosts.get(2))).isEqualTo("all work is done");
    }
  }

  @ReleaseTest
  @Test
  void releasedAndUpgradedHostsSearchThroughEachOther() throws Exception {
    startCluster("--classpath", PROGRAMS, "--actors", "Postman");
    TestHost released = cluster.owner();
    TestHost upgraded = cluster.others().get(0);
    upgrade(upgraded);
    for (TestHost leader : List.of(released, upgraded)) {
      makeLeader(leader);
      SharedObjects objects = cluster.connect(vertx, leader == released ? upgraded : released);
      List.of("postman/1", "postman/2").forEach(actor -> objects.call(actor, "walk").await());
      ActorSearch<DictValue> all = objects.states("postman/", DictValue.class).where("rounds", ">", 0);
      assertThat(all.toList().await()).hasSize(2);
      assertThat(objects.host().actorStates("postman/", List.of(), "", 1).await().next()).contains("0:postman/1");
      assertThat(all.orderBy("-rounds").toList().await()).map(each -> each.key()).containsExactly("2", "1");
      assertThat(objects.host().readAs(StateReader.of(1), "actor_states",
          Value.from(List.of("postman/", List.of("rounds>0")))).await().toString()).contains("postman/2");
    }
  }

  /** With its third voter away, a cluster of 0.9 goes on writing the protocol that it has found. */
  @ReleaseTest
  @Test
  void aReleasedVoterThatHasNotRaisedItsLogFollowsAnUpgradedLeaderAndLeadsAgain() throws Exception {
    Path stored = Files.createDirectory(directory.resolve("stored"));
    Release.V0_8.unpack("cluster.tar.gz", stored);
    Files.copy(stored.resolve("secret"), directory.resolve("secret"), StandardCopyOption.REPLACE_EXISTING);
    addReleasedHosts(2);
    for (int n = 0; n < 2; n++) {
      Path data = cluster.hosts().get(n).data();
      Files.createDirectories(data.getParent());
      Files.move(stored.resolve("host" + (n + 1)), data);
    }
    cluster.startAll();
    TestHost upgraded = cluster.hosts().get(0);
    TestHost released = cluster.hosts().get(1);
    SharedObjects objects = cluster.connect(vertx, released);
    long before = ((IntValue) await(objects.call("released_counter", "get"), "the stored counter")).value();
    SharedCounter hits = objects.counter("released_counter");
    assertThat(await(hits.add(1), "a call")).isEqualTo(before + 1);
    assertThat(cluster.logs()).doesNotContain("all hosts that vote read protocol");

    upgrade(upgraded);
    makeLeader(upgraded);
    assertThat(await(hits.add(1), "a call")).isEqualTo(before + 2);
    makeLeader(released);
    assertThat(await(hits.add(1), "a call")).isEqualTo(before + 3);
  }

  /** The host that goes back is needed for a quorum. */
  @ReleaseTest
  @Test
  void aHostGoesBackBeforeTheLastIsUpgraded() throws Exception {
    startCluster();
    List<TestHost> hosts = cluster.hosts();
    for (TestHost host : hosts) {
      clients.add(new CountingClient(cluster.connect(vertx, host, hosts.get(0), hosts.get(1), hosts.get(2)),
          "at-" + host));
    }
    upgrade(hosts.get(0));
    upgrade(hosts.get(1));
    makeLeader(hosts.get(1));

    hosts.get(1).stop();
    hosts.get(1).replaceClassPath(releasedClassPath());
    assertThat(hosts.get(1).start().awaitReady().getString("version")).isEqualTo(releasedVersion());
    hosts.get(2).stop();
    requireThatNoCallFailed();
  }

  @ReleaseTest
  @Test
  void theHostsAreReplacedThenTheClusterIsDividedAndNoCallFails() throws Exception {
    startCluster();
    TestHost owner = cluster.owner();
    List<TestHost> others = cluster.others();
    assertThat(values("write", owner)).endsWith("values are written");
    SharedObjects objects = cluster.connect(vertx, owner, others.get(0), others.get(1));
    for (String name : EARLY_NAMES) {
      await(objects.counter(name).add(name.hashCode()), name);
    }
    for (TestHost host : cluster.hosts()) {
      clients.add(new CountingClient(cluster.connect(vertx, host, owner, others.get(0), others.get(1)), "at-" + host));
    }

    // A released leader needs new followers for its quorum. Then a new leader needs a released follower.
    upgrade(others.get(0));
    others.get(1).stop();
    awaitAnswers();
    others.get(1).start().awaitReady();
    makeLeader(others.get(0));
    owner.stop();
    awaitAnswers();
    startUpgraded(owner);
    upgrade(others.get(1));

    awaitAnswers();
    divide(objects);
    requireThatNoCallFailed();
    assertThat(values("check", others.get(1))).endsWith("values are there");
  }

  private void requireThatNoCallFailed() throws Exception {
    awaitAnswers();
    for (CountingClient client : clients) {
      client.close();
      assertThat(client.mistakes()).isEmpty();
      assertThat(client.failures()).isEmpty();
    }
  }

  private void divide(SharedObjects objects) throws Exception {
    command(cluster.owner(), "partitions", String.valueOf(PARTITIONS));
    EvenPartitions.await(objects.host(), PARTITIONS, 3);
    List<String> tagged = IntStream.range(0, 10 * PARTITIONS).mapToObj(n -> "{new" + n + "}visits").toList();
    await(Future.all(tagged.stream().map(name -> objects.counter(name).add(name.hashCode())).toList()), "new objects");
    until("objects in each partition", () -> await(objects.host().partitions(), "the partitions").stream()
        .allMatch(partition -> partition.objects() > 0));

    // The next leader of partition 0 has only the log to know which tags were in use.
    TestHost leader = cluster.leaderOfFirstPartition(objects);
    leader.stop();
    leader.start().awaitReady();

    List<String> names = Stream.concat(EARLY_NAMES.stream(), tagged.stream()).toList();
    for (String name : names) {
      assertThat(await(objects.call(name, "get"), name)).as(name).isEqualTo(Value.of(name.hashCode()));
    }
    assertThat(await(objects.host().list("", "counter", "", 1_000), "a listing").objects())
        .extracting(Listed::name).doesNotHaveDuplicates().containsAll(names);
    SharedCounter later = objects.counter("{ann}later");
    await(later.add(1), "a new object with a former tag");
    await(objects.together(calls -> List.of(later, objects.counter("{ann}visits"), objects.counter("cart/7"))
        .forEach(counter -> calls.of(counter).add(1))), "a batch with objects that were there before");
  }

  private void addReleasedHosts(int count, String... more) throws Exception {
    PythonScript.assumeNewest();
    List<String> arguments = new ArrayList<>(List.of("--expect", "3"));
    arguments.addAll(List.of(more));
    Files.readAllLines(RELEASED.resolve("declared.txt")).forEach(line -> arguments.addAll(List.of("--declare", line)));
    cluster.add(count, arguments.toArray(String[]::new));
    String classPath = releasedClassPath();
    cluster.hosts().forEach(host -> host.replaceClassPath(classPath));
  }

  private void startCluster(String... more) throws Exception {
    addReleasedHosts(3, more);
    cluster.startAll();
    for (TestHost host : cluster.hosts()) {
      assertThat(host.awaitReady().getString("version")).isEqualTo(releasedVersion());
    }
  }

  private void upgrade(TestHost host) throws Exception {
    awaitAnswers();
    host.stop();
    startUpgraded(host);
  }

  private static void startUpgraded(TestHost host) throws Exception {
    host.replaceClassPath(HostJvm.CLASS_PATH);
    host.start().awaitReady();
  }

  private void makeLeader(TestHost host) throws Exception {
    command(host, "move", cluster.placeOf(host).cluster());
  }

  private void command(TestHost at, String name, String argument) throws Exception {
    succeeded(at.run("cluster " + name, argument));
  }

  private void awaitAnswers() throws InterruptedException {
    for (CountingClient client : clients) {
      client.awaitAnswer();
    }
  }

  private String values(String action, TestHost at) throws Exception {
    Place place = cluster.placeOf(at);
    return lastLineOf("values.py", action, place.bridge(), place.python(), keyFile());
  }

  private String pending(String script, String action, TestHost at) throws Exception {
    return lastLineOf(script, action, cluster.placeOf(at).bridge(), keyFile());
  }

  private Path keyFile() throws Exception {
    return Files.writeString(directory.resolve("authkey"), TestHost.KEY);
  }

  private static String lastLineOf(String script, Object... arguments) throws Exception {
    List<String> said = PythonScript.run(PythonScript.newest().orElseThrow(), RELEASED.resolve(script), arguments);
    return said.get(said.size() - 1);
  }

  private String releasedClassPath() throws Exception {
    if (releasedClassPath == null) {
      releasedClassPath = JAR + File.pathSeparator + askMaven(JAR);
    }
    return releasedClassPath;
  }

  private String askMaven(Path jar) throws Exception {
    try (FileSystem files = FileSystems.newFileSystem(jar)) {
      Files.copy(files.getPath("META-INF/maven/io.holdfast/holdfast/pom.xml"), directory.resolve("pom.xml"));
    }
    CommandRun.program(directory, Map.of("MAVEN_OPTS", HostJvm.SHORT_LIVED), List.of("mvn", "-q", "-B",
        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath", "-Dmdep.includeScope=runtime",
        "-Dmdep.outputFile=libraries")).output(CommandRun.BUILD_S);
    return Files.readString(directory.resolve("libraries")).strip();
  }

  private static String releasedVersion() throws Exception {
    try (JarFile jar = new JarFile(JAR.toFile())) {
      return jar.getManifest().getMainAttributes().getValue("Implementation-Version");
    }
  }
}
