package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.Page;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Large items that follow many small ones count with their own sizes, so the heap never holds many of them. */
class CountedSizesTest {
  private static final int CACHE_MEGABYTES = 8;
  private static final int SMALL_ITEMS = 5_000;
  private static final int LARGE_ITEMS = 40;
  private static final int LARGE_BYTES = 400_000;

  @TempDir
  private Path directory;
  private ActorMaps maps;
  private final List<Long> counted = new ArrayList<>(); // before each commit
  private long largestWrite;

  /** The maps whose values may be large. */
  private enum Kind {
    ACTORS, ENTRIES, INDEXES;

    void put(ActorMaps maps, int key, int bytes) {
      switch (this) {
        case ACTORS -> maps.actors.put((long) key, new byte[bytes]);
        case ENTRIES -> maps.entries.put(bytesOf(key), new byte[bytes]);
        default -> maps.indexes.put(textOf(key), "x".repeat(bytes));
      }
    }

    MVMap<?, ?> in(ActorMaps maps) {
      return switch (this) {
        case ACTORS -> maps.actors;
        case ENTRIES -> maps.entries;
        default -> maps.indexes;
      };
    }
  }

  private static byte[] bytesOf(int key) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(key).array();
  }

  private static String textOf(int key) {
    return Integer.toString(1_000_000 + key);
  }

  @BeforeEach
  void open() throws IOException {
    maps = new ActorMaps(new CompactFile(directory.resolve("actors-0"), new BlockSums(), CACHE_MEGABYTES) {
      @Override
      void writeBlocks(long position, ByteBuffer bytes) {
        largestWrite = Math.max(largestWrite, bytes.remaining());
        super.writeBlocks(position, bytes);
      }
    }, null);
  }

  @AfterEach
  void close() {
    maps.close();
  }

  /** Commits as a flush does. */
  private void put(Kind kind, int first, int count, int bytes) {
    for (int key = first; key < first + count; key++) {
      kind.put(maps, key, bytes);
      if (maps.shouldCommit()) {
        maps.commit(counted::add);
      }
    }
    maps.commit(counted::add);
  }

  private void assertWrittenInSlices() {
    assertThat(largestWrite).as("the bytes that waited in the heap at once").isLessThan(3 * CompactFile.SLICE_BYTES);
    assertThat(counted.stream().mapToLong(Long::longValue).sum()).as("the room that was asked for")
        .isGreaterThan((long) LARGE_ITEMS * LARGE_BYTES);
  }

  @ParameterizedTest
  @EnumSource
  void largeItemsAfterManySmallOnesAreWrittenInSlices(Kind kind) {
    put(kind, 0, SMALL_ITEMS, 20);
    put(kind, SMALL_ITEMS, LARGE_ITEMS, LARGE_BYTES);
    assertWrittenInSlices();
  }

  @ParameterizedTest
  @EnumSource
  void neighboursThatGrowAreWrittenInSlices(Kind kind) {
    put(kind, 0, SMALL_ITEMS, 20);
    put(kind, 0, LARGE_ITEMS, LARGE_BYTES);
    assertWrittenInSlices();
  }

  /** The cache weighs a page by the size that the page reports. */
  @ParameterizedTest
  @EnumSource
  void aPageThatIsReadCountsAllItsItems(Kind kind) {
    put(kind, 0, SMALL_ITEMS, 20);
    put(kind, SMALL_ITEMS, LARGE_ITEMS, LARGE_BYTES);
    assertCounted(kind.in(maps).getRootPage());
  }

  private static void assertCounted(Page<?, ?> page) {
    long bytes = 0;
    for (int item = 0; page.isLeaf() && item < page.getKeyCount(); item++) {
      bytes += page.getValue(item) instanceof byte[] value ? value.length : page.getValue(item).toString().length();
    }
    assertThat((long) page.getMemory()).isGreaterThan(bytes);
    for (int child = 0; child < page.getRawChildPageCount(); child++) {
      assertCounted(page.getChildPage(child));
    }
  }

  @Test
  void longKeysCountInEveryMapThatHasThem() {
    assertLongKeysCount(maps.names, 0L);
    assertLongKeysCount(maps.senders, 0L);
    assertLongKeysCount(maps.reminders, 0L);
    assertLongKeysCount(maps.indexes, "");
  }

  private <V> void assertLongKeysCount(MVMap<String, V> map, V value) {
    IntFunction<String> longKey = key -> textOf(SMALL_ITEMS + key) + "x".repeat(1_000);
    for (int key = 0; key < SMALL_ITEMS; key++) {
      map.put(textOf(key), value);
    }
    maps.commit(counted::add);
    for (int key = 0; key < LARGE_ITEMS; key++) {
      map.put(longKey.apply(key), value);
    }
    assertThat(map.getStore().getUnsavedMemory()).as(map.getName()).isGreaterThan(LARGE_ITEMS * 2_000);
  }

  @Test
  void aReaderNeverMissesAnItemWhileItsPageIsSplit() {
    AtomicBoolean isOver = new AtomicBoolean();
    byte[] large = new byte[LARGE_BYTES];
    put(Kind.ACTORS, 0, SMALL_ITEMS, 20);
    CompletableFuture<Boolean> foundAll = CompletableFuture.supplyAsync(() -> {
      boolean isWhole = true;
      while (isWhole && !isOver.get()) {
        isWhole = maps.actors.getRootPage().getTotalCount() == SMALL_ITEMS;
      }
      return isWhole;
    }, task -> new Thread(task).start());
    try {
      for (long key = 0; key < SMALL_ITEMS / 2; key++) {
        assertThat(maps.actors.put(key, large)).hasSize(20);
      }
    } finally {
      isOver.set(true);
    }
    assertThat(foundAll.join()).isTrue();
  }
}
