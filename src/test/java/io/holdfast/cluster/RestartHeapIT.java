package io.holdfast.cluster;

import static io.holdfast.cluster.BacklogIT.queue;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Campaign;
import io.holdfast.actor.Hoard;
import io.holdfast.actor.Hoard.Input;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.KeptHost;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentWriter;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.LogHead;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Release;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.model.Wait;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.TaskUse;
import io.holdfast.types.Delivery;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Hosts start again with the heap that they ran with, or say how much they need. */
@LongTest
@Tag("lane:heaps") @Tag("actor") @Tag("types") @Tag("journal")
class RestartHeapIT {
  private static final String JAVA = "-XX:+UseG1GC -XX:TieredStopAtLevel=1 -Dholdfast.test.electionTimeoutMs=3000 -D"
      + Hoard.PAUSE_SECONDS + "=5 ";
  private static final String SMALL = JAVA + "-Xmx80m";
  private static final String SMALL_VOTER = JAVA + "-Xmx112m"; // Ratis and Hazelcast take their share
  private static final String LARGE = JAVA + "-Xmx384m";
  /** So many texts of 50 KB do not fit into the small heap beside the host itself. */
  private static final int TEXTS = 1_500;
  private static final int TEXTS_OF_VOTER = 2_200;
  private static final String MAIL_IS_UP = " -D" + Hoard.MAIL + "=up";
  private static final int AT_ONCE = 200;
  private static final long HOUR_MS = 3_600_000;

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final List<TestHost> hosts = new ArrayList<>();

  private TestHost single() {
    hosts.add(new TestHost(directory, List.of("--bridge", "127.0.0.1:0", "--python", "off")));
    return hosts.get(0);
  }

  private SharedObjects start(TestHost host, String javaOptions) throws Exception {
    String bridge = host.asProcess(("-XX:-UseSerialGC " + javaOptions).split(" +")).start().at("bridge");
    return await(SharedObjects.connect(vertx, bridge, TestHost.KEY), "a connection");
  }

  /** Each job has an error of its own, and they become due in another order than they came. */
  private static void putAndFail(SharedQueue<String> queue, int jobs, int bytes) throws Exception {
    NumberedJobs.call(jobs / AT_ONCE, 2, i -> queue.putMany(Collections.nCopies(AT_ONCE, "x".repeat(bytes))));
    for (int failed = 0; failed < jobs;) {
      List<Delivery<String>> some = await(queue.leaseMany(AT_ONCE, HOUR_MS, Wait.none()), "leases");
      NumberedJobs.call(some.size(), AT_ONCE, i -> queue.fail(some.get(i).id(), "e".repeat(500) + some.get(i).id(),
          true, HOUR_MS + some.get(i).id() * 7_919 % HOUR_MS));
      failed += some.size();
    }
  }

  private static long bytesOf(File file) {
    File[] inside = file.listFiles();
    return inside == null ? file.length() : Stream.of(inside).mapToLong(RestartHeapIT::bytesOf).sum();
  }

  private void clearAndAwaitTheSpace(SharedQueue<String> queue, int jobs) throws Exception {
    assertThat(await(queue.job(jobs / 2), "a job").orElseThrow().error()).contains("e".repeat(500) + jobs / 2);
    assertThat(await(queue.clear(), "the end of the backlog")).isEqualTo(jobs);
    for (TestHost host : hosts) {
      until("the space of the backlog", () -> bytesOf(host.data().toFile()) < 20 << 20);
      assertThat(host.log()).doesNotContain("OutOfMemory");
    }
  }

  @Test
  @ReleaseTest
  void aBacklogWhoseJobsAllFailOutlivesAKillAndItsSpaceComesBack() throws Exception {
    TestHost host = single();
    SharedObjects client = start(host, SMALL);
    putAndFail(queue(client), 40_000, 2_000);
    await(client.close(), "the end of the session");
    host.kill();
    clearAndAwaitTheSpace(queue(start(host, SMALL)), 40_000);
  }

