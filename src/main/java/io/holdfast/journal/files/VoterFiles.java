package io.holdfast.journal.files;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.SegmentFile.Frame;
import io.holdfast.journal.files.SegmentFile.RaftEntry;
import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two small files that Ratis keeps beside the log: {@code raft-meta} has the term that a voter knows and its vote
 * in that term, {@code raft-meta.conf} has the voters. If the disk is full when one of them changes, Ratis replaces the
 * good file by an empty one. This class gives such files contents again, and writes those of an import.
 */
@ApiStatus.Internal
public final class VoterFiles {
  private static final Logger log = LoggerFactory.getLogger(VoterFiles.class);
  private static final String TERM = "term";
  private static final String VOTE = "votedFor";
  /** More terms than there can have been since the last entry of the log: with an election each second, 136 years. */
  private static final long UNKNOWN_TERMS = 1L << 32;

  private final LogFiles files;
  private final Path vote;
  private final Path voters;

  public VoterFiles(LogFiles files) {
    this.files = files;
    vote = files.directory().resolve("current").resolve("raft-meta");
    voters = vote.resolveSibling("raft-meta.conf");
  }

  /**
   * Creates a log as Ratis leaves it after the first election: its only entry names the voters. They may all begin with
   * such a log, and with the same snapshot at that entry.
   *
   * @return that entry
   */
  public TermIndex begin(List<String> names) throws IOException {
    LogEntryProto first = LogEntryProto.newBuilder().setTerm(1).setIndex(0).setConfigurationEntry(
        RaftConfigurationProto.newBuilder().addAllPeers(names.stream()
            .map(name -> RaftPeer.newBuilder().setId(name).build().getRaftPeerProto()).toList())).build();
    DurableFiles.createDirectories(vote.getParent());
    write(vote.resolveSibling(SegmentFile.openName(0)), SegmentFile.withOnly(first));
    write(voters, first.toByteArray());
    writeVote(first.getTerm());
    return TermIndex.valueOf(first);
  }

  private void writeVote(long term) throws IOException {
    write(vote, (TERM + "=" + term + "\n" + VOTE + "=\n").getBytes(StandardCharsets.UTF_8));
  }

  public void repair() throws IOException {
    if (!hasVote()) {
      repairVote();
    }
    if (Files.size(voters) == 0) {
      repairVoters();
    }
  }

  private boolean hasVote() throws IOException {
    Properties contents = new Properties();
    try (Reader reader = Files.newBufferedReader(vote, StandardCharsets.UTF_8)) {
      contents.load(reader);
    }
    return contents.getProperty(TERM, "").matches("\\d{1,18}") && contents.containsKey(VOTE);
  }

  /**
   * Nobody knows in which terms this voter has voted, and it must not vote twice in one of them. So it continues in a
   * term that is later than all of them.
   */
  private void repairVote() throws IOException {
    Path snapshot = files.snapshot();
    long[] latest = {snapshot == null ? 0 : LogFiles.at(snapshot).getTerm()};
    for (SegmentFile segment : files.segments()) {
      segment.read(entry -> latest[0] = Math.max(latest[0], entry.term()));
    }
    long term = latest[0] + UNKNOWN_TERMS;
    writeVote(term);
    log.warn("{} had lost its contents, because the disk was full when this host voted. No object is lost. The host "
        + "votes again from term {} on", vote, term);
  }

  /** Ratis writes the voters down when it applies the entry that names them, so the log still has that entry. */
  private void repairVoters() throws IOException {
    List<SegmentFile> segments = files.segments();
    byte[] latest = null;
    for (int i = segments.size() - 1; i >= 0 && latest == null; i--) {
      latest = latestVoters(segments.get(i));
    }
    if (latest == null) {
      throw new BadJournal(voters + " has lost its contents, and the log does not say who votes. Nothing was changed; "
          + "restore the file from a backup, or remove this host from the cluster and add it again with an empty data "
          + "directory");
    }
    write(voters, latest);
    log.warn("{} had lost its contents, because the disk was full; they were taken from the log", voters);
  }

  private static byte[] latestVoters(SegmentFile segment) throws IOException {
    byte[] bytes = Files.readAllBytes(segment.path());
    byte[][] latest = {null};
    segment.scan(entry -> {
      LogEntryProto own = entry.records() == null ? raftEntry(bytes, entry) : LogEntryProto.getDefaultInstance();
      if (own.hasConfigurationEntry()) {
        latest[0] = own.toByteArray();
      }
    });
    return latest[0];
  }

  private static LogEntryProto raftEntry(byte[] segment, RaftEntry entry) {
    Frame frame = Frame.at(segment, Math.toIntExact(entry.at()));
    try {
      return LogEntryProto.parseFrom(ByteBuffer.wrap(segment, frame.from(), frame.length()));
    } catch (IOException e) {
      throw new UncheckedIOException("an entry was readable a moment ago", e);
    }
  }

  private static void write(Path file, byte[] contents) throws IOException {
    DurableFiles.replace(file, draft -> Files.write(draft, contents));
  }
}
