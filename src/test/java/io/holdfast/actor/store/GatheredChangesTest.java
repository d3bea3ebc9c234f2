package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.SlowDisk;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.journal.FilePin;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many actors append one small entry at a time. */
class GatheredChangesTest {
  private static final int ACTORS = 300;
  private static final int LINES = 12;

  @TempDir
  private Path directory;
  private final SlowDisk disk = new SlowDisk();
  private final List<ActorFile> files = new ArrayList<>();

  @AfterEach
  void close() {
    files.forEach(ActorFile::close);
    disk.finish();
  }

  private ActorFile open(long spareBytes) {
    disk.idleBytes = 40_000;
    disk.spareBytes = spareBytes;
    files.add(new ActorFile(disk.in(directory), () -> 1));
    return files.get(files.size() - 1);
  }

  private static byte[] line(long actor, long line) {
    return EntryBytes.stored(1, Value.of("line " + line + " of " + actor));
  }

  private ActorFile filled(long spareBytes) {
    ActorFile file = open(spareBytes);
    for (int line = 0; line < LINES; line++) {
      for (int i = 0; i < ACTORS; i++) {
        int actor = i * 37 % ACTORS;
        file.entries().write(new Space(actor, 1), List.of(Map.entry(EntryBytes.number(line), line(actor, line))));
        disk.finish();
      }
    }
    return file;
  }

  private Future<List<byte[]>> find(ActorFile file, int actor, int line) {
    return file.entries().find(new Space(actor, 1), List.of(EntryBytes.number(line)), (key, stored) -> stored);
  }

  private void assertHasAll(ActorFile file) {
    for (int i = 0; i < ACTORS * LINES; i++) {
      Future<List<byte[]>> found = find(file, i / LINES, i % LINES);
      disk.finish();
      assertThat(found.result().get(0)).isEqualTo(line(i / LINES, i % LINES));
    }
  }

  @Test
  void theyCostFarFewerWritesAndLeaveTheHeapWhenNoMoreCome() {
    filled(0);
    long oneByOne = disk.writtenBytes;
    ActorFile file = filled(600_000);
    assertThat(file.entries().gatheredBytes()).isBetween(40_000L, 75_000L);
    while (disk.passTime()) {
      disk.finish();
    }
    assertThat(file.entries().isEmpty()).isTrue();
    assertThat(disk.writtenBytes - oneByOne).isLessThan(oneByOne / 4);
    assertHasAll(file);
  }

  @Test
  void aFullDiskLosesNone() {
    ActorFile file = filled(600_000);
    disk.isFull = true;
    disk.spareBytes = 0;
    disk.passTime();
    assertHasAll(file);
    assertThat(file.entries().room().cause()).hasMessageContaining("the disk is full");
    disk.isFull = false;
    disk.passTime();
    assertHasAll(file);
    assertThat(file.entries().isEmpty()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 600_000})
  void aCheckpointHasThemAlsoForAHostWithLessHeap(long spareBytes) throws IOException {
    Path checkpoint = Files.createDirectory(directory.resolve("checkpoint"));
    ActorFile file = filled(600_000);
    ActorCheckpoint.write(file, checkpoint, FilePin::fence);
    assertThat(file.entries().gatheredBytes()).isPositive();
    ActorFile restored = open(spareBytes);
    ActorCheckpoint.restore(checkpoint, restored, maps -> { });
    assertHasAll(restored);

    Files.write(checkpoint.resolve("actors.changes"), new byte[] {-1}, StandardOpenOption.WRITE);
    assertThatThrownBy(() -> ActorCheckpoint.restore(checkpoint, open(spareBytes), maps -> { }))
        .hasMessage("its file actors.changes is damaged");
  }

  @Test
  void newKeysSoonNeedNoDiskAndNoStoredKeyIsMissed() {
    ActorFile file = filled(0);
    for (int actor = 0; actor < ACTORS; actor++) {
      Future<List<byte[]>> found = find(file, actor, LINES);
      assertThat(found.isComplete() || actor < ACTORS / 2).isTrue();
      file.entries().write(new Space(actor, 1), List.of(Map.entry(EntryBytes.number(-1), line(actor, -1))));
      disk.work(2); // so flushes fall between the steps of the build
    }
    file.flush();
    assertHasAll(file);
    for (int actor = 0; actor < ACTORS; actor++) {
      assertThat(file.entries().findNow(new Space(actor, 1), EntryBytes.number(-1))).isEqualTo(line(actor, -1));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 300, 2_100})
  void pagesHaveWhatAMapWouldAndSharedOnesNeverChange(int longestValue) {
    Random random = new Random(longestValue);
    GatheredChanges gathered = new GatheredChanges();
    Map<Space, Map<Long, ByteBuffer>> expected = new HashMap<>();
    for (int round = 0; round < 30; round++) {
      List<GatheredPage> shared = gathered.share();
      Map<Space, Map<Long, ByteBuffer>> whenShared = Map.copyOf(expected);
      for (int step = 0; step < 300; step++) {
        Space space = new Space(random.nextInt(100), random.nextInt(3) - 1);
        Map<Long, ByteBuffer> own = new HashMap<>(expected.getOrDefault(space, Map.of()));
        List<Map.Entry<byte[], byte[]>> changes = Stream.generate(() -> Map.entry(EntryBytes.number(random.nextInt(12)),
            new byte[1 + random.nextInt(longestValue)])).limit(1 + random.nextInt(3)).toList();
        changes.forEach(change -> random.nextBytes(change.getValue()));
        if (gathered.add(space, changes)) {
          changes.forEach(change -> own.put(EntryBytes.numberIn(change.getKey()), ByteBuffer.wrap(change.getValue())));
          expected.put(space, own);
          assertThat(contents(gathered.of(space))).isEqualTo(own);
        } else {
          assertThat(contents(gathered.remove(space))).isEqualTo(own);
          expected.remove(space);
        }
      }
      assertThat(shared.stream().flatMap(page -> page.all().stream())
          .collect(Collectors.toMap(Map.Entry::getKey, each -> contents(each.getValue())))).isEqualTo(whenShared);
      shared.forEach(GatheredPage::release);
      Map<Space, SpaceChanges> slice = new HashMap<>();
      gathered.takeSlice(round == 29 ? Long.MAX_VALUE : round % 2, slice);
      slice.forEach((space, own) -> assertThat(contents(own)).isEqualTo(expected.remove(space)));
    }
    assertThat(expected).isEmpty();
    assertThat(gathered.heapBytes()).isZero();
  }

  private static Map<Long, ByteBuffer> contents(SpaceChanges changes) {
    Map<Long, ByteBuffer> all = new HashMap<>();
    changes.in(KeyRange.ALL, false)
        .forEachRemaining(each -> all.put(EntryBytes.numberIn(each.getKey()), ByteBuffer.wrap(each.getValue())));
    return all;
  }

  @Test
  void aSmallOrFillingHeapHasNoneToSpare() {
    assertThat(SpareHeap.of(256L << 20, 0.1)).isZero();
    assertThat(SpareHeap.of(1L << 30, 0.5)).isEqualTo(768L << 20);
    assertThat(SpareHeap.of(1L << 30, 0.75)).isZero();
    assertThat(SpareHeap.of(64L << 30, 0.1)).isEqualTo(1L << 30);
  }
}
