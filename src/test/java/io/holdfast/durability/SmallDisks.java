package io.holdfast.durability;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Directories that are disks of their own, in memory, so that a test can fill them. Needs Linux and root. */
public final class SmallDisks implements AutoCloseable {
  /** More than twice what a journal keeps free, since a host refuses changes before that is used up. */
  private static final int MEGABYTES = 160;
  private static final String FILLER = "filler";
  private static final long COMMAND_S = 20;
  private static final String REPLACE_BY_COPY = "rm -f \"$1/filler\" && cp -a \"$1\" \"$2\"; umount -l \"$1\" "
      + "&& rmdir \"$1\" && mv \"$2\" \"$1\"";

  private final List<Path> disks;

  private SmallDisks(List<Path> disks) {
    this.disks = disks;
  }

  /** There are none if this machine does not allow it. */
  public static SmallDisks mount(List<Path> directories) throws IOException {
    for (Path directory : directories) {
      Files.createDirectories(directory);
      if (!run("mount", "-t", "tmpfs", "-o", "size=" + MEGABYTES + "m", "none", directory.toString())) {
        return new SmallDisks(List.of()); // the first one was refused
      }
    }
    return new SmallDisks(directories);
  }

  public boolean areThere() {
    return !disks.isEmpty();
  }

  private static boolean run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
      return process.waitFor(COMMAND_S, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted during " + List.of(command), e);
    }
  }

  /** To the last byte. Does nothing if the directory is no disk. */
  public void fill(Path disk) {
    if (disks.contains(disk)) {
      try (OutputStream out = Files.newOutputStream(disk.resolve(FILLER))) {
        while (true) {
          out.write(new byte[1 << 12]);
        }
      } catch (IOException full) {
        if (disk.toFile().getUsableSpace() > 0) {
          throw new UncheckedIOException("the disk is not full", full);
        }
      }
    }
  }

  public void heal() throws IOException {
    for (Path disk : disks) {
      Files.deleteIfExists(disk.resolve(FILLER));
    }
  }

  /** What the disks had stays in their directories, for whoever looks for the cause of a failure. */
  @Override
  public void close() {
    for (Path disk : disks) {
      if (!run("sh", "-c", REPLACE_BY_COPY, "sh", disk.toString(), disk + ".copy")) {
        throw new IllegalStateException(disk + " is still mounted");
      }
    }
  }
}
