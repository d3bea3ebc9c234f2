package io.holdfast.journal.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** The copies of former files that starts and tools leave for the operator. No host needs their data. */
@ApiStatus.Internal
public final class Leftovers {
  private Leftovers() {
  }

  /** Deletes those of the journal in this directory, and returns them. Blocks. */
  public static List<Path> delete(Path journal) throws IOException {
    List<Path> found = new ArrayList<>();
    find(new LogFiles(journal).directory().resolve("current"), "torn-log_.*", found);
    found.addAll(beforeCuts(journal));
    Path divided = journal.resolveSibling(journal.getFileName() + ".divided");
    if (Files.exists(divided)) {
      found.add(divided);
    }
    for (Path leftover : found) {
      if (Files.isSymbolicLink(leftover)) {
        throw new IOException(leftover + " is a link to files with removed data; delete them and the link");
      }
      LogFiles.deleteAll(leftover);
      LogFiles.sync(leftover.toAbsolutePath().getParent());
    }
    return found;
  }

  /** The copies of the log's directory that {@code journal recover} has made. */
  static List<Path> beforeCuts(Path journal) throws IOException {
    List<Path> found = new ArrayList<>();
    find(journal, "recovered-\\d+", found);
    return found;
  }

  private static void find(Path directory, String name, List<Path> found) throws IOException {
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory,
          file -> file.getFileName().toString().matches(name))) {
        files.forEach(found::add);
      }
    }
  }
}
