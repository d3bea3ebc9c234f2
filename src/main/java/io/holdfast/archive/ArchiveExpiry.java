package io.holdfast.archive;

import io.holdfast.archive.ArchiveWriter.Plan;
import io.holdfast.archive.Round.Kept;
import io.holdfast.archive.Store.Item;
import io.holdfast.overview.Ages;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which backups an archive keeps, and deletes the other files. The decision is in a manifest before anything
 * is deleted, so a backup is unlisted before it loses a file. Only files with our kind of name are ever deleted.
 *
 * <p>What failed attempts and rival writers have left expires with its round. Until then, a writer may build on it.
 */
final class ArchiveExpiry {
  private static final long DAY_MS = 24 * 60 * 60 * 1000L;
  private static final long DEFAULT_KEEP_MS = 7 * DAY_MS;

  private final Store store;
  private final Archive archive;
  private final Plan plan;
  private final NavigableMap<Long, Long> ages = new TreeMap<>(); // of the archive, at the rounds that were read
  private long deletedBelow; // the number of a round

  ArchiveExpiry(Store store, Archive archive, Plan plan) {
    this.store = store;
    this.archive = archive;
    this.plan = plan;
  }

  /** What the archive keeps so far, before the round with this number. */
  Kept keptBefore(long number) {
    return archive.latest().map(Round::kept)
        .orElse(new Kept(number, number, plan.keepMs() > 0 ? plan.keepMs() : DEFAULT_KEEP_MS, null));
  }

  /** The same backups, with the time to keep that holds from now on. A shorter one may be a slip, so it waits. */
  Kept withTimeToKeep(Kept before, Round.Age now) {
    Round.Shorter shorter = before.shorter();
    long wantedMs = plan.keepMs() > 0 ? plan.keepMs() : shorter != null ? shorter.forMs() : before.forMs();
    if (shorter == null || shorter.forMs() != wantedMs) {
      shorter = new Round.Shorter(wantedMs, now.ms() + DAY_MS);
    }
    return wantedMs >= before.forMs() || plan.confirmed() && plan.keepMs() > 0 || now.ms() >= shorter.atAgeMs()
        ? new Kept(before.oldest(), before.needs(), wantedMs, null)
        : new Kept(before.oldest(), before.needs(), before.forMs(), shorter);
  }

  /** Says what the shorter time that waits will delete. */
  String announcement(Kept kept, Round.Age now) throws IOException {
    Round.Shorter shorter = kept.shorter();
    long oldest = lastAtAge(shorter.atAgeMs() - shorter.forMs(), now);
    List<RoundName> lost = archive.backups().stream().filter(name -> name.number() < oldest).toList();
    return "in " + Ages.text(shorter.atAgeMs() - now.ms()) + ", " + store.location() + " will keep its backups for "
        + Ages.text(shorter.forMs()) + ", and no longer for " + Ages.text(kept.forMs()) + ". That will delete "
        + lost.size() + " of its " + archive.backups().size() + " backups"
        + (lost.isEmpty() ? "" : ", from " + lost.get(0).time() + " to " + lost.get(lost.size() - 1).time())
        + ". To prevent it, give 'holdfast backup run' the former --keep; m means minutes. To do it now, add --yes";
  }

  /** The number of the last round that was made when the archive had at most this age; 0 if there is none. */
  long lastAtAge(long ageMs, Round.Age now) throws IOException {
    long found = 0;
    long from = archive.latest().map(latest -> latest.kept().needs()).orElse(1L);
    ages.headMap(from).clear();
    for (long to = archive.latest().map(Round::number).orElse(0L); ageMs >= 0 && from <= to;) {
      long middle = (from + to) / 2;
      if (ageAt(middle, now) <= ageMs) {
        found = middle;
        from = middle + 1;
      } else {
        to = middle - 1;
      }
    }
    return found;
  }

  /** A round whose age is unknown counts as made together with the next one. */
  private long ageAt(long number, Round.Age now) throws IOException {
    if (number <= now.since()) {
      return 0;
    }
    for (RoundName name : archive.rounds().tailMap(number).values()) {
      if (ages.containsKey(number)) {
        break;
      }
      archive.intact(name).map(Round::age).ifPresent(age -> ages.put(number, age.ms()));
    }
    return ages.getOrDefault(number, now.ms());
  }

  /**
   * What to keep: all that is needed to restore any moment of the time to keep.
   *
   * @param lastOld the last round before that time
   * @param needs the earliest round with a file of the backup that is being made
   * @throws DamagedFile if the backups that would be left share a damaged file
   */
  Kept kept(Kept before, long lastOld, long needs) throws IOException {
    RoundName name = lastOld > before.oldest() ? archive.rounds().get(lastOld) : null;
    Round oldest = name == null ? null : archive.intact(name).orElse(null);
    if (oldest == null) {
      return before;
    } else if (oldest.needs() > before.needs() && oldest.number() >= needs) { // one bad file could spoil them all
      archive.verify(archive.filesOf(oldest), read -> { });
    }
    return new Kept(oldest.number(), oldest.needs(), before.forMs(), before.shorter());
  }

  /** Deletes the files that no backup needs after this round. It must be the first manifest with its number. */
  void sweep(Round round) throws IOException {
    long below = round.kept().needs();
    if (below > deletedBelow) {
      delete(archive.listed(0).stream().filter(name -> name.number() < below).map(RoundName::file));
      delete(store.list(Blob.FOLDER, "").stream().map(Item::name)
          .filter(name -> Blob.isOne(name) && name.compareTo(Blob.prefix(below)) < 0));
      deletedBelow = below;
    }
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
