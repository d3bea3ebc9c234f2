package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "reload", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Have a running host read its settings again.",
      "Limits, quotas, log levels, declared objects and TLS certificates apply at once. The command names the changed "
          + "settings that need a restart. In a cluster, reload each host."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast reload                       the host of this machine",
      "  holdfast reload --at 10.0.0.2:7870    another one",
      "",
      "Exit codes: 0 success; 1 the settings are wrong, or the host refused; 2 bad usage; 3 no connection, or access "
          + "denied."
    })
@ApiStatus.Internal
public final class ReloadCommand implements CliCommand {
  @Mixin
  private ClientOptions client;

  @Override
  public Future<Integer> run(Terminal terminal) {
    return client.converse(terminal, objects -> objects.host().reload().map(waiting -> {
      terminal.out().println(client.json() ? new JsonObject().put("after_restart", new JsonArray(waiting)).encode()
          : "The new settings apply." + (waiting.isEmpty() ? ""
              : " These need a restart: " + String.join(", ", waiting) + "."));
      return ExitCode.OK;
    }));
  }
}
