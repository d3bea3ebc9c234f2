package io.holdfast.journal.single;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.CacheEviction;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.RatisSettings;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the journal at the start. Ratis passes on the snapshot, then every committed entry, one at a time. It then
 * makes this host the owner of the log, in a new term. A group of one has nobody to agree with, so the owner writes the
 * log itself afterwards, and Ratis is closed (ADR 9).
 *
 * <p>Applying an entry never throws, because Ratis would then close the log on every member that has the entry. If an
 * entry is unreadable, the start fails.
 */
@ApiStatus.Internal
public final class LogReplay extends BaseStateMachine {
  /** The only member of a log that a lone host has begun. */
  public static final String FOUNDER = "host";

  private static final Logger log = LoggerFactory.getLogger(LogReplay.class);
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(LogFiles.GROUP);

  private final LogFiles files;
  private final EntryReplay replay;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private RaftServer server;
  private SnapshotInfo snapshot; // null if there is none
  private boolean leads;

  /** @param progress receives the number of bytes read so far */
  public LogReplay(LogFiles files, Consumer<StoredRecord> records, LongConsumer progress) {
    this.files = files;
    replay = new EntryReplay(files, records, progress);
  }

  /**
   * Reads everything, and creates the log if there is none. Blocks.
   *
   * @return the term in which this host owns the log
   */
  public long run() throws IOException, InterruptedException {
    return run(FOUNDER);
  }

  /** As {@link #run()}. @param founder the only member of the log, if it is created */
  public long run(String founder) throws IOException, InterruptedException {
    Path directory = DurableFiles.createDirectories(files.directory().getParent());
    RaftPeer self = RaftPeer.newBuilder().setId(self(files.voters(), founder)).build();
    server = RaftServer.newBuilder().setServerId(self.getId()).setGroup(RaftGroup.valueOf(GROUP, self))
        .setOption(RaftStorage.StartupOption.RECOVER).setStateMachine(this).setParameters(new Parameters())
        .setProperties(RatisSettings.alone(directory, LoneMember.class)).build();
    server.start();
    try {
      ready.get();
    } catch (ExecutionException e) {
      throw new BadJournal(e.getCause().getMessage(), e.getCause());
    }
    return server.getDivision(GROUP).getInfo().getCurrentTerm();
  }

  /** A log that was the last of a cluster has kept the name of its voter. */
  private static String self(List<String> voters, String founder) {
    if (voters.size() > 1) {
      throw BadJournal.ofSettings("the journal belongs to a cluster with the hosts " + String.join(", ", voters)
          + "; start it with --cluster, or first take the others out with 'holdfast cluster remove'. If they are "
          + "lost for good, follow 'The quorum is lost for good' in docs/running.md");
    }
    return voters.isEmpty() ? founder : voters.get(0);
  }

  /** Closes Ratis. Blocks. */
  public void closeRatis() {
    try {
      if (server != null) {
        CacheEviction.stop(server);
        if (ready.isDone() && !ready.isCompletedExceptionally()) {
          stopIdleWriter();
        }
        server.close();
      }
    } catch (IOException | RuntimeException e) {
      log.warn("Ratis could not be closed when it had read the journal", e);
    }
  }

  /** Ratis's thread for the disk has written all it ever will, but would notice the end only after a second. */
  private void stopIdleWriter() {
    try {
      RaftLog entries = server.getDivision(GROUP).getRaftLog();
      Object writer = field(entries, "fileLogWorker").get(entries);
      field(writer, "running").set(writer, false);
      ((ExecutorService) field(writer, "workerThreadExecutor").get(writer)).shutdownNow();
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      log.debug("this is another version of Ratis", e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /** Completes when everything has been read and this host is the owner; fails with the reason why it cannot be. */
  CompletableFuture<Void> ready() {
    return ready;
  }

  /** What was read. */
  public EntryReplay replayed() {
    return replay;
  }

  // ---------------------------------------------------------------- what Ratis says

  @Override
  public void initialize(RaftServer raft, RaftGroupId group, RaftStorage storage) throws IOException {
    super.initialize(raft, group, storage);
    if (!group.equals(GROUP)) {
      throw new IOException("there is an unknown log, " + group.getUuid() + "; Holdfast did not write it");
    }
    TermIndex at = replay.snapshot();
    if (at != null) {
      snapshot = new SingleFileSnapshotInfo(new FileInfo(files.snapshot(), null), at.getTerm(), at.getIndex());
      setLastAppliedTermIndex(at);
    }
  }

  @Override
  public SnapshotInfo getLatestSnapshot() {
    return snapshot;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    try {
      replay.entry(entry);
    } catch (RuntimeException | Error e) { // normally a MalformedRecord
      fail("entry " + entry.getIndex() + " of the log cannot be read: " + e.getMessage()
          + ". Run 'holdfast journal check'");
    }
    updateLastAppliedTermIndex(TermIndex.valueOf(entry));
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  private void fail(String why) {
    ready.completeExceptionally(new BadJournal(why));
  }

  /** Skips an entry without records, such as the first entry of a term. */
  @Override
  public void notifyTermIndexUpdated(long newTerm, long index) {
    super.notifyTermIndexUpdated(newTerm, index);
    replay.passed(getLastAppliedTermIndex());
    if (leads) {
      ready.complete(null);
    }
  }

  /** The first entry of this member's term is being applied. {@link #notifyTermIndexUpdated} follows. */
  @Override
  public void notifyLeaderReady() {
    leads = true;
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
    fail("writing the journal failed (" + cause.getMessage() + "); check the disk, then restart the host. Acknowledged "
        + "changes are safe");
  }

  /** Ratis has stopped leading. It does so when it closes a log after an error. */
  @Override
  public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
    fail("this host no longer owns the journal; restart the host. Acknowledged changes are safe");
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto roleInfo, boolean allServer) {
    fail("the journal is closed; restart the host");
  }
}
