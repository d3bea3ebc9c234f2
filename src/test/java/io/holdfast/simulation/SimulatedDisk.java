package io.holdfast.simulation;

import io.holdfast.actor.store.ActorDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Real files for the actors of one run, which simulated threads read and write. The hosts have next to no heap. */
final class SimulatedDisk implements ActorDisk.Space {
  private final Path directory;
  private final long heapBytes;
  private int files;

  SimulatedDisk(Path directory, long heapBytes) {
    this.directory = directory;
    this.heapBytes = heapBytes;
  }

  /** The files never shrink. Where a few messages fit into the heap, so do a few changes of entries. */
  ActorDisk of(SimulatedHost host) {
    return new ActorDisk(this, 0, 1, host.thread(), host.thread(), never -> { }, heapBytes,
        () -> heapBytes > 0 ? 6_000 : 0);
  }

  @Override
  public Path newFile() throws IOException {
    return Files.createDirectories(directory).resolve("actors-" + files++);
  }

  @Override
  public void takeRoom(long bytes) {
    // It is never full.
  }
}
