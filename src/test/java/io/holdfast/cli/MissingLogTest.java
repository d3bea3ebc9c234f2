package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.KeptHost;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Replays;
import io.holdfast.value.IntValue;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A single host whose log lacks acknowledged entries refuses to start, until its operator accepts the loss. */
@LongTest
class MissingLogTest {
  private static final Pattern ADVICE = Pattern.compile("holdfast (journal recover [^']*)");
  private static final int RUNS = 4;
  private static final int CALLS = 3;
  @Closing
  private static final Vertx VERTX = Vertx.vertx();

  @TempDir
  private static Path prepared;
  @TempDir
  private Path directory;

  /** How the directory was left. Versions up to 0.7 did not write the file {@code last-entry}. */
  private enum Origin { STOPPED, KILLED, RELEASED }

  private interface Harm {
    void to(List<SegmentFile> segments) throws IOException;
  }

  /** Each run of the host has written one segment. */
  private enum Loss {
    LAST_MISSING(9, all -> delete(all.subList(3, 4))),
    LAST_TWO_MISSING(6, all -> delete(all.subList(2, 4))),
    MIDDLE_MISSING(3, all -> delete(all.subList(1, 2))),
    MIDDLE_AND_LAST_MISSING(3, all -> delete(List.of(all.get(1), all.get(3)))),
    FIRST_MISSING(0, all -> delete(all.subList(0, 1))),
    ALL_MISSING(0, MissingLogTest::delete),
    LAST_EMPTY(9, all -> LogFiles.truncate(all.get(3).path(), 0)),
    LAST_CUT_BETWEEN_ENTRIES(11, all -> cutLastEntry(all.get(3), 0)),
    LAST_CUT_WITHIN_AN_ENTRY(11, all -> cutLastEntry(all.get(3), 9)),
    MIDDLE_CUT_BETWEEN_ENTRIES(5, all -> cutLastEntry(all.get(1), 0)),
    MIDDLE_CUT_WITHIN_AN_ENTRY(5, all -> cutLastEntry(all.get(1), 9)),
    LAST_MISSING_AND_FORMER_CUT(8, all -> {
      delete(all.subList(3, 4));
      cutLastEntry(all.get(2), 0);
    });

    private final long remaining;
    private final Harm harm;

    Loss(long remaining, Harm harm) {
      this.remaining = remaining;
      this.harm = harm;
    }
  }

  private static void delete(List<SegmentFile> segments) throws IOException {
    for (SegmentFile segment : segments) {
      Files.delete(segment.path());
    }
  }

  /** Cuts within or before the entry of the last call, because the stop may have written an empty entry after it. */
  private static void cutLastEntry(SegmentFile segment, int keptBytes) throws IOException {
    List<Long> starts = new ArrayList<>();
    segment.scan(entry -> {
      if (entry.records() != null && new String(entry.records(), StandardCharsets.ISO_8859_1).contains("value")) {
        starts.add(entry.at());
      }
    });
    LogFiles.truncate(segment.path(), starts.get(starts.size() - 1) + keptBytes);
  }

  @BeforeAll
  static void count() throws IOException {
    Path stopped = prepared.resolve("STOPPED");
    for (int run = 1; run <= RUNS; run++) {
      try (KeptHost host = KeptHost.start(new JournalOptions(stopped))) {
        add(host);
        if (run == RUNS) {
          Replays.copy(stopped, prepared.resolve("KILLED"));
        }
      }
    }
    Replays.copy(stopped, prepared.resolve("RELEASED"));
    asReleased(prepared.resolve("RELEASED"));
  }

  private static void add(KeptHost host) {
    host.make("counter", "c");
    for (int i = 0; i < CALLS; i++) {
      host.call("c", "add", 1);
    }
  }

  private static void asReleased(Path journal) throws IOException {
    Files.deleteIfExists(new LogFiles(journal).directory().resolve("last-entry"));
  }

  private Path journal() {
    return directory.resolve("mine/journal");
  }

