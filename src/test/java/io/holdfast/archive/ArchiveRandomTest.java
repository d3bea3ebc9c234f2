package io.holdfast.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.archive.ArchiveWriter.Plan;
import io.holdfast.archive.Round.Kept;
import io.holdfast.host.HostOperations;
import io.holdfast.journal.format.Protocol;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Draws rounds, kills, jumps of both clocks, second writers, changes of the time to keep, and faults of the store. The
 * test knows the true time, and what the cluster had at each round. The other tests are single days of the same kind.
 */
@LongTest
class ArchiveRandomTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;
  private static final long[] ERRORS = {0, 0, 0, 2 * MINUTE, -2 * MINUTE, 3 * HOUR, -3 * HOUR, 30 * DAY, -30 * DAY};

  private final ConcurrentNavigableMap<String, byte[]> files = new ConcurrentSkipListMap<>();
  private final Store store = new BucketInMemory(files, what -> { });
  private final List<Change> changes = new ArrayList<>();
  private final Map<String, Moment> moments = new HashMap<>(); // by manifest
  private final Map<String, Kept> keptBy = new HashMap<>(); // likewise
  private final Map<Long, Long> allowedFromMs = new HashMap<>(); // by time to keep
  private final List<Writer> writers = new ArrayList<>();
  private LogInMemory cluster;
  private Random random = Seeds.random(0);
  private long machineAheadMs;
  private boolean hasFaults;
  private int jumps;

  /** @param jumps how often the cluster's clock had been set before */
  private record Change(long shownMs, boolean hasTime, int jumps) {
  }

  /** When a round began. */
  private record Moment(long realMs, long shownMs, int changes, int jumps) {
  }

  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  /** A process, which begins again after a kill. */
  private final class Writer {
    private final Plan plan;
    private ArchiveWriter process;
    private Moment began; // null between rounds
    private volatile int failsOneIn; // of the parallel requests, which must not draw numbers

    Writer(long keepsMs, boolean confirmed, boolean full) {
      plan = new Plan(MINUTE, keepsMs, confirmed, full, null);
      allowedFromMs.putIfAbsent(keepsMs, cluster.realMs + (confirmed ? 0 : DAY));
    }

    void round() throws IOException {
      if (began != null) {
        return;
      }
      began = now();
      failsOneIn = hasFaults && random.nextInt(10) == 0 ? 1 + random.nextInt(5) : 0;
      HostOperations host = cluster.operations(() -> began = now());
      try {
        if (process == null) {
          long zeroMs = random.nextLong(2 * cluster.realMs);
          process = new ArchiveWriter(new BucketInMemory(files, this::at), plan, sentence -> { },
              () -> cluster.realMs + machineAheadMs, () -> cluster.realMs - zeroMs);
        }
        process.round(host);
        assertThat(restoredAt(Long.MAX_VALUE)).as("after a good round").isGreaterThanOrEqualTo(began.changes);
      } catch (Killed e) {
        process = null;
      } catch (TransientFailure e) {
        assertThat(hasFaults).as("%s", e).isTrue();
      }
      began = null;
      checkExpiry();
    }

    private void at(String what) throws IOException {
      if (what.startsWith("put rounds")) {
        moments.put(what.substring("put ".length()), began);
      }
      if (what.startsWith("get") || what.startsWith("delete")) {
        int oneIn = failsOneIn;
        if (oneIn > 0 && what.hashCode() % oneIn == 0) {
          throw new TransientFailure(what);
        }
      } else if (hasFaults) {
        int drawn = random.nextInt(what.endsWith(".json") ? 16 : 100);
        if (drawn == 0) {
          throw new Killed();
        } else if (drawn == 1) {
          throw new TransientFailure(what);
        } else if (drawn < 5) { // the process is paused, or its request is slow
          checkExpiry();
          for (int steps = random.nextInt(4); steps >= 0; steps--) {
            step();
          }
        }
      }
    }
  }

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = new LogInMemory(directory.resolve("snapshot"));
  }

  private Moment now() {
    return new Moment(cluster.realMs, cluster.wallMs(), changes.size(), jumps);
  }

  private Archive archive() throws IOException {
    return Archive.ofWriter(store, null);
  }

  /** Returns the time just before it. */
  private long change(boolean hasTime) throws IOException {
    cluster.realMs += 1_000 + random.nextInt(30_000);
    long shownMs = cluster.wallMs();
    changes.add(new Change(shownMs, hasTime, jumps));
    cluster.change(hasTime);
    cluster.realMs += 1_000 + random.nextInt(30_000);
    return shownMs - 1;
  }

  /** Returns how many changes a restore has; -1 if it is refused. */
  private int restoredAt(long timeMs) throws IOException {
    Archive archive = archive();
    Optional<RoundName> backup = archive.backupAt(timeMs);
    return backup.isEmpty() ? -1 : LogInMemory.restore(archive, backup.get());
  }

  private void once() throws IOException {
    new Writer(0, false, false).round();
  }

  /** As version 0.5 made it: without an age, and dated by its machine, but never before the backup before. */
  private void onceOfVersion05() throws IOException {
    once();
    Archive archive = archive();
    Round made = archive.latest().orElseThrow();
    RoundName parent = archive.rounds().get(made.number() - 1);
    long timeMs = Math.max(cluster.realMs + machineAheadMs, parent == null ? 0 : parent.timeMs() + 1);
    byte[] json = new Round(1, made.number(), timeMs, made.parent(), made.cluster(), made.history(), made.needs(),
        made.kept(), null, made.logs()).toJson();
    String file = new RoundName(made.number(), timeMs, Digests.inName(json)).file();
    files.remove(archive.rounds().get(made.number()).file());
    files.put(file, json);
    moments.put(file, now());
  }

  private long anyOf(long... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void step() throws IOException {
    switch (random.nextInt(14)) {
      case 0, 1, 2 -> cluster.realMs += anyOf(10 * MINUTE, HOUR, 5 * HOUR, DAY);
      case 3, 4 -> cluster.snapshot();
      case 5 -> machineAheadMs = anyOf(ERRORS);
      case 6 -> {
        cluster.aheadMs = anyOf(ERRORS);
        machineAheadMs = random.nextBoolean() ? cluster.aheadMs : machineAheadMs; // they may be one machine
        jumps++;
      }
      case 7 -> cluster.restart(random.nextBoolean() ? "a" : "b");
      case 8, 9 -> writers.set(random.nextInt(writers.size()), new Writer(random.nextBoolean() ? 0
          : anyOf(6 * MINUTE, 6 * HOUR, 2 * DAY) + allowedFromMs.size(), random.nextBoolean(), random.nextInt(5) == 0));
      default -> change(true);
    }
    if (random.nextInt(4) > 0) {
      change(random.nextBoolean());
    }
    writers.get(random.nextInt(writers.size())).round();
  }

  private void checkExpiry() throws IOException {
    Archive archive = archive();
    if (archive.latest().isEmpty()) {
      return;
    }
    for (RoundName name : archive.rounds().values()) {
      if (!keptBy.containsKey(name.file())) {
        Kept kept = archive.read(name).kept();
        Kept before = keptBy.getOrDefault(archive.read(name).parent(), kept);
        keptBy.put(name.file(), kept);
        if (kept.forMs() < before.forMs()) {
          assertThat(allowedFromMs.get(kept.forMs())).as("a shorter time waits").isLessThanOrEqualTo(cluster.realMs);
        }
        RoundName oldest = archive.rounds().get(kept.oldest());
        if (kept.oldest() > before.oldest() && oldest != null) {
          assertThat(cluster.realMs - moments.get(oldest.file()).realMs).as("how far back a restore can go")
              .isGreaterThanOrEqualTo(kept.forMs());
        }
      }
    }
    assertThat(archive.backups()).extracting(RoundName::number).isEqualTo(
        LongStream.rangeClosed(archive.latest().get().kept().oldest(), archive.rounds().lastKey()).boxed().toList());
    assertThat(files).containsKeys(archive.filesOf(archive.read(archive.backups().get(0))).blobs().map(Blob::name)
        .toArray(String[]::new));
  }

  private void checkRestores() throws IOException {
    Archive archive = archive();
    assertThat(new ArchiveCheck(archive, sentence -> { }).run().problems()).isEmpty();
    StringBuilder list = new StringBuilder();
    for (RoundName backup : archive.backups()) {
      list.append(backup.timeMs() + " " + moments.get(backup.file()) + " " + archive.read(backup).age() + "\n");
    }
    Moment before = null;
    long latestDateMs = 0;
    long latestDueMs = 0; // how far the clock may have come before it was set back
    for (RoundName backup : archive.backups()) {
      Moment moment = moments.get(backup.file());
      assertThat(LogInMemory.restore(archive, backup)).as("%s", backup).isEqualTo(moment.changes);
      long passedMs = before == null ? 0 : ageOf(archive, backup.number()) - ageOf(archive, backup.number() - 1);
      for (int damage = before == null ? moment.changes : before.changes; damage < moment.changes; damage++) {
        Change change = changes.get(damage);
        int restored = archive.backupAt(change.shownMs - 1).map(name -> moments.get(name.file()).changes).orElse(-1);
        boolean isDatedByItsBackup = change.jumps == moment.jumps && moment.shownMs - change.shownMs < DAY;
        // Otherwise no reading of any clock has a trace of the time that was shown at the change.
        boolean isDatedByTheOneBefore = change.jumps == before.jumps && latestDateMs == before.shownMs
            && change.shownMs - before.shownMs <= passedMs;
        if (change.hasTime || isDatedByItsBackup || isDatedByTheOneBefore) {
          assertThat(restored).as("a restore to just before %s in%n%s", change, list).isLessThanOrEqualTo(damage);
        }
        if (before.jumps == moment.jumps && latestDateMs == before.shownMs && latestDueMs < change.shownMs - 1) {
          assertThat(restored).as("it loses no more than it must").isEqualTo(before.changes);
        }
      }
      latestDateMs = Math.max(latestDateMs, backup.timeMs());
      if (before != null) {
        latestDueMs = Math.max(latestDueMs, archive.rounds().get(backup.number() - 1).timeMs() + passedMs);
      }
      before = moment;
    }
  }

  private static long ageOf(Archive archive, long round) throws IOException {
    return Optional.ofNullable(archive.read(round).age()).map(Round.Age::ms).orElse(0L);
  }

  static LongStream seeds() {
    // 148 fails a read while two rivals end the archive, and 210 sets the clock back in two rounds in a row
    return LongStream.concat(LongStream.of(148, 210), LongStream.range(0, TestExtent.of(10, 300)).map(Seeds::of));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyListedBackupRestoresNoneGoesEarlyAndNoRestoreHasALaterChange(long seed) throws IOException {
    random = new Random(new SplittableRandom(seed).nextLong());
    for (int old = random.nextInt(4); old > 0; old--) {
      machineAheadMs = anyOf(ERRORS);
      change(true);
      onceOfVersion05();
    }
    change(true);
    writers.addAll(List.of(new Writer(anyOf(HOUR, DAY, 3 * DAY), true, false), new Writer(0, false, false)));
    writers.get(0).round();
    hasFaults = true;
    for (int step = 1; step <= 30; step++) {
      step();
      if (step % 10 == 0) {
        checkRestores();
      }
    }

    hasFaults = false;
    cluster.aheadMs = 0;
    for (Writer writer : writers) {
      writer.round();
    }
    for (int week = 0; week < 2; week++) {
      cluster.realMs += 7 * DAY;
      change(true);
      cluster.snapshot();
      once();
    }
    assertThat(archive().backups()).as("no jump lasts").hasSize(2)
        .allMatch(name -> name.timeMs() == moments.get(name.file()).realMs);
    assertThat(files).as("nothing else stays").hasSize(new ArchiveCheck(archive(), sentence -> { }).run().files());
  }

  @ParameterizedTest
  @CsvSource({"30,false", "-30,false", "-20000,false", "30,true", "-30,true"})
  void oneBackupWithAWrongClockDeletesNoneAndMisleadsNoRestore(int daysAhead, boolean ofVersion05) throws IOException {
    List<Long> before = new ArrayList<>();
    for (int round = 0; round < 8; round++) {
      before.add(change(ofVersion05));
      machineAheadMs = round == 3 ? daysAhead * DAY : 0;
      cluster.aheadMs = ofVersion05 ? 0 : machineAheadMs;
      if (ofVersion05 && round < 5) {
        onceOfVersion05();
      } else {
        once();
      }
      cluster.aheadMs = 0;
    }
    assertThat(archive().backups()).hasSize(8).last().extracting(RoundName::timeMs).isEqualTo(cluster.realMs);
    for (int damage : new int[] {1, 2, 3, 6, 7}) {
      assertThat(restoredAt(before.get(damage))).isEqualTo(damage);
    }
    assertThat(restoredAt(before.get(0) - DAY)).isEqualTo(-1);
    assertThat(restoredAt(cluster.realMs + HOUR)).isEqualTo(8);
    assertThat(restoredAt(archive().backups().get(3).timeMs())).as("by its listed time").isEqualTo(4);
  }

  @Test
  void aBackupThatVersion05HasDatedTwoMinutesEarlyDoesNotBringTheDamageBack() throws IOException {
    machineAheadMs = -2 * MINUTE;
    change(true);
    onceOfVersion05();
    long beforeDamage = change(true);
    onceOfVersion05();
    change(false);
    onceOfVersion05();
    assertThat(restoredAt(beforeDamage)).isOne();
  }

  @ParameterizedTest
  @ValueSource(longs = {2 * MINUTE, 3 * HOUR})
  void aClockThatIsSetBackBetweenAChangeWithoutATimeAndItsBackupDoesNotBringItBack(long backMs) throws IOException {
    change(false);
    once();
    cluster.realMs += HOUR;
    long beforeDamage = change(false);
    cluster.aheadMs = -backMs;
    for (int round = 0; round < 20; round++) {
      once();
      cluster.realMs += backMs / 15;
      change(false);
    }
    assertThat(restoredAt(beforeDamage)).isOne();
  }

  @Test
  void aJournalOfALaterProtocolCallsForAnUpgradeOfTheCommand() throws IOException {
    cluster.head.raise(Protocol.OWN.latest() + 1);
    change(true);
    assertThatThrownBy(this::once).hasMessageContaining("upgrade this command").hasMessageNotContaining("damaged");
  }

  @Test
  void aSnapshotThatTakesSeveralRoundsIsPartOfTheLast() throws IOException {
    change(true);
    once();
    change(true);
    cluster.snapshot();
    new ArchiveWriter(new BucketInMemory(files, what -> cluster.realMs += what.startsWith("put") ? MINUTE : 0),
        new Plan(MINUTE, 0, false, false, null), sentence -> { }, cluster::wallMs, () -> cluster.realMs)
        .round(cluster.operations(() -> { }));
    assertThat(archive().backups()).hasSize(3);
    assertThat(archive().latest().orElseThrow().logs().get(0).snapshot()).isNotNull();
    assertThat(restoredAt(Long.MAX_VALUE)).isEqualTo(2);
  }

  @Test
  void aReaderTriesAgainForFiveMinutes() {
    long beganMs = cluster.realMs;
    List<Exception> told = new ArrayList<>();
    ArchiveRetries retries = new ArchiveRetries(() -> cluster.realMs, ms -> {
      cluster.realMs += ms;
      return false;
    }, random, told::add);
    assertThatThrownBy(() -> Archive.in(new BucketInMemory(files, what -> {
      throw new TransientFailure("SlowDown");
    }), retries)).hasMessage("SlowDown");
    assertThat(cluster.realMs - beganMs).isBetween(5 * MINUTE, 6 * MINUTE);
    assertThat(told).hasSizeBetween(10, 20);
  }
}
