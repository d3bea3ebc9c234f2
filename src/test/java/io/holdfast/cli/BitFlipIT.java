package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.cluster.ClusterOfHosts.Place;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.kit.BitFlips;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Replays;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flips bits in every kind of file that {@code holdfast serve} has, alone and in a cluster, running and stopped. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 2_000)
@Tag("lane:rescues") @Tag("journal") @Tag("journal/raft")
class BitFlipIT {
  private static final int DEBTS = 100;

  @TempDir
  private Path directory;
  private final Random random = Seeds.random(7);
  private final Vertx vertx = Vertx.vertx();
  private final List<DamagedHost> hosts = new ArrayList<>();

  private final class DamagedHost {
    private final TestHost process;
    private final String bridge;
    private final Path data;

    DamagedHost(TestHost host) throws IOException {
      process = host.plus("--config", directory + "/settings.json", "--actors", DebtActor.class.getName())
          .asProcess("-Dholdfast.test.scrubRestMs=1").withKeyInFile();
      bridge = host.address("bridge");
      data = host.data();
    }

    Ended run(String command) throws Exception {
      return CommandRun.run(directory, TestHost.WITH_KEY, (command + " --at " + bridge).split(" "));
    }

    /** Returns whether all reads were answered. Each answer must be right. */
    boolean readsAll() throws Exception {
      Future<SharedObjects> client = SharedObjects.connect(vertx, bridge, TestHost.KEY);
      List<Future<String>> reads = IntStream.range(0, DEBTS)
          .mapToObj(key -> client.compose(objects -> objects.actor(Debt.class, "" + key).read())).toList();
      Future.join(reads).eventually(() -> client.compose(SharedObjects::close)).otherwiseEmpty().await();
      IntStream.range(0, DEBTS).filter(key -> reads.get(key).succeeded())
          .forEach(key -> assertThat(reads.get(key).result()).isEqualTo(Debt.answerFor(key + " owes 1000")));
      return reads.stream().allMatch(Future::succeeded);
    }

    /** Flips a bit in a file of that kind. Empty if the host has none now. */
    Optional<Path> damage(String kind) throws IOException {
      Optional<Path> file = BitFlips.byKind(data).getOrDefault(kind, List.of()).stream().findFirst();
      try {
        if (file.isPresent()) {
          BitFlips.anywhere(file.get(), random);
          BitFlips.inText(file.get(), "owes 1");
        }
        return file;
      } catch (NoSuchFileException replacedMeanwhile) {
        return Optional.empty();
      }
    }

    void awaitRepairOf(Path file) {
      until("the repair of " + file, () -> {
        String top = String.join(" ", run("top --once").out()).replaceAll("\\s+", " ");
        return top.contains(file.toString().replaceAll("log_inprogress.*", "log_")) && top.contains("was replaced")
            && !top.contains("is damaged (") && readsAll();
      });
    }
  }

  @AfterEach
  void stop() {
    hosts.forEach(host -> host.process.close());
    vertx.close().await();
  }

  private void startAll() throws Exception {
    TestHost.startAll(hosts.stream().map(host -> host.process).toList());
  }

  /** Without the host's numbers, and the progress of ended sessions, which a snapshot forgets. */
  private static List<String> objectsIn(Ended export) {
    return succeeded(export).out().stream().skip(1).filter(line -> !line.startsWith("{\"progress")).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void eachReadAndEachExportIsRightOrFails(int count) throws Exception {
    Files.writeString(directory.resolve("settings.json"), "{\"journal\": {\"spillBytes\": 2000}}");
    for (Place place : new ClusterOfHosts(directory).add(count, "--expect", "3")) {
      hosts.add(new DamagedHost(count > 1 ? place.host() : place.host().with("--bridge", place.bridge())));
    }
    startAll();
    DamagedHost first = hosts.get(0);
    SharedObjects client = SharedObjects.connect(vertx, first.bridge, TestHost.KEY).await();
    for (int key = 0; key < DEBTS; key++) {
      client.actor(Debt.class, "" + key).write(key + " owes 1000").await();
      client.queue("jobs", String.class).put("job " + key + " owes 1000").await();
    }
    client.close().await();
    List<String> exported = objectsIn(first.run("journal export --without-sessions -"));

    for (String kind : List.of("current/log_inprogress", "sm/snapshot", "scratch/actors")) {
      for (DamagedHost host : hosts) { // the leader and the followers
        Path file = host.damage("journal/" + kind).orElseThrow();
        host.readsAll();
        host.awaitRepairOf(file);
      }
    }
    assertThat(objectsIn(first.run("journal export --without-sessions -"))).isEqualTo(exported);
    for (DamagedHost host : hosts) {
      host.process.stop();
      succeeded(CommandRun.run(directory, Map.of(), "journal", "check", "--data", host.data.toString()));
    }
    damageEachKindWhileStopped(first, exported);

    startAll();
    for (String kind : BitFlips.byKind(first.data).keySet()) { // all at once, beyond repair
      first.damage(kind);
      first.readsAll();
      assertRightOrFailed(first.run("journal export --without-sessions -"), exported);
    }
  }

  private static void assertRightOrFailed(Ended export, List<String> exported) {
    if (export.code() == 0) {
      assertThat(objectsIn(export)).isEqualTo(exported);
    }
  }

  private void damageEachKindWhileStopped(DamagedHost host, List<String> exported) throws Exception {
    Path intact = directory.resolve("intact");
    Replays.copy(host.data, intact);
    for (String kind : BitFlips.byKind(intact).keySet()) {
      host.damage(kind);
      assertRightOrFailed(CommandRun.run(directory, Map.of(), "journal", "export", "--without-sessions", "--data",
          host.data.toString(), "-"), exported);
      if (hosts.size() == 1) { // a voter that has run must not get its earlier files back
        host.process.start();
        until("a start or a refusal", () -> host.process.command().endsWithin(200) || host.readsAll()
            || kind.equals("authkey") && host.run("ls").err().toString().contains("key"));
        host.process.kill();
      }
      LogFiles.deleteAll(host.data);
      Replays.copy(intact, host.data);
    }
  }
}
