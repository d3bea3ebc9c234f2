package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Programs in JavaScript, each in a process of its own. Tests with one are skipped where Node is not installed. */
public final class NodeProgram {
  private NodeProgram() {
  }

  public static CommandRun start(Path directory, String... arguments) throws IOException {
    assumeTrue(Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(path -> Files.isExecutable(Path.of(path, "node"))), "node is not installed");
    List<String> command = new ArrayList<>(List.of("node"));
    command.addAll(List.of(arguments));
    return CommandRun.program(directory, Map.of(), command);
  }

  /** Runs a program of this repository to its end. @return the lines that it printed */
  public static List<String> run(String... arguments) throws Exception {
    return succeeded(start(Path.of("."), arguments).ended()).out();
  }
}
