package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.SlowDisk;
import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.CompactFile.Aim;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.kit.LongTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVStoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file stays near the size of its data, and what keeps it so loses nothing. */
class ActorFileSizeTest {
  private static final int MB = 1 << 20;
  private static final int STATES = 300;
  private static final int STATE_BYTES = 50_000;
  private static final long DATA = (long) STATES * STATE_BYTES;
  private static final Space SPACE = new Space(1, 1);
  private static final LongConsumer ANY_ROOM = bytes -> { };

  @TempDir
  private Path directory;
  private final Random random = new Random(59);
  private final SlowDisk disk = new SlowDisk();
  private final Map<Long, byte[]> expected = new HashMap<>();
  private ActorFile file;
  private final BlockSums sums = new BlockSums();
  private ActorMaps maps;
  private int writesUntilFailure = -1;

  @AfterEach
  void close() {
    if (file != null) {
      file.close();
      disk.finish();
      assertThat(disk.dataBytes).isZero();
    } else {
      maps.close();
    }
  }

  private long size() {
    return directory.resolve("actors-0").toFile().length();
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) random.nextInt());
    return bytes;
  }

  private static IdleActor actor(long incarnation, byte[] state) {
    return new IdleActor(new Captured(StoredActor.made("sum/" + incarnation, incarnation), 1, List.of(), List.of(),
        List.of(), new Object[] {state}, null), new Summary(state.length, 1, ActorData.NEVER, 0, 0, 0, 0));
  }

  /** Returns the largest size of the file. */
  private long changeStates(int changes) {
    file = new ActorFile(disk.in(directory), () -> 1);
    long largest = 0;
    for (int i = 0; i < STATES + changes; i++) {
      long incarnation = i < STATES ? i : random.nextInt(STATES);
      expected.put(incarnation, bytes(STATE_BYTES));
      IdleActor actor = actor(incarnation, expected.get(incarnation));
      file.put(actor);
      if (i % 30 == 29) {
        file.flush();
        largest = Math.max(largest, size());
      }
    }
    return largest;
  }

  private void removeAllButEach(int nth) {
    for (long incarnation = 0; incarnation < STATES; incarnation++) {
      if (incarnation % nth != 0) {
        file.remove(actor(incarnation, expected.remove(incarnation)).name(), incarnation);
      }
    }
  }

  private void rest() {
    for (int i = 0; disk.passTime(); i++) {
      assertThat(i).as("rounds of upkeep").isLessThan(4);
      disk.finish();
    }
  }

  private void assertStates() {
    expected.forEach((incarnation, state) ->
        assertThat(Arrays.equals((byte[]) file.find(incarnation).state().facts()[0], state)).isTrue());
  }

  @Test
  void statesTakeTwiceTheirSizeWhileTheyChangeAndLessAtRest() {
    assertThat(changeStates(900)).isLessThan(2 * DATA + 4 * MB);
    rest();
    assertThat(size()).isLessThan(3 * DATA / 2);
    assertThat(disk.dataBytes).isBetween(DATA, DATA + MB);
    removeAllButEach(100); // nobody flushes
    rest();
    assertThat(size()).isLessThan(3 * MB);
    assertThat(disk.dataBytes).isLessThan(MB);
    assertStates();
  }

  @Test
  void entriesThatAreRemovedOrClearedFreeTheFileThoughNothingFollows() {
    ActorDisk tight = disk.in(directory);
    file = new ActorFile(new ActorDisk(tight.space(), 8 * MB, 1, tight.reader(), tight.writer(), tight.later(),
        Runtime.getRuntime().maxMemory()), () -> 1);
    for (int key = 0; key < 3_000; key++) {
      setEntry(key, bytes(5_000));
    }
    rest();
    assertThat(size()).isBetween(DATA, 3 * DATA / 2);
    for (int key = 0; key < 3_000; key++) {
      if (random.nextInt(3) > 0) {
        setEntry(key, EntryBytes.REMOVED);
      }
    }
    rest();
    assertThat(size()).isBetween(DATA / 4, DATA / 2 + 2 * MB);
    file.entries().forget(SPACE);
    disk.finish();
    rest();
    assertThat(size()).isLessThan(3 * MB);
  }

  private void setEntry(int key, byte[] stored) {
    file.entries().write(SPACE, List.of(Map.entry(EntryBytes.number(key), stored)));
    disk.finish();
  }

  @Test
  void shrinkingWaitsForRoomAndGoesOnAfterAFailure() {
    changeStates(0);
    removeAllButEach(10);
    disk.passTime();
    disk.work(1);
    long before = size();
    disk.isFull = true;
    disk.finish();
    assertThat(size()).isEqualTo(before);
    assertThat(file.trouble()).contains("idle actors and entries", "the disk is full");
    disk.isFull = false;
    disk.passTime();
    disk.work(1);
    assertThat(file.trouble()).isNull();
    disk.breakNextWrite();
    assertThat(file.trouble()).isNotNull();
    assertStates();
    rest();
    assertThat(file.trouble()).isNull();
    assertThat(size()).isLessThan(DATA / 7 + 3 * MB);
    assertStates();
  }

  // ---------------------------------------------------------------- the maps alone

  /** A write that fails leaves its first half. */
  private void openMaps() throws IOException {
    maps = new ActorMaps(new CompactFile(directory.resolve("actors-0"), sums, 1) {
      @Override
      void writeBlocks(long position, ByteBuffer bytes) {
        boolean fails = writesUntilFailure-- == 0;
        super.writeBlocks(position, fails ? bytes.limit(bytes.limit() / 2) : bytes);
        if (fails) {
          throw new IllegalStateException("no space left");
        }
      }
    }, maps);
  }

  private void fillAndThin(int keys, int valueBytes) {
    for (long key = 0; key < 2L * keys; key++) {
      if (key < keys) {
        expected.put(key, bytes(valueBytes));
        maps.actors.put(key, expected.get(key));
      } else if (random.nextInt(3) > 0) {
        expected.remove(key - keys);
        maps.actors.remove(key - keys);
      }
      if (maps.shouldCommit()) {
        maps.commit(ANY_ROOM);
      }
    }
    maps.commit(ANY_ROOM);
  }

  private void assertMaps(Map<Long, byte[]> values) {
    assertThat(maps.<Integer>read(() -> {
      int same = 0;
      for (Cursor<Long, byte[]> keys = maps.actors.cursor(null); keys.hasNext();) {
        same += Arrays.equals(values.get(keys.next()), keys.getValue()) ? 1 : -values.size();
      }
      return same;
    })).isEqualTo(values.size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @LongTest
  void aWriteThatFailsAmidCompactionLosesNothing(boolean withPins) throws IOException {
    openMaps();
    int failures = 0;
    for (int round = 0; round < 8; round++) {
      fillAndThin(600, 20_000);
      sums.pins.versions.clear();
      if (withPins && round < 6) {
        sums.pins.versions.add(maps.latestVersion());
      }
      boolean hasMore = true;
      for (int step = 0; hasMore; step++) {
        writesUntilFailure = random.nextInt(2 + step);
        try {
          hasMore = maps.shrink(Aim.AT_REST, ANY_ROOM);
        } catch (MVStoreException e) {
          assertThat(e).hasRootCauseMessage("no space left");
          failures++;
          maps.close();
          openMaps();
          assertMaps(expected);
        }
        writesUntilFailure = -1;
      }
    }
    assertThat(failures).isGreaterThan(20);
    assertThat(size()).isLessThan(2L * 20_000 * expected.size() + 2 * MB);
  }

  @Test
  @LongTest
  void readersBesideCompactionSeeWhatWasWritten() throws IOException {
    openMaps();
    for (int round = 0; round < 4; round++) {
      fillAndThin(3_000, 5_000);
      AtomicBoolean shrinks = new AtomicBoolean(true);
      CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> {
        do {
          assertMaps(expected);
        } while (shrinks.get());
      });
      try {
        while (size() > 2 * 5_000L * expected.size() && !reader.isDone()) {
          maps.shrink(Aim.AT_REST, ANY_ROOM);
        }
      } finally {
        shrinks.set(false);
      }
      reader.join();
    }
  }

  @Test
  void anInnerPageWhoseFirstKeyIsGoneDoesNotKeepItsChunk() throws IOException {
    openMaps();
    for (long key = 0; key < 600; key++) {
      maps.actors.put(key, bytes(17_000)); // a page for each
    }
    maps.commit(ANY_ROOM);
    for (long key = 1; key < 600; key++) {
      if (key % 17 == 1) { // the second of 17 pages below an inner one
        maps.actors.remove(key);
      }
      if (key % 50 == 49) {
        maps.entries.put(new byte[1], bytes(MB)); // shares a chunk with the inner pages, and is replaced
        maps.commit(ANY_ROOM);
      }
    }
    for (int steps = 0; maps.shrink(Aim.AT_REST, ANY_ROOM); steps++) {
      assertThat(steps).isLessThan(100);
    }
    assertThat(size()).isLessThan(3 * maps.dataBytes() / 2);
  }
}
