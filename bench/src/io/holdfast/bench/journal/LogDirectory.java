package io.holdfast.bench.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The files that a journal makes, as a measurement sees them. */
final class LogDirectory {
  private LogDirectory() {
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.sorted(Comparator.reverseOrder()).toList();
    } catch (UncheckedIOException e) {
      if (e.getCause() instanceof NoSuchFileException) {
        return files(directory); // a journal that runs renames and deletes its files
      }
      throw e.getCause();
    }
  }

  /** Whether there is a file whose name matches. */
  static boolean has(Path directory, String namePattern) throws IOException {
    for (Path file : files(directory)) {
      if (file.getFileName().toString().matches(namePattern)) {
        return true;
      }
    }
    return false;
  }

  static void delete(Path directory) throws IOException {
    for (Path file : files(directory)) {
      Files.delete(file);
    }
  }
}
