package io.holdfast.cli.commands;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The jar's copy of the Python worker, in a temporary directory. */
final class UnpackedWorker implements AutoCloseable {
  private static final String PROGRAM = "worker.py";
  /** The modules in the folder {@code workers}. A class loader cannot list them. */
  private static final List<String> PARTS = List.of("__init__", "base", "calls", "dev", "forks", "functions", "keys",
      "lending", "links", "objects", "offers", "pickles", "pools", "stops", "supervisor", "tasks");

  private final Path directory;

  UnpackedWorker() throws IOException {
    directory = Files.createTempDirectory("holdfast-worker");
    try {
      unpack(PROGRAM);
      Files.createDirectory(directory.resolve("workers"));
      for (String part : PARTS) {
        unpack("workers/" + part + ".py");
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private void unpack(String file) throws IOException {
    try (InputStream packed = UnpackedWorker.class.getResourceAsStream("/io/holdfast/cli/" + file)) {
      Files.copy(packed, directory.resolve(file));
    }
  }

  Path program() {
    return directory.resolve(PROGRAM);
  }

  void touch(FileTime now) throws IOException {
    for (Path file : files()) {
      file.toFile().setLastModified(now.toMillis()); // Python may have replaced a file of its cache meanwhile
    }
  }

  @Override
  public void close() throws IOException {
    for (Path file : files()) {
      file.toFile().delete(); // a process that still ends may write to that cache, which is no reason to fail
    }
  }

  /** Each directory comes after its files. */
  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.sorted(Comparator.reverseOrder()).toList();
    }
  }
}
