package io.holdfast.archive;

import io.holdfast.archive.ArchiveObserver.Progress;
import io.holdfast.archive.Round.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/** Reads every file of an archive, and finds out which backups can be restored. It changes nothing. */
@ApiStatus.Internal
public final class ArchiveCheck {
  /**
   * @param problems a sentence for each file that is damaged or missing
   * @param gaps a sentence for each time in which the log was not copied
   * @param good the backups that can be restored, the oldest first
   * @param lost the others
   */
  public record Findings(List<String> problems, List<String> gaps, List<RoundName> good, List<RoundName> lost,
      int files, long bytes) {
  }

  private final Archive archive;
  private final ArchiveObserver observer;
  private final List<Round> rounds = new ArrayList<>(); // whose manifests are intact
  private final NavigableSet<Long> badRounds = new TreeSet<>();
  private final Set<Blob> badBlobs = new HashSet<>();
  private final List<Problem> problems = new ArrayList<>();

  private record Problem(long round, String text) {
  }

  public ArchiveCheck(Archive archive, ArchiveObserver observer) {
    this.archive = archive;
    this.observer = observer;
  }

  public Findings run() throws IOException {
    archive.requireBackups();
    readManifests();
    long needs = archive.latest().map(latest -> latest.kept().needs()).orElse(0L);
    // The parts of a snapshot may expire before the manifest that names them.
    List<Blob> blobs = rounds.stream().flatMap(Round::blobs).filter(blob -> blob.round() >= needs).distinct().toList();
    long bytes = blobs.stream().mapToLong(Blob::bytes).sum();
    readBlobs(blobs, bytes);
    Round.Kept kept = keptNow();
    List<RoundName> good = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    RestorePoint files = RestorePoint.NONE;
    for (Round round : rounds) {
      files = files.after(round.logs());
      RoundName name = archive.rounds().get(round.number());
      if (round.number() < kept.oldest()) {
        continue;
      } else if (round.number() > kept.oldest() && round.logs().stream().anyMatch(Log::gap)) {
        gaps.add("the log has a gap before the backup of " + name.time() + ", because the host has deleted it "
            + "before it was copied, for lack of room or in an erasure. Backups are not affected, but "
            + "history and revert lack those changes");
      }
      if (!badRounds.subSet(round.needs(), round.number()).isEmpty()
          || !badBlobs.isEmpty() && files.blobs().anyMatch(badBlobs::contains)) {
        continue;
      } else if (files.isComplete()) {
        good.add(name);
      } else {
        problems.add(new Problem(round.number(), name.file() + " does not continue the rounds before it"));
      }
    }
    Set<RoundName> restorable = Set.copyOf(good);
    return new Findings(problems.stream().filter(one -> one.round >= kept.needs()).map(Problem::text).toList(), gaps,
        good, archive.backups().stream().filter(name -> name.number() >= kept.oldest() && !restorable.contains(name))
            .toList(), rounds.size() + blobs.size(), bytes);
  }

  private void readManifests() throws IOException {
    long number = archive.latest().map(latest -> latest.kept().needs()).orElse(archive.rounds().firstKey());
    try (ParallelRequests<Long, Round> manifests = archive.read(number, archive.rounds().lastKey())) {
      for (; manifests.hasNext(); number++) {
        try {
          rounds.add(manifests.next());
        } catch (DamagedFile e) {
          badRounds.add(number);
          problems.add(new Problem(number, e.getMessage()));
        }
      }
    }
  }

  private void readBlobs(List<Blob> blobs, long bytes) throws IOException {
    try (ParallelRequests<Blob, byte[]> files = archive.read(blobs);
        Progress progress = observer.progress("checked", bytes)) {
      for (Blob blob : blobs) {
        try {
          files.next();
        } catch (DamagedFile e) {
          badBlobs.add(blob);
          problems.add(new Problem(blob.round(), e.getMessage()));
        }
        progress.accept(blob.bytes());
      }
    }
  }

  /** A writer may have let backups expire during the check. Their files are missing, and that is no fault. */
  private Round.Kept keptNow() throws IOException {
    List<RoundName> later = problems.isEmpty() ? List.of() : archive.listed(archive.rounds().lastKey() + 1);
    return (later.isEmpty() ? archive.latest() : archive.intact(later.get(later.size() - 1))).or(archive::latest)
        .map(Round::kept).orElse(new Round.Kept(0, 0, 0, null));
  }
}
