package io.holdfast.cli.archive;

import io.holdfast.cli.archive.Round.Kept;
import io.holdfast.cli.archive.Round.Log;
import io.holdfast.cli.archive.Store.Item;
import io.holdfast.cli.terminal.ReadingProgress;
import io.holdfast.host.HostOperations;
import io.holdfast.overview.Ages;
import io.holdfast.server.settings.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Adds backups to an archive, one in each round. It replays nothing, and holds one file at a time in the heap.
 *
 * <p>No file is ever replaced, so two writers need no lock. Each manifest names the one before it. A writer that finds
 * the manifest of another, before or after it has written its own, takes its own back and gives up.
 */
@ApiStatus.Internal
public final class ArchiveWriter {
  /** A restore reads a file of each round since the latest snapshot, and none of those can expire. */
  static final int MOST_ROUNDS_AFTER_SNAPSHOT = 1_000;
  /** Listing those files may take a dozen requests, so short intervals do not do it each time. */
  private static final long LIST_EVERY_MS = 10_000;

  /**
   * @param everyMs the time between two rounds, from which the host tells when a backup is late; 0 if there is none
   * @param keepMs for how long backups are kept; 0 for as long as before, or for seven days in a new archive
   * @param full whether the first round copies everything again
   * @param continueWith the id of a cluster that may follow another one in this archive; null for none
   */
  public record Plan(long everyMs, long keepMs, boolean full, String continueWith) {
  }

  private final Store store;
  private final Plan plan;
  private final Terminal terminal;
  private final LongSupplier wallMs;
  private final Map<Integer, LogCopy.Bookmark> bookmarks = new HashMap<>();
  private final Set<RoundName> unconfirmed = new HashSet<>(); // own manifests whose writes failed, and may yet arrive
  private Archive archive;
  private ArchiveExpiry expiry;
  private RestorePoint files; // of the latest backup
  private boolean full;
  private long goodAtMs = -1; // when the archive was last known to have everything
  private long listedAtMs; // when the files of the latest backup were last found
  private boolean hasReported;

  /** Reads how the archive ends. */
  public ArchiveWriter(Store store, Plan plan, Terminal terminal, LongSupplier wallMs) throws IOException {
    this.store = store;
    this.plan = plan;
    this.terminal = terminal;
    this.wallMs = wallMs;
    full = plan.full;
    load();
  }

  private void load() throws IOException {
    Archive listed = Archive.in(store);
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
    expiry = new ArchiveExpiry(store, archive, plan.keepMs);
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
    listedAtMs = wallMs.getAsLong();
  }

