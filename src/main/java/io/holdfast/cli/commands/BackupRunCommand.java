package io.holdfast.cli.commands;

import io.holdfast.archive.Archive;
import io.holdfast.archive.ArchiveRetries;
import io.holdfast.archive.ArchiveWriter;
import io.holdfast.archive.BadArchive;
import io.holdfast.archive.HostFiles;
import io.holdfast.archive.Store;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.NoConnection;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.JavaValues;
import io.holdfast.server.settings.CommandLoop;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.PrivateFiles;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast backup run}: a client process that makes a backup at an interval, through any outage. */
@Command(name = "run", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {"Copy what is new in a running host or cluster to an archive, again and again, until Ctrl-C.",
        "Each backup shows one moment of all objects. Give --at the addresses of several hosts of a cluster.",
        "An archive contains all data and the secrets of sessions: protect it like the key."})
final class BackupRunCommand implements CliCommand {
  private static final long DEFAULT_EVERY_MS = 60_000;

  @Parameters(index = "0", paramLabel = "LOCATION", description = ArchiveOptions.LOCATION)
  private String location;

  @Option(names = "--every", paramLabel = "DURATION", description = "The time between two backups (default 1m). With "
      + "--once, it says when the next one is expected.")
  private String every;

  @Option(names = "--keep", paramLabel = "DURATION", description = "How far back a restore can go (default: as "
      + "before, or 7d for a new archive). Older backups are deleted, but never the last good one. A shorter time "
      + "than before takes effect after a day.")
  private String keep;

  @Option(names = "--yes", description = "Let a shorter --keep delete backups at once.")
  private boolean yes;

  @Option(names = "--once", description = "Make one backup, and end.")
  private boolean once;

  @Option(names = "--full", description = "Begin with a backup that needs no earlier file, as after damage.")
  private boolean full;

  @Option(names = "--continue-with", paramLabel = "ID",
      description = "Let the cluster with this id replace the one that has written to the archive, as after a restore.")
  private String continueWith;

  @Mixin
  private ArchiveOptions archive;

  @Mixin
  private ClientOptions client;

  private final CountDownLatch stopped = new CountDownLatch(1);
  private SharedObjects objects; // null while there is no connection
  private int connections;
  private boolean hasFailed; // the attempt before this one

  @Override
  public Future<Integer> run(Terminal terminal) {
    long everyMs = every != null ? TimeText.duration("--every", every) : once ? 0 : DEFAULT_EVERY_MS;
    ArchiveWriter.Plan plan = new ArchiveWriter.Plan(everyMs, keep == null ? 0 : TimeText.duration("--keep", keep),
        yes, full, continueWith);
    ArchiveRetries retries = ArchiveOptions.retries(stopped, failure -> tellOf(terminal, failure));
    Vertx vertx = Vertx.vertx(CommandLoop.options());
    try (Store store = archive.store(terminal, location)) {
      // Without its parent, the disk may not be mounted. The store then refuses the directory.
      if (ArchiveOptions.isDirectory(location) && Files.isDirectory(terminal.resolve(location + "/.."))) {
        PrivateFiles.directory(terminal.resolve(location), "LOCATION");
      }
      ArchiveWriter writer = retries.forMinutes(() -> new ArchiveWriter(store, plan, ArchiveOptions.observer(terminal),
          System::currentTimeMillis, ArchiveOptions::steadyMs));
      ArchiveRetries.Attempt<?> round = () -> round(terminal, vertx, writer);
      return Future.succeededFuture(once ? once(terminal, retries, round) : repeat(terminal, retries, round, everyMs));
    } catch (IOException e) {
      throw new UsageException(ArchiveOptions.reason(e));
    } finally {
      disconnect();
      HostFiles.await(vertx.close().otherwiseEmpty());
    }
  }

  private static int once(Terminal terminal, ArchiveRetries retries, ArchiveRetries.Attempt<?> round)
      throws BadArchive {
    try {
      retries.forMinutes(round);
      return ExitCode.OK;
    } catch (BadArchive e) {
      throw e;
    } catch (IOException e) {
      terminal.say("the backup has failed: " + ArchiveOptions.reason(e));
      return ExitCode.FAILED;
    }
  }

  private int repeat(Terminal terminal, ArchiveRetries retries, ArchiveRetries.Attempt<?> round, long everyMs)
      throws IOException {
    terminal.signals().onStop(stopped::countDown);
    try {
      while (true) {
        long beganMs = retries.run(() -> {
          long nowMs = ArchiveOptions.steadyMs();
          round.make();
          return nowMs;
        }, everyMs, e -> e instanceof IOException && !(e instanceof BadArchive) || e instanceof HoldfastException
            || e instanceof NoConnection);
        retries.pause(beganMs + everyMs - ArchiveOptions.steadyMs());
      }
    } catch (InterruptedIOException stop) {
      return ExitCode.OK;
    }
  }

  private void tellOf(Terminal terminal, Exception failure) {
    hasFailed = true;
    terminal.say(Terminal.oneLine(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " a backup to " + location
        + " has failed, and will be tried again: "
        + (failure instanceof IOException io ? Archive.reason(io) : failure.getMessage())));
    if (!(failure instanceof IOException)) {
      disconnect();
    }
  }

  private Optional<Archive.Summary> round(Terminal terminal, Vertx vertx, ArchiveWriter writer) throws IOException {
    if (objects == null) {
      objects = HostFiles.await(client.connect(terminal, vertx, connections++));
    }
    try {
      Optional<Archive.Summary> made = writer.round(objects.host(), interim -> print(terminal, interim));
      made.ifPresent(backup -> print(terminal, backup));
      if (made.isEmpty() && (once || hasFailed)) {
        terminal.say(once ? "nothing has changed since the latest backup"
            : "backups work again; nothing has changed since the latest one");
      }
      hasFailed = false;
      return made;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void print(Terminal terminal, Archive.Summary backup) {
    String remarks = BackupCommand.remarks(backup);
    terminal.out().println(client.json() ? ValueJson.toText(JavaValues.toValue(backup))
        : backup.time() + "  backup " + backup.number() + " added " + BackupCommand.size(backup.bytes())
            + (remarks.isEmpty() ? "" : ": " + remarks));
  }

  private void disconnect() {
    if (objects != null) {
      HostFiles.await(objects.close().timeout(1, TimeUnit.SECONDS).otherwiseEmpty()); // its host may hang
      objects = null;
    }
  }
}
