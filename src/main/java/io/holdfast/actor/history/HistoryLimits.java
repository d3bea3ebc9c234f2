package io.holdfast.actor.history;

import org.jetbrains.annotations.ApiStatus;

/**
 * How much memory the reading of one page may take.
 *
 * @param pageBytes about the most that a page has, unless the states of a single change are larger
 * @param workBytes for the values that are kept while the log is read
 */
@ApiStatus.Internal
public record HistoryLimits(long pageBytes, long workBytes) {
  private static final long PAGE_OF_HOST = 2 << 20;

  /** A host has other work, and its pages must fit into frames. */
  public static HistoryLimits ofHost(long heapBytes) {
    return new HistoryLimits(PAGE_OF_HOST, Math.max(2 * PAGE_OF_HOST, Math.min(heapBytes / 16, 256 << 20)));
  }

  /** A command reads an archive twice for each page, so its pages are large. */
  public static HistoryLimits ofCommand(long heapBytes) {
    return new HistoryLimits(heapBytes / 64, heapBytes / 8);
  }
}
