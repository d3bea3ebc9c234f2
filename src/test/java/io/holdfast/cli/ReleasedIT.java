package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.snapshot.Checkpoints;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.Release;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The data of every release opens, and the configuration, examples, clients and commands of the latest one work. See
 * {@code src/test/released/README.md}.
 */
@Tag("lane:tools") @Tag("value") @Tag("journal")
class ReleasedIT {
  private static final Path RELEASED = Release.DIRECTORY;
  private static final String OUTPUT = "   # ";
  private static final String BESIDE = " &";
  private static final String KILL = "kill %?";
  private static final Pattern KEY = Pattern.compile("HOLDFAST_AUTHKEY=\\$\\(cat (\\S+)\\) ");

  @TempDir
  Path directory;

  private final Map<String, CommandRun> beside = new HashMap<>(); // by their commands
  private Path working;
  private String said = "";
  private String bridge;
  private String python;

  @LongTest
  @Test
  void whatWorkedWithTheLatestReleaseWorks() throws Exception {
    try (LogLines log = new LogLines(Checkpoints.class).withInfo()) {
      runPrograms(Release.LATEST);
      assertThat(log.messages()).as("while checkpoints keep their format, a start uses that of the release")
          .anyMatch(line -> line.startsWith("read the checkpoint"));
    }
  }

