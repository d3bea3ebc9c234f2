package io.holdfast.cli.commands;

import io.holdfast.api.TypeScript;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.ActorDescription;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints TypeScript for the classes of actors that a host runs. */
@Command(name = "types", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Print TypeScript that gives the Node client the types of the host's actors.",
      "A user gets only the operations that they may call, and the states that they may read."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast types > src/actors.ts              all types of actors",
      "  holdfast types cart order > src/actors.ts   only these; fails if the host lacks one",
      "",
      "Exit codes: 0 success; 1 the host has no such actors; 2 bad usage; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class TypesCommand implements CliCommand {
  private static final String CURE = "; deploy the class, start a worker that has it, or ask for a permission to "
      + "call it";

  @Mixin
  private ClientOptions client;

  @Parameters(arity = "0..*", paramLabel = "TYPE", description = "The types of actors (default: all).")
  private List<String> types = List.of();

  @Override
  public Future<Integer> run(Terminal terminal) {
    return client.converse(terminal, objects -> objects.host().actorClasses(types)
        .map(classes -> print(terminal, classes)));
  }

  private int print(Terminal terminal, List<ActorDescription> classes) {
    for (String type : types) {
      if (classes.stream().noneMatch(each -> each.type().equals(type))) {
        throw new NoSuchObject("the host shows you no actors of the type '" + HoldfastException.shortened(type) + "'"
            + CURE);
      }
    }
    if (classes.isEmpty()) {
      throw new NoSuchObject("the host shows you no actors" + CURE);
    }
    classes.stream().filter(each -> each.schema() == Value.none()).forEach(each -> terminal.say("warning: '"
        + each.type() + "' has no schema, so its operations take and return anything. Its worker has sent none"));
    if (client.json()) {
      classes.forEach(each -> terminal.out().println(ValueJson.toText(JavaValues.toValue(each))));
    } else {
      terminal.out().print(TypeScript.of(classes));
    }
    return ExitCode.OK;
  }
}
