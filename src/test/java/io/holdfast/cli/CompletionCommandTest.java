package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Skips;
import io.holdfast.server.settings.InstalledPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script completes commands and options in real shells. */
class CompletionCommandTest {
  /** Asks the script as the shell does when somebody types these words and presses Tab. */
  private static final String ASK = """
      complete_words() {
        COMP_WORDS=("$@")
        COMP_CWORD=$(($# - 1))
        COMPREPLY=()
        _complete_holdfast
        echo "${COMPREPLY[@]}"
      }
      complete_words holdfast se
      complete_words holdfast serve --decl
      complete_words holdfast cluster mo
      """;

  @TempDir
  Path directory;

  private Ended ask(String shell, String commands) throws Exception {
    Ended printed = succeeded(CommandRun.run(directory, Map.of(), "completion"));
    Files.writeString(directory.resolve("script"), String.join("\n", printed.out()) + "\n");
    return CommandRun.program(directory, Map.of(), List.of(shell, "-c", commands)).ended();
  }

  @Test
  void bashCompletesCommandsAndOptions() throws Exception {
    Skips.assumeMachine(!OS.WINDOWS.isCurrentOs(), "Windows has no bash");
    Ended ended = ask("bash", "compopt() { :; }\n" // works only while the shell completes
        + "source ./script\n" + ASK);
    assertThat(ended.err()).isEmpty();
    assertThat(ended.out()).map(String::strip).containsExactly("serve", "--declare", "move");
  }

  @Test
  void zshCompletesThem() throws Exception {
    assumeTrue(InstalledPrograms.find("zsh").isPresent(), "zsh is not installed");
    Ended ended = ask("zsh", "autoload -Uz compinit && compinit -u -d ./dump && source ./script\n"
        + "emulate sh && setopt kshglob noshglob braceexpand\n" // as zsh does for completions of bash
        + ASK);
    assertThat(ended.out()).as("%s", ended).hasSize(3); // lists of candidates, among which zsh itself chooses
    assertThat(ended.out().get(0)).contains("serve");
    assertThat(ended.out().get(1)).contains("--declare");
    assertThat(ended.out().get(2)).contains("move").doesNotContain("serve");
  }
}
