package io.holdfast.archive;

import io.holdfast.archive.ArchiveObserver.Progress;
import io.holdfast.archive.Round.Kept;
import io.holdfast.archive.Round.Log;
import io.holdfast.archive.Store.Item;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterTime;
import io.holdfast.overview.Ages;
import io.holdfast.overview.BackupStatus;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Adds backups to an archive, one in each round. It replays nothing, and holds one file at a time in the heap.
 *
 * <p>No file is ever replaced, so two writers need no lock. Each manifest names the one before it. A writer that finds
 * the manifest of another, before or after it has written its own, begins its round again from the archive's new end.
 */
@ApiStatus.Internal
public final class ArchiveWriter {
  /** A restore reads a file of each round since the latest snapshot, and none of those can expire. */
  static final int MOST_ROUNDS_AFTER_SNAPSHOT = 1_000;
  /** Listing those files may take a dozen requests, so short intervals do not do it each time. */
  private static final long LIST_EVERY_MS = 10_000;
  /** Each attempt lists the whole archive, which only grows if the keys may not delete. */
  private static final long SWEEP_AGAIN_MS = 600_000;
  /** Dates stay in order if the clock goes back by less than this, as after a failover. */
  private static final long CLOCKS_DIFFER_MS = 60_000;

  /**
   * @param everyMs the time between two rounds, from which the host tells when a backup is late; 0 if there is none
   * @param keepMs for how long backups are kept; 0 for as long as before, or for seven days in a new archive
   * @param confirmed whether a shorter time to keep takes effect at once
   * @param full whether the first round copies everything again
   * @param continueWith the id of a cluster that may follow another one in this archive; null for none
   */
  public record Plan(long everyMs, long keepMs, boolean confirmed, boolean full, String continueWith) {
  }

  private final Store store;
  private final Plan plan;
  private final ArchiveObserver observer;
  private final LongSupplier wallMs;
  private final LongSupplier steadyMs;
  private final Map<Integer, LogCopy.Bookmark> bookmarks = new HashMap<>();
  private Archive archive;
  private ArchiveExpiry expiry;
  private RestorePoint files; // of the latest backup
  private boolean full;
  private RoundName lost; // its latest manifest that has met a rival
  private boolean isContested; // whether the archive ends with rivals, between which the next manifest decides
  private long lastOld; // the last round that is older than the time to keep
  private Round.Shorter announced;
  private String undeleted = ""; // why the latest sweep has failed
  private boolean hasReported;
  // by the steady clock:
  private Optional<Long> goodAtMs = Optional.empty(); // when the archive was last known to have everything
  private long listedAtMs; // when the files of the latest backup were last found
  private long latestAtMs; // the latest backup is not younger than this
  private long sweptAtMs;
  private long interimAtMs; // when a backup is due, if snapshots are still being uploaded

  /**
   * Reads how the archive ends.
   *
   * @param wallMs this machine's clock, which dates a backup only if the cluster does not tell its time
   * @param steadyMs a clock that never jumps
   */
  public ArchiveWriter(Store store, Plan plan, ArchiveObserver observer, LongSupplier wallMs, LongSupplier steadyMs)
      throws IOException {
    this.store = store;
    this.plan = plan;
    this.observer = observer;
    this.wallMs = wallMs;
    this.steadyMs = steadyMs;
    full = plan.full;
    load();
  }

  private void load() throws IOException {
    Archive listed = Archive.ofWriter(store, lost);
    RestorePoint found = RestorePoint.NONE;
    try {
      if (!listed.rounds().isEmpty()) {
        Round latest = listed.read(listed.rounds().lastKey());
        found = listed.filesOf(latest);
        requireStored(listed, latest, found);
      }
    } catch (DamagedFile e) {
      copyAllAgain(e);
    }
    archive = listed;
    files = found;
    expiry = new ArchiveExpiry(store, archive, plan);
    latestAtMs = steadyMs.getAsLong();
  }

  /** Each new backup would need these files, too. Only a check reads them. */
  private void requireStored(Archive listed, Round latest, RestorePoint backup) throws IOException {
    Set<Item> stored = new HashSet<>(store.list(Blob.FOLDER, Blob.prefix(latest.needs())));
    for (Blob blob : backup.blobs().toList()) {
      if (!stored.contains(new Item(blob.name(), blob.bytes()))) {
        throw new DamagedFile(blob.name(), "is missing, or has another size");
      }
    }
    Set<RoundName> manifests = new HashSet<>(listed.listed(latest.needs()));
    for (RoundName name : listed.rounds().tailMap(latest.needs()).values()) {
      if (!manifests.contains(name)) {
        throw new DamagedFile(name.file(), "is missing");
      }
    }
    listedAtMs = steadyMs.getAsLong();
  }

