package org.h2.mvstore;

import java.util.HashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * A file whose cache takes a page only when the store reads or writes that for the second time within a short while.
 * This class is Holdfast's. It is in MVStore's package to override a method that is visible only there, and the jars
 * relocate it with MVStore.
 *
 * <p>The store's own cache takes every page. In a large file, few of them are needed again before they are pushed out,
 * but they stay long enough for the garbage collector to copy them. That costs more than to read a page twice.
 */
@ApiStatus.Internal
public class SecondUseFileStore extends SingleFileStore {
  private static final int SEGMENTS = 2;
  /** About as many pages are remembered as the cache could hold. */
  private static final int USUAL_PAGE_BYTES = 4_096;

  private final long[] offered; // positions, by their hashes. It has no lock: a race only misjudges a page

  protected SecondUseFileStore(int cacheMegabytes) {
    super(new HashMap<>(Map.of("cacheSize", cacheMegabytes, "cacheConcurrency", SEGMENTS)));
    offered = new long[(int) (((long) cacheMegabytes << 20) / USUAL_PAGE_BYTES)];
  }

  @Override
  void cachePage(Page<?, ?> page) {
    long position = page.getPos();
    int place = (int) ((position * 0x9E3779B97F4A7C15L >>> Integer.SIZE) * offered.length >>> Integer.SIZE);
    boolean isKnown = offered[place] == position;
    offered[place] = position;
    if (isKnown) {
      super.cachePage(page);
    }
  }
}
