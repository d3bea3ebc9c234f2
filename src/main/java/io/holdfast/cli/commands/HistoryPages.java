package io.holdfast.cli.commands;

import io.holdfast.actor.history.HistoryLimits;
import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.actor.history.HistoryReader;
import io.holdfast.archive.Archive;
import io.holdfast.archive.ClusterClock;
import io.holdfast.archive.DamagedFile;
import io.holdfast.archive.RoundName;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterTime;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.PastEntries;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.HistoryGap;
import io.holdfast.overview.HistoryPage;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Goes through the pages of a history, which come from a host or from an archive. Blocks. */
final class HistoryPages {
  private static final int PAGE = HistoryQuery.LONGEST_PAGE;
  private static final long CLOCKS_DIFFER_MS = 300_000;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Function<HistoryQuery, Future<HistoryPage>> source;
  private final boolean isArchive;
  private final Set<HistoryGap> gaps = new LinkedHashSet<>();
  private Optional<Long> beginsMs = Optional.of(0L);
  private long latestMs;

  private HistoryPages(Function<HistoryQuery, Future<HistoryPage>> source, boolean isArchive) {
    this.source = source;
    this.isArchive = isArchive;
  }

  static HistoryPages of(HostOperations host) {
    return new HistoryPages(query -> host.actorHistory(query.actors(), query.sinceMs(), query.after(), query.limit(),
        query.reverse(), query.values()), false);
  }

  static HistoryPages of(Terminal terminal, Archive opened) throws IOException {
    PastEntries archive = opened.past();
    opened.unreadableEnd().ifPresent(name -> terminal.say("warning: the backup of " + name.time() + " is damaged, so "
        + "the latest changes are missing below; run 'holdfast backup check'"));
    PartitionLayout layout = HistoryReader.layoutOf(archive);
    HistoryLimits limits = HistoryLimits.ofCommand(Runtime.getRuntime().maxMemory());
    return new HistoryPages(query -> query.page(layout, (partition, own) -> {
      try {
        return Future.succeededFuture(HistoryReader.page(archive, partition, own, Long.MAX_VALUE, limits));
      } catch (IOException e) {
        throw unreadable(e);
      } catch (MalformedRecord e) {
        throw unreadable(new IOException(e.getMessage() + "; run 'holdfast backup check'"));
      }
    }), true);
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

  /** Passes on the changes after that time, page by page. Those of one actor come in their order. */
  void read(List<String> actors, long sinceMs, boolean values, Consumer<List<ActorChange>> taker) {
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      HistoryPage page = page(new HistoryQuery(actors, sinceMs, after.get(), PAGE, false, values));
      taker.accept(page.changes());
      after = page.next();
    }
  }

  /** Returns so many of the latest changes of one actor, the oldest first. */
  List<ActorChange> last(String actor, long sinceMs, int count, boolean values) {
    List<List<ActorChange>> found = new ArrayList<>(); // each change with the parts that continue it
    for (Optional<String> after = Optional.of(""); after.isPresent() && found.size() <= count;) {
      HistoryPage page = page(new HistoryQuery(List.of(actor), sinceMs, after.get(),
          (int) Math.min(PAGE, count + 1L - found.size()), true, values));
      for (ActorChange change : page.changes()) {
        if (!change.continued()) {
          found.add(new ArrayList<>());
        }
        found.get(found.size() - 1).add(change);
      }
      after = page.next();
    }
    List<List<ActorChange>> latest = found.subList(0, Math.min(count, found.size()));
    Collections.reverse(latest);
    return latest.stream().flatMap(List::stream).toList();
  }

  private HistoryPage page(HistoryQuery query) {
    HistoryPage page = source.apply(query).await();
    gaps.addAll(page.gaps());
    beginsMs = beginsMs.flatMap(before -> page.beginsMs().map(now -> Math.max(before, now)));
    latestMs = Math.max(latestMs, page.latestMs());
    return page;
  }

  // ---------------------------------------------------------------- what the pages have said of their source

