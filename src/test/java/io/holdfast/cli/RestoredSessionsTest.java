package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static io.holdfast.kit.TestHost.KEY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.KeptHost;
import io.holdfast.host.TestCall;
import io.holdfast.host.session.Session;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.ClientId;
import io.holdfast.model.Wait;
import io.holdfast.types.HoldEnd;
import io.holdfast.types.SharedLock;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every way back to an earlier time ends the sessions of clients, and a planned move ends none. */
@Tag("lane:tools") @Tag("journal")
class RestoredSessionsTest {
  private static final long LEASE_MS = 600_000; // so that no session ends by itself
  /** The types that can be held, and the operation that waits for one and gives a fencing token. */
  private static final Map<String, String> HELD = Map.of("lock", "lease", "rlock", "lease", "condition", "lease",
      "rwlock", "lease_write", "semaphore", "lease", "bounded_semaphore", "lease");
  private static final String EXPORT = "journal export --at HOST file";
  private static final String BACKUP = "backup run --once --at HOST archive";

  @TempDir
  Path directory;
  private KeptHost host;
  private Bridge bridge;
  private int port;
  private long lastEntry;
  private long calls;

  /** The commands at the earlier time, and those after the host has stopped. */
  enum Way {
    RESTORE(BACKUP, "backup restore archive --data new"),
    IMPORT(EXPORT, "journal import --data new file"),
    PARTITIONS(EXPORT, "journal import --data all --partitions 2 --hosts 3 file",
        "journal export --data all/host-1 --data all/host-2 joined", "journal import --keep-numbers --data new joined"),
    CUT(EXPORT, "journal recover --to ENTRY");

    private final String save;
    private final List<String> back;

    Way(String save, String... back) {
      this.save = save;
      this.back = List.of(back);
    }
  }

  @AfterEach
  void stop() {
    if (host != null) {
      await(bridge.stop(), "the end of the bridge");
      host.close();
      host = null;
    }
  }

  private void start(String data) {
    start(data, 0);
  }

  private void start(String data, int at) {
    host = KeptHost.start(directory.resolve(data)).make("pool", "workers");
    host.call("", "set_paused", "all", false);
    bridge = await(Bridge.start(host.host(), new BridgeOptions(KEY.getBytes(UTF_8)).setAddress("127.0.0.1", at)),
        "a bridge");
    port = bridge.port();
  }

  private String address() {
    return "127.0.0.1:" + port;
  }

  private void run(String command) throws Exception {
    succeeded(CommandRun.run(directory, TestHost.WITH_KEY,
        command.replace("HOST", address()).replace("ENTRY", String.valueOf(lastEntry)).split(" ")));
  }

  private Value call(Session session, String object, String operation, Object... arguments) {
    TestCall call = new TestCall(object, operation, new Caller(session.id(), "main", ++calls, 1), Call.NO_DEADLINE,
        arguments).confirming();
    return await(call.sendTo(host.host()), object + " " + operation);
  }

  private static long token(Value grant) {
    return ((IntValue) ((DictValue) grant).get("token")).value();
  }

  /** A client holds one of everything, and a schedule waits in the middle of a call. */
  private Session holdEverything() throws Exception {
    Files.writeString(directory.resolve("empty"), """
        {"holdfast":"export","version":1,"node":"n","numbers":1,"sessions":true}
        {"end":true,"objects":0,"facts":0,"sessions":0,"answers":0,"drops":0}
        """);
    run("journal import empty"); // puts the fencing tokens ahead of the clock, so that a restart does not raise them
    start("data");
    Session client = host.session(LEASE_MS);
    HELD.forEach((type, operation) -> {
      host.make(type, type);
      call(client, type, operation);
    });
    host.make("rlock", "unowned", "owned", false);
    call(client, "unowned", "acquire");
    host.make("queue", "jobs").call("jobs", "put_many", List.of("leased", "unconfirmed"));
    call(client, "jobs", "lease", LEASE_MS);
    call(client, "jobs", "get");
    host.make("queue", "full", "maxsize", 1).call("full", "put", "first");
    host.make("schedule", "plan").call("plan", "after", "job", 0,
        Map.of("object", "full", "op", "put", "args", List.of("scheduled")), LEASE_MS);
    until("the job runs", () -> job("running").equals(Value.of(true)));
    return client;
  }

  private Value job(String field) {
    return ((DictValue) host.call("plan", "job", "job")).get(field);
  }

  private void requireThatTheJobRunsOnce() {
    assertThat(host.call("full", "get")).isEqualTo(Value.of("first"));
    assertThat(host.call("full", "get")).isEqualTo(Value.of("scheduled"));
    until("the job has ended", () -> ((DictValue) host.call("plan", "describe")).toString().contains("'running': 0"));
    assertThat(host.call("full", "size")).isEqualTo(Value.of(0));
  }

  @LongTest
  @Test
  void afterARestoreWhatAClientHeldIsFreeAndAScheduleGoesOn() throws Exception {
    goBack(Way.RESTORE);
  }

  @LongTest
  @ParameterizedTest
  @EnumSource(names = "RESTORE", mode = EnumSource.Mode.EXCLUDE)
  void theOtherWaysBackDoTheSame(Way way) throws Exception {
    goBack(way);
  }

