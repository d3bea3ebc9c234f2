package io.holdfast.server.settings;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs on the PATH, by the rules of Windows or those of other systems. */
record ProgramSearch(Map<String, String> environment, boolean onWindows) {
  static final boolean ON_WINDOWS = File.separatorChar == '\\';

  ProgramSearch(Map<String, String> environment) {
    this(environment, ON_WINDOWS);
  }

  /** A virtual environment on Windows has no python3, so that name would find a Python without the user's packages. */
  Optional<String> python() {
    return onWindows ? find("python").or(() -> find("python3")).or(() -> find("py")) : find("python3");
  }

  Optional<String> find(String name) {
    List<String> endings = onWindows ? List.of(".exe", ".bat", ".cmd") : List.of("");
    return directories().filter(directory -> !directory.isEmpty())
        .flatMap(directory -> endings.stream().flatMap(ending -> program(directory, name + ending).stream()))
        .findFirst();
  }

  private Stream<String> directories() {
    if (!onWindows) {
      return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator));
    }
    return environment.keySet().stream().filter("PATH"::equalsIgnoreCase) // it is usually spelt Path
        .flatMap(variable -> Stream.of(environment.get(variable).replace("\"", "").split(";")));
  }

  private static Optional<String> program(String directory, String file) {
    try {
      return Optional.of(Path.of(directory, file)).filter(Files::isRegularFile).filter(Files::isExecutable)
          .map(Path::toString);
    } catch (InvalidPathException noDirectory) {
      return Optional.empty();
    }
  }
}