  private LogFiles log() {
    return new LogFiles(journal());
  }

  private List<SegmentFile> segmentsOf(Origin origin) throws IOException {
    Files.createDirectories(journal().getParent());
    Replays.copy(prepared.resolve(origin.name()), journal());
    return log().segments();
  }

  private long value() {
    try (KeptHost host = KeptHost.start(new JournalOptions(journal()))) {
      return ((IntValue) host.make("counter", "c").call("c", "get")).value();
    }
  }

  private String refusal() {
    DiskJournal journal = DiskJournal.open(new JournalOptions(journal()),
        DiskJournal.Surroundings.of(journal(), Runnable::run, progress -> { }));
    Throwable refusal = catchThrowable(() -> await(Host.start(VERTX, new HostOptions().setJournal(journal))));
    assertThat(refusal).isInstanceOf(BadJournal.class).hasMessageContaining("backup");
    return refusal.getMessage();
  }

  private Ended run(String command, String... more) {
    return CommandRun.run(directory, Map.of(), List.of("journal", command, "--data", "mine"), more);
  }

  private static String adviceIn(String message) {
    Matcher advice = ADVICE.matcher(message);
    assertThat(advice.find()).as("a command in: %s", message).isTrue();
    return advice.group(1);
  }

  private Map<Path, Integer> contents() throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    for (Path file : Directories.walk(journal()).filter(Files::isRegularFile).toList()) {
      if (file.startsWith(log().directory()) || file.startsWith(journal().resolve("checkpoint"))) {
        hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }

  /** The start, the check and the export all refuse. The first two name one command, which this runs. */
  private void acceptTheLoss() throws IOException {
    Map<Path, Integer> before = contents();
    String advice = adviceIn(refusal());
    assertThat(contents()).isEqualTo(before);

    Ended check = run("check");
    assertThat(check.code()).as("%s", check).isEqualTo(1);
    assertThat(check.out()).isNotEmpty().allSatisfy(problem -> assertThat(adviceIn(problem)).isEqualTo(advice));
    assertThat(check.text()).doesNotContain("never acknowledged", "first start the host");
    assertThat(run("export", "-").code()).isEqualTo(2);

    succeeded(CommandRun.run(directory, Map.of(), advice.split(" ")));
    LogFiles.deleteAll(journal().resolve("recovered-1"));
    succeeded(run("check"));
    succeeded(run("export", "-"));
  }

  static Stream<Arguments> losses() {
    return Stream.of(Origin.values()).flatMap(origin -> Stream.of(Loss.values())
        .filter(loss -> origin != Origin.RELEASED || !loss.name().startsWith("LAST_CUT")) // these need a checkpoint
        .filter(loss -> origin == Origin.STOPPED || loss.name().matches(".*(LAST|ALL).*")) // the others need no mark
        .map(loss -> Arguments.of(origin, loss)));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void theHostStartsOnlyAfterTheCommandThatItNames(Origin origin, Loss loss) throws IOException {
    loss.harm.to(segmentsOf(origin));
    acceptTheLoss();
    assertThat(value()).isEqualTo(loss.remaining);
  }

  @Test
  void aLossAfterAnAcceptedLossIsNoticedToo() throws IOException {
    Loss.LAST_MISSING.harm.to(segmentsOf(Origin.STOPPED));
    succeeded(CommandRun.run(directory, Map.of(), adviceIn(refusal()).split(" ")));
    try (KeptHost host = KeptHost.start(new JournalOptions(journal()))) {
      add(host);
    }
    cutLastEntry(log().segments().get(log().segments().size() - 1), 0);
    assertThat(refusal()).contains("lost its end");
  }

  private void writeCheckpoint() throws IOException {
    segmentsOf(Origin.STOPPED);
    try (KeptHost host = KeptHost.start(new JournalOptions(journal()).setSpillBytes(2_000))) {
      host.make("queue", "jobs");
      for (int job = 0; job < 60; job++) {
        host.call("jobs", "put", "job".repeat(100));
      }
      add(host);
      until("a checkpoint", () -> await(host.journal().checkpoint().map(done ->
          Files.exists(journal().resolve("checkpoint")))));
    }
    asReleased(journal());
  }

  private void cutAfterFirstEntry(SegmentFile segment) throws IOException {
    List<Long> ends = new ArrayList<>();
    segment.scan(entry -> ends.add(entry.end()));
    LogFiles.truncate(segment.path(), ends.get(0));
  }

  @Test
  void theCheckpointOfAReleasedVersionShowsTheLossAndIsKept() throws IOException {
    writeCheckpoint();
    cutAfterFirstEntry(log().segments().get(RUNS));
    acceptTheLoss();
    assertThat(value()).isEqualTo(RUNS * CALLS);
  }

  /** Leaves the segments that the snapshot replaces, as a host does that is killed before it has deleted them. */
  private List<SegmentFile> writeSnapshot() throws IOException {
    List<SegmentFile> replaced = segmentsOf(Origin.STOPPED).subList(0, RUNS - 1);
    try (KeptHost host = KeptHost.start(new JournalOptions(journal()).setSnapshotRecords(1))) {
      add(host);
      until("a snapshot", () -> !Files.exists(replaced.get(RUNS - 2).path()));
    }
    return replaced;
  }

  @Test
  void theSnapshotOfAReleasedVersionShowsTheLoss() throws IOException {
    writeSnapshot();
    asReleased(journal());
    cutAfterFirstEntry(log().segments().get(log().segments().size() - 1));
    acceptTheLoss();
    assertThat(value()).isGreaterThanOrEqualTo(RUNS * CALLS);
  }

  @Test
  void segmentsThatTheSnapshotReplacesAreNotMissed() throws IOException {
    Path first = writeSnapshot().get(0).path();
    Files.copy(prepared.resolve("STOPPED").resolve(journal().relativize(first)), first);
    succeeded(run("check"));
    assertThat(value()).isEqualTo((RUNS + 1) * CALLS);
  }

  // ---------------------------------------------------------------- no loss

  @ParameterizedTest
  @EnumSource
  void aTornLastWriteStillStarts(Origin origin) throws IOException {
    SegmentFile last = segmentsOf(origin).get(RUNS - 1);
    int end = (int) last.scan(entry -> { }).end();
    byte[] torn = Arrays.copyOf(Files.readAllBytes(last.path()), end + 3);
    System.arraycopy(new byte[] {100, 8, RUNS}, 0, torn, end, 3);
    Files.write(last.path(), torn);
    assertThat(run("check").out()).singleElement().asString().contains("never acknowledged");
    assertThat(value()).isEqualTo(RUNS * CALLS);
  }

  @ParameterizedTest
  @EnumSource
  void aKillBetweenTwoSegmentsStillStartsIfTheMarkProvesIt(Origin origin) throws IOException {
    SegmentFile last = segmentsOf(origin).get(RUNS - 1);
    SegmentFile.Scan scan = last.scan(entry -> { });
    LogFiles.truncate(last.path(), scan.end());
    Files.move(last.path(), last.path().resolveSibling(SegmentFile.closedName(last.first(), scan.lastIndex())));
    if (origin == Origin.RELEASED) { // nothing shows that no segment has followed
      acceptTheLoss();
    }
    succeeded(run("check"));
    assertThat(value()).isEqualTo(RUNS * CALLS);
  }

  /** Its {@code journal recover} copied the log, cut it, and changed no other file. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLogThatAReleasedVersionHasCutStillStarts(boolean withCheckpoint) throws IOException {
    if (withCheckpoint) {
      writeCheckpoint();
    } else {
      segmentsOf(Origin.STOPPED);
    }
    Replays.copy(log().directory(), journal().resolve("recovered-1"));
    delete(log().segments().subList(2, log().segments().size()));
    succeeded(run("check"));
    assertThat(value()).isEqualTo(2 * CALLS);
  }
}
