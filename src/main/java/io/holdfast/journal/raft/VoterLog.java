package io.holdfast.journal.raft;

import io.holdfast.journal.Replica;
import io.holdfast.journal.files.EndMark;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.LogDamage;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.VoterFiles;
import io.holdfast.journal.snapshot.Checkpoints;
import io.holdfast.journal.snapshot.FollowerSnapshots;
import io.holdfast.journal.snapshot.Snapshots;
import io.holdfast.journal.write.RecordQueue;
import io.holdfast.journal.write.ReplicatedLog;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jetbrains.annotations.ApiStatus;

/**
 * Follows the log of a cluster: replays what other owners have written, and says when this host owns the log. A host
 * that owned it has applied facts that may never have been stored. So when another host takes over, it forgets
 * everything and replays the log: from its checkpoint, or else from the beginning.
 *
 * <p>Ratis calls most of the methods on one thread, the one that applies entries; the others say so.
 */
@ApiStatus.Internal
public final class VoterLog extends BaseStateMachine implements StateMachineStorage {
  /** A follower that keeps up is an entry or two behind. */
  private static final int MOST_WAITING_IN_HEAP = 4;

  private interface Reading {
    void run() throws IOException;
  }

  private final JournalDisk disk;
  private final LogFiles files;
  private final EndMark endMark;
  private final Replica replica;
  private final VoterServer server;
  private final HandOver handOver;
  private final LogRepair repair;
  private final Checkpoints checkpoints;
  private final Executor worker;
  private final Runnable whenVoter;
  private final AtomicBoolean hasFailed = new AtomicBoolean(); // Ratis reports each write after the first, too
  private final UnappliedEntries unapplied;
  private final AtomicLong bytesReplayed = new AtomicLong();
  private final Object replaying = new Object(); // a checkpoint of a follower has it, too
  private final AtomicReference<CompletableFuture<Boolean>> askedReplay = new AtomicReference<>();
  private EntryReplay replay;
  private volatile FollowerSnapshots snapshots; // null before the first replay
  private boolean unreadable;
  private volatile boolean hasOwned; // since the replay began, so that the replica is not what was replayed
  private volatile boolean isClosed;
  private volatile RaftLog entries; // null until it is needed
  private volatile SnapshotInfo latest; // null if there is none
  private volatile LogEntryProto namedVoters; // the latest that was applied; null before the first
  private boolean leads; // guarded by this: the first entry of this host's term comes next
  private volatile Ownership owner; // null while another host owns the log; written under the lock
  private volatile CompletableFuture<Void> forgetting; // what this host did as an owner; null if there is nothing

  /**
   * @param worker runs what forgets the objects of an owner
   * @param whenVoter runs when the log says that this host votes
   */
  public VoterLog(JournalDisk disk, Replica replica, VoterServer server, HandOver handOver, LogRepair repair,
      Checkpoints checkpoints, Executor worker, Runnable whenVoter) {
    this.disk = disk;
    files = disk.files();
    endMark = new EndMark(files);
    this.replica = replica;
    this.server = server;
    unapplied = new UnappliedEntries(server.heap().segmentBytes());
    this.handOver = handOver;
    this.repair = repair;
    this.checkpoints = checkpoints;
    this.worker = worker;
    this.whenVoter = whenVoter;
  }

  /** The term of this host; null while another host owns the log. Callable from any thread. */
  Ownership owner() {
    return owner;
  }

  /** Callable from any thread. */
  long bytesReplayed() {
    return bytesReplayed.get();
  }

  // ---------------------------------------------------------------- entries

  @Override
  public void initialize(RaftServer raft, RaftGroupId group, RaftStorage storage) throws IOException {
    server.transport().makesDivision(false);
    super.initialize(raft, group, storage);
    getLifeCycle().startAndTransition(this::replaySnapshot, IOException.class);
    VoteStorage.install(division(), storage, new VoterFiles(files), latest == null ? 0 : latest.getTerm());
  }

