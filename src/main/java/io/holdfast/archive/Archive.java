package io.holdfast.archive;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.holdfast.archive.Round.Log;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/** Reads the backups in a store, as they were listed at one moment. No file is returned without its checksum. */
@ApiStatus.Internal
public final class Archive implements Closeable {
  private final Store store;
  private final ArchiveRetries retries; // null for a writer, which repeats its whole round
  private final NavigableMap<Long, RoundName> rounds = new TreeMap<>();
  private Round latest; // that can be read; null if there is none

  /**
   * What one round has copied.
   *
   * @param bytes how much it has added to the archive
   * @param snapshots how many partitions got a new snapshot
   * @param gap whether log entries are missing before it, which history and revert would need
   * @param begins whether it is the first backup of its cluster
   */
  public record Summary(String time, long number, String cluster, int partitions, long bytes, int snapshots,
      boolean gap, boolean begins) {
    static Summary of(RoundName name, Round round) {
      return new Summary(name.time(), round.number(), round.cluster(), round.logs().size(),
          round.blobs().mapToLong(Blob::bytes).sum(),
          (int) round.logs().stream().filter(log -> log.snapshot() != null).count(),
          round.logs().stream().anyMatch(Log::gap), round.history() == round.number());
    }
  }

  private Archive(Store store, ArchiveRetries retries) {
    this.store = store;
    this.retries = retries;
  }

  /** Lists the store. The archive closes it. */
  public static Archive in(Store store, ArchiveRetries retries) throws IOException {
    return new Archive(store, retries).load(null);
  }

  /** @param lost a manifest of this writer that has met a rival; null if there is none */
  static Archive ofWriter(Store store, RoundName lost) throws IOException {
    return new Archive(store, null).load(lost);
  }

  private Archive load(RoundName lost) throws IOException {
    List<RoundName> all = listed(0);
    for (int i = all.size() - 1; i >= 0; i--) {
      RoundName name = all.get(i);
      RoundName rival = rounds.putIfAbsent(name.number(), name);
      if (rival != null && (name.number() == rounds.lastKey() ? isBetterEnd(name, rival, lost)
          : isParentOfNext(name))) {
        rounds.put(name.number(), name);
      }
    }
    for (RoundName name : rounds.descendingMap().values()) {
      latest = intact(name).orElse(null);
      if (latest != null) {
        break;
      }
    }
    return this;
  }

  private <T> T ask(ArchiveRetries.Attempt<T> request) throws IOException {
    return retries == null ? request.make() : retries.forMinutes(request);
  }

  /** Both are whole backups. But the writer of either may have deleted what its manifest lets expire. */
  private boolean isBetterEnd(RoundName name, RoundName rival, RoundName lost) throws IOException {
    long expiresMore = intact(name).map(round -> round.kept().needs()).orElse(0L)
        - intact(rival).map(round -> round.kept().needs()).orElse(0L);
    return expiresMore > 0 || expiresMore == 0 && rival.equals(lost);
  }

  private boolean isParentOfNext(RoundName name) throws IOException {
    RoundName next = rounds.get(name.number() + 1);
    return next != null && intact(next).filter(round -> name.file().equals(round.parent())).isPresent();
  }

  /** Asks the store for its manifests with this number or a higher one. */
  List<RoundName> listed(long from) throws IOException {
    return ask(() -> store.list(RoundName.FOLDER, from == 0 ? "" : RoundName.prefix(from))).stream()
        .flatMap(item -> RoundName.parse(item.name()).stream()).toList();
  }

  public String location() {
    return store.location();
  }

  /** As {@link Store#warnings}. */
  public List<String> warnings() {
    return store.warnings();
  }

  /** All rounds by their numbers. The earliest may only have files of later backups. */
  NavigableMap<Long, RoundName> rounds() {
    return rounds;
  }

  /** The latest round whose manifest is intact. */
  Optional<Round> latest() {
    return Optional.ofNullable(latest);
  }

  /** The last backup, if its manifest cannot be read. */
  public Optional<RoundName> unreadableEnd() {
    return Optional.ofNullable(rounds.lastEntry()).map(Map.Entry::getValue)
        .filter(name -> latest == null || latest.number() < name.number());
  }

  /** The time from which another cluster has written to the archive, if one has replaced that of this backup. */
  public Optional<String> replacedAt(RoundName backup) throws IOException {
    RoundName first = latest == null ? null : rounds.get(latest.history());
    return first == null || read(backup).cluster().equals(latest.cluster()) ? Optional.empty()
        : Optional.of(first.time());
  }

  /** Notes a round that continues the latest one. */
  void add(RoundName name, Round round) {
    rounds.put(name.number(), name);
    rounds.headMap(round.kept().needs()).clear();
    latest = round;
  }

  /** The backups that have not expired, the oldest first. */
  public List<RoundName> backups() {
    return List.copyOf(rounds.tailMap(latest == null ? 0 : latest.kept().oldest()).values());
  }

