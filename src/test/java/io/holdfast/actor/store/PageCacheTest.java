package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of actors keeps only those pages in the heap that are used again. */
class PageCacheTest {
  private static final int CACHE_MEGABYTES = 8;
  private static final int ACTORS = 20_000;
  private static final int ACTOR_BYTES = 200;

  @TempDir
  private Path directory;
  private ActorMaps maps;

  @BeforeEach
  void writeHalfAsMuchAsTheCacheHolds() throws IOException {
    maps = new ActorMaps(new CompactFile(directory.resolve("actors-0"), new BlockSums(), CACHE_MEGABYTES), null);
    for (long incarnation = 0; incarnation < ACTORS; incarnation++) {
      maps.actors.put(incarnation, new byte[ACTOR_BYTES]);
    }
    maps.commit(bytes -> { });
  }

  @AfterEach
  void close() {
    maps.close();
  }

  /** Returns how often the file was read. */
  private long readEachHundredth() {
    long before = maps.file.getReadCount();
    for (long incarnation = 0; incarnation < ACTORS; incarnation += 100) {
      assertThat(maps.actors.get(incarnation)).hasSize(ACTOR_BYTES);
    }
    return maps.file.getReadCount() - before;
  }

  @Test
  void pagesThatWereOnlyWrittenTakeNoHeap() {
    assertThat(maps.file.getCacheSizeUsed()).isZero();
    assertThat(readEachHundredth()).isGreaterThanOrEqualTo(ACTORS / 100);
  }

  @Test
  void pagesThatAreReadAgainAndAgainComeFromTheHeap() {
    for (int round = 0; round < 3; round++) {
      readEachHundredth();
    }
    assertThat(readEachHundredth()).as("only pages with the same hash may keep each other out")
        .isLessThan(ACTORS / 100 / 10);
  }
}
