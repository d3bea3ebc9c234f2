package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.model.Arguments;
import io.holdfast.server.settings.ArgumentText;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "options", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Show the options of an object, or change some of them.",
      "The object keeps its items and its waiting callers."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast options mails                        show them",
      "  holdfast options mails limit=50 per_ms=60000  give the limiter mails another rate",
      "",
      "Exit codes: 0 success; 1 the host refused; 2 bad usage; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class OptionsCommand implements CliCommand {
  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The name of the object.")
  private String name;

  @Parameters(index = "1..*", arity = "0..*", paramLabel = "option=value", description = "The options to change.")
  private List<String> texts = List.of();

  @Override
  public Future<Integer> run(Terminal terminal) {
    DictValue changes = changes();
    return client.converse(terminal, objects -> (texts.isEmpty()
        ? objects.describe(name).map(described -> (DictValue) described.get("options"))
        : objects.changeOptions(name, changes)).map(options -> print(terminal, options)));
  }

  private DictValue changes() {
    Arguments given = ArgumentText.arguments(texts, true);
    if (given.positionalCount() > 0) {
      throw UsageException.of("option=value", texts.get(0), "write each option with its value, such as limit=50");
    }
    Map<Value, Value> changes = new LinkedHashMap<>();
    for (int i = 0; i < given.size(); i++) {
      changes.put(Value.of(given.name(i)), given.value(i));
    }
    return new DictValue(changes);
  }

  private int print(Terminal terminal, DictValue options) {
    if (client.json()) {
      terminal.out().println(ValueJson.toText(options));
    } else {
      options.entries().forEach((option, value) ->
          terminal.out().println(TextTable.plain(((StringValue) option).value() + "=" + ValueJson.toText(value))));
    }
    return ExitCode.OK;
  }
}
