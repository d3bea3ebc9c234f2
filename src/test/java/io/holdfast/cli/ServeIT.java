package io.holdfast.cli;

import static io.holdfast.cluster.ClusterOfHosts.freeAddress;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Certificates;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.kit.Await;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.server.settings.Endpoint;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Tag("lane:commands") @Tag("server") @Tag("cli")
class ServeIT {
  private static final int CONNECTING = 4;

  @TempDir
  Path directory;

  @Closing
  private final Vertx vertx = Vertx.vertx();

  private CommandRun serve(String... options) throws Exception {
    String[] arguments = new String[options.length + 1];
    arguments[0] = "serve";
    System.arraycopy(options, 0, arguments, 1, options.length);
    return CommandRun.fork(directory, Map.of(), arguments);
  }

  private SharedObjects connect(String bridge, byte[] key) throws Exception {
    Endpoint at = Endpoint.connecting(bridge, "test");
    return SharedObjects.over(vertx, await(BridgePath.connect(vertx, BridgeAddress.of(at.host(), at.port(), key))));
  }

  private byte[] madeKey() throws Exception {
    return Files.readString(directory.resolve("data/authkey")).strip().getBytes();
  }

  @Test
  void readyIsTheOnlyLineAndHasItsKeysInOrder() throws Exception {
    try (CommandRun host = serve("--bridge", "127.0.0.1:0")) {
      String ready = host.awaitLine("");
      String data = directory.resolve("data").toRealPath().toString();
      assertThat(ready)
          .matches("READY \\{\"node\":\"[^\"]+\",\"bridge\":\"127\\.0\\.0\\.1:[1-9][0-9]*\","
          + "\"python\":\"127\\.0\\.0\\.1:[1-9][0-9]*\","
          + "\"http\":null,\"data\":\"[^\"]+\",\"version\":\"[^\"]+\"\\}");
      assertThat(Path.of(new JsonObject(ready.substring(6)).getString("data")).toRealPath()).hasToString(data);
      await(connect(new JsonObject(ready.substring(6)).getString("bridge"), madeKey()).close());
      Ended ended = host.terminate().ended();
      assertThat(ended.err()).as("what a client that closes leaves in the log").noneMatch(line ->
          line.contains("Exception"));
      assertThat(ended.code()).isZero();
      assertThat(ended.out()).containsExactly(ready);
      assertThat(ended.err()).first().isEqualTo("holdfast: starting the host");
      assertThat(String.join("\n", ended.err())).contains("kept in " + data).contains("data/authkey");
    }
  }

