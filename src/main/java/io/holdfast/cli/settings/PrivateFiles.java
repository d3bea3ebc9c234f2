package io.holdfast.cli.settings;

import io.holdfast.cli.terminal.UsageException;
import io.holdfast.journal.BadJournal;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Files and directories that only their owner can use. */
@ApiStatus.Internal
public final class PrivateFiles {
  private PrivateFiles() {
  }

  /** Creates a new file to write to. */
  public static FileChannel create(Path file) throws IOException {
    return FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }

  /** Creates a data directory if it does not exist. */
  public static Path directory(Path directory, String source) {
    try {
      if (!Files.isDirectory(directory)) {
        if (directory.getParent() != null) {
          Files.createDirectories(directory.getParent());
        }
        Files.createDirectory(directory,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
    } catch (IOException e) {
      throw UsageException.unusable(source, directory, AuthKey.reason(e)
          + "; give a directory that this user can write").mayPassIf(!BadJournal.isWrongPlace(e));
    }
    return directory.toAbsolutePath();
  }

  /** Deletes a directory with its contents. */
  public static void deleteAll(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) { // the contents of a directory before it
        Files.deleteIfExists(file); // a host that stops takes its lock away itself
      }
    }
  }
}
