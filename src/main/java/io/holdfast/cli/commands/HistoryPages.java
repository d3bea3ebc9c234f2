package io.holdfast.cli.commands;

import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.archive.Archive;
import io.holdfast.archive.ClusterClock;
import io.holdfast.archive.DamagedFile;
import io.holdfast.archive.RoundName;
import io.holdfast.cli.terminal.TextTable;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.overview.ActorChange;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.OwnThreads;
import io.holdfast.undo.TurnText;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** What {@code history} and {@code revert} share: their names, times and archives, and the lines of changes. */
final class HistoryPages {
  private static final long CLOCKS_DIFFER_MS = 300_000;

  private HistoryPages() {
  }

  static Archive open(Terminal terminal, ArchiveOptions options, String location) throws IOException {
    Archive archive = options.open(terminal, location);
    archive.unreadableEnd().ifPresent(name -> terminal.say("warning: the backup of " + name.time() + " is damaged, so "
        + "the latest changes are missing below; run 'holdfast backup check'"));
    return archive;
  }

  static UsageException unreadable(MalformedRecord why) {
    return unreadable(new IOException(why.getMessage() + "; run 'holdfast backup check'"));
  }

  static UsageException unreadable(IOException why) {
    return new UsageException("--archive: " + (why instanceof DamagedFile ? why.getMessage() + ". The history after a "
        + "later backup may be intact: 'holdfast backup check' names one, and you can give its time"
        : ArchiveOptions.reason(why)));
  }

  /** Runs blocking work of a command on a thread of its own. */
  static Future<Integer> blocking(Callable<Integer> work) {
    return Future.future(done -> OwnThreads.HOST.executor().execute(() -> {
      try {
        done.complete(work.call());
      } catch (Exception | Error e) {
        done.fail(e);
      }
    }));
  }

  /** Returns the patterns of the names that a user has typed. */
  static List<String> patterns(List<String> actors) {
    if (actors.size() > HistoryQuery.MOST_PATTERNS) {
      throw new UsageException("ACTOR: give at most " + HistoryQuery.MOST_PATTERNS + " names at a time");
    }
    try {
      return actors.stream().map(HistoryQuery::pattern).distinct().toList();
    } catch (BadArguments malformed) {
      throw new UsageException("ACTOR: " + Terminal.oneLine(malformed.getMessage()));
    }
  }

  /** Refuses a text that is no time, before anything is opened. */
  static void requireTime(String option, String time) {
    if (time != null) {
      TimeText.time(option, time, 0, ZoneId.systemDefault());
    }
  }

  /** Returns the cluster's clock, which has dated the changes. */
  static LongSupplier clockOf(HostOperations host) {
    try {
      long beganMs = ClusterClock.read(host).timeMs();
      long beganNanos = System.nanoTime();
      return () -> beganMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
    } catch (Unavailable noLeader) { // other partitions may still have theirs
      return System::currentTimeMillis;
    }
  }

  static long parse(String option, String time, LongSupplier clock) {
    return parse(option, time, clock.getAsLong(), System.currentTimeMillis());
  }

  /** An archive does not know the present time, but none of its own times is in the future. */
  static long parse(String option, String time, Archive archive) {
    return parse(option, time, System.currentTimeMillis(),
        archive.backups().stream().mapToLong(RoundName::timeMs).max().orElse(0));
  }

  private static long parse(String option, String time, long nowMs, long otherClockMs) {
    long timeMs = TimeText.time(option, time, nowMs, ZoneId.systemDefault());
    if (timeMs > Math.max(nowMs, otherClockMs) + CLOCKS_DIFFER_MS) {
      throw UsageException.of(option, time, "that is in the future, for it is " + TurnText.time(nowMs) + " now; check "
          + "the date and the time zone");
    }
    return Math.max(0, timeMs);
  }

  /** One line for each change, in columns. */
  static List<String> lines(List<ActorChange> changes, boolean withActors) {
    List<List<String>> rows = changes.stream().filter(change -> !change.continued()).map(change -> Stream.of(
        TurnText.time(change.timeMs()), withActors ? change.actor() : null, change.operation(),
        "by " + change.by().text(),
        change.difference().isEmpty() ? "no difference" : String.join("; ", change.difference()))
        .filter(Objects::nonNull).map(Terminal::oneLine).toList()).toList();
    return TextTable.aligned(rows);
  }
}
