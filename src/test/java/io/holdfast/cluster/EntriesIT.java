package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.Room.Post;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.value.DictValue;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts from the launcher hold one actor that is more than twice as large as their heap. */
@ReleaseTest
@Tag("lane:heaps") @Tag("actor")
class EntriesIT {
  private static final int POST_BYTES = 4_000;
  private static final int POSTS = 70_000;
  /** With the optimizing compiler, which pays for so many bytes. */
  private static final String JAVA = "-XX:+UseSerialGC -Xmx128m -Dholdfast.test.electionTimeoutMs=3000";
  private static final List<String> ROOMS = List.of("--classpath",
      Path.of("target/test-classes").toAbsolutePath().toString(), "--actors", RoomActor.class.getName());

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final List<TestHost> hosts = new ArrayList<>();
  private long posted;

  private static Post postOf(long number) {
    return new Post("author " + number, Character.toString('a' + (int) (number % 26)).repeat(POST_BYTES));
  }

  private static Room room(SharedObjects client) {
    return client.within(client.actor(Room.class, "lobby"), Duration.ofMinutes(3));
  }

  private void post(SharedObjects client, int count) throws Exception {
    Room room = room(client);
    long first = posted;
    NumberedJobs.call(count, 64, each -> room.post(postOf(first + each)));
    posted += count;
  }

  private void readAll(SharedObjects client) throws Exception {
    assertThat(await(client.describe("room/lobby"), "its description").get("entries"))
        .isEqualTo(DictValue.of("posts", posted));
    for (long next = posted; next > 0;) {
      List<Post> page = await(room(client).before(next, 250), "a page");
      assertThat(page).isNotEmpty();
      for (Post post : page) {
        assertThat(post).isEqualTo(postOf(--next));
      }
    }
  }

  private TestHost single(String name) throws IOException {
    Path settings = Files.writeString(directory.resolve("settings.json"),
        "{\"quotas\": [{\"names\": \"room/small\", \"bytes\": 5000}]}");
    List<String> arguments = new ArrayList<>(ROOMS);
    arguments.addAll(List.of("--bridge", "127.0.0.1:0", "--python", "off", "--config", settings.toString()));
    hosts.add(new TestHost(directory.resolve(name), arguments).byLauncher(JAVA));
    return hosts.get(hosts.size() - 1);
  }

  private SharedObjects start(TestHost host) throws Exception {
    return await(SharedObjects.connect(vertx, host.start().awaitReady().getString("bridge"), TestHost.KEY),
        "a connection");
  }

  private void journal(String command, TestHost host) throws Exception {
    CommandRun.byLauncher(directory, JAVA, "journal", command, "export.jsonl", "--data", host.data().toString());
  }

  @Test
  void aRoomOutlivesAKillAnExportAndAnImportAndCountsForItsQuota() throws Exception {
    TestHost host = single("first");
    SharedObjects client = start(host);
    post(client, POSTS);
    await(client.actor(Room.class, "small").post(postOf(0)), "a post");
    await(client.actor(Room.class, "small").post(postOf(1)), "the post that uses up the quota");
    await(client.close(), "the end of the session");
    host.kill();

    client = start(host);
    readAll(client);
    Room small = client.actor(Room.class, "small");
    assertThatThrownBy(small.post(postOf(2))::await).isInstanceOf(TooLarge.class).hasMessageContaining("quota");
    await(small.close(), "a deletion");
    assertThat(await(small.post(postOf(0)), "a post")).isZero();
    post(client, 1_000);
    await(client.close(), "the end of the session");
    host.stop();

    TestHost copy = single("copy");
    journal("export", host);
    journal("import", copy);
    readAll(start(copy));
    assertThat(host.log() + copy.log()).doesNotContain("OutOfMemory");
  }

  @Test
  @StartsCluster
  void aRoomOutlivesItsLeaderAndGoesToANewVoter() throws Exception {
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory)) {
      String[] arguments = Stream.concat(Stream.of("--expect", "3"), ROOMS.stream()).toArray(String[]::new);
      cluster.add(3, arguments).forEach(place -> hosts.add(place.host().byLauncher(JAVA)));
      cluster.startAll();
      TestHost first = cluster.owner();
      SharedObjects client = cluster.connect(vertx, cluster.others().toArray(TestHost[]::new));
      post(client, POSTS);
      first.kill();
      post(client, 1_000);

      ClusterOfHosts.Place added = cluster.add(1, arguments).get(0);
      hosts.add(added.host().byLauncher(JAVA));
      added.host().start().awaitReady(); // the log was shortened, so it gets a snapshot
      await(client.host().clusterMove(Optional.of(added.cluster())), "a move");
      post(client, 1_000);
      readAll(client);
      assertThat(added.host().log()).contains("this host owns the objects");
      assertThat(cluster.logs()).doesNotContain("OutOfMemory");
    }
  }
}