  private void copyAllAgain(DamagedFile why) {
    terminal.say("warning: " + why.getMessage() + ", so the next backup copies everything again. 'holdfast backup "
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
    try {
      requireOwnEnd();
      Optional<Archive.Summary> made = copy(host);
      if (made.isPresent()) {
        sweep(made.get());
      }
      report(host, snapshotsToRenew(), "");
      return made;
    } catch (IOException | RuntimeException e) {
      if (hasReported && !(e instanceof BadArchive)) {
        try {
          report(host, List.of(), String.valueOf(e.getMessage()));
        } catch (RuntimeException hostIsAway) {
          e.addSuppressed(hostIsAway);
        }
      }
      throw e;
    }
  }

  private void sweep(Archive.Summary made) throws IOException {
    try {
      expiry.sweep(archive.latest().orElseThrow());
    } catch (IOException e) {
      throw new IOException("the backup of " + made.time() + " is complete, but old files were not deleted: "
          + e.getMessage(), e);
    }
  }

  private long next() {
    return archive.rounds().isEmpty() ? 1 : archive.rounds().lastKey() + 1;
  }

  private void requireOwnEnd() throws IOException {
    List<RoundName> listed = archive.listed(next() - 1);
    List<RoundName> later = listed.stream().filter(name -> name.number() >= next()).toList();
    if (!unconfirmed.containsAll(later)) {
      throw otherWriter();
    } else if (!later.isEmpty()) {
      load();
    } else if (!archive.rounds().isEmpty() && !listed.contains(archive.rounds().lastEntry().getValue())) {
      terminal.say("warning: the latest backup has disappeared from " + store.location() + ", so the next one copies "
          + "everything again");
      full = true;
      load();
    } else if (!full && archive.latest().isPresent() && wallMs.getAsLong() - listedAtMs >= LIST_EVERY_MS) {
      try {
        requireStored(archive, archive.latest().get(), files);
      } catch (DamagedFile e) {
        copyAllAgain(e);
      }
    }
  }

  private BadArchive otherWriter() {
    return new BadArchive("another process writes backups to " + store.location() + ", so this one stops; run one "
        + "'holdfast backup run' for each location");
  }

  private Optional<Archive.Summary> copy(HostOperations host) throws IOException {
    String cluster;
    List<Log> logs;
    long timeMs;
    RestorePoint before = files;
    try (HostFiles source = new HostFiles(host)) {
      timeMs = wallMs.getAsLong(); // the files have no change from after this time
      cluster = source.cluster();
      try {
        if (archive.latest().filter(latest -> !latest.cluster().equals(cluster)).isPresent()) {
          throw new LogCopy.OtherLog();
        }
        logs = copyLogs(host, source, before);
      } catch (LogCopy.OtherLog other) {
        requireConsent(cluster);
        before = RestorePoint.NONE;
        logs = copyLogs(host, source, before);
      }
    }
    Optional<Archive.Summary> made = commit(cluster, before, logs, timeMs);
    goodAtMs = timeMs;
    return made;
  }

  private void requireConsent(String cluster) throws BadArchive {
    String former = archive.latest().orElseThrow().cluster();
    if (!cluster.equals(plan.continueWith)) {
      throw new BadArchive(store.location() + " has the backups of " + (former.equals(cluster)
          ? "another history of this cluster: its log has been replaced or cut since" : "another cluster, " + former)
          + ". Nothing was added. Give another location. If this host replaces that one, as after a restore, add "
          + "--continue-with " + Terminal.oneLine(cluster));
    }
  }

  private List<Log> copyLogs(HostOperations host, HostFiles source, RestorePoint before) throws IOException {
    List<HostFiles.Partition> partitions = source.partitions();
    if (partitions.size() < before.logs().size()) {
      throw new LogCopy.OtherLog();
    } else if (!hasReported) {
      report(host, List.of(), ""); // the host keeps its log from now on, however long this round takes
    }
    List<LogCopy> copies = IntStream.range(0, partitions.size()).mapToObj(each -> new LogCopy(source,
        partitions.get(each), each < before.logs().size() ? before.logs().get(each) : null, full,
        bookmarks.get(each))).toList();
    long number = next();
    Set<Item> stored = new HashSet<>(full ? List.of() : store.list(Blob.prefix(number), "")); // of earlier attempts
    List<Log> logs = new ArrayList<>();
    try (ReadingProgress progress = new ReadingProgress(terminal, "copied",
        copies.stream().mapToLong(LogCopy::bytes).sum())) {
      for (LogCopy copy : copies) {
        logs.add(copy.run(bytes -> {
          Blob blob = Blob.of(number, bytes);
          if (stored.add(new Item(blob.name(), blob.bytes()))) {
            store.put(blob.name(), bytes);
          }
          return blob;
        }, progress));
        bookmarks.put(logs.size() - 1, copy.bookmark());
      }
    }
    return logs;
  }

  private Optional<Archive.Summary> commit(String cluster, RestorePoint before, List<Log> logs, long nowMs)
      throws IOException {
    long number = next();
    RestorePoint after = before.after(logs);
    long needs = after.logs().stream().mapToLong(RestorePoint::needs).min().orElseThrow();
    Kept former = expiry.keptBefore(number);
    Kept kept = former;
    boolean isDamaged = false;
    try {
      kept = expiry.kept(former, needs, nowMs);
    } catch (DamagedFile e) {
      copyAllAgain(e);
      isDamaged = true;
    }
    if (logs.stream().allMatch(log -> log.blobs().findAny().isEmpty()) && kept.needs() == former.needs()
        && kept.forMs() == former.forMs()) {
      return Optional.empty();
    }
    RoundName parent = archive.rounds().get(number - 1);
    Round round = new Round(Round.FORMAT, number, parent == null ? nowMs : Math.max(nowMs, parent.timeMs() + 1),
        parent == null ? null : parent.file(), cluster,
        before == RestorePoint.NONE ? number : archive.latest().orElseThrow().history(), needs, kept, logs);
    RoundName name = write(round);
    full = isDamaged;
    tellOfExpiry(former, kept);
    archive.add(name, round);
    files = after;
    return Optional.of(Archive.Summary.of(name, round));
  }

  private void tellOfExpiry(Kept former, Kept kept) {
    if (kept.forMs() != former.forMs()) {
      terminal.say("the archive now keeps its backups for " + Ages.text(kept.forMs()) + ", and no longer for "
          + Ages.text(former.forMs()));
    }
    if (kept.needs() > former.needs()) {
      terminal.say("deleting the backups before " + archive.rounds().get(kept.oldest()).time() + ", which are older "
          + "than " + Ages.text(kept.forMs()));
    }
  }

  private RoundName write(Round round) throws IOException {
    byte[] json = round.toJson();
    RoundName name = new RoundName(round.number(), round.timeMs(), Digests.inName(json));
    requireNoOther(round, null);
    unconfirmed.add(name);
    store.put(name.file(), json);
    requireNoOther(round, name);
    unconfirmed.removeIf(earlier -> earlier.number() <= round.number());
    return name;
  }

  /** @param own the manifest that was just written; null before that */
  private void requireNoOther(Round round, RoundName own) throws IOException {
    List<RoundName> listed = archive.listed(round.number() - 1);
    List<RoundName> others = listed.stream().filter(name -> name.number() >= round.number() && !name.equals(own))
        .toList();
    boolean hasParent = round.parent() == null || listed.stream().map(RoundName::file).anyMatch(round.parent()::equals);
    if (others.isEmpty() && hasParent) {
      return;
    } else if (own != null && !isBuiltOn(own, others)) {
      store.delete(own.file());
    }
    throw !unconfirmed.containsAll(others) ? otherWriter() : new IOException(store.location() + " has changed during "
        + "the backup, perhaps by a write that came late; the next attempt goes on from there");
  }

  /** A writer that has started since may have continued from this manifest. */
  private boolean isBuiltOn(RoundName own, List<RoundName> others) throws IOException {
    for (RoundName other : others) {
      if (other.number() == own.number() + 1 && archive.intact(other).filter(round -> own.file().equals(round.parent()))
          .isPresent()) {
        return true;
      }
    }
    return false;
  }

  // ---------------------------------------------------------------- the host

  /** A quiet host would write no snapshot for months, and the rounds since its last one could never expire. */
  private List<Integer> snapshotsToRenew() {
    return IntStream.range(0, files.logs().size()).filter(partition -> {
      long needs = RestorePoint.needs(files.logs().get(partition));
      return next() - needs > MOST_ROUNDS_AFTER_SNAPSHOT || expiry.isOld(needs, goodAtMs);
    }).boxed().toList();
  }

  private void report(HostOperations host, List<Integer> snapshots, String problem) {
    HostFiles.await(host.backupReport(store.location(), plan.everyMs,
        goodAtMs < 0 ? Optional.empty() : Optional.of(Math.max(0, wallMs.getAsLong() - goodAtMs)),
        goodAtMs < 0 ? List.of() : files.logs().stream().map(log -> log.end().index()).toList(), snapshots, problem));
    hasReported = true;
  }
}
