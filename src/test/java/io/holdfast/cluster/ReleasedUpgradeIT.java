package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.ActorSearch;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts.Place;
import io.holdfast.host.HostOperations.Listed;
import io.holdfast.journal.format.Protocol;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.model.Arguments;
import io.holdfast.overview.StateReader;
import io.holdfast.types.SharedCounter;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three hosts of a released version, with its own libraries, are replaced by those of this build while clients use
 * them. See {@code src/test/released/README.md}.
 */
@StartsCluster
@Tag("lane:upgrades") @Tag("host/cluster")
class ReleasedUpgradeIT {
  private static final String FORMER_PROTOCOL = "io.holdfast.journal.Protocol"; // its name in 0.2
  private static final Path RELEASED = Path.of("src/test/released").toAbsolutePath();
  private static final Map<Path, String> LIBRARIES = new HashMap<>(); // class paths, by the jar of their release
  private static final int PARTITIONS = 12;
  private static final int PROTOCOL_OF_PAUSES = 6;
  /** Braces and slashes meant nothing in a name. */
  private static final List<String> FORMER_NAMES = List.of("{ann}visits", "{ann}/cart", "{bob}", "{a/b}c", "{{x}}y",
      "{}empty", "{open", "late{tag}", "cart/7", "cart/{ann}7", "/", "a/b/c");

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
    replaceWithClerks("bf7beee3");
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = {"49d6d624", "124251ae", "7164afd0", "bf0023e3", "cdba6df2"})
  void hostsOfAnEarlierReleaseWithEntriesAndTasksAreReplacedAndNoCallFails(String version) throws Exception {
    replaceWithClerks(version);
  }

  private void replaceWithClerks(String version) throws Exception {
    replaceWithActors(version, List.of("pending.py", "clerks.py"), "--actors", "Postman,Clerk", "--tasks",
        "Clerk$JammedPrinter");
  }

  @ReleaseTest
  @Test
  void hostsOfTheFirstReleaseWithActorsAreReplacedAndNoCallFails() throws Exception {
    replaceWithActors("2fe021ff", List.of("pending.py"), "--actors", "Postman");
  }

  private void replaceWithActors(String version, List<String> scripts, String... actors) throws Exception {
    Path jar = RELEASED.resolve(version).resolve("host.jar");
    startCluster(jar, Stream.concat(Stream.of("--partitions", "3", "--config", RELEASED + "/small.json", "--classpath",
        jar.resolveSibling("programs.jar").toString()), Stream.of(actors)).toArray(String[]::new));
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
      if (host == hosts.get(1) && latestProtocolOf(jar) < PROTOCOL_OF_PAUSES) {
        assertThat(hosts.get(0).run("pause all").toString()).contains("could ignore a pause");
      }
      host.stop();
      awaitAnswers();
      startUpgraded(host);
    }

    awaitOwnProtocol(jar);
    requireThatNoCallFailed();
    assertThat(values("check", hosts.get(2))).endsWith("values are there");
    for (String script : scripts) {
      assertThat(pending(script, "check", hosts.get(2))).isEqualTo("all work is done");
    }
  }

  @ReleaseTest
  @Test
  void aCallWithAnIdempotencyKeyIsRefusedUntilAllHostsAreUpgraded() throws Exception {
    Path jar = RELEASED.resolve("49d6d624").resolve("host.jar");
    startCluster(jar, "--classpath", jar.resolveSibling("programs.jar").toString(), "--actors", "Postman");
    TestHost leader = cluster.owner();
    List<TestHost> others = cluster.others();
    upgrade(others.get(0));
    SharedObjects objects = cluster.connect(vertx, others.get(0));
    Supplier<Future<Value>> walk = () -> objects.idempotentCall("a", "postman/1", "walk", Arguments.none(), null);
    assertThatThrownBy(walk.get()::await).hasMessageContaining("does not know idempotency keys");
    makeLeader(others.get(0));
    assertThatThrownBy(walk.get()::await).hasMessageContaining("idempotency keys need a later version");
    upgrade(others.get(1));
    upgrade(leader);
    awaitOwnProtocol(jar);
    await(walk.get(), "the call");
  }

  @ReleaseTest
  @Test
  void aReleasedHostOrLeaderRefusesToSortAndToCount() throws Exception {
    Path jar = RELEASED.resolve("124251ae").resolve("host.jar");
    startCluster(jar, "--classpath", jar.resolveSibling("programs.jar").toString(), "--actors", "Postman");
    TestHost leader = cluster.owner();
    TestHost upgraded = cluster.others().get(0);
    upgrade(upgraded);
    for (TestHost host : List.of(leader, upgraded)) {
      ActorSearch<?> all = cluster.connect(vertx, host).states("postman/", DictValue.class);
      for (Future<?> refused : List.of(all.page(1), all.count(), all.orderBy().toList())) {
        assertThatThrownBy(refused::await)
            .hasMessageContaining((host == leader ? "this host" : "a leader") + " is too old to sort or count");
      }
    }
    makeLeader(upgraded);
    assertThat(cluster.connect(vertx, upgraded).states("postman/", DictValue.class).count().await()).isZero();
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = {"124251ae", "7164afd0", "bf0023e3", "cdba6df2", "bf7beee3"})
  void releasedAndUpgradedHostsSearchThroughEachOther(String version) throws Exception {
    Path jar = RELEASED.resolve(version).resolve("host.jar");
    startCluster(jar, "--classpath", jar.resolveSibling("programs.jar").toString(), "--actors", "Postman");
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
      if (!version.equals("124251ae")) {
        assertThat(all.orderBy("-rounds").toList().await()).map(each -> each.key()).containsExactly("2", "1");
        assertThat(objects.host().readAs(StateReader.of(1), "actor_states",
            Value.from(List.of("postman/", List.of("rounds>0")))).await().toString()).contains("postman/2");
      }
    }
  }

  @ReleaseTest
  @Test
  void aReleasedLeaderKeepsTheDeadLettersOfAQueueThatAnUpgradedOneHasCreated() throws Exception {
    startCluster(RELEASED.resolve("7164afd0").resolve("host.jar"));
    TestHost released = cluster.owner();
    TestHost upgraded = cluster.others().get(0);
    upgrade(upgraded);
    makeLeader(upgraded);
    SharedObjects objects = cluster.connect(vertx, released);
    assertThatThrownBy(objects.host().create("queue", Optional.of("jobs"), DictValue.of("max_dead_letters", 0))::await)
        .hasMessageContaining("needs a later version");
    objects.host().create("queue", Optional.of("jobs"), DictValue.of()).await();
    objects.host().create("queue", Optional.of("limited"), DictValue.of("max_dead_letters", 1_200)).await();
    for (String queue : List.of("jobs", "limited")) {
      objects.queue(queue, Integer.class).putMany(IntStream.range(0, 1_200).boxed().toList()).await();
      for (int round = 0; round < 12; round++) {
        Future.all(Stream.generate(() -> objects.call(queue, "set_aside")).limit(100).toList()).await();
      }
    }
    until("a queue near its limit in the overview of a released host",
        () -> objects.host().overview().await().queues().stream().anyMatch(queue -> queue.name().equals("limited")));
    makeLeader(released);
    assertThat(objects.call("jobs", "requeue_dead_letters").await()).isEqualTo(Value.of(1_200));
  }

  /** Two upgraded hosts have a link. The one that goes back has only the event bus, and is needed for a quorum. */
  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = {"6277ddce", "2fe021ff", "49d6d624", "124251ae", "7164afd0", "bf0023e3", "cdba6df2",
      "bf7beee3"})
  void aHostGoesBackBeforeTheLastIsUpgraded(String version) throws Exception {
    Path jar = RELEASED.resolve(version).resolve("host.jar");
    startCluster(jar);
    List<TestHost> hosts = cluster.hosts();
    for (TestHost host : hosts) {
      clients.add(new CountingClient(cluster.connect(vertx, host, hosts.get(0), hosts.get(1), hosts.get(2)),
          "at-" + host));
    }
    upgrade(hosts.get(0));
    upgrade(hosts.get(1));
    makeLeader(hosts.get(1));

    hosts.get(1).stop();
    hosts.get(1).replaceClassPath(jar + File.pathSeparator + librariesOf(jar));
    assertThat(hosts.get(1).start().awaitReady().getString("version"))
        .isEqualTo(packageOf(jar).getImplementationVersion());
    hosts.get(2).stop();
    requireThatNoCallFailed();
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = "6277ddce")
  void hostsOfAnEarlierReleaseAreReplacedThenTheClusterIsDividedAndNoCallFails(String version) throws Exception {
    Path jar = RELEASED.resolve(version).resolve("host.jar");
    startCluster(jar);
    TestHost owner = cluster.owner();
    List<TestHost> others = cluster.others();
    assertThat(values("write", owner)).endsWith("values are written");
    SharedObjects objects = cluster.connect(vertx, owner, others.get(0), others.get(1));
    for (String name : FORMER_NAMES) {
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

    awaitOwnProtocol(jar);
    awaitAnswers();
    divide(objects);
    requireThatNoCallFailed();
    assertThat(values("check", others.get(1))).endsWith("values are there");
  }

  private void awaitOwnProtocol(Path jar) throws Exception {
    int protocol = Protocol.OWN.latest();
    if (protocol > latestProtocolOf(jar)) {
      until("the protocol of this build",
          () -> cluster.logs().contains("all hosts that vote read protocol " + protocol));
    }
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

    List<String> names = Stream.concat(FORMER_NAMES.stream(), tagged.stream()).toList();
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

  private void startCluster(Path jar, String... more) throws Exception {
    PythonScript.assumeNewest();
    List<String> arguments = new ArrayList<>(List.of("--expect", "3"));
    arguments.addAll(List.of(more));
    Files.readAllLines(RELEASED.resolve("declared.txt")).forEach(line -> arguments.addAll(List.of("--declare", line)));
    cluster.add(3, arguments.toArray(String[]::new));
    String classPath = jar + File.pathSeparator + librariesOf(jar);
    cluster.hosts().forEach(host -> host.replaceClassPath(classPath));
    cluster.startAll();
    for (TestHost host : cluster.hosts()) {
      assertThat(host.awaitReady().getString("version")).isEqualTo(packageOf(jar).getImplementationVersion());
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

  private String librariesOf(Path jar) throws Exception {
    if (!LIBRARIES.containsKey(jar)) {
      LIBRARIES.put(jar, askMaven(jar));
    }
    return LIBRARIES.get(jar);
  }

  private String askMaven(Path jar) throws Exception {
    try (FileSystem files = FileSystems.newFileSystem(jar)) {
      Files.copy(files.getPath("META-INF/maven/io.holdfast/holdfast/pom.xml"), directory.resolve("pom.xml"));
    }
    CommandRun.program(directory, Map.of("MAVEN_OPTS", HostJvm.SHORT_LIVED), List.of("mvn", "-q", "-B",
        "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath", "-Dmdep.includeScope=runtime",
        "-Dmdep.outputFile=libraries")).output(CommandRun.BUILD_S);
    return Files.readString(directory.resolve("libraries")).strip();
  }

  private static Class<?> protocolIn(ClassLoader released) throws Exception {
    try {
      return released.loadClass(Protocol.class.getName());
    } catch (ClassNotFoundException moved) {
      return released.loadClass(FORMER_PROTOCOL);
    }
  }

  private static Package packageOf(Path jar) throws Exception {
    try (URLClassLoader released = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      return protocolIn(released).getPackage();
    }
  }

  private static int latestProtocolOf(Path jar) throws Exception {
    try (URLClassLoader released = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      Class<?> protocol = protocolIn(released);
      return (int) protocol.getMethod("latest").invoke(protocol.getField("OWN").get(null));
    }
  }
}
