package io.holdfast.journal.single;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.VoterFiles;
import io.holdfast.journal.format.MalformedRecord;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/**
 * Opens the log of a single host. It has one voter, so each entry on the disk is committed, and no election is needed.
 * The entries are read one at a time, so a log of any length fits into the heap.
 */
@ApiStatus.Internal
public final class LoneLog {
  /** The only voter of a log that a single host has begun. */
  public static final String FOUNDER = "host";

  private LoneLog() {
  }

  /**
   * Replays everything and begins a new term, or creates the log if there is none. Blocks.
   *
   * @param files have been {@linkplain LogFiles#prepare prepared}
   * @return the first entry of the term, which is the last of the log
   * @throws BadJournal if the log has several voters, or cannot be read
   */
  public static TermIndex open(LogFiles files, EntryReplay replay) throws IOException {
    files.requireNoOtherLog();
    VoterFiles voterFiles = new VoterFiles(files);
    List<String> voters = voterFiles.latestVoters();
    if (voters.size() > 1) {
      throw BadJournal.ofSettings("the journal belongs to a cluster with the hosts " + String.join(", ", voters)
          + "; start it with --cluster, or first take the others out with 'holdfast cluster remove'. If they are "
          + "lost for good, follow 'The quorum is lost for good' in docs/running.md");
    }
    replay.snapshot();
    replayRest(replay);
    TermIndex first = voterFiles.beginTerm(voters.isEmpty() ? List.of(FOUNDER) : voters);
    replay.passed(first);
    return first;
  }

  /** Replays the entries behind a snapshot or a checkpoint. Blocks. */
  public static void replayRest(EntryReplay replay) throws IOException {
    try {
      replay.rest();
    } catch (MalformedRecord e) {
      throw new BadJournal("entry " + (replay.last() + 1) + " of the log cannot be read: " + e.getMessage()
          + ". Run 'holdfast journal check'", e);
    }
  }
}
