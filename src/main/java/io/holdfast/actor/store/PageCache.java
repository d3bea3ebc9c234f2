package io.holdfast.actor.store;

import org.h2.mvstore.Page;
import org.h2.mvstore.cache.CacheLongKeyLIRS;

/**
 * The cache of a {@link CompactFile}. It takes a page only when the store reads or writes that for the second time
 * within a short while. Thread-safe.
 *
 * <p>The store's own cache takes every page. In a large file, few of them are needed again before they are pushed out,
 * but they stay long enough for the garbage collector to copy them. That costs more than to read a page twice.
 */
final class PageCache extends CacheLongKeyLIRS<Page<?, ?>> {
  static final int SEGMENTS = 2;
  /** About as many pages are remembered as the cache could hold. */
  private static final int USUAL_PAGE_BYTES = 4_096;

  private final long[] offered; // positions, by their hashes. It has no lock: a race only misjudges a page

  PageCache(int megabytes) {
    super(config(megabytes));
    offered = new long[(int) (getMaxMemory() / USUAL_PAGE_BYTES)];
  }

  private static Config config(int megabytes) {
    Config config = new Config();
    config.maxMemory = (long) megabytes << 20;
    config.segmentCount = SEGMENTS;
    return config;
  }

  @Override
  public Page<?, ?> put(long position, Page<?, ?> page, long bytes) {
    int place = (int) ((position * 0x9E3779B97F4A7C15L >>> Integer.SIZE) * offered.length >>> Integer.SIZE);
    boolean isKnown = offered[place] == position;
    offered[place] = position;
    return isKnown ? super.put(position, page, bytes) : null;
  }
}