  private void copyAllAgain(DamagedFile why) {
    observer.say("warning: " + why.getMessage() + ", so the next backup copies everything again. 'holdfast backup "
        + "check' says which backups are lost");
    full = true;
  }

  /**
   * Makes one backup, and tells the host how it went.
   *
   * @return empty if nothing has changed since the latest one
   * @throws BadArchive if this writer must stop
   */
  public Optional<Archive.Summary> round(HostOperations host) throws IOException {
    return round(host, interim -> { });
  }

  /** The same. If new snapshots take longer than the interval, {@code interim} gets the backups made meanwhile. */
  public Optional<Archive.Summary> round(HostOperations host, Consumer<Archive.Summary> interim) throws IOException {
    try {
      findEnd();
      Copy copy = copyWithSnapshots(host, interim);
      Optional<Archive.Summary> made = commit(copy);
      goodAtMs = Optional.of(copy.atMs);
      String problem = (announce(copy.age) + sweep()).strip();
      report(host, snapshotsToRenew(), problem.isEmpty() ? "" : BackupStatus.OF_EXPIRY + problem);
      return made;
    } catch (IOException | RuntimeException e) {
      if (hasReported && !(e instanceof BadArchive)) {
        try {
          report(host, List.of(),
              e instanceof FileSystemException onlyPath ? Archive.reason(onlyPath) : String.valueOf(e.getMessage()));
        } catch (RuntimeException hostIsAway) {
          e.addSuppressed(hostIsAway);
        }
      }
      throw e;
    }
  }

  /** Returns what a shorter time to keep will do, if one waits. */
  private String announce(Round.Age now) throws IOException {
    Kept kept = archive.latest().orElseThrow().kept();
    String text = kept.shorter() == null ? "" : expiry.announcement(kept, now) + ". ";
    if (kept.shorter() != null && !kept.shorter().equals(announced)) {
      observer.say("warning: " + text.strip());
    }
    announced = kept.shorter();
    return text;
  }

  /** Returns why old files stay; empty if none do. The backup is good in either case. */
  private String sweep() {
    if (undeleted.isEmpty() || steadyMs.getAsLong() - sweptAtMs >= SWEEP_AGAIN_MS) {
      sweptAtMs = steadyMs.getAsLong();
      try {
        expiry.sweep(archive.latest().orElseThrow());
        undeleted = "";
      } catch (IOException e) {
        undeleted = "backups go on, but the old files of " + store.location() + " were not deleted: "
            + Archive.reason(e);
        observer.say("warning: " + undeleted);
      }
    }
    return undeleted;
  }

  private long next() {
    return archive.rounds().isEmpty() ? 1 : archive.rounds().lastKey() + 1;
  }

  /** Takes note of what other writers have added, and of what has gone. */
  private void findEnd() throws IOException {
    List<RoundName> listed = archive.listed(next() - 1);
    List<RoundName> later = listed.stream().filter(name -> name.number() >= next()).toList();
    if (!later.isEmpty()) {
      follow(later);
    } else if (!archive.rounds().isEmpty() && !listed.contains(archive.rounds().lastEntry().getValue())) {
      observer.say("warning: the latest backup has disappeared from " + store.location() + ", so the next one copies "
          + "everything again");
      full = true;
      load();
    }
    isContested = !listed.stream().filter(name -> name.number() >= next() - 1).toList()
        .equals(List.copyOf(archive.rounds().tailMap(next() - 1).values()));
    if (!full && archive.latest().isPresent() && steadyMs.getAsLong() - listedAtMs >= LIST_EVERY_MS) {
      try {
        requireStored(archive, archive.latest().get(), files);
      } catch (DamagedFile e) {
        copyAllAgain(e);
      }
    }
  }

  /** Loading a large archive takes so long that the other writer would always be ahead again. */
  private void follow(List<RoundName> later) throws IOException {
    boolean hasRivals = later.stream().map(RoundName::number).distinct().count() < later.size();
    for (RoundName name : later) {
      Round round = hasRivals || files == RestorePoint.NONE ? null : archive.intact(name).orElse(null);
      if (round == null || !archive.rounds().lastEntry().getValue().file().equals(round.parent())) {
        load();
        return;
      }
      archive.add(name, round);
      files = files.after(round.logs());
      latestAtMs = steadyMs.getAsLong();
    }
  }

  /**
   * The files of a round that has no manifest yet.
   *
   * @param before the backup that the logs continue
   * @param timeMs the files have no change from after this time
   * @param atMs that moment by the steady clock
   */
  private record Copy(String cluster, RestorePoint before, List<LogCopy> sources, List<Log> logs, long timeMs,
      long atMs, Round.Age age) {
    Copy with(SnapshotUploads uploads) {
      return new Copy(cluster, before, sources, uploads.addTo(logs, before), timeMs, atMs, age);
    }
  }

