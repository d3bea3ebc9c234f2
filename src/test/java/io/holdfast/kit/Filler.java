package io.holdfast.kit;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongSupplier;

/** A file that takes all the free space of a small disk. */
public final class Filler {
  private static final int PAGE_BYTES = 4096;
  private static final int MOST_ATTEMPTS = 1_000;

  private Filler() {
  }

  public static Path on(Path disk) {
    return disk.resolve("filler");
  }

  /**
   * Fills the disk to the last byte. A host that runs on it may delete a file just after a write has failed, so this
   * writes on until it has seen the disk full.
   *
   * @return the file, whose deletion makes room again
   */
  public static Path fill(Path disk) throws IOException {
    return fill(disk, disk.toFile()::getUsableSpace);
  }

  static Path fill(Path disk, LongSupplier freeBytes) throws IOException {
    byte[] page = new byte[PAGE_BYTES];
    for (int attempt = 1; ; attempt++) {
      try (OutputStream out = Files.newOutputStream(on(disk), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
        while (true) {
          out.write(page);
        }
      } catch (IOException refused) {
        long free = freeBytes.getAsLong();
        if (free == 0) {
          return on(disk);
        } else if (attempt == MOST_ATTEMPTS) {
          throw new IOException(disk + " has " + free + " bytes free, but refuses writes: " + refused
              + ". Check that it is mounted for writing", refused);
        }
      }
    }
  }
}
