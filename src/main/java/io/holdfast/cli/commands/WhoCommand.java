package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.SharedObjects;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.object.ObjectOperations;
import io.holdfast.overview.Ages;
import io.holdfast.overview.Who;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "who", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = "Show who holds an object, and who waits for it, in order.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast who stock              why does my program hang in stock.acquire()?",
      "  holdfast end guarhl78           end the session of a client that hangs",
      "",
      "Exit codes: 0 success; 1 there is no such object, or the host refused; 2 bad usage; 3 no connection, or "
          + "access denied."
    })
@ApiStatus.Internal
public final class WhoCommand implements CliCommand {
  private static final OperationModel WHO = ObjectOperations.MODEL.operation("who");
  /** How the name of a client ends whose program the host does not know. */
  private static final Pattern UNNAMED = Pattern.compile(" at \\S+:\\d+$");

  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The name of the object.")
  private String name;

  @Option(names = "--most", paramLabel = "N", defaultValue = "100",
      description = "Show at most N holders and N waiting calls, 1 to 1000 (default ${DEFAULT-VALUE}).")
  private int most;

  @Override
  public Future<Integer> run(Terminal terminal) {
    return client.diagnosing().converse(terminal, objects -> ask(objects)
        .compose(first -> hasUnnamed((Who) WHO.resultObject(first)) ? askWithNames(objects)
            : Future.succeededFuture(first))
        .map(value -> {
          if (client.json()) {
            terminal.out().println(ValueJson.toText(value));
          } else {
            print(terminal, (Who) WHO.resultObject(value));
          }
          return ExitCode.OK;
        }));
  }

  private Future<Value> ask(SharedObjects objects) {
    return objects.call(name, "who", Arguments.positional(Value.of(most)));
  }

  private static boolean hasUnnamed(Who who) {
    return Stream.concat(who.holders().stream().map(Who.Holds::name), who.waiting().stream().map(Who.Waits::name))
        .anyMatch(UNNAMED.asPredicate());
  }

  /**
   * An object cannot wait while the host looks for the programs of its clients. A list of clients has the host do that.
   * A user who may not list them sees addresses until the host looks by itself.
   */
  private Future<Value> askWithNames(SharedObjects objects) {
    return objects.host().clients("", "", 1).transform(looked -> ask(objects));
  }

  private static void print(Terminal terminal, Who who) {
    if (who.held() == 0) {
      terminal.out().println("Nobody holds it.");
    } else {
      TextTable holders = new TextTable("HOLDER", "CLIENT", "KIND", "SHARES", "FOR", "LEASE LEFT", "LAST CALL");
      who.holders().forEach(hold -> holders.add(hold.client().isEmpty() && hold.name().isEmpty() ? "(not known)"
          : hold.name(), hold.client(),
          hold.kind(), hold.shares(), Ages.text(hold.heldMs()), age(hold.leaseLeftMs()),
          hold.silentMs().map(ms -> Ages.text(ms) + " ago").orElse("-")));
      holders.print(terminal.out());
      more(terminal, who.held() - who.holders().size());
    }
    terminal.out().println();
    if (who.waits() == 0) {
      terminal.out().println("Nobody waits for it.");
    } else {
      TextTable waiting = new TextTable("", "WAITING", "CLIENT", "IN", "FOR", "UNTIL");
      who.waiting().forEach(wait -> waiting.add(wait.place(), wait.name(), wait.client(), wait.operation(),
          Ages.text(wait.waitedMs()), wait.leftMs().isEmpty() ? "-" : "in " + age(wait.leftMs())));
      waiting.print(terminal.out());
      more(terminal, who.waits() - who.waiting().size());
    }
  }

  private static String age(Optional<Long> ms) {
    return ms.map(Ages::text).orElse("-");
  }

  private static void more(Terminal terminal, int more) {
    if (more > 0) {
      terminal.out().println("… and " + more + " more; use --most N to see them");
    }
  }
}
