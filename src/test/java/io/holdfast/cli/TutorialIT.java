package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reader saves the files of docs/tutorial.md, types its commands into bash, and sees what the page shows. */
@LongTest
@StartsCluster // also one host takes its ports from those of the guides, which only one test at a time may do
@Tag("lane:guides") @Tag("cli")
class TutorialIT {
  /** A block, after the paragraph that introduces it. Without one, it belongs to the block before. */
  private static final Pattern STEP = Pattern.compile("(?m)((?:^.+\n)*)\n```(\\w+)\n((?s:.*?))\n```$");
  private static final Pattern LANGUAGE = Pattern.compile("\\*\\*(\\w+)\\.\\*\\*");
  private static final Pattern FILE = Pattern.compile("Save \\w+ as `(\\S+)`:");
  /** What bash says of a killed job, and a worker when it has attached again. */
  private static final Pattern ASIDE = Pattern.compile("bash: line \\d+: +\\d+ Killed .*|READY auction-.*");

  @TempDir
  private Path checkout;
  private final int ports = ClusterGuideIT.freePorts();

  @ParameterizedTest
  @ValueSource(strings = "Java")
  void theStepsPrintWhatIsShown(String language) throws Exception {
    assertThat(follow(language, page())).isGreaterThanOrEqualTo(8);
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = "Python")
  void theStepsWithAWorkerPrintWhatIsShown(String language) throws Exception {
    assertThat(follow(language, page())).isGreaterThanOrEqualTo(9);
  }

  private String page() throws IOException {
    return ClusterGuideIT.atFreePorts(ports, Files.readString(Path.of("docs/tutorial.md")));
  }

  /** @return how many lines of output were compared */
  private int follow(String language, String page) throws Exception {
    assumeTrue(language.equals("Java") || PythonScript.newest().isPresent(), "Python is not installed");
    prepareCheckout();
    try (CommandRun shell = CommandRun.program(checkout, Map.of("TMPDIR", checkout.toString()), List.of("bash"))) {
      try {
        shell.type("exec 2>&1");
        shell.type("java() { command java " + HostJvm.SHORT_LIVED + " \"$@\"; }");
        shell.type("javac() { command javac " + HostJvm.SHORT_LIVED.replace("-XX", "-J-XX") + " \"$@\"; }");
        int compared = 0;
        String meantFor = language;
        for (MatchResult step : STEP.matcher(page).results().toList()) {
          if (!step.group(1).isEmpty()) {
            Matcher only = LANGUAGE.matcher(step.group(1));
            meantFor = only.lookingAt() ? only.group(1) : language;
          }
          if (meantFor.equals(language)) {
            compared += take(step, shell);
          }
        }
        shell.type("echo the end");
        expect("the end", shell);
        return compared;
      } finally {
        List<ProcessHandle> started = shell.descendants();
        started.forEach(ProcessHandle::destroyForcibly);
        started.forEach(process -> process.onExit().join()); // they write to the directory until then
      }
    }
  }

  private static int take(MatchResult step, CommandRun shell) throws Exception {
    if (!step.group(2).equals("bash")) {
      Matcher file = FILE.matcher(step.group(1));
      assertThat(file.find()).as("the name of a file in: %s", step.group(1)).isTrue();
      shell.type("cat > " + file.group(1) + " <<'END'\n" + step.group(3) + "\nEND");
      return 0;
    }
    int compared = 0;
    for (String line : step.group(3).split("\n")) {
      if (line.startsWith("# ")) {
        expect(line.substring(2), shell);
        compared++;
      } else {
        shell.type(line);
      }
    }
    return compared;
  }

  private static void expect(String output, CommandRun shell) throws Exception {
    Pattern shown = ReadmeIT.shown(output);
    String line = shell.awaitLine("");
    while (ASIDE.matcher(line).matches() && !shown.matcher(line).matches()) {
      line = shell.awaitLine("");
    }
    assertThat(line).matches(shown);
  }

  /** What the tutorial uses of a checkout. Its launcher has free ports in place of the default ones. */
  private void prepareCheckout() throws IOException {
    Files.createSymbolicLink(checkout.resolve("clients"), Path.of("clients").toAbsolutePath());
    Files.createSymbolicLink(checkout.resolve("target"), Path.of("target").toAbsolutePath());
    Path launcher = Files.writeString(checkout.resolve("holdfast"), ClusterGuideIT.atFreePorts(ports, """
        #!/bin/sh
        case "$*" in
          --version | *127.0.0.1:*) ;;
          serve*) set -- "$@" --bridge 127.0.0.1:7870 --python 127.0.0.1:7871 --http 127.0.0.1:7872 ;;
          worker*) set -- "$@" --at 127.0.0.1:7871 ;;
          *) set -- "$@" --at 127.0.0.1:7870 ;;
        esac
        """) + "exec '" + String.join("' '", HostJvm.command()) + "' \"$@\"\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }
}
