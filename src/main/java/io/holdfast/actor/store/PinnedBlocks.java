package io.holdfast.actor.store;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The blocks of one file that checkpoints still need. All changes of the file pass through here, so a mistake in the
 * allocation of space fails a write, and does not damage a checkpoint. Outlives the openings of the file. Thread-safe.
 */
final class PinnedBlocks {
  /**
   * One version of an MVStore.
   *
   * @param header the first blocks of the file, which point to this version, and which each commit overwrites
   * @param chunks the length of each chunk by its position, both in bytes
   */
  record PinnedVersion(long number, byte[] header, NavigableMap<Long, Integer> chunks) {
    long end() {
      return chunks.lastKey() + chunks.lastEntry().getValue();
    }

    /** Whether the store has opened this version, and expects no chunk in another place. */
    boolean isOpenedAs(PinnedVersion opened) {
      return number == opened.number && chunks.entrySet().containsAll(opened.chunks.entrySet());
    }

    private boolean overlaps(long from, long to) {
      Map.Entry<Long, Integer> last = chunks.lowerEntry(to);
      return last != null && last.getKey() + last.getValue() > from;
    }
  }

  /** That of the latest checkpoint, and that of one that is being written. */
  final List<PinnedVersion> versions = new CopyOnWriteArrayList<>();
  /** By how much the file is larger for their sake, as its writer has last counted. */
  volatile long heldBytes;
  volatile boolean isDamaged;
  private volatile boolean isFenced;

  boolean overlap(long from, long to) {
    return versions.stream().anyMatch(version -> version.overlaps(from, to));
  }

  /** Runs a write or a truncation of these bytes, if that is allowed. */
  synchronized void change(long from, long to, Runnable change) {
    if (isFenced) {
      throw new IllegalStateException("this copy of the actors was given up");
    } else if (overlap(from, to)) {
      throw new IllegalStateException("a checkpoint still needs the blocks at byte " + from);
    }
    change.run();
  }

  void release(PinnedVersion version) {
    versions.remove(version);
    heldBytes = 0;
  }

  /** No change runs after this has returned. */
  synchronized void fence() {
    isFenced = true;
  }

  boolean isFenced() {
    return isFenced;
  }
}