  /** As {@link HistoryPage#beginsMs}, for all partitions that were read. */
  Optional<Long> beginsMs() {
    return beginsMs;
  }

  List<HistoryGap> gaps() {
    return List.copyOf(gaps);
  }

  long latestMs() {
    return latestMs;
  }

  /** Whether all changes after that time are known. */
  boolean isCompleteAfter(long timeMs) {
    return beginsMs.filter(begins -> begins <= timeMs).isPresent()
        && gaps.stream().noneMatch(gap -> gap.toMs() > timeMs);
  }

  /** Sentences that say where the knowledge begins, and what it lacks after that time. */
  List<String> knowledge(long sinceMs) {
    String source = isArchive ? "The archive" : "The host's log";
    List<String> sentences = new ArrayList<>();
    sentences.add(beginsMs.isEmpty() ? source + " has no change with a time yet, so no history is known."
        : sinceMs > 0 && beginsMs.get() <= sinceMs ? source + " has all changes after " + time(sinceMs) + "."
        : beginsMs.get() == 0 ? source + " has the history from the very beginning."
        : "The history begins at " + time(beginsMs.get()) + "." + (isArchive ? ""
            : " The host's log has nothing earlier, but a backup may: use --archive."));
    gaps.forEach(gap -> sentences.add("There is a gap: changes from " + time(gap.fromMs()) + " to "
        + (gap.toMs() == Long.MAX_VALUE ? "the end" : time(gap.toMs())) + " are not known."));
    if (isArchive && latestMs > 0) {
      sentences.add("The archive ends with a change of " + time(latestMs) + ", perhaps of another actor.");
    }
    return sentences;
  }

  /** Refuses a text that is no time, before anything is opened. */
  static void requireTime(String option, String time) {
    TimeText.time(option, time, 0, ZoneId.systemDefault());
  }

  /** Reads a time by the cluster's clock, which has dated the changes. */
  static long parse(String option, String time, HostOperations host) {
    long ownMs = System.currentTimeMillis();
    try {
      return parse(option, time, ClusterClock.read(host).map(ClusterTime::timeMs).orElse(ownMs), ownMs);
    } catch (Unavailable noLeader) { // other partitions may still have theirs
      return parse(option, time, ownMs, ownMs);
    }
  }

  /** An archive does not know the present time, but none of its own times is in the future. */
  static long parse(String option, String time, Archive archive) {
    return parse(option, time, System.currentTimeMillis(),
        archive.backups().stream().mapToLong(RoundName::timeMs).max().orElse(0));
  }

  private static long parse(String option, String time, long nowMs, long otherClockMs) {
    long timeMs = TimeText.time(option, time, nowMs, ZoneId.systemDefault());
    if (timeMs > Math.max(nowMs, otherClockMs) + CLOCKS_DIFFER_MS) {
      throw UsageException.of(option, time, "that is in the future, for it is " + time(nowMs) + " now; check the date "
          + "and the time zone");
    }
    return Math.max(0, timeMs);
  }

  /** In UTC, and exact enough to be passed to {@code revert}. */
  static String time(long ms) {
    return TIME.format(Instant.ofEpochMilli(ms));
  }

  /** One line for each change, in columns. */
  static List<String> lines(List<ActorChange> changes, boolean withActors) {
    List<List<String>> rows = changes.stream().filter(change -> !change.continued()).map(change -> Stream.of(
        time(change.timeMs()), withActors ? change.actor() : null, change.operation(), "by " + change.by().text(),
        change.difference().isEmpty() ? "no difference" : String.join("; ", change.difference()))
        .filter(Objects::nonNull).map(Terminal::oneLine).toList()).toList();
    int[] widths = new int[rows.isEmpty() ? 0 : rows.get(0).size() - 1];
    rows.forEach(row -> Arrays.setAll(widths, column -> Math.max(widths[column], row.get(column).length())));
    return rows.stream().map(row -> IntStream.range(0, widths.length)
        .mapToObj(column -> row.get(column) + " ".repeat(widths[column] - row.get(column).length() + 2))
        .collect(Collectors.joining()) + row.get(widths.length)).toList();
  }
}
