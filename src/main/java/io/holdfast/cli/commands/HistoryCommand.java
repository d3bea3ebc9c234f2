package io.holdfast.cli.commands;

import io.holdfast.archive.Archive;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.HistoryGap;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast history}. */
@Command(name = "history", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Show each change of an actor's state and entries, with its time, operation, caller and difference.",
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

  @Option(names = "--last", paramLabel = "N", description = "Show only the latest N changes of one actor.")
  private Integer last;

  @Option(names = "--archive", paramLabel = "LOCATION",
      description = "Read the history from these backups. " + ArchiveOptions.LOCATION)
  private String location;

  @Mixin
  private ArchiveOptions archiveOptions;

  /** The last line of the output in JSON. */
  record HistoryKnown(Optional<Long> beginsMs, List<HistoryGap> gaps) {
  }

  @Override
  public Future<Integer> run(Terminal terminal) {
    List<String> patterns = HistoryPages.patterns(actors);
    boolean isOne = patterns.size() == 1 && !patterns.get(0).endsWith("*");
    if (since != null) {
      HistoryPages.requireTime("--since", since);
    }
    if (last != null && (last < 1 || !isOne)) {
      throw UsageException.of("--last", last, "give 1 or more, and the name of one actor");
    } else if (location != null) {
      try (Archive archive = archiveOptions.open(terminal, location)) {
        long sinceMs = since == null ? 0 : HistoryPages.parse("--since", since, archive);
        return Future.succeededFuture(show(terminal, HistoryPages.of(terminal, archive), patterns, sinceMs, isOne));
      } catch (IOException e) {
        throw HistoryPages.unreadable(e);
      } catch (TooLarge e) {
        throw new UsageException(e.getMessage());
      }
    }
    return client.converse(terminal, objects -> HistoryPages.blocking(() ->
        show(terminal, HistoryPages.of(objects.host()), patterns,
            since == null ? 0 : HistoryPages.parse("--since", since, objects.host()), isOne)));
  }

  private int show(Terminal terminal, HistoryPages pages, List<String> patterns, long sinceMs, boolean isOne) {
    PrintStream out = terminal.out();
    long[] count = {0};
    Consumer<List<ActorChange>> print = changes -> {
      count[0] += changes.size();
      if (client.json()) {
        changes.forEach(change -> out.println(ValueJson.toText(JavaValues.toValue(change))));
      } else {
        HistoryPages.lines(changes, !isOne).forEach(out::println);
      }
    };
    if (last == null) {
      pages.read(patterns, sinceMs, client.json(), print);
    } else {
      print.accept(pages.last(patterns.get(0), sinceMs, last, client.json()));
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
