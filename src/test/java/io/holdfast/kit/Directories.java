package io.holdfast.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Lists files as {@link Files} does, but at once, so that the streams need not be closed. */
public final class Directories {
  private Directories() {
  }

  public static Stream<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList().stream();
    }
  }

  public static Stream<Path> walk(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.toList().stream();
    }
  }
}
