package io.holdfast.journal.snapshot;

import io.holdfast.journal.Replica;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.LogHeap;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/**
 * The snapshots of a voter that follows. It replays nothing while it writes one, which takes seconds for each gigabyte.
 * So it waits for the leader's permit, which one follower has at a time, and gives the snapshot up when it may have to
 * lead. Belongs to the thread that replays, except for {@link #isDue} and {@link #wantsPermit}.
 */
@ApiStatus.Internal
public final class FollowerSnapshots {
  private static final long LOOK_EVERY_MS = 10;

  private final JournalDisk disk;
  private final LogHeap.Account heap;
  private final Replica replica;
  private final EntryReplay replayed;
  private final Checkpoints checkpoints;
  private final BooleanSupplier mayLead;
  private volatile boolean isWaiting;
  private volatile boolean hasBegun;
  // guarded by this:
  private long snapshotBytes;
  private long bytes; // of the log after that snapshot
  private long entries;
  private long triedBytes; // the size of the log at the latest try
  private long triedEntries; // likewise

  /** @param mayLead whether there is an election, or this voter has won one */
  public FollowerSnapshots(JournalDisk disk, LogHeap.Account heap, Replica replica, EntryReplay replayed,
      Checkpoints checkpoints, BooleanSupplier mayLead) {
    this.disk = disk;
    this.heap = heap;
    this.replica = replica;
    this.replayed = replayed;
    this.checkpoints = checkpoints;
    this.mayLead = mayLead;
  }

  /** Takes note of what has been replayed. */
  public synchronized void count() {
    snapshotBytes = replayed.snapshotBytes();
    bytes = replayed.bytes();
    entries = replayed.entries();
    heap.setEntries(entries - triedEntries);
  }

  /**
   * Whether it is time for a snapshot. If so, this counts as a try. An overdue snapshot needs no permit: another
   * follower may hang.
   */
  public synchronized boolean isDue(boolean hasPermit) {
    boolean hasRoom = disk.room().forCalls();
    // A full disk does not wait for the size of the latest snapshot: most of its data may have been removed since.
    long dueBytes = Snapshots.dueAfter(disk, hasRoom ? snapshotBytes : 0);
    long excessBytes = bytes - triedBytes - dueBytes;
    boolean isNeeded = (excessBytes >= 0 || heap.isDue()) && !mayLead.getAsBoolean();
    boolean begins = isNeeded && (hasPermit || !hasRoom || excessBytes >= dueBytes / 2 || heap.isOverdue());
    if (begins) {
      hasBegun = true;
      triedBytes = bytes;
      triedEntries = entries;
      heap.setEntries(0);
    }
    isWaiting = isNeeded && !begins;
    return begins;
  }

  /** Whether a snapshot waits for the permit, or is being written. */
  public boolean wantsPermit() {
    return isWaiting || hasBegun;
  }

  private synchronized void forgetTry() {
    triedBytes = 0;
    triedEntries = 0;
    count();
  }

  /**
   * Where a snapshot or a checkpoint stands that begins now. It also gets the protocol and the numbers of the log,
   * because there may be no later entry from which the next start could learn them.
   */
  public TermIndex position() {
    disk.head().follow(replayed.protocol(), replayed.numbers());
    return replayed.whole();
  }

  /** Writes a snapshot of what was replayed. Blocks until it is complete or given up. */
  public void write() throws IOException {
    hasBegun = true;
    try {
      writeUnlessLeading();
      forgetTry(); // one that was abandoned is due again after the election
    } finally {
      hasBegun = false;
    }
  }

  private void writeUnlessLeading() throws IOException {
    if (replayed.whole().getIndex() < 0 || mayLead.getAsBoolean()) {
      return;
    }
    SnapshotRun run = new SnapshotRun(disk, replica, Future::succeededFuture, position());
    Future<Long> written = run.run();
    CountDownLatch over = new CountDownLatch(1);
    written.onComplete(done -> over.countDown());
    try {
      while (!mayLead.getAsBoolean() && !over.await(LOOK_EVERY_MS, TimeUnit.MILLISECONDS)) {
        // neither Ratis nor the connection to the leader needs to know of snapshots
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    boolean failed = written.failed();
    run.abandon();
    if (failed) {
      disk.faults().snapshotFailed(written.cause(), written.cause() instanceof SnapshotRun.NoRoom);
      throw new IOException("gave up a snapshot; the log continues without it", written.cause());
    }
    if (written.succeeded()) {
      replayed.replacedBy(written.result());
      checkpoints.outdate();
    }
  }
}
