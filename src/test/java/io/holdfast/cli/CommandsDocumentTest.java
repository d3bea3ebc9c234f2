package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class CommandsDocumentTest {

  @Test
  void everyCommandAndOptionIsDescribed() throws Exception {
    String page = Files.readString(Path.of("docs/commands.md"));
    String common = section(page, "Options of the commands that call a host");
    for (CommandLine command : HoldfastCommand.line().getSubcommands().values()) {
      String section = section(page, command.getCommandName());
      for (CommandLine nested : command.getSubcommands().values()) {
        assertThat(section).as("'%s'", command.getCommandName()).contains("holdfast " + command.getCommandName() + " "
            + nested.getCommandName());
        requireOptions(nested, section, common);
      }
      requireOptions(command, section, common);
    }
  }

  @Test
  void theHelpGroupsTheCommandsAsThePageDoes() throws Exception {
    String help = HoldfastCommand.line().getUsageMessage(CommandLine.Help.Ansi.OFF).replace("\r", "");
    String table = help.substring(help.indexOf("\n\n") + 2, help.indexOf("\nExamples:")).replaceAll("\n   .*", "")
        .replaceAll("\n  (\\S+).*", ", [$1](#$1)").replaceAll("(.*):, (.*)\n+", "| $1 | $2 |\n");
    assertThat(Files.readString(Path.of("docs/commands.md"))).contains("|---|---|\n" + table + "\n");
  }

  private static String section(String page, String heading) {
    assertThat(page).contains("\n## " + heading + "\n");
    return page.replaceAll("(?s).*\n## " + heading + "\n(.*?)(\n## .*|$)", "$1");
  }

  private static void requireOptions(CommandLine command, String own, String common) {
    String section = command.getMixins().containsKey("client") ? own + common : own;
    for (OptionSpec option : command.getCommandSpec().options()) {
      if (!option.usageHelp() && !option.versionHelp() && !option.hidden()) {
        assertThat(section).as("option of %s", command.getCommandName()).contains(option.longestName());
      }
    }
  }
}
