package io.holdfast.cli.commands;

import io.holdfast.archive.Archive;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.HistoryGap;
import io.holdfast.overview.PastTurn;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.undo.ArchivedHistory;
import io.holdfast.undo.HistorySource;
import io.holdfast.undo.HostHistory;
import io.holdfast.undo.HostRetries;
import io.holdfast.undo.TurnText;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast history}. */
@Command(name = "history", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Show each change of a key's or an actor's state and entries, with its time, operation, caller and difference.",
      "A host knows the changes since its latest snapshot. An archive of backups knows earlier ones."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast history account/7",
      "  holdfast history account/7 --last 20 --json",
      "  holdfast history account/7 --archive s3://bucket/shop",
      "  holdfast history account/ --since 2026-12-30T09:00Z",
      "",
      "Exit codes: 0 done; 1 the host refused; 2 bad usage, or the archive cannot be used; 3 no connection, or "
          + "access denied."
    })
@ApiStatus.Internal
public final class HistoryCommand implements CliCommand {
  @Mixin
  private ClientOptions client;

  @Parameters(arity = "1..*", paramLabel = "ACTOR", description = "The name of an actor, TYPE/ for all of a type, or "
      + "the beginning of names with a star behind it.")
  private List<String> actors;

  @Option(names = "--since", paramLabel = "TIME", description = "Show only the changes after this time.")
  private String since;

  @Option(names = "--until", paramLabel = "TIME", description = "Show only the changes up to this time.")
  private String until;

  @Option(names = "--all", description = "Also show reminders, messages, tasks and idempotency keys.")
  private boolean all;

  @Option(names = "--last", paramLabel = "N", description = "Show only the latest N changes of one actor.")
  private Integer last;

  @Option(names = "--archive", paramLabel = "LOCATION",
      description = "Read the history from these backups. " + ArchiveOptions.LOCATION)
  private String location;

  @Option(names = "--abandoned", paramLabel = "TIME", description = "With --archive: show the changes that a restore "
      + "of this time has abandoned, or would.")
  private String abandoned;

  @Mixin
  private ArchiveOptions archiveOptions;

  private long sinceMs;
  private long untilMs;

  /** The last line of the output in JSON. */
  record HistoryKnown(Optional<Long> beginsMs, List<HistoryGap> gaps) {
  }

  @Override
  public Future<Integer> run(Terminal terminal) {
    List<String> patterns = HistoryPages.patterns(actors);
    boolean isOne = patterns.size() == 1 && !patterns.get(0).endsWith("*");
    HistoryPages.requireTime("--since", since);
    HistoryPages.requireTime("--until", until);
    HistoryPages.requireTime("--abandoned", abandoned);
    if (last != null && (last < 1 || !isOne)) {
      throw UsageException.of("--last", last, "give 1 or more, and the name of one actor");
    } else if (location == null && abandoned != null) {
      throw new UsageException("--abandoned needs --archive; only the backups have those changes");
    } else if (location != null) {
      try (Archive archive = HistoryPages.open(terminal, archiveOptions, location)) {
        readTimes((option, time) -> HistoryPages.parse(option, time, archive));
        return Future.succeededFuture(show(terminal, sourceIn(archive), patterns, isOne));
      } catch (IOException e) {
        throw HistoryPages.unreadable(e);
      } catch (MalformedRecord e) {
        throw HistoryPages.unreadable(e);
      } catch (TooLarge e) {
        throw new UsageException(e.getMessage());
      }
    }
    return client.converse(terminal, (vertx, objects) -> HistoryPages.blocking(() -> {
      readTimes((option, time) -> HistoryPages.parse(option, time, HistoryPages.clockOf(objects.host())));
      return show(terminal, new HostHistory(objects.host(), new HostRetries(vertx)), patterns, isOne);
    }));
  }

  private void readTimes(BiFunction<String, String, Long> parse) {
    sinceMs = since == null ? 0 : parse.apply("--since", since);
    untilMs = until == null ? Long.MAX_VALUE : parse.apply("--until", until);
  }

  private HistorySource sourceIn(Archive archive) throws IOException {
    archive.requireBackups();
    return abandoned == null ? ArchivedHistory.of(archive, untilMs) : ArchivedHistory.after(
        archive.backupAt(HistoryPages.parse("--abandoned", abandoned, archive)).orElseThrow(() -> UsageException.of(
            "--abandoned", abandoned, "all backups are later; give the time that you gave the restore")),
        archive, untilMs);
  }

  private int show(Terminal terminal, HistorySource pages, List<String> patterns, boolean isOne) throws IOException {
    PrintStream out = terminal.out();
    long[] count = {0};
    Consumer<List<PastTurn>> print = turns -> {
      count[0] += turns.size();
      if (client.json()) {
        turns.forEach(turn -> out.println(ValueJson.toText(JavaValues.toValue(all ? turn : turn.change()))));
      } else {
        HistoryPages.lines(turns.stream().map(TurnText::described).toList(), !isOne)
            .forEach(line -> out.println(client.shown(terminal, line)));
      }
    };
    HistorySource.WantedHistory wanted = new HistorySource.WantedHistory(patterns, sinceMs, client.json(), all);
    Predicate<PastTurn> counts = turn -> turn.change().timeMs() <= untilMs && TurnText.isNotable(turn);
    if (last == null) {
      pages.read(wanted, page -> print.accept(page.turns().stream().filter(counts).toList()));
    } else {
      print.accept(pages.last(wanted, last, counts));
    }
    if (client.json()) {
      out.println(ValueJson.toText(JavaValues.toValue(new HistoryKnown(pages.beginsMs(), pages.gaps()))));
    } else {
      out.println(count[0] == 0 ? "No change is known. If you expected one, check the name." : "");
      pages.knowledge(sinceMs).forEach(out::println);
    }
    if (out.checkError()) {
      terminal.say("standard output was closed, or its disk is full, so the history is incomplete");
      return ExitCode.FAILED;
    }
    return ExitCode.OK;
  }
}
