package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.HoldfastProcess.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What worked with a released version works: its data, its configuration, its examples, clients and commands. See
 * {@code src/test/released/README.md}.
 */
class ReleasedIT {
  private static final Path RELEASED = Path.of("src/test/released").toAbsolutePath();
  private static final String OUTPUT = "   # ";
  private static final String BESIDE = " &";

  @TempDir
  Path directory;

  private final List<HoldfastProcess> beside = new ArrayList<>();
  private String bridge;
  private String python;

  @LongTest
  @ParameterizedTest
  @ValueSource(strings = {"25e2062", "970a4f76"})
  void whatWorkedWithAReleasedVersionWorks(String version) throws Exception {
    PythonScript.Interpreter interpreter = PythonScript.newest().orElse(null);
    Assumptions.assumeTrue(interpreter != null, "python3 is not installed");
    List<String> unpack = List.of("tar", "-xzf", RELEASED.resolve(version).resolve("files.tar.gz").toString());
    assertThat(HoldfastProcess.startCommand(directory, Map.of(), unpack).ended().code()).isZero();
    List<String> commands = Files.readAllLines(RELEASED.resolve(version).resolve("programs.txt"));
    List<String> serve = new ArrayList<>(List.of("serve", "--config", "conf/holdfast.json", "--http", "off", "--bridge",
        "127.0.0.1:0", "--python", "127.0.0.1:0"));
    serve.addAll(List.of(commands.get(0).replace("./holdfast serve ", "").split(" ")));
    try (HoldfastProcess host = HoldfastProcess.start(directory, Map.of(), serve.toArray(String[]::new))) {
      String ready = host.awaitLine("READY ");
      bridge = ready.replaceAll(".*\"bridge\":\"([^\"]*)\".*", "$1");
      python = ready.replaceAll(".*\"python\":\"([^\"]*)\".*", "$1");
      assertThat(PythonScript.run(interpreter, RELEASED.resolve("values.py"), "check", bridge, python,
          directory.resolve("data/authkey"))).last().asString().endsWith("values are there");
      for (String command : commands.subList(1, commands.size())) {
        run(command, interpreter.program().toString());
      }
    } finally {
      beside.forEach(HoldfastProcess::close);
    }
  }

  private void run(String line, String interpreter) throws Exception {
    int output = line.indexOf(OUTPUT);
    String command = (output < 0 ? line : line.substring(0, output)).replace("127.0.0.1:7870", bridge)
        .replace("127.0.0.1:7871", python);
    List<String> words = new ArrayList<>(Arrays.asList(command.replace(BESIDE, "").split(" ")));
    Ended ended;
    if (words.get(0).equals("./holdfast")) {
      words.remove(0);
      words.addAll(1, List.of("--at", bridge));
      ended = CommandRun.run(directory, Map.of(), words.toArray(String[]::new));
    } else {
      HoldfastProcess program = HoldfastProcess.startCommand(directory, Map.of("PYTHONPATH", "clients/python"),
          words.get(0).equals("java") ? java(words) : replaceFirst(words, interpreter));
      if (command.endsWith(BESIDE)) {
        beside.add(program);
        return;
      }
      ended = program.ended();
    }
    assertThat(ended.code()).as("%s%n%s", line, ended).isZero();
    if (output >= 0) {
      assertThat(ended.out()).as(line).endsWith(line.substring(output + OUTPUT.length()));
    }
  }

  private static List<String> replaceFirst(List<String> words, String program) {
    words.set(0, words.get(0).equals("python3") ? program : words.get(0));
    return words;
  }

  /** The same class path, with the present build instead of the jar. */
  private static List<String> java(List<String> words) {
    List<String> command = new ArrayList<>(List.of(HostJvm.command().get(0), "-Dio.netty.jfr.enabled=false"));
    words.subList(1, words.size()).forEach(word -> command.add(word.replace("target/holdfast-run.jar",
        HostJvm.CLASS_PATH)));
    return command;
  }
}
