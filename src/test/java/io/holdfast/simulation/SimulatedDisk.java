package io.holdfast.simulation;

import io.holdfast.actor.store.ActorDisk;
import io.holdfast.kit.Portable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Real files for the actors of one run, which simulated threads read and write. */
final class SimulatedDisk implements ActorDisk.Space {
  /** With this heap, actors and entries go to disk only when they rest. With less, they do so all the time. */
  static final int ROOMY = 64 << 20;
  private static final int UPKEEP_MS = 5_000;

  private final Path directory;
  private final long heapBytes;
  private int files;

  SimulatedDisk(Path directory, long heapBytes) {
    this.directory = Portable.forAbandonedFiles(directory);
    this.heapBytes = heapBytes;
  }

  /** Where a few messages fit into the heap, so do a few changes of entries. */
  ActorDisk of(SimulatedHost host) {
    SimulatedThread reader = host.thread();
    SimulatedThread writer = host.thread();
    if (heapBytes == ROOMY) {
      return new ActorDisk(this, 0, 1_000, reader, writer, task -> writer.scheduler().after(UPKEEP_MS, task), heapBytes,
          () -> heapBytes);
    }
    return new ActorDisk(this, 0, 1, reader, writer, never -> { }, heapBytes, () -> heapBytes > 0 ? 6_000 : 0);
  }

  @Override
  public Path newFile() throws IOException {
    Files.createDirectories(directory);
    return newName();
  }

  Path newName() {
    return directory.resolve("actors-" + files++);
  }

  @Override
  public void takeRoom(long bytes) {
    // It is never full.
  }
}
