package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.PythonScript.Interpreter;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestExtent;
import io.holdfast.server.settings.InstalledPrograms;
import io.holdfast.system.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both wheels on a machine without Java, as clients/python/README.md says. */
@ReleaseTest
@Tag("lane:commands") @Tag("clients/python") @Tag("packaging")
class WheelsIT {
  private static final Path SCRIPT = Path.of("examples/python-manager/moving/install-and-run.sh").toAbsolutePath();
  private static final long DEADLINE_S = 300;
  private static final String SOLD = "{'cake': 80, 'tea': 60} 180";

  @TempDir
  Path directory;

  /** This Python, and what the scripts need. */
  private Path toolsWithoutJava(Interpreter python) throws IOException {
    Path tools = Files.createDirectory(directory.resolve("tools"));
    for (String tool : List.of("bash", "cat", "cksum", "cp", "dirname", "env", "find", "grep", "head", "ls", "mkdir",
        "mv", "nice", "readlink", "rm", "rmdir", "sed", "sh", "sleep", "tail", "uname", "wc")) {
      tool(tools, tool, InstalledPrograms.find(tool).orElseThrow());
    }
    tool(tools, "python3", python.program().toString());
    return tools;
  }

  private static void tool(Path tools, String name, String program) throws IOException {
    Path wrapper = Files.writeString(tools.resolve(name), "#!/bin/sh\nexec '" + program + "' \"$@\"\n");
    assertThat(wrapper.toFile().setExecutable(true)).isTrue();
  }

  /** Runs a command with an empty environment, apart from how pip reaches its index. */
  private Ended run(Path home, String path, List<String> command) throws Exception {
    List<String> all = new ArrayList<>(List.of("/usr/bin/env", "-i", "PATH=" + path, "HOME=" + home,
        "XDG_CACHE_HOME=" + home.resolve("none"), // makes no class archive
        "HOLDFAST_JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
    System.getenv().forEach((name, value) -> {
      if (name.startsWith("PIP_") || name.toLowerCase().endsWith("_proxy")) {
        all.add(name + "=" + value);
      }
    });
    all.addAll(command);
    return CommandRun.program(home, Map.of(), all).ended(DEADLINE_S);
  }

  private Path buildWheels(Interpreter python) throws Exception {
    assertThat(Path.of("target/holdfast-run.jar")).as("made by 'mvn package'").exists();
    Path wheels = directory.resolve("wheels");
    Ended built = run(directory, System.getenv("PATH"), List.of(python.program().toString(), "-m", "pip", "wheel",
        "--quiet", "--retries", "0", "--no-deps", "--wheel-dir", wheels.toString(),
        Path.of("clients/python").toAbsolutePath().toString(),
        Path.of("clients/python/server").toAbsolutePath().toString()));
    assumeTrue(built.err().stream().noneMatch(line -> line.contains("No matching distribution found for hatchling")),
        "no package index can be reached, so the wheels are not tested");
    assertThat(built.code()).as("%s", built).isZero();
    return wheels;
  }

  /** As after "pip install git+…": only what git keeps is there. Maven is a script here, which makes another jar. */
  @Test
  void theWheelOfSourcesThatWereNeverBuiltRunsMaven() throws Exception {
    Interpreter python = PythonScript.assumeForClient();
    Path sources = Files.createDirectory(directory.resolve("sources"));
    for (String file : List.of("pom.xml", "holdfast", "conf/logback.xml", "conf/jvm.options",
        "clients/python/server/pyproject.toml", "clients/python/server/hatch_build.py",
        "clients/python/server/holdfast_server/__init__.py")) {
      Files.createDirectories(sources.resolve(file).getParent());
      Files.copy(Path.of(file), sources.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
    }
    Path tools = toolsWithoutJava(python);
    for (String tool : List.of("java", "javac")) {
      tool(tools, tool, Path.of(System.getProperty("java.home"), "bin", tool).toString());
    }
    List<String> command = List.of(python.program().toString(), "-m", "pip", "wheel", "--retries", "0",
        "--no-deps", "--wheel-dir", directory.toString(), sources.resolve("clients/python/server").toString());
    Ended refused = run(directory, tools.toString(), command);
    assumeTrue(refused.err().stream().noneMatch(line -> line.contains("No matching distribution found for hatchling")),
        "no package index can be reached, so the wheels are not tested");
    assertThat(refused.toString()).contains("holdfast: Maven is missing: install Maven 3.10 or later")
        .doesNotContain("Traceback");
    Path maven = Files.writeString(tools.resolve("mvn"), """
        #!/bin/sh
        mkdir -p target
        for argument; do
          case $argument in -Drun.jar=*) echo built > "${argument#-Drun.jar=}" ;; esac
        done
        """);
    assertThat(maven.toFile().setExecutable(true)).isTrue();
    Ended built = run(directory, tools.toString(), command);
    assertThat(built.code()).as("%s", built).isZero();
    assertThat(sources.resolve("target/holdfast-run.jar")).hasContent("built");
  }

  @Test
  void movedProgramsAlwaysGiveTheSameResultWithoutJavaOnThePath() throws Exception {
    Interpreter python = PythonScript.assumeForClient();
    Path tools = toolsWithoutJava(python);
    Path wheels = buildWheels(python);
    Path home = Files.createDirectory(directory.resolve("home"));
    Ended ended = run(home, tools.toString(), List.of(SCRIPT.toString(), wheels.toString()));
    assertThat(ended.code()).as("%s", ended).isZero();
    assertThat(ended.out()).as("%s", ended).containsExactly("with a host of its own:", SOLD,
        "at a host, with Holdfast's client:", SOLD, "at a host, with multiprocessing:", SOLD, SOLD, SOLD);
    if (TestExtent.isFull()) {
      Ended demo = run(home, home.resolve("environment/bin") + ":" + tools, List.of("holdfast", "demo"));
      assertThat(demo.out()).as("%s", demo).singleElement().asString().startsWith("OK ");
    }
    WorkDirectory.deleteAll(home); // JUnit would warn about each link in the environment
  }
}
