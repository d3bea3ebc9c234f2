package io.holdfast.cli;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

@Command(name = "completion", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = "Print a script that lets bash and zsh complete commands and options with the Tab key.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  source <(holdfast completion)                     complete in this shell",
      "  holdfast completion > ~/.holdfast-completion      make a file, and source it in ~/.bashrc or ~/.zshrc"
    })
final class CompletionCommand implements CliCommand {

  @Override
  public Future<Integer> run(Terminal terminal) {
    terminal.out().print(AutoComplete.bash("holdfast", HoldfastCommand.line()));
    terminal.out().flush();
    return Future.succeededFuture(ExitCode.OK);
  }
}