  private void replaySnapshot() throws IOException {
    replica.begin();
    lookForSnapshot();
    replayAnew(false);
    if (latest != null) { // Ratis goes on from there, also if a checkpoint has more
      setLastAppliedTermIndex(latest.getTermIndex());
    }
  }

  /** Replays the checkpoint or the snapshot. @param isSameLog as for {@link Checkpoints#restore} */
  private void replayAnew(boolean isSameLog) throws IOException {
    bytesReplayed.set(0);
    hasOwned = false;
    replay = new EntryReplay(files, replica::replay, more -> {
      bytesReplayed.addAndGet(more);
      checkpoints.count(more);
    });
    snapshots = new FollowerSnapshots(disk, server.heap(), replica, replay, checkpoints,
        server.transport().candidacy()::mayLead);
    if (checkpoints.restore(replica, replay, isSameLog, any -> { }) == null) {
      replay.snapshot();
      snapshots.count();
    }
  }

  /** Whether the replica has entries from a checkpoint that Ratis has not applied yet. */
  private boolean isAhead() {
    return replay.whole().getIndex() > getLastAppliedTermIndex().getIndex();
  }

  /** A checkpoint of a follower holds up its replay, so it is given up when the host may have to lead. */
  Checkpoints.Source following() {
    return new Checkpoints.Source(replica, () -> snapshots.position(), () -> Future.succeededFuture(replay.last()),
        () -> !isClosed && !isReplacingState() && !unreadable && !hasOwned && !isAhead()
            && !server.transport().candidacy().mayLead(),
        task -> {
          synchronized (replaying) {
            task.run();
          }
        });
  }

  /** Replays everything up to the last applied entry, if this host has owned the log since it was last replayed. */
  private void catchUp() throws IOException {
    CompletableFuture<Void> running = forgetting;
    if (running != null) {
      running.join();
      forgetting = null;
      replayApplied();
    } else if (askedReplay.get() != null) {
      replayAsAsked(askedReplay.getAndSet(null));
    }
  }

  /**
   * Has a follower forget its objects and replay them before its next entry, which makes all scratch files anew.
   * Callable from any thread.
   *
   * @return completes with false if this host may have to lead, or its log is closed
   */
  CompletableFuture<Boolean> replaySoon() {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    askedReplay.set(done);
    if (isClosed) {
      done.complete(false);
    }
    return done;
  }

  private void replayAsAsked(CompletableFuture<Boolean> done) throws IOException {
    try {
      if (!done.isDone() && !hasOwned && !isAhead() && !server.transport().candidacy().mayLead()) {
        replica.begin();
        replayApplied();
        done.complete(true);
      }
    } finally {
      done.complete(false);
    }
  }

  private void replayApplied() throws IOException {
    long last = getLastAppliedTermIndex().getIndex();
    replayAnew(true);
    RaftLog entries = division().getRaftLog();
    for (long index = replay.whole().getIndex() + 1; index <= last; index++) {
      LogEntryProto entry = entries.get(index);
      if (entry.hasStateMachineLogEntry()) {
        replay.entry(entry);
      } else {
        replay.passed(TermIndex.valueOf(entry));
      }
    }
  }

  /** The last entry that the disk has. Called for each entry of another owner, on any thread. */
  long lastOnDisk() {
    RaftLog known = entries;
    if (known == null) {
      try {
        known = division().getRaftLog();
      } catch (IOException e) {
        return RaftLog.INVALID_LOG_INDEX; // it is being closed
      }
      entries = known;
    }
    return known.getFlushIndex();
  }

  private RaftServer.Division division() throws IOException {
    return getServer().join().getDivision(getGroupId());
  }

