package io.holdfast.host.backup;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.host.link.Message;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.Partitions;
import io.holdfast.journal.LogRetention;
import io.holdfast.object.Clock;
import io.holdfast.overview.BackupStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the backup processes have said about their archives. Every host hears each report, because any may lead next. It
 * keeps the log that an archive lacks, and shows when a backup is late. Reports are not in the log: there they would
 * be changes that need a backup themselves. Thread-safe.
 */
@ApiStatus.Internal
public final class BackupReports {
  static final int MOST_ARCHIVES = 8;
  private static final int LONGEST_TEXT = 2_000;
  private static final int MOST_PARTITIONS = 10_000;
  private static final long LONGEST_TIME_MS = 100L * 366 * 24 * 60 * 60 * 1000;
  /** A backup is late after two intervals and this time, in which a failover or a restart is over. */
  private static final long GRACE_MS = 60_000;
  /** An erasure does not wait for backups that are rarer than this. */
  private static final long LONGEST_AWAITED_INTERVAL_MS = 300_000;
  private static final long LONGEST_ANSWER_MS = 2_000;
  private static final Logger log = LoggerFactory.getLogger(BackupReports.class);
  private static final ObjectMapper JSON = new ObjectMapper()
      .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /**
   * @param ageMs of the last good backup; negative if the process has made none
   * @param copied the last entry that the archive has of each partition; empty if the process has made no backup
   * @param snapshots the partitions of which the archive needs a new snapshot
   */
  @Message.Topic("backup.report")
  public record Report(String archive, long everyMs, long ageMs, List<Long> copied, List<Integer> snapshots,
      String problem) implements Message<Void> {
  }

  /** Answers whether the host knew the archive. */
  @Message.Topic("backup.forget")
  private record Forget(String archive) implements Message<Boolean> {
  }

  /**
   * An archive. Its times are by the wall clock, so they go on through a restart.
   *
   * @param goodAtMs the time of the last good backup, or else of the first report
   */
  private record Known(String archive, long everyMs, boolean hasBackup, long goodAtMs, long reportedAtMs,
      List<Long> copied, String problem) {
    Known {
      Objects.requireNonNull(archive);
      Objects.requireNonNull(problem);
      copied = List.copyOf(copied);
    }

    /** If the clock has gone back, a backup must not stay young until the clock has caught up. */
    Known notAfter(long nowMs) {
      long backMs = Math.max(0, reportedAtMs - nowMs);
      return new Known(archive, everyMs, hasBackup, goodAtMs - backMs, reportedAtMs - backMs, copied, problem);
    }
  }

  private final Directory directory;
  private final Partitions partitions;
  private final Optional<LogRetention> first; // of partition 0, which has the note
  private final Clock clock;
  private final Map<String, Known> archives = new TreeMap<>(); // guarded by this

  public BackupReports(Directory directory, Partitions partitions, Clock clock) {
    this.directory = directory;
    this.partitions = partitions;
    this.clock = clock;
    first = retentionOf(0);
    try {
      byte[] note = first.map(LogRetention::note).orElse(new byte[0]);
      for (Known known : note.length == 0 ? new Known[0] : JSON.readValue(note, Known[].class)) {
        archives.put(known.archive, known);
      }
    } catch (IOException e) {
      log.warn("journal/backups.json is damaged, so this host does not know the age of the last backup. The next "
          + "backup writes the file again");
    }
    directory.answer(Report.class, Message.notice((from, report) -> take(report)));
    directory.answer(Forget.class, (from, said) -> Future.succeededFuture(drop(said.archive)));
  }

  private Optional<LogRetention> retentionOf(int partition) {
    return Optional.ofNullable(partitions.servicesOf(partition)).flatMap(its -> its.journal().retention());
  }

  /** Tells all hosts. One that is away hears the next report. */
  public Future<Void> report(Report report) {
    if (report.archive.isEmpty() || report.archive.length() > LONGEST_TEXT) {
      throw new BadArguments("'archive' must have 1 to " + LONGEST_TEXT + " characters");
    } else if (report.everyMs < 0 || Math.max(report.everyMs, report.ageMs) > LONGEST_TIME_MS) {
      throw new BadArguments("'every_ms' and 'age_ms' must be 0 to " + LONGEST_TIME_MS);
    } else if (Math.max(report.copied.size(), report.snapshots.size()) > MOST_PARTITIONS) {
      throw new BadArguments("'copied' and 'snapshots' may name " + MOST_PARTITIONS + " partitions at most");
    }
    Report brief = new Report(report.archive, report.everyMs, report.ageMs, report.copied, report.snapshots,
        report.problem.substring(0, Math.min(report.problem.length(), LONGEST_TEXT)));
    take(brief);
    return Future.join(directory.otherHosts().stream().map(node -> ask(node, brief)).toList()).<Void>mapEmpty()
        .otherwiseEmpty();
  }

