package io.holdfast.journal.raft;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.snapshot.Eraser;
import io.vertx.core.Future;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.jetbrains.annotations.ApiStatus;

/** Repairs the snapshot and the log of a voter from its own objects, whether it leads or follows. */
@ApiStatus.Internal
public final class VoterRepairs implements Eraser.Repairs {
  private static final long NEXT_ENTRY_S = 5;
  private static final int MOST_ENTRIES_IN_VAIN = 12;

  private final VoterServer server;
  private final LogRepair repair;

  public VoterRepairs(VoterServer server, LogRepair repair) {
    this.server = server;
    this.repair = repair;
  }

  @Override
  public OptionalLong stored() {
    return repair.hasFailed() || server.voters().isEmpty() || server.replaysSnapshot() ? OptionalLong.empty()
        : OptionalLong.of(server.lastOnDisk());
  }

  /** Ratis has no call for this, so these are the steps that it takes when a segment is full. */
  @Override
  public void endSegment() throws IOException {
    RaftLogBase entries = (RaftLogBase) server.transport().division().orElseThrow(CancellationException::new)
        .getRaftLog();
    try (AutoCloseableLock lock = entries.writeLock()) {
      Object cache = UnappliedEntries.field(entries, "cache");
      Object worker = UnappliedEntries.field(entries, "fileLogWorker");
      Object open = method(cache, "getOpenSegment").invoke(cache);
      if (open != null && (int) method(open, "numOfEntries").invoke(open) > 0) {
        Method closeFile = method(worker, "rollLogSegment", open.getClass());
        method(cache, "rollOpenSegment", boolean.class).invoke(cache, true);
        closeFile.invoke(worker, open);
      }
    } catch (ReflectiveOperationException e) {
      throw new IOException("Ratis did not close its segment; use the version of Ratis that Holdfast names", e);
    }
  }

  private static Method method(Object owner, String name, Class<?>... parameters) throws NoSuchMethodException {
    Method method = owner.getClass().getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }

  @Override
  public void snapshot() throws IOException {
    Ownership owner = server.owner();
    if (owner != null) {
      owner.snapshots().writeSoon();
    } else {
      server.voterLog().replaceSnapshot();
    }
  }

  @Override
  public void rebuildScratch() {
    // LogRepair hears of each loss, and reads the whole log again
  }

  @Override
  public long applied() {
    return server.applied();
  }

  @Override
  public Future<Long> mark() {
    Ownership owner = server.owner();
    return owner != null ? owner.snapshots().mark()
        : Future.failedFuture(new Unavailable("this host is not the leader now; try again in a moment"));
  }

  @Override
  public boolean rewriteScratch(Runnable nextEntry) {
    Ownership owner = server.owner();
    if (owner != null) {
      return owner.snapshots().rewriteScratch() && server.owner() == owner;
    }
    CompletableFuture<Boolean> replayed = server.voterLog().replaySoon();
    try {
      long read = -1;
      for (int still = 0; still < MOST_ENTRIES_IN_VAIN; read = server.bytesReplayed()) { // an entry may never arrive
        nextEntry.run();
        Boolean isDone = replayed.copy().completeOnTimeout(null, NEXT_ENTRY_S, TimeUnit.SECONDS).join();
        if (isDone != null) {
          return isDone;
        }
        still = read == server.bytesReplayed() ? still + 1 : 0;
      }
      return false;
    } finally {
      replayed.complete(false);
    }
  }
}
