package io.holdfast.cli.commands;

import io.holdfast.archive.Archive;
import io.holdfast.archive.ArchivedJournal;
import io.holdfast.archive.DamagedFile;
import io.holdfast.archive.RoundName;
import io.holdfast.cli.terminal.ReadingProgress;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.host.backup.JournalExport;
import io.holdfast.host.backup.JournalImport;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.tools.ExportWriter;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.object.ObjectType;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.PrivateFiles;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.WorkDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code holdfast backup restore}. It exports the backup and imports that, so it has the rules of an import: numbers
 * jump ahead, sessions end, and the new cluster may have another shape.
 */
@Command(name = "restore", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {"Write a new data directory with all objects as they were at one backup.",
        "If a file of that backup is damaged or missing, nothing is written."})
final class RestoreCommand extends ImportingCommand {
  @Parameters(index = "0", paramLabel = "LOCATION", description = ArchiveOptions.LOCATION)
  private String location;

  @Option(names = "--time", paramLabel = "TIME", description = "Take the latest backup that is not later than this, "
      + "such as 2026-12-30T09:00Z or '10m ago' (default: the latest of all).")
  private String time;

  @Option(names = "--partitions", paramLabel = "N", description = "Divide the objects among N partitions (default: "
      + "with --hosts, as many as the backup has; otherwise 1).")
  private Integer partitions;

  @Mixin
  private ArchiveOptions options;

  @Override
  int work(Terminal terminal) {
    long nowMs = System.currentTimeMillis();
    long timeMs = time == null ? Long.MAX_VALUE : TimeText.time("--time", time, nowMs, ZoneId.systemDefault());
    List<ObjectType> types = types(terminal);
    requireNoJournal(terminal);
    try (Archive archive = options.open(terminal, location)) {
      String oldest = archive.requireBackups().get(0).time();
      RoundName chosen = archive.backupAt(timeMs).orElseThrow(() -> UsageException.of("--time", time, "every backup "
          + "may have later changes: the oldest backup is of " + oldest + "; use that time or a later one"));
      ArchivedJournal backup = new ArchivedJournal(archive, chosen);
      int count = partitions != null ? partitions
          : isForCluster() ? Math.min(backup.partitions(), JournalImport.MOST_PARTITIONS) : 1;
      requireShape(count);
      terminal.say("restoring the backup of " + chosen.time());
      archive.backups().stream().filter(other -> other.number() > chosen.number() && other.timeMs() < timeMs)
          .max(Comparator.comparingLong(RoundName::timeMs)).ifPresent(other -> terminal.say("warning: a clock was "
              + "wrong, so the backup of " + other.time() + " may have changes from after that time. To restore it all "
              + "the same, give exactly its time"));
      archive.replacedAt(chosen).ifPresent(since -> terminal.say("warning: that is a backup of a cluster which another "
          + "one has replaced, as after a restore. The backups of the present one begin at " + since));
      PrivateFiles.directory(data(terminal), "--data");
      try (WorkDirectory work = WorkDirectory.in(data(terminal))) {
        importFile(terminal, types, export(terminal, types, backup, work), count, OptionalLong.of(nowMs));
      }
      terminal.say("when the new host runs, start its backups: 'holdfast backup run' needs a new location, or "
          + "--continue-with");
      return ExitCode.OK;
    } catch (DamagedFile e) {
      terminal.say(e.getMessage() + ". Nothing was restored. 'holdfast backup check' says which backups are intact; "
          + "choose one with --time");
      return ExitCode.FAILED;
    } catch (IOException e) {
      throw new UsageException("nothing was restored into " + data(terminal) + ": " + ArchiveOptions.reason(e));
    }
  }

  /** The import would refuse these too, but only after the download. */
  private void requireNoJournal(Terminal terminal) {
    Path taken = isForCluster() ? data(terminal).resolve("host-1") : directory(terminal).resolve(JournalFile.NAME);
    if (Files.exists(taken)) {
      throw UsageException.unusable("--data", data.get(0), "it has data already, and a restore replaces none; give a "
          + "new directory");
    }
  }

  /** The new host gets a new id, so that its backups cannot be taken for those of the old one. */
  private static Path export(Terminal terminal, List<ObjectType> types, ArchivedJournal backup, WorkDirectory work)
      throws IOException {
    Path copy = work.path().resolve("journal");
    backup.download(copy, JournalFile.newId(), ArchiveOptions.observer(terminal));
    Path draft = work.newFile();
    try (StoppedJournal journal = StoppedJournal.open(copy); OutputStream out = Files.newOutputStream(draft);
        ReadingProgress progress = new ReadingProgress(terminal, "replayed", journal.bytes())) {
      new JournalExport(journal, types, new ExportWriter(out), true, Set.of()).run(progress, work.path());
    }
    WorkDirectory.deleteAll(copy);
    return draft;
  }
}
