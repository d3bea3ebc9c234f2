package io.holdfast.cli.commands;

import io.holdfast.actor.history.Differences;
import io.holdfast.archive.Archive;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Wait;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.system.Backoff;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast revert}. */
@Command(name = "revert", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Give actors the state and the entries that they had at an earlier time, also deleted actors.",
      "It shows what it would change and which changes would be lost, and asks. It skips an actor that changes "
          + "meanwhile. It takes back no message, task or reminder."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast revert account/7 --time 2026-12-30T09:03Z",
      "  holdfast revert account/ --time 2026-12-30T09:03Z \\",
      "      --changed-by charged --dry-run",
      "",
      "Exit codes: 0 done; 1 an actor was skipped or has failed, the history is incomplete, or you said no; 2 bad "
          + "usage; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class RevertCommand implements CliCommand {
  /** So many actors are asked or reverted at once. */
  private static final int WINDOW = 32;
  /** These pauses add up to 20 s, which outlasts a failover, or an outbox that the turn before has filled. */
  private static final Backoff BACKOFF = new Backoff(50, 2_000);
  private static final int PAUSES = 15;
  private static final int MOST_LINES = 20;
  private static final long PROGRESS_EVERY_NANOS = 2_000_000_000L;
  private static final String AFTER_ARCHIVE = "it has changed since the end of the archive";

  @Mixin
  private ClientOptions client;

  @Parameters(arity = "1..*", paramLabel = "ACTOR", description = "The name of an actor, TYPE/ for all of a type, or "
      + "the beginning of names with a star behind it.")
  private List<String> actors;

  @Option(names = "--time", paramLabel = "TIME", required = true,
      description = "Undo all changes after this time. An actor that had no state then is deleted.")
  private String time;

  @Option(names = "--changed-by", paramLabel = "OPERATION",
      description = "Choose only the actors that this operation has changed after that time. May be repeated.")
  private List<String> changedBy = List.of();

  @Option(names = "--archive", paramLabel = "LOCATION",
      description = "Read the history from these backups. " + ArchiveOptions.LOCATION)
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
   */
  record PlannedRevert(String actor, List<String> difference, int turns, List<ActorChange> undone,
      List<ActorChange> lost) {
  }

  /** The last line of the output in JSON. The maps have the reasons, by the names of the actors. */
  record RevertSummary(long planned, long reverted, Map<String, String> skipped, Map<String, String> failed) {
  }

  private final Map<String, String> skipped = new ConcurrentSkipListMap<>();
  private final Map<String, String> failed = new ConcurrentSkipListMap<>();
  private volatile boolean hasGivenUp; // on an actor that was unavailable, so the others are not waited for either
  private Vertx vertx;

  @Override
  public Future<Integer> run(Terminal terminal) {
    List<String> patterns = HistoryPages.patterns(actors);
    HistoryPages.requireTime("--time", time);
    return client.converse(terminal, (own, objects) -> HistoryPages.blocking(() -> {
      vertx = own;
      long timeMs = HistoryPages.parse("--time", time, objects.host());
      try (Archive archive = location == null ? null : archiveOptions.open(terminal, location)) {
        return revert(terminal, objects.host(), archive == null ? null : HistoryPages.of(terminal, archive), patterns,
            timeMs);
      } catch (IOException e) {
        throw HistoryPages.unreadable(e);
      }
    }));
  }

  /** @param archive null if the history comes from the host */
  private int revert(Terminal terminal, HostOperations host, HistoryPages archive, List<String> patterns, long timeMs)
      throws IOException {
    HistoryPages pages = archive == null ? HistoryPages.of(host) : archive;
    Map<String, ActorUndo> undos = new TreeMap<>();
    pages.read(patterns, timeMs, true, changes -> changes.forEach(change ->
        undos.computeIfAbsent(change.actor(), first -> new ActorUndo(change)).add(change)));
    if (!pages.isCompleteAfter(timeMs)) {
      throw new BadArguments("nothing was changed, because not all changes after " + HistoryPages.time(timeMs)
          + " are known. " + String.join(" ", pages.knowledge(timeMs)) + " You can also choose a later time");
    }
    tellOfUnusedNames(terminal, undos.values());
    undos.values().removeIf(undo -> undo.changes.stream().noneMatch(this::isChosen));
    if (archive != null) {
      skipChangedLater(terminal, host, undos, patterns, Math.max(timeMs, archive.latestMs()));
    }
    undos.values().removeIf(ActorUndo::isNeedless);
    undos.values().forEach(undo -> show(terminal.out(), undo));
    long lost = undos.values().stream().mapToLong(undo -> changesOf(undo, false).size()).sum();
    if (!client.json()) {
      terminal.out().println(undos.isEmpty() ? "No actor would change."
          : Differences.counted(undos.size(), "actor", "actors") + " would get the state and entries of "
              + HistoryPages.time(timeMs) + ". " + Differences.counted(lost, "later change", "later changes")
              + (changedBy.isEmpty() ? "" : " by other operations") + " would be lost.");
    }
    boolean isWanted = !dryRun && !undos.isEmpty() && (yes || confirms(terminal));
    long reverted = isWanted ? apply(terminal, host, List.copyOf(undos.values())) : 0;
    report(terminal.out(), undos.size(), reverted, isWanted);
    return skipped.isEmpty() && failed.isEmpty() && (isWanted || dryRun || undos.isEmpty()) ? ExitCode.OK
        : ExitCode.FAILED;
  }

  /** A misspelt name must not look as if nothing had been damaged. */
  private void tellOfUnusedNames(Terminal terminal, Collection<ActorUndo> changed) {
    List<String> operations = changed.stream().flatMap(undo -> undo.changes.stream()).map(ActorChange::operation)
        .distinct().sorted().toList();
    if (operations.isEmpty()) {
      terminal.say("no actor with such a name has changed after that time; check the names and the time");
      return;
    }
    changedBy.stream().filter(named -> !operations.contains(named)).forEach(named -> terminal.say(Terminal.oneLine(
        "'" + named + "' has changed none of these actors after that time; these have: "
            + String.join(", ", operations))));
  }

  private boolean isChosen(ActorChange change) {
    return changedBy.isEmpty() || changedBy.contains(change.operation());
  }

  /** Returns the changes that the user has named, or else the others. */
  private List<ActorChange> changesOf(ActorUndo undo, boolean named) {
    return undo.changes.stream().filter(change -> changedBy.contains(change.operation()) == named).toList();
  }

  /** The numbers of the states tell it for certain. The host's log adds actors that the archive does not name. */
  private void skipChangedLater(Terminal terminal, HostOperations host, Map<String, ActorUndo> undos,
      List<String> patterns, long endMs) {
    inWindows(List.copyOf(undos.values()), undo -> host.actorState(undo.actor, Optional.empty(), Wait.none())
        .map(stored -> stored.number() == undo.number() ? null : skipped.put(undo.actor, AFTER_ARCHIVE)), done -> { });
    HistoryPages later = HistoryPages.of(host);
    later.read(patterns, endMs, false, changes -> changes.stream()
        .filter(change -> isChosen(change) || undos.containsKey(change.actor()))
        .forEach(change -> skipped.put(change.actor(), AFTER_ARCHIVE)));
    if (!later.isCompleteAfter(endMs)) {
      terminal.say("the host's log does not reach back to " + HistoryPages.time(endMs) + ", so an actor whose only "
          + "changes came after the end of the archive may be missing below");
    }
    undos.keySet().removeAll(skipped.keySet());
  }

  private void show(PrintStream out, ActorUndo undo) {
    List<ActorChange> lost = changesOf(undo, false);
    int turns = undo.turns().size();
    if (client.json()) {
      out.println(ValueJson.toText(JavaValues.toValue(
          new PlannedRevert(undo.actor, undo.difference(), turns, changesOf(undo, true), lost))));
      return;
    }
    out.println(Terminal.oneLine(undo.actor + ": " + String.join("; ", undo.difference()))
        + (turns > 1 ? " (in " + turns + " turns, because one cannot change so many entries)" : ""));
    HistoryPages.lines(lost.subList(0, Math.min(MOST_LINES, lost.size())), false)
        .forEach(line -> out.println("  lost: " + line));
    if (lost.size() > MOST_LINES) {
      out.println("  lost: " + (lost.size() - MOST_LINES) + " more, which --json lists");
    }
  }

  private static boolean confirms(Terminal terminal) throws IOException {
    terminal.out().flush();
    terminal.err().print("Revert them? Type yes, or use --yes: ");
    terminal.err().flush();
    String answer = new BufferedReader(new InputStreamReader(terminal.in(), StandardCharsets.UTF_8)).readLine();
    terminal.err().print(answer == null ? System.lineSeparator() : "");
    return answer != null && Set.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT));
  }

  /** Returns how many actors were reverted. */
  private long apply(Terminal terminal, HostOperations host, List<ActorUndo> undos) {
    AtomicLong reverted = new AtomicLong();
    long[] toldAt = {System.nanoTime()};
    inWindows(undos, undo -> {
      AtomicInteger turns = new AtomicInteger();
      Future<Long> number = Future.succeededFuture(undo.number());
      for (List<ChangedEntries> turn : undo.turns()) {
        number = number.compose(seen -> insist(() -> host.revertActor(undo.actor, seen, undo.then, turn), 0))
            .map(next -> {
              turns.incrementAndGet();
              return next;
            });
      }
      return number.map(last -> reverted.incrementAndGet()).otherwise(why -> {
        String reason = why instanceof StaleToken ? "it has changed since its history was read" : why.getMessage();
        (why instanceof StaleToken && turns.get() == 0 ? skipped : failed).put(undo.actor, turns.get() == 0 ? reason
            : "only a part of its entries is reverted: " + reason);
        return 0L;
      });
    }, done -> {
      if (System.nanoTime() - toldAt[0] > PROGRESS_EVERY_NANOS) {
        toldAt[0] = System.nanoTime();
        terminal.say(done + " of " + undos.size() + " actors");
      }
    });
    return reverted.get();
  }

  private Future<Long> insist(Supplier<Future<Long>> call, int pauses) {
    if (pauses == PAUSES) {
      hasGivenUp = true;
    }
    return call.get().recover(why -> why instanceof Unavailable && !hasGivenUp
        ? vertx.timer(BACKOFF.pauseMs(pauses)).compose(over -> insist(call, pauses + 1)) : Future.failedFuture(why));
  }

  private static void inWindows(List<ActorUndo> undos, Function<ActorUndo, Future<?>> call, LongConsumer progress) {
    for (int from = 0; from < undos.size(); from += WINDOW) {
      progress.accept(from);
      Future.all(undos.subList(from, Math.min(undos.size(), from + WINDOW)).stream().<Future<?>>map(call).toList())
          .await();
    }
  }

  private void report(PrintStream out, long planned, long reverted, boolean wasWanted) {
    if (client.json()) {
      out.println(ValueJson.toText(JavaValues.toValue(new RevertSummary(planned, reverted, skipped, failed))));
      return;
    }
    skipped.forEach((actor, why) -> out.println(Terminal.oneLine(actor + " is skipped: " + why)));
    failed.forEach((actor, why) -> out.println(Terminal.oneLine(actor + " has failed: " + why)));
    out.println(wasWanted ? "Reverted " + reverted + " of " + Differences.counted(planned, "actor", "actors") + "."
        : "Nothing was changed.");
    if (!skipped.isEmpty() || !failed.isEmpty()) {
      out.println("Repeat the command for those that were skipped or have failed"
          + (skipped.containsValue(AFTER_ARCHIVE) ? ", after the next backup. If that does not help, the archive "
              + "is of another cluster, such as the one before a restore." : "."));
    }
  }
}
