package io.holdfast.cli.commands;

import io.holdfast.actor.preflight.Findings;
import io.holdfast.cli.commands.TypeMigration.MigrationCounts;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.ReadingProgress;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.host.HostOperations;
import io.holdfast.model.JavaValues;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ActorUse;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.PrintStream;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast migrate}. */
@Command(name = "migrate", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Store all states and entries of a type of actors in the version of its class.",
      "The running class converts them while the actors serve. You can interrupt the command, and repeat it.",
      "It makes a dry run first, and begins only if that finds no problem, warning or caution."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast migrate order/ --dry-run",
      "  holdfast migrate order/",
      "  holdfast migrate order/ --to 1",
      "",
      "Exit codes: 0 all actors are converted; 1 some could not be converted, or the host refused; 2 bad usage; 3 no "
          + "connection, or access denied."
    })
@ApiStatus.Internal
public final class MigrateCommand implements CliCommand {
  private static final long REDRAW_MS = 200;
  private static final long LINE_EVERY_MS = 5_000;

  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", paramLabel = "TYPE/", description = "The type of the actors.")
  private String actors;

  @Option(names = "--to", paramLabel = "N", description = "Convert to this earlier version, before a rollback. The "
      + "class needs a downgrade. It stores that version until other code has replaced it, or until a migration "
      + "without --to.")
  private Long to;

  @Option(names = "--dry-run", description = "Store nothing, and print which fields would change, as preflight does. "
      + "Exits with 1 if the migration would not begin.")
  private boolean dryRun;

  @Mixin
  private ReportOptions reporting;

  @Override
  public Future<Integer> run(Terminal terminal) {
    String type = actors.endsWith("/") ? actors.substring(0, actors.length() - 1) : actors;
    if (!ActorNames.TYPE.matcher(type).matches()) {
      throw UsageException.of("TYPE/", actors, "a migration converts all actors of a type; give one such as order/");
    } else if (to != null && to < 1) {
      throw UsageException.of("--to", to, "give a version of 1 or more");
    }
    Findings report = reporting.newReport();
    return client.converse(terminal, (vertx, objects) -> tryOut(terminal, vertx, objects.host(), type, report)
        .compose(code -> dryRun ? Future.succeededFuture(code)
            : code == ExitCode.OK ? migrate(terminal, vertx, objects.host(), type) : notBegun(terminal, code)));
  }

  private Future<Integer> migrate(Terminal terminal, Vertx vertx, HostOperations host, String type) {
    return host.beginMigration(type, Optional.ofNullable(to)).compose(version -> {
      if (to != null && !client.json()) { // now, because it also holds if the command is interrupted
        terminal.say("a later class of " + type + " stores version " + to + " from now on, until other code "
            + "replaces it; to keep that class instead, run 'holdfast migrate " + type + "/'");
      }
      TypeMigration migration = new TypeMigration(vertx, host, type, version);
      return withProgress(terminal, vertx, host, migration, migration.run()).andThen(over -> {
        if (over.failed() && !client.json()) {
          terminal.say("the migration to version " + version + " is incomplete; repeat the command to finish it");
        }
      }).map(counts -> report(terminal, counts));
    });
  }

  private Future<Integer> notBegun(Terminal terminal, int code) {
    if (!client.json()) {
      terminal.say("the migration has not begun, because of these findings; correct the class or the data, or accept "
          + "what is meant");
    }
    return Future.succeededFuture(code);
  }

  private Future<Integer> tryOut(Terminal terminal, Vertx vertx, HostOperations host, String type, Findings report) {
    report.expect(type);
    TypeMigration trial = new TypeMigration(vertx, host, type, to == null ? 0 : to);
    return withProgress(terminal, vertx, host, trial, trial.tryOut(review -> report.add(type, review)))
        .map(done -> client.json() && !dryRun && reporting.passes(report) ? ExitCode.OK // the counts will follow
            : reporting.print(report, client.json(), terminal));
  }

  private static <T> Future<T> withProgress(Terminal terminal, Vertx vertx, HostOperations host,
      TypeMigration migration, Future<T> end) {
    Future<Long> total = host.overview().map(all -> all.actors().stream()
        .filter(use -> use.type().equals(migration.counts().type())).mapToLong(ActorUse::actors).sum());
    long timer = vertx.setPeriodic(terminal.interactive() ? REDRAW_MS : LINE_EVERY_MS,
        tick -> show(terminal, migration, total.succeeded() ? total.result() : 0));
    return end.andThen(over -> {
      vertx.cancelTimer(timer);
      terminal.err().print(terminal.interactive() ? "\r\u001b[K" : "");
    });
  }

  /** The total is 0 for a user who may not see the overview. */
  private static void show(Terminal terminal, TypeMigration migration, long total) {
    MigrationCounts counts = migration.counts();
    String line = (total == 0 ? "" : ReadingProgress.bar(counts.actors(), total)) + counts.actors()
        + (total == 0 ? "" : "/" + Math.max(total, counts.actors())) + " actors"
        + (migration.onlyChecks() ? " checked" : "")
        + (counts.entriesRead() == 0 ? "" : ", " + counts.entriesRead() + " entries read")
        + (counts.failed() == 0 ? "" : ", " + counts.failed() + " failed")
        + migration.trouble().map(why -> "; trying again after "
            + (terminal.interactive() ? why.getClass().getSimpleName() : Terminal.oneLine(why.toString()))).orElse("");
    if (terminal.interactive()) {
      terminal.err().print("\r" + line + "\u001b[K");
      terminal.err().flush();
    } else {
      terminal.say(line);
    }
  }

  private int report(Terminal terminal, MigrationCounts counts) {
    PrintStream out = terminal.out();
    if (client.json()) {
      out.println(ValueJson.toText(JavaValues.toValue(counts)));
    } else {
      counts.failures().forEach((actor, why) -> out.println(Terminal.oneLine(actor + ": " + why)));
      out.println(counts.type() + ": " + (counts.actors() - counts.failed()) + " of " + counts.actors() + " actors "
          + "were converted to version " + counts.version() + ". States stored anew: " + counts.statesChanged()
          + "; entries: " + counts.entriesChanged() + ".");
      if (counts.failed() > 0) {
        out.println("The others could not be converted. Correct the class, or edit them with 'holdfast state', and "
            + "repeat this command.");
      }
      if (to != null && counts.failed() > 0) {
        out.println("Calls that change an actor are Unavailable while its downgrade fails. To end that, run 'holdfast "
            + "migrate " + counts.type() + "/'.");
      }
    }
    return counts.failed() == 0 ? ExitCode.OK : ExitCode.FAILED;
  }
}
