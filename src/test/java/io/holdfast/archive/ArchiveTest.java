package io.holdfast.archive;

import static io.holdfast.archive.HostFiles.await;
import static io.holdfast.kit.Await.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.archive.ArchiveWriter.Plan;
import io.holdfast.cli.HoldfastCommand;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.host.HostOperations;
import io.holdfast.host.KeptHost;
import io.holdfast.journal.LogRetention;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.format.PastEntries;
import io.holdfast.kit.Closing;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Replays;
import io.holdfast.overview.BackupStatus;
import io.holdfast.overview.Finding;
import io.holdfast.overview.HostErasure;
import io.holdfast.overview.Overview;
import io.holdfast.server.settings.Terminal;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a real host to a directory, with a clock that the test moves. The backup's machine is behind. */
@LongTest
@Tag("lane:tools") @Tag("archive")
class ArchiveTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final Plan PLAN = new Plan(MINUTE, HOUR, false, false, null);

  @TempDir
  private Path directory;
  private final AtomicLong now = new AtomicLong(Instant.parse("2026-12-30T09:00:00Z").toEpochMilli());
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();
  private Terminal terminal;
  private Path location;
  private WatchedStore store;
  private Path data;
  @Closing
  private KeptHost host;
  private HostOperations operations;
  private ArchiveWriter writer;
  private int restores;

  @BeforeEach
  void start() throws IOException {
    PrintStream out = new PrintStream(said, true, UTF_8);
    terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), directory, false);
    location = Files.createDirectory(directory.resolve("archive"));
    store = new WatchedStore(location);
    startHost(directory.resolve("data"));
    host.make("dict", "d");
    writer = writer(PLAN);
  }

  private void startHost(Path its) {
    if (host != null) {
      host.close();
    }
    data = its;
    host = new KeptHost(data, now::get);
    operations = await(SharedObjects.connect(host.host().vertx())).host();
  }

  private ArchiveWriter writer(Plan plan) throws IOException {
    return new ArchiveWriter(store, plan, terminal::say, () -> now.get() - 2 * MINUTE, now::get);
  }

  private Archive archive() throws IOException {
    return Archive.ofWriter(store, null);
  }

  private Optional<Archive.Summary> round() throws IOException {
    now.addAndGet(MINUTE);
    return writer.round(operations);
  }

  /** Stores the number, and makes a backup. */
  private Archive.Summary backUp(int number) throws IOException {
    host.call("d", "set", "number", number);
    return round().orElseThrow();
  }

  private int command(String... arguments) {
    said.reset();
    return await(HoldfastCommand.run(terminal, arguments));
  }

  private Path restore(String... options) {
    Path into = directory.resolve("restored-" + restores++);
    assertThat(command(Stream.concat(Stream.of("backup", "restore", "archive", "--data", into.toString()),
        Stream.of(options)).toArray(String[]::new))).as("%s", said).isZero();
    return into;
  }

  private Value restoredNumber(String... options) {
    try (KeptHost restored = KeptHost.start(restore(options))) {
      return restored.call("d", "get", "number");
    }
  }

  private ArchiveCheck.Findings check() throws IOException {
    return new ArchiveCheck(archive(), terminal::say).run();
  }

  private List<Path> files() throws IOException {
    return Directories.walk(location).filter(Files::isRegularFile).sorted().toList();
  }

  /** Has the host write a snapshot, and delete the log that it replaces. */
  private void snapshot() {
    Path before = latestSnapshot();
    LogRetention retention = host.journal().retention().orElseThrow();
    until("a snapshot", () -> {
      boolean isWritten = !Objects.equals(before, latestSnapshot());
      retention.wantSnapshot(!isWritten); // a wish during the end of the snapshot before has no effect
      return isWritten && isShortened();
    });
  }

  private Path latestSnapshot() {
    try {
      return new LogFiles(data.resolve("journal")).snapshot();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isShortened() {
    try {
      return new LogFiles(data.resolve("journal")).segments().stream()
          .allMatch(segment -> segment.isOpen() || segment.last() > LogFiles.at(latestSnapshot()).getIndex());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lets all backups so far expire. */
  private void expireAll() throws IOException {
    host.call("d", "set", "time", now.get());
    snapshot();
    round();
    now.addAndGet(2 * HOUR);
    round();
  }

  /** Writes more than two segments of log. */
  private void fillLog() {
    for (int i = 0; i < 36; i++) {
      host.call("d", "set", "filler", "x".repeat(500_000));
    }
  }

  private List<BackupStatus> statuses() {
    return await(operations.overview()).backups().orElse(List.of());
  }

  private String[] retained() {
    return data.resolve("journal/retained").toFile().list();
  }

  /** The indexes of the entries that history would read, with a snapshot as its negative index. */
  private List<Long> past(long sinceMs) throws IOException {
    List<Long> read = new ArrayList<>();
    archive().past().read(0, sinceMs, new PastEntries.Reader() {
      @Override
      public void snapshot(long index) {
        read.add(-index);
      }

      @Override
      public boolean entry(long index, boolean inSnapshot, byte[] bytes) {
        return inSnapshot || read.add(index);
      }
    });
    return read;
  }

  @Test
  void aRestoreHasTheObjectsOfTheLatestBackupAtThatTime() throws IOException {
    Archive.Summary first = backUp(1);
    snapshot();
    Archive.Summary second = backUp(2);
    backUp(3);
    host.call("d", "set", "number", 4);
    assertThat(first.begins()).isTrue();
    assertThat(second.snapshots()).isOne();
    assertThat(restoredNumber("--time", "2026-12-30T10:01:59+01:00")).isEqualTo(Value.of(1));
    assertThat(restoredNumber("--time", second.time())).isEqualTo(Value.of(2));
    assertThat(restoredNumber()).isEqualTo(Value.of(3));

    assertThat(command("backup", "restore", "archive", "--time", "2026-12-30T09:00Z", "--data", "early")).isEqualTo(2);
    assertThat(said.toString(UTF_8)).contains("the oldest backup is of 2026-12-30T09:01:00Z");
    assertThat(command("backup", "restore", "archive", "--data", "restored-0")).isEqualTo(2);
    assertThat(said.toString(UTF_8)).contains("a restore replaces none");
    assertThat(command("backup", "list", "archive")).isZero();
    assertThat(said.toString(UTF_8)).containsSubsequence(first.time(), "the first of cluster", second.time(),
        "a snapshot", "3 backups from");
    assertThat(command("backup", "check", "archive")).isZero();
  }

  @Test
  void aRoundCopiesOnlyWhatIsNewAndAnIdleOneNothing() throws IOException {
    host.call("d", "set", "old", "x".repeat(500_000));
    backUp(1);
    for (boolean restarts : new boolean[] {false, true}) {
      writer = restarts ? writer(PLAN) : writer;
      store.written.set(0);
      assertThat(round()).isEmpty();
      assertThat(round()).isEmpty();
      assertThat(store.written).hasValue(0);
      host.call("d", "set", "new", "x".repeat(10_000));
      round();
      assertThat(store.written.get()).isBetween(10_000L, 12_000L);
    }
  }

  @Test
  void theHostKeepsItsLogUntilItIsCopiedAlsoThroughARestart() throws IOException {
    backUp(1);
    until("the note", () -> Files.exists(data.resolve("journal/backups.json")));
    startHost(data);
    assertThat(statuses()).extracting(BackupStatus::archive)
        .containsExactly(location.toString());
    fillLog();
    snapshot();
    assertThat(retained()).hasSizeGreaterThan(1);
    assertThat(backUp(2).gap()).isFalse();
    until("the end of the copied segments", () -> retained().length == 0);
    List<Long> entries = past(0);
    assertThat(entries).hasSizeGreaterThan(36).allMatch(index -> index > 0).isSorted().doesNotHaveDuplicates();
    assertThat(past(Long.MAX_VALUE)).hasSizeLessThan(10).first().matches(index -> index < 0, "a snapshot");
    assertThat(restoredNumber()).isEqualTo(Value.of(2));
  }

  @Test
  void backupsContinueWhileASnapshotUploadsAndTheUploadResumesAfterAFailure() throws IOException {
    backUp(0);
    for (int i = 0; i < 36; i++) { // three parts of a snapshot
      host.call("d", "set", "key " + i, "x".repeat(500_000));
    }
    round();
    snapshot();
    AtomicInteger parts = new AtomicInteger();
    store.step = what -> {
      if (what.startsWith("after put") && Files.size(location.resolve(what.split(" ")[2])) > 1 << 20) {
        host.call("d", "set", "number", parts.incrementAndGet());
        now.addAndGet(MINUTE);
        if (parts.get() == 2) {
          throw new TransientFailure("the link is down");
        }
      }
    };
    assertThatThrownBy(this::round).hasMessage("the link is down");
    assertThat(restoredNumber()).as("a change during the upload").isEqualTo(Value.of(1));
    writer = writer(PLAN);
    assertThat(round().orElseThrow().snapshots()).isOne();
    assertThat(parts).hasValue(3);
    now.addAndGet(2 * HOUR);
    backUp(4);
    assertThat(archive().latest().orElseThrow().kept().needs()).as("the earlier files have expired").isEqualTo(3);
    assertThat(check().problems()).isEmpty();
    assertThat(restoredNumber()).isEqualTo(Value.of(4));
  }

  @Test
  void anErasureWaitsForTheNextBackupSoThatHistoryHasNoGap() throws IOException {
    backUp(1);
    host.call("d", "set", "number", 2);
    String id = await(operations.erase()).id();
    until("the wait", () -> await(operations.eraseStatus(id)).hosts().get(0).detail().contains("next backup"));
    assertThat(retained()).isNotEmpty();
    assertThat(round().orElseThrow().gap()).isFalse();
    until("the end", () -> await(operations.eraseStatus(id)).hosts().get(0).state().equals(HostErasure.ERASED));
    assertThat(retained()).isEmpty();
  }

  @Test
  void aGapSpoilsNoBackupAndIsNamed() throws IOException {
    Archive.Summary before = backUp(1);
    await(operations.backupForget(location.toString()));
    fillLog();
    snapshot();
    assertThat(retained()).isNullOrEmpty();
    Archive.Summary after = backUp(2);
    assertThat(after.gap()).isTrue();
    assertThat(check().gaps()).singleElement().asString().contains(after.time());
    assertThat(check().problems()).isEmpty();
    assertThat(past(0)).filteredOn(index -> index < 0).hasSize(1);
    assertThat(restoredNumber("--time", before.time())).isEqualTo(Value.of(1));
    assertThat(restoredNumber()).isEqualTo(Value.of(2));
  }

  @Test
  void aWriterThatEndsAtAnyStepLeavesEveryListedBackupWhole() throws IOException {
    backUp(0);
    List<String> ends = new ArrayList<>();
    for (boolean restarts : new boolean[] {true, false}) {
      snapshot();
      backUp(1);
      now.addAndGet(2 * HOUR); // so that the round also deletes
      host.call("d", "set", "number", 2);
      for (int last = 0; ; last++) {
        AtomicInteger left = new AtomicInteger(last);
        store.step = what -> {
          if (left.getAndDecrement() <= 0) {
            throw new IOException("the bucket is gone " + what);
          }
        };
        try {
          host.call("d", "set", "attempt", last);
          round();
          break;
        } catch (IOException ended) {
          ends.add(ended.getMessage());
          assertThat(check().lost()).as(ended.getMessage()).isEmpty();
          assertThat(check().problems()).as(ended.getMessage()).isEmpty();
          assertThat(statuses().get(0).problem()).isEqualTo(ended.getMessage());
          writer = restarts ? writer(PLAN) : writer;
        }
      }
      store.step = what -> { };
      backUp(3);
    }
    assertThat(ends).hasSizeGreaterThan(7);
    expireAll();
    assertThat(files()).as("no attempt has left a file").hasSize(check().files());
    assertThat(restoredNumber()).isEqualTo(Value.of(3));
  }

  @Test
  void theHostLearnsWhyAFileCannotBeUsed() throws IOException {
    backUp(0);
    store.step = what -> {
      throw new AccessDeniedException("rounds/7");
    };
    assertThatThrownBy(() -> backUp(1)).isInstanceOf(AccessDeniedException.class);
    assertThat(statuses().get(0).problem()).contains("rounds/7", "check its owner");
  }

  @Test
  void eachDamagedOrMissingFileIsNamedAndNeverRestored() throws IOException {
    snapshot();
    backUp(1);
    backUp(2);
    List<Path> files = files();
    assertThat(files).hasSize(6);
    for (Path file : files) {
      byte[] intact = Files.readAllBytes(file);
      byte[] flipped = intact.clone();
      flipped[flipped.length / 2] ^= 1;
      boolean isLatest = file.equals(files.get(files.size() - 1)); // without that manifest, there is no such backup
      for (byte[] bad : new byte[][] {flipped, new byte[0], isLatest ? "[]".getBytes(UTF_8) : null}) {
        Files.delete(file);
        if (bad != null) {
          Files.write(file, bad);
        }
        String name = location.relativize(file) + (bad == null ? " is missing" : " is damaged");
        assertThat(command("backup", "check", "archive")).as(name).isOne();
        assertThat(said.toString(UTF_8)).contains(name, "--once --full");
        assertThat(command("backup", "restore", "archive", "--data", "never")).as(name).isOne();
        assertThat(said.toString(UTF_8)).contains(name);
        command("history", "account/7", "--archive", "archive");
        assertThat(said.toString(UTF_8).contains("'holdfast backup check'")).as("history, if %s", name)
            .isEqualTo(!new String(intact, UTF_8).contains("$actor")); // it needs no schema
        assertThat(directory.resolve("never").toFile().list()).isNullOrEmpty();
        Files.write(file, intact);
      }
    }
  }

  @Test
  @ReleaseTest
  void aFullBackupNeedsNoDamagedFileAndHistoryHasEachEntryOnce() throws IOException {
    backUp(1);
    List<Path> early = files();
    backUp(2);
    List<Long> entries = past(0);
    writer = writer(new Plan(MINUTE, HOUR, false, true, null));
    backUp(3);
    assertThat(past(0)).startsWith(entries.toArray(Long[]::new)).isSorted().doesNotHaveDuplicates();
    Files.writeString(early.get(0), "damaged");
    assertThat(check().good()).extracting(RoundName::number).containsExactly(3L);
    assertThat(restoredNumber()).isEqualTo(Value.of(3));
  }

  @Test
  @ReleaseTest
  void aWriterThatFindsAFileMissingCopiesEverythingAgain() throws IOException {
    backUp(1);
    for (boolean restarts : new boolean[] {true, false}) {
      for (String folder : List.of("data", "rounds")) {
        String needed = String.format("%s/%010d", folder, archive().latest().orElseThrow().needs());
        backUp(1);
        store.delete(store.list(needed, "").get(0).name());
        writer = restarts ? writer(PLAN) : writer;
        long repaired = backUp(2).number();
        assertThat(check().good()).extracting(RoundName::number).as(needed).containsExactly(repaired);
      }
    }
    for (Path file : files()) {
      Files.delete(file);
    }
    backUp(3);
    assertThat(said.toString(UTF_8)).contains("is missing", "has disappeared");
    assertThat(restoredNumber()).isEqualTo(Value.of(3));
  }

  @Test
  void expiryKeepsEveryMomentOfTheTimeToKeepAndAllThatIsNotOurs() throws IOException {
    List<Path> foreign = new ArrayList<>();
    for (String name : List.of("notes.txt", "data/0000000001-mine", "rounds/0000000001-mine.json", "data/data/x")) {
      Files.createDirectories(location.resolve(name).getParent());
      foreign.add(Files.writeString(location.resolve(name), "not ours"));
    }
    host.call("d", "set", "secret", "to be forgotten");
    backUp(1);
    host.call("d", "clear");
    backUp(2);
    now.addAndGet(HOUR);
    assertThat(round()).isEmpty(); // but it asks for a snapshot, because the log begins too long ago
    until("the snapshot", () -> latestSnapshot() != null);
    Archive.Summary renewed = round().orElseThrow();
    assertThat(check().good()).extracting(RoundName::number).containsExactly(2L, 3L);

    now.addAndGet(100 * HOUR); // without any change
    round();
    assertThat(check().good()).extracting(RoundName::number).containsExactly(3L, 4L);
    for (Path file : files()) {
      assertThat(file).content(ISO_8859_1).doesNotContain("to be forgotten");
    }
    assertThat(said.toString(UTF_8)).contains("deleting the backups before " + renewed.time());
    assertThat(files()).containsAll(foreign).hasSize(foreign.size() + check().files());
    assertThat(restoredNumber("--time", renewed.time())).isEqualTo(Value.of(2));
  }

  @Test
  void aWriterWithoutATimeToKeepTakesThatOfTheArchive() throws IOException {
    backUp(1);
    writer = writer(new Plan(MINUTE, 1_000 * HOUR, false, false, null));
    assertThat(round()).as("the new time is stored").isPresent();
    backUp(2);
    writer = writer(new Plan(0, 0, false, true, null));
    now.addAndGet(900 * HOUR);
    backUp(3);
    assertThat(check().good()).hasSize(4);
  }

  @Test
  void aDiskThatIsUnmountedIsNotReplacedByTheOneBelowIt() throws IOException {
    backUp(1);
    Files.move(location, directory.resolve("elsewhere"));
    Files.createDirectory(location);
    assertThatThrownBy(() -> backUp(2)).hasMessageContaining("that its disk is mounted");
    assertThat(command("backup", "run", "mount/backups/shop", "--once")).isEqualTo(2);
    assertThat(location).isEmptyDirectory();
    assertThat(directory.resolve("mount")).doesNotExist();
  }

  @Test
  @ReleaseTest
  void aManifestThatArrivesLateIsContinued() throws IOException {
    backUp(1);
    List<Path> late = new ArrayList<>();
    store.step = what -> {
      if (what.startsWith("after put rounds")) {
        late.add(location.resolve(what.substring("after put ".length())));
        Files.move(late.get(0), directory.resolve("on its way"));
        throw new IOException("no answer");
      }
    };
    assertThatThrownBy(() -> backUp(2)).hasMessage("no answer");
    store.step = what -> {
      store.step = any -> { };
      Files.move(directory.resolve("on its way"), late.get(0));
    };
    assertThatThrownBy(() -> backUp(3)).isInstanceOf(TransientFailure.class);
    backUp(4);
    assertThat(check().good()).hasSize(3);
  }

  @Test
  void expiryKeepsTheLastGoodBackupIfTheLaterOnesAreDamaged() throws IOException {
    Archive.Summary good = backUp(1);
    snapshot();
    List<Path> early = files();
    backUp(2);
    for (Path file : files()) {
      if (!early.contains(file) && file.getParent().endsWith("data")) {
        Files.write(file, new byte[(int) Files.size(file)]);
      }
    }
    now.addAndGet(2 * HOUR);
    backUp(3);
    assertThat(check().good()).extracting(RoundName::time).containsExactly(good.time());
    backUp(4);
    assertThat(restoredNumber()).isEqualTo(Value.of(4));
  }

  @Test
  void aSingleBackupBesideTheServiceStopsNeitherItNorItsAlert() throws IOException {
    backUp(0);
    for (String moment : List.of("before put data", "after put data", "before put rounds", "after put rounds")) {
      ArchiveWriter single = writer(new Plan(0, 0, false, false, null));
      List<String> made = new ArrayList<>();
      store.step = what -> {
        if (what.startsWith(moment)) {
          store.step = any -> { };
          host.call("d", "set", "number", 2);
          made.add(single.round(operations).orElseThrow().time());
          assertThat(statuses().get(0).everyMs()).isEqualTo(MINUTE);
        }
      };
      assertThatThrownBy(() -> backUp(1)).as(moment).isInstanceOf(TransientFailure.class);
      made.add(backUp(3).time());
      assertThat(check().problems()).isEmpty();
      assertThat(check().good()).extracting(RoundName::time).containsAll(made);
    }
    assertThat(restoredNumber()).isEqualTo(Value.of(3));
  }

  private List<String> findingsOfExpiry() {
    return await(operations.overview()).stuck().stream().filter(one -> Finding.of(one) == Finding.BACKUP_EXPIRY)
        .map(Overview.Stuck::text).toList();
  }

  @Test
  void keysThatMayNotDeleteFailNoBackupAndAreAFindingOfTheirOwn() throws IOException {
    backUp(1);
    store.step = what -> {
      if (what.startsWith("before delete")) {
        throw new IOException("AccessDenied");
      }
    };
    expireAll();
    backUp(2);
    assertThat(said.toString(UTF_8)).containsOnlyOnce("were not deleted");
    assertThat(findingsOfExpiry()).singleElement().asString().contains(location.toString(), "AccessDenied");
    assertThat(statuses().get(0).text()).endsWith("the last good one is 0 s old");
    MeterRegistry metrics = new SimpleMeterRegistry();
    host.host().metrics().bindTo(metrics);
    assertThat(metrics.get("holdfast.backup.expiry.problems").gauge().value()).isOne();

    store.step = what -> { };
    now.addAndGet(10 * MINUTE);
    round();
    assertThat(findingsOfExpiry()).isEmpty();
    assertThat(files()).hasSize(check().files());
  }

  @Test
  void aShorterTimeToKeepSaysWhatItWillDeleteAndWaitsADay() throws IOException {
    writer = writer(new Plan(MINUTE, 720 * HOUR, false, false, null));
    String first = backUp(1).time();
    String second = backUp(2).time();
    writer = writer(new Plan(MINUTE, 6 * MINUTE, false, false, null));
    now.addAndGet(HOUR);
    backUp(3);
    assertThat(said.toString(UTF_8)).contains("in 24 h", "for 6 min, and no longer for 30 days",
        "delete 2 of its 3 backups, from " + first + " to " + second, "--yes");
    now.addAndGet(23 * HOUR);
    backUp(4);
    assertThat(archive().backups()).hasSize(4);
    assertThat(findingsOfExpiry()).singleElement().asString().contains("in 59 min");
    now.addAndGet(HOUR);
    backUp(5);
    assertThat(archive().backups()).hasSize(2);
    assertThat(findingsOfExpiry()).isEmpty();
  }

  @Test
  void aBackupIsLateAlsoAfterTheClockHasGoneBack() throws IOException {
    backUp(1);
    now.addAndGet(-720 * HOUR);
    assertThat(statuses().get(0).lateMs()).isZero();
    now.addAndGet(4 * MINUTE);
    assertThat(statuses().get(0).lateMs()).isEqualTo(MINUTE);
  }

  @Test
  @ReleaseTest
  void theManifestOfAWriterThatLostAndDiedIsNotListed() throws IOException {
    backUp(0);
    host.call("d", "set", "number", 1);
    ArchiveWriter loser = writer;
    store.step = what -> {
      if (what.startsWith("before put rounds")) {
        store.step = any -> { };
        writer = writer(PLAN);
        LongStream.range(0, 2).forEach(each -> host.call("d", "set", "other", each));
        backUp(2);
        backUp(3);
        store.step = next -> {
          if (next.startsWith("after put")) {
            throw new IOException("killed");
          }
        };
      }
    };
    now.addAndGet(10 * MINUTE);
    assertThatThrownBy(() -> loser.round(operations)).hasMessage("killed");
    assertThat(archive().listed(0)).hasSize(4);
    assertThat(check().good()).hasSize(3);
    assertThat(check().problems()).isEmpty();
  }

  @Test
  void aRestoredHostGoesOnInTheArchiveOnlyWithConsentAndThenTheOldOneCannot() throws IOException {
    Archive.Summary first = backUp(1);
    Path old = data;
    startHost(restore());
    String id = host.host().nodeId();
    assertThatThrownBy(() -> backUp(2)).isInstanceOf(BadArchive.class)
        .hasMessageContainingAll("another cluster", "--continue-with " + id);
    assertThat(statuses()).isEmpty();
    writer = writer(new Plan(MINUTE, HOUR, false, false, id));
    assertThat(backUp(2).begins()).isTrue();
    assertThat(backUp(3).begins()).isFalse();
    assertThat(past(0).get(0)).as("history begins with the import").isZero();
    startHost(old);
    assertThatThrownBy(() -> backUp(4)).isInstanceOf(BadArchive.class);
    assertThat(restoredNumber("--time", first.time())).isEqualTo(Value.of(1));
    assertThat(said.toString(UTF_8)).contains("a cluster which another one has replaced");
    assertThat(restoredNumber()).isEqualTo(Value.of(3));
    assertThat(said.toString(UTF_8)).doesNotContain("replaced");
    assertThat(command("history", "account/7", "--archive", "archive")).isZero();
    assertThat(said.toString(UTF_8)).as("with the restore").contains("The history begins at");
  }

  @Test
  void aHostThatGoesOnFromAnOldCopyOfItsDiskIsRefused() throws IOException {
    backUp(1);
    host.close();
    host = null;
    Replays.copy(data, directory.resolve("copy"));
    startHost(data);
    LongStream.range(0, 5).forEach(each -> host.call("d", "set", "lost", each));
    backUp(2);
    startHost(directory.resolve("copy"));
    for (int calls : new int[] {0, 20}) { // its log is shorter than the archive's, and then longer
      LongStream.range(0, calls).forEach(each -> host.call("d", "set", "other", each));
      assertThatThrownBy(this::round).isInstanceOf(BadArchive.class).hasMessageContaining("another history");
    }
  }

  @Test
  void aBackupIsLateAfterTwoIntervalsAndAMinuteUntilTheArchiveIsForgotten() {
    await(operations.backupReport("s3://b/shop", MINUTE, Optional.of(2 * MINUTE), List.of(1L), List.of(), ""));
    assertThat(await(operations.overview()).stuck()).isEmpty();
    await(operations.backupReport("s3://b/shop", MINUTE, Optional.of(10 * MINUTE), List.of(1L), List.of(), ""));
    await(operations.backupReport("s3://b/shop", MINUTE, Optional.empty(), List.of(), List.of(), "it is full"));
    assertThat(await(operations.overview()).stuck()).singleElement()
        .matches(one -> Finding.of(one) == Finding.BACKUP_LATE)
        .extracting(Overview.Stuck::text).asString().contains("s3://b/shop", "10 min old", "it is full");
    MeterRegistry metrics = new SimpleMeterRegistry();
    host.host().metrics().bindTo(metrics);
    assertThat(metrics.get("holdfast.backup.age.seconds").gauge().value()).isBetween(600.0, 700.0);
    assertThat(metrics.get("holdfast.backup.late.archives").gauge().value()).isOne();

    assertThatThrownBy(() -> await(operations.backupForget("s3://b/other"))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("s3://b/shop");
    await(operations.backupForget("s3://b/shop"));
    assertThat(await(operations.overview()).stuck()).isEmpty();
  }

  @Test
  void reportsHaveLimits() {
    assertThatThrownBy(() -> await(operations.backupReport("x".repeat(2_001), 0, Optional.empty(), List.of(),
        List.of(), ""))).isInstanceOf(BadArguments.class);
    assertThatThrownBy(() -> await(operations.backupReport("x", Long.MAX_VALUE, Optional.empty(), List.of(), List.of(),
        ""))).isInstanceOf(BadArguments.class);
    for (int i = 0; i < 8; i++) {
      await(operations.backupReport("a" + i, 0, Optional.empty(), List.of(), List.of(), "x".repeat(50_000)));
    }
    assertThat(statuses()).allMatch(backup -> backup.problem().length() == 2_000);
    assertThatThrownBy(() -> await(operations.backupReport("ninth", 0, Optional.empty(), List.of(), List.of(), "")))
        .isInstanceOf(Full.class).hasMessageContaining("backup forget");
  }
}
