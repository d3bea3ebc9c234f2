package io.holdfast.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.ReadingProgress;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.host.backup.EarlierSessions;
import io.holdfast.host.backup.NumberFloor;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.JournalInUse;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.tools.BadExport;
import io.holdfast.journal.tools.ExportLine.EndLine;
import io.holdfast.journal.tools.JournalCheck;
import io.holdfast.journal.tools.JournalCut;
import io.holdfast.journal.tools.JournalInspection;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.object.HostNotes;
import io.holdfast.object.ObjectType;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.Declaration;
import io.holdfast.server.settings.DeployedClasses;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.types.BuiltInTypes;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.StreamSupport;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "journal", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Back up a host, also while it runs. Inspect, check, repair or restore the data of a stopped one.",
      "docs/journal-format.md describes the files."
    },
    subcommands = {JournalCommand.Inspect.class, JournalCommand.Verify.class, JournalCommand.Recover.class,
        ExportCommand.class, ImportCommand.class},
    synopsisSubcommandLabel = "COMMAND",
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast journal check --data /var/lib/holdfast   verify every byte",
      "  holdfast journal export backup.jsonl              back up the host in this directory, running or not",
      "  holdfast journal import --data new backup.jsonl   restore it into a new data directory",
      "  holdfast journal export --data a --data b FILE    rescue the data of a cluster that has lost its quorum",
      "  holdfast journal inspect                          list the files in ./data/journal",
      "  holdfast journal inspect --object jobs --json     print every record of one object",
      "  holdfast journal recover --to 4711                cut off a damaged end, keeping a copy",
      "",
      "Exit codes: 0 success; 1 check found problems; 2 bad usage, the host is running, or a file cannot be used."
    })
@ApiStatus.Internal
public final class JournalCommand implements CliCommand {
  static final String SESSIONS_ENDED = "the sessions of clients have ended, and their locks and leased items are free; "
      + "clients that still run get new sessions";


  @Override
  public Future<Integer> run(Terminal terminal) {
    throw new UsageException("journal: give a command: inspect, check, recover, export or import; see 'holdfast "
        + "journal --help'");
  }

  /** A command on a data directory. */
  abstract static class OfData implements CliCommand {
    @Option(names = "--data", paramLabel = "DIR", defaultValue = "data",
        description = "The data directory of the host (default ./data).")
    List<String> data; // only an export takes several

    @Override
    public Future<Integer> run(Terminal terminal) {
      try {
        return Future.succeededFuture(work(terminal));
      } catch (JournalInUse running) {
        return whileInUse(terminal, running);
      } catch (BadJournal | BadExport bad) {
        throw new UsageException(bad.getMessage());
      } catch (IOException e) {
        throw unreadable(e);
      } catch (UncheckedIOException e) {
        throw unreadable(e.getCause());
      }
    }

    /** A host uses the data directory. Most commands cannot work then. */
    Future<Integer> whileInUse(Terminal terminal, JournalInUse running) {
      throw new UsageException(running.getMessage());
    }

    private UsageException unreadable(IOException e) {
      return UsageException.unusable("--data", String.join(", ", data),
          AuthKey.reason(e) + "; check the disk and its permissions");
    }

    abstract int work(Terminal terminal) throws IOException;

    final Path directory(Terminal terminal) {
      return journalIn(data(terminal));
    }

    static Path journalIn(Path ofHost) {
      return ofHost.resolve("journal");
    }

    final Path data(Terminal terminal) {
      if (data.size() > 1) {
        throw new UsageException("--data: give one directory; only an export of stopped hosts takes several");
      }
      return terminal.resolve(data.get(0));
    }

    final StoppedJournal open(Terminal terminal) {
      return StoppedJournal.open(directory(terminal));
    }
  }

  /** Those that a command works on. @param chosen the value of --partition; null for all */
  private static List<Integer> partitions(StoppedJournal journal, Integer chosen) throws IOException {
    List<Integer> stored = journal.partitions();
    if (chosen != null && !stored.contains(chosen)) {
      throw UsageException.of("--partition", chosen, "this data directory has only " + named(stored));
    }
    return chosen == null ? stored : List.of(chosen);
  }

  /** The partition whose entries an option counts. */
  private static int onePartition(StoppedJournal journal, Integer chosen, String option) throws IOException {
    List<Integer> partitions = partitions(journal, chosen);
    if (partitions.size() > 1) {
      throw new UsageException(option + ": this data directory has " + named(partitions) + ", each with a log of its "
          + "own; choose one with --partition");
    }
    return partitions.get(0);
  }

  static String named(List<Integer> partitions) {
    return (partitions.size() == 1 ? "partition " : "the partitions ")
        + String.join(", ", partitions.stream().map(String::valueOf).toList());
  }

  static ReadingProgress progress(Terminal terminal, long total) {
    return new ReadingProgress(terminal, total, () -> System.nanoTime() / 1_000_000);
  }

