package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Skips.assumeMachine;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.durability.SmallDisks;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.Await;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Skips;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.model.ObjectCall;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedLock;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Accidents that the random faults of {@code ClusterFaultsIT} bring about only by chance, one by one. */
@ReleaseTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@StartsCluster
@Tag("lane:clusters") @Tag("journal/raft") @Tag("host/cluster")
class ClusterAccidentsIT {
  private static final int ROUNDS = Integer.getInteger("holdfast.crash.rounds", 2);
  private static final long PAUSE_MS = 1_500;
  private static final long PLANNING_MS = 3_000;

  private final Vertx vertx = Vertx.vertx();
  private final List<CommandRun> programs = new ArrayList<>();
  private ClusterOfHosts cluster;
  private SmallDisks disks;
  private TestHost owner;
  private List<TestHost> others;

  @BeforeAll
  void begin(@TempDir Path directory) throws Exception {
    cluster = new ClusterOfHosts(directory);
    cluster.add(3, "--expect", "3", "--declare", "first=list", "--declare", "second=list");
    disks = SmallDisks.mount(cluster.hosts().stream().map(TestHost::data).toList());
  }

  @BeforeEach
  void heal() throws Exception {
    disks.heal();
    cluster.startAll();
    for (TestHost host : cluster.hosts()) {
      awaitSpare(host, 1);
    }
    owner = cluster.owner();
    others = cluster.others();
  }

  @AfterAll
  void end() throws Exception {
    programs.forEach(CommandRun::close);
    cluster.close();
    disks.close();
    await(vertx.close(), "the end of Vert.x");
  }

  private <T> void until(String what, Supplier<Future<T>> question, Predicate<T> isSo) throws Exception {
    Await.until(what, () -> isSo.test(await(question.get(), what)));
  }

  private void awaitSpare(TestHost asked, int spare) throws Exception {
    SharedObjects objects = cluster.connect(vertx, asked);
    until("the cluster can lose " + spare + " hosts", objects.host()::clusterStatus,
        status -> status.available() && status.spare() == spare);
    await(objects.close(), "the end of a client");
  }

  /** More than the log has set aside on the disk. */
  private void writeMuch(TestHost through) throws Exception {
    writeMuch(cluster.connect(vertx, through));
  }

  private void writeMuch(SharedObjects objects) throws Exception {
    SharedDict<String, String> texts = objects.dict("texts", String.class, String.class);
    for (int i = 0; i < 4; i++) {
      until("a change is accepted", () -> texts.set("long", "x".repeat(300_000)).map(true)
          .recover(e -> e instanceof Unavailable ? Future.succeededFuture(false) : Future.failedFuture(e)), so -> so);
    }
    await(objects.close(), "the end of a client");
  }

  @Test
  void aCallOfAStockClientRunsOnceThoughAllHostsArePaused() throws Exception {
    PythonScript.assumeNewest();
    try (StockPythonClient one = StockPythonClient.start(cluster.placeOf(others.get(0)).python(), "first").get();
        StockPythonClient two = StockPythonClient.start(cluster.placeOf(others.get(1)).python(), "second").get()) {
      for (int round = 0; round < ROUNDS; round++) {
        long before = one.awaitAnswer() + two.awaitAnswer();
        for (TestHost host : cluster.hosts()) {
          host.signal("STOP");
        }
        await(vertx.timer(PAUSE_MS), "the end of the pause");
        for (TestHost host : cluster.hosts()) {
          host.signal("CONT");
        }
        assertThat(one.awaitAnswer() + two.awaitAnswer()).isGreaterThan(before);
      }
    }
  }

  @Test
  void aVoterWithAFullDiskIsNoCopyUntilItHasCaughtUp() throws Exception {
    assumeMachine(disks.areThere(), "no disk can be mounted");
    disks.fill(others.get(0).data());
    writeMuch(owner);
    awaitSpare(owner, 0);
    disks.heal();
    awaitSpare(owner, 1);
    others.get(1).kill();
    writeMuch(owner);
  }

  @Test
  void aVoterStartsAgainThoughItsDiskWasFullDuringAnElection() throws Exception {
    assumeMachine(disks.areThere(), "no disk can be mounted");
    TestHost full = others.get(0);
    disks.fill(full.data());
    owner.kill();
    owner.start().awaitReady();
    full.kill();
    disks.heal();
    full.start().awaitReady();
    writeMuch(full);
  }

