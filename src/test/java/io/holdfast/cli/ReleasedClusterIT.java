package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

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
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.object.ObjectType;
import io.holdfast.python.PythonEntrance;
import io.holdfast.python.PythonOptions;
import io.holdfast.python.Template;
import io.holdfast.server.settings.Declaration;
import io.holdfast.wire.AuthProof;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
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
import org.junit.jupiter.params.provider.ValueSource;

/** The clusters of released versions. See {@code src/test/released/README.md}. */
@ReleaseTest
@StartsCluster
@Tag("lane:rescues") @Tag("journal") @Tag("host/network")
class ReleasedClusterIT {
  private static final Path RELEASED = Path.of("src/test/released").toAbsolutePath();
  private static final String LOOPBACK = "127.0.0.1";
  private static final Map<String, String> KEY = Map.of("HOLDFAST_AUTHKEY",
      new String(RawClient.KEY, StandardCharsets.UTF_8));

  @TempDir
  Path directory;

  private final List<Vertx> started = new ArrayList<>();

  @AfterEach
  void stop() {
    await(Future.join(started.stream().map(Vertx::close).toList()), "the end of the cluster");
  }

  @Test
  void threeHostsOpenWhatThreeOfTheLatestReleaseHaveStored() throws Exception {
    open("bf7beee3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"970a4f76", "6277ddce", "2fe021ff", "49d6d624", "124251ae", "7164afd0", "bf0023e3",
      "cdba6df2"})
  void threeHostsOpenWhatThreeOfAnEarlierReleaseHaveStored(String version) throws Exception {
    open(version);
  }

  private void open(String version) throws Exception {
    URL programs = RELEASED.resolve(version + "/programs.jar").toUri().toURL();
    try (URLClassLoader released = new URLClassLoader(new URL[] {programs}, getClass().getClassLoader())) {
      open(version, released);
    }
  }

  private void open(String version, URLClassLoader released) throws Exception {
    boolean hasCouriers = released.findResource("Courier.class") != null;
    List<ObjectType> types = !hasCouriers ? List.of()
        : List.of(ObjectType.ofPlainClass("depot", released.loadClass("Courier$Depot"), Set.of()));
    PythonScript.Interpreter interpreter = PythonScript.assumeNewest();
    unpack(version + "/cluster.tar.gz", directory);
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
    if (List.of("7164afd0", "bf0023e3", "cdba6df2", "bf7beee3").contains(version)) {
      assertThat(PythonScript.run(interpreter, RELEASED.resolve("dead_letters.py"), "check", bridge,
          directory.resolve("authkey"))).last().isEqualTo("all work is done");
    }

    if (released.findResource("Postman.class") != null) {
      for (Vertx member : members) {
        await(member.deployVerticle(actors(released.loadClass("Postman"))), "the actors");
      }
      assertThat(PythonScript.run(interpreter, RELEASED.resolve("pending.py"), "check", bridge,
          directory.resolve("authkey"))).last().isEqualTo("all work is done");
      SharedObjects client = await(SharedObjects.connect(members.get(0)), "a client");
      // A partition reports no objects while its leadership moves, as it does soon after a start.
      until("three partitions with objects", () -> await(client.host().partitions(), "partitions").stream()
          .map(partition -> partition.objects() > 0).toList().equals(List.of(true, true, true)));
    }
    if (released.findResource("Clerk.class") != null) {
      Object printer = released.loadClass("Clerk$JammedPrinter").getConstructor().newInstance();
      for (Vertx member : members) {
        await(member.deployVerticle(withTasks(actors(released.loadClass("Clerk")),
            released.loadClass("Clerk$Printer"), printer)), "the clerks");
      }
      assertThat(PythonScript.run(interpreter, RELEASED.resolve("clerks.py"), "check", bridge,
          directory.resolve("authkey"))).last().isEqualTo("all work is done");
    }
    if (hasCouriers) {
      Object gate = released.loadClass("Courier$BusyGate").getConstructor().newInstance();
      for (Vertx member : members) {
        await(member.deployVerticle(withTasks(actors(released.loadClass("Courier")),
            released.loadClass("Courier$Gate"), gate)), "the couriers");
      }
      assertThat(PythonScript.run(interpreter, RELEASED.resolve("couriers.py"), "check", bridge,
          directory.resolve("authkey"))).last().isEqualTo("all work is done");
    }
    String entry = hasCouriers ? "share" : "run"; // its main never ends, and 0.7 has renamed what that calls
    Method run = released.loadClass("ThermometerNode").getDeclaredMethod(entry, Vertx.class);
    run.setAccessible(true);
    run.invoke(null, join(options));
    until("the example has counted itself", () -> hosts.stream().anyMatch(each -> each.result().has("nodes")));
    assertThat(call(bridge, "--authkey-file", "authkey", "hall", "measure").out()).containsExactly("21.5");
  }

