package io.holdfast.python;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The interpreters of this machine: {@code python3}, and those that pyenv has installed. */
final class Pythons {
  private static final int OLDEST = 8;
  /** Kept, because it takes seconds to try them all. */
  private static final Map<Integer, Python> FOUND = new LinkedHashMap<>();

  /**
   * An interpreter.
   *
   * @param minor 11 of 3.11
   */
  record Python(int minor, String executable) {
    @Override
    public String toString() {
      return "3." + minor;
    }
  }

  private Pythons() {
  }

  /** One of each minor version from 3.8, the oldest first. Skips the test when there is none. */
  static synchronized List<Python> all() throws Exception {
    for (String executable : FOUND.isEmpty() ? candidates() : List.<String>of()) {
      Integer minor = minor(executable);
      if (minor != null && minor >= OLDEST) {
        FOUND.putIfAbsent(minor, new Python(minor, executable));
      }
    }
    assumeTrue(!FOUND.isEmpty(), "no Python 3.8 or later is installed");
    return FOUND.values().stream().sorted(Comparator.comparing(Python::minor)).toList();
  }

  private static List<String> candidates() throws IOException {
    List<String> all = new ArrayList<>();
    Path installed = Path.of(System.getProperty("user.home"), ".pyenv", "versions");
    if (Files.isDirectory(installed)) {
      Directories.list(installed).map(version -> version.resolve("bin/python")).filter(Files::isExecutable)
          .map(Path::toString).sorted().forEach(all::add);
    }
    for (String directory : System.getenv("PATH").split(":")) {
      Path executable = Path.of(directory, "python3");
      if (Files.isExecutable(executable)) {
        all.add(executable.toString());
      }
    }
    return all;
  }

  /** Null when it is no Python 3. */
  private static Integer minor(String executable) throws Exception {
    String said = CommandRun.program(Path.of("."), Map.of(), List.of(executable, "-c",
        "import sys; print(sys.version_info[1] if sys.version_info[0] == 3 else -1)")).ended().text();
    return said.matches("\\d+") ? Integer.valueOf(said) : null;
  }
}
