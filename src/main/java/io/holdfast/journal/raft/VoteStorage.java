package io.holdfast.journal.raft;

import io.holdfast.journal.files.VoterFiles;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Writes a voter's term and vote in place of Ratis 3.3, which replaces their file by an empty one if the disk is full.
 * Here the file stays as it was, and the vote is not given. Thread-safe.
 */
final class VoteStorage implements RaftStorage, RaftStorageMetadataFile {
  private final RaftStorage storage;
  private final VoterFiles files;
  private RaftStorageMetadata current; // guarded by this

  private VoteStorage(RaftStorage storage, VoterFiles files, long leastTerm) throws IOException {
    this.storage = storage;
    this.files = files;
    RaftStorageMetadata stored = storage.getMetadataFile().getMetadata();
    // A voter takes entries of a term that it has failed to store. It has not voted in that term, but must not go back
    // to an earlier one, whose leader would overwrite these entries.
    current = stored.getTerm() >= leastTerm ? stored : RaftStorageMetadata.valueOf(leastTerm, RaftPeerId.valueOf(""));
  }

  /**
   * Opens the log of a voter, which Ratis would do next, and gives it such a storage. Blocks.
   *
   * @param snapshotTerm 0 if there is no snapshot
   */
  static void install(RaftServer.Division own, RaftStorage storage, VoterFiles files, long snapshotTerm)
      throws IOException {
    try {
      RaftLog log = (RaftLog) ((Supplier<?>) UnappliedEntries.field(UnappliedEntries.field(own, "state"), "log")).get();
      TermIndex last = log.getLastEntryTermIndex();
      Field used = log.getClass().getDeclaredField("storage");
      used.setAccessible(true);
      used.set(log, new VoteStorage(storage, files, Math.max(snapshotTerm, last == null ? 0 : last.getTerm())));
    } catch (ReflectiveOperationException e) {
      throw new IOException("the class path has another version of Apache Ratis than Holdfast needs; use the one "
          + "in Holdfast's POM", e);
    }
  }

  @Override
  public synchronized RaftStorageMetadata getMetadata() {
    return current;
  }

  @Override
  public synchronized void persist(RaftStorageMetadata next) throws IOException {
    if (!next.equals(current)) {
      files.writeVote(next.getTerm(), next.getVotedFor().toString());
      current = next;
    }
  }

  @Override
  public RaftStorageMetadataFile getMetadataFile() {
    return this;
  }

  @Override
  public void initialize() throws IOException {
    storage.initialize();
  }

  @Override
  public RaftStorageDirectory getStorageDir() {
    return storage.getStorageDir();
  }

  @Override
  public CorruptionPolicy getLogCorruptionPolicy() {
    return storage.getLogCorruptionPolicy();
  }

  @Override
  public void close() throws IOException {
    storage.close();
  }
}
