package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.Watch;
import io.holdfast.client.WatchEvent;
import io.holdfast.client.WatchEvent.Changed;
import io.holdfast.client.WatchEvent.Fact;
import io.holdfast.client.WatchEvent.Gap;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "watch", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Print every change to a shared object until Ctrl-C.",
      "Each line is one change: its number, its name and its values as JSON. --json prints all of it as JSON.",
      "The output starts with the current state, marked (state). If the host no longer keeps the next change, "
          + "the state is printed again. After a lost connection the command reconnects and continues."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast watch jobs              print the state of jobs, then every change",
      "  holdfast watch jobs --from 120   start with change 120, if the host still keeps it",
      "  holdfast watch jobs --json | jq -c .parts",
      "",
      "Exit codes: 0 after Ctrl-C; 1 the object does not exist or was dropped; 2 bad usage; 3 no connection, or "
          + "access denied."
    })
@ApiStatus.Internal
public final class WatchCommand implements CliCommand {
  @Mixin
  private ClientOptions client;

  @Option(names = "--from", paramLabel = "N", defaultValue = "0",
      description = "Start with this change instead of the current state.")
  private long from;

  @Parameters(index = "0", paramLabel = "NAME", description = "The name of the object.")
  private String name;

  @Override
  public Future<Integer> run(Terminal terminal) {
    if (from < 0) {
      throw UsageException.of("--from", from, "use the number of a change, or 0 to start with the state");
    }
    return client.converse(terminal, objects -> watch(terminal, objects));
  }

  private Future<Integer> watch(Terminal terminal, SharedObjects objects) {
    Promise<Integer> over = Promise.promise();
    Watch watch = objects.watch(name, from);
    terminal.signals().onStop(() -> {
      watch.pause();
      over.tryComplete(ExitCode.OK);
    });
    watch.exceptionHandler(over::tryFail).handler(event -> {
      print(terminal, event);
      if (terminal.out().checkError()) { // the reader has exited: jq, head
        over.tryComplete(ExitCode.OK);
      }
    });
    return over.future();
  }

  private void print(Terminal terminal, WatchEvent event) {
    if (event instanceof Changed changed) {
      terminal.out().println(client.json()
          ? ValueJson.toText(DictValue.of("number", changed.number(), "fact", changed.fact(), "parts", changed.parts()))
          : client.shown(terminal, line(changed.number(), changed.fact(), changed.parts())));
      return;
    }
    Gap gap = (Gap) event;
    if (client.json()) {
      terminal.out().println(ValueJson.toText(DictValue.of("number", gap.number(), "state", gap.state()
          .<Value>map(facts -> new ListValue(facts.stream().<Value>map(
              fact -> DictValue.of("fact", fact.name(), "parts", fact.parts())).toList())).orElse(Value.none()))));
    } else {
      state(gap.number(), gap.state()).forEach(line -> terminal.out().println(client.shown(terminal, line)));
    }
  }

  private static List<String> state(long number, Optional<List<Fact>> state) {
    if (state.isEmpty()) {
      return List.of(number + " (state) too large to print; read it with the operations of the object");
    }
    return state.get().isEmpty() ? List.of(number + " (state) unchanged since it was created")
        : state.get().stream().map(fact -> line(number, "(state) " + fact.name(), fact.parts())).toList();
  }

  private static String line(long number, String fact, DictValue parts) {
    return number + " " + fact + parts.entries().entrySet().stream()
        .map(part -> " " + ((StringValue) part.getKey()).value() + "=" + ValueJson.toText(part.getValue()))
        .collect(Collectors.joining());
  }
}
