package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "abort", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "End the operation of an actor that hangs.",
      "The operation has no effect, and the actor goes on with its next call. Its caller gets Cancelled; a message or "
          + "a reminder fails. The code itself is not interrupted. The host logs who did it."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast who order/42           show what the actor runs, and who waits",
      "  holdfast abort order/42         end that operation",
      "",
      "Exit codes: 0 success; 1 no operation has run for a second or more, or the host refused; 2 bad usage; 3 no "
          + "connection, or access denied."
    })
@ApiStatus.Internal
public final class AbortCommand implements CliCommand {
  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", paramLabel = "ACTOR", description = "The name of the actor, as TYPE/KEY.")
  private String actor;

  @Override
  public Future<Integer> run(Terminal terminal) {
    client.diagnosing();
    return client.converse(terminal, objects -> objects.host().abortOperation(actor).map(operation -> {
      if (operation.isEmpty()) {
        terminal.say(TextTable.plain("'" + actor + "' runs no operation that began a second ago or earlier; 'holdfast "
            + "top' names the actors that hang"));
        return ExitCode.FAILED;
      }
      terminal.out().println(client.json() ? new JsonObject().put("actor", actor).put("aborted", operation.get())
          : TextTable.plain("Aborted " + operation.get() + " of " + actor + ". It had no effect."));
      return ExitCode.OK;
    }));
  }
}