  /** An entry of another owner has arrived. Called on any thread, with locks of Ratis. */
  @Override
  public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
    if (entry.getIndex() - getLastAppliedTermIndex().getIndex() > MOST_WAITING_IN_HEAP) {
      try {
        unapplied.forget(division(), entry);
      } catch (IOException closing) {
        // all its entries leave the heap then
      }
    }
    return super.startTransaction(entry, role);
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    read(() -> {
      catchUp();
      Ownership now;
      synchronized (this) { // so that a term that is ending has planned its replay
        now = owner;
      }
      if (now == null) { // the term may have ended in this instant, and only a replayed state can take the entry
        catchUp();
      }
      RecordQueue.Batch own = now == null ? null : now.stored(entry);
      updateLastAppliedTermIndex(TermIndex.valueOf(entry));
      if (own != null) {
        if (now.isAlone()) {
          endMark.set(TermIndex.valueOf(entry));
        }
        now.snapshots().written(own, TermIndex.valueOf(entry));
      } else {
        replay.entry(entry);
        countForSnapshot();
      }
      if (lastOnDisk() != RaftLog.INVALID_LOG_INDEX) { // else the log is being closed
        unapplied.evictAfter(entries, entry);
      }
    });
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  private void countForSnapshot() {
    if (!isAhead()) {
      snapshots.count();
      snapshotIfDue();
    }
  }

  /** Has a follower write a snapshot soon, if it is time for one. Callable from any thread. */
  void snapshotIfDue() {
    if (follows() && snapshots.isDue(server.transport().reports().hasPermit())) {
      server.shorten();
    }
  }

  /** See {@link FollowerReports}. Callable from any thread. */
  boolean wantsPermit() {
    return follows() && snapshots.wantsPermit();
  }

  private boolean follows() {
    return snapshots != null && !hasOwned && !isClosed;
  }

  /** Never throws: Ratis would close the log without telling anybody, or spin for ever if it is being closed. */
  private void read(Reading reading) {
    try {
      synchronized (replaying) {
        if (!unreadable) {
          unreadable = true; // unless it ends well, and before a checkpoint could see what it has left
          reading.run();
          unreadable = false;
        }
      }
    } catch (IOException | RuntimeException | Error e) {
      repair.cannotRead(e);
    }
  }

