package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.NoConnection;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.host.HostOperations;
import io.holdfast.host.backup.JournalExport;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.JournalInUse;
import io.holdfast.journal.files.FileCopy;
import io.holdfast.journal.tools.BestCopies;
import io.holdfast.journal.tools.ExportLine.EndLine;
import io.holdfast.journal.tools.ExportWriter;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.object.ObjectType;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.DurableFiles;
import io.holdfast.system.WorkDirectory;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast journal export}: a backup of a stopped host, or of a running one. */
@Command(name = "export", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {"Write a backup of all objects to a new file with mode 0600, one JSON object per line.",
        "If a host uses the data directory, or with --at, the backup comes from the running host.",
        "To rescue a cluster that has lost its quorum for good, stop its hosts, and repeat --data for each of them.",
        "The file contains session secrets: protect it like the key, or use --without-sessions."})
final class ExportCommand extends JournalCommand.OfTypes {
  @Spec
  private CommandSpec spec;

  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", paramLabel = "FILE", description = "The new file, or - for standard output.")
  private String file;

  @Option(names = "--without-sessions",
      description = "Leave out sessions, their secrets and stored answers. Clients then start new sessions.")
  private boolean withoutSessions;

  @Option(names = "--without", paramLabel = "NAME", description = "Leave out this object; repeatable.")
  private List<String> without = List.of();

  @Option(names = "--without-partition", paramLabel = "N", split = ",",
      description = "Leave out these partitions and all their objects, because no copy of them is left.")
  private List<Integer> withoutPartitions = List.of();

  @Override
  public Future<Integer> run(Terminal terminal) {
    if (!file.equals("-") && Files.exists(terminal.resolve(file))) {
      throw exists();
    }
    return spec.commandLine().getParseResult().hasMatchedOption("--at") ? runningHost(terminal, true)
        : super.run(terminal);
  }

  @Override
  Future<Integer> whileInUse(Terminal terminal, JournalInUse running) {
    if (data.size() > 1) {
      throw new UsageException(running.getMessage() + ". To export several directories, stop all their hosts");
    }
    Future<Integer> exported;
    try {
      exported = runningHost(terminal, false);
    } catch (UsageException e) {
      exported = Future.failedFuture(e);
    }
    return exported.recover(e -> Future.failedFuture(e instanceof NoConnection || e instanceof UsageException
        ? new UsageException(running.getMessage() + ". To export from the running host: " + e.getMessage()) : e));
  }

  @Override
  int work(Terminal terminal) throws IOException {
    List<StoppedJournal> hosts = new ArrayList<>();
    try {
      for (Path ofHost : data.stream().map(terminal::resolve).map(Path::normalize).distinct().toList()) {
        hosts.add(StoppedJournal.openToRead(journalIn(ofHost)));
      }
      export(terminal, new BestCopies(hosts, new HashSet<>(withoutPartitions)));
    } finally {
      for (StoppedJournal host : hosts) {
        host.close();
      }
    }
    return ExitCode.OK;
  }

  /** @param remote whether the user has given the address; otherwise the host must be that of the data directory */
  private Future<Integer> runningHost(Terminal terminal, boolean remote) {
    if (data.size() > 1) {
      throw new UsageException("--at: give either a running host, or the directories of stopped ones with --data");
    }
    return client.ofHostIn(data.get(0)).converse(terminal, objects -> {
      CompletableFuture<Integer> done = new CompletableFuture<>();
      Thread thread = new Thread(() -> {
        try {
          download(terminal, objects.host(), remote);
          done.complete(ExitCode.OK);
        } catch (BadJournal bad) {
          done.completeExceptionally(!bad.isOfDamage() ? new UsageException(bad.getMessage())
              : FileCopy.damaged("its copy cannot be read"));
        } catch (IOException e) {
          done.completeExceptionally(new UsageException("FILE: cannot make the backup (" + AuthKey.reason(e)
              + "); check the directory and the disk, then export again"));
        } catch (RuntimeException | Error e) {
          done.completeExceptionally(e);
        }
      }, "holdfast-export");
      thread.start();
      return Future.fromCompletionStage(done);
    });
  }

  private void download(Terminal terminal, HostOperations host, boolean remote) throws IOException {
    try (WorkDirectory work = WorkDirectory.in(scratch(terminal))) {
      Path copy = work.path();
      new JournalDownload(host, copy).run(terminal);
      try (StoppedJournal journal = StoppedJournal.open(copy)) {
        if (!remote && !journal.isOf(directory(terminal))) {
          throw new UsageException("the host at " + client.at() + " does not use " + directory(terminal)
              + "; give the address of the one that does, with --at HOST:PORT");
        }
        export(terminal, new BestCopies(List.of(journal), new HashSet<>(withoutPartitions)));
      }
    }
  }

  /** Where temporary files go. */
  private Path scratch(Terminal terminal) {
    return file.equals("-") ? Path.of(System.getProperty("java.io.tmpdir")) : terminal.resolve(file).getParent();
  }

  private void export(Terminal terminal, BestCopies copies) throws IOException {
    List<ObjectType> types = types(terminal);
    EndLine end = file.equals("-") ? write(terminal, copies, types, terminal.out())
        : writeFile(terminal, copies, types);
    if (file.equals("-") && terminal.out().checkError()) {
      throw new UsageException("standard output was closed before the export was complete");
    }
    copies.notes().forEach(terminal::say);
    terminal.say("exported " + JournalCommand.counted(end) + (end.sessions() == 0 ? ""
        : "; protect the file: whoever has it can resume these sessions"));
  }

  private UsageException exists() {
    return UsageException.unusable("FILE", file, "the file exists; give the name of a new file");
  }

  private EndLine writeFile(Terminal terminal, BestCopies copies, List<ObjectType> types)
      throws IOException {
    Path path = terminal.resolve(file);
    try (WorkDirectory work = WorkDirectory.in(scratch(terminal))) {
      Path draft = work.newFile();
      EndLine end;
      try (OutputStream out = Files.newOutputStream(draft)) {
        end = write(terminal, copies, types, out);
      }
      DurableFiles.renameToNew(draft, path);
      return end;
    } catch (FileAlreadyExistsException e) {
      throw exists();
    }
  }

  private EndLine write(Terminal terminal, BestCopies copies, List<ObjectType> types, OutputStream out)
      throws IOException {
    return new JournalExport(copies, types, new ExportWriter(out), !withoutSessions, new HashSet<>(without))
        .run(JournalCommand.progress(terminal, copies.bytes()), scratch(terminal));
  }
}
