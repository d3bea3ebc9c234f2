package io.holdfast.actor.history;

import io.holdfast.actor.store.ActorDisk;
import io.holdfast.journal.Journal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the reading of one history may take.
 *
 * @param pageBytes about the most that a page has, unless the states of a single change are larger
 * @param workBytes of heap for the values that are kept while the log is read. The rest goes to the disk
 * @param mostActors that may have the names in one partition
 */
@ApiStatus.Internal
public record HistoryLimits(long pageBytes, long workBytes, long mostActors, ActorDisk.Space disk) {
  private static final long PAGE_BYTES = 2 << 20;
  private static final int BYTES_PER_ACTOR = 32;

  /** The directory for temporary files. */
  public static final ActorDisk.Space TEMPORARY = new ActorDisk.Space() {
    @Override
    public Path newFile() throws IOException {
      return Files.createTempFile("holdfast-history", "");
    }

    @Override
    public void takeRoom(long bytes) {
      // a full disk fails the write
    }
  };

  /** A host has other work, and all its readings share a sixteenth of its heap. */
  public static HistoryLimits ofHost(long heapBytes, Journal journal) {
    long bytes = Math.max(2 * PAGE_BYTES, Math.min(heapBytes / 16, 256 << 20));
    return new HistoryLimits(PAGE_BYTES, bytes / OpenHistories.MOST, bytes / BYTES_PER_ACTOR,
        Objects.requireNonNullElse(ActorDisk.of(journal).space(), TEMPORARY));
  }

  public static HistoryLimits ofCommand(long heapBytes) {
    return new HistoryLimits(PAGE_BYTES, heapBytes / 8, heapBytes / 8 / BYTES_PER_ACTOR, TEMPORARY);
  }
}
