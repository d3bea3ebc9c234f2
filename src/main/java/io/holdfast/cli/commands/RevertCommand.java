package io.holdfast.cli.commands;

import io.holdfast.actor.history.Differences;
import io.holdfast.actor.state.StateMending;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.ActorChange;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.undo.ActorPlan;
import io.holdfast.undo.HostRetries;
import io.holdfast.undo.RevertChoice;
import io.holdfast.undo.RevertPlan;
import io.holdfast.undo.RevertRun;
import io.holdfast.undo.TurnText;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast revert}. */
@Command(name = "revert", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Undo changes of keys or actors while they are in use: whole ones, also deleted ones, or chosen fields.",
      "It shows what it would change, and asks. It skips the actors that would not be whole, or would lose a change "
          + "that is not faulty. It covers reminders and idempotency keys, and takes back no message or task."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast revert account/7 --time 2026-12-30T09:03Z",
      "  holdfast revert account/ --time 2026-12-30T09:03Z \\",
      "      --changed-by charged --before-first --only city --dry-run",
      "",
      "Exit codes: 0 done; 1 an actor was skipped or has failed, the history is incomplete, or you said no; 2 bad "
          + "usage; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class RevertCommand implements CliCommand {
  private static final int MOST_LINES = 20;

  @Mixin
  private ClientOptions client;

  @Parameters(arity = "1..*", paramLabel = "ACTOR", description = "The name of an actor, TYPE/ for all of a type, or "
      + "the beginning of names with a star behind it.")
  private List<String> actors;

  @Option(names = "--time", paramLabel = "TIME", required = true,
      description = "Undo the changes after this time. Without --before-first, an actor that had no state then is "
          + "deleted.")
  private String time;

  @Option(names = "--changed-by", paramLabel = "OPERATION",
      description = "Only the changes of this operation are faulty, and choose the actors. May be repeated.")
  private List<String> changedBy = List.of();

  @Option(names = "--until", paramLabel = "TIME", description = "Changes after this time are not faulty.")
  private String until;

  @Option(names = "--deleted", description = "Only deletions are faulty.")
  private boolean deleted;

  @Option(names = "--before-first", description = "Go back to just before each actor's first faulty change.")
  private boolean beforeFirst;

  @Option(names = "--only", paramLabel = "PART", description = "Revert only this, and keep the rest: a field such as "
      + "address.city, the entries of a name, reminder:NAME, or 'reminder:*'. May be repeated.")
  private List<String> only = List.of();

  @Option(names = "--force",
      description = "Also revert the actors that would not be whole, or would lose a change that is not faulty.")
  private boolean force;

  @Option(names = "--safe", hidden = true)
  private boolean safe; // asks for the default

  @Option(names = "--rerun", description = "Let reminders that have run since run again, and give continuations their "
      + "outcomes again. What these send or start then happens twice.")
  private boolean rerun;

  @Option(names = "--archive", paramLabel = "LOCATION",
      description = "Read from these backups what the host's log no longer has. " + ArchiveOptions.LOCATION)
  private String location;

  @Mixin
  private ArchiveOptions archiveOptions;

  @Option(names = "--dry-run", description = "Only show what would change.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  /**
   * A line of the output in JSON.
   *
   * @param undone the changes of the operations that were named
   * @param lost the other changes
   * @param notWhole the reasons; empty if the actor will be whole
   */
  record PlannedRevert(String actor, List<String> difference, int turns, List<ActorChange> undone,
      List<ActorChange> lost, List<String> notWhole) {
  }

  /** The last line of the output in JSON. The maps are by the names of the actors. */
  record RevertSummary(long planned, long reverted, Map<String, String> skipped, Map<String, String> failed,
      Map<String, List<String>> notWhole, Map<String, List<ActorChange>> lostMeanwhile) {
  }

  @Override
  public Future<Integer> run(Terminal terminal) {
    List<String> patterns = HistoryPages.patterns(actors);
    HistoryPages.requireTime("--time", time);
    HistoryPages.requireTime("--until", until);
    if (safe && force) {
      throw new UsageException("--safe and --force contradict each other; give one of them");
    } else if (only.size() > StateMending.MOST_CHANGES) {
      throw new UsageException("--only: give at most " + StateMending.MOST_CHANGES + " parts at a time");
    }
    return client.converse(terminal, (vertx, objects) -> HistoryPages.blocking(() -> {
      LongSupplier clock = HistoryPages.clockOf(objects.host());
      RevertChoice choice = new RevertChoice(patterns, HistoryPages.parse("--time", time, clock),
          until == null ? Long.MAX_VALUE : HistoryPages.parse("--until", until, clock), changedBy, deleted, beforeFirst,
          only, !force, rerun);
      if (choice.untilMs() <= choice.timeMs()) {
        throw UsageException.of("--until", until, "give a later time than --time");
      }
      try {
        return revert(terminal, choice, new RevertPlan(objects.host(), new HostRetries(vertx), choice, clock,
            note -> terminal.say(Terminal.oneLine(note))));
      } catch (IOException e) {
        throw HistoryPages.unreadable(e);
      } catch (MalformedRecord e) {
        throw HistoryPages.unreadable(e);
      }
    }));
  }

  private int revert(Terminal terminal, RevertChoice choice, RevertPlan plan) throws IOException {
    PrintStream out = terminal.out();
    List<ActorPlan> planned = plan.make(location == null ? null
        : () -> HistoryPages.open(terminal, archiveOptions, location));
    planned.forEach(actor -> show(terminal, actor));
    Map<String, String> told = client.json() ? Map.of() : new TreeMap<>(plan.skipped);
    told.forEach((actor, why) -> out.println(Terminal.oneLine(actor + " is skipped: " + why)));
    if (!client.json()) {
      out.println(summary(choice, planned));
    }
    boolean isWanted = !dryRun && !planned.isEmpty() && (yes || confirms(terminal));
    RevertRun run = new RevertRun(plan, yes || !choice.isReset());
    report(terminal, new RevertSummary(planned.size(), isWanted ? run.apply(planned) : 0, plan.skipped, run.failed,
        run.notWhole, run.lostMeanwhile), told.keySet(), isWanted);
    return plan.skipped.isEmpty() && run.failed.isEmpty() && (isWanted || dryRun || planned.isEmpty()) ? ExitCode.OK
        : ExitCode.FAILED;
  }

  private void show(Terminal terminal, ActorPlan plan) {
    PrintStream out = terminal.out();
    int turns = plan.turns().size();
    if (client.json()) {
      out.println(ValueJson.toText(JavaValues.toValue(
          new PlannedRevert(plan.actor, plan.difference(), turns, plan.undone(), plan.lost(), plan.shortfalls()))));
      return;
    }
    out.println(Terminal.oneLine(plan.actor + ": " + client.shown(terminal, String.join("; ", plan.difference())))
        + (turns > 1 ? " (in " + turns + " turns, because one cannot change so much)" : ""));
    showLost(terminal, plan.lost());
    plan.shortfalls().forEach(why -> out.println("  not whole: " + Terminal.oneLine(why)));
  }

  private void showLost(Terminal terminal, List<ActorChange> lost) {
    PrintStream out = terminal.out();
    HistoryPages.lines(lost.subList(0, Math.min(MOST_LINES, lost.size())), false)
        .forEach(line -> out.println("  lost: " + client.shown(terminal, line)));
    if (lost.size() > MOST_LINES) {
      out.println("  lost: " + (lost.size() - MOST_LINES) + " more, which --json lists");
    }
  }

  private String summary(RevertChoice choice, List<ActorPlan> planned) {
    long lost = planned.stream().mapToLong(actor -> actor.lost().size()).sum();
    long notWhole = planned.stream().filter(actor -> !actor.shortfalls().isEmpty()).count();
    return planned.isEmpty() ? "No actor would change." : Differences.counted(planned.size(), "actor", "actors")
        + " would get " + (choice.isWhole() ? "the state and entries" : Terminal.oneLine(String.join(", ", only)))
        + (beforeFirst ? " from before the first faulty change. " : " of " + TurnText.time(choice.timeMs()) + ". ")
        + Differences.counted(lost, "later change", "later changes")
        + (changedBy.isEmpty() || until != null || deleted ? "" : " by other operations") + " would be lost."
        + (notWhole == 0 ? "" : " " + notWhole + " would not be whole.");
  }

  private static boolean confirms(Terminal terminal) throws IOException {
    terminal.out().flush();
    terminal.err().print("Revert them? Type yes, or use --yes: ");
    terminal.err().flush();
    String answer = new BufferedReader(new InputStreamReader(terminal.in(), StandardCharsets.UTF_8)).readLine();
    terminal.err().print(answer == null ? System.lineSeparator() : "");
    return answer != null && Set.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT));
  }

  /** @param told the skipped actors that the preview has named */
  private void report(Terminal terminal, RevertSummary summary, Set<String> told, boolean wasWanted) {
    PrintStream out = terminal.out();
    if (client.json()) {
      out.println(ValueJson.toText(JavaValues.toValue(summary)));
      return;
    }
    summary.lostMeanwhile.forEach((actor, lost) -> {
      out.println(Terminal.oneLine(actor + " has changed while the command ran:"));
      showLost(terminal, lost);
    });
    summary.notWhole.forEach((actor, why) -> out.println(Terminal.oneLine(actor + " is not whole: "
        + String.join("; ", why))));
    summary.skipped.entrySet().stream().filter(each -> !told.contains(each.getKey()))
        .forEach(each -> out.println(Terminal.oneLine(each.getKey() + " is skipped: " + each.getValue())));
    summary.failed.forEach((actor, why) -> out.println(Terminal.oneLine(actor + " has failed: " + why)));
    out.println((wasWanted ? "Reverted " + summary.reverted + " of "
        + Differences.counted(summary.planned, "actor", "actors") + "." : "Nothing was changed.")
        + (summary.notWhole.isEmpty() ? "" : " Not whole: " + summary.notWhole.size() + ".")
        + (summary.skipped.isEmpty() ? "" : " Skipped: " + summary.skipped.size() + ".")
        + (summary.failed.isEmpty() ? "" : " Failed: " + summary.failed.size() + "."));
    if (summary.skipped.containsValue(RevertPlan.AFTER_ARCHIVE)) {
      out.println("Repeat the command for those that were skipped or have failed, after the next backup. If that does "
          + "not help, the archive is of another cluster, such as the one before a restore.");
    } else if (summary.skipped.containsValue(RevertRun.HAS_CHANGED) || !summary.failed.isEmpty()) {
      out.println("Repeat the command for those that were skipped or have failed."
          + (yes ? "" : " With --yes, it also undoes the changes that come while it runs."));
    }
  }
}
