package io.holdfast.journal.files;

import io.holdfast.journal.BadJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/**
 * Notices that the log of a single voter has lost its end. Such a log looks intact, and no other host can complete it.
 * But other files name entries that it once had: the {@link EndMark}, the checkpoint, the snapshot and the file of the
 * voters. Versions up to 0.7 wrote no mark. If all files are old, only a client can tell ({@link ClientMarks}).
 *
 * <p>A closed segment without a successor proves nothing, because a kill between two segments leaves that too. So
 * if there is no mark, the operator has to decide.
 */
@ApiStatus.Internal
public final class MissingEnd {
  /** A file that names a committed entry. */
  private record Witness(String name, TermIndex entry) {
  }

  private final LogFiles files;
  private final JournalFile owner;

  public MissingEnd(LogFiles files, JournalFile owner) {
    this.files = files;
    this.owner = owner;
  }

  /** Whether the log's file of voters names only this host. */
  public boolean isOnlyCopy() throws IOException {
    return isAlone(files.voters());
  }

  private boolean isAlone(List<String> voters) {
    return owner.begun() && voters.size() == 1 && (owner.voter().isEmpty() || voters.contains(owner.voter()));
  }

  /**
   * Call this before a start changes any file.
   *
   * @throws BadJournal if the end is missing
   */
  public void requireNone() throws IOException {
    Optional<String> loss = find();
    if (loss.isPresent()) {
      throw RecoverAdvice.refusal(files, loss.get());
    }
  }

  /** Describes the loss. Empty also if the last segment is damaged, because reading the log reports that. */
  public Optional<String> find() throws IOException {
    if (!isOnlyCopy()) {
      return Optional.empty();
    } else if (ClientMarks.notedLoss(files).isPresent()) {
      return ClientMarks.notedLoss(files);
    }
    SegmentFile last = lastSegment();
    long end = last == null ? -1 : last.isOpen() ? last.read(entry -> { }) : last.last();
    Optional<String> proven = witnessBeyond(end, last).map(witness -> "the log in " + files.directory()
        + " has lost its end: " + (last == null ? "it has no segment" : "it stops after entry " + end) + ", but "
        + witness.name + " shows that entry " + witness.entry.getIndex() + " was committed");
    return proven.isPresent() || !mayHaveSuccessor(last) ? proven : Optional.of("the log in " + files.directory()
        + " may have lost its end: it stops with the closed segment " + last.path().getFileName() + ", and has no file "
        + "last-entry. Nothing is lost only if the host was killed while it began the next segment");
  }

  private boolean mayHaveSuccessor(SegmentFile last) throws IOException {
    return last != null && !last.isOpen() && EndMark.read(files.directory()).isEmpty()
        && Leftovers.beforeCuts(files.journal()).isEmpty() && !files.hasDamagedEnd()
        && isAlone(new VoterFiles(files).latestVoters());
  }

  private SegmentFile lastSegment() throws IOException {
    List<SegmentFile> segments = files.segments();
    return segments.isEmpty() ? null : segments.get(segments.size() - 1);
  }

  private Optional<Witness> witnessBeyond(long end, SegmentFile last) throws IOException {
    Optional<TermIndex> mark = EndMark.read(files.directory());
    for (Witness witness : witnesses(mark, last)) {
      if (witness.entry.getIndex() > end && !isOutdated(witness, mark)) {
        return files.hasDamagedEnd() || !isAlone(new VoterFiles(files).latestVoters()) ? Optional.empty()
            : Optional.of(witness);
      }
    }
    return Optional.empty();
  }

  /** The most exact one comes first. */
  private List<Witness> witnesses(Optional<TermIndex> mark, SegmentFile last) throws IOException {
    List<Witness> all = new ArrayList<>();
    mark.ifPresent(entry -> all.add(new Witness("its file last-entry", entry)));
    CheckpointIndex.lastEntry(files.journal().resolve(ScratchDirectory.CHECKPOINT), owner.node())
        .ifPresent(entry -> all.add(new Witness("the checkpoint", entry)));
    Path snapshot = files.snapshot();
    // An import's snapshot stands at entry 0, and that of a voter may have come from another host.
    if (snapshot != null && LogFiles.at(snapshot).getIndex() > 0 && owner.cluster().isEmpty()) {
      all.add(new Witness("its snapshot", LogFiles.at(snapshot)));
    }
    TermIndex voters = new VoterFiles(files).appliedAt();
    boolean isInSnapshot = snapshot != null && voters.getIndex() <= LogFiles.at(snapshot).getIndex();
    // A term begins a segment. If an earlier segment is open, then a cut has opened it again.
    if (!isInSnapshot && (last == null || !last.isOpen() || last.first() >= voters.getIndex())) {
      all.add(new Witness("its file raft-meta.conf", voters));
    }
    return all;
  }

  /** Whether the log was cut on purpose since, or has continued in a later term. */
  private boolean isOutdated(Witness witness, Optional<TermIndex> mark) throws IOException {
    long term = witness.entry.getTerm();
    if (Stream.concat(mark.stream(), Stream.ofNullable(files.last())).anyMatch(later -> later.getTerm() > term)) {
      return true;
    }
    boolean isMark = mark.equals(Optional.of(witness.entry));
    for (Path copy : Leftovers.beforeCuts(files.journal())) { // all that a cut of version 0.7 leaves as a sign
      if (isMark ? EndMark.read(copy).equals(mark) : VoterFiles.termIn(copy).orElse(-1) >= term) {
        return true;
      }
    }
    return false;
  }

  /** Notes that the operator has cut the log. A mark of a later term outdates every other witness. */
  public void accept() throws IOException {
    ClientMarks.revoke(files);
    try (EndMark mark = new EndMark(files)) {
      mark.set(TermIndex.valueOf(VoterFiles.termIn(files.directory()).orElse(0) + 1, -1));
    }
  }
}
