package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Shop;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.system.WorkDirectory;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three hosts, as an operator runs them, and one accident each time. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 2_000)
@Tag("lane:rescues") @Tag("host/cluster")
class ComebackIT {
  private static final int JOBS = 60;

  @TempDir
  Path directory;

  private final List<Machine> machines = new ArrayList<>();
  private int partitions;

  private final class Machine {
    private final String cluster = ClusterOfHosts.freeAddress();
    private final String bridge = ClusterOfHosts.freeAddress();
    private final String http = ClusterOfHosts.freeAddress();
    private final Path data = directory.resolve("host" + machines.size());
    private CommandRun process;

    Machine() throws IOException {
      machines.add(this);
    }

    CommandRun start(boolean withActors) throws IOException {
      List<String> serve = new ArrayList<>(List.of("serve", "--config", "settings.json", "--data", data.toString(),
          "--cluster", cluster, "--bridge", bridge, "--http", http, "--expect", "3", "--cluster-secret-file", "secret",
          "--join", machines.stream().map(each -> each.cluster).collect(Collectors.joining(",")),
          "--partitions", String.valueOf(partitions)));
      if (withActors) {
        serve.addAll(List.of("--classpath", Path.of("target/test-classes").toAbsolutePath().toString(), "--actors",
            Shop.StockActor.class.getName()));
      }
      process = CommandRun.fork(directory, TestHost.WITH_KEY, serve.toArray(String[]::new));
      return process;
    }

    Ended run(String command, String... arguments) throws Exception {
      return CommandRun.run(directory, TestHost.WITH_KEY, Stream.of(command.split(" "), new String[] {"--at", bridge},
          arguments).flatMap(Stream::of).toArray(String[]::new));
    }

    String say(String command, String... arguments) throws Exception {
      return String.join("\n", succeeded(run(command, arguments)).out());
    }

    JsonObject health() throws Exception {
      return new JsonObject(HttpClient.newHttpClient().send(HttpRequest.newBuilder(
          URI.create("http://" + http + "/health/ready")).build(), BodyHandlers.ofString()).body());
    }
  }

  private void begin(int count) throws Exception {
    partitions = count;
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Files.writeString(directory.resolve("settings.json"), "{\"journal\": {\"spillBytes\": 1}}");
    while (machines.size() < 3) {
      new Machine();
    }
    for (Machine machine : machines) {
      machine.start(true);
    }
    for (Machine machine : machines) {
      machine.process.awaitBridge();
    }
  }

  @AfterEach
  void stop() {
    machines.forEach(machine -> machine.process.close());
  }

  private void reserve(Machine at, int expected) throws Exception {
    for (int key = 0; key < 12; key++) {
      at.say("call", "stock/" + key, "reserve", "cart", "1");
      assertThat(at.say("call", "stock/" + key, "reserved")).isEqualTo(String.valueOf(expected));
    }
  }

  /** When it is ready, the next host may go. */
  private void replaceDiskAndLoseNext(int reserved) throws Exception {
    Machine wiped = machines.get(1);
    wiped.process.kill().ended();
    WorkDirectory.deleteAll(wiped.data);
    wiped.start(true).awaitBridge();
    machines.get(0).process.kill().ended();
    reserve(wiped, reserved + 1);
  }

  @Test
  void withPartitionsAHostComesBackWithoutItsActorsAndThenWithoutItsData() throws Exception {
    begin(4);
    reserve(machines.get(0), 1);
    Machine bare = machines.get(1);
    bare.process.terminate().ended();
    bare.start(false).awaitError("this host is not ready: it has no class for the actors of the type stock");
    assertThat(bare.health().getString("why")).contains("no class", "deploy the same classes");
    assertThat(machines.get(2).say("cluster status").replaceAll("\\s+", " "))
        .contains("Host " + bare.cluster + " has no class");
    reserve(bare, 2);
    Ended ended = succeeded(bare.process.terminate().ended());
    assertThat(ended.out()).as("no READY line").isEmpty();
    assertThat(ended.err()).noneMatch(line -> line.contains("leads partition"));
    replaceDiskAndLoseNext(2);
  }

  @Test
  void allHostsLoseTheirScratchFilesInTurnAndThenOneItsData() throws Exception {
    begin(1);
    reserve(machines.get(0), 1);
    Machine client = machines.get(0);
    List<String> jobs = IntStream.range(0, JOBS).mapToObj(String::valueOf).toList();
    for (String job : jobs) {
      client.say("call", "--create", "queue", "jobs", "put", job);
    }
    List<String> taken = new ArrayList<>();
    for (Machine machine : machines) {
      until("all have their copies", () -> client.say("cluster status").contains("survives the loss of any one"));
      try (Stream<Path> files = Files.list(machine.data.resolve("journal/scratch"))) {
        assertThat(files.filter(file -> file.toFile().delete()).count()).isPositive();
      }
      int goal = taken.size() + JOBS / 4;
      until("the queue goes on", () -> {
        if (taken.size() < goal) { // it may be asked once more
          taken.addAll(client.run("call", "jobs", "get").out());
        }
        return taken.size() == goal;
      });
      machine.process.awaitError("a scratch file in");
      machine.process.awaitError("works again");
      until("it is ready", () -> machine.health().getBoolean("ready"));
    }
    assertThat(taken).isEqualTo(jobs.subList(0, taken.size()));
    replaceDiskAndLoseNext(1);
  }
}
