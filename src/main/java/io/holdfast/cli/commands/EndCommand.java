package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.host.HostOperations.EndedSession;
import io.holdfast.overview.InUse;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "end", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "End the session of a client that hangs.",
      "This releases everything that the client holds, and ends its waiting calls. The client is disconnected and told "
          + "why; it can connect again. The host logs who did it."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast who stock              show who holds the lock stock",
      "  holdfast end guarhl78           end the session of that client",
      "",
      "Exit codes: 0 success; 1 there is no such client, or the host refused; 2 bad usage; 3 no connection, or "
          + "access denied."
    })
@ApiStatus.Internal
public final class EndCommand implements CliCommand {
  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", paramLabel = "CLIENT", description = "The id of the client, as 'who' and 'clients' show it.")
  private String id;

  @Override
  public Future<Integer> run(Terminal terminal) {
    return client.converse(terminal, objects -> objects.host().endSession(id).map(ended -> {
      terminal.out().println(client.json() ? json(ended) : text(ended));
      return ExitCode.OK;
    }));
  }

  private static String json(EndedSession ended) {
    return new JsonObject().put("client", ended.client()).put("name", ended.name())
        .put("freed", new JsonArray(ended.freed())).put("waits", ended.waits()).encode();
  }

  private static String text(EndedSession ended) {
    return TextTable.plain("Ended the session of " + (ended.name().isEmpty() ? ended.client() : ended.name())
        + ". It held " + (ended.freed().isEmpty() ? "nothing" : String.join(", ", ended.freed().stream()
        .map(InUse::label).toList())) + ", and " + ended.waits() + " of its calls waited.");
  }
}