  private static <T> Actors withTasks(Actors actors, Class<T> tasks, Object code) {
    return actors.withTasks(tasks, tasks.cast(code));
  }

  @SuppressWarnings("unchecked") // the deployment checks it
  private static Actors actors(Class<?> type) {
    return Actors.of((Class<? extends Actor<?>>) type);
  }

  /** The commands of the README of 25e2062, with directories that two hosts have used alone before. */
  @Test
  void twoHostsWithAFileShareObjectsAndEitherGoesOnAlone() throws Exception {
    List<String> addresses = List.of(ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress());
    try (CommandRun first = serve("25e2062", addresses.get(0), addresses)) {
      String one = first.awaitBridge();
      try (CommandRun second = serve("970a4f76", addresses.get(1), addresses)) {
        String other = second.awaitBridge();
        assertThat(call(one, "--create", "counter", "hits", "add", "1").out()).containsExactly("1");
        assertThat(call(other, "hits", "add", "1").out()).containsExactly("2");
        assertThat(call(other, "--create", "counter", "others", "add", "7").out()).containsExactly("7");
        assertThat(call(one, "released_counter", "get").onlyError()).contains("NoSuchObject");
        registerAt(one, 1_001);

        assertThat(first.terminate().ended().err()).anyMatch(line -> line.contains("objects are in memory only"));
        assertThat(call(other, "--create", "counter", "hits", "add", "1").out()).containsExactly("3");
        assertThat(call(other, "others", "get").out()).containsExactly("7");
      }
    }
  }

  private CommandRun serve(String version, String own, List<String> all) throws Exception {
    Path home = Files.createDirectory(directory.resolve(version));
    unpack(version + "/files.tar.gz", home);
    Path file = home.resolve("cluster.xml");
    Files.writeString(file, Files.readString(file)
        .replaceAll("<port .*</port>", "<port auto-increment=\"false\">" + port(own) + "</port>")
        .replaceAll("<member>.*</member>", "<member>" + String.join("</member><member>", all) + "</member>"));
    Files.writeString(home.resolve("raised.json"), """
        {"limits": {"bridge": {"registrations": 5000}}, "permitted": {"outbound": ["news.*"]}}
        """);
    return CommandRun.fork(home, KEY, "serve", "--cluster", "--data", "./data", "--bridge", "127.0.0.1:0",
        "--config", "raised.json");
  }

  /** A refusal would come before the answer to the last request. */
  private static void registerAt(String bridge, int addresses) throws Exception {
    try (RawClient client = new RawClient(port(bridge))) {
      byte[] challenge = client.challenge();
      byte[] nonce = new byte[AuthProof.CHALLENGE_BYTES];
      client.prove(new JsonObject(), challenge, nonce, AuthProof.client(RawClient.KEY, challenge, nonce));
      for (int i = 0; i < addresses; i++) {
        Buffer frame = new JsonObject().put("type", "register").put("address", "news" + i).toBuffer();
        client.socket().getOutputStream()
            .write(Buffer.buffer().appendInt(frame.length()).appendBuffer(frame).getBytes());
      }
      assertThat(client.ask("holdfast.objects", new JsonObject().put("op", "status")).getString("type"))
          .isEqualTo("message");
    }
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
    return Host.start(vertx, host.setExpectedVoters(3).setJournal(ClusterJournal.open(
        new JournalOptions(journal), DiskJournal.Surroundings.of(journal, Runnable::run, progress -> { }), LOOPBACK,
        options.getIdentity())));
  }

  private byte[] content(String file) throws Exception {
    return Files.readString(directory.resolve(file)).strip().getBytes(StandardCharsets.UTF_8);
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1));
  }

  private static void unpack(String archive, Path into) throws Exception {
    List<String> command = List.of("tar", "-xzf", RELEASED.resolve(archive).toString());
    assertThat(CommandRun.program(into, Map.of(), command).ended().code()).isZero();
  }
}