  /** No snapshot is due, so the log that the follower replays is larger than its heap. */
  @Test
  @StartsCluster
  @ReleaseTest
  void soDoesThatOfAFollower() throws Exception {
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory)) {
      Path settings = Files.writeString(directory.resolve("settings.json"),
          "{\"journal\": {\"snapshotBytes\": 1000000000}}");
      cluster.add(3, "--expect", "3", "--config", settings.toString())
          .forEach(place -> hosts.add(place.host().byLauncher(SMALL_VOTER)));
      cluster.startAll();
      SharedQueue<String> queue = queue(cluster.connect(vertx, cluster.owner()));
      putAndFail(queue, 12_000, 10_000);
      TestHost follower = cluster.others().get(0);
      follower.kill();
      follower.start().awaitReady();
      clearAndAwaitTheSpace(queue, 12_000);
    }
  }

  @Test
  @ReleaseTest
  void aDelayedJobThatSeemsLargerThanAQuarterOfTheHeapReachesAConsumerThatWaits() throws Exception {
    SharedQueue<Value> queue = start(single(), SMALL).queue("large", Value.class);
    Value job = new ListValue(Collections.nCopies(375_000, Value.none()));
    await(queue.put(job, Wait.none(), 2_000), "a put");
    assertThat(await(queue.get(Wait.forever()), "the job").equals(job)).isTrue();
  }

  // ---------------------------------------------------------------- actors

  private TestHost withActors() throws Exception {
    hosts.add(new TestHost(directory,
        Stream.concat(Stream.of("--bridge", "127.0.0.1:0", "--python", "off"), Hoard.deployment().stream()).toList()));
    return hosts.get(0);
  }

  private static void pile(SharedObjects client, Input input, int actors, int each, int bytes) throws Exception {
    NumberedJobs.call(actors, each == 1 ? 16 : 2, key -> client.actor(Hoard.class, "" + key).pile(input, each, bytes));
  }

  private static ActorUse use(SharedObjects client, String type) {
    return client.host().overview().await().actors().stream().filter(use -> use.type().equals(type))
        .findAny().orElseThrow();
  }

  private static long pending(SharedObjects client) {
    ActorUse use = use(client, "hoard");
    return use.waiting() + use.tasks().stream().mapToLong(TaskUse::open).sum();
  }

  /** Each key has used its slot of this hour, and has a task that waits. */
  @Test
  @ReleaseTest
  void aHundredThousandKeysOfARateFitIntoTheHeap() throws Exception {
    String heap = JAVA + "-Xmx256m";
    TestHost host = single().plus("--classpath", Hoard.deployment().get(1),
        "--actors", Campaign.CampaignActor.class.getName(), "--tasks", Campaign.Provider.class.getName());
    hosts.set(0, host);
    SharedObjects client = start(host, heap);
    NumberedJobs.call(2_000, 4, i -> client.actor(Campaign.class, "" + i).mail("hourly", i % 1_000 + " #", 100));
    awaitOnlyLimitedTasks(client, 100_000);
    awaitOnlyLimitedTasks(restart(host, client, heap), 0); // a new leader takes each key for idle
    assertThat(host.log()).doesNotContain("OutOfMemory");
  }

  private static void awaitOnlyLimitedTasks(SharedObjects client, long count) throws Exception {
    for (long open = count + 100_000; open >= count; open -= 10_000) { // in steps, because each wait has a time limit
      long most = open;
      until(most + " open tasks", () -> use(client, "campaign").tasks().get(0).open() <= most);
    }
    until("the rest is limited", () -> use(client, "campaign").tasks().get(0).rateLimited().orElse(0L) == count);
  }

  private SharedObjects restart(TestHost host, SharedObjects client, String javaOptions) throws Exception {
    await(queue(client).put("unrelated"), "a put");
    await(client.close(), "the end of the session");
    host.kill();
    SharedObjects next = start(host, javaOptions);
    await(queue(next).put("unrelated"), "a put");
    return next;
  }

  private void assertEachMailIsCountedOnce(SharedObjects client, int actors, int each) throws Exception {
    for (int key = 0; key < actors; key++) {
      Hoard actor = client.actor(Hoard.class, "" + key);
      until("the mails of actor " + key, () -> actor.mails().await() >= each);
    }
    until("empty outboxes", () -> pending(client) == 0);
    NumberedJobs.call(actors, 16, key -> client.actor(Hoard.class, "" + key).mails().expecting(all -> all == each));
    hosts.forEach(host -> assertThat(host.log()).doesNotContain("OutOfMemory"));
  }

  /** No input fits into the heap. */
  @ParameterizedTest
  @EnumSource
  @ReleaseTest
  void aHostStartsAgainWithTheHeapThatItRanWith(Input input) throws Exception {
    TestHost host = withActors();
    SharedObjects first = start(host, SMALL);
    pile(first, input, TEXTS, 1, 50_000);
    SharedObjects client = restart(host, first, SMALL);

    int waiting = input == Input.TASK ? TEXTS : input == Input.MESSAGE || input == Input.REQUEST ? TEXTS - 100 : 0;
    until(waiting + " calls that wait", () -> pending(client) == waiting);
    assertThat(use(client, "hoard").kept()).isEqualTo(input == Input.FAILED ? TEXTS : 0);
    assertThat(use(client, "hoard").actors()).isBetween(TEXTS - 100L, (long) TEXTS);
    assertThat(host.log()).doesNotContain("OutOfMemory");
  }

  @Test
  @ReleaseTest
  void tasksOutlastAnOutageOfTheMailServer() throws Exception {
    TestHost host = withActors();
    SharedObjects first = start(host, SMALL);
    pile(first, Input.TASK, TEXTS, 1, 50_000);

    assertEachMailIsCountedOnce(restart(host, first, SMALL + MAIL_IS_UP), TEXTS, 1);
  }

  /**
   * An actor in use is in the heap with its whole outbox. This heap is half of what the manual asks for, so the host
   * refuses further tasks while nearly all actors are in use. A refused call must add none.
   */
  @Test
  @ReleaseTest
  void soDoThoseOfAFewLargeOutboxes() throws Exception {
    TestHost host = withActors();
    String heap = JAVA + "-Xmx128m";
    SharedObjects first = start(host, heap);
    NumberedJobs.call(3 * 15, 2, i -> pileWhenThereIsRoom(first.actor(Hoard.class, "" + i % 15), 1_400));

    assertEachMailIsCountedOnce(restart(host, first, heap + MAIL_IS_UP), 15, 3 * 1_400);
  }

  private static Future<Void> pileWhenThereIsRoom(Hoard hoard, int tasks) {
    return hoard.pile(Input.TASK, tasks, 1_000).recover(why ->
        why instanceof Unavailable && why.getMessage().endsWith(LocalObjects.SHORT_OF_MEMORY)
            ? pileWhenThereIsRoom(hoard, tasks) : Future.failedFuture(why));
  }

  @ParameterizedTest
  @CsvSource({"12, 2400, 128", TEXTS + "," + TEXTS + ", 80"})
  @ReleaseTest
  void changesWaitForAFullQueueAndArriveInOrder(int baskets, int changes, int megabytes) throws Exception {
    TestHost host = withActors();
    String heap = JAVA + "-Xmx" + megabytes + "m";
    SharedObjects first = start(host, heap);
    NumberedJobs.call(changes, 12, i -> first.actor(Hoard.Basket.class, "" + i % baskets).change(50_000));
    SharedObjects client = restart(host, first, heap);

    Map<Value, Integer> seen = new HashMap<>();
    for (int i = 0; i < changes; i++) {
      DictValue change = (DictValue) await(client.queue("full", Value.class).get(Wait.forever()), "change " + i);
      assertThat(change.get("state").equals(DictValue.of("changes", seen.merge(change.get("actor"), 1, Integer::sum),
          "text", "x".repeat(50_000)))).as("change %d is whole, and the next of its actor", i).isTrue();
    }
    until("empty outboxes", () -> use(client, "basket").waiting() == 0);
    assertThat(host.log()).doesNotContain("OutOfMemory");
  }

  @Test
  @ReleaseTest
  void aBacklogThatVersion04CouldNotFitIntoTheHeapIsDelivered() throws Exception {
    TestHost host = withActors();
    Release.V0_4.unpack("backlog.tar.gz", directory);
    assertEachMailIsCountedOnce(start(host, SMALL + MAIL_IS_UP), 700, 1);
  }

  @Test
  @StartsCluster
  @ReleaseTest
  void aFollowerTakesOverMoreTasksThanItsHeapHolds() throws Exception {
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory)) {
      cluster.add(3, Stream.concat(Stream.of("--expect", "3"), Hoard.deployment().stream()).toArray(String[]::new))
          .forEach(place -> hosts.add(place.host().byLauncher(SMALL_VOTER)));
      cluster.startAll();
      TestHost leader = cluster.owner();
      List<TestHost> followers = cluster.others();
      for (TestHost follower : followers) { // only they can reach the mail server
        follower.kill();
        follower.byLauncher(SMALL_VOTER + MAIL_IS_UP).start().awaitReady();
      }
      SharedObjects client = cluster.connect(vertx, followers.get(0));
      pile(client, Input.TASK, TEXTS_OF_VOTER, 1, 50_000);
      assertThat(pending(client)).isEqualTo(TEXTS_OF_VOTER);
      leader.kill();

      assertEachMailIsCountedOnce(client, TEXTS_OF_VOTER, 1);
    }
  }

  // ---------------------------------------------------------------- what cannot go to disk

  private static void fillDicts(SharedObjects client, int entries) throws Exception {
    String text = "x".repeat(20_000);
    NumberedJobs.call(entries, 10, i -> client.dict("dict" + i % 30, Integer.class, String.class).set(i, text));
  }

  /** Returns the options with the heap that it has advised. */
  private static String failToStart(TestHost host, String javaOptions) throws Exception {
    assertThat(host.byLauncher(javaOptions).start().awaitExit()).as(host::log).isEqualTo(1);
    String log = host.log();
    Matcher advice = Pattern.compile("does not fit into its heap.*HOLDFAST_JAVA_OPTS=(-Xmx\\d{3}m)").matcher(log);
    assertThat(advice.find()).as(log).isTrue();
    assertThat(log).doesNotContain("delete", "drop", "empty data directory", "a bug");
    return JAVA + advice.group(1);
  }

  @Test
  void aSingleHostNeedsNeitherHeapNorASnapshotForManyLogEntries() throws Exception {
    TestHost host = single();
    KeptHost.start(host.data()).close();
    LogFiles files = new LogFiles(host.data().resolve("journal"));
    TermIndex last = files.last();
    byte[] empty = Entry.end(Entry.begin(0, last.getTerm(), new LogHead(1, 0)));
    try (SegmentWriter log = SegmentWriter.after(last.getIndex(), files, (channel, metadata) -> { })) {
      for (int i = 0; i < 400_000; i++) { // an index of these would fill the heap
        log.append(last.getTerm(), empty);
      }
    }
    fillDicts(start(host, SMALL), 100);
    assertThat(files.directory().resolve("sm")).isEmptyDirectory();
  }

  @Test
  void aHostThatHasFilledItsHeapStartsWithIt() throws Exception {
    TestHost host = single();
    SharedObjects first = start(host, SMALL);
    assertThatThrownBy(() -> fillDicts(first, 5_000)).hasMessageContaining("memory is nearly full");
    host.kill();
    assertThat(await(start(host, SMALL).dict("dict9", Integer.class, String.class).length(), "a size")).isPositive();
  }

  @Test
  @ReleaseTest
  void aHostWithMoreDataThanHeapSaysWhatItNeeds() throws Exception {
    TestHost host = single();
    fillDicts(start(host, LARGE), 5_000);
    host.kill();
    SharedObjects last = start(host, failToStart(host, SMALL));
    assertThat(await(last.dict("dict9", Integer.class, String.class).length(), "a size")).isEqualTo(167);
  }

  @Test
  @StartsCluster
  @ReleaseTest
  void soDoesAHostWithPartitions() throws Exception {
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory)) {
      TestHost host = cluster.add(1, "--expect", "1", "--partitions", "6").get(0).host().byLauncher(LARGE);
      hosts.add(host);
      cluster.startAll();
      fillDicts(cluster.connect(vertx, host), 7_500);
      host.kill();
      host.byLauncher(failToStart(host, SMALL_VOTER)).start().awaitReady();
    }
  }
}