  /** A command that reads facts, which may be those of the user's own classes. */
  abstract static class OfTypes extends OfData {
    @Option(names = "--deploy", paramLabel = "NAME=CLASS[,option=value…]",
        description = "A class of your own that the host uses, as given to serve; repeatable.")
    private List<String> deploy = List.of();

    @Option(names = "--classpath", paramLabel = "PATH", description = "Jars and directories with the classes of "
        + "--deploy.")
    private List<String> classpath = List.of();

    final List<ObjectType> types(Terminal terminal) {
      DeployedClasses classes = new DeployedClasses(classpath, "--classpath", terminal, getClass().getClassLoader());
      List<ObjectType> types = new ArrayList<>(BuiltInTypes.all());
      for (String text : deploy) {
        types.add(classes.type(Declaration.parse(text, "CLASS", "--deploy")));
      }
      return types;
    }
  }

  @Command(name = "inspect", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"List the files: snapshots and segments of the log.",
          "With --from, --limit or --object it prints records instead, one per line, without the secrets of sessions."})
  static final class Inspect extends OfData {
    @Option(names = "--from", paramLabel = "INDEX", description = "Start with the log entry of this index.")
    private Long from;

    @Option(names = "--limit", paramLabel = "N", description = "Print at most N records.")
    private Long limit;

    @Option(names = "--object", paramLabel = "NAME", description = "Print records of this object only.")
    private String object;

    @Option(names = "--partition", paramLabel = "N", description = "Only this partition of a divided cluster.")
    private Integer partition;

    @Option(names = "--json", description = "Print JSON, one object per line.")
    private boolean json;

    @Override
    int work(Terminal terminal) throws IOException {
      if (limit != null && limit < 1) {
        throw UsageException.of("--limit", limit, "use 1 or more");
      } else if (from != null && from < 0) {
        throw UsageException.of("--from", from, "use 0 or more");
      }
      try (StoppedJournal journal = open(terminal)) {
        boolean isDivided = journal.partitions().size() > 1;
        long left = limit == null ? Long.MAX_VALUE : limit;
        for (int each : from == null ? partitions(journal, partition)
            : List.of(onePartition(journal, partition, "--from"))) {
          if (left > 0) {
            left -= print(terminal, new JournalInspection(journal.partition(each)), isDivided ? each : null, left);
          }
        }
      }
      return ExitCode.OK;
    }

    /** Returns how many records it has printed. @param number of the partition; null if there is only one */
    private long print(Terminal terminal, JournalInspection inspection, Integer number, long most) throws IOException {
      BiConsumer<ObjectNode, Function<ObjectNode, String>> show = (one, text) -> terminal.out().println(
          json ? (number == null ? one : one.put("partition", number)).toString()
              : (number == null ? "" : "partition " + number + ", ") + text.apply(one));
      long[] printed = {0};
      if (from == null && limit == null && object == null) {
        show.accept(inspection.files(), Inspect::filesText);
      } else {
        inspection.records(new JournalInspection.Filter(from == null ? -1 : from, most, object), one -> {
          printed[0]++;
          show.accept(one, Inspect::recordText);
        }, terminal::say);
      }
      return printed[0];
    }

    private static String filesText(ObjectNode files) {
      StringBuilder text = new StringBuilder(files.get("directory").asText());
      if (files.has("voters")) {
        text.append(String.format("%n  log of     %s", String.join(", ", StreamSupport.stream(
            files.get("voters").spliterator(), false).map(JsonNode::asText).toList())));
      }
      for (JsonNode one : files.withArray("snapshots")) {
        text.append(String.format("%n  snapshot  up to entry %s, term %s, %s bytes  %s", one.get("index"),
            one.get("term"), one.get("bytes"), one.get("file").asText()));
      }
      for (JsonNode one : files.withArray("segments")) {
        text.append(String.format("%n  segment   entries %s to %s", one.get("first"), one.get("last")));
        if (one.has("last_term")) {
          text.append(one.get("first_term").equals(one.get("last_term")) ? ", term " + one.get("last_term")
              : ", terms " + one.get("first_term") + " to " + one.get("last_term"));
        }
        text.append(", ").append(one.get("bytes")).append(" bytes  ").append(one.get("file").asText());
        if (one.has("problem")) {
          text.append(String.format("%n            %s", one.get("problem").asText()));
        }
      }
      return text.toString();
    }

    private static String recordText(ObjectNode record) {
      StringBuilder text = new StringBuilder();
      text.append(record.has("entry") ? "entry " + record.remove("entry") : "snapshot " + record.remove("snapshot"));
      record.remove("term");
      text.append(": ").append(record.remove("record").asText());
      if (record.has("object")) {
        text.append(' ').append(record.remove("object").asText());
      }
      return text.append(' ').append(record).toString();
    }
  }

  @Command(name = "check", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Verify every byte: checksums, records and their order. Nothing is changed.",
          "Prints one line per problem: where it is, what it is and what to do."})
  static final class Verify extends OfTypes {
    @Override
    int work(Terminal terminal) throws IOException {
      Map<String, FactCodec> types = new HashMap<>(Map.of(StoredActor.type().name(), StoredActor.type().facts()));
      for (ObjectType type : types(terminal)) {
        if (type.isReplicated()) {
          types.put(type.name(), type.facts());
        }
      }
      try (StoppedJournal journal = open(terminal)) {
        Consumer<String> problems = problem -> terminal.out().println(Terminal.oneLine(problem));
        LongConsumer read = progress(terminal, journal.bytes());
        List<Integer> partitions = journal.partitions();
        JournalCheck.Summary found = new JournalCheck.Summary(0, 0, 0, 0, 0, 0, Set.of());
        boolean lacksEntries = false;
        for (int each : partitions) {
          try {
            JournalCheck check = new JournalCheck(journal.partition(each), types, HostNotes::isStandIn, problems, read);
            found = found.plus(check.run());
            lacksEntries |= check.lacksEntries();
          } catch (BadJournal unusable) {
            if (each == 0) {
              throw unusable;
            }
            problems.accept("partition " + each + ": " + unusable.getMessage());
            found = found.plus(new JournalCheck.Summary(0, 0, 0, 0, 0, 1, Set.of()));
          }
        }
        if (partitions.size() > 1) {
          terminal.say("checked this host's copies of " + named(partitions));
        }
        if (found.problems() > 0 && !lacksEntries && Files.exists(journal.directory().resolve("checkpoint"))) {
          terminal.say("note: before you restore or cut anything, first start the host with the same version. If it "
              + "can start from its checkpoint, it repairs the journal without a loss");
        }
        found.unknownTypes().forEach(type -> terminal.say("note: type '" + type + "' was checked against the recorded "
            + "schema only; to check it "
            + "fully, give its class with --deploy and --classpath"));
        terminal.say(found.objects() + " objects, " + found.facts() + " facts, " + found.sessions() + " sessions in "
            + found.entries() + " entries, " + found.bytes() + " bytes; " + (found.problems() == 0 ? "no problems"
            : found.problems() == 1 ? "1 problem" : found.problems() + " problems"));
        return found.problems() == 0 ? ExitCode.OK : ExitCode.FAILED;
      }
    }
  }

  @Command(name = "recover", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Cut the log after a given entry, for example before damage, or accept that its end is lost.",
          "First copies the log and its snapshots to recovered-N in the same directory. Prints which objects lose how",
          "many facts. Run 'holdfast journal check' afterwards."})
  static final class Recover extends OfData {
    @Option(names = "--to", paramLabel = "INDEX", required = true, description = "The last entry to keep.")
    private long to;

    @Option(names = "--partition", paramLabel = "N", description = "Whose log to cut, in a divided cluster.")
    private Integer partition;

    @Override
    int work(Terminal terminal) throws IOException {
      try (StoppedJournal journal = open(terminal)) {
        int chosen = onePartition(journal, partition, "--to");
        JournalCut cut = new JournalCut(journal.partition(chosen), to);
        EarlierSessions sessions = new EarlierSessions(new SecureRandom());
        JournalCut.Removal lost = cut.run(sessions::read);
        terminal.say("copied the log to " + lost.copy());
        terminal.say("removed everything after entry " + to + ": " + lost.entries() + " entries, "
            + lost.records() + " records, " + lost.allFacts() + " facts"
            + (lost.unreadable() ? ", and an unreadable part" : ""));
        if (lost.overlapsSnapshot()) {
          terminal.say("warning: the snapshot may contain parts of the removed changes, because they may have been "
              + "made while it was written. An actor's entries may then not match its state, or their count. Restore a "
              + "backup instead if you have one; otherwise check the actors that were in use at that time");
        }
        if (chosen > 0) {
          terminal.say("this copy can no longer take part in its cluster. If other hosts have partition " + chosen
              + ", delete " + PartitionFiles.of(directory(terminal), chosen) + " and start this host; otherwise export "
              + "this data directory and import it into a new one");
        } else if (journal.voters().size() > 1 || journal.partitions().size() > 1) {
          terminal.say("this host can no longer take part in its cluster with this log. If other hosts are left, start "
              + "it there with an empty data directory; otherwise export the log and import it into a new one");
        }
        terminal.say("clients may have seen numbers of the removed states, messages and deliveries; so that none comes "
            + "again, export this journal and import it before you start a host");
        lost.facts().forEach((object, facts) -> terminal.out().println(object + "\t" + facts));
        if (cut.append(sessions.endings(), NumberFloor.afterCut(lost.numbers(), System.currentTimeMillis()))) {
          terminal.say(SESSIONS_ENDED);
        }
      }
      return ExitCode.OK;
    }
  }

  static String counted(EndLine end) {
    return end.objects() + " objects, " + end.facts() + " facts, " + end.sessions() + " sessions, " + end.answers()
        + " answers";
  }
}
