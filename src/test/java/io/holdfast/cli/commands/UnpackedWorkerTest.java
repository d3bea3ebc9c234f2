package io.holdfast.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnpackedWorkerTest {
  private static List<Path> modulesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".py")).map(folder::relativize).sorted().toList();
    }
  }

  @Test
  void itHasEveryModuleOfTheWorkerAndLeavesNothingBehind() throws IOException {
    Path directory;
    try (UnpackedWorker unpacked = new UnpackedWorker()) {
      directory = unpacked.program().getParent();
      assertThat(unpacked.program()).isNotEmptyFile();
      assertThat(modulesIn(directory.resolve("workers")))
          .isEqualTo(modulesIn(Path.of("clients/python/holdfast/workers")));
      Files.createDirectory(directory.resolve("workers/__pycache__"));
    }
    assertThat(directory).doesNotExist();
  }
}
