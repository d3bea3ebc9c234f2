package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Shop;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.cluster.ClusterOfHosts.Place;
import io.holdfast.kit.Closing;
import io.holdfast.kit.Directories;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.system.WorkDirectory;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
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

  @Closing
  private final List<TestHost> machines = new ArrayList<>();
  @Closing
  private final List<TestHost> withoutActors = new ArrayList<>();

  private void begin(int partitions) throws Exception {
    Path settings = Files.writeString(directory.resolve("settings.json"), "{\"journal\": {\"spillBytes\": 1}}");
    for (Place place : new ClusterOfHosts(directory).add(3, "--config", settings.toString(), "--expect", "3",
        "--partitions", String.valueOf(partitions))) {
      TestHost bare = place.host().plus("--http", ClusterOfHosts.freeAddress());
      withoutActors.add(bare);
      machines.add(bare.plus("--actors", Shop.StockActor.class.getName()));
    }
    TestHost.startAll(machines);
  }

  private static JsonObject health(TestHost host) throws Exception {
    return new JsonObject(HttpClient.newHttpClient().send(HttpRequest.newBuilder(
        URI.create("http://" + host.address("http") + "/health/ready")).build(), BodyHandlers.ofString()).body());
  }

  private void reserve(TestHost at, int expected) throws Exception {
    for (int key = 0; key < 12; key++) {
      at.call("stock/" + key, "reserve", "cart", "1");
      assertThat(at.call("stock/" + key, "reserved")).isEqualTo(String.valueOf(expected));
    }
  }

  /** When it is ready, the next host may go. */
  private void replaceDiskAndLoseNext(int reserved) throws Exception {
    TestHost wiped = machines.get(1);
    wiped.kill();
    WorkDirectory.deleteAll(wiped.data());
    wiped.start().awaitReady();
    machines.get(0).kill();
    reserve(wiped, reserved + 1);
  }

  @Test
  void withPartitionsAHostComesBackWithoutItsActorsAndThenWithoutItsData() throws Exception {
    begin(4);
    reserve(machines.get(0), 1);
    machines.get(1).stop();
    TestHost bare = withoutActors.get(1).start();
    bare.awaitNext("this host is not ready: it has no class for the actors of the type stock");
    assertThat(health(bare).getString("why")).contains("no class", "deploy the same classes");
    assertThat(succeeded(machines.get(2).run("cluster status")).text().replaceAll("\\s+", " "))
        .contains("Host " + bare.address("cluster") + " has no class");
    reserve(bare, 2);
    assertThat(bare.stop()).noneMatch(line -> line.startsWith("READY") || line.contains("leads partition"));
    replaceDiskAndLoseNext(2);
  }

  @Test
  void allHostsLoseTheirScratchFilesInTurnAndThenOneItsData() throws Exception {
    begin(1);
    reserve(machines.get(0), 1);
    TestHost client = machines.get(0);
    List<String> jobs = IntStream.range(0, JOBS).mapToObj(String::valueOf).toList();
    for (String job : jobs) {
      client.call("--create", "queue", "jobs", "put", job);
    }
    List<String> taken = new ArrayList<>();
    for (TestHost machine : machines) {
      until("all have their copies",
          () -> succeeded(client.run("cluster status")).text().contains("survives the loss of any one"));
      assertThat(Directories.list(machine.data().resolve("journal/scratch"))
          .filter(file -> file.toFile().delete()).count()).isPositive();
      int goal = taken.size() + JOBS / 4;
      until("the queue goes on", () -> {
        if (taken.size() < goal) { // it may be asked once more
          taken.addAll(client.run("call", "jobs", "get").out());
        }
        return taken.size() == goal;
      });
      machine.awaitNext("a scratch file in");
      machine.awaitNext("works again");
      until("it is ready", () -> health(machine).getBoolean("ready"));
    }
    assertThat(taken).isEqualTo(jobs.subList(0, taken.size()));
    replaceDiskAndLoseNext(1);
  }
}
