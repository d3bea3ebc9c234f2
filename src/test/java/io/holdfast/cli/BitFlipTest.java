package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.TestCall;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.kit.BitFlips;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Replays;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A single host with damaged files gives right values or errors, and repairs what it can. */
@LongTest
@Tag("lane:tools") @Tag("journal")
class BitFlipTest {
  private static final String REST = "holdfast.test.scrubRestMs";
  private static final String ACTORS = "journal/scratch/actors";
  private static final String SNAPSHOT = "journal/sm/snapshot";
  private static final int DEBTS = 120;
  private static final List<String> JOBS =
      IntStream.range(0, 200).mapToObj(job -> "job " + job + " owes 1000").toList();

  @TempDir
  private static Path intact;
  private static List<String> exported;

  @TempDir
  private Path directory;
  private final Map<Integer, String> debts = new ConcurrentHashMap<>();
  private final Random random = Seeds.random(70);
  private volatile long room = Long.MAX_VALUE;
  private AnasHost served;
  private Host host;
  private DiskJournal journal;

  /** The data directory has a snapshot, a closed and an open segment, and a checkpoint. */
  @BeforeEach
  void fillOnce() throws Exception {
    IntStream.range(0, DEBTS).forEach(key -> debts.put(key, key + " owes 1000"));
    if (exported == null) {
      start(20_000);
      await(host.create("queue", "jobs", DictValue.of()));
      await(Future.all(JOBS.stream().map(job -> TestCall.call(host, "jobs", "put", job)).toList()));
      debts.forEach((key, text) -> await(call(key, "write", text)));
      until("a snapshot", () -> !files(SNAPSHOT).isEmpty());
      stop();
      LogFiles.deleteAll(data().resolve("journal/checkpoint"));
      start();
      await(call(0, "write", debts.get(0)));
      stop();
      exported = objectsIn(export());
      Replays.copy(data(), intact.resolve("data"));
    }
    restore();
  }

  @AfterEach
  void end() {
    System.clearProperty(REST);
    stop();
  }

  private Path data() {
    return directory.resolve("data");
  }

  private void restore() throws IOException {
    stop();
    if (Files.exists(data())) {
      LogFiles.deleteAll(data());
    }
    Replays.copy(intact.resolve("data"), data());
  }

  private void start() throws Exception {
    start(Integer.MAX_VALUE);
  }

  private void start(long snapshotBytes) throws Exception {
    Path files = data().resolve("journal");
    journal = DiskJournal.open(new JournalOptions(files).setSpillBytes(2_000).setSnapshotBytes(snapshotBytes),
        new DiskJournal.Surroundings(System::currentTimeMillis, () -> room, Runnable::run, progress -> { }));
    served = new AnasHost(directory, new HostOptions().setJournal(journal));
    host = Host.of(served.vertx()).orElseThrow();
    await(served.vertx().deployVerticle(Actors.of(DebtActor.class)));
  }

  private void stop() {
    if (served != null) {
      await(host.stop());
      served.close();
      served = null;
    }
  }

