package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOperations;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.Ages;
import io.holdfast.overview.Client;
import io.holdfast.overview.Column;
import io.holdfast.overview.Finding;
import io.holdfast.overview.InUse;
import io.holdfast.overview.Loss;
import io.holdfast.overview.LostNode;
import io.holdfast.overview.Namesakes;
import io.holdfast.overview.Overview;
import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.Overview.Held;
import io.holdfast.overview.Overview.Queue;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.VersionUse;
import io.holdfast.overview.Who;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "top", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Show what is stuck in a host and its cluster, and why.",
      "Then the objects that are held and waited for, the queues, what was dropped or failed, and actors by type.",
      "Repeats every second until Ctrl-C."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast top",
      "  holdfast top --once             show it once, for a log or a script",
      "",
      "Exit codes: 0 success; 1 the host refused; 2 bad usage; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class TopCommand implements CliCommand {
  private static final OperationModel OVERVIEW = TypeModel.of(HostOperations.class).operation("overview");
  private static final long EVERY_MS = 1_000;
  /** A younger message is simply on its way. */
  private static final long NOTABLE_MS = 1_000;
  private static final int MOST_WAITING = 5;
  private static final String HOME_AND_CLEAR = "\033[H\033[J";

  @Mixin
  private ClientOptions client;

  @Option(names = "--once", description = "Show it once.")
  private boolean once;

  @Override
  public Future<Integer> run(Terminal terminal) {
    return client.diagnosing().converse(terminal, (vertx, objects) -> {
      Promise<Integer> done = Promise.promise();
      show(terminal, vertx, objects, done);
      return done.future();
    });
  }

  private void show(Terminal terminal, Vertx vertx, SharedObjects objects, Promise<Integer> done) {
    objects.call("", "overview", Arguments.none()).onFailure(done::fail).onSuccess(value -> {
      if (client.json()) {
        terminal.out().println(ValueJson.toText(value));
      } else {
        if (!once && terminal.interactive()) {
          terminal.out().print(HOME_AND_CLEAR);
        }
        print(terminal.out(), (Overview) OVERVIEW.resultObject(value));
      }
      if (once) {
        done.complete(ExitCode.OK);
      } else {
        vertx.setTimer(EVERY_MS, again -> show(terminal, vertx, objects, done));
      }
    });
  }

  static void print(PrintStream out, Overview overview) {
    out.println(counted(overview.nodes().size(), "host") + "  " + counted(overview.clientsTotal(), "client") + "  "
        + decimal(overview.rates().calls()) + " calls/s  " + decimal(overview.rates().failures()) + " failures/s  "
        + overview.rates().waiting() + " waiting");
    overview.backups().stream().flatMap(List::stream).filter(backup -> backup.lateMs() == 0)
        .forEach(backup -> out.println(TextTable.plain(backup.text())));
    out.println();
    overview.pauses().stream().flatMap(List::stream).map(PauseCommands::line).forEach(out::println);
    if (overview.stuck().isEmpty()) {
      out.println("Nothing is stuck.");
    } else {
      for (Stuck one : overview.stuck()) { // sentences are not cut
        out.println(Finding.of(one).heading(one.sinceMs()) + ": " + TextTable.plain(one.sentence()));
      }
    }
    if (!overview.held().isEmpty()) {
      out.println();
      TextTable held = new TextTable("OBJECT", "TYPE", "STATE", "HELD BY", "FOR", "WAITING, THE NEXT ONE FIRST");
      Namesakes namesakes = new Namesakes(overview);
      overview.held().forEach(one -> held.add(InUse.label(one.name()), one.type(), state(one.state()),
          holders(one, overview.clients(), namesakes),
          one.who().held() == 0 ? "-" : Ages.text(one.who().holders().get(0).heldMs()),
          waiting(one.who(), namesakes)));
      held.print(out);
    }
    if (!overview.queues().isEmpty()) {
      out.println();
      TextTable queues = new TextTable("QUEUE", "STATE", "ITEMS", "IN/MIN", "OUT/MIN", "LEASED", "DEAD LETTERS",
          "TAKERS", "PUTTERS");
      for (Queue one : overview.queues()) {
        queues.add(InUse.label(one.name()), one.paused() ? "paused" : state(one.state()), one.items(),
            decimal(one.inPerMin()), decimal(one.outPerMin()), one.leased(), one.dead(), one.takers(), one.putters());
      }
      queues.print(out);
    }
    printLosses(out, overview);
    if (!overview.actors().isEmpty()) {
      out.println();
      printActors(out, overview);
    }
  }

  private static void printLosses(PrintStream out, Overview overview) {
    Map<Boolean, List<Loss>> withNode = overview.losses().stream()
        .collect(Collectors.partitioningBy(loss -> loss.what().equals(LostNode.WHAT)));
    if (!withNode.get(false).isEmpty()) {
      out.println();
      printOfObjects(out, withNode.get(false), overview.stuck());
    }
    // The objects of one node have the same cause. It is shown when the node's finding is over.
    withNode.get(true).stream().filter(loss -> overview.stuck().stream().noneMatch(one -> tells(one, loss)))
        .collect(Collectors.groupingBy(Loss::latest, LinkedHashMap::new, Collectors.toList()))
        .forEach((cause, all) -> out.println(System.lineSeparator() + TextTable.plain("Lost "
            + Ages.text(all.get(0).agoMs()) + " ago: " + all.stream().map(Loss::object).sorted()
                .collect(Collectors.joining(", ")) + ". " + cause)));
  }

  private static void printOfObjects(PrintStream out, List<Loss> all, List<Stuck> stuck) {
    TextTable losses = new TextTable(Column.OBJECT, "TYPE", Column.WHAT, Column.COUNT, "LAST");
    all.forEach(loss -> losses.add(InUse.label(loss.object()), loss.type(),
        loss.outcome().name().toLowerCase(Locale.ROOT) + " " + loss.what(), loss.count(),
        Ages.text(loss.agoMs()) + " ago"));
    losses.print(out);
    all.stream().filter(loss -> stuck.stream().noneMatch(one -> tells(one, loss)))
        .forEach(loss -> out.println(TextTable.plain(InUse.label(loss.object()) + ": " + loss.text())));
  }

  private static boolean tells(Stuck stuck, Loss loss) {
    return stuck.objects().contains(loss.object()) && stuck.text().equals(loss.text())
        || LostNode.tells(stuck, loss);
  }

  private static void printActors(PrintStream out, Overview overview) {
    TextTable types = new TextTable(Column.ACTOR_TYPE, Column.ACTORS, Column.LOADED, Column.PAGED_OUT, Column.WAITING,
        Column.LONGEST_WAIT, Column.FAILED);
    overview.actors().forEach(use -> types.add(use.type(), use.actors(), use.loaded(), use.onDisk(), use.waiting(),
        use.delay().map(delay -> Ages.text(delay.agoMs())).orElse("-"), use.kept()));
    types.print(out);
    Predicate<Event> isNew = event -> overview.stuck().stream().noneMatch(one -> one.text().endsWith(event.text()));
    for (ActorUse use : overview.actors()) {
      use.delay().filter(delay -> delay.agoMs() >= NOTABLE_MS).filter(isNew).ifPresent(delay ->
          out.println(TextTable.plain("Longest wait of " + use.type() + ": " + delay.text())));
      use.lastFailure().filter(isNew).ifPresent(failure -> out.println(TextTable.plain("Latest failure of "
          + use.type() + ", " + Ages.text(failure.agoMs()) + " ago: " + failure.text())));
      use.versions().ifPresent(versions -> out.println(TextTable.plain(versionsOf(use.type(), versions))));
      use.indexes().ifPresent(indexes -> out.println(TextTable.plain(indexesOf(use))));
      use.warnings().forEach(warning -> out.println(TextTable.plain("Warning for " + use.type() + ": " + warning)));
      if (use.kept() > 0) {
        out.println("'holdfast failed " + use.type() + "/' lists, retries and discards what has failed.");
      }
    }
    if (overview.actors().stream().anyMatch(use -> !use.tasks().isEmpty())) {
      out.println();
      printTasks(out, overview.actors());
    }
  }

  private static String indexesOf(ActorUse use) {
    return "Indexes of " + use.type() + ": " + use.indexes().orElseThrow().stream()
        .map(index -> "(" + String.join(", ", index.paths()) + ") is "
            + (index.percent() < 100 ? index.percent() + "% built" : "ready")).collect(Collectors.joining("; "))
        + (use.versions().filter(all -> all.otherStates() > 0).isEmpty() ? "."
            : ". An index covers states of earlier versions only if its fields are declared as unchanged.");
  }

  private static String versionsOf(String type, VersionUse use) {
    String command = "'holdfast migrate " + type + "/";
    return "Versions of " + type + ": it stores version " + use.version()
        + (use.downgraded() ? " until its class is rolled back, or until " + command + "'. " : ". ")
        + "States of another version: " + use.otherStates() + "; actors with such entries: " + use.otherEntries() + "."
        + (use.otherStates() + use.otherEntries() == 0 ? ""
            : " " + command + (use.downgraded() ? " --to " + use.version() + "' converts them."
                : "' converts those of earlier versions; for a later version, deploy its class."));
  }

  private static void printTasks(PrintStream out, List<ActorUse> types) {
    TextTable tasks = new TextTable("TASKS", Column.ACTOR_TYPE, "RUNNING", "WAITING", "RETRYING", "FAILED ATTEMPTS",
        "RATE-LIMITED");
    types.forEach(type -> type.tasks().forEach(use -> tasks.add(use.name(), type.type(), use.running(), use.waiting(),
        use.retrying(), use.failedAttempts(), use.rateLimited().orElse(0L))));
    tasks.print(out);
    types.forEach(type -> type.tasks().forEach(use -> use.lastError().ifPresent(error ->
        out.println(TextTable.plain("Latest failure, " + Ages.text(error.agoMs()) + " ago: " + error.text())))));
  }

  private static String state(Overview.State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  private static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  private static String decimal(double number) {
    return String.format(Locale.ROOT, number < 10 ? "%.1f" : "%,.0f", number);
  }

  private static String holders(Held held, List<Client> clients, Namesakes namesakes) {
    List<Who.Holds> holders = held.who().holders();
    if (holders.isEmpty()) {
      return "-";
    }
    Who.Holds first = holders.get(0);
    String address = clients.stream().filter(one -> one.client().equals(first.client()) && !one.address().isEmpty())
        .map(one -> " at " + one.address()).findFirst().orElse("");
    String next = first.kind().equals(Who.JOB) ? first.leaseLeftMs().map(ms -> " in " + Ages.text(ms)).orElse("") : "";
    return name(first.name(), first.client(), namesakes) + next + address + more(held.who().held() - 1);
  }

  private static String waiting(Who who, Namesakes namesakes) {
    return who.waits() == 0 ? "-" : who.waiting().stream().limit(MOST_WAITING)
        .map(wait -> name(wait.name(), wait.client(), namesakes)).collect(Collectors.joining(", "))
        + more(who.waits() - Math.min(MOST_WAITING, who.waiting().size()));
  }

  private static String name(String name, String id, Namesakes namesakes) {
    return !name.isEmpty() ? namesakes.label(id, name) : id.isEmpty() ? "(not known)" : id;
  }

  private static String more(int more) {
    return more > 0 ? " and " + more + " more" : "";
  }
}