  private void goBack(Way way) throws Exception {
    Session client = holdEverything();
    run(way.save);
    lastEntry = new LogFiles(directory.resolve("data/journal")).last().getIndex();
    call(client, "lock", "release");
    long lostToken = token(call(client, "lock", "lease"));
    stop();
    for (String command : way.back) {
      run(command);
    }
    String data = way == Way.CUT ? "data" : "new";
    run("journal check --data " + data);
    start(data);

    assertThatThrownBy(() -> host.resume(client)).isInstanceOf(Denied.class);
    assertThatThrownBy(() -> host.call(client, 1, "jobs", "get")).as("a repeated call").isInstanceOf(Denied.class);
    Session next = host.session(LEASE_MS);
    HELD.forEach((type, operation) -> assertThat(token(call(next, type, operation))).isGreaterThan(lostToken));
    assertThat(List.of(host.call("jobs", "get"), host.call("jobs", "get")))
        .containsExactlyInAnyOrder(Value.of("leased"), Value.of("unconfirmed"));
    assertThat(host.call("jobs", "size")).isEqualTo(Value.of(0));
    requireThatTheJobRunsOnce();

    assertThat(host.call("unowned", "locked")).isEqualTo(Value.of(true));
    host.call("", "end_session", ClientId.of(client.id()));
    until("an operator has freed it", () -> host.call("unowned", "locked").equals(Value.of(false)));
  }

  @ReleaseTest
  @Test
  void aPlannedMoveKeepsTheSessionsWithTheirLocksAndAnswers() throws Exception {
    Session client = holdEverything();
    stop();
    run("journal export file");
    run("journal import --keep-numbers --data new file");
    start("new");
    assertThat(host.call(host.resume(client), calls, "jobs", "get")).isEqualTo(Value.of("unconfirmed"));
    call(client, "lock", "release");
    assertThat(host.call("jobs", "size")).isEqualTo(Value.of(0));
    requireThatTheJobRunsOnce();
  }

  @Test
  void aSessionThatAnObjectOfAnUnknownTypeNamesStaysWithAnotherSecret() throws Exception {
    Files.writeString(directory.resolve("file"), """
        {"holdfast":"export","version":1,"node":"n","numbers":50,"sessions":true}
        {"type":"poller","facts":{"connected":{"id":"string"}}}
        {"session":"n/client","secret":"AQI=","lease_ms":60000,"user":""}
        {"session":"n/poller","secret":"AQI=","lease_ms":60000,"user":""}
        {"object":"p","incarnation":1,"type":"poller","options":{},"fact_number":1}
        {"fact":["connected",{"id":"n/poller"}]}
        {"end":true,"objects":1,"facts":1,"sessions":2,"answers":0,"drops":0}
        """);
    run("journal import file");
    run("journal export again");
    assertThat(Files.readAllLines(directory.resolve("again"))).filteredOn(line -> line.startsWith("{\"session\""))
        .singleElement().asString().contains("n/poller").doesNotContain("\"AQI=\"");
  }

  @ReleaseTest
  @StartsCluster
  @Test
  void inAClusterEachPartitionReleasesWhatTheClientHeld() throws Exception {
    Session client = holdEverything();
    List<String> tags = List.of("{a}", "{b}", "{c}", "{d}");
    for (String tag : tags) {
      host.make("lock", tag + "lock").make("queue", tag + "jobs").call(tag + "jobs", "put", 7);
      call(client, tag + "lock", "acquire");
      call(client, tag + "jobs", "get");
    }
    run(BACKUP);
    stop();
    run("backup restore archive --data new --partitions 4");
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    try (TestHost cluster = new TestHost(directory, List.of("--data", "new", "--cluster", ClusterOfHosts.freeAddress(),
        "--cluster-secret-file", "secret")).start()) {
      cluster.call("", "set_paused", "all", "false");
      for (String tag : tags) {
        assertThat(cluster.call(tag + "lock", "acquire", "wait=30000")).isEqualTo("true");
        assertThat(cluster.call(tag + "jobs", "get")).isEqualTo("7");
      }
      assertThat(cluster.call("full", "get") + cluster.call("full", "get")).contains("first", "scheduled");
    }
  }

  /** Each client holds one lock at the backup, and exchanges it for another before the restore. */
  @ReleaseTest
  @Test
  void clientsThatOutliveARestoreLearnOfItAndWorkersComeBack() throws Exception {
    PythonScript.assumeNewest();
    start("data");
    Vertx vertx = Vertx.vertx();
    try (CommandRun node = NodeProgram.start(Path.of("."), "src/test/node/restored.mjs", address(), KEY);
        CommandRun python = CommandRun.program(Path.of("."), Map.of("PYTHONPATH", "clients/python"),
            List.of(PythonScript.newest().orElseThrow().program().toString(), "src/test/python/restored.py", address(),
                KEY))) {
      SharedObjects java = await(SharedObjects.connect(vertx,
          BridgeAddress.of(address(), KEY).withLeaseMs(LEASE_MS).withPatienceMs(LEASE_MS)), "a client");
      SharedLock earlier = java.lock("java earlier");
      SharedLock later = java.lock("java later");
      await(later.acquire().compose(held -> later.release()).compose(free -> earlier.acquire()), "the earlier lock");
      node.awaitLine("HOLDS");
      python.awaitLine("HOLDS");
      run(BACKUP);
      await(earlier.release(), "the release");
      Future<HoldEnd> lost = later.lost(await(later.lease(LEASE_MS, Wait.ofMillis(0)), "a later lock").orElseThrow());
      for (CommandRun client : List.of(node, python)) {
        client.type("go on");
        client.awaitLine("EXCHANGED");
      }
      stop();
      run("backup restore archive --data new");
      start("new", port);

      Session next = host.session(LEASE_MS);
      for (String client : List.of("java", "python", "node")) {
        assertThat(call(next, client + " earlier", "acquire", 0)).as(client).isEqualTo(Value.of(true));
      }
      assertThat(await(lost, "the loss")).isEqualTo(HoldEnd.SESSION_ENDED);
      await(later.acquire(), "the lock in a new session");
      succeeded(node.ended());
      succeeded(python.ended());
    } finally {
      await(vertx.close(), "the end of Vert.x");
    }
  }
}
