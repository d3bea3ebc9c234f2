package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client for Node as its users have it: installed from the package that npm makes, beside a served host. */
@LongTest
@Tag("lane:commands") @Tag("clients/node")
class NodeClientIT {
  private static final Path REPOSITORY = Path.of("").toAbsolutePath();
  private static final Path EXAMPLE = REPOSITORY.resolve("examples/node-client");
  static final List<String> TYPESCRIPT = List.of("typescript@7.1.2", "@types/node@26");

  @TempDir
  static Path directory;

  @Closing
  private static TestHost host;
  private static String bridge;

  @BeforeAll
  static void installAndServe() throws Exception {
    NodeProgram.run("--version");
    host = TestHost.serve(directory);
    for (String file : List.of("work.mjs", "ask.mjs", "package.json")) {
      Files.copy(EXAMPLE.resolve(file), directory.resolve(file));
    }
    Ended packed = succeeded(npm(List.of("pack", REPOSITORY.resolve("clients/node").toString())));
    Ended installed = npm(List.of("install", "--offline", packed.out().get(packed.out().size() - 1)));
    assertThat(installed.code()).as("%s", installed).isZero();
    bridge = host.at("bridge");
  }

  private static Ended npm(List<String> arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("npm", "--no-audit", "--no-fund", "--no-update-notifier"));
    command.addAll(arguments);
    return CommandRun.program(directory, Map.of(), command).ended();
  }

  @Test
  void itsOwnTests() throws Exception {
    List<String> arguments = new ArrayList<>(List.of("--test", "--test-concurrency=4")); // many wait for a lease
    Directories.list(Path.of("clients/node/test")).map(Path::toString).filter(name -> name.endsWith(".test.mjs"))
        .forEach(arguments::add);
    assertThat(arguments).hasSizeGreaterThan(3);
    NodeProgram.run(arguments.toArray(String[]::new));
  }

  @Test
  void theExampleDoesWhatItsReadmeSays() throws Exception {
    try (CommandRun worker = NodeProgram.start(directory, "work.mjs", bridge, "data/authkey")) {
      worker.awaitLine("WORKING");
      Ended asked = NodeProgram.start(directory, "ask.mjs", bridge, "data/authkey").ended();
      assertThat(asked.out()).as("%s", asked).hasSize(1);
      assertThat(Files.readAllLines(EXAMPLE.resolve("README.md"))).anySatisfy(
          line -> assertThat(line).contains("node ask.mjs").endsWith("# " + asked.out().get(0)));
    }
  }

  /** The programs of the guide, as one, print what is behind their lines. */
  @Test
  void theGuideIsRight() throws Exception {
    List<String> programs = Pattern.compile("(?s)```js\n(.*?)```")
        .matcher(Files.readString(REPOSITORY.resolve("docs/node.md"))).results().map(found -> found.group(1)).toList();
    List<String> shown = programs.stream().flatMap(String::lines)
        .filter(line -> line.matches("(.*console\\.log.*|\\}\\)\\)); // .*"))
        .map(line -> line.substring(line.indexOf("; // ") + 5)).toList();
    assertThat(shown).hasSizeGreaterThan(10);
    Files.writeString(directory.resolve("guide.mjs"),
        String.join("\n", programs).replace("localhost:7870", bridge) + "await holdfast.close();\n");
    Ended ended = NodeProgram.start(directory, "guide.mjs").ended();
    assertThat(ended.out()).as("%s", ended).isEqualTo(shown);
  }

  @Test
  void theWorkerLoop() throws Exception {
    NodeProgram.run("src/test/node/consumer_cases.mjs", bridge, directory.resolve("data/authkey").toString());
  }

  @Test
  void programsWithRequireHaveItToo() throws Exception {
    Files.writeString(directory.resolve("old.cjs"), "console.log(typeof require('holdfast').connect);");
    assertThat(NodeProgram.start(directory, "old.cjs").ended().out()).containsExactly("function");
  }

  @ReleaseTest
  @Test
  void typeScriptAcceptsWhatIsRightAndNothingElse() throws Exception {
    List<String> install = new ArrayList<>(List.of("install", "--no-save"));
    install.addAll(TYPESCRIPT);
    Ended installed = npm(install);
    if (installed.code() != 0) {
      abort("npm cannot install " + TYPESCRIPT + ", so the types are not tested: " + installed);
    }
    Files.copy(Path.of("src/test/node/types_cases.mts"), directory.resolve("types_cases.mts"));
    Ended compiled = NodeProgram.start(directory, "node_modules/typescript/bin/tsc", "--strict", "--noEmit",
        "--allowJs", "--checkJs", "--module", "nodenext", "--target", "es2022", "--types", "node", "types_cases.mts",
        "work.mjs", "ask.mjs").ended();
    assertThat(compiled.code()).as("%s", compiled).isZero();
  }
}
