package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.SharedObjects;
import io.holdfast.model.call.ActorNames;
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
      "End the operation of an actor or a plain Java object that hangs.",
      "An actor's operation has no effect, and the actor goes on. Its caller gets Cancelled; a message or a reminder "
          + "fails. The code itself is not interrupted. A plain object's method may have had effects, so its caller "
          + "gets Unknown; its thread is interrupted. The host logs who did it."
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

  @Parameters(index = "0", paramLabel = "NAME", description = "The name of the object, or of the actor as TYPE/KEY.")
  private String actor;

  @Override
  public Future<Integer> run(Terminal terminal) {
    client.diagnosing();
    return client.converse(terminal, objects -> isActor(objects).compose(isActor -> abort(terminal, objects, isActor)));
  }

  /** A plain object may have a slash in its name, too, but its type is then not what comes before it. */
  private Future<Boolean> isActor(SharedObjects objects) {
    String type = ActorNames.type(actor);
    return type == null ? Future.succeededFuture(false)
        : objects.host().find(actor).map(found -> found.type().equals(type)).otherwise(true);
  }

  private Future<Integer> abort(Terminal terminal, SharedObjects objects, boolean isActor) {
    return objects.host().abortOperation(actor).map(operation -> {
      if (operation.isEmpty()) {
        terminal.say(TextTable.plain("'" + actor + "' runs no operation that began a second ago or earlier; 'holdfast "
            + "top' names what hangs"));
        return ExitCode.FAILED;
      }
      terminal.out().println(client.json() ? new JsonObject().put("actor", actor).put("aborted", operation.get())
          : TextTable.plain("Aborted " + operation.get() + " of " + actor
              + (isActor ? ". It had no effect." : ". It may have had effects.")));
      return ExitCode.OK;
    });
  }
}
