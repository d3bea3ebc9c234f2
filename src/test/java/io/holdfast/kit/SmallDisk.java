package io.holdfast.kit;

import static io.holdfast.kit.Skips.assumeMachine;

import java.nio.file.Files;
import java.nio.file.Path;

/** A disk of a few megabytes in memory, mounted while a test runs; who may not mount one skips the test. */
public final class SmallDisk implements AutoCloseable {
  private final Path at;

  private SmallDisk(Path at) {
    this.at = at;
  }

  public static SmallDisk mount(Path at, int megabytes) throws Exception {
    Files.createDirectories(at);
    assumeMachine(CommandRun.works("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", at.toString()),
        "nothing can be mounted here: it takes Linux and root");
    return new SmallDisk(at);
  }

  public Path path() {
    return at;
  }

  public void makeReadOnly() throws Exception {
    if (!CommandRun.works("mount", "-o", "remount,ro", at.toString())) {
      throw new AssertionError("the small disk could not be made read-only");
    }
  }

  @Override
  public void close() {
    CommandRun.works("umount", "-l", at.toString());
  }
}