  private Copy copyWithSnapshots(HostOperations host, Consumer<Archive.Summary> interim) throws IOException {
    SnapshotUploads uploads = new SnapshotUploads();
    Optional<Long> history = archive.latest().map(Round::history);
    long firstInterimAtMs = steadyMs.getAsLong() + plan.everyMs;
    interimAtMs = firstInterimAtMs;
    try (HostFiles source = new HostFiles(host)) {
      Copy copy = copy(host, source);
      uploads.run(copy.sources, next(), round -> {
        LogCopy.Sink sink = sink(round);
        return part -> {
          backUpIfDue(host, interim);
          return sink.put(part);
        };
      }, observer);
      if (interimAtMs == firstInterimAtMs) { // else a backup has overtaken this copy
        return copy.with(uploads);
      }
    }
    Copy later = copyAgain(host);
    return archive.latest().map(Round::history).equals(history) ? later.with(uploads) : later;
  }

  /** The next interval begins after this backup, so that the upload advances even if backups are slow. */
  private void backUpIfDue(HostOperations host, Consumer<Archive.Summary> interim) throws IOException {
    if (plan.everyMs > 0 && steadyMs.getAsLong() >= interimAtMs) {
      Copy copy = copyAgain(host);
      commit(copy).ifPresent(interim);
      goodAtMs = Optional.of(copy.atMs);
      report(host, List.of(), "");
      interimAtMs = steadyMs.getAsLong() + plan.everyMs;
    }
  }

  private Copy copyAgain(HostOperations host) throws IOException {
    findEnd();
    try (HostFiles source = new HostFiles(host)) {
      return copy(host, source);
    }
  }

  private Copy copy(HostOperations host, HostFiles source) throws IOException {
    String cluster = source.cluster();
    try {
      if (archive.latest().filter(latest -> !latest.cluster().equals(cluster)).isPresent()) {
        throw new LogCopy.OtherLog();
      }
      return copyLogs(host, source, cluster, files);
    } catch (LogCopy.OtherLog other) {
      requireConsent(cluster);
      return copyLogs(host, source, cluster, RestorePoint.NONE);
    }
  }

  /** Stores files of that round, except for those that an earlier attempt has stored. */
  private LogCopy.Sink sink(long round) throws IOException {
    Set<Item> stored = new HashSet<>(full ? List.of() : store.list(Blob.prefix(round), ""));
    return bytes -> {
      Blob blob = Blob.of(round, bytes);
      if (stored.add(new Item(blob.name(), blob.bytes()))) {
        store.put(blob.name(), bytes);
      }
      return blob;
    };
  }

  /** This process counts the time while the host restarts, and the host counts it while no such process runs. */
  private Round.Age age(HostOperations host) {
    long seenMs = steadyMs.getAsLong() - latestAtMs;
    ClusterTime now = ClusterClock.read(host);
    return archive.latest().map(Round::age).map(before -> new Round.Age(before.since(),
            before.ms() + Math.max(seenMs, ClusterClock.passedMs(before.host(), now)), now))
        .orElse(new Round.Age(next(), 0, now));
  }

  private void requireConsent(String cluster) throws BadArchive {
    String former = archive.latest().orElseThrow().cluster();
    if (!cluster.equals(plan.continueWith)) {
      throw new BadArchive(store.location() + " has the backups of " + (former.equals(cluster)
          ? "another history of this cluster: its log has been replaced or cut since" : "another cluster, " + former)
          + ". Nothing was added. Give another location. If this host replaces that one, as after a restore, add "
          + "--continue-with " + cluster);
    }
  }

  private Copy copyLogs(HostOperations host, HostFiles source, String cluster, RestorePoint before) throws IOException {
    Round.Age age = age(host);
    long atMs = steadyMs.getAsLong();
    long timeMs = age.host() == null ? wallMs.getAsLong() : age.host().timeMs();
    List<HostFiles.Partition> partitions = source.partitions();
    if (partitions.size() < before.logs().size()) {
      throw new LogCopy.OtherLog();
    } else if (!hasReported) {
      report(host, List.of(), ""); // the host keeps its log from now on, however long this round takes
    }
    List<LogCopy> copies = IntStream.range(0, partitions.size()).mapToObj(each -> new LogCopy(source,
        partitions.get(each), each < before.logs().size() ? before.logs().get(each) : null, full,
        bookmarks.get(each))).toList();
    LogCopy.Sink sink = sink(next());
    List<Log> logs = new ArrayList<>();
    try (Progress progress = observer.progress("copied", copies.stream().mapToLong(LogCopy::bytes).sum())) {
      for (LogCopy copy : copies) {
        logs.add(copy.run(sink, progress));
        bookmarks.put(logs.size() - 1, copy.bookmark());
        timeMs = Math.max(timeMs, copy.latestChangeMs()); // the leader of each partition has its own clock
      }
    }
    return new Copy(cluster, before, copies, logs, timeMs, atMs, age);
  }

