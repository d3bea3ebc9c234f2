package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.SourceCode;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts.Place;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Actors whose code is in Python workers, on one host and on a cluster with partitions. */
@ReleaseTest
@Tag("lane:clusters") @Tag("actor") @Tag("clients/python")
class PythonActorsIT {
  private static final long SECONDS = Long.getLong("holdfast.crash.seconds", 0);
  private static final long DEADLINE_S = 400;
  private static final Path EXAMPLE = Path.of("examples/employees").toAbsolutePath();
  private static final Path PROGRAMS = Path.of("src/test/python").toAbsolutePath();
  private static final String COURIER = """
      package post;
      import io.holdfast.model.*;
      import io.holdfast.value.Value;
      import io.vertx.core.Future;
      @SharedType("notebook") interface Notebook { Future<Long> write(long line); Future<Value> read(); }
      @SharedType("courier") interface Post { Future<Void> carry(String to, long line); Future<Value> peek(String at); }
      public class Courier extends io.holdfast.actor.Actor<Courier.State> implements Post {
        public record State() {}
        protected State initial() { return new State(); }
        public Future<Void> carry(String to, long line) {
          send(Notebook.class, to, Notebook::write, line);
          return Future.succeededFuture();
        }
        public Future<Value> peek(String at) { return ask(Notebook.class, at, Notebook::read); }
      }
      """;
  private static final String EVENT = """
      package tickets;
      import io.holdfast.model.*;
      import io.vertx.core.Future;
      import java.math.BigDecimal;
      import java.util.List;
      record Bill(String order, BigDecimal price) {}
      @SharedType("order") interface Order { Future<List<Bill>> allBills(); }
      @SharedType("event") interface Event {
        Future<Bill> reserve(String order);
        Future<Void> audit(String order);
        @Internal Future<Void> audited(List<Bill> bills);
      }
      public class Gig extends io.holdfast.actor.Actor<Gig.State> implements Event {
        public record State(int sold) {}
        protected State initial() { return new State(0); }
        public Future<Bill> reserve(String order) {
          setState(new State(state().sold() + 1));
          return state().sold() > 1 ? Future.failedFuture(new IllegalStateException("sold out"))
              : Future.succeededFuture(new Bill(order, new BigDecimal("12.50")));
        }
        public Future<Void> audit(String order) {
          request(Order.class, order, Order::allBills).then(Event::audited);
          return Future.succeededFuture();
        }
        public Future<Void> audited(List<Bill> bills) {
          send(ObjectCall.of("ended", "put", state().sold() + " " + bills));
          return Future.succeededFuture();
        }
      }
      """;

  @TempDir
  private Path directory;
  private final List<CommandRun> started = new ArrayList<>();
  private final List<String> serve = new ArrayList<>();
  private List<Place> places = List.of();
  private Path python;
  private Path key;

  @BeforeEach
  void prepare() throws Exception {
    python = PythonScript.assumeForClient().program();
    key = Files.writeString(directory.resolve("key"), TestHost.KEY);
    SourceCode.compile(directory.resolve("classes"), "post.Courier", COURIER);
    Path settings = Files.writeString(directory.resolve("settings.json"), "{\"stuck\": {\"deadlockMs\": 100}}");
    serve.addAll(List.of("--config", settings.toString(), "--classpath", directory + "/classes", "--actors",
        "post.Courier"));
  }

  @AfterEach
  void end() {
    started.forEach(CommandRun::close);
    places.forEach(place -> place.host().close());
    places.forEach(place -> place.host().awaitEnd());
  }