  /** Has all hosts forget an archive. Returns the ids of those that did not answer. */
  public Future<List<String>> forget(String archive) {
    List<String> known = statuses().stream().map(BackupStatus::archive).toList();
    boolean knew = drop(archive);
    List<String> others = directory.otherHosts();
    List<Future<Boolean>> answers = others.stream().map(node -> ask(node, new Forget(archive))).toList();
    return Future.join(answers).transform(all -> {
      if (!knew && answers.stream().allMatch(answer -> answer.succeeded() && !answer.result())) {
        throw new BadArguments("no host knows the archive '" + HoldfastException.shortened(archive) + "'; "
            + (known.isEmpty() ? "there is nothing to forget" : "give one of: " + String.join(", ", known)));
      }
      return Future.succeededFuture(others.stream().filter(node -> answers.get(others.indexOf(node)).failed())
          .toList());
    });
  }

  private <A> Future<A> ask(String node, Message<A> message) {
    Promise<A> answer = Promise.promise();
    Clock.Timer limit = clock.after(LONGEST_ANSWER_MS, () -> answer.tryFail("no answer"));
    directory.ask(node, message).onComplete(done -> limit.stop()).onComplete(answer::tryComplete, answer::tryFail);
    return answer.future();
  }

  private synchronized void take(Report report) {
    long nowMs = clock.wallMs();
    Known before = archives.computeIfPresent(report.archive, (archive, known) -> known.notAfter(nowMs));
    if (before == null && archives.size() >= MOST_ARCHIVES) {
      throw new Full("the host knows " + MOST_ARCHIVES + " archives already; drop one that is no longer used with "
          + "'holdfast backup forget'. 'holdfast top' lists them");
    }
    boolean isGood = report.ageMs >= 0;
    // a single backup by hand must not switch off the alert for the service beside it
    long everyMs = report.everyMs == 0 && before != null ? before.everyMs : report.everyMs;
    archives.put(report.archive, isGood || before == null
        ? new Known(report.archive, everyMs, isGood, nowMs - Math.max(0, report.ageMs), nowMs, report.copied,
            report.problem)
        : new Known(report.archive, everyMs, before.hasBackup, before.goodAtMs, nowMs, before.copied, report.problem));
    changed(report.snapshots);
  }

  private synchronized boolean drop(String archive) {
    boolean knew = archives.remove(archive) != null;
    if (knew) {
      changed(List.of());
    }
    return knew;
  }

  private void changed(List<Integer> snapshots) {
    for (int each = 0; each < directory.partitions(); each++) {
      int partition = each;
      retentionOf(partition).ifPresent(retention -> {
        retention.keepFrom(archives.values().stream()
            .mapToLong(known -> partition < known.copied.size() ? known.copied.get(partition) : 0).min()
            .orElse(LogRetention.NOTHING));
        retention.expectCopyWithin(archives.values().stream().mapToLong(Known::everyMs)
            .filter(everyMs -> everyMs > 0 && everyMs <= LONGEST_AWAITED_INTERVAL_MS)
            .map(everyMs -> 2 * everyMs + GRACE_MS).max().orElse(0));
        retention.wantSnapshot(snapshots.contains(partition));
      });
    }
    try {
      byte[] note = JSON.writeValueAsBytes(archives.values());
      first.ifPresent(retention -> retention.note(note));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Of each archive, as far as this host has heard. */
  public synchronized List<BackupStatus> statuses() {
    long nowMs = clock.wallMs();
    archives.replaceAll((archive, known) -> known.notAfter(nowMs));
    return archives.values().stream().map(known -> {
      long ageMs = Math.max(0, nowMs - known.goodAtMs);
      return new BackupStatus(known.archive, known.hasBackup ? Optional.of(ageMs) : Optional.empty(), known.everyMs,
          Math.max(0, nowMs - known.reportedAtMs), known.problem,
          known.everyMs == 0 ? 0 : Math.max(0, ageMs - 2 * known.everyMs - GRACE_MS));
    }).toList();
  }
}
