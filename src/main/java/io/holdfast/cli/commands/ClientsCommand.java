package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.SharedObjects;
import io.holdfast.overview.Ages;
import io.holdfast.overview.Client;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "clients", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = "List the clients of a host and its cluster, sorted by name, with what they hold and wait for.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast clients                list all clients",
      "  holdfast clients web-           list those whose names begin with web-",
      "",
      "Exit codes: 0 success, even if there is nothing to list; 1 the host refused; 2 bad usage; 3 no "
          + "connection, or access denied."
    })
@ApiStatus.Internal
public final class ClientsCommand implements CliCommand {
  private static final int PAGE = 1000;

  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", arity = "0..1", paramLabel = "PREFIX", defaultValue = "",
      description = "List only clients whose names begin with this.")
  private String prefix;

  @Override
  public Future<Integer> run(Terminal terminal) {
    return client.converse(terminal, objects -> page(objects, "", new ArrayList<>()).map(all -> {
      print(terminal, all);
      return ExitCode.OK;
    }));
  }

  private Future<List<Client>> page(SharedObjects objects, String after, List<Client> all) {
    return objects.host().clients(prefix, after, PAGE).compose(page -> {
      all.addAll(page.clients());
      return page.next().isEmpty() ? Future.succeededFuture(all) : page(objects, page.next().get(), all);
    });
  }

  private void print(Terminal terminal, List<Client> clients) {
    if (client.json()) {
      clients.forEach(one -> terminal.out().println(new JsonObject().put("client", one.client()).put("name", one.name())
          .put("language", one.language()).put("address", one.address()).put("user", one.user()).put("node", one.node())
          .put("connected_ms", one.connectedMs()).put("silent_ms", one.silentMs()).put("holds", one.holds())
          .put("waits", one.waits()).put("calls", one.calls()).encode()));
      return;
    }
    TextTable table = new TextTable("NAME", "CLIENT", "LANGUAGE", "ADDRESS", "USER", "SINCE", "LAST CALL", "CALLS",
        "HOLDS", "WAITS");
    clients.forEach(one -> table.add(one.name(), one.client(), one.language(), one.address(), one.user(),
        Ages.text(one.connectedMs()), Ages.text(one.silentMs()) + " ago", one.calls(), one.holds(), one.waits()));
    table.print(terminal.out());
  }
}
