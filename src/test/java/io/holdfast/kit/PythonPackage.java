package io.holdfast.kit;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** A package that is no part of Python, put by pip into a folder below {@code target} and nowhere else. */
public record PythonPackage(PythonScript.Interpreter python, Path folder) {
  private static final Path FOLDERS = Path.of("target", "python-packages").toAbsolutePath();
  private static final int INSTALL_S = 120;
  /** Of the newest ones, for which there may be none built yet. */
  private static final int MOST_TRIED = 3;

  /** For the newest Python that pip has a built one for; skips the test, and says why, when there is none. */
  public static synchronized PythonPackage install(String... names) throws IOException {
    Path lock = Files.createDirectories(FOLDERS).resolve(String.join("+", names) + ".lock");
    try (FileChannel file = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      file.lock(); // a test in another JVM may want the same
      return installAlone(names);
    }
  }

  private static PythonPackage installAlone(String... names) throws IOException {
    String name = String.join("+", names);
    List<String> refusals = new ArrayList<>();
    for (PythonScript.Interpreter python : PythonScript.installed().stream().limit(MOST_TRIED).toList()) {
      Path folder = FOLDERS.resolve("3." + python.minor()).resolve(name);
      if (Files.isDirectory(folder)) {
        return new PythonPackage(python, folder);
      }
      Files.createDirectories(folder.getParent());
      Path unfinished = Files.createTempDirectory(folder.getParent(), name);
      try {
        List<String> arguments = new ArrayList<>(List.of("-m", "pip", "install", "--quiet",
            "--disable-pip-version-check", "--retries", "0", "--timeout", "20", "--only-binary", ":all:",
            "--no-compile", "--target", unfinished.toString()));
        arguments.addAll(List.of(names));
        PythonScript.run(python.program(), arguments, Map.of(), INSTALL_S);
        Files.move(unfinished, folder, StandardCopyOption.ATOMIC_MOVE);
        return new PythonPackage(python, folder);
      } catch (AssertionError refused) {
        refusals.add("3." + python.minor() + ": " + lastLine(refused.getMessage()));
      }
    }
    Assumptions.abort("pip cannot install " + name + ", so it is not tested: " + refusals);
    throw new AssertionError("not reached");
  }

  private static String lastLine(String message) {
    return Arrays.stream(message.split("\\R")).filter(line -> line.contains("ERROR")).reduce((one, other) -> other)
        .orElse(message).strip();
  }
}
