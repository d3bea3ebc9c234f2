package io.holdfast.cli.archive;

import io.holdfast.cli.archive.Round.Kept;
import io.holdfast.cli.archive.Store.Item;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which backups an archive keeps, and deletes the other files. The decision is in a manifest before anything
 * is deleted, so a backup is unlisted before it loses a file. Only files with our kind of name are ever deleted.
 */
final class ArchiveExpiry {
  /** The writer before may have ended before it had tidied up. What it has left of earlier rounds expires with them. */
  private static final int TIDIED_AT_START = 8;
  private static final long DEFAULT_KEEP_MS = 7 * 24 * 60 * 60 * 1000L;

  private final Store store;
  private final Archive archive;
  private final long keepMs;
  private long deletedBelow; // the number of a round
  private long tidyFrom; // likewise; 0 before the first sweep

  /** @param keepMs 0 for the time that the archive has */
  ArchiveExpiry(Store store, Archive archive, long keepMs) {
    this.store = store;
    this.archive = archive;
    this.keepMs = keepMs > 0 ? keepMs : archive.latest().map(round -> round.kept().forMs()).orElse(DEFAULT_KEEP_MS);
  }

  /** What the archive keeps so far, before the round with this number. */
  Kept keptBefore(long number) {
    return archive.latest().map(Round::kept).orElse(new Kept(number, number, keepMs));
  }

  /** Whether the round with this number is older than the time to keep. */
  boolean isOld(long round, long nowMs) {
    RoundName name = archive.rounds().get(round);
    return name != null && name.timeMs() <= nowMs - keepMs;
  }

  /**
   * What to keep: all that is needed to restore any moment of the time to keep.
   *
   * @param needs the earliest round with a file of the backup that is being made
   * @throws DamagedFile if the backups that would be left share a damaged file
   */
  Kept kept(Kept before, long needs, long nowMs) throws IOException {
    Optional<RoundName> name = archive.backupAt(nowMs - keepMs).filter(one -> one.number() > before.oldest());
    Round oldest = name.isEmpty() ? null : archive.intact(name.get()).orElse(null);
    if (oldest == null) {
      return new Kept(before.oldest(), before.needs(), keepMs);
    } else if (oldest.needs() > before.needs() && oldest.number() >= needs) { // one bad file could spoil them all
      archive.verify(archive.filesOf(oldest), read -> { });
    }
    return new Kept(oldest.number(), oldest.needs(), keepMs);
  }

  /** Deletes the files that no backup needs after this round. */
  void sweep(Round round) throws IOException {
    long below = round.kept().needs();
    if (below > deletedBelow) {
      delete(archive.listed(0).stream().filter(name -> name.number() < below).map(RoundName::file));
      delete(blobs(Blob.FOLDER).filter(name -> name.compareTo(Blob.prefix(below)) < 0));
      deletedBelow = below;
    }
    tidyFrom = Math.max(tidyFrom == 0 ? round.number() - TIDIED_AT_START : tidyFrom, below);
    for (; tidyFrom < round.number(); tidyFrom++) {
      deleteOtherAttempts(archive.rounds().get(tidyFrom));
    }
  }

  /**
   * Only when a later round names this one is it certain which attempt counts.
   *
   * @param name null if it is missing
   */
  private void deleteOtherAttempts(RoundName name) throws IOException {
    Round round = name == null ? null : archive.intact(name).orElse(null);
    if (round != null) {
      delete(archive.listed(name.number()).stream()
          .filter(other -> other.number() == name.number() && !other.equals(name)).map(RoundName::file));
      Set<String> needed = round.blobs().map(Blob::name).collect(Collectors.toSet());
      delete(blobs(Blob.prefix(name.number())).filter(file -> !needed.contains(file)));
    }
  }

  private Stream<String> blobs(String prefix) throws IOException {
    return store.list(prefix, "").stream().map(Item::name).filter(Blob::isOne);
  }

  private void delete(Stream<String> files) throws IOException {
    List<String> names = files.toList();
    try (ParallelRequests<String, Void> deletions = new ParallelRequests<>(names, ParallelRequests.SMALL, name -> {
      store.delete(name);
      return null;
    })) {
      while (deletions.hasNext()) {
        deletions.next();
      }
    }
  }
}