  @ReleaseTest
  @Test
  void theFirstStartMakesAKeyForItsOwnerOnlyAndTheNextOneUsesIt() throws Exception {
    String first;
    try (CommandRun host = serve("--bridge", "127.0.0.1:0", "--data", "deep/store")) {
      host.awaitBridge();
      first = Files.readString(directory.resolve("deep/store/authkey"));
      host.terminate().ended();
    }
    assertThat(first.strip()).hasSizeGreaterThanOrEqualTo(32);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("deep/store"))))
        .isEqualTo("rwx------");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("deep/store/authkey"))))
        .isEqualTo("rw-------");
    try (CommandRun host = serve("--bridge", "127.0.0.1:0", "--data", "deep/store")) {
      SharedObjects objects = connect(host.awaitBridge(), first.strip().getBytes());
      assertThat(await(objects.counter("hits").add())).isEqualTo(1);
      Ended ended = host.terminate().ended();
      assertThat(String.join("\n", ended.err())).doesNotContain("generated the key").doesNotContain(first.strip());
    }
  }

  @ReleaseTest
  @Test
  void aKeyFileIsReadWithoutItsNewline() throws Exception {
    Files.writeString(directory.resolve("key"), "from a file\n");
    try (CommandRun host = serve("--bridge", "127.0.0.1:0", "--authkey-file", "key")) {
      String bridge = host.awaitBridge();
      assertThat(await(connect(bridge, "from a file".getBytes()).counter("hits").add())).isEqualTo(1);
      assertThat(directory.resolve("data/authkey")).doesNotExist();
    }
  }

  @ReleaseTest
  @Test
  void theEnvironmentHoldsAKeyToo() throws Exception {
    try (CommandRun host = CommandRun.fork(directory, Map.of("HOLDFAST_AUTHKEY", "from outside"), "serve",
        "--bridge", "127.0.0.1:0")) {
      assertThat(await(connect(host.awaitBridge(), "from outside".getBytes()).counter("hits").add())).isEqualTo(1);
    }
  }

  @Test
  void anEntranceThatNobodyAskedForStopsNoHost() throws Exception {
    List<String> serve = new ArrayList<>(HostJvm.command());
    serve.addAll(List.of("serve", "--in-memory", "--bridge", "127.0.0.1:0"));
    try (AutoCloseable python = occupied(7871); AutoCloseable http = occupied(7872);
        CommandRun host = CommandRun.program(directory, Map.of(), serve)) {
      assertThat(host.awaitLine("READY ")).contains("\"python\":null,\"http\":null").doesNotContain("\"bridge\":null");
      assertThat(host.terminate().ended().err()).filteredOn(line -> line.contains("no listener at"))
          .satisfiesExactlyInAnyOrder(line -> assertThat(line).contains("127.0.0.1:7871", "--python HOST:PORT"),
              line -> assertThat(line).contains("127.0.0.1:7872", "--http HOST:PORT"));
    }
  }

  @ReleaseTest
  @Test
  void aHostThatNobodyCouldReachDoesNotStart() throws Exception {
    List<String> serve = new ArrayList<>(HostJvm.command());
    serve.addAll(List.of("serve", "--in-memory"));
    try (AutoCloseable bridge = occupied(7870); AutoCloseable python = occupied(7871);
        AutoCloseable http = occupied(7872)) {
      Ended ended = CommandRun.program(directory, Map.of(), serve).ended();
      assertThat(ended.code()).as("%s", ended).isEqualTo(ExitCode.FAILED);
      assertThat(ended.err()).last().asString().contains("nobody could reach this host").contains("--bridge HOST:PORT");
    }
  }

  /** Nothing can listen at this port until it is closed. */
  private static AutoCloseable occupied(int port) throws IOException {
    try {
      return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    } catch (BindException another) { // another program, such as a host of whoever runs the tests
      return () -> { };
    }
  }

  @ReleaseTest
  @Test
  void anEntranceThatIsOffIsNull() throws Exception {
    try (CommandRun host = serve("--bridge", "off", "--python", "off", "--http", "off", "--in-memory")) {
      assertThat(host.awaitLine("READY ")).contains("\"bridge\":null,\"python\":null,\"http\":null");
      assertThat(host.terminate().ended().code()).isZero();
    }
  }

  @ReleaseTest
  @Test
  void aTerminalGetsALinkToThePage() throws Exception {
    try (CommandRun host = CommandRun.fork(directory, Map.of("HOLDFAST_TERMINAL", "1"), "serve",
        "--bridge", "off", "--python", "off", "--http", "127.0.0.1:0", "--in-memory")) {
      String address = host.awaitLine("READY ").replaceAll(".*\"http\":\"([^\"]*)\".*", "$1");
      assertThat(host.awaitError("look at ")).contains(" http://" + address + "/#once=");
      assertThat(HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create("http://" + address
          + "/health/ready")).build(), HttpResponse.BodyHandlers.ofString()).body()).isEqualTo("{\"ready\":true}");
    }
  }

  @ReleaseTest
  @Test
  void aStopFailsWhatWaitsAndEndsWithZero() throws Exception {
    try (CommandRun host = serve("--bridge", "127.0.0.1:0", "--declare", "jobs=queue")) {
      Endpoint at = Endpoint.connecting(host.awaitBridge(), "test");
      SharedObjects objects = await(SharedObjects.connect(vertx, BridgeAddress.of(at.host(), at.port(), madeKey())
          .withLeaseMs(3_000).withPatienceMs(3_000)));
      Future<Value> parked = objects.call("jobs", "get");
      awaitParked(objects);
      long started = System.nanoTime();
      Ended ended = host.terminate().ended();
      assertThat(ended.code()).isZero();
      assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - started)).isLessThan(10);
      assertThat(failureOf(parked)).isInstanceOfAny(Unavailable.class, Unknown.class);
      assertThat(ended.err()).as("a stop is nothing to warn of").noneMatch(ServeIT::isWarning);
    }
  }

  @ReleaseTest
  @Test
  void aStopWhileOthersConnectIsNothingToWarnOf() throws Exception {
    try (CommandRun host = serve("--bridge", "127.0.0.1:0", "--python", "off")) {
      Endpoint at = Endpoint.connecting(host.awaitBridge(), "test");
      CountDownLatch connecting = new CountDownLatch(CONNECTING);
      List<Thread> threads = Stream.generate(() -> new Thread(() -> connectUntilRefused(at, connecting)))
          .limit(CONNECTING).toList();
      threads.forEach(Thread::start);
      assertThat(connecting.await(60, TimeUnit.SECONDS)).isTrue();
      Ended ended = host.terminate().ended();
      for (Thread thread : threads) {
        thread.join(TimeUnit.SECONDS.toMillis(60));
      }
      assertThat(ended.code()).isZero();
      // Vert.x 5.0 asks a list of handlers for its size and then for one of them, while the last is taken out of it.
      boolean cameInBetween = ended.err().stream().anyMatch(line -> line.contains("WorkerList.chooseHandler"));
      assertThat(ended.err()).noneMatch(line -> isWarning(line)
          && !(cameInBetween && line.contains("ChannelInitializer Failed to initialize a channel")));
    }
  }

  private static boolean isWarning(String line) {
    return line.contains("WARN");
  }

  private static void connectUntilRefused(Endpoint at, CountDownLatch connecting) {
    try {
      while (true) {
        try (Socket socket = new Socket(at.host(), at.port())) {
          socket.shutdownOutput();
          socket.getInputStream().readAllBytes(); // or a slow host would reach its limit of connections
        }
        connecting.countDown();
      }
    } catch (IOException refused) {
      // it has stopped
    }
  }

  private static void awaitParked(SharedObjects objects) throws Exception {
    until("a caller waits", () -> Value.of(1).equals(await(objects.describe("jobs")).get("waiting")));
  }

  private static HoldfastException failureOf(Future<?> future) throws Exception {
    return (HoldfastException) Await.failureOf(future);
  }

  @ReleaseTest
  @Test
  void declaredObjectsAreThereWithTheirOptions() throws Exception {
    Files.writeString(directory.resolve("holdfast.json"),
        "{\"bridge\": \"127.0.0.1:0\", \"declare\": [\"from/file=counter,value=7\"]}");
    try (CommandRun host = serve("--config", "holdfast.json")) {
      SharedObjects objects = connect(host.awaitBridge(), madeKey());
      assertThat(await(objects.counter("from/file").get())).isEqualTo(7);
    }
    try (CommandRun host = serve("--config", "holdfast.json", "--in-memory", "--declare",
        "jobs=queue,maxsize=2,kind=lifo")) {
      SharedObjects objects = connect(host.awaitBridge(), madeKey());
      DictValue options = (DictValue) await(objects.describe("jobs")).get("options");
      assertThat(options.get("maxsize")).isEqualTo(Value.of(2));
      assertThat(options.get("kind")).isEqualTo(Value.of("lifo"));
      assertThat(await(objects.host().list("", "", "", 10)).objects()).extracting(each -> each.name())
          .containsExactly("jobs", "workers"); // the option replaces the file's list; every host has a pool for workers
    }
  }

  @ReleaseTest
  @Test
  void anOptionThatWasChangedInPlaceStaysWhenTheHostRestartsWithTheOldDeclaration() throws Exception {
    String[] arguments = {"--bridge", "127.0.0.1:0", "--declare", "mails=limiter,limit=10"};
    try (CommandRun host = serve(arguments)) {
      await(connect(host.awaitBridge(), madeKey()).changeOptions("mails", DictValue.of("limit", 50)));
      host.kill().ended();
    }
    try (CommandRun host = serve(arguments)) {
      assertThat(await(connect(host.awaitBridge(), madeKey()).limiter("mails").available())).isEqualTo(50);
      assertThat(host.awaitError("'mails' keeps")).contains("50, not 10");
    }
  }

  @ReleaseTest
  @Test
  void classesOfTheUsersOwnAreDeployed() throws Exception {
    Path classes = directory.resolve("classes");
    SourceCode.compile(classes, "shop.Till", """
        package shop;
        public class Till {
          private int cents;
          public Till(int cents) { this.cents = cents; }
          public int take(int more) { return cents += more; }
        }
        """);
    SourceCode.compile(classes, "shop.SharedGate", """
        package shop;
        import io.holdfast.model.Operation;
        import io.holdfast.model.SharedType;
        import io.vertx.core.Future;
        @SharedType(value = "gate", doc = "Counts who passes.")
        public interface SharedGate {
          @Operation("Let one in; how many there are now.") Future<Integer> pass();
        }
        """);
    SourceCode.compile(classes, "shop.GateObject", """
        package shop;
        import io.holdfast.object.SharedObject;
        import io.vertx.core.Future;
        import java.util.stream.Stream;
        public class GateObject extends SharedObject<GateObject.Fact> implements SharedGate {
          sealed interface Fact permits Passed {}
          record Passed(int total) implements Fact {}
          private int passed;
          public Future<Integer> pass() { commit(new Passed(passed + 1)); return Future.succeededFuture(passed); }
          protected void apply(Fact fact) { passed = ((Passed) fact).total(); }
          protected Stream<Fact> snapshot() { return Stream.of(new Passed(passed)); }
        }
        """);
    try (CommandRun host = serve("--bridge", "127.0.0.1:0", "--classpath", "classes",
        "--deploy", "till=shop.Till,cents=100,durability=memory", "--deploy", "gate=shop.GateObject")) {
      SharedObjects objects = connect(host.awaitBridge(), madeKey());
      assertThat(await(objects.call("till", "take", 5))).isEqualTo(Value.of(105));
      assertThat(await(objects.call("gate", "pass"))).isEqualTo(Value.of(1));
    }
  }

  @ReleaseTest
  @Test
  void aPlainClassThatDoesNotSayItsStateIsRefusedAsDurable() throws Exception {
    Path classes = directory.resolve("classes");
    SourceCode.compile(classes, "shop.Till", "package shop; public class Till { public int take() { return 1; } }");
    Ended ended = serve("--bridge", "127.0.0.1:0", "--classpath", "classes", "--deploy",
        "till=shop.Till,durability=journal").ended();
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.out()).isEmpty();
    assertThat(ended.err().get(ended.err().size() - 1)) // a slow start tells how far it is
        .contains("--deploy", "till=shop.Till", "durability=journal", "StateForm");
    SourceCode.compile(classes, "shop.Safe", """
        package shop;
        public class Safe implements io.holdfast.model.StateForm<Safe.State> {
          public record State() {}
          public State state() { return new State(); }
          public void restore(State state) {}
        }
        """);
    ended = serve("--bridge", "127.0.0.1:0", "--classpath", "classes", "--deploy", "s=shop.Safe").ended();
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.onlyError()).contains("--deploy", "s=shop.Safe", "mark it @StateVersion(1)");
  }

  @ReleaseTest
  @Test
  void aStateThatIsNoLongerWhatWasKeptIsNamed() throws Exception {
    for (String component : List.of("cents", "pounds")) {
      SourceCode.compile(directory.resolve("classes"), "shop.Till", """
          package shop;
          @io.holdfast.model.StateVersion(1)
          public class Till implements io.holdfast.model.StateForm<Till.State> {
            public record State(long %s) {}
            public State state() { return new State(1); }
            public void restore(State state) {}
          }
          """.formatted(component));
      try (CommandRun host = serve("--bridge", "127.0.0.1:0", "--classpath", "classes", "--deploy", "till=shop.Till")) {
        if (component.equals("cents")) {
          host.awaitBridge();
          assertThat(host.terminate().ended().code()).isZero();
        } else {
          Ended ended = host.ended();
          assertThat(ended.code()).as("%s", ended).isEqualTo(2);
          assertThat(ended.onlyError()).contains("the type 'till' has changed: its state no longer has 'cents' "
              + "(integer)",
              "mark shop.Till @StateVersion(2)");
        }
      }
    }
  }

  @ReleaseTest
  @Test
  void aLongReplayExtendsTheTimeLimitOfSystemd() throws Exception {
    Path notify = Files.writeString(Files.createDirectory(directory.resolve("bin")).resolve("systemd-notify"),
        "#!/bin/sh\necho \"systemd hears $*\" >&2\n[ $1 = --ready ] || echo >heard\n");
    assertThat(notify.toFile().setExecutable(true)).isTrue();
    assertThat(CommandRun.program(directory, Map.of(), List.of("mkfifo", "heard")).ended().code()).isZero();
    SourceCode.compile(directory.resolve("classes"), "shop.Till", """
        package shop;
        @io.holdfast.model.StateVersion(1)
        public class Till implements io.holdfast.model.StateForm<Till.State> {
          public record State(long cents) {}
          private static boolean waits = System.getenv("NOTIFY_SOCKET") != null;
          public Till() throws Exception {
            if (waits) { java.nio.file.Files.readString(java.nio.file.Path.of("heard")); }
            waits = false;
          }
          public State state() { return new State(1); }
          public void restore(State state) {}
        }
        """);
    String[] serve = {"serve", "--bridge", "127.0.0.1:0", "--classpath", "classes", "--deploy", "till=shop.Till"};
    for (String[] before : List.of(new String[] {"serve", "--bridge", "off", "--declare", "jobs=queue"}, serve)) {
      try (CommandRun host = CommandRun.fork(directory, Map.of(), before)) {
        host.awaitBridge();
        host.terminate().ended();
      }
    }
    try (CommandRun host = CommandRun.fork(directory, Map.of("NOTIFY_SOCKET", "/run/systemd/notify", "PATH",
        notify.getParent() + ":" + System.getenv("PATH")), serve)) {
      assertThat(host.awaitError("systemd hears")).contains("EXTEND_TIMEOUT_USEC=900000000", "reading the journal");
      assertThat(host.awaitError("systemd hears")).contains("--ready");
    }
  }

  @ReleaseTest
  @Test
  void aPortThatIsTakenIsNamed() throws Exception {
    try (CommandRun host = serve("--bridge", "127.0.0.1:0")) {
      String bridge = host.awaitBridge();
      Ended second = serve("--bridge", bridge, "--data", "elsewhere").ended();
      assertThat(second.code()).as("%s", second).isEqualTo(ExitCode.FAILED);
      assertThat(second.out()).isEmpty();
      assertThat(second.onlyError()).contains("--bridge").contains(bridge).contains("free port");
      Ended third = serve("--bridge", "off", "--python", bridge, "--data", "elsewhere").ended();
      assertThat(third.code()).as("%s", third).isEqualTo(ExitCode.FAILED);
      assertThat(third.onlyError()).contains("--python").contains(bridge).contains("free port");
      Ended fourth = serve("--bridge", "off", "--http", bridge, "--data", "elsewhere").ended();
      assertThat(fourth.code()).as("%s", fourth).isEqualTo(ExitCode.FAILED);
      assertThat(fourth.onlyError()).contains("--http").contains(bridge).contains("free port");
    }
  }

  @ReleaseTest
  @Test
  void whatCannotBeDeclaredIsNamed() throws Exception {
    Ended ended = serve("--bridge", "127.0.0.1:0", "--declare", "jobs=queu").ended();
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.out()).isEmpty();
    assertThat(ended.onlyError()).contains("--declare").contains("jobs=queu").contains("counter, ").contains("queue");
    ended = serve("--bridge", "127.0.0.1:0", "--declare", "jobs=queue,maxsiz=3").ended();
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.onlyError()).contains("maxsiz").contains("maxsize");
  }

  @ReleaseTest
  @Test
  void aConstructorThatThrowsIsNamedWithWhatItThrew() throws Exception {
    SourceCode.compile(directory.resolve("classes"), "shop.Shut", """
        package shop;
        public class Shut {
          public Shut(boolean told) {
            if (told) { throw new IllegalStateException("no\\nway"); }
            throw new UnsupportedOperationException();
          }
          public int one() { return 1; }
        }
        """);
    Ended ended = serve("--bridge", "127.0.0.1:0", "--classpath", "classes", "--deploy",
        "s=shop.Shut,told=true,durability=memory").ended();
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.onlyError()).contains("--deploy", "s=shop.Shut", "constructor failed",
        "java.lang.IllegalStateException: no way");
    ended = serve("--bridge", "127.0.0.1:0", "--classpath", "classes", "--deploy",
        "s=shop.Shut,told=false,durability=memory").ended();
    assertThat(ended.onlyError()).contains("constructor", "java.lang.UnsupportedOperationException");
  }

  @ReleaseTest
  @StartsCluster
  @Test
  void hostsFindEachOtherAsAHazelcastConfigurationSays() throws Exception {
    List<String> addresses = List.of(freeAddress(), freeAddress());
    Files.writeString(directory.resolve("cluster.xml"), Files.readString(Path.of("cluster.xml"))
        .replaceAll("<member>.*</member>", "<member>" + String.join("</member><member>", addresses) + "</member>"));
    Files.writeString(directory.resolve("secret"), "0123456789abcdef");
    List<CommandRun> hosts = new ArrayList<>();
    try {
      for (String address : addresses) {
        hosts.add(CommandRun.fork(directory, Map.of("HOLDFAST_AUTHKEY", "both"), "serve", "--bridge",
            "127.0.0.1:0", "--data", "host" + hosts.size(), "--cluster", address, "--cluster-secret-file", "secret",
            "--cluster-config", "cluster.xml", "--expect", "2", "--declare", "hits=counter,value=41"));
      }
      SharedObjects first = connect(hosts.get(0).awaitBridge(), "both".getBytes());
      assertThat(await(first.counter("hits").add())).isEqualTo(42);
      SharedObjects second = connect(hosts.get(1).awaitBridge(), "both".getBytes());
      assertThat(await(second.counter("hits").add())).isEqualTo(43);
    } finally {
      hosts.forEach(CommandRun::close);
    }
  }

  @ReleaseTest
  @StartsCluster
  @Test
  void twoServedHostsShareTheirObjects() throws Exception {
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    String one = freeAddress();
    String other = freeAddress();
    try (CommandRun first = serveInCluster("a", one, other, "--declare", "hits=counter,value=41")) {
      assertThat(first.awaitError("waiting for")).contains("waiting for 1 more host (1 of 2 is there)");
      try (CommandRun second = serveInCluster("b", other, one)) {
        String ready = second.awaitLine("READY ");
        assertThat(ready).endsWith("\"cluster\":{\"members\":2,\"voters\":2}}");
        String bridge = new JsonObject(ready.substring(6)).getString("bridge");
        first.awaitBridge(); // it has declared its objects
        assertThat(await(connect(bridge, "both".getBytes()).counter("hits").add())).isEqualTo(42);
        assertThat(second.terminate().ended().code()).isZero();
      }
      assertThat(first.terminate().ended().code()).isZero();
    }
  }

  private CommandRun serveInCluster(String data, String address, String other, String... more) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("serve", "--bridge", "127.0.0.1:0", "--data", data, "--cluster",
        address, "--join", other, "--expect", "2", "--cluster-secret-file", "secret"));
    arguments.addAll(List.of(more));
    return CommandRun.fork(directory, Map.of("HOLDFAST_AUTHKEY", "both"), arguments.toArray(new String[0]));
  }

  @ReleaseTest
  @Test
  void aClusterFileThatCannotBeReadIsNamed() throws Exception {
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Files.writeString(directory.resolve("broken.xml"), "<hazelcast>");
    Files.writeString(directory.resolve("nonsense.xml"),
        "<hazelcast xmlns=\"http://www.hazelcast.com/schema/config\"><nonsense/></hazelcast>");
    for (String file : List.of("nowhere.xml", "broken.xml", "nonsense.xml")) {
      Ended ended = serve("--bridge", "127.0.0.1:0", "--cluster", freeAddress(), "--cluster-secret-file", "secret",
          "--cluster-config", file).ended();
      assertThat(ended.code()).as("%s", ended).isEqualTo(2);
      assertThat(ended.out()).isEmpty();
      assertThat(ended.onlyError()).contains("--cluster-config").contains(file);
    }
  }

  @ReleaseTest
  @Test
  void withACertificateTheBridgeSpeaksTls() throws Exception {
    new Certificates(directory).own("host");
    Files.writeString(directory.resolve("h.json"), """
        {"bridge": "127.0.0.1:0", "tls": {"certificate": "host.pem", "key": "host.key"}}
        """);
    try (CommandRun host = serve("--config", "h.json")) {
      String bridge = host.awaitBridge();
      Ended trusted = CommandRun.run(directory, Map.of(), "ls", "--at", bridge, "--trust", "host.pem");
      assertThat(trusted.code()).as("%s", trusted).isZero();
      Ended plain = CommandRun.run(directory, Map.of(), "ls", "--at", bridge);
      assertThat(plain.code()).as("%s", plain).isEqualTo(3);
    }
  }

  @ReleaseTest
  @Test
  void aCertificateThatIsNoneIsNamed() throws Exception {
    Files.writeString(directory.resolve("certificate.pem"), "no certificate");
    Files.writeString(directory.resolve("key.pem"), "no key");
    Files.writeString(directory.resolve("h.json"), """
        {"bridge": "127.0.0.1:0", "tls": {"certificate": "certificate.pem", "key": "key.pem"}}
        """);
    Ended ended = serve("--config", "h.json").ended();
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.onlyError()).contains("h.json: tls.certificate").contains("PEM");
  }
}
