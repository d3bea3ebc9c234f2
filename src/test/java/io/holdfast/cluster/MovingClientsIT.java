package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.cli.NodeProgram;
import io.holdfast.client.SharedObjects;
import io.holdfast.durability.HostNetwork;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.types.SharedLock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that know all three hosts, while theirs is cut off. In each language, one client holds a lock and is idle,
 * and another makes a call.
 */
@ReleaseTest
@StartsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("lane:clusters") @Tag("bridge") @Tag("client") @Tag("clients/python") @Tag("clients/node")
class MovingClientsIT {
  private static final int HOSTS = 3;
  private static final int CLUSTER = 7880;
  private static final int BRIDGE = 7870;
  /** Raise it on a machine that is busy with other things. */
  private static final long MOVE_MS = Long.getLong("holdfast.move.ms", 3_000);
  private static final String OWNS = "this host owns the objects of the cluster now";

  private final List<TestHost> hosts = new ArrayList<>();
  private final List<SharedObjects> clients = new ArrayList<>();
  private final Map<String, CommandRun> programs = new LinkedHashMap<>();
  private HostNetwork network;
  private Vertx vertx;
  private int round;
  private SharedLock held;
  private SharedObjects active;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    HostNetwork.assumePossible();
    network = HostNetwork.open(HOSTS);
    vertx = Vertx.vertx();
    assumeTrue(network.canLosePackets(), "nft is not installed");
    Path secret = Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    for (int i = 0; i < HOSTS; i++) {
      hosts.add(new TestHost(directory.resolve("host" + i), List.of("--cluster", network.address(i) + ":" + CLUSTER,
          "--join", addresses(0, CLUSTER), "--expect", "3", "--cluster-secret-file", secret.toString(), "--bridge",
          network.address(i) + ":" + BRIDGE, "--python", "off")).on(network.on(i)).start());
    }
    for (TestHost host : hosts) {
      host.awaitReady();
    }
  }

  @AfterEach
  void recover() throws Exception {
    programs.values().forEach(CommandRun::close);
    programs.clear();
    heal();
    await(Future.join(clients.stream().map(SharedObjects::close).toList()), "the end of the clients");
    clients.clear();
    for (int i = 0; i < HOSTS; i++) {
      awaitService(i);
    }
  }

  @AfterAll
  void end() throws Exception {
    hosts.forEach(TestHost::close);
    hosts.forEach(TestHost::awaitEnd);
    if (network != null) {
      network.close();
      await(vertx.close(), "the end of Vert.x");
    }
  }

  @Test
  void clientsLeaveALeaderThatIsCutOff() throws Exception {
    int own = leader();
    assertThatClientsLeave(own, "a leader that is cut off", () -> cutOff(own));
  }

  @Test
  void clientsLeaveAFollowerThatIsCutOff() throws Exception {
    int own = (leader() + 1) % HOSTS;
    assertThatClientsLeave(own, "a follower that is cut off", () -> cutOff(own));
  }

  @Test
  void clientsLeaveASilentLeader() throws Exception {
    int own = leader();
    assertThatClientsLeave(own, "a silent leader", () -> drop(own, "0.0.0.0/0"));
  }

  @Test
  void clientsLeaveASilentFollower() throws Exception {
    int own = (leader() + 1) % HOSTS;
    assertThatClientsLeave(own, "a silent follower", () -> drop(own, "0.0.0.0/0"));
  }

  @Test
  void withoutAQuorumClientsStayAndTheirCallsWait() throws Exception {
    int own = leader();
    startClients(own);
    List<String> connections = connectionsAt(own);
    IntStream.range(0, HOSTS).forEach(this::cutOff);

    Future<Long> answer = call();
    await(vertx.timer(2 * MOVE_MS, TimeUnit.MILLISECONDS), "twice the time in which they would move");

    assertThat(answer.isComplete()).isFalse();
    assertThat(connectionsAt(own)).containsAll(connections).hasSizeGreaterThanOrEqualTo(2 * (programs.size() + 1));
    heal();
    awaitAnswers(answer);
    releaseLocks();
  }

  private void assertThatClientsLeave(int own, String which, Runnable trouble) throws Exception {
    startClients(own);
    String witness = "witness-" + round;
    await(connect(network.address(own) + ":" + BRIDGE).lock(witness).acquire(), "a lock");
    SharedObjects elsewhere = connect(network.address((own + 1) % HOSTS) + ":" + BRIDGE);

    trouble.run();
    long began = System.nanoTime();
    awaitAnswers(call());
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    System.out.println("all clients left " + which + " within " + took.toMillis() + " ms");

    // The client with one address has lost its lock, so the others would have lost theirs by now.
    await(elsewhere.lock(witness).acquire(), "the lock of a client that cannot move");
    releaseLocks();
    assertThat(took).isLessThan(Duration.ofMillis(MOVE_MS));
  }

  // ---------------------------------------------------------------- the clients

  private void startClients(int own) throws Exception {
    String all = addresses(own, BRIDGE);
    round++;
    programs.put("node", NodeProgram.start(Path.of("."), "src/test/node/moving.mjs", TestHost.KEY, all,
        "node-" + round));
    PythonScript.Interpreter python = PythonScript.newest().orElseGet(() -> abort("no Python is installed"));
    for (String kind : List.of("threads", "asyncio")) {
      programs.put(kind, CommandRun.program(Path.of("."), Map.of("PYTHONPATH", "clients/python"), List.of(
          python.program().toString(), "src/test/python/moving.py", TestHost.KEY, all, kind + "-" + round, kind)));
    }
    held = connect(all).lock("java-" + round);
    active = connect(all);
    await(held.acquire(), "a lock");
    await(active.counter("calls-" + round).add(1), "a call");
    for (CommandRun program : programs.values()) {
      program.awaitLine("ready");
    }
  }

  private SharedObjects connect(String addresses) throws Exception {
    clients.add(await(SharedObjects.connect(vertx, addresses, TestHost.KEY), "a connection"));
    return clients.get(clients.size() - 1);
  }

  private void tellPrograms() throws IOException {
    for (CommandRun program : programs.values()) {
      program.type("go on");
    }
  }

  private Future<Long> call() throws IOException {
    tellPrograms();
    return active.counter("calls-" + round).add(1);
  }

  private void awaitAnswers(Future<Long> ofJava) throws Exception {
    assertThat(await(ofJava, "the answer")).isEqualTo(2);
    for (Map.Entry<String, CommandRun> program : programs.entrySet()) {
      assertThat(program.getValue().awaitLine("answered")).as(program.getKey()).isEqualTo("answered 2");
    }
  }

  /** This fails for a client that has lost its lock. */
  private void releaseLocks() throws Exception {
    tellPrograms();
    await(held.release(), "the release");
    for (CommandRun program : programs.values()) {
      program.awaitLine("released");
    }
  }

  // ---------------------------------------------------------------- the hosts

  private String addresses(int first, int port) {
    return IntStream.range(first, first + HOSTS).mapToObj(i -> network.address(i % HOSTS) + ":" + port)
        .collect(Collectors.joining(","));
  }

  private int leader() {
    return hosts.indexOf(hosts.stream().max(Comparator.comparing(host -> host.latest(OWNS))).orElseThrow());
  }

  /** A host opens sessions only while it reaches the leader. */
  private void awaitService(int host) throws Exception {
    Future<SharedObjects> connected = SharedObjects.connect(vertx, network.address(host) + ":" + BRIDGE, TestHost.KEY);
    for (int attempt = 0; attempt < 10; attempt++) {
      connected = connected.recover(late -> SharedObjects.connect(vertx, network.address(host) + ":" + BRIDGE,
          TestHost.KEY));
    }
    await(connected.compose(objects -> objects.counter("served").add(1).eventually(objects::close)), "service");
  }

  private void cutOff(int host) {
    drop(host, network.address((host + 1) % HOSTS) + ", " + network.address((host + 2) % HOSTS));
  }

  private void drop(int host, String peers) {
    network.filter(host, "table ip trouble {\n"
        + "chain input {\ntype filter hook input priority 0\niif e0 ip saddr { " + peers + " } drop\n}\n"
        + "chain output {\ntype filter hook output priority 0\noif e0 ip daddr { " + peers + " } drop\n}\n}\n");
  }

  private void heal() {
    IntStream.range(0, HOSTS).forEach(host -> network.filter(host, "flush ruleset"));
  }

  /** The clients' ends of the connections to the host's bridge. */
  private List<String> connectionsAt(int host) throws Exception {
    List<String> command = new ArrayList<>(network.on(host));
    command.addAll(List.of("ss", "-Htn", "state", "established", "sport", "=", ":" + BRIDGE));
    try (CommandRun ss = CommandRun.program(Path.of("."), Map.of(), command)) {
      return ss.ended().out().stream().map(line -> line.strip().replaceFirst(".*\\s", "")).toList();
    }
  }
}