  private List<Path> files(String kind) {
    try {
      return BitFlips.byKind(data()).getOrDefault(kind, List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Future<Value> call(int key, String operation, Object... arguments) {
    return TestCall.call(host, "debt/" + key, operation, arguments);
  }

  private Ended export() throws Exception {
    return served != null ? served.run("journal export", "--without-sessions", "-")
        : CommandRun.run(directory, Map.of(), "journal", "export", "--without-sessions", "-");
  }

  /** The first line has the host's id and its numbers. */
  private static List<String> objectsIn(Ended export) {
    assertThat(export.code()).as("%s", export.err()).isZero();
    return export.out().subList(1, export.out().size());
  }

  private void assertRightOrFailed(Ended export, String kind) {
    if (export.code() == 0) {
      assertThat(objectsIn(export)).as(kind).isEqualTo(exported);
    } else {
      assertThat(export.onlyError()).as(kind).doesNotContain("Exception");
    }
  }

  /** Returns 1 if the call has failed, else 0. */
  private static int failures(Future<Value> call, Object expected) {
    await(call.otherwiseEmpty());
    if (call.succeeded()) {
      assertThat(call.result()).isEqualTo(Value.from(expected));
    } else {
      assertThat(call.cause()).isInstanceOf(Unavailable.class);
    }
    return call.failed() ? 1 : 0;
  }

  private int failedReads() {
    return IntStream.range(0, 2 * DEBTS).map(key -> failures(call(key, "read"), Debt.answerFor(debts.get(key)))).sum();
  }

  private double metric(String name) {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    host.metrics().bindTo(registry);
    return registry.get("holdfast.journal." + name).meter().measure().iterator().next().getValue();
  }

  private String top() throws Exception {
    return String.join(" ", served.run("top", "--once").out()).replaceAll("\\s+", " ");
  }

  private void awaitRepair() {
    until("the repair", () -> metric("damage") > 0 && metric("damaged.files") == 0);
  }

  private void assertJournalIsWhole() throws Exception {
    stop();
    assertThat(CommandRun.run(directory, Map.of(), "journal", "check").code()).isZero();
    assertThat(objectsIn(export())).isEqualTo(exported);
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFlipInAnyKindOfFileGivesRightValuesOrErrors(boolean whileItRuns) throws Exception {
    if (whileItRuns) {
      start();
    }
    Set<String> kinds = BitFlips.byKind(data()).keySet();
    assertThat(kinds).contains(SNAPSHOT, "journal/current/log", "journal/checkpoint/actors",
        "journal/checkpoint/facts");
    for (int round = 0; round < TestExtent.of(1, 2, 10); round++) {
      for (String kind : kinds) {
        restore();
        if (whileItRuns) {
          start();
        }
        Path file = files(kind).get(random.nextInt(files(kind).size()));
        BitFlips.anywhere(file, random);
        if (round == 0) {
          BitFlips.inText(file, "owes 1");
        }
        if (whileItRuns) {
          failedReads();
          assertRightOrFailed(export(), kind);
          stop();
        }
        assertRightOrFailed(export(), kind);
        assertWholeOrRefused(kind);
      }
    }
  }

  private void assertWholeOrRefused(String kind) throws Exception {
    try {
      start();
    } catch (BadJournal refused) {
      assertThat(kind).as("%s", refused).doesNotContain("scratch", "checkpoint", "lock");
      return;
    }
    if (kind.endsWith("/actors")) { // a start does not read all of that file
      until("the repair", () -> failedReads() == 0);
    }
    assertThat(failedReads() + failures(TestCall.call(host, "jobs", "drain"), JOBS)).as(kind).isZero();
  }

  @Test
  void aDamagedEntryIsNeverServedAndComesBackFromTheJournal() throws Exception {
    start();
    BitFlips.inText(files(ACTORS).get(0), "owes 1");
    assertThat(failedReads()).isPositive();
    awaitRepair();
    assertThat(failedReads()).isZero();
    assertThat(top()).contains("DISK", "A damaged file was replaced", "actors-1").doesNotContain("cannot be read");
    assertJournalIsWhole();
  }

  @ReleaseTest
  @Test
  void anActorThatOnlyTheRebuildHasWrittenToTheFileCanBeDropped() throws Exception {
    System.setProperty(REST, "1");
    start();
    await(call(DEBTS, "write", "still in the heap"));
    BitFlips.inText(files(ACTORS).get(0), "owes 1");
    awaitRepair();
    await(call(DEBTS, "drop"));
    assertThat(failedReads()).isZero();
  }

  @Test
  void actorsChangeAndEndWhileTheirFileIsRebuiltAgainAndAgain() throws Exception {
    System.setProperty(REST, "1");
    start(30_000);
    for (int round = 0; round < TestExtent.of(2, 2, 60); round++) {
      until("the deletion of the damaged file", () -> files(ACTORS).size() == 1);
      Path file = files(ACTORS).get(0);
      until("a new file", () -> {
        try {
          BitFlips.anywhere(file, random); // again and again, because the block may be overwritten unread
        } catch (IOException replaced) {
          return true;
        }
        await(Future.all(random.ints(0, 2 * DEBTS).distinct().limit(20).mapToObj(this::change).toList()));
        return false;
      });
      assertThat(failedReads()).isZero();
    }
    stop();
    Replays.compare(data().resolve("journal"));
    start();
    assertThat(failedReads()).isZero();
    assertThat(host.actors().get(0).actors()).isEqualTo(debts.size());
  }

  private Future<?> change(int key) {
    String text = key + " owes " + random.nextInt(9_999);
    Future<?> changed = random.nextInt(3) > 0 ? call(key, "write", text).map(done -> debts.put(key, text))
        : call(key, random.nextBoolean() ? "forgive" : "drop").map(done -> debts.remove(key));
    return changed.recover(e -> e instanceof Unavailable ? Future.succeededFuture() : Future.failedFuture(e));
  }

  @Test
  void aDamagedSnapshotAndLogAreFoundAndReplacedThoughNobodyReadsThem() throws Exception {
    System.setProperty(REST, "1");
    BitFlips.anywhere(files(SNAPSHOT).get(0), random);
    BitFlips.anywhere(files("journal/current/log").get(0), random);
    start();
    BitFlips.inText(files("journal/current/log_inprogress").get(0), "owes 1");
    awaitRepair();
    assertJournalIsWhole();
  }

  @Test
  void aBackupThatMeetsDamageStartsTheRepairAndSnapshotsThatFailAreShown() throws Exception {
    BitFlips.anywhere(files(SNAPSHOT).get(0), random);
    assertThat(CommandRun.run(directory, Map.of(), "journal", "check").err().toString()).contains("first start the");
    start();
    LogFiles log = new LogFiles(data().resolve("journal"));
    TermIndex last = log.last();
    List<Path> obstacles = new ArrayList<>();
    for (int later = 0; later < 100; later++) {
      obstacles.add(Files.createDirectory(log.unfinishedSnapshot(TermIndex.valueOf(last.getTerm(),
          last.getIndex() + later))));
    }
    assertThat(export().onlyError()).contains("damaged", "holdfast top").doesNotContain("journal check");
    until("a snapshot that fails", () -> metric("failed.snapshots") > 0);
    assertThat(metric("damaged.files")).isOne();
    assertThat(top()).contains("The journal is damaged", "so the log keeps growing");
    for (Path obstacle : obstacles) {
      Files.deleteIfExists(obstacle);
    }
    awaitRepair();
    assertThat(metric("failed.snapshots")).isZero();
    assertThat(objectsIn(export())).isEqualTo(exported);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLostEndOfTheLogIsReplaced(boolean withItsFile) throws Exception {
    System.setProperty(REST, "1");
    start();
    Path open = files("journal/current/log_inprogress").get(0);
    if (withItsFile) {
      Files.delete(open);
    } else {
      LogFiles.truncate(open, "RaftLog1".length());
    }
    awaitRepair();
    assertJournalIsWhole();
  }

  @Test
  void aStopRepairsWhatTheNextStartCouldNotRead() throws Exception {
    start();
    BitFlips.inText(files("journal/current/log_inprogress").get(0), "owes 1");
    assertJournalIsWhole();
  }

  @ReleaseTest
  @Test
  void aDamagedSchemaIsWrittenAgain() throws Exception {
    System.setProperty(REST, "1");
    start();
    BitFlips.inText(data().resolve("journal/schema.json"), "state_set");
    awaitRepair();
    assertJournalIsWhole();
  }

  @ReleaseTest
  @Test
  void aDamagedFileOfAQueueIsShownWithAdviceThatWorks() throws Exception {
    System.setProperty(REST, "1");
    start();
    BitFlips.anywhere(files("journal/scratch/facts").get(3), random);
    until("the advice", () -> journal.health().problems().toString().contains("Restart this host"));
    stop();
    assertWholeOrRefused("scratch");
  }

  @Test
  void theCheckpointStaysWhenItIsTheLastGoodCopy() throws Exception {
    BitFlips.anywhere(files(SNAPSHOT).get(0), random);
    start();
    BitFlips.inText(files(ACTORS).get(0), "owes 1");
    assertThat(failedReads()).isPositive();
    until("the advice", () -> journal.health().problems().toString().contains("cannot be replaced"));
    stop();
    BitFlips.inText(files("journal/checkpoint/actors").get(0), "owes 9"); // the disk reads it correctly again
    room = 1_000;
    assertThatThrownBy(this::start).hasMessageContaining("snapshot");
    room = Long.MAX_VALUE;
    System.setProperty(REST, "1");
    start();
    awaitRepair();
    assertJournalIsWhole();
  }
}
