package io.holdfast.durability;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.Filler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Directories that are disks of their own, in memory, so that a test can fill them. Needs Linux and root. */
public final class SmallDisks implements AutoCloseable {
  /** More than twice what a journal keeps free, since a host refuses changes before that is used up. */
  private static final int MEGABYTES = 160;
  private static final String REPLACE_BY_COPY = "rm -f \"$3\" && cp -a \"$1\" \"$2\"; umount -l \"$1\" "
      + "&& rmdir \"$1\" && mv \"$2\" \"$1\"";

  private final List<Path> disks;

  private SmallDisks(List<Path> disks) {
    this.disks = disks;
  }

  /** There are none if this machine does not allow it. */
  public static SmallDisks mount(List<Path> directories) throws IOException {
    for (Path directory : directories) {
      Files.createDirectories(directory);
      if (!CommandRun.works("mount", "-t", "tmpfs", "-o", "size=" + MEGABYTES + "m", "none", directory.toString())) {
        return new SmallDisks(List.of()); // the first one was refused
      }
    }
    return new SmallDisks(directories);
  }

  public boolean areThere() {
    return !disks.isEmpty();
  }

  /** To the last byte. Does nothing if the directory is no disk. */
  public void fill(Path disk) throws IOException {
    if (disks.contains(disk)) {
      Filler.fill(disk);
    }
  }

  public void heal() throws IOException {
    for (Path disk : disks) {
      Files.deleteIfExists(Filler.on(disk));
    }
  }

  /** What the disks had stays in their directories, for whoever looks for the cause of a failure. */
  @Override
  public void close() {
    for (Path disk : disks) {
      if (!CommandRun.works("sh", "-c", REPLACE_BY_COPY, "sh", disk.toString(), disk + ".copy",
          Filler.on(disk).toString())) {
        throw new IllegalStateException(disk + " is still mounted");
      }
    }
  }
}