  @Test
  void anOwnerWithAFullDiskHandsOver() throws Exception {
    assumeMachine(disks.areThere(), "no disk can be mounted");
    SharedObjects objects = cluster.connect(vertx, others.get(0)); // a handshake has less patience than a call
    disks.fill(owner.data());
    writeMuch(objects);
    assertThat(cluster.owner()).isNotSameAs(owner);
  }

  @Test
  void aJobOfFiveProgramsRunsOnceThoughTheOwnerIsKilledAtItsTime() throws Exception {
    List<SharedObjects> planners = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      planners.add(cluster.connect(vertx, others.get(i % 2), owner, others.get(1 - i % 2)));
    }
    SharedCounter runs = planners.get(0).counter("runs");
    await(runs.set(0), "the counter");
    for (int night = 1; night <= ROUNDS; night++) {
      heal();
      long timeMs = System.currentTimeMillis() + PLANNING_MS;
      await(Future.all(planners.stream().map(each -> each.schedule("plans").at("nightly", timeMs,
          ObjectCall.of("runs", "add", 1))).toList()), "the plans");
      long killMs = timeMs + night % 10 * 3 - 3; // before the run, amid it, or after it
      await(vertx.timer(Math.max(1, killMs - System.currentTimeMillis())), "the time of the job");
      owner.kill();
      until("the job is done", planners.get(0).schedule("plans")::size, jobs -> jobs == 0);
      assertThat(await(runs.get(), "the runs")).isEqualTo(night);
    }
    await(Future.all(planners.stream().map(SharedObjects::close).toList()), "the end of the clients");
  }

  private CommandRun start(String... command) throws IOException {
    programs.add(CommandRun.program(Path.of("."), Map.of("HOLDFAST_AUTHKEY", TestHost.KEY,
        "PYTHONPATH", "clients/python" + File.pathSeparator + "examples/employees"), List.of(command)));
    return programs.get(programs.size() - 1);
  }

  @Test
  void workersAndClientsLoseNothingWithTheOwner() throws Exception {
    String python = PythonScript.assumeForClient().program().toString();
    ClusterOfHosts.Place first = cluster.placeOf(owner);
    ClusterOfHosts.Place next = cluster.placeOf(others.get(0));
    SharedObjects objects = cluster.connect(vertx, owner, others.get(1));
    start(python, "clients/python/holdfast/worker.py", "staff", "--at", next.python(), "--processes", "1");
    until("the worker is attached", objects.host()::types,
        types -> types.stream().anyMatch(type -> type.name().equals("Employee")));
    List<String> employees = new ArrayList<>();
    for (Optional<String> name : List.of(Optional.of("ann"), Optional.<String>empty())) {
      employees.add(await(objects.host().create("Employee", name, DictValue.of("args", List.of("ann", 100))),
          "an object in the worker").name());
    }
    List<CommandRun> clients = new ArrayList<>(List.of(start(python, "src/test/python/owner_is_killed.py",
        TestHost.KEY, first.bridge(), next.bridge(), next.python().split(":")[1])));
    if (CommandRun.works("node", "--version")) {
      clients.add(start("node", "src/test/node/owner-is-killed.mjs", TestHost.KEY,
          first.bridge() + "," + next.bridge()));
    } else {
      Skips.goOnWithout("node");
    }
    SharedLock lock = objects.lock("java-lock");
    await(lock.acquire(), "the lock");
    for (CommandRun client : clients) {
      assertThat(client.awaitLine("")).isEqualTo("ready");
    }

    owner.kill();
    objects.within(lock, Duration.ofMillis(1)).release();
    for (CommandRun client : clients) {
      client.type("");
      client.endInput();
    }
    for (String employee : employees) {
      assertThat(await(objects.call(employee, "raise_salary", 10), employee)).isEqualTo(Value.of(110));
    }
    assertThat(await(objects.lock("java-lock").acquire(), "the lock, for another holder")).isTrue();
    for (CommandRun client : clients) {
      assertThat(client.awaitLine("")).isEqualTo("done");
    }
    assertThat(CommandRun.run(owner.data(), Map.of(), "journal", "check", "--data", ".").text().lines())
        .anyMatch(line -> line.contains(" objects, ")).noneMatch(line -> line.contains("schema"));
    await(objects.close(), "the end of a client");
  }
}