  /** @throws BadArchive if there is no backup */
  public List<RoundName> requireBackups() throws BadArchive {
    if (rounds.isEmpty()) {
      throw new BadArchive("there is no backup in " + location() + "; check the location, or make one with 'holdfast "
          + "backup run'");
    }
    return backups();
  }

  /** The latest backup without a change from after this time. {@link Long#MAX_VALUE} stands for the last of all. */
  public Optional<RoundName> backupAt(long timeMs) throws IOException {
    return new BackupChoice(this, timeMs).find();
  }

  /**
   * Reads the manifests of these backups.
   *
   * @param damaged takes those that cannot be read
   */
  public void describe(List<RoundName> backups, Consumer<Summary> each, Consumer<DamagedFile> damaged)
      throws IOException {
    try (ParallelRequests<RoundName, Summary> read = new ParallelRequests<>(backups, ParallelRequests.SMALL,
        name -> Summary.of(name, read(name)))) {
      while (read.hasNext()) {
        try {
          each.accept(read.next());
        } catch (DamagedFile e) {
          damaged.accept(e);
        }
      }
    }
  }

  /** The logs of the cluster that has written last. */
  public ArchivedEntries past() throws IOException {
    requireBackups();
    return new ArchivedEntries(this, latest != null ? latest : read(rounds.lastEntry().getValue()));
  }

  /** The logs as this backup has them. */
  public ArchivedEntries pastUpTo(RoundName backup) throws IOException {
    return new ArchivedEntries(this, read(backup));
  }

  /** The logs of this backup's cluster, up to the last backup before another cluster has taken the archive over. */
  public ArchivedEntries pastOf(RoundName backup) throws IOException {
    Round last = latest != null ? latest : read(backup);
    while (last.history() > backup.number()) {
      last = read(last.history() - 1);
    }
    return new ArchivedEntries(this, last);
  }

  // ---------------------------------------------------------------- files

  Round read(RoundName name) throws IOException {
    byte[] bytes = get(name.file());
    if (!Digests.inName(bytes).equals(name.checksum())) {
      throw damaged(name.file());
    }
    try {
      return Round.fromJson(bytes);
    } catch (JsonProcessingException e) {
      throw new DamagedFile(name.file(), "is not the manifest of a backup");
    }
  }

  Optional<Round> intact(RoundName name) throws IOException {
    try {
      return Optional.of(read(name));
    } catch (DamagedFile e) {
      return Optional.empty();
    }
  }

  /** @throws DamagedFile if the manifest with this number is missing */
  Round read(long number) throws IOException {
    RoundName name = rounds.get(number);
    if (name != null) {
      return read(name);
    }
    RoundName next = rounds.get(number + 1);
    throw new DamagedFile((next == null ? Optional.<Round>empty() : intact(next)).map(Round::parent)
        .orElse(RoundName.prefix(number) + "*.json"), "is missing");
  }

  /** Reads the manifests with these numbers, both included. */
  ParallelRequests<Long, Round> read(long first, long last) {
    List<Long> numbers = new ArrayList<>();
    for (long number = first; number <= last; number++) {
      numbers.add(number);
    }
    return new ParallelRequests<>(numbers, ParallelRequests.SMALL, this::read);
  }

  byte[] read(Blob blob) throws IOException {
    byte[] bytes = get(blob.name());
    if (!blob.has(bytes)) {
      throw damaged(blob.name());
    }
    return bytes;
  }

  ParallelRequests<Blob, byte[]> read(List<Blob> blobs) {
    return new ParallelRequests<>(blobs, ParallelRequests.LARGE, this::read);
  }

  /** Reads all files of a backup, only to see that they are intact. */
  void verify(RestorePoint backup, LongConsumer read) throws IOException {
    try (ParallelRequests<Blob, byte[]> files = read(backup.blobs().toList())) {
      while (files.hasNext()) {
        read.accept(files.next().length);
      }
    }
  }

  private byte[] get(String file) throws IOException {
    try {
      return ask(() -> store.get(file));
    } catch (NoSuchFileException e) {
      throw new DamagedFile(file, "is missing");
    }
  }

  private static DamagedFile damaged(String file) {
    return new DamagedFile(file, "is damaged: its content does not match the checksum in its name");
  }

  /** Finds the files of the backup that a round has made. */
  RestorePoint filesOf(Round round) throws IOException {
    RestorePoint files = RestorePoint.NONE;
    try (ParallelRequests<Long, Round> earlier = read(round.needs(), round.number() - 1)) {
      while (earlier.hasNext()) {
        files = files.after(earlier.next().logs());
      }
    }
    files = files.after(round.logs());
    if (!files.isComplete()) {
      throw new DamagedFile(RoundName.prefix(round.number()) + "*.json", "does not continue the rounds before it");
    }
    return files;
  }

  /** Why an archive or a local file could not be used, with what to do. */
  public static String reason(IOException e) {
    if (e instanceof AccessDeniedException) {
      return "this user may not use " + e.getMessage() + "; check its owner and its permissions";
    }
    String text = e instanceof FileSystemException || e.getMessage() == null ? e.toString() : e.getMessage();
    return text.contains("; ") || text.contains(". ") ? text : text + "; check the disk, and that it has room";
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
