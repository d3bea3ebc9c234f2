package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.SlowDisk;
import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.journal.FilePin;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.object.quota.QuotaAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A checkpoint shares the file of the actors, and gets its own version back, whatever happens to the file later. */
class ActorCheckpointTest {
  private static final int MB = 1 << 20;

  @TempDir
  private Path directory;
  private final SlowDisk disk = new SlowDisk();
  private Random random = new Random(1);
  private List<String> quotas = List.of("a/1");
  private Map<Long, IdleActor> expected = new HashMap<>();
  private Map<Long, IdleActor> pinned;
  private ReplayedActors actors;
  private FilePin pin = FilePin.NONE;
  private Path checkpoint;

  @BeforeEach
  void open() {
    actors = new ReplayedActors((session, latest) -> true, () -> PartitionLayout.UNDIVIDED, disk.in(directory),
        accounts());
  }

  @AfterEach
  void close() {
    actors.close();
    disk.finish();
  }

  private Map<QuotaAccount, Predicate<String>> accounts() {
    Map<QuotaAccount, Predicate<String>> all = new LinkedHashMap<>();
    quotas.forEach(prefix -> all.put(new QuotaAccount(prefix), name -> name.startsWith(prefix)));
    return all;
  }

  private void put(long incarnation, int bytes) {
    byte[] state = new byte[bytes];
    Arrays.fill(state, (byte) random.nextInt());
    IdleActor actor = new IdleActor(new Captured(StoredActor.made((incarnation % 2 == 0 ? "a/" : "b/") + incarnation,
        incarnation), 1, List.of(), List.of(), List.of(), new Object[] {state}, null),
        new Summary(random.nextInt(4), random.nextInt(3), ActorData.NEVER, 0, incarnation < 5 ? random.nextInt(3) : 0,
            random.nextInt(3), 0, 1 + random.nextInt(9), ActorData.NEVER));
    expected.put(incarnation, actor);
    actors.file.put(actor);
  }

  private void putAll(int count, int bytes) {
    LongStream.rangeClosed(1, count).forEach(incarnation -> put(incarnation, bytes));
    actors.file.flush();
  }

  private void remove(long incarnation) {
    if (expected.containsKey(incarnation)) {
      actors.file.remove(expected.remove(incarnation).name(), incarnation);
    }
  }

  private void writeCheckpoint() throws IOException {
    FilePin former = pin;
    checkpoint = Files.createTempDirectory(directory, "checkpoint");
    ActorCheckpoint.write(actors.file, checkpoint, taken -> pin = taken);
    pinned = Map.copyOf(expected);
    former.release();
  }

  private void reopen() throws IOException {
    close();
    open();
    pin = actors.restoreFiles(checkpoint);
    expected = new HashMap<>(pinned);
  }

  private void rest() {
    for (int round = 0; disk.passTime(); round++) {
      assertThat(round).as("rounds of upkeep").isLessThan(10);
      disk.finish();
    }
  }

  private Path file() {
    return checkpoint.resolve("actors");
  }

  private void assertRestored() {
    ActorTotals counted = new ActorTotals();
    counted.adopt(accounts());
    actors.file.forEach(Set.of(), actor -> {
      assertThat(Arrays.equals(actor.encode(), pinned.get(actor.incarnation()).encode())).isTrue();
      assertThat(actors.highestNumber).isGreaterThan(actor.incarnation());
      counted.add(actor.name(), Summary.NOTHING, actor.summary());
      counted.of(actor.name()).countOnDisk(actor.summary(), 1);
    });
    assertThat(actors.size()).isEqualTo(pinned.size());
    assertThat(actors.totals).usingRecursiveComparison().ignoringFieldsMatchingRegexes(".*(examples|covers|account)")
        .isEqualTo(counted);
  }

  /** A power cut leaves each block that was written since the sync in its old state, its new state, or neither. */
  private void cutPower(byte[] synced) throws IOException {
    byte[] now = Files.readAllBytes(file());
    byte[] before = Arrays.copyOf(synced, now.length);
    for (int from = 0, to = BlockSums.BLOCK_BYTES; to <= now.length; from = to, to += BlockSums.BLOCK_BYTES) {
      if (!Arrays.equals(now, from, to, before, from, to) && random.nextBoolean()) {
        System.arraycopy(before, from, now, from, (to - from) / (1 + random.nextInt(2)));
      }
    }
    Files.write(file(), now);
  }

