package io.holdfast.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramSearchTest {
  @ParameterizedTest
  @CsvSource({"true, b/python.exe, b/python.exe", "true, a/python.exe b/python3.exe b/python.exe, a/python.exe",
      "true, a/py.exe b/python3.exe, b/python3.exe", "true, a/py.exe, a/py.exe",
      "true, a/python a/python.bat b/python.exe, a/python.bat", "false, a/python.exe a/python,",
      "false, a/python3.exe b/python3, b/python3"})
  void pythonIsFoundUnderTheNamesOfItsSystem(boolean onWindows, String files, String found, @TempDir Path directory)
      throws IOException {
    Path first = Files.createDirectory(directory.resolve("a"));
    Path second = Files.createDirectory(directory.resolve("b"));
    for (String file : files.split(" ")) {
      Files.createFile(directory.resolve(file)).toFile().setExecutable(true);
    }
    Map<String, String> environment = onWindows ? Map.of("Path", "\0;;" + first + ";\"" + second + "\"")
        : Map.of("PATH", first + File.pathSeparator + second);
    assertThat(new ProgramSearch(environment, onWindows).python().map(Path::of))
        .isEqualTo(Optional.ofNullable(found).map(directory::resolve));
  }
}
