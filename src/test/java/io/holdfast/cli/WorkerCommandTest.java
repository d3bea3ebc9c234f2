package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.commands.WorkerCommand;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.Portable;
import io.holdfast.server.settings.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class WorkerCommandTest {
  @TempDir
  Path directory;

  /** What the command says when this shell script is the python3 of the PATH. */
  private String withPython(String script, String... more) throws Exception {
    if (script != null) {
      Path python = directory.resolve(OS.WINDOWS.isCurrentOs() ? "python.cmd" : "python3");
      Files.writeString(python, (OS.WINDOWS.isCurrentOs() ? "@echo off\n" : "#!/bin/sh\n") + script + "\n");
      Portable.setMode(python, "rwx------");
    }
    String[] arguments = new String[2 + more.length];
    arguments[0] = "worker";
    arguments[1] = "staff";
    System.arraycopy(more, 0, arguments, 2, more.length);
    var ended = CommandRun.run(directory, Map.of("PATH", directory.toString(), "HOLDFAST_AUTHKEY", "key"), arguments);
    assertThat(ended.code()).isEqualTo(2);
    return ended.onlyError();
  }

  @Test
  void aPythonThatCannotRunWorkersIsNamed() throws Exception {
    assertThat(withPython(null))
        .isEqualTo("holdfast: worker: " + Terminal.PYTHON + " is not on the PATH; install Python 3.8 or later");
    assertThat(withPython("echo 3.7")).contains(directory.resolve(Terminal.PYTHON).toString(),
        "it is Python 3.7; put Python 3.8");
    assertThat(withPython("echo 2.7")).contains("it is no Python 3 ('2.7')");
    assertThat(withPython("echo pyenv: no version\nexit 1")).contains("'pyenv: no version'");
  }

  @Test
  void wrongOptionsAreRefusedBeforeAnythingStarts() throws Exception {
    assertThat(withPython("exit 1", "--processes", "0")).contains("--processes: invalid value '0'");
    assertThat(withPython("exit 1", "--processes", "2", "--dev")).contains("--dev has one process");
    assertThat(withPython("exit 1", "--at", "here")).contains("--at: invalid value 'here'");
    assertThat(withPython("exit 1", "--authkey-file", "none")).contains("cannot read the key file");
  }

  @Test
  void itHasTheOptionsOfTheProgramThatItRuns() throws IOException {
    String program = Files.readString(Path.of("clients/python/holdfast/worker.py"));
    TreeSet<String> taken = Pattern.compile("add_argument\\(\"(--[a-z-]+)\"(?![^)]*SUPPRESS)").matcher(program)
        .results().map(match -> match.group(1)).collect(Collectors.toCollection(TreeSet::new));
    TreeSet<String> offered = new CommandLine(new WorkerCommand()).getCommandSpec().options().stream()
        .filter(option -> !option.usageHelp() && !option.versionHelp()).map(option -> option.longestName())
        .collect(Collectors.toCollection(TreeSet::new));
    assertThat(offered).isEqualTo(taken).hasSizeGreaterThan(3);
  }
}
