package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.bridge.RawClient;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.Cluster;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.format.PastEntries;
import io.holdfast.journal.format.Protocol;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.Release;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.object.ObjectType;
import io.holdfast.python.PythonEntrance;
import io.holdfast.python.PythonOptions;
import io.holdfast.python.Template;
import io.holdfast.server.settings.Declaration;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The clusters of released versions. See {@code src/test/released/README.md}. */
@StartsCluster
@Tag("lane:rescues") @Tag("journal") @Tag("host/network")
class ReleasedClusterIT {
  private static final Path RELEASED = Release.DIRECTORY;
  private static final String LOOPBACK = "127.0.0.1";
  private static final Map<String, String> KEY = Map.of("HOLDFAST_AUTHKEY",
      new String(RawClient.KEY, StandardCharsets.UTF_8));

  @TempDir
  Path directory;

  private final List<Vertx> started = new ArrayList<>();
  private final List<Journal> journals = new ArrayList<>();

  @AfterEach
  void stop() {
    await(Future.join(started.stream().map(Vertx::close).toList()), "the end of the cluster");
  }

  /** This is the latest cluster that can be upgraded only with a full stop. */
  @Test
  void threeHostsOpenAClusterOfAnEarlierLogProtocol() throws Exception {
    open(Release.V0_8);
  }

  /** That is an upgrade with a full stop. */
  @ReleaseTest
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"V0_1_FIRST", "V0_8"})
  void threeHostsOpenWhatThreeOfAReleaseHaveStored(Release version) throws Exception {
    open(version);
  }

  private void open(Release version) throws Exception {
    URL programs = Release.LATEST.file("programs.jar").toUri().toURL();
    try (URLClassLoader released = new URLClassLoader(new URL[] {programs}, getClass().getClassLoader())) {
      open(version, released);
    }
  }

  private void open(Release version, URLClassLoader released) throws Exception {
    List<ObjectType> types = List.of(ObjectType.ofPlainClass("depot", released.loadClass("Courier$Depot"), Set.of()));
    PythonScript.Interpreter interpreter = PythonScript.assumeNewest();
    version.unpack("cluster.tar.gz", directory);
    String seed = ClusterOfHosts.freeAddress();
    ClusterOptions options = new ClusterOptions(LOOPBACK, 0, content("secret")).addSeed(seed);
    List<Vertx> members = List.of(join(new ClusterOptions(LOOPBACK, port(seed), content("secret"))), join(options),
        join(options));
    List<Future<Host>> hosts = IntStream.range(0, members.size())
        .mapToObj(n -> voter(members.get(n), "host" + (n + 1), options, types)).toList();
    await(Future.all(hosts), "three hosts");
    Host host = hosts.get(0).result();
    assertThat(host.clusterSize()).containsEntry("voters", 3L);

    List<Template> templates = Files.readAllLines(RELEASED.resolve("declared.txt")).stream()
        .map(line -> Declaration.parse(line, "TYPE", "declared.txt")).map(one -> one.template(one.kind())).toList();
    byte[] key = content("authkey");
    String bridge = LOOPBACK + ":"
        + await(Bridge.start(host, new BridgeOptions(key).setAddress(LOOPBACK, 0)), "a bridge").port();
    String python = LOOPBACK + ":" + await(PythonEntrance.start(host,
        new PythonOptions(key).setAddress(LOOPBACK, 0).setTemplates(templates)), "a python entrance").port();
    assertThat(PythonScript.run(interpreter, RELEASED.resolve("values.py"), "check", bridge, python,
        directory.resolve("authkey"))).last().asString().endsWith("values are there");
    assertThat(call(bridge, "--authkey-file", "authkey", "--create", "counter", "upgraded", "add", "1").out())
        .containsExactly("1");
    until("an entry in the protocol of this version", () -> protocolOfLatestEntry() == Protocol.OWN.latest());

    Object printer = released.loadClass("Clerk$JammedPrinter").getConstructor().newInstance();
    Object gate = released.loadClass("Courier$BusyGate").getConstructor().newInstance();
    for (Vertx member : members) {
      await(member.deployVerticle(actors(released.loadClass("Postman"))), "the postmen");
      await(member.deployVerticle(withTasks(actors(released.loadClass("Clerk")),
          released.loadClass("Clerk$Printer"), printer)), "the clerks");
      await(member.deployVerticle(withTasks(actors(released.loadClass("Courier")),
          released.loadClass("Courier$Gate"), gate)), "the couriers");
    }
    for (String script : version.scriptsOfWork()) {
      assertThat(PythonScript.run(interpreter, RELEASED.resolve(script), "check", bridge,
          directory.resolve("authkey"))).last().isEqualTo("all work is done");
    }
    if (version.isAtLeast(Release.V0_3)) {
      SharedObjects client = await(SharedObjects.connect(members.get(0)), "a client");
      // A partition reports no objects while its leadership moves, as it does soon after a start.
      until("three partitions with objects", () -> await(client.host().partitions(), "partitions").stream()
          .map(partition -> partition.objects() > 0).toList().equals(List.of(true, true, true)));
    }
    Method run = released.loadClass("ThermometerNode").getDeclaredMethod("share", Vertx.class); // its main never ends
    run.setAccessible(true);
    run.invoke(null, join(options));
    until("the example has counted itself", () -> hosts.stream().anyMatch(each -> each.result().has("nodes")));
    assertThat(call(bridge, "--authkey-file", "authkey", "hall", "measure").out()).containsExactly("21.5");
  }

  /** Of partition 0; 0 while its leader changes. */
  private int protocolOfLatestEntry() {
    int[] protocol = {0};
    PastEntries.Reader reader = new PastEntries.Reader() {
      @Override
      public void snapshot(long index) {
        protocol[0] = 0;
      }

      @Override
      public boolean entry(long index, boolean inSnapshot, byte[] bytes) {
        protocol[0] = bytes.length == 0 ? protocol[0] : bytes[0];
        return true;
      }
    };
    for (Journal journal : journals) {
      PastEntries log = await(journal.past().otherwiseEmpty(), "the log"); // only the leader gives it
      if (log != null) {
        assertThatCode(() -> log.read(0, 0, reader)).doesNotThrowAnyException();
      }
    }
    return protocol[0];
  }

  private static <T> Actors withTasks(Actors actors, Class<T> tasks, Object code) {
    return actors.withTasks(tasks, tasks.cast(code));
  }

  @SuppressWarnings("unchecked") // the deployment checks it
  private static Actors actors(Class<?> type) {
    return Actors.of((Class<? extends Actor<?>>) type);
  }

  private Ended call(String bridge, String... arguments) throws Exception {
    return CommandRun.run(directory, KEY, List.of("call", "--at", bridge), arguments);
  }

  private Vertx join(ClusterOptions options) {
    Vertx vertx = await(Cluster.join(options), "a clustered Vert.x instance");
    started.add(vertx);
    return vertx;
  }

  private Future<Host> voter(Vertx vertx, String data, ClusterOptions options, List<ObjectType> types) {
    Path journal = directory.resolve(data).resolve("journal");
    HostOptions host = new HostOptions();
    types.forEach(host::addType);
    journals.add(ClusterJournal.open(new JournalOptions(journal),
        DiskJournal.Surroundings.of(journal, Runnable::run, progress -> { }), LOOPBACK, options.getIdentity()));
    return Host.start(vertx, host.setExpectedVoters(3).setJournal(journals.get(journals.size() - 1)));
  }

  private byte[] content(String file) throws Exception {
    return Files.readString(directory.resolve(file)).strip().getBytes(StandardCharsets.UTF_8);
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1));
  }
}