  static IntStream seeds() {
    return IntStream.range(0, TestExtent.of(1, 2, 30));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void thePinnedVersionComesBackAfterKillsPowerCutsAndFailedWrites(int seed) throws IOException {
    random = Seeds.random(seed);
    putAll(200, 20_000);
    writeCheckpoint();
    byte[] synced = Files.readAllBytes(file());
    for (int step = 0; step < 120; step++) {
      switch (random.nextInt(10)) {
        case 0 -> {
          writeCheckpoint();
          synced = Files.readAllBytes(file());
        }
        case 1 -> ActorCheckpoint.write(actors.file, Files.createTempDirectory(directory, "draft"), FilePin::release);
        case 2, 3 -> {
          if (random.nextBoolean()) {
            cutPower(synced);
          }
          quotas = Stream.of("a/1", "b/", "b/2").filter(any -> random.nextInt(4) > 0).toList();
          reopen();
          assertRestored();
        }
        case 4 -> rest();
        default -> changeSome();
      }
      assertThat(actors.file.trouble()).isNull();
    }
  }

  private void changeSome() {
    boolean removes = random.nextInt(3) == 0;
    random.longs(random.nextInt(150), 1, 200).forEach(removes ? this::remove : each -> put(each, 20_000));
    disk.finish();
    actors.file.inBackground(actors.file::flushIfBegun);
    switch (random.nextInt(4)) {
      case 0 -> disk.breakNextWrite();
      case 1 -> disk.roomFor = random.nextInt(4);
      default -> { }
    }
    disk.finish();
    disk.roomFor = Integer.MAX_VALUE;
    actors.file.flush();
  }

  @Test
  void aFailedWriteAfterPinnedChunksHaveMovedDoesNotSpoilTheNextCheckpoint() throws IOException {
    putAll(600, 20_000);
    LongStream.rangeClosed(1, 450).forEach(this::remove);
    for (int round = 0; round < 4; round++) {
      writeCheckpoint();
      rest();
      put(1, 100);
      actors.file.inBackground(actors.file::flushIfBegun);
      disk.breakNextWrite();
      actors.file.flush();
      writeCheckpoint();
      reopen();
      assertRestored();
    }
  }

  @Test
  void neitherACheckpointNorAStartReadsOrCopiesTheActors() throws IOException {
    putAll(2_000, 4_000);
    disk.writtenBytes = 0;
    writeCheckpoint();
    reopen();
    CompactFile reopened = actors.file.read(open -> open.file);
    assertThat(disk.writtenBytes + reopened.getReadBytes()).isLessThan(MB / 2);
    assertThat(Files.isSameFile(file(), Path.of(reopened.getFileName()))).isTrue();
    assertRestored();
  }

  @Test
  void aDeposedLeaderThatIsStillRunningCannotWriteToTheReopenedFile() throws IOException {
    putAll(50, 1_000);
    writeCheckpoint();
    putAll(60, 1_000); // never committed
    put(61, 1_000);
    ActorFile deposed = actors.file;
    pin.fence();
    open();
    actors.restoreFiles(checkpoint);
    byte[] reopened = Files.readAllBytes(file());
    assertThatThrownBy(deposed::flush).hasMessageContaining("given up");
    assertThatThrownBy(() -> deposed.find(60)).hasMessageContaining("given up");
    assertThat(deposed.isLost()).isFalse();
    deposed.close();
    disk.finish();
    assertThat(Files.readAllBytes(file())).isEqualTo(reopened);
    assertRestored();
  }

  @Test
  void aPinHoldsOnlyItsOwnVersionAndLaterCheckpointsLetTheFileShrink() throws IOException {
    putAll(400, 20_000);
    writeCheckpoint();
    long data = Files.size(file());
    for (int round = 0; round < 8; round++) {
      putAll(400, 20_000);
    }
    assertThat(Files.size(file())).isLessThan(3 * data + 4 * MB);
    LongStream.rangeClosed(1, 400).filter(each -> each % 40 > 0).forEach(this::remove);
    rest();
    for (int renewals = 0; pin.heldBytes() > 2 * MB; renewals++) {
      assertThat(renewals).isLessThan(4);
      writeCheckpoint();
      rest();
    }
    assertThat(Files.size(file())).isLessThan(5 * MB);
    reopen();
    assertRestored();
  }
}
