package io.holdfast.cli.commands;

import io.holdfast.archive.Archive;
import io.holdfast.archive.ArchiveCheck;
import io.holdfast.archive.RoundName;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.ReadingProgress;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.model.JavaValues;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "backup", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = "Back up a host or a cluster continuously, to a directory or to S3, and restore it to a time.",
    subcommands = {BackupRunCommand.class, BackupCommand.Listing.class, BackupCommand.Check.class,
        RestoreCommand.class, BackupCommand.Forget.class},
    synopsisSubcommandLabel = "COMMAND",
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast backup run s3://bucket/shop --every 1m --keep 7d",
      "  holdfast backup run /mnt/disk/backups/shop --once",
      "  holdfast backup list s3://bucket/shop",
      "  holdfast backup check s3://bucket/shop",
      "  holdfast backup restore s3://bucket/shop --time 2026-12-30T09:00Z --data restored",
      "",
      "The keys for S3 come from the variables AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.",
      "Exit codes: 0 success; 1 a backup failed, or a file is damaged; 2 bad usage, or the archive cannot be used;",
      "3 no connection to the host, or access denied."
    })
@ApiStatus.Internal
public final class BackupCommand implements CliCommand {

  @Override
  public Future<Integer> run(Terminal terminal) {
    throw new UsageException("backup: give a command: run, list, check, restore or forget; see 'holdfast backup "
        + "--help'");
  }

  static String size(long bytes) {
    return bytes < 1 << 20 ? String.format(Locale.ROOT, "%.1f KiB", bytes / 1024.0)
        : String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
  }

  /** What is special about a backup; empty if nothing is. */
  static String remarks(Archive.Summary backup) {
    List<String> remarks = new ArrayList<>();
    if (backup.begins()) {
      remarks.add("the first of cluster " + Terminal.oneLine(backup.cluster()));
    }
    if (backup.snapshots() > 0) {
      remarks.add(backup.snapshots() == 1 ? "a snapshot" : backup.snapshots() + " snapshots");
    }
    if (backup.gap()) {
      remarks.add("history has a gap before it");
    }
    return String.join("; ", remarks);
  }

  /** A command that only reads an archive. */
  abstract static class OfArchive implements CliCommand {
    @Parameters(index = "0", paramLabel = "LOCATION", description = ArchiveOptions.LOCATION)
    private String location;

    @Mixin
    private ArchiveOptions options;

    @Override
    public Future<Integer> run(Terminal terminal) {
      try (Archive archive = options.open(terminal, location)) {
        return Future.succeededFuture(work(terminal, archive));
      } catch (IOException e) {
        throw new UsageException(ArchiveOptions.reason(e));
      }
    }

    abstract int work(Terminal terminal, Archive archive) throws IOException;
  }

  @Command(name = "list", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = "List the backups of an archive, the latest last. There is none for a time without changes.")
  static final class Listing extends OfArchive {
    private static final int LATEST = 20;

    @Option(names = "--all", description = "List all, and not only the latest " + LATEST + ".")
    private boolean all;

    @Option(names = "--json", description = "Print JSON, one object per line.")
    private boolean json;

    @Override
    int work(Terminal terminal, Archive archive) throws IOException {
      List<RoundName> backups = archive.requireBackups();
      List<RoundName> shown = backups.subList(all ? 0 : Math.max(0, backups.size() - LATEST), backups.size());
      List<Archive.Summary> read = new ArrayList<>();
      List<String> damaged = new ArrayList<>();
      try (ReadingProgress progress = ReadingProgress.ofThings(terminal, "listed", shown.size(), "backups")) {
        archive.describe(shown, backup -> {
          read.add(backup);
          progress.accept(1);
        }, file -> damaged.add(file.getMessage()));
      }
      if (json) {
        read.forEach(backup -> terminal.out().println(ValueJson.toText(JavaValues.toValue(backup))));
      } else {
        TextTable table = new TextTable("TIME", "BACKUP", "PARTITIONS", "ADDED", "");
        read.forEach(one -> table.add(one.time(), one.number(), one.partitions(), size(one.bytes()), remarks(one)));
        table.print(terminal.out());
      }
      damaged.forEach(file -> terminal.say(file + "; run 'holdfast backup check'"));
      terminal.say(span(backups) + (shown.size() < backups.size() ? "; --all lists all" : ""));
      return damaged.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  private static String span(List<RoundName> backups) {
    return backups.size() == 1 ? "1 backup, of " + backups.get(0).time()
        : backups.size() + " backups from " + backups.get(0).time() + " to " + backups.get(backups.size() - 1).time();
  }

  @Command(name = "check", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Read every file of an archive, and verify its checksum. Nothing is changed.",
          "Prints one line for each damaged or missing file, and says which backups can be restored."})
  static final class Check extends OfArchive {
    @Override
    int work(Terminal terminal, Archive archive) throws IOException {
      ArchiveCheck.Findings found = new ArchiveCheck(archive, ArchiveOptions.observer(terminal)).run();
      archive.warnings().forEach(warning -> terminal.say("warning: " + warning));
      found.problems().forEach(problem -> terminal.out().println(Terminal.oneLine(problem)));
      found.gaps().forEach(gap -> terminal.say("note: " + gap));
      String read = "checked " + found.files() + " files, " + size(found.bytes()) + "; ";
      if (found.problems().isEmpty()) {
        terminal.say(read + "no problems in " + span(found.good()));
        return ExitCode.OK;
      }
      terminal.say(read + (found.lost().isEmpty() ? "all backups can be restored, but history may need these files"
          : "cannot be restored: " + span(found.lost())));
      List<RoundName> good = found.good();
      terminal.say(good.isEmpty() ? "no backup can be restored"
          : "the latest backup that can be restored is that of " + good.get(good.size() - 1).time());
      List<RoundName> all = archive.backups();
      if (!good.contains(all.get(all.size() - 1))) {
        terminal.say("new backups would need the same files. Put them back from a copy, or stop the backup process, "
            + "run 'holdfast backup run --once --full' with this location, and start the process again");
      } else {
        terminal.say("new backups do not need these files. The check reports them until their backups expire");
      }
      return ExitCode.FAILED;
    }
  }

  @Command(name = "forget", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
      description = {"Tell the hosts that an archive gets no more backups. Its files stay.",
          "The hosts then stop keeping their log for it, and stop reporting that its backups are late."})
  static final class Forget implements CliCommand {
    @Parameters(index = "0", paramLabel = "LOCATION", description = "The archive, as 'holdfast top' shows it.")
    private String location;

    @Mixin
    private ClientOptions client;

    @Override
    public Future<Integer> run(Terminal terminal) {
      String archive = ArchiveOptions.nameOf(terminal, location);
      return client.converse(terminal, objects -> objects.host().backupForget(archive).map(silent -> {
        terminal.say(silent.isEmpty() ? "the hosts that are running have forgotten " + Terminal.oneLine(archive)
            : "the hosts " + String.join(", ", silent) + " did not answer; repeat the command when they are back");
        return silent.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
      }));
    }
  }
}