  @Test
  void onOneHost() throws Exception {
    for (String line : List.of("add clerk --key-file clerk.key", "allow clerk notebook/allowed write",
        "allow clerk workers attach take leave actor_sends actor_asks offer_actor:notebook offer_actor:purse")) {
      output(start(TestHost.LAUNCHER, (Object[]) ("users " + line).split(" ")));
    }
    Path settings = directory.resolve("settings.json");
    Files.writeString(settings, new JsonObject(Files.readString(settings))
        .put("access", JsonObject.of("users", directory + "/conf/users.json")).encode());
    String bridge = ClusterOfHosts.freeAddress();
    String listener = ClusterOfHosts.freeAddress();
    serve.addAll(List.of("--bridge", bridge, "--python", listener));
    TestHost host = new TestHost(directory.resolve("host"), serve).asProcess();
    places = List.of(new Place(host, "", bridge, listener));
    host.start().awaitReady();
    useNotebooks(places.get(0));
    raiseSalariesWhileKilling(host);

    // The restarted host knows the type, although no worker has told it.
    host.kill();
    host.start().awaitReady();
    CommandRun waiting = start(python, EXAMPLE.resolve("promote.py"), bridge, key);
    String top;
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_S);
    do {
      top = succeeded(host.run("top", "--once")).text();
    } while (!top.contains("actor type") && !waiting.endsWithin(0) && System.nanoTime() < deadline);
    assertThat(top).contains("waits for a worker that has the actor type 'employee'");
    work(places.get(0));
    assertThat(Files.readString(EXAMPLE.resolve("README.md"))).contains("```\n" + output(waiting) + "\n```");
    assertThat(output(start(TestHost.LAUNCHER, "call", "--at", bridge, "--authkey-file", key, "employee/bob",
        "raise_salary", "1000"))).isEqualTo("52000");
  }

  @Test
  void anOrderEndsOnceWhileItsWorkerAndItsHostAreKilled() throws Exception {
    for (String line : List.of("add clerk --key-file clerk.key", "allow clerk event/gig reserve audit",
        "allow clerk ended put", "allow clerk workers attach take leave actor_sends offer_actor:order")) {
      output(start(TestHost.LAUNCHER, (Object[]) ("users " + line).split(" ")));
    }
    Path settings = Files.writeString(directory.resolve("settings.json"),
        JsonObject.of("access", JsonObject.of("users", directory + "/conf/users.json")).encode());
    SourceCode.compile(directory.resolve("classes"), "tickets.Gig", EVENT);
    Files.copy(PROGRAMS.resolve("orders.py"), directory.resolve("orders.py"));
    String bridge = ClusterOfHosts.freeAddress();
    String listener = ClusterOfHosts.freeAddress();
    TestHost host = new TestHost(directory.resolve("host"), List.of("--config", settings.toString(),
        "--classpath", directory + "/classes", "--actors", "tickets.Gig", "--declare", "ended=queue",
        "--bridge", bridge, "--python", listener)).asProcess();
    places = List.of(new Place(host, "", bridge, listener));
    host.start().awaitReady();
    Object[] withKey = {"worker", "orders", "--at", listener, "--authkey-file", key, "--processes", 1};
    CommandRun worker = start(TestHost.LAUNCHER, withKey);
    worker.awaitLine("READY", DEADLINE_S);
    worker.awaitLine("READY", DEADLINE_S);
    output(call("order/1", "place", "gig"));
    String attempt = worker.awaitLine("CHARGING", DEADLINE_S);

    worker.kill().ended();
    while (!output(command("failed", "order/")).contains("no attached worker has the task 'order.charge'")) {
      assertThat(output(command("top", "--once"))).contains("order.charge");
    }
    assertThat(output(command("top", "--once"))).contains("no attached worker has the task 'order.charge'");
    worker = start(TestHost.LAUNCHER, withKey);
    assertThat(worker.awaitLine("CHARGING", DEADLINE_S)).isEqualTo(attempt);
    host.kill();
    host.start().awaitReady();
    assertThat(worker.awaitLine("CHARGING", DEADLINE_S)).isEqualTo(attempt);
    assertThat(worker.terminate().ended().code()).as("it does not wait until its grace is over").isZero();

    worker = start(TestHost.LAUNCHER, "worker", "orders", "--at", bridge, "--user", "clerk", "--authkey-file",
        "clerk.key", "--processes", 1);
    assertThat(worker.awaitLine("CHARGING", DEADLINE_S)).isEqualTo(attempt);
    Files.createFile(directory.resolve("bank-answers"));
    assertThat(output(call("ended", "get"))).contains("1 [Bill[order=1, price=12.50]]");
    assertThat(call("order/2", "place", "other").ended().toString()).contains("may not", "event/other");
    output(call("order/2", "place", "gig"));
    assertThat(output(call("ended", "get"))).contains("sold out");
    worker.terminate().ended();

    start(TestHost.LAUNCHER, withKey);
    output(call("order/3", "doom"));
    assertThat(output(call("ended", "get"))).contains("Unknown: 5 workers were lost");
    assertThat(output(call("ended", "size"))).isEqualTo("0");
  }

  private CommandRun call(Object... arguments) throws Exception {
    return command("call", arguments);
  }

  private CommandRun command(String name, Object... arguments) throws Exception {
    return start(TestHost.LAUNCHER, Stream.concat(Stream.of(name, "--at", places.get(0).bridge(), "--authkey-file",
        key), Stream.of(arguments)).toArray());
  }

  @Test
  @StartsCluster(electionTimeoutMs = 3_000)
  void onAClusterWithPartitions() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory)) {
      serve.addAll(List.of("--expect", "3", "--partitions", "3"));
      places = cluster.add(3, serve.toArray(String[]::new));
      cluster.startAll();
      SharedObjects objects = cluster.connect(vertx, cluster.hosts().toArray(TestHost[]::new));
      TestHost first = cluster.leaderOfFirstPartition(objects);
      useNotebooks(places.stream().filter(place -> place.host() != first).findFirst().orElseThrow(),
          "-kclients", "-kentries", "-kmessages", "-kquestions", "-kversion");
      assertThat(cluster.logs()).doesNotContain("stay in partition 0");
    } finally {
      await(vertx.close(), "the end of Vert.x");
    }
  }

  private void useNotebooks(Place at, String... chosen) throws Exception {
    Stream<?> arguments = Stream.of(PROGRAMS.resolve("use_notebooks.py"), TestHost.LAUNCHER, at.bridge(),
        at.python(), key, directory.resolve("clerk.key"));
    start(python, Stream.concat(arguments, Stream.of(chosen)).toArray()).awaitLine("PASSED", DEADLINE_S);
  }

  private void raiseSalariesWhileKilling(TestHost host) throws Exception {
    CommandRun worker = work(places.get(0));
    CommandRun clients = start(python, PROGRAMS.resolve("raise_salaries.py"), places.get(0).bridge(), key);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    int rounds = 0;
    do {
      awaitRaises(clients);
      worker.kill().ended(); // its processes end at once with their input
      worker = work(places.get(0));
      rounds++;
      awaitRaises(clients);
      host.kill();
      host.start().awaitReady();
    } while (System.nanoTime() < end);
    awaitRaises(clients);
    clients.endInput();
    System.out.println(clients.awaitLine("ONCE", DEADLINE_S) + " raises in " + rounds + " rounds of kills");
    worker.terminate().ended();
  }

  private static void awaitRaises(CommandRun clients) throws Exception {
    if (!clients.endsWithin(0)) { // else the next line says why they have ended
      clients.type("\n");
    }
    clients.awaitLine("RAISED", DEADLINE_S);
  }

  private CommandRun work(Place at) throws Exception {
    CommandRun worker = start(TestHost.LAUNCHER, "worker", "payroll", "--at", at.python(), "--authkey-file",
        key, "--processes", 2);
    for (int ready = 0; ready < 4; ready++) {
      worker.awaitLine("READY", DEADLINE_S);
    }
    return worker;
  }

  private CommandRun start(Object program, Object... arguments) throws Exception {
    CommandRun process = CommandRun.program(directory, Map.of(
        "PATH", python.getParent() + File.pathSeparator + System.getenv("PATH"),
        "PYTHONPATH", Path.of("clients/python").toAbsolutePath() + File.pathSeparator + EXAMPLE),
        Stream.concat(Stream.of(program), Stream.of(arguments)).map(String::valueOf).toList());
    started.add(process);
    return process;
  }

  private static String output(CommandRun process) throws Exception {
    return String.join("\n", succeeded(process.ended()).out());
  }
}