  @ReleaseTest
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "V0_[123].*")
  void thePresentPythonClientReadsTheModelsThatAReleaseHasStored(Release version) throws Exception {
    checkModels(version, "models.py");
  }

  @LongTest
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "V0_[1-5].*")
  void fieldsThatAReleaseHasStoredAsUnsetStayUnset(Release version) throws Exception {
    checkModels(version, "unset_fields.py");
  }

  private void checkModels(Release version, String script) throws Exception {
    PythonPackage pydantic = PythonPackage.install("pydantic");
    version.unpack("files.tar.gz", directory);
    try (TestHost host = TestHost.serve(directory, "--python", "off")) {
      String path = Path.of("clients/python").toAbsolutePath() + File.pathSeparator + pydantic.folder();
      assertThat(PythonScript.run(pydantic.python(), Map.of("PYTHONPATH", path), RELEASED.resolve(script), "check",
          host.at("bridge"), directory.resolve("data/authkey"))).last().isEqualTo("all models are there");
    }
  }

  @ReleaseTest
  @ParameterizedTest
  @EnumSource
  void theDataOfAReleaseOpensWhole(Release version) throws Exception {
    version.unpack("files.tar.gz", directory);
    try (TestHost host = TestHost.serve(directory, "--classpath",
        "classes" + File.pathSeparator + Release.LATEST.file("programs.jar"), "--actors", "Postman,Clerk,Courier",
        "--tasks", "Clerk$JammedPrinter", "--tasks", "Courier$BusyGate", "--deploy", "depot=Courier$Depot",
        "--deploy", "bob=DurableEmployeeExample$Employee")) {
      checkData(version, host);
      run("./holdfast call bob raise 10   # 1210.0", "");
      if (version.isAtLeast(Release.V0_3)) {
        assertThat(CommandRun.run(directory, Map.of(), "state", "--at", bridge, "employee/bob").out().toString())
            .contains("51000");
      }
    }
  }

  private void checkData(Release version, TestHost host) throws Exception {
    PythonScript.Interpreter interpreter = PythonScript.assumeNewest();
    working = directory;
    bridge = host.at("bridge");
    python = host.at("python");
    Path key = directory.resolve("data/authkey");
    assertThat(PythonScript.run(interpreter, RELEASED.resolve("values.py"), "check", bridge, python, key))
        .last().asString().endsWith("values are there");
    for (String script : version.scriptsOfWork()) {
      assertThat(PythonScript.run(interpreter, RELEASED.resolve(script), "check", bridge, key))
          .last().isEqualTo("all work is done");
    }
  }

  private void runPrograms(Release version) throws Exception {
    PythonScript.Interpreter interpreter = PythonScript.assumeNewest();
    version.unpack("files.tar.gz", directory);
    Files.copy(version.file("programs.jar"), directory.resolve("programs.jar"));
    List<String> commands = Files.readAllLines(version.file("programs.txt"));
    List<String> serve = new ArrayList<>(List.of("--config", "conf/holdfast.json"));
    // The upgrade step for a deployed class without a state form, and for a dict that holds an unnamed object.
    String upgraded = commands.get(0).replaceAll("--deploy \\w+=(java\\.\\S+|Chat\\b)|--declare stock=dict",
        "$0,durability=memory");
    serve.addAll(List.of(upgraded.replace("./holdfast serve ", "").split(" ")));
    try (TestHost host = TestHost.serve(directory, serve.toArray(String[]::new))) {
      checkData(version, host);
      for (String command : commands.subList(1, commands.size())) {
        run(command, interpreter.program().toString());
      }
    } finally {
      beside.values().forEach(CommandRun::close);
    }
  }

  private void run(String line, String interpreter) throws Exception {
    int output = line.indexOf(OUTPUT);
    String command = (output < 0 ? line : line.substring(0, output)).replace("127.0.0.1:7870", bridge)
        .replace("127.0.0.1:7871", python).replace("$SAID", said);
    Map<String, String> environment = new HashMap<>(Map.of("PYTHONPATH", directory + "/clients/python",
        "HOLDFAST_COMMAND", "'" + String.join("' '", HostJvm.command()) + "'"));
    Matcher key = KEY.matcher(command);
    if (key.lookingAt()) {
      environment.put("HOLDFAST_AUTHKEY", Files.readString(working.resolve(key.group(1))).strip());
      command = command.substring(key.end());
    }
    List<String> words = new ArrayList<>(Arrays.asList(command.replace(BESIDE, "").split(" ")));
    Ended ended;
    if (words.get(0).equals("cd")) {
      working = working.resolve(words.get(1)).normalize();
      return;
    } else if (command.startsWith(KILL)) {
      String part = command.substring(KILL.length());
      String whole = beside.keySet().stream().filter(each -> each.contains(part)).findFirst().orElseThrow();
      beside.get(whole).terminate().ended();
      return;
    } else if (words.get(0).endsWith("/holdfast") && !command.endsWith(BESIDE)) {
      words.remove(0);
      words.addAll(1, words.contains("--at") ? List.of() : List.of("--at", bridge));
      ended = CommandRun.run(working, Map.of(), words.toArray(String[]::new));
    } else {
      CommandRun program = words.get(0).equals("node")
          ? NodeProgram.start(working, words.subList(1, words.size()).toArray(String[]::new))
          : CommandRun.program(working, environment, program(words, interpreter));
      if (command.endsWith(BESIDE)) {
        beside.put(command, program);
        if (output >= 0) {
          String beginning = line.substring(output + OUTPUT.length());
          said = program.awaitLine(beginning).substring(beginning.length()).strip();
          if (words.get(0).endsWith("/holdfast")) { // a worker: one process has its objects, and one its functions
            program.awaitLine(beginning);
          }
        }
        return;
      }
      ended = program.ended();
    }
    assertThat(ended.code()).as("%s%n%s", line, ended).isZero();
    if (output >= 0) {
      assertThat(ended.out()).as(line).endsWith(line.substring(output + OUTPUT.length()));
    }
  }

  private static List<String> program(List<String> words, String interpreter) {
    String first = words.get(0);
    if (first.equals("java")) {
      return java(words);
    }
    List<String> command = first.endsWith("/holdfast") ? HostJvm.command()
        : new ArrayList<>(List.of(first.equals("python3") ? interpreter : first));
    command.addAll(words.subList(1, words.size()));
    return command;
  }

  /** The same class path, with the present build instead of the jar. */
  private static List<String> java(List<String> words) {
    List<String> command = HostJvm.command();
    command.subList(command.indexOf("-cp"), command.size()).clear();
    words.subList(1, words.size()).forEach(word -> command.add(word.replace("target/holdfast-run.jar",
        HostJvm.CLASS_PATH)));
    return command;
  }
}