  private Optional<Archive.Summary> commit(Copy copy) throws IOException {
    long number = next();
    RestorePoint after = copy.before.after(copy.logs);
    long needs = after.logs().stream().mapToLong(RestorePoint::needs).min().orElseThrow();
    Kept former = expiry.keptBefore(number);
    Kept kept = expiry.withTimeToKeep(former, copy.age);
    lastOld = expiry.lastAtAge(copy.age.ms() - kept.forMs(), copy.age);
    boolean isDamaged = false;
    try {
      kept = expiry.kept(kept, lastOld, needs);
    } catch (DamagedFile e) {
      copyAllAgain(e);
      isDamaged = true;
    }
    RoundName parent = archive.rounds().get(number - 1);
    boolean followsDate = parent != null && parent.timeMs() - copy.timeMs < CLOCKS_DIFFER_MS;
    if (followsDate && !isContested && addsNothing(copy, former, kept)) {
      return Optional.empty();
    }
    Round round = new Round(Round.FORMAT, number,
        followsDate ? Math.max(copy.timeMs, parent.timeMs() + 1) : copy.timeMs, parent == null ? null : parent.file(),
        copy.cluster, copy.before == RestorePoint.NONE ? number : archive.latest().orElseThrow().history(), needs, kept,
        copy.age, copy.logs);
    RoundName name = write(round);
    full = isDamaged;
    if (parent != null && !followsDate) {
      observer.say("warning: the backup before this one is dated " + parent.time() + ", but it is " + name.time()
          + " now. No backup expires because of that; check the clocks of the hosts");
    }
    tellOfExpiry(former, kept);
    archive.add(name, round);
    files = after;
    latestAtMs = copy.atMs;
    return Optional.of(Archive.Summary.of(name, round));
  }

  /** The clock of a new leader is news, too: without it, the next process could not count the time. */
  private boolean addsNothing(Copy copy, Kept former, Kept kept) {
    return copy.logs.stream().allMatch(log -> log.blobs().findAny().isEmpty()) && kept.needs() == former.needs()
        && kept.forMs() == former.forMs() && Objects.equals(kept.shorter(), former.shorter())
        && archive.latest().map(Round::age)
            .filter(age -> copy.age.host() == null || ClusterClock.isOfOneRun(age.host(), copy.age.host())).isPresent();
  }

  private void tellOfExpiry(Kept former, Kept kept) {
    if (kept.forMs() != former.forMs()) {
      observer.say("the archive now keeps its backups for " + Ages.text(kept.forMs()) + ", and no longer for "
          + Ages.text(former.forMs()));
    } else if (former.shorter() != null && kept.shorter() == null) {
      observer.say("the archive goes on keeping its backups for " + Ages.text(kept.forMs()));
    }
    if (kept.needs() > former.needs()) {
      observer.say("deleting the backups before " + archive.rounds().get(kept.oldest()).time() + ", which are older "
          + "than " + Ages.text(kept.forMs()));
    }
  }

  private RoundName write(Round round) throws IOException {
    byte[] json = round.toJson();
    RoundName name = new RoundName(round.number(), round.timeMs(), Digests.inName(json));
    requireNoOther(round, null);
    store.put(name.file(), json);
    requireNoOther(round, name);
    return name;
  }

  /** @param own the manifest that was just written; null before that */
  private void requireNoOther(Round round, RoundName own) throws IOException {
    List<RoundName> listed = archive.listed(round.number() - 1);
    boolean hasParent = round.parent() == null || listed.stream().map(RoundName::file).anyMatch(round.parent()::equals);
    if (!hasParent || listed.stream().anyMatch(name -> name.number() >= round.number() && !name.equals(own))) {
      lost = own;
      throw new TransientFailure("another backup has reached " + store.location() + " first; if that happens each "
          + "time, stop the other 'holdfast backup run' until this one has succeeded");
    }
  }

  // ---------------------------------------------------------------- the host

  /** A quiet host would write no snapshot for months, and the rounds since its last one could never expire. */
  private List<Integer> snapshotsToRenew() {
    return IntStream.range(0, files.logs().size()).filter(partition -> {
      long needs = RestorePoint.needs(files.logs().get(partition));
      return next() - needs > MOST_ROUNDS_AFTER_SNAPSHOT || needs <= lastOld;
    }).boxed().toList();
  }

  private void report(HostOperations host, List<Integer> snapshots, String problem) {
    HostFiles.await(host.backupReport(store.location(), plan.everyMs, goodAtMs.map(at -> steadyMs.getAsLong() - at),
        goodAtMs.isEmpty() ? List.of() : files.logs().stream().map(log -> log.end().index()).toList(), snapshots,
        problem));
    hasReported = true;
  }
}
