package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.ReadingProgress;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.host.backup.AdmittedClasses;
import io.holdfast.host.backup.JournalImport;
import io.holdfast.host.backup.NumberFloor;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.tools.ClusterDirectories;
import io.holdfast.journal.tools.ExportLine.EndLine;
import io.holdfast.journal.tools.ExportReader;
import io.holdfast.object.ObjectType;
import io.holdfast.overview.Pause;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Option;

/** A command that writes the data directory of a new host from an export, or those of a new cluster. */
abstract class ImportingCommand extends JournalCommand.OfTypes {
  @Option(names = "--hosts", paramLabel = "N", description = "Write the data directories of a new cluster of N "
      + "hosts, each with its share of the copies: DIR/host-1, DIR/host-2 and so on.")
  private Integer hosts;

  @Option(names = "--paused", description = "The new hosts run no reminder, task or schedule until 'holdfast resume "
      + "all'. This is the default, except with --keep-numbers.")
  private boolean paused;

  /** An export. With partitions, it is read twice. */
  interface Export {
    InputStream fromStart() throws IOException;
  }

  /** The Java classes that the states may name; empty for all. */
  Optional<AdmittedClasses> admitted() {
    return Optional.empty();
  }

  final boolean isForCluster() {
    return hosts != null;
  }

  final void requireShape(int partitions) {
    if (partitions < 1 || partitions > JournalImport.MOST_PARTITIONS) {
      throw UsageException.of("--partitions", partitions, "use 1 to " + JournalImport.MOST_PARTITIONS
          + ", because an import writes all of them at once");
    } else if (hosts != null && (hosts < 2 || hosts > ClusterDirectories.COPIES * partitions)) {
      throw UsageException.of("--hosts", hosts, "use 2 to " + ClusterDirectories.COPIES * partitions + ", because "
          + "each partition (--partitions) has " + ClusterDirectories.COPIES + " copies. More hosts can join later");
    }
  }

  /** As {@link #importExport}, from a regular file and with progress. */
  final void importFile(Terminal terminal, List<ObjectType> types, Path file, int partitions, OptionalLong wallMs)
      throws IOException {
    try (ReadingProgress progress = new ReadingProgress(terminal, "imported",
        Files.size(file) * (partitions == 1 ? 1 : 2))) {
      importExport(terminal, types, () -> new FilterInputStream(Files.newInputStream(file)) {
        @Override
        public int read(byte[] into, int from, int most) throws IOException {
          int count = in.read(into, from, most);
          progress.accept(Math.max(0, count));
          return count;
        }
      }, partitions, wallMs);
    }
  }

  /** @param wallMs the present time, from which new numbers begin; empty to keep numbers and sessions */
  final void importExport(Terminal terminal, List<ObjectType> types, Export export, int partitions, OptionalLong wallMs)
      throws IOException {
    try (ClusterDirectories cluster = hosts == null ? null : new ClusterDirectories(data(terminal), hosts)) {
      Path into = cluster == null ? directory(terminal) : cluster.whole();
      PartitionLayout layout = PartitionLayout.UNDIVIDED;
      if (partitions > 1) {
        try (InputStream in = export.fromStart()) {
          layout = JournalImport.layoutOf(new ExportReader(in), partitions, cluster == null ? null : cluster.id());
        }
      }
      JournalImport reader;
      EndLine end;
      try (InputStream in = export.fromStart()) {
        reader = new JournalImport(types, new ExportReader(in), wallMs);
        if (paused || wallMs.isPresent()) { // what is due in an old export may have run since
          reader.pauseAll(System.currentTimeMillis());
        }
        admitted().ifPresent(reader::admitOnly);
        end = reader.run(into, layout);
      }
      String imported = "imported " + JournalCommand.counted(end);
      tellOfLayout(terminal, layout);
      if (cluster == null) {
        terminal.say(imported + " into " + into + (partitions == 1 ? ""
            : ", in " + partitions + " partitions; start this host with --cluster, then the others"));
      } else {
        cluster.finish(partitions).forEach((host, its) -> terminal.say(host + " has " + JournalCommand.named(its)));
        terminal.say(imported + "; move each directory to a machine of its own, and start all " + hosts
            + " hosts with the options of their cluster");
      }
      if (wallMs.isPresent() && end.sessions() > 0) {
        terminal.say(JournalCommand.SESSIONS_ENDED);
      }
      reader.floor().ifPresent(raised -> tellOfNumbers(terminal, raised));
      reader.pauses().names().forEach(each -> terminal.say(TextTable.plain(Pause.of(each.name(), 0).text())));
    }
  }

  private static void tellOfLayout(Terminal terminal, PartitionLayout layout) {
    layout.actorTypes().forEach((type, spreads) -> {
      if (!spreads) {
        terminal.say("note: the actors of the type " + type + " stay in partition 0, because the name of another "
            + "object begins with " + type + "/");
      }
    });
  }

  private static void tellOfNumbers(Terminal terminal, NumberFloor floor) {
    terminal.say("numbers go on from " + floor.value() + "; if a table follows the states of actors, fill it again "
        + "(docs/states.md, 'After a restore')");
    if (!floor.isFromClock()) {
      terminal.say("warning: the numbers in the export are ahead of this machine's clock, so a second import of it "
          + "could repeat numbers; check the clock, and make a new backup when the host runs");
    }
  }
}
