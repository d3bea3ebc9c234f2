package io.holdfast.journal.files;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.SegmentFile.RaftEntry;
import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two small files that Ratis keeps beside the log: {@code raft-meta} has the term that a voter knows and its vote
 * in that term, {@code raft-meta.conf} has the voters. If the disk is full when Ratis writes one, it replaces the
 * good file by an empty one. This class writes them without that risk, and gives emptied files contents again.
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
    DurableFiles.createDirectories(files.directory().resolve("sm"));
    return beginAt(TermIndex.valueOf(1, 0), names);
  }

  /**
   * Leaves the files as Ratis does after an election: a new segment begins with an entry of a new term, which names the
   * voters. Creates the log if there is none. After a crash between any two steps, the log is intact.
   *
   * @return that entry
   */
  public TermIndex beginTerm(List<String> names) throws IOException {
    TermIndex last = files.last();
    if (last == null) { // a cut may have left nothing but the term
      DurableFiles.createDirectories(files.directory().resolve("sm"));
      return beginAt(TermIndex.valueOf(votedTerm().orElse(0) + 1, 0), names);
    }
    if (closeLastSegment() < last.getIndex()) { // the snapshot is ahead, and a log must have no gap
      for (SegmentFile replaced : files.segments()) {
        delete(replaced);
      }
    }
    return beginAt(TermIndex.valueOf(Math.max(last.getTerm(), votedTerm().orElse(0)) + 1, last.getIndex() + 1), names);
  }

  /** Returns the index of the last entry in the segments. */
  private long closeLastSegment() throws IOException {
    List<SegmentFile> segments = files.segments();
    if (segments.isEmpty()) {
      return -1;
    }
    SegmentFile segment = segments.get(segments.size() - 1);
    if (!segment.isOpen()) {
      return segment.last();
    }
    long[] end = {0};
    long last = segment.read(entry -> end[0] = entry.end());
    if (Files.size(segment.path()) > 0 && !segment.verify(Long.MAX_VALUE).equals(OptionalLong.of(last))) {
      throw BadJournal.ofDamage(segment.path() + " cannot be read after entry " + last); // only zeros may be cut off
    } else if (last < segment.first()) {
      delete(segment);
    } else {
      LogFiles.truncate(segment.path(), end[0]);
      DurableFiles.rename(segment.path(), segment.path().resolveSibling(SegmentFile.closedName(segment.first(), last)));
    }
    return last;
  }

  private static void delete(SegmentFile segment) throws IOException {
    Files.delete(segment.path());
    LogFiles.sync(segment.path().getParent());
  }

  private TermIndex beginAt(TermIndex at, List<String> names) throws IOException {
    LogEntryProto first = LogEntryProto.newBuilder().setTerm(at.getTerm()).setIndex(at.getIndex())
        .setConfigurationEntry(RaftConfigurationProto.newBuilder().addAllPeers(names.stream()
            .map(name -> RaftPeer.newBuilder().setId(name).build().getRaftPeerProto()).toList())).build();
    DurableFiles.createDirectories(vote.getParent());
    writeVote(at.getTerm(), "");
    JournalFile.writeWhole(vote.resolveSibling(SegmentFile.openName(at.getIndex())), SegmentFile.withOnly(first));
    JournalFile.writeWhole(voters, first.toByteArray());
    return at;
  }

  /**
   * Returns all who have a vote. Unlike {@link LogFiles#voters}, this includes both sides of a change that is under
   * way, and a change that the log has but that was not applied. Empty if there is no log.
   */
  public List<String> latestVoters() throws IOException {
    LogEntryProto applied = applied();
    LogEntryProto logged = votersInLog();
    RaftConfigurationProto latest = (logged != null && logged.getIndex() > applied.getIndex() ? logged : applied)
        .getConfigurationEntry();
    return Stream.concat(latest.getPeersList().stream(), latest.getOldPeersList().stream())
        .map(peer -> peer.getId().toStringUtf8()).distinct().toList();
  }

  private LogEntryProto applied() throws IOException {
    return LogEntryProto.parseFrom(Files.exists(voters) ? Files.readAllBytes(voters) : new byte[0]);
  }

  /** The entry that has named the {@link LogFiles#voters}. */
  TermIndex appliedAt() throws IOException {
    return TermIndex.valueOf(applied());
  }

  /** @param voter empty if this one has not voted in that term */
  public void writeVote(long term, String voter) throws IOException {
    Properties contents = new Properties();
    contents.putAll(Map.of(TERM, Long.toString(term), VOTE, voter));
    StringWriter text = new StringWriter();
    contents.store(text, null);
    JournalFile.writeWhole(vote, text.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Writes the entry that names the voters, if Ratis has failed to. Without the file, only the log names them. */
  public void keepVoters(LogEntryProto latest) throws IOException {
    if (!Files.exists(voters) || Files.size(voters) == 0) {
      JournalFile.writeWhole(voters, latest.toByteArray());
    }
  }

  public void repair() throws IOException {
    if (votedTerm().isEmpty()) {
      repairVote();
    }
    if (Files.size(voters) == 0) {
      repairVoters();
    }
  }

  private OptionalLong votedTerm() throws IOException {
    return termIn(files.directory());
  }

  /** The term that the directory of a log knows, or a copy of that directory. */
  static OptionalLong termIn(Path directory) throws IOException {
    Path file = directory.resolve("current").resolve("raft-meta");
    if (!Files.exists(file)) {
      return OptionalLong.empty();
    }
    Properties contents = new Properties();
    try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
      contents.load(reader);
    }
    return contents.getProperty(TERM, "").matches("\\d{1,18}") && contents.containsKey(VOTE)
        ? OptionalLong.of(Long.parseLong(contents.getProperty(TERM))) : OptionalLong.empty();
  }

  /**
   * Versions up to 0.9 have left such a file. Nobody knows in which terms this voter has voted, and it must not vote
   * twice in one of them. So it continues in a term that is later than all of them.
   */
  private void repairVote() throws IOException {
    Path snapshot = files.snapshot();
    long[] latest = {snapshot == null ? 0 : LogFiles.at(snapshot).getTerm()};
    for (SegmentFile segment : files.segments()) {
      segment.read(entry -> latest[0] = Math.max(latest[0], entry.term()));
    }
    long term = latest[0] + UNKNOWN_TERMS;
    writeVote(term, "");
    log.warn("{} had lost its contents, because the disk was full when this host voted. No object is lost. The host "
        + "votes again from term {} on", vote, term);
  }

  /** Ratis writes the voters down when it applies the entry that names them, so the log still has that entry. */
  private void repairVoters() throws IOException {
    LogEntryProto latest = votersInLog();
    if (latest == null) {
      throw new BadJournal(voters + " has lost its contents, and the log does not say who votes. Nothing was changed; "
          + "restore the file from a backup, or remove this host from the cluster and add it again with an empty data "
          + "directory");
    }
    JournalFile.writeWhole(voters, latest.toByteArray());
    log.warn("{} had lost its contents, because the disk was full; they were taken from the log", voters);
  }

  /** The last entry of the log that names the voters; null if there is none. */
  private LogEntryProto votersInLog() throws IOException {
    List<SegmentFile> segments = files.segments();
    for (int i = segments.size() - 1; i >= 0; i--) {
      Deque<RaftEntry> latestFirst = new ArrayDeque<>();
      segments.get(i).read(entry -> {
        if (entry.records() == null) {
          latestFirst.push(entry);
        }
      });
      for (RaftEntry entry : latestFirst) {
        try (InputStream in = Files.newInputStream(segments.get(i).path())) {
          in.skipNBytes(entry.at());
          LogEntryProto ofRaft = LogEntryProto.parseDelimitedFrom(in);
          if (ofRaft.hasConfigurationEntry()) {
            return ofRaft;
          }
        }
      }
    }
    return null;
  }
}