  /** An entry without records. The first one of each term is such an entry. */
  @Override
  public void notifyTermIndexUpdated(long newTerm, long index) {
    read(() -> {
      catchUp();
      super.notifyTermIndexUpdated(newTerm, index);
      replay.passed(getLastAppliedTermIndex());
      if (begins(newTerm)) {
        replica.own();
        if (owner == null) { // the end of the term may have overtaken its beginning
          replica.disown();
          replica.begin();
        }
      } else if (!hasOwned) {
        countForSnapshot();
      }
    });
  }

  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto voters) {
    namedVoters = LogEntryProto.newBuilder().setTerm(term).setIndex(index).setConfigurationEntry(voters).build();
    if (voters.getPeersList().stream().anyMatch(peer -> peer.getId().equals(getId().toByteString()))) {
      whenVoter.run(); // else this host is about to get a vote, or has lost it
    }
  }

  /** Comes before the log is shortened, which may remove the entry that names the voters. */
  private void keepVoters() throws IOException {
    if (namedVoters != null) {
      new VoterFiles(files).keepVoters(namedVoters);
    }
  }

  private synchronized boolean begins(long newTerm) throws IOException {
    if (!leads || owner != null) {
      return false;
    }
    hasOwned = true;
    disk.head().follow(replay.protocol(), replay.numbers());
    owner = new Ownership(division(), new ReplicatedLog.Term(newTerm, server.transport().candidacy().phases()), disk,
        handOver, queue -> new Snapshots(disk, server.heap(), replay, replica, queue, checkpoints, done -> {
          server.shorten();
          done.run();
        }));
    return true;
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    server.transport().failWaiting();
    if (!hasFailed.getAndSet(true)) {
      repair.cannotWrite(cause);
    }
  }

  /** Called on any thread. */
  @Override
  public void close() throws IOException {
    isClosed = true;
    server.heap().setEntries(0);
    Optional.ofNullable(askedReplay.get()).ifPresent(asked -> asked.complete(false));
    replica.logClosed();
    endMark.close();
    super.close();
  }

  // ---------------------------------------------------------------- who owns the log

  /** Called on any thread, with locks of Ratis. */
  @Override
  public void notifyLeaderChanged(RaftGroupMemberId own, RaftPeerId leader) {
    if (leader.equals(own.getPeerId())) {
      server.transport().candidacy().won();
    }
  }

  @Override
  public synchronized void notifyLeaderReady() {
    leads = true;
  }

  /** Called on any thread, with locks of Ratis. */
  @Override
  public synchronized void notifyNotLeader(Collection<TransactionContext> pending) {
    leads = false;
    Ownership before = owner;
    if (before != null) {
      before.term().end();
      owner = null;
      replica.disown();
      forgetting = CompletableFuture.runAsync(() -> {
        before.journal().end("another host is the leader now");
        replica.begin();
      }, worker);
    }
  }

  // ---------------------------------------------------------------- snapshots

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return this;
  }

  @Override
  public void init(RaftStorage storage) {
    // initialize() reads the snapshot
  }

  /** Called for each entry that is sent to another voter, on any thread. */
  @Override
  public SnapshotInfo getLatestSnapshot() {
    return latest;
  }

  private void lookForSnapshot() throws IOException {
    Path file = files.snapshot();
    TermIndex at = file == null ? null : LogFiles.at(file);
    latest = file == null ? null : new SingleFileSnapshotInfo(new FileInfo(file, null), at.getTerm(), at.getIndex());
  }

  @Override
  public void format() {
    // a new log has no snapshots
  }

  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
    files.deleteOldSnapshots();
  }

  /**
   * Says up to which entry Ratis may shorten the log. An owner writes snapshots beside its work. A follower has nothing
   * else to do, so it writes one here.
   */
  @Override
  public long takeSnapshot() throws IOException {
    read(this::catchUp);
    if (unreadable) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    keepVoters();
    synchronized (replaying) {
      if (!hasOwned && !isAhead()) { // a term may have ended since it has caught up
        snapshots.write();
      }
    }
    lookForSnapshot();
    return latest == null ? RaftLog.INVALID_LOG_INDEX : latest.getIndex();
  }

  /** Has a follower write a snapshot, even at the entry of its latest one, for which Ratis would not ask. Blocks. */
  void replaceSnapshot() throws IOException {
    synchronized (replaying) {
      if (!following().isWanted().getAsBoolean()) {
        return;
      } else if (latest != null && latest.getIndex() == replay.whole().getIndex()) {
        keepVoters();
        snapshots.write();
        lookForSnapshot();
        division().getRaftLog().purge(latest.getIndex());
        return;
      }
    }
    server.shorten();
  }

  /**
   * A snapshot has arrived from the owner. It replaces the files after this. Ratis does not force it to the disk, so a
   * power cut could leave neither. Called on any thread.
   */
  @Override
  public void pause() {
    try {
      keepVoters();
      files.syncArrived();
      LogDamage.requireIntactArrival(files);
    } catch (IOException e) {
      throw new UncheckedIOException("the snapshot of the leader is not whole on this disk: " + e.getMessage(), e);
    }
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /** From {@link #pause} until that snapshot is replayed. Ratis can take no other meanwhile. On any thread. */
  boolean isReplacingState() {
    return getLifeCycleState() != LifeCycle.State.RUNNING;
  }

  /** The snapshot is in its place. */
  @Override
  public void reinitialize() throws IOException {
    files.syncInstalled();
    CompletableFuture<Void> running = forgetting;
    if (running != null) {
      running.join();
      forgetting = null;
    }
    lookForSnapshot();
    read(this::replaySnapshot);
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }
}
