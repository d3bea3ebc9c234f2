package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Replays;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts from the launcher, with default settings, hold a queue that is larger than their heap. */
@ReleaseTest
@Tag("lane:heaps") @Tag("types") @Tag("journal")
class BacklogIT {
  private static final int JOB_BYTES = 10_000;
  /** With the optimizing compiler, which pays for so many bytes. */
  private static final String SINGLE = "-XX:+UseSerialGC -Xmx96m";
  private static final String VOTER = "-XX:+UseSerialGC -Xmx128m "
      + "-Dholdfast.test.electionTimeoutMs=3000";
  private static final int JOBS = 30_000;

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final NumberedJobs jobs = new NumberedJobs(JOB_BYTES);
  @Closing
  private final List<TestHost> hosts = new ArrayList<>();

  static SharedQueue<String> queue(SharedObjects client) {
    return client.within(client.queue("jobs", String.class), Duration.ofMinutes(2));
  }

  private TestHost single(String name) {
    hosts.add(new TestHost(directory.resolve(name),
        List.of("--bridge", "127.0.0.1:0", "--python", "off", "--http", "127.0.0.1:0")).byLauncher(SINGLE));
    return hosts.get(hosts.size() - 1);
  }

  private SharedObjects connect(JsonObject ready) throws Exception {
    return await(SharedObjects.connect(vertx, ready.getString("bridge"), TestHost.KEY), "a connection");
  }

  private void journal(String command, TestHost host) throws Exception {
    CommandRun.byLauncher(directory, SINGLE, "journal", command, "export.jsonl", "--data", host.data().toString());
  }

  private static double bytesInMetrics(JsonObject ready) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + ready.getString("http") + "/metrics"))
        .header("Authorization", "Bearer " + TestHost.KEY).version(HttpClient.Version.HTTP_1_1).build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofLines()).body()
        .filter(line -> line.startsWith("holdfast_queues_on_disk_bytes"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
  }

  @Test
  void aBacklogOutlivesAKillAnExportAndAnImport() throws Exception {
    TestHost host = single("first");
    JsonObject ready = host.start().awaitReady();
    SharedObjects client = connect(ready);
    jobs.put(queue(client), JOBS);
    Value onDisk = await(client.describe("jobs"), "its description").entries().get(Value.of("items_on_disk"));
    assertThat(((IntValue) onDisk).value()).isGreaterThan(JOBS * 9 / 10);
    assertThat(bytesInMetrics(ready)).isGreaterThan(0.9 * JOBS * JOB_BYTES);

    SharedQueue<String> from = queue(client);
    SharedQueue<String> to = client.queue("moved", String.class);
    int moved = 400; // more than the heap has of them
    await(client.together(calls -> {
      for (int i = 0; i < moved; i++) {
        calls.of(to).put(calls.result(calls.of(from).get()));
      }
    }), "a batch over two queues");
    jobs.take(to, moved);
    await(client.close(), "the end of the session");
    host.kill();

    SharedObjects next = connect(host.start().awaitReady());
    jobs.take(queue(next), 1_000);
    await(next.close(), "the end of the session");
    host.stop();
    assertThat(host.data().resolve("journal/scratch")).doesNotExist();
    assertThat(Replays.compare(host.data().resolve("journal"))).isTrue();

    TestHost copy = single("copy");
    journal("export", host);
    journal("import", copy);
    SharedQueue<String> imported = queue(connect(copy.start().awaitReady()));
    jobs.take(imported, jobs.waiting());
    assertThat(await(imported.size(), "its size")).isZero();
  }

  @Test
  @StartsCluster
  void aBacklogGoesToAVoterThatWasAwayAndFromLeaderToLeader() throws Exception {
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory)) {
      cluster.add(3, "--expect", "3").forEach(place -> hosts.add(place.host().byLauncher(VOTER)));
      cluster.startAll();
      TestHost first = cluster.owner();
      TestHost late = cluster.others().get(0);
      TestHost third = cluster.others().get(1);
      SharedObjects client = cluster.connect(vertx, first);
      jobs.put(queue(client), 100);
      late.kill();
      jobs.put(queue(client), JOBS / 2);

      late.start().awaitReady(); // the log was shortened, so it gets a snapshot
      third.kill();
      jobs.take(queue(client), 1_000); // which needs the late one for its quorum
      for (TestHost next : List.of(late, first)) {
        await(client.host().clusterMove(Optional.of(cluster.placeOf(next).cluster())), "a move");
        jobs.take(queue(client), 1_000);
      }
      assertThat(await(queue(client).size(), "its size")).isEqualTo(jobs.waiting());
      assertThat(first.log()).as("what it has read after it had handed over").contains("read the checkpoint");
      assertThat(cluster.logs()).doesNotContain("OutOfMemory");
    }
  }
}
